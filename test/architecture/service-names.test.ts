import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { closureOf } from '../../src/core/graph.ts';
import { SMALL_SERVICES } from '../../src/providers/google/services/small-services.ts';
import { type SourceFile, sourceFiles } from './source-files.ts';

const GOOGLE = 'src/providers/google/';
const list = (folder: string) => readdirSync(new URL(`../../${GOOGLE}${folder}`, import.meta.url));
const SERVICES = new Set(list('tables/api-tables').map((file) => file.replace(/\..*/, '')));
const FOLDERS = list('services').filter((name) => !name.endsWith('.ts'));

/** These have other meanings too, so they count only before a kind or in a host. */
const EVERYDAY_WORDS = /^(admin|config|container|content|file|health|iam|jobs|places|run|script|translate)$/;

/**
 * Every run calls these, whatever it declares: a resource lies in a project, where its API is enabled and paid for.
 * So any file may name the APIs themselves, but not their kinds or permissions.
 */
const BASE_APIS = /\b(cloudresourcemanager|cloudbilling|serviceusage)(\\?\.googleapis\b|(?=['"`]))/g;
/** Parts of the names of all kinds: the URN of a resource's project, and the host in the name of an identity. */
const NAME_SYNTAX = /google:cloudresourcemanager:project:|\/\\?\/iam\\?\.googleapis/g;
/** The emulator and Yandex have services of their own. The log's store is a client of Cloud Storage, and manages no bucket. */
const NOT_SEARCHED = /^src\/(emulator\/|providers\/(yandex|google\/services)\/|eventlog\/stores\/cloud-storage\.ts)/;

/** The Google services that a file names in code. A sentence with an example in it is no knowledge of a kind. */
function servicesNamedIn({ path, texts }: Pick<SourceFile, 'path' | 'texts'>): readonly string[] {
  const isPattern = (text: string) => /^\/.+\/[a-z]*$/.test(text);
  const code = texts.filter((text) => isPattern(text) || !/\s|^.\.\.?\//.test(text));
  const words = code.flatMap((text) => [
    ...text
      .replace(NAME_SYNTAX, '')
      .replace(BASE_APIS, '')
      .matchAll(/(?<![\w-])(\w+)(?![\w-])(?=(\\?[.:]\w*s(?![\w-])|:[a-z]+:|\\\.\\[wS])?)/g),
  ]);
  const named = words.filter(
    ([, word = '', kind]) =>
      SERVICES.has(word) && (kind !== undefined || (path.startsWith(GOOGLE) && !EVERYDAY_WORDS.test(word))),
  );
  return [...new Set(named.map(([, word = '']) => word))].sort();
}

test("a service is named only in the services' folders", () => {
  const found = sourceFiles()
    .filter(({ path }) => !NOT_SEARCHED.test(path))
    .flatMap((file) => servicesNamedIn(file).map((service) => `${file.path} names ${service}`));
  expect(found).toEqual([]);
});

test.each([
  ["'sqladmin.instances'", 'sqladmin'],
  ["'run.googleapis.com'", 'run'],
  ["'iam.googleapis.com'", 'iam'],
  ["'serviceusage.services.list'", 'serviceusage'],
  ["'google:cloudresourcemanager:folder:'", 'cloudresourcemanager'],
])('the search finds %s', (text, service) => {
  expect(servicesNamedIn({ path: `${GOOGLE}names.ts`, texts: [text] })).toEqual([service]);
});

test("each service's folder has the name of an API, and a main file of that name", () => {
  expect(FOLDERS.filter((name) => !SERVICES.has(name) || !list(`services/${name}`).includes(`${name}.ts`))).toEqual([]);
});

test('the table of small services names APIs in alphabetical order, and none that has a folder', () => {
  const names = Object.keys(SMALL_SERVICES);
  expect(names).toEqual(names.toSorted());
  // `cloudapis` is a bundle of other APIs, and has no API table.
  expect(names.filter((name) => !SERVICES.has(name))).toEqual(['cloudapis']);
  expect(names.filter((name) => FOLDERS.includes(name))).toEqual([]);
});

// The test for cycles does not see the files that a glob finds.
test.each([
  ['api-conventions.ts', 'tables/conventions.ts'],
  ['small-services.ts', 'tables/conventions.ts'],
  ['failures.ts', 'transport/service-failures.ts'],
  ['propagation-delays.ts', 'write-kit/propagation-delays.ts'],
])("the services' %s does not load its own index", (name, index) => {
  const files = sourceFiles();
  const loads = new Map(
    files.map(({ path, imports }) => [path, imports.flatMap((one) => (one.isTypeOnly ? [] : one.target))]),
  );
  const found = files.filter(({ path }) => path.startsWith(`${GOOGLE}services/`) && path.endsWith(`/${name}`));
  expect(found.length).toBeGreaterThan(0);
  expect(found.map(({ path }) => path).filter((path) => closureOf([path], loads).has(GOOGLE + index))).toEqual([]);
});
