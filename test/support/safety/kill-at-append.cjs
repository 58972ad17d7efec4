'use strict';
// Loaded before the program: kills it at the n-th write to its event log. KILL_AT_APPEND is `<n>:half` (a part of the bytes is
// in the file) or `<n>:whole` (all of them are, nothing after that was done).
const fs = require('node:fs');

const [count, moment] = process.env.KILL_AT_APPEND.split(':');
const { openSync, writeSync } = fs;
const paths = new Map();
let writes = 0;

fs.openSync = (path, ...rest) => {
  const descriptor = openSync(path, ...rest);
  paths.set(descriptor, String(path));
  return descriptor;
};

fs.writeSync = (descriptor, bytes, ...rest) => {
  if (!paths.get(descriptor)?.endsWith('eventlog.jsonl')) return writeSync(descriptor, bytes, ...rest);
  writes += 1;
  if (writes !== Number(count)) return writeSync(descriptor, bytes, ...rest);
  writeSync(descriptor, moment === 'half' ? bytes.subarray(0, Math.floor(bytes.length / 2)) : bytes);
  return process.kill(process.pid, 'SIGKILL');
};
