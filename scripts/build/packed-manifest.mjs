// The bundle holds the dependencies, so the tarball must not ask npm to install them. npm packs package.json as it is on
// disk, so the key has another name while npm packs.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';

export const hideDependencies = () => renameKey('dependencies', 'inlinedDependencies');
export const restoreDependencies = () => renameKey('inlinedDependencies', 'dependencies');

function renameKey(from, to) {
  writeFileSync('package.json.next', readFileSync('package.json', 'utf8').replace(`"${from}":`, `"${to}":`));
  // Node reads this file whenever a script of the repository starts, so it must never be half written.
  renameSync('package.json.next', 'package.json');
}
