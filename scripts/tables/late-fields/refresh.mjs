// Writes late-fields.json: the fields that each release began to watch, on both clouds.
//   node scripts/tables/late-fields/refresh.mjs
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadSource, root } from '../../build/load-source.ts';
import { commandLine, refuse } from '../inputs.mjs';
import { googleExports, lateInGoogle } from './google.mjs';
import { lateInYandex, yandexExports } from './yandex.mjs';

commandLine('node scripts/tables/late-fields/refresh.mjs', {});

const OUT = join(root, 'src/eventlog/migrations/late-fields.json');
/** The commit of each release that wrote baselines, oldest first. The working tree is the next one. */
const RELEASES = {
  '0.4.0': 'd4b908f',
  '0.5.0': '7da3683',
  '0.6.0': 'dfbd325',
  '0.7.0': 'd9e362d',
  '0.8.0': '067bf31',
  '0.9.0': 'e6936c5',
  '0.10.0': 'd030711',
  '0.11.0': '596ae28',
  '0.12.0': '964b62c',
  '0.13.0': 'f3ff3e2',
  '0.14.0': 'ea81d50',
  '0.15.0': '1035091',
  '0.16.0': '9fdc79b',
  '0.17.0': '508716c',
  '0.18.0': 'c1c90ef',
};

function exportsOf(folder) {
  const has = (file) => existsSync(join(folder, file));
  return googleExports(has) + yandexExports(has);
}

async function sourceOf(commit) {
  const folder = mkdtempSync(join(tmpdir(), 'infra-release-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  const archive = join(folder, 'source.tar');
  try {
    execFileSync('git', ['archive', '--output', archive, commit, 'src', 'package.json'], { cwd: root, stdio: 'pipe' });
  } catch {
    refuse(`The commit ${commit} is not in this clone. Fetch the whole history.`);
  }
  execFileSync('tar', ['xf', archive], { cwd: folder });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  return await loadSource(exportsOf(folder), folder);
}

/** By release and field, the kinds in one string, which costs a command's start nothing. */
function tableOf(found, versions) {
  const rows = [...found];
  const releases = versions.map((version, position) => {
    const kindsByField = new Map();
    for (const [, kind, fields] of rows.filter(([at]) => at === position))
      for (const field of fields) kindsByField.set(field, new Set(kindsByField.get(field)).add(kind));
    return [
      version,
      Object.fromEntries([...kindsByField].map(([field, kinds]) => [field, [...kinds].sort().join(' ')])),
    ];
  });
  return Object.fromEntries(releases.filter(([, fields]) => Object.keys(fields).length > 0));
}

process.setMaxListeners(0);
const versions = [...Object.keys(RELEASES), JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version];
const sources = [];
for (const commit of Object.values(RELEASES)) sources.push(await sourceOf(commit));
sources.push(await loadSource(exportsOf(root)));
const table = { yandex: tableOf(lateInYandex(sources), versions), google: tableOf(lateInGoogle(sources), versions) };
writeFileSync(OUT, `${JSON.stringify(table, null, 2)}\n`);
