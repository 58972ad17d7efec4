// Preloaded into the instrumented program. Notes each source file that holds the traced text, until the trip ends.
const { existsSync, readFileSync, writeFileSync } = require('node:fs');

const LOG = '.infra/eventlog.jsonl';
const { text, until } = JSON.parse(readFileSync('trace.json', 'utf8'));
/** The lines at which each file held the text. */
const crossed = {};
let isOver = false;

const ENDS = {
  fact: () => existsSync(LOG) && readFileSync(LOG, 'utf8').includes('"provider.fact"'),
  verdict: (value) => fieldsOf(value).includes('in_sync'),
};

const hasText = (value) => typeof value === 'string' && value.includes(text);

function fieldsOf(value) {
  if (value === null || typeof value !== 'object' || ArrayBuffer.isView(value)) return [];
  // Descriptors, so that no getter runs.
  return Object.values(Object.getOwnPropertyDescriptors(value)).map((field) => field.value);
}

globalThis.probe = (file, line, value) => {
  if (isOver || !(hasText(value) || fieldsOf(value).some(hasText))) return value;
  isOver = ENDS[until](value);
  if (!isOver) crossed[file] = [...new Set(crossed[file]).add(line)];
  return value;
};

process.on('exit', () => writeFileSync('crossed.json', JSON.stringify(crossed)));
