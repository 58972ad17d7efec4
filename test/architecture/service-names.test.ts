import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { closureOf } from '../../src/core/graph.ts';
import { type SourceFile, sourceFiles } from './source-files.ts';

const GOOGLE = 'src/providers/google/';
const list = (folder: string) => readdirSync(new URL(`../../${GOOGLE}${folder}`, import.meta.url));
const SERVICES = new Set(list('tables/api-tables').map((file) => file.replace(/\..*/, '')));

/** These have other meanings too, so they count only before a kind or in a host. */
const EVERYDAY_WORDS = /^(admin|config|container|content|file|health|iam|jobs|places|run|script|translate)$/;

/** The Google services that a file names in code. A sentence with an example in it is no knowledge of a kind. */
function servicesNamedIn({ path, texts }: SourceFile): readonly string[] {
  const isPattern = (text: string) => /^\/.+\/[a-z]*$/.test(text);
  const code = texts.filter((text) => isPattern(text) || !/\s|^.\.\.?\//.test(text));
  const words = code.flatMap((text) => [
    ...text.matchAll(/(?<![\w-])(\w+)(?![\w-])(?=(\\?[.:]\w*s(?![\w-])|:[a-z]+:|\\\.\\[wS])?)/g),
  ]);
  const named = words.filter(
    ([, word = '', kind]) =>
      SERVICES.has(word) && (kind !== undefined || (path.startsWith(GOOGLE) && !EVERYDAY_WORDS.test(word))),
  );
  return [...new Set(named.map(([, word = '']) => word))].sort();
}

/** By reason: the files outside `services/` that name a service, and which. It may only shrink. */
const EXCEPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "The playbook's `endpoint` has a key for each of these three APIs": {
    'core/steps/services.ts': 'cloudbilling cloudresourcemanager serviceusage',
  },
  'The name of any resource starts with its container, whose URN and full name have these APIs': {
    'definition/inputs.ts': 'cloudresourcemanager',
    'names.ts': 'cloudbilling cloudresourcemanager',
  },
  'These hosts are part of the syntax of a member, in the policy of any resource': {
    'iam/members.ts': 'cloudresourcemanager iam',
  },
  'The preflight and `doctor` ask these APIs whether any write is allowed, enabled and paid for': {
    'preflight/services.ts': 'cloudbilling cloudresourcemanager serviceusage',
    'preflight/setup.ts': 'serviceusage',
  },
  'Any API refuses a quota project or an account with these permissions, and passes on a refusal of Compute': {
    'transport/failure-table.ts': 'compute iam serviceusage',
  },
  "Any API's refusal may name one of Google's own accounts, whose address has this word": {
    'transport/failure-details.ts': 'cloudbuild',
  },
  'infra keeps its log in a bucket, and asks for the permissions on it': {
    'eventlog/stores/cloud-storage.ts': 'cloudresourcemanager storage',
  },
  'infra signs in from a pipeline': { 'forge/sign-in.ts': 'iam' },
  "infra reads the secrets of any kind's step": { 'writes/secrets.ts': 'secretmanager' },
};

test("a service is named only in the services' folders", () => {
  const outside = sourceFiles().filter(
    ({ path }) => !/^src\/(emulator|providers\/(yandex|google\/services))\//.test(path),
  );
  const found = outside
    .map((file) => [file.path.replace(GOOGLE, '').replace('src/', ''), servicesNamedIn(file).join(' ')])
    .filter(([, services]) => services !== '');
  expect(Object.fromEntries(found)).toEqual(Object.assign({}, ...Object.values(EXCEPTIONS)));
});

test("each service's folder has the name of an API, and a main file of that name", () => {
  // `cloudapis` is a bundle of other APIs, and has no kinds.
  const folders = list('services').filter((name) => name !== 'cloudapis');
  expect(folders.filter((name) => !SERVICES.has(name) || !list(`services/${name}`).includes(`${name}.ts`))).toEqual([]);
});

// The test for cycles does not see the files that a glob finds.
test.each([
  ['conventions.ts', 'tables/conventions.ts'],
  ['failures.ts', 'transport/service-failures.ts'],
  ['late-effects.ts', 'writes/late-effects.ts'],
])("a service's %s does not load its own index", (name, index) => {
  const files = sourceFiles();
  const loads = new Map(
    files.map(({ path, imports }) => [path, imports.flatMap((one) => (one.isTypeOnly ? [] : one.target))]),
  );
  const found = files.filter(({ path }) => path.startsWith(`${GOOGLE}services/`) && path.endsWith(`/${name}`));
  expect(found.length).toBeGreaterThan(0);
  expect(found.map(({ path }) => path).filter((path) => closureOf([path], loads).has(GOOGLE + index))).toEqual([]);
});
