import { expect, test } from 'vitest';
import { allServicesAt } from '../../../src/core/steps/service-short-names.ts';
import type { AuthSpec, Step } from '../../../src/core/steps/step.ts';
import { type Flags, flagsFrom } from '../../../src/library/flags.ts';
import { ProviderCatalogues } from '../../../src/library/wiring/catalogues.ts';
import { authorityOf, authText, targetOf } from '../../../src/library/workspace/built-in-credentials.ts';
import { playbookNamed, stepAt } from '../../core/support/playbooks.ts';

const auth = (credential: string): AuthSpec => ({
  type: 'gcp_adc',
  credential,
  scopes: [],
  token: null,
  tokenEnv: null,
});
const signed = (stack: string, credential: string, fields: Partial<Step> = {}) =>
  stepAt('a', { stack, auth: auth(credential), ...fields });

const CONFIG = {
  project: null,
  envListing: { file: 'config.yaml' },
  credentials: { mine: { type: 'bearer', token_env: 'TOKEN' }, profile: { type: 'yc_profile' } },
  stacks: new Map([['own', { credential: 'profile', settings: { folder_id: 'of-caller' } }]]),
};

const callWith = (flags: Partial<Flags>) => ({
  flags: flagsFrom((name) => flags[name]),
  catalogues: new ProviderCatalogues(),
});

function authority(flags: Partial<Flags>, steps: readonly Step[] = [], logTarget = 'cloud') {
  const loaded = Object({ playbook: playbookNamed('a', [], { steps }), options: { stack: null } });
  return authorityOf(callWith(flags), Object({ config: CONFIG }), [loaded], logTarget);
}

test("a resource is read with its step's auth, else with the commonest of its stack, else of all stacks", () => {
  const steps = [signed('dev', 'rare'), signed('prod', 'rare'), ...[1, 2, 3].map(() => signed('prod', 'usual'))];
  const { authOf } = authority({}, steps);
  expect(authOf('prod', 'google', signed('prod', 'own')).auth).toEqual(auth('own'));
  expect(['dev', 'prod', 'gone'].map((stack) => authOf(stack, 'google').auth?.credential)).toEqual([
    'rare',
    'usual',
    'usual',
  ]);
  expect(authOf('prod', 'yandex').auth).toBeNull();
});

test("--credential wins, and then the caller's credential for the stack, if it suits the provider", () => {
  const step = signed('own', 'of-step', { settings: { folder_id: 'of-step', zone: 'a' } });
  const of = (flags: Partial<Flags>, provider: string) => authority(flags).authOf('own', provider, step);
  expect(of({ credential: 'mine' }, 'yandex').auth?.credential).toBe('mine');
  expect(of({}, 'yandex')).toMatchObject({
    auth: { credential: 'profile' },
    settings: { folder_id: 'of-caller', zone: 'a' },
  });
  expect(of({}, 'google').auth?.credential).toBe('of-step');
});

test("a credential's token goes to the endpoint that the caller gave, and never to the log's", () => {
  const of = (flags: Partial<Flags>) => authority({ credential: 'mine', ...flags }, [], 'https://log.test').authOf('a');
  expect(of({})).toMatchObject({ auth: { tokenEnv: null }, endpoint: allServicesAt('https://log.test') });
  expect(of({ endpoint: 'https://own.test/' })).toMatchObject({
    auth: { tokenEnv: 'TOKEN' },
    endpoint: allServicesAt('https://own.test'),
  });
});

test('only gcp_adc needs no entry in config.yaml', () => {
  expect(authText(authority({ credential: 'gcp_adc' }).authOf('a').auth)).toEqual({ type: 'gcp_adc' });
  expect(() => authority({ credential: 'mnie' })).toThrow('UNKNOWN_CREDENTIAL');
});

test("the target is the emulator, else the endpoint's origin, else the cloud", () => {
  const endpoint = 'https://own.test/v1';
  expect([{ emulator: true, endpoint }, { endpoint }, {}].map((flags) => targetOf(callWith(flags)))).toEqual([
    'emulator',
    'https://own.test',
    'cloud',
  ]);
  expect(() => targetOf(callWith({ endpoint: `${endpoint}?a` }))).toThrow('without a query');
});
