import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { explanationOf } from '../../../src/library/wiring/catalogues.ts';
import { googleDictionary } from '../../../src/providers/google/terraform/explain/resource-types.ts';
import { yandexDictionary } from '../../../src/providers/yandex/terraform/explain.ts';
import { ensuring, errorsOf, said } from '../../support/scenes/mistakes.ts';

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
    // One action is advised for all grants.
    const advised = kind.endsWith('.iam') ? 'google.iam.bindings' : kind;
    return error === undefined ? [] : { kind: advised, guess, hint: error.hint ?? '' };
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

const ANN = { role: 'roles/iam.securityReviewer', member: 'user:ann@acme.example' };
const CONDITION = { title: 'until', expression: 'request.time < timestamp("2030-01-01T00:00:00Z")' };
const HOLDERS = [
  ensuring('google.pubsub.topics', { name: 'orders' }, { step: 'the-topic' }),
  ensuring('yandex.lockbox.secret', { name: 'keys' }, { step: 'keys' }),
];
const TOPIC = "{{ steps['the-topic'].resource }}";
const BUCKET = '//storage.googleapis.com/projects/_/buckets/acme-files';

test.each([
  ['google.pubsub.topics.iam.ensure', { topic: 'orders' }, { resource: TOPIC }],
  ['google.pubsub.topic.iamBinding.ensure', { topic: "{{ steps['the-topic'].resource.name }}" }, { resource: TOPIC }],
  [
    'google.pubsub.topics.setIamPolicy',
    { topic: 'other', project: 'acme-logs' },
    { resource: '//pubsub.googleapis.com/projects/acme-logs/topics/other' },
  ],
  [
    'google.storage.buckets.iamMember.ensure',
    { bucket: 'acme-files', condition: CONDITION },
    { resource: BUCKET, condition: CONDITION },
  ],
  ['google_storage_bucket_iam_binding', { bucket: 'acme-files' }, { resource: BUCKET, authoritative: 'roles' }],
  ['google_organization_iam_member', { org_id: '123456' }, { resource: 'organizations/123456' }],
  ['google.cloudresourcemanager.projects.iam.ensure', { project: 'acme-logs' }, { resource: 'projects/acme-logs' }],
  ['google.cloudresourcemanager.folders.iamPolicy.ensure', { folder: '123456' }, { resource: 'folders/123456' }],
  [
    'yandex.lockbox.secrets.iam.ensure',
    { secret: 'keys', role: 'viewer', member: 'system:allUsers' },
    { lockbox_id: '{{ steps.keys.resource.id }}' },
  ],
])('%s gets a valid grant on its own resource', async (action, input, expected) => {
  const [error] = await errorsOf([...HOLDERS, { step: 'it', action, input: { ...ANN, ...input } }]);
  const advised = parse(error?.hint?.replace(/.*/, '') ?? '');
  expect(advised.input).toMatchObject(expected);
  expect(await said([...HOLDERS, { step: 'it', ...advised }])).toEqual([]);
});

test.each([
  ['google.iam.binding.ensure', /^did you mean "google.iam.bindings.ensure"\?$/],
  ['google.run.services.iam.ensure', /resource: "\{\{ steps.<step>.resource/],
  ['google.pubsub.topics.iamMember.delete', /action: google.iam.bindings.delete/],
  ['google.cloudscheduler.jobs.iam.ensure', /has no IAM policy/],
  ['yandex.storage.bucket.iam.ensure', /bucket's own step/],
  ['google.dns.resourceRecordSets.ensure', /managedZones.rrsets.ensure/],
  ['google.compute.subnets.ensure', /compute.subnetworks.ensure/],
  ['google.compute.regionDisks.ensure', /compute.disks.ensure.*region: /],
  ['google_compute_region_disk', /compute.disks.ensure.*region: /],
  ['google.compute.globalAddresses.ensure', /compute.addresses.ensure.*global/],
  ['yandex.mdb.postgresql.databases.ensure', /"yandex.postgresql.database.ensure"/],
  ['yandex.mdb.mysql.databases.ensure', /^`infra explain yandex`/],
  ['google.filestore.backups.ensure', /"google.file.backups.ensure"/],
])('%s gets the hint %s', async (action, hint) => {
  const errors = await errorsOf([{ step: 'it', action }]);
  expect(errors.find(({ code }) => code === 'UNKNOWN_ACTION')?.hint).toMatch(hint);
});
