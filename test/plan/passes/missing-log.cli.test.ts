import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { ORG } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { bucket, openStacks } from '../../support/cloud/stacks.ts';
import { NETWORK } from '../../support/yandex-services/documented.ts';
import { openServices } from '../../support/yandex-services/steps.ts';

const PLACE = { project: 'acme-logs' };
const CODE = 'STACK_NOT_IN_LOG';

const loseLog = ({ folder }: AnyCloud) => rmSync(join(folder, '.infra'), { recursive: true });

async function warningsOf(cloud: AnyCloud, line = 'plan playbook.yaml') {
  const { diagnostics, digest } = await cloud.json(line);
  expect(digest).toEqual(expect.any(String));
  return diagnostics.filter(({ code }: { code: string }) => code === CODE);
}

const password = (revision: number) => [
  google('secret', 'secretmanager.secrets.ensure', { name: 'db', replication: { automatic: {} } }),
  google('password', 'secretmanager.secrets.versions.ensure', { secret: 'db', generate: { length: 32 } }, { revision }),
];

test('without the log, the plan and the apply of a rotation each warn once', async () => {
  const cloud = await openProjectWith(password(1), PLACE);
  cloud.declare(password(2), PLACE);
  expect(await warningsOf(cloud)).toEqual([]);
  loseLog(cloud);
  expect(await warningsOf(cloud)).toMatchObject([
    {
      severity: 'warning',
      detail: expect.stringMatching(/secrets\/db.*can't rotate.*revoke or delete/),
      hint: expect.stringMatching(/^Find the log.*first run.*infra adopt playbook.yaml/),
    },
  ]);
  const digest = await cloud.digestOf('apply playbook.yaml');
  const { code, stdout } = await cloud.run(['apply', 'playbook.yaml', '--confirm', digest]);
  expect([code, stdout.match(/STACK_NOT_IN_LOG/g)]).toEqual([0, [CODE]]);
});

test('several stacks share one warning, and its command ends it for one stack after the other', async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  stacks.writeWorkflow([bucket()]);
  expect(await warningsOf(cloud, 'plan --all')).toEqual([]);
  await cloud.confirm('apply --all');
  loseLog(cloud);
  for (const names of ['the stacks dev, prod,', 'stack prod,']) {
    const warnings = await warningsOf(cloud, 'plan --all');
    expect(warnings).toMatchObject([{ detail: expect.stringContaining(`nothing of ${names}`) }]);
    const adopt = warnings[0].hint.replace(/.*infra /, '');
    expect(await warningsOf(cloud, adopt)).toEqual([]);
    await cloud.confirm(adopt);
  }
  expect(await warningsOf(cloud, 'plan --all')).toEqual([]);
});

test("another stack's resource causes no warning, even once that stack has forgotten it", async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  stacks.writeWorkflow([google('orders', 'pubsub.topics.ensure', { name: 'projects/acme-dev/topics/orders' })]);
  const { steps } = await cloud.confirm('apply --stack dev');
  expect(await warningsOf(cloud, 'plan --stack prod')).toEqual([]);
  await cloud.confirm('forget --stack dev', steps[0].urn);
  expect(await warningsOf(cloud, 'plan --stack prod')).toEqual([]);
});

test('a stack that the log knows gets no warning, even if it owns nothing any more', async () => {
  const cloud = await openProjectWith(password(1), PLACE);
  loseLog(cloud);
  cloud.declare([google('orders', 'pubsub.topics.ensure', { name: 'orders' }), ...password(1)], PLACE);
  await cloud.applied('--target', 'orders');
  expect(await warningsOf(cloud)).toEqual([]);
  await cloud.confirm('destroy playbook.yaml --target orders');
  expect(await warningsOf(cloud)).toEqual([]);
});

test('projects, folders, APIs, settings, reads and deletes cause no warning', async () => {
  const project_id = 'acme-logs';
  const steps = [
    google('folder', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'shared' }),
    google('project', 'cloudresourcemanager.projects.ensure', { project_id, parent: ORG }),
    google('billing', 'cloudbilling.projects.link', { project_id, billing_account: '0A1B2C-3D4E5F-6A7B8C' }),
    google('api', 'serviceusage.services.enable', { project_id, service_name: 'pubsub.googleapis.com' }),
    google('logs', 'logging.buckets.ensure', {
      name: `${PROJECT}/locations/global/buckets/_Default`,
      retentionDays: 60,
    }),
  ];
  const topic = (name: string, verb: string) =>
    google(name, `pubsub.topics.${verb}`, { name: `${PROJECT}/topics/${name}` });
  const cloud = await openProjectWith([...steps, topic('orders', 'ensure'), topic('mails', 'ensure')]);
  loseLog(cloud);
  cloud.declare([...steps, topic('orders', 'describe'), topic('mails', 'delete')]);
  expect(await warningsOf(cloud)).toEqual([]);
});

test('on Yandex, a network causes the warning, and a folder does not', async () => {
  const cloud = await openServices(
    { ...NETWORK, team: ['resourcemanager.folder', { name: 'team' }] },
    { operationPolls: 0 },
  );
  loseLog(cloud);
  expect(await warningsOf(cloud)).toHaveLength(1);
  expect(await warningsOf(cloud, 'plan playbook.yaml --target team')).toEqual([]);
});

test('a first run that was killed during its create causes no warning', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([
    bucket(),
    google('orders', 'pubsub.topics.ensure', { name: 'projects/acme-dev/topics/orders' }),
  ]);
  await stacks.cloud.confirm('apply --stack dev');
  stacks.cutAfterCreateIntent();
  expect(await warningsOf(stacks.cloud, 'plan --stack dev')).toEqual([]);
});
