// An install of the tarball needs no dependencies, which the bundle holds, and no build. npm packs package.json as it is
// on disk, so those keys have other names while npm packs.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';

type Renames = readonly (readonly [from: string, to: string])[];

const PACKED_NAMES: Renames = [
  ['dependencies', 'inlinedDependencies'],
  ['prepare', 'prepare:clone'],
];

export const writePackedManifest = () => renameKeys(PACKED_NAMES);
export const restoreManifest = () => renameKeys(PACKED_NAMES.map(([name, packed]) => [packed, name]));

function renameKeys(names: Renames): void {
  let text = readFileSync('package.json', 'utf8');
  for (const [from, to] of names) text = text.replace(`"${from}":`, `"${to}":`);
  writeFileSync('package.json.next', text);
  // Node reads this file whenever a script of the repository starts, so it must never be half written.
  renameSync('package.json.next', 'package.json');
}
