// Parts of a state, and an estate whose grants and lists overlap in every way.
import { expect } from 'vitest';
import { parse } from 'yaml';
import { type Cloud, expectExit, ORG, openCloudInside } from '../cloud/google.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import { longUnlessShort } from './terraform.ts';
import { READER, stateOf, stored } from './terraform-states.ts';

export interface PartStep {
  readonly desc: string;
  readonly dry_run?: boolean;
  readonly input: Readonly<Record<string, unknown>>;
  readonly [key: string]: unknown;
}

/** Imports these targets of tf.json into `file`. Null if no step can declare any of them. */
export async function importPart(
  cloud: Cloud | YcCloud,
  targets: readonly string[],
  flags: readonly string[],
  file = 'playbook.yaml',
) {
  const reading =
    'emulator' in cloud ? ['--credential', 'reader', '--endpoint', cloud.emulator.url] : ['--credential', 'sandbox'];
  if ('emulator' in cloud) cloud.writeText('.config/infra/config.yaml', READER);
  const part = targets.flatMap((target) => ['--target', target]);
  const line = ['import', '--from-terraform', 'tf.json', '--stack', 'prod', '--format', 'json'];
  const ended = await cloud.run([...line, ...part, ...reading, ...longUnlessShort(flags)]);
  expect(ended.stdout + ended.stderr).not.toContain('canary');
  if (ended.stdout.includes('has no resource that a playbook could declare')) return null;
  expectExit(ended, 0);
  const text: string = JSON.parse(ended.stdout).playbook;
  cloud.writeText(file, text);
  const steps: readonly PartStep[] = parse(text).workflow;
  return { text, steps, report: ended.stdout + ended.stderr };
}

const project = 'acme-shop';
const [ann, bob, eve] = ['ann', 'bob', 'eve'].map((name) => `user:${name}@acme.example`);
const UNTIL = { title: 'until', expression: 'request.time < timestamp("2099-01-01T00:00:00Z")' };
const READS = [{ logType: 'DATA_READ' }];
const P = `projects/${project}`;
const ACCOUNT = `robot-one@${project}.iam.gserviceaccount.com`;
const [VIEW, ACCESS, USE] = ['storage.objectViewer', 'secretmanager.secretAccessor', 'iam.serviceAccountUser'].map(
  (id) => `roles/${id}`,
);
const PUBLISH = { role: 'roles/pubsub.publisher', members: [ann] };
const SUBSCRIBE = { role: 'roles/pubsub.subscriber', members: [bob] };
const ACCESS_LIST = [
  { role: 'OWNER', user_by_email: 'ann@acme.example' },
  { role: 'READER', user_by_email: 'bob@acme.example' },
  { role: 'WRITER', user_by_email: 'eve@acme.example' },
];
const rule = (priority: number, range: string) => ({
  priority,
  action: 'allow',
  match: [{ versioned_expr: 'SRC_IPS_V1', config: [{ src_ip_ranges: [range] }] }],
});

