// Writes api-tables/ from Google's discovery documents and protos, and prints what changed. See docs/maintainers/api-tables.md.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { documentNames, readDocument } from '../discovery-documents.mjs';
import { commandLine, refuse, refuseLoss } from '../inputs.mjs';
import { packDocument } from './collections.mjs';
import { FROM_PROTOS } from './corrections.mjs';
import { documentFromProtos } from './proto-documents.mjs';
import { Protos } from './protos.mjs';

const USAGE = 'npm run tables:api -- [--documents <folder>] [--protos <folder>] [--out <folder>]';
const DOCUMENTS = 'google-api-python-client==2.204.1';
const PROTOS = 'google-proto-files@6.0.1';
/** `v1`, `v2.1`, `directory_v1`, `v1beta2`, `v1b3`, `beta`; no alphas and previews. */
const VERSION = /^(([a-z]+_)?v[\d.]+((p\d)?b(eta)?\d*)?|beta)$/;

const { values } = commandLine(USAGE, { options: ['documents', 'protos', 'out'] });
const out = values.out ?? fileURLToPath(new URL('../../../src/providers/google/tables/api-tables', import.meta.url));
const downloads = mkdtempSync(join(tmpdir(), 'infra-api-tables-'));
process.on('exit', () => rmSync(downloads, { recursive: true, force: true }));
const documentsFolder = values.documents ?? downloadDocuments();
const documentFiles = documentNames(documentsFolder);
const packedApis = packFolder(documentsFolder, documentFiles, new Protos(values.protos ?? downloadProtos()));
writeTables(packedApis.services);
writeLinks(packedApis.services, packedApis.links);

/** `option` names an unpacked copy in place of the download. */
function download(option, program, words) {
  try {
    return execFileSync(program, words, { cwd: downloads, encoding: 'utf8' });
  } catch {
    return refuse(`\`${program} ${words.join(' ')}\` failed. Make it work, or name an unpacked copy with ${option}.`);
  }
}

function downloadDocuments() {
  download('--documents', 'python3', [
    '-m',
    'pip',
    'install',
    '--quiet',
    '--no-deps',
    '--target',
    downloads,
    DOCUMENTS,
  ]);
  return join(downloads, 'googleapiclient/discovery_cache/documents');
}

function downloadProtos() {
  const archive = download('--protos', 'npm', ['pack', '--silent', PROTOS]);
  download('--protos', 'tar', ['-xzf', archive.trim()]);
  return join(downloads, 'package');
}

/** The discovery documents, and then those that the protos give for the versions without a document. */
function* documentsOf(folder, files, protos) {
  for (const file of files) {
    const [, service, version = ''] = /^(\w+)\.(.+)\.json$/.exec(file) ?? [];
    if (VERSION.test(version)) yield [service, version, readDocument(folder, file)];
  }
  for (const [service, versions] of Object.entries(FROM_PROTOS))
    for (const version of versions.filter((one) => !files.includes(`${service}.${one}.json`)))
      yield [service, version, documentFromProtos(service, version, protos)];
}

/** The packed documents of each service, by version, and each version's link to Google's documentation. */
function packFolder(folder, files, protos) {
  const services = new Map();
  const links = new Map();
  for (const [service, version, document] of documentsOf(folder, files, protos)) {
    const packed = JSON.parse(JSON.stringify(packDocument(document, protos)));
    if (Object.keys({ ...packed.collections, ...packed.policies }).length > 0)
      services.set(service, { ...services.get(service), [version]: packed });
    links.set(`${service} ${version}`, document.documentationLink || undefined);
  }
  return { services, links };
}

/** Stable versions before betas, newest first. */
function versionsOf(documents) {
  const isBeta = (version) => Number(/beta|\db\d/.test(version));
  return Object.keys(documents).sort((a, b) => isBeta(a) - isBeta(b) || b.localeCompare(a, 'en', { numeric: true }));
}

/** Each later version is a JSON merge patch on the earlier one most like it. */
function tableOf(documents) {
  const versions = versionsOf(documents);
  return Object.fromEntries(
    versions.map((version, index) => {
      const whole = documents[version];
      const patches = versions
        .slice(0, index)
        .map((base) => ({ extends: base, ...mergePatch(documents[base], whole) }));
      return [version, [whole, ...patches].sort((a, b) => JSON.stringify(a).length - JSON.stringify(b).length)[0]];
    }),
  );
}

function isObject(value) {
  return typeof value === 'object' && value !== null;
}

function differingKeys(before, after) {
  return Object.keys({ ...before, ...after }).filter((key) => !isDeepStrictEqual(before[key], after[key]));
}

function mergePatch(before, after) {
  if (!isObject(before) || !isObject(after)) return after ?? null;
  return Object.fromEntries(differingKeys(before, after).map((key) => [key, mergePatch(before[key], after[key])]));
}

/** JSON with one line for each collection and type. */
function format(value, depth = 0) {
  if (depth === 3 || !isObject(value) || Object.keys(value).length === 0) return JSON.stringify(value);
  const keys = depth === 2 ? Object.keys(value).sort() : Object.keys(value);
  return `{\n${keys.map((key) => `${JSON.stringify(key)}:${format(value[key], depth + 1)}`).join(',\n')}\n}`;
}

function changes(before, after, path) {
  if (before === undefined) return [`+ ${path}`];
  if (after === undefined || after === null) return [`- ${path}`];
  if (isObject(before) && isObject(after))
    return differingKeys(before, after).flatMap((key) => changes(before[key], after[key], `${path} ${key}`));
  const note = /~.*!/.test(after) && !/~.*!/.test(before) ? ' (now fixed)' : after === '-' ? ' (now output only)' : '';
  return [`~ ${path}: ${JSON.stringify(before)} -> ${JSON.stringify(after)}${note}`];
}

/** A service gets the link of its first version. */
function writeLinks(services, links) {
  const entries = [...services.keys()]
    .sort()
    .map((service) => [service, links.get(`${service} ${versionsOf(services.get(service))[0]}`)])
    .filter(([, link]) => link !== undefined);
  writeFileSync(join(out, 'documentation-links.json'), `${format(Object.fromEntries(entries))}\n`);
}

function writeTables(services) {
  mkdirSync(out, { recursive: true });
  const existing = readdirSync(out).flatMap((file) => /^(\w+)\.json$/.exec(file)?.[1] ?? []);
  refuseLoss(out, existing.length, services.size);
  for (const service of new Set([...existing, ...services.keys()])) {
    const file = join(out, `${service}.json`);
    const before = existing.includes(service) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
    const after = services.has(service) ? tableOf(services.get(service)) : undefined;
    for (const line of changes(before, after, service)) console.log(line);
    if (after === undefined) rmSync(file);
    else writeFileSync(file, `${format(after)}\n`);
  }
}
