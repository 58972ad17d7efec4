// Takes real fields and values out of the API tables that the program reads.
const fs = require('node:fs');

const FIELDS =
  /"(sizeAboveBytes|matchesSuffix|maxAgeSeconds|notFoundPage|logging|messageRetentionDuration|allowedPersistenceRegions|functionName|firstRevisionId)":"/g;
const { readFileSync } = fs;

fs.readFileSync = (file, options) => {
  const text = readFileSync(file, options);
  if (!/api-tables.(storage|pubsub)\.json$/.test(String(file))) return text;
  return text.replace(FIELDS, '"former_$1":"').replaceAll('|JSON|BINARY', '|TEXT');
};
