// Each way to revoke a grant meets each way in which another playbook can declare it.
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Plan } from '../../../src/core/documents/plan.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { topicNamed } from '../../support/scenes/needs.ts';

const SALES = 'projects/acme-dev/datasets/sales';
const resource = `//bigquery.googleapis.com/${SALES}`;
const role = 'roles/bigquery.dataViewer';
const MOVER = 'reader@acme-dev.iam.gserviceaccount.com';
const LEAVER = 'ann@acme.example';
const member = `serviceAccount:${MOVER}`;
const ACCOUNT = { name: `projects/acme-dev/serviceAccounts/${MOVER}` };

const grant = (step: string, input: object, beside = {}) =>
  google(step, 'iam.bindings.ensure', { resource, role, ...input }, {}, beside);

function dataset(emails: readonly string[], beside = {}) {
  const readers = emails.map((userByEmail) => ({ role, userByEmail }));
  const access = [{ role: 'OWNER', specialGroup: 'projectOwners' }, ...readers];
  return google('sales', 'bigquery.datasets.ensure', { name: SALES, location: 'EU', access }, {}, beside);
}

const account = google('account', 'iam.serviceAccounts.ensure', ACCOUNT);
const readAccount = google('account', 'iam.serviceAccounts.describe', ACCOUNT);
const readDataset = google('found', 'bigquery.datasets.describe', { name: SALES });
const EMAIL = '{{ steps.account.resource.email }}';
const FOUND =
  '//bigquery.googleapis.com/projects/acme-dev/datasets/{{ steps.found.resource.datasetReference.datasetId }}';

const AS_GRANT = {
  'a grant step': [grant('moved', { member })],
  'a grant step in capitals': [grant('moved', { member: `serviceAccount:${MOVER.toUpperCase()}` })],
  "a grant step for a step's account": [account, grant('moved', { member: `serviceAccount:${EMAIL}` })],
  'a grant step for an account that is read': [readAccount, grant('moved', { member: `serviceAccount:${EMAIL}` })],
  'one of several members, on a dataset that is read': [
    readDataset,
    grant('moved', { members: [member, 'user:cy@acme.example'], resource: FOUND }),
  ],
  'a grant step on a dataset that is read': [readDataset, grant('moved', { member, resource: FOUND })],
};

const AS_ENTRY = {
  'a list': [dataset([MOVER])],
  'a skipped list': [dataset([MOVER], { when: false })],
  "a list with a step's account": [account, dataset([EMAIL])],
};

const SKIPPED = { 'a skipped grant step': [grant('moved', { member }, { when: false })] };
const IN_ANY_FORM = { ...AS_GRANT, ...AS_ENTRY, ...SKIPPED };

const GRANTS = [grant('mover', { member }), grant('leaver', { member: `user:${LEAVER}` })];
const authority = grant('all', { member: 'user:bo@acme.example', authoritative: 'roles' });

const namedIn = (text: string) => [MOVER, LEAVER].filter((email) => text.includes(email));

async function plannedSteps(stacks: Stacks, change: string) {
  const { steps }: Plan = await stacks.cloud.json('plan old.yaml --stack old --prune');
  return steps.filter((step) => step.change === change && !step.held);
}

async function deleted(stacks: Stacks) {
  return namedIn((await plannedSteps(stacks, 'delete')).map(({ urn }) => urn).join());
}

async function unlisted(stacks: Stacks) {
  const [update] = await plannedSteps(stacks, 'update');
  return namedIn(JSON.stringify(update?.leaves));
}

