// Reads a folder that has each of Google's predefined roles as a JSON file.
import { join } from 'node:path';
import { jsonIn, namesIn } from './inputs.mjs';

/** `wanted` says what to name instead of another folder. */
export function rolesIn(folder, wanted) {
  const isRole = ({ name }) => String(name).startsWith('roles/');
  return namesIn(folder, /^[^.]/, wanted).map((file) => jsonIn(join(folder, file), isRole, wanted));
}
