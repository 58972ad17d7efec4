import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type SourceFile, sourceFiles } from './source-files.ts';

const GOOGLE = 'src/providers/google/';
const list = (folder: string) => readdirSync(new URL(`../../${GOOGLE}${folder}`, import.meta.url));
const SERVICES = new Set(list('tables/api-tables').map((file) => file.replace(/\..*/, '')));

/** These have other meanings too, so they count only before a kind or in a host. */
const EVERYDAY_WORDS = /^(admin|config|container|content|file|health|iam|jobs|places|run|script|translate)$/;

/** The Google services that a file names in code. A sentence with an example in it is no knowledge of a kind. */
function servicesNamedIn({ path, texts }: SourceFile): readonly string[] {
  const code = texts.filter((text) => !/\s|^.\.\.?\//.test(text));
  const words = code.flatMap((text) => [
    ...text.matchAll(/(?<![\w-])(\w+)(?![\w-])(?=(\\?[.:]\w*s(?![\w-])|:[a-z]+:)?)/g),
  ]);
  const named = words.filter(
    ([, word = '', kind]) =>
      SERVICES.has(word) && (kind !== undefined || (path.startsWith(GOOGLE) && !EVERYDAY_WORDS.test(word))),
  );
  return [...new Set(named.map(([, word = '']) => word))].sort();
}

/** By reason: the files outside `services/` that name a service, and which. It may only shrink. */
const EXCEPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'The provider itself rests on the hierarchy, billing, enabled APIs and IAM policies': {
    'core/steps/services.ts': 'cloudbilling cloudresourcemanager serviceusage',
    'guard.ts': 'cloudresourcemanager',
    'iam/members.ts': 'iam',
    'inventory/generic-finder.ts': 'cloudresourcemanager',
    'inventory/generic-steps.ts': 'iam',
    'inventory/inventory.ts': 'iam',
    'live/service-write.ts': 'serviceusage',
    'names.ts': 'cloudresourcemanager',
    'preflight/needs.ts': 'cloudbilling cloudresourcemanager iam',
    'preflight/services.ts': 'cloudbilling cloudresourcemanager serviceusage',
    'preflight/setup.ts': 'serviceusage',
    'terraform/iam.ts': 'cloudbilling cloudresourcemanager iam',
    'terraform/references.ts': 'iam',
    'terraform/variables.ts': 'iam',
    'transport/container-failures.ts': 'serviceusage',
    'transport/failure-details.ts': 'serviceusage',
    'transport/gcloud-command.ts': 'cloudresourcemanager',
    'writes/late-effects.ts': 'cloudbilling cloudresourcemanager iam',
  },
  "infra uses the service for its own work: its log, its sign-in, a step's secrets": {
    'eventlog/stores/cloud-storage.ts': 'cloudresourcemanager storage',
    'forge/sign-in.ts': 'iam',
    'writes/secrets.ts': 'secretmanager',
  },
  'Any kind may have these links, labels and refusals': {
    'definition/generated-labels.ts': 'run',
    'terraform/live.ts': 'compute',
    'terraform/spellings.ts': 'compute',
    'transport/failure-table.ts': 'compute iam serviceusage',
  },
  "The services' folders import these hosts and requests, which so can't import their rules": {
    'iam/dataset-access.ts': 'bigquery',
    'iam/requests.ts': 'bigquery compute storage',
    'tables/names.ts':
      'aiplatform assuredworkloads dialogflow discoveryengine documentai parametermanager pubsublite secretmanager',
    'writes/compute-call.ts': 'compute',
  },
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