/** Some blocks fight each other in Terraform too. The cloud has the grants of all. The state is tf.json. */
export async function openOverlaps(): Promise<Cloud> {
  const services = ['storage', 'pubsub', 'secretmanager', 'iam', 'bigquery', 'compute'].map(
    (id) => `${id}.googleapis.com`,
  );
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG, services }] } });
  const send = (line: string, body: object = {}) => {
    const [method = '', service, path] = line.split(' ');
    return cloud.outOfBand(method, `/${path}`, body, service);
  };
  const grant = (service: string, path: string, bindings: object[], more = {}) =>
    send(`POST ${service} ${path}:setIamPolicy`, {
      policy: { version: 3, bindings, ...more },
      updateMask: 'bindings,auditConfigs',
    });
  const browsers = [
    { role: 'roles/browser', members: [ann, bob] },
    { role: 'roles/browser', members: [eve], condition: UNTIL },
    { role: 'roles/logging.viewer', members: [ann] },
    { role: 'roles/monitoring.viewer', members: [bob] },
  ];
  await grant('cloudresourcemanager', `v3/${P}`, browsers, {
    auditConfigs: [{ service: 'allServices', auditLogConfigs: READS }],
  });
  await send(`POST storage storage/v1/b?project=${project}`, { name: 'acme-files', location: 'EU' });
  await send('PUT storage storage/v1/b/acme-files/iam', { bindings: [{ role: VIEW, members: [ann, bob] }] });
  await send(`PUT pubsub v1/${P}/topics/news`);
  await grant('pubsub', `v1/${P}/topics/news`, [PUBLISH, SUBSCRIBE]);
  await send(`POST secretmanager v1/${P}/secrets?secretId=key`, { replication: { automatic: {} } });
  await grant('secretmanager', `v1/${P}/secrets/key`, [
    { role: ACCESS, members: [ann] },
    { role: ACCESS, members: [bob], condition: UNTIL },
  ]);
  await send(`POST iam v1/${P}/serviceAccounts`, { accountId: 'robot-one' });
  await grant('iam', `v1/${P}/serviceAccounts/${ACCOUNT}`, [{ role: USE, members: [ann, bob] }]);
  const access = ACCESS_LIST.map(({ role, user_by_email: userByEmail }) => ({ role, userByEmail }));
  await send(`POST bigquery bigquery/v2/${P}/datasets`, {
    datasetReference: { datasetId: 'sales' },
    location: 'EU',
    access,
  });
  const rules = [rule(10, '192.0.2.0/24'), rule(20, '198.51.100.0/24'), rule(2147483647, '*')];
  const asSent = rules.map(({ match: [match], ...rest }) => ({
    ...rest,
    match: { versionedExpr: 'SRC_IPS_V1', config: { srcIpRanges: match?.config[0]?.src_ip_ranges } },
  }));
  await send(`POST compute compute/v1/${P}/global/securityPolicies`, { name: 'edge', rules: asSent });
  const number = cloud.projectOf(project).name.replace('projects/', '');
  const blocks = {
    'project_iam_binding.browsers': { project, role: 'roles/browser', members: [ann] },
    'project_iam_member.browser': { project, role: 'roles/browser', member: bob },
    'project_iam_binding.guests': { project: number, role: 'roles/browser', members: [eve], condition: [UNTIL] },
    'project_iam_member.logs': { project, role: 'roles/logging.viewer', member: ann },
    'project_iam_member.logs_again': { project: P, role: 'roles/logging.viewer', member: 'user:Ann@acme.example' },
    'project_iam_binding.charts': { project, role: 'roles/monitoring.viewer', members: [bob] },
    'project_iam_audit_config.reads': {
      project,
      service: 'allServices',
      audit_log_config: [{ log_type: 'DATA_READ' }],
    },
    'storage_bucket_iam_binding.viewers': { bucket: 'b/acme-files', role: VIEW, members: [ann] },
    'storage_bucket_iam_member.viewer': { bucket: 'acme-files', role: VIEW, member: bob },
    'pubsub_topic.news': { project, name: 'news' },
    'pubsub_topic_iam_policy.news': { topic: `${P}/topics/news`, policy_data: JSON.stringify({ bindings: [PUBLISH] }) },
    'pubsub_topic_iam_member.reader': { project, topic: 'news', role: SUBSCRIBE.role, member: bob },
    'secret_manager_secret_iam_binding.key': { project, secret_id: 'key', role: ACCESS, members: [ann] },
    'secret_manager_secret_iam_member.key': {
      secret_id: `projects/${number}/secrets/key`,
      role: ACCESS,
      member: bob,
      condition: [UNTIL],
    },
    'service_account_iam_binding.users': {
      service_account_id: `${P}/serviceAccounts/${ACCOUNT}`,
      role: USE,
      members: [ann],
    },
    'service_account_iam_member.user': {
      service_account_id: `projects/-/serviceAccounts/${ACCOUNT}`,
      role: USE,
      member: bob,
    },
    'bigquery_dataset.sales': { project, dataset_id: 'sales', location: 'EU', access: ACCESS_LIST.slice(0, 1) },
    'bigquery_dataset_iam_member.reader': {
      project,
      dataset_id: 'sales',
      role: 'roles/bigquery.dataViewer',
      member: bob,
    },
    'bigquery_dataset_access.writer': { project, dataset_id: 'sales', ...ACCESS_LIST[2] },
    'compute_security_policy.edge': { project, name: 'edge', rule: [rules[0], rules[2]] },
    'compute_security_policy_rule.office': { project, security_policy: 'edge', ...rules[1] },
  };
  cloud.writeText('tf.json', stateOf(Object.entries(blocks).map(([block, values]) => stored(block, values))));
  cloud.resetRequests();
  return cloud;
}
