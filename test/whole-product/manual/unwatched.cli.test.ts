// The changes that the manual says no nightly job sees: each is quiet without a step, and drift with the step it names.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ACCOUNT_ID, type Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { runInfra } from '../../support/program/cli-host.ts';

const ID = PROJECT.replace('projects/', '');
const SECRET = `${PROJECT}/secrets/key`;
const PAGE = readFileSync(new URL('../../../docs/guides/drift-limits.md', import.meta.url), 'utf8');
const OWNED = [
  google('key', 'secretmanager.secrets.ensure', { name: SECRET, replication: { automatic: {} } }),
  google('files', 'storage.buckets.ensure', { name: 'acme-files', project: ID, location: 'US' }),
];

interface Row {
  readonly action: string;
  readonly input: Readonly<Record<string, unknown>>;
  change(cloud: Cloud): Promise<unknown>;
}

const ROWS: readonly Row[] = [
  {
    action: 'serviceusage.services.enable',
    input: { project_id: ID, service_name: 'drive.googleapis.com' },
    change: (cloud) => cloud.outOfBand('POST', `/v1/${PROJECT}/services/drive.googleapis.com:disable`, {}),
  },
  {
    action: 'cloudbilling.projects.link',
    input: { project_id: ID, billing_account: ACCOUNT_ID },
    change: (cloud) => cloud.outOfBand('PUT', `/v1/${PROJECT}/billingInfo`, { billingAccountName: '' }),
  },
  {
    action: 'iam.auditConfigs.ensure',
    input: { resource: PROJECT, service: 'allServices', auditLogConfigs: [{ logType: 'DATA_READ' }] },
    change: async (cloud) => {
      const policy = { ...Object(await cloud.outOfBand('POST', `/v3/${PROJECT}:getIamPolicy`, {})), auditConfigs: [] };
      await cloud.outOfBand('POST', `/v3/${PROJECT}:setIamPolicy`, { policy, updateMask: 'auditConfigs' });
    },
  },
  {
    action: 'secretmanager.secrets.versions.ensure',
    input: { secret: SECRET, generate: { length: 32 } },
    change: (cloud) => cloud.outOfBand('POST', `/v1/${SECRET}/versions/1:destroy`, {}, 'secretmanager'),
  },
  {
    action: 'storage.buckets.objects.ensure',
    input: { bucket: 'acme-files', name: 'index.html', content: 'Hello' },
    change: (cloud) => cloud.outOfBand('DELETE', '/storage/v1/b/acme-files/o/index.html'),
  },
];

test('each step that the list names exists', async () => {
  const actions = [...PAGE.matchAll(/`((?:google|yandex)\.[\w.]+)`/g)].map(([, action = '']) => action);
  expect(actions.length).toBeGreaterThan(ROWS.length);
  for (const action of actions) expect((await runInfra(['explain', action])).code, action).toBe(0);
});

test.each(ROWS)('only a step of $action watches its part of a project', async ({ action, input, change }) => {
  expect(PAGE).toContain(`\`google.${action}\``);
  const cloud = await openProject();
  cloud.declare([...OWNED, google('watcher', action, input)]);
  await cloud.applied();
  await cloud.run(['drift', 'playbook.yaml', '--grants', '--out', 'drift.json']);
  await cloud.run(['orphans', 'playbook.yaml', '--unmanaged', '--out', 'orphans.json']);
  await change(cloud);
  const check = (line: string) => cloud.report(`${line} --known ${line.split(' ')[0]}.json`);
  expect((await check('drift playbook.yaml --grants')).code).toBe(2);

  await cloud.confirm('forget watcher');
  cloud.declare(OWNED);
  for (const line of ['drift playbook.yaml --grants', 'orphans playbook.yaml --unmanaged'])
    expect((await check(line)).code, line).toBe(0);
});
