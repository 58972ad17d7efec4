import { expect, test } from 'vitest';
import { CLOUD_NAMES } from '../../src/core/cloud-names.ts';
import { PROVIDER } from '../support/in-memory/actions.ts';
import { read, SOURCE_PATHS } from './source-files.ts';

/** The files that test a cloud's name, with their number of such lines. Ask a `CloudDefinition` before you add one. */
const TESTS_OF_A_NAME: Readonly<Record<string, readonly [lines: number, reason: string]>> = {
  'cli/commands/completion/known-values.ts': [1, "Only Google's kinds are completed."],
  'cli/commands/init/choose-cloud.ts': [1, '`--project` is for Google alone.'],
  'core/news/gone-orphans.ts': [1, 'A stored finding has only its URN to say where it was found.'],
  'eventlog/migrations/late-fields.ts': [2, "Older releases' baselines differ by cloud."],
  'eventlog/rows/parse-own-rows.ts': [1, "Older rows hold secrets, which Google's generic kinds hide by place."],
  'eventlog/stores/cloud-storage.ts': [2, 'A log in Cloud Storage protects its own bucket and project.'],
  'library/methods/orphans/plan-destroy.ts': [1, 'A clean-up playbook gets an unasked login only on Google.'],
  'library/playbooks/scope-sign-in.ts': [1, "Another cloud's stack credential yields to the default cloud's playbook."],
  'library/wiring/catalogues.ts': [1, "Policies on Google's types alone need not load the other clouds."],
  'library/wiring/emulator-variables.ts': [1, "The variables are those of Google's client libraries."],
  'library/wiring/state-bucket.ts': [1, "Only Google's credentials can read a state in Cloud Storage."],
  'library/workspace/built-in-credentials.ts': [1, "Only Google's auth has scopes and bearer tokens to write."],
};

const NAME = `(${CLOUD_NAMES.join('|')})`;
const VALUE = `('${NAME}'|DEFAULT_CLOUD)`;
const COMPARISON = `([=!]==|case) ${VALUE}|${VALUE} [=!]==`;
const LOOKUP = String.raw`\.(startsWith|includes|has|get)\((['\`]${NAME}|DEFAULT_CLOUD)`;
const PATTERN = String.raw`\^[(?:]*${NAME}|${NAME}\|${NAME}`;
const CREDENTIAL = String.raw`(suitsProvider|signsIn)\(.*, ${VALUE}\)`;
const TESTS_A_NAME = new RegExp([COMPARISON, LOOKUP, PATTERN, CREDENTIAL].join('|'));
const OF_ONE_CLOUD = new RegExp(`^src/(providers/${NAME}|emulator|library/emulators)/`);

test("only the listed places outside the providers and emulators test a cloud's name", () => {
  const found = SOURCE_PATHS.filter((path) => !OF_ONE_CLOUD.test(path)).flatMap((path) => {
    const lines = read(path).split('\n');
    const { length } = lines.filter((line) => TESTS_A_NAME.test(line));
    return length === 0 ? [] : `${path}: ${length}`;
  });
  expect(found).toEqual(Object.entries(TESTS_OF_A_NAME).map(([path, [lines]]) => `src/${path}: ${lines}`));
});

test.each([
  "provider !== 'google'",
  "case 'yandex':",
  'provider === DEFAULT_CLOUD',
  "urn.startsWith('yandex:')",
  '/^(?:google|yandex)_/',
  "suitsProvider(auth, 'google')",
])('the search finds %s', (line) => {
  expect(line).toMatch(TESTS_A_NAME);
});

test('no source file names the in-memory cloud', () => {
  const name = new RegExp(`['"\`]${PROVIDER}['"\`.:_]`);
  expect(SOURCE_PATHS.filter((path) => name.test(read(path)))).toEqual([]);
});