async function cleanedUp(stacks: Stacks) {
  const file = `${randomUUID()}.yaml`;
  await stacks.runFlat(`orphans --stack old --plan-destroy ${file}`);
  return namedIn(stacks.cloud.readText(file).replaceAll(/#.*/g, ''));
}

const WAYS = [
  { way: 'a prune', before: GRANTS, after: [], forms: IN_ANY_FORM, revoked: deleted },
  { way: 'an authoritative step', before: GRANTS, after: [authority], forms: IN_ANY_FORM, revoked: deleted },
  {
    way: 'a list',
    before: [dataset([MOVER, LEAVER])],
    after: [dataset([])],
    forms: { ...AS_GRANT, ...SKIPPED },
    revoked: unlisted,
  },
  { way: 'a clean-up', before: GRANTS, after: [], forms: { ...AS_GRANT, ...AS_ENTRY }, revoked: cleanedUp },
];

/** Applies the steps as old.yaml, in a project that has the account and the dataset. */
async function openOldAndNew(config: string, steps: readonly object[]) {
  const stacks = await openStacks();
  const write = (name: string, more: readonly object[]) =>
    stacks.writeWorkflow([topicNamed(name, name), ...more], {}, `${name}.yaml`);
  const { cloud } = stacks;
  cloud.writeText('infra.yaml', config);
  await cloud.outOfBand('POST', '/v1/projects/acme-dev/services:batchEnable', {
    serviceIds: ['bigquery.googleapis.com', 'iam.googleapis.com', 'logging.googleapis.com'],
  });
  await cloud.outOfBand('POST', '/v1/projects/acme-dev/serviceAccounts', { accountId: 'reader' });
  await cloud.outOfBand('POST', '/bigquery/v2/projects/acme-dev/datasets', {
    datasetReference: { datasetId: 'sales' },
    location: 'EU',
  });
  write('new', []);
  write('old', steps);
  await stacks.confirmFlat('apply --stack old');
  return { stacks, write };
}

const WITH_NEED = 'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml], needs: [old] } }';
const TWO_STACKS = 'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml] } }';

const sink = google('sink', 'logging.sinks.ensure', {
  parent: 'projects/acme-dev',
  name: 'all',
  destination: 'storage.googleapis.com/acme',
});
const trial = google('found', 'bigquery.datasets.ensure', { name: 'projects/acme-dev/datasets/trial', location: 'EU' });

describe.each([
  ['stack', TWO_STACKS, '--stack new'],
  ['playbook', 'stacks: { old: { playbooks: [old.yaml, new.yaml] } }', 'new.yaml --stack old'],
])('beside another %s', (_, config, other) => {
  it.each(WAYS.slice(0, 2))('$way that is in doubt names a plan which ends it', async ({ before, after }) => {
    const { stacks, write } = await openOldAndNew(config, before);
    write('old', after);
    write('new', [readAccount, dataset([EMAIL])]);
    const { output } = await stacks.runFlat('plan old.yaml --stack old --prune');
    const isTwoStacks = config === TWO_STACKS;
    expect(output).toContain(isTwoStacks ? 'infra plan --stacks new,old --prune' : 'without naming a playbook');
    await stacks.confirmFlat(`apply ${isTwoStacks ? '--stacks new,old' : '--stack old'} --prune`);
    const live = await stacks.cloud.outOfBand('GET', `/bigquery/v2/${SALES}`);
    expect(namedIn(JSON.stringify(live))).toEqual([MOVER]);
  });

  it.each(WAYS.slice(0, 2))(
    "$way keeps an agent's role that a new or an edited step may declare",
    async ({ after }) => {
      const { stacks, write } = await openOldAndNew(config, []);
      const number = stacks.cloud.projectOf('acme-dev').name.replace('projects/', '');
      const agent = google('agent', 'serviceusage.serviceIdentities.ensure', {
        project_id: 'acme-dev',
        service: 'pubsub.googleapis.com',
      });
      const giving = (role: string) => [
        agent,
        grant('moved', { role, member: 'serviceAccount:{{ steps.agent.resource.email }}' }),
      ];
      write('old', [
        grant('mover', { member: `serviceAccount:service-${number}@gcp-sa-pubsub.iam.gserviceaccount.com` }),
      ]);
      await stacks.confirmFlat('apply --stack old');
      write('old', after);
      write('new', giving(role));
      expect(await plannedSteps(stacks, 'delete')).toEqual([]);

      write('new', giving('roles/bigquery.dataEditor'));
      await stacks.confirmFlat(`apply ${other}`);
      expect(await plannedSteps(stacks, 'delete')).toHaveLength(1);
      write('new', giving(role));
      expect(await plannedSteps(stacks, 'delete')).toEqual([]);
    },
  );

  it.each(WAYS)('$way is not held by steps that mean other grants', async ({ before, after, revoked }) => {
    const { stacks, write } = await openOldAndNew(config, before);
    const elsewhere = [sink, trial, grant('on_trial', { member: `user:${LEAVER}`, resource: FOUND })];
    write('new', elsewhere);
    await stacks.confirmFlat(`apply ${other}`);
    write('old', after);
    expect(await revoked(stacks)).toEqual([MOVER, LEAVER]);
    write('new', [...elsewhere, grant('writer', { member: '{{ steps.sink.resource.writerIdentity }}' })]);
    expect(await revoked(stacks)).toContain(LEAVER);
  });

  it.each(WAYS)('$way revokes the leaver alone', async ({ before, after, forms, revoked }) => {
    const { stacks, write } = await openOldAndNew(config, before);
    write('old', after);
    expect(await revoked(stacks)).toEqual([MOVER, LEAVER]);
    for (const [form, steps] of Object.entries(forms)) {
      write('new', steps);
      expect.soft(await revoked(stacks), form).toEqual([LEAVER]);
    }
  });
});

it.each([
  ['alone', []],
  ['beside a grant step', [grant('bo', { member: 'user:bo@acme.example' })]],
])('a list %s names the entry that it keeps in doubt, and drops it once the doubt ends', async (_, beside) => {
  const retired = 'retired@acme-prod.iam.gserviceaccount.com';
  const { stacks, write } = await openOldAndNew(TWO_STACKS, [dataset([retired, LEAVER]), ...beside]);
  write('old', [dataset([]), ...beside]);
  write('new', AS_GRANT['a grant step for an account that is read']);
  const output = await stacks.confirmFlat('apply --stack old');
  expect(output).toContain(`${role} for ${retired} on ${resource} stays`);
  expect(output).toContain('infra plan --stacks new,old');
  const live = () => JSON.stringify(stacks.cloud.state.resources);
  expect(live()).toContain(retired);
  expect(live()).not.toContain(LEAVER);

  await stacks.confirmFlat('apply --stacks new,old');
  expect(live()).not.toContain(retired);
});

it('a gs:// URL with an unknown name may mean a bucket, and the plan of both stacks ends the doubt', async () => {
  const viewer = (step: string, resource: string) => grant(step, { resource, role: 'roles/storage.admin', member });
  const buckets = ['files', 'logs'].map((name) =>
    google(name, 'storage.buckets.ensure', {
      name: `acme-${name}`,
      project: 'acme-dev',
      location: 'EU',
      labels: { alias: `acme-${name}` },
    }),
  );
  const grants = [
    viewer('on_files', 'gs://acme-files'),
    viewer('on_logs', 'gs://acme-logs'),
    viewer('on_all', 'projects/acme-dev'),
  ];
  const { stacks, write } = await openOldAndNew(WITH_NEED, [...buckets, ...grants]);
  stacks.writeWorkflow([topicNamed('old', 'old'), ...buckets], { outputs: { bucket: 'acme-files' } }, 'old.yaml');
  write('new', [viewer('moved', 'gs://{{ needs.old.outputs.bucket }}')]);
  expect(await plannedSteps(stacks, 'delete')).toMatchObject([{ urn: expect.stringContaining(':projects/acme-dev/') }]);

  const read = google('found', 'storage.buckets.describe', { name: 'acme-files' });
  write('new', [read, viewer('moved', 'gs://{{ steps.found.resource.labels.alias }}')]);
  await stacks.confirmFlat('apply --stack old --prune');
  expect((await stacks.runFlat('plan --stack old --prune')).output).toContain('infra plan --stacks new,old --prune');
  await stacks.confirmFlat('apply --stacks new,old --prune');
  const { output } = await stacks.runFlat(`why ${member} --stack new`);
  expect(output).toContain('acme-files');
  expect(output).not.toContain('acme-logs');
});

it("a membership whose group is an unpublished output keeps no other member's", async () => {
  const labels = { 'cloudidentity.googleapis.com/groups.discussion_forum': '' };
  const group = google('devs', 'cloudidentity.groups.ensure', {
    parent: 'customers/C01234567',
    groupKey: { id: 'devs@acme.example' },
    labels,
  });
  const name = '{{ steps.devs.resource.name }}';
  const membership = (step: string, id: string, parent = name) =>
    google(step, 'cloudidentity.groups.memberships.ensure', { parent, preferredMemberKey: { id } });
  const { stacks, write } = await openOldAndNew(WITH_NEED, [
    group,
    membership('mover', MOVER),
    membership('leaver', LEAVER),
  ]);
  stacks.writeWorkflow([topicNamed('old', 'old'), group], { outputs: { group: name } }, 'old.yaml');
  write('new', [membership('moved', MOVER, '{{ needs.old.outputs.group }}')]);
  expect(namedIn(JSON.stringify(await plannedSteps(stacks, 'delete')))).toEqual([LEAVER]);
});
