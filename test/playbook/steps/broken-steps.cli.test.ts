import { expect, test } from 'vitest';
import { ensuring, said } from '../../support/scenes/mistakes.ts';

const TOPICS = 'google.pubsub.topics';
const NETWORK = 'yandex.vpc.network';
const SUBNET = { name: 'main', network_id: 'enpexample0000000001' };
const BAD = '{{ workload.nme }}';

test.each([
  [
    'a loop',
    ensuring('google.pubsub.topic', { name: '{{ item }}', lables: {} }, { loop: 3 }),
    ['no action', 'lables', 'loop'],
  ],
  ['a Yandex loop', ensuring(NETWORK, { name: '{{ item }}', descripton: 'x' }, { loop: 3 }), ['descripton', 'loop']],
  [
    "another tool's loop",
    ensuring(TOPICS, { name: '{{ each.key }}', lables: {} }, { for_each: ['a'] }),
    ['lables', 'for_each'],
  ],
  [
    "another tool's name for the element",
    ensuring(TOPICS, { name: '{{ team }}' }, { loop: ['web'], loop_control: { loop_var: 'team' } }),
    ['read the element as `item`'],
  ],
  ['an action', ensuring('yandex.vpc.networks', { name: 'main', descripton: 'x' }), ['no action', 'descripton']],
  ['a regional action', ensuring('google.compute.regionDisks', { name: 'data', sizeGB: 9 }), ['no action', 'sizeGB']],
  ['a template', ensuring(TOPICS, { name: BAD, lables: {} }), ['nme', 'lables']],
  [
    'a template in a list of members',
    ensuring('google.iam.bindings', { resource: 'projects/acme-shop', role: 'roles/viewer', members: [BAD] }),
    ['nme'],
  ],
  ['a template in a key', ensuring(TOPICS, { name: 'orders', lables: {} }, { project: BAD }), ['lables', 'nme']],
  ['a template in settings', ensuring(NETWORK, { name: 'main' }, { settings: { folder_id: BAD } }), ['nme']],
  [
    'a template that reads its own step',
    ensuring(TOPICS, { name: '{{ steps.it.resource.name ~ workload.nme }}' }),
    ['nme'],
  ],
  [
    'a missing input',
    ensuring('google.storage.buckets', { name: 'acme-files', storageKlass: 'x' }),
    ['location', 'storageKlass'],
  ],
  [
    'a Yandex key',
    ensuring('yandex.vpc.subnet', { ...SUBNET, ipv4_cidr: '10.0.1.0/99', zone: 'ru-central1-a' }),
    ['ipv4_cidr "10.0.1.0/99"', 'zone_id'],
  ],
  ['the key action', { step: 'it', acton: `${TOPICS}.ensure`, input: {} }, ['acton']],
  ["a cloud's name", ensuring('gcp.pubsub.topics', {}), [`write action: ${TOPICS}.ensure`]],
  ['a place', ensuring('google.storage.buckets', { name: 'acme-files', region: 'EU' }), ['mean "location"']],
  [
    "a project's id",
    ensuring('google.cloudresourcemanager.projects', { name: 'acme-new', parent: 'folders/123456' }),
    ['mean "project_id"'],
  ],
  ["a table's name", ensuring('google.bigquery.datasets.tables', {}), ['beside "dataset"']],
  ['a required key', ensuring(TOPICS, { nmae: 'orders' }), ['nmae']],
  ['an indent', ensuring('google.storage.buckets', { name: 'acme-files' }, { location: 'EU' }), ['indent it']],
])('a mistake in %s hides no other error, and causes none', async (_, step, words) => {
  expect(await said([step])).toEqual(words.map((word) => expect.stringContaining(word)));
});

test('a step that refers to a broken one has its input checked', async () => {
  const input = { name: 'worker', topic: '{{ steps.it.resource.name }}', lables: {} };
  const steps = [ensuring(TOPICS, { name: BAD }), ensuring('google.pubsub.subscriptions', input, { step: 'worker' })];
  expect(await said(steps)).toEqual([expect.stringContaining('nme'), expect.stringContaining('lables')]);
});

test.each([
  ['needs', /write `depends_on`$/],
  ['description', /write `desc`$/],
  ['colour', /`infra explain step` lists the keys$/],
  ['kmsKeyName', /indent it under "input"$/],
])('the step key %s gets the hint %s', async (key, hint) => {
  expect(await said([ensuring(TOPICS, { name: 'orders' }, { [key]: 'x' })])).toEqual([expect.stringMatching(hint)]);
});

test('a reference to a refused step is no further error', async () => {
  const reader = ensuring(TOPICS, { name: 'of-{{ steps.net.outputs.name }}' }, { depends_on: ['net'] });
  expect(await said([{ step: 'net', use: 'infra/network', input: {} }, reader])).toEqual([
    expect.stringContaining('under `with`'),
  ]);
});
