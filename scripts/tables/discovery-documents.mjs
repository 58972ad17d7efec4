// Reads a folder of Google's discovery documents.
import { join } from 'node:path';
import { jsonIn, namesIn } from './inputs.mjs';

const WANTED = "a folder of Google's discovery documents, each named <service>.<version>.json";

export function documentNames(folder) {
  return namesIn(folder, /^\w+\..+\.json$/, WANTED);
}

export function readDocument(folder, file) {
  return jsonIn(join(folder, file), ({ name, version }) => name !== undefined && version !== undefined, WANTED);
}
