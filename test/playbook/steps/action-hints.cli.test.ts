import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Diagnostic } from '@stateless-infra/infra';
import { expect, test } from 'vitest';
import { explanationOf } from '../../../src/library/wiring/catalogues.ts';
import { googleDictionary } from '../../../src/providers/google/terraform/explain/resource-types.ts';
import { yandexDictionary } from '../../../src/providers/yandex/terraform/explain.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function errorsOf(workflow: readonly object[]): Promise<readonly Diagnostic[]> {
  const cwd = temporaryFolder();
  const defaults = { project: 'acme-shop', region: 'europe-west1' };
  const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow };
  writeFileSync(join(cwd, 'playbook.yaml'), yamlText(playbook));
  const { stdout } = await infraInside(['validate', '--format', 'json'], { cwd, env: {} });
  return JSON.parse(stdout).diagnostics.filter(({ severity }: Diagnostic) => severity === 'error');
}

const [google, yandex] = await Promise.all([explanationOf('google', null), explanationOf('yandex', null)]);
const KINDS = [google.facts['known_in_depth'], yandex.facts['kinds']].flat().map(String);

const withoutMiddle = (kind: string) => kind.replace(/^(\w+\.[^.]+)\..*(\.[^.]+)$/, '$1$2');
const singular = (kind: string) => kind.replace(/ies$/, 'y').replace(/(?<=ss|x)es$|s$/, '');

function terraformGuesses(): readonly (readonly [string, string])[] {
  return [googleDictionary, yandexDictionary].flatMap(({ types, counterpartOf }) =>
    types.flatMap((type) => {
      const kind = counterpartOf(type)?.actions[0].replace(/\.\w+$/, '') ?? '';
      return KINDS.includes(kind) ? [[kind, type] as const] : [];
    }),
  );
}

test.each([
  ['without the middle segments', () => KINDS.map((kind) => [kind, withoutMiddle(kind)])],
  ['in the singular', () => KINDS.map((kind) => [kind, singular(kind)])],
  ['short and singular', () => KINDS.map((kind) => [kind, singular(withoutMiddle(kind))])],
  ["by Terraform's name", terraformGuesses],
  [
    "by Terraform's name with dots",
    () => terraformGuesses().map(([kind, type]) => [kind, type.replace('_', '.').replace('_', '.')]),
  ],
])('a kind that is guessed %s gets its own action as the hint', async (_, guessesOf) => {
  const guesses = guessesOf().filter(([kind, guess]) => kind !== guess);
  const errors = await errorsOf(guesses.map(([, guess], at) => ({ step: `s${at}`, action: `${guess}.ensure` })));
  const hints = guesses.flatMap(([kind = '', guess], at) => {
    // A guess may be the name of a real kind.
    const error = errors.find(({ code, address }) => code === 'UNKNOWN_ACTION' && address === `s${at}`);
    return error === undefined ? [] : { kind, guess, hint: error.hint ?? '' };
  });
  expect(hints.length).toBeGreaterThan(20);
  expect(hints.filter(({ kind, hint }) => !hint.includes(`${kind}.`) && !hint.includes(`${kind}"`))).toEqual([]);
});

test('a word that no kind has gets no kind as its hint', async () => {
  const [error] = await errorsOf([{ step: 'it', action: 'google.sqladmin.logins.ensure' }]);
  expect(error?.hint).toContain('docs/reference/actions.md lists all');
});

test.each(['versioning', 'location'])('the field %s beside input is sent under it', async (field) => {
  const errors = await errorsOf([{ step: 'it', action: 'google.storage.buckets.ensure', [field]: 'x' }]);
  expect(errors.find(({ code }) => code === 'UNKNOWN_KEY')?.hint).toMatch(/under .input/);
});

test('a group that lacks its zone is told how to be regional', async () => {
  const action = 'google.compute.instanceGroupManagers.ensure';
  const [error] = await errorsOf([{ step: 'it', action, input: { name: 'app' } }]);
  expect(error?.hint).toContain('for a regional one, write region: europe-west1 in the input');
});

test('an unknown action does not blame a grant that is two references away', async () => {
  const grant = { resource: '{{ steps.sub.resource }}', role: 'roles/viewer', member: 'user:ann@acme.example' };
  const subscription = { name: 'worker', topic: '{{ steps.topic.resource.name }}' };
  const errors = await errorsOf([
    { step: 'topic', action: 'google.pubsub.topic.ensure', input: { name: 'orders' } },
    { step: 'sub', action: 'google.pubsub.subscriptions.ensure', input: subscription },
    { step: 'grant', action: 'google.iam.bindings.ensure', input: grant },
  ]);
  expect(errors.map(({ code }) => code)).toEqual(['UNKNOWN_ACTION']);
});
