// Plants a token under ordinary names, in paths, in keys of `for_each` and in marked sets of variables, and looks for it
// in all that drift writes or posts.

import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { eachLeaf, isAtOrBelow, withoutPositions } from '../../../src/core/value-paths.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import { memoryIn } from '../../../src/forge/issue-memory.ts';
import { openInstance } from '../../../src/library/instance.ts';
import { ALL_KINDS } from '../../../src/providers/yandex/actions.ts';
import { IMAGE, ZONE } from '../../providers/yandex/support/steps.ts';
import { openNightsOf, readable } from '../../support/ci/nights.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { ORG, openCloudInside } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { environment } from '../../support/program/cli-process.ts';
import { READER, reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';
import { byHand, machine, openShop, SHOP, setMetadata } from '../../support/scenes/watching.ts';
import { plant } from '../../support/yandex-services/others.ts';
import { openServices, theOne } from '../../support/yandex-services/steps.ts';
import { stateText } from '../../support/yandex-services/terraform.ts';
import {
  base64,
  CANARY,
  googleResources,
  seedOf,
  type Texts,
  textsOf,
  withKeys,
  withMarkedVariables,
} from './support/planted-tokens.ts';

const FORMS = [CANARY, ...[0, 1, 2].map((start) => base64(CANARY.slice(start, start + 12)))];
const FORMATS = ['json', 'ndjson', 'markdown', 'html', 'sarif', 'junit', 'github'];
const [LIVE, EDITED, EXCHANGED] = [textsOf('1', 'nginx'), textsOf('1', 'caddy'), textsOf('2', 'nginx')];

const VARIABLE = /[ .]env\.value$|(environment|variables)\.mailer$/i;

const hasToken = (text: string) => FORMS.some((form) => text.includes(form));

function expectNoToken(...outputs: readonly string[]) {
  const lines = outputs.flatMap((text) => text.split('\n'));
  expect(lines.filter(hasToken)).toEqual([]);
}

/** Runs a nightly job with every format, and expects no token anywhere. Returns the report. */
async function published(cloud: AnyCloud, words: string, command: 'drift' | 'orphans' = 'drift') {
  const outs = FORMATS.map((format) => `--out ${format}=report.${format}`).join(' ');
  const { forge, night, log } = await openNightsOf('github', cloud, `${words} -v ${outs}`);
  expect((await night(command)).code, log()).toBe(0);
  const issues = forge.issues.flatMap(({ body }) => [readable(body), JSON.stringify(memoryIn(body))]);
  expectNoToken(log(), ...issues, ...FORMATS.map((format) => cloud.readText(`report.${format}`)));
  const report = JSON.parse(cloud.readText('report.json'));
  const marked = forge.issues.flatMap(({ body }) => memoryIn(body)?.findings ?? []);
  return { ...report, hashes: marked.map(({ hash, live, expected, place }) => [hash, live, expected, place]) };
}

interface Entry {
  readonly drift: string;
  readonly terraform: { readonly address: string };
  readonly leaves: readonly { readonly path: string }[];
  readonly unmanaged_fields: readonly { readonly path: string }[];
}

/**
 * The cloud has `LIVE`. Returns the differences from a state with other texts, each as a type and a path. At last all
 * resources but one become orphans.
 */
async function expectHidden(
  cloud: AnyCloud,
  signIn: { readonly credential: string; readonly endpoint?: string },
  stateWith: (texts: Texts) => string,
) {
  const flags = Object.entries(signIn).map(([flag, value]) => `--${flag} ${value}`);
  const words = `--from-terraform tf.json ${flags.join(' ')}`;
  const host = fakeHost({
    home: cloud.folder,
    env: environment(cloud.folder, cloud.env()),
    uid: process.getuid?.() ?? 0,
  });
  const library = await openInstance(host, { cwd: cloud.folder });
  const check = async (texts: Texts, marked = (state: string) => state) => {
    cloud.writeText('tf.json', marked(withKeys(stateWith(texts), texts)));
    const { resources, hashes } = await published(cloud, words);
    const entries: readonly Entry[] = resources;
    if (texts === LIVE) expect(entries.filter(({ drift }) => drift !== 'in_sync')).toEqual([]);
    const result = await library.drift({ fromTerraform: ['tf.json'], ...signIn });
    expect(result.resources.map(({ drift }) => drift)).toEqual(entries.map(({ drift }) => drift));
    expectNoToken(JSON.stringify(result));
    const differences = entries.flatMap(({ terraform, leaves, unmanaged_fields }) =>
      [...leaves, ...unmanaged_fields].map(
        ({ path }) => `${terraform.address.split('.')[0]} ${withoutPositions(path)}`,
      ),
    );
    return { differences: [...new Set(differences)].sort(), hashes };
  };
  await check(LIVE);
  const edited = await check(EDITED);
  expect(await check(EXCHANGED), 'no hash depends on a hidden text').toEqual(edited);
  // The other free texts are now copies of a marked value.
  await check(LIVE, withMarkedVariables);
  const { differences } = await check(EDITED, withMarkedVariables);
  const isFound = (field: string) => differences.some((found) => isAtOrBelow(field, found));
  expect(edited.differences.filter((field) => !isFound(field))).toEqual([]);
  expect(differences).toEqual(expect.arrayContaining(edited.differences.filter((field) => VARIABLE.test(field))));

  rmSync(cloud.logFile);
  const state = JSON.parse(withKeys(stateWith(LIVE), LIVE));
  cloud.writeText('tf.json', JSON.stringify({ ...state, resources: state.resources.slice(1, 2) }));
  await published(cloud, words, 'orphans');
  const orphans = await library.orphans({ fromTerraform: ['tf.json'], unmanaged: true, ...signIn });
  expectNoToken(JSON.stringify(orphans));
  return { differences: edited.differences, orphans: orphans.unmanaged ?? [] };
}

async function openSeeded(resources: Record<string, JsonObject>) {
  const projects = [{ projectId: 'acme-shop', number: '4200', parent: ORG }];
  const cloud = await openCloudInside({ seed: { projects, resources } });
  cloud.writeText('.config/infra/config.yaml', READER);
  return cloud;
}

/** The planted fields that are no difference of their own. */
const NOT_LISTED: Readonly<Record<string, RegExp>> = {
  'Google never returns it': /^google_spanner_database |sourceUploadUrl$/,
  'Google alone sets it': / validity\./,
  'it mirrors the first pool': /^google_container_cluster nodeConfig\./,
};

test("beside a state, each free text of Google's kinds known in depth is compared and never shown", async () => {
  const cloud = await openSeeded(seedOf(LIVE));
  const item = ({ script }: Texts) => ({ project: 'acme-shop', key: 'shutdown-script', value: script });
  cloud.declare([google('item', 'compute.projects.metadata.ensure', item(LIVE))]);
  await cloud.applied();
  const stateWith = (texts: Texts) =>
    stateOf([
      ...googleResources(texts).map(({ inState }) => inState),
      stored('compute_project_metadata_item.item', { id: 'shutdown-script', ...item(texts) }),
    ]);
  const signIn = { credential: 'reader', endpoint: cloud.emulator.url };
  const { differences, orphans } = await expectHidden(cloud, signIn, stateWith);
  const planted = ['google_compute_project_metadata_item value'];
  for (const { inState, fields } of googleResources(LIVE))
    eachLeaf(fields, (text, keys) => {
      if (hasToken(String(text))) planted.push(`${inState.type} ${keys.filter((key) => key !== '0').join('.')}`);
    });
  const isExcused = (field: string) => Object.values(NOT_LISTED).some((pattern) => pattern.test(field));
  // The elements of these lists differ as a whole.
  const isFound = (field: string) =>
    differences.includes(field.replace(/(hosts\.client| networkEndpoints| nodePools)\..*/, '$1'));
  expect(planted.filter((field) => isFound(field) === isExcused(field))).toEqual([]);
  expect(planted.length).toBeGreaterThan(250);
  expect(orphans.length).toBeGreaterThan(25);
});

test("an orphan's danger quotes its settings, and no free text", async () => {
  const allowed = [{ IPProtocol: 'tcp', ports: ['22'], fieldOfNextYear: LIVE.term }];
  const topic = `${SHOP}/topics/orders`;
  const cloud = await openSeeded({
    [`//compute/${SHOP}/global/firewalls/ssh`]: { name: 'ssh', sourceRanges: ['0.0.0.0/0'], allowed },
    [`//pubsub/${topic}`]: { name: topic },
  });
  cloud.writeText('tf.json', stateOf([stored('pubsub_topic.orders', { id: topic })]));
  await published(cloud, `--from-terraform tf.json --credential reader --endpoint ${cloud.emulator.url}`, 'orphans');
  expect(readable(cloud.readText('report.markdown'))).toContain('ports: ["22"], fieldOfNextYear: ***redacted***');
});

test("a cloud's failure is published without its message", async () => {
  const message = `Could not parse "${CANARY}" in line one`;
  const region = `${SHOP}/locations/europe-west1`;
  const failed = [
    ['monitoring_alert_policy', 'monitoring', `${SHOP}/alertPolicies/1`, { validity: { code: 3, message } }],
    [
      'cloud_run_v2_service',
      'run',
      `${region}/services/web`,
      { terminalCondition: { state: 'CONDITION_FAILED', reason: message, message } },
    ],
    ['workflows_workflow', 'workflows', `${region}/workflows/sync`, { status: `${message}: SYNTAX_ERROR` }],
  ] as const;
  const cloud = await openSeeded(
    Object.fromEntries(failed.map(([, service, name, fields]) => [`//${service}/${name}`, { name, ...fields }])),
  );
  cloud.writeText('tf.json', stateOf(failed.map(([type, , id]) => stored(`${type}.it`, { id }))));
  await published(cloud, `--from-terraform tf.json --credential reader --endpoint ${cloud.emulator.url}`);
  const report = await reportBeside(cloud, 'drift --from-terraform tf.json');
  expectNoToken(JSON.stringify(report, null, 1));
  expect(report.resources).toMatchObject(
    [
      'the policy is invalid: ***redacted***',
      'its Ready condition is false (***redacted***)',
      'status is ***redacted***',
    ].map((words) => ({
      why: `Google reports a failure: ${words}.`,
    })),
  );
});

test("beside a state, Yandex's free texts are compared and never shown", async () => {
  const image = ({ term }: Texts) => ({ command: [term], args: [`--upstream=${term}`], environment: { MAILER: term } });
  const spec = ({ url }: Texts) => ({
    openapi: '3.0.0',
    info: { title: 'Shop', version: '1.0.0' },
    paths: { [`/${CANARY}`]: { get: { 'x-yc-apigateway-integration': { type: 'http', url } } } },
  });
  const code = { runtime: 'nodejs22', entrypoint: 'index.handler' };
  const cloud = await openServices({
    app: ['serverless.container', { name: 'app', image: 'app:1', ...image(LIVE) }],
    job: [
      'serverless.function',
      {
        name: 'job',
        ...code,
        package_bucket_name: 'acme-code',
        package_object_name: 'job.zip',
        package_sha256: 'a'.repeat(64),
        environment: { MAILER: LIVE.term },
      },
    ],
    api: ['serverless.api_gateway', { name: 'api', spec: spec(LIVE), variables: { mailer: LIVE.term } }],
  });
  const [trigger, cron_expression] = ['a1strigger0000000001', '0 3 ? * * *'];
  const invoke_container_with_retry = { container_id: 'bbaapp', service_account_id: 'ajejob', path: LIVE.path };
  const rule = { timer: { cron_expression, payload: LIVE.term, invoke_container_with_retry } };
  plant(cloud, 'serverless trigger', { id: trigger, name: 'nightly', status: 'ACTIVE', rule });
  const balancer = { id: 'enpbalancer000000001', folder_id: FOLDER, name: 'web' };
  const health_checks = [{ name: 'default', http_options: { port: '80', path: LIVE.path } }];
  const attached_target_groups = [{ target_group_id: 'enpweb', health_checks }];
  plant(cloud, 'load-balancer network-load-balancer', { ...balancer, type: 'EXTERNAL', attached_target_groups });
  const idFrom = async (line: string) => Object(await cloud.yc(...line.split(' '))).id;
  const network = await idFrom('vpc network create --name main');
  const subnet_id = await idFrom(
    `vpc subnet create --name a --zone ${ZONE} --network-id ${network} --range 10.0.0.0/24`,
  );
  const disk_id = await idFrom(`compute disk create --name boot --zone ${ZONE} --source-image-id ${IMAGE} --size 20`);
  const vm = await idFrom(
    `compute instance create --name web --zone ${ZONE} --cores 2 --memory 2G --use-boot-disk disk-id=${disk_id},auto-delete=false --network-interface subnet-id=${subnet_id} --metadata mailer=${LIVE.term},user-data=${LIVE.term}`,
  );
  const nodes = { id: 'catnodes000000000001', cluster_id: 'catcluster0000000001', name: 'nodes' };
  const metadata = ({ term, script }: Texts) => ({ mailer: term, 'user-data': script });
  plant(cloud, 'managed-kubernetes node-group', {
    ...nodes,
    status: 'RUNNING',
    allocation_policy: { locations: [{ zone_id: ZONE }] },
    scale_policy: { fixed_scale: { size: '1' } },
    node_template: {
      platform_id: 'standard-v3',
      resources_spec: { memory: String(2 ** 31), cores: '2' },
      boot_disk_spec: { disk_size: String(2 ** 36) },
      metadata: metadata(LIVE),
    },
  });
  const read = { Effect: 'Allow', Principal: '*', Action: 's3:GetObject', Resource: 'arn:aws:s3:::acme-files/*' };
  const policy = ({ term }: Texts) =>
    JSON.stringify({
      Version: '2012-10-17',
      Statement: [{ ...read, Condition: { StringEquals: { 'aws:Referer': term } } }],
    });
  await cloud.yc('storage', 'bucket', 'create', '--name', 'acme-files');
  await cloud.yc('storage', 'bucket', 'update', '--name', 'acme-files', '--policy', policy(LIVE));
  const named = (words: string, name: string) => ({
    id: theOne(cloud, `serverless ${words}`).id,
    folder_id: FOLDER,
    name,
  });
  const stateWith = (texts: Texts) =>
    stateText({
      'yandex_serverless_container.app': {
        ...named('container', 'app'),
        memory: 128,
        execution_timeout: '3s',
        image: [{ url: 'app:1', ...image(texts) }],
      },
      'yandex_api_gateway.api': {
        ...named('api-gateway', 'api'),
        spec: JSON.stringify(spec(texts)),
        variables: { mailer: texts.term },
      },
      'yandex_function_trigger.nightly': {
        ...named('trigger', 'nightly'),
        timer: [{ cron_expression, payload: texts.term }],
        container: [{ id: 'bbaapp', service_account_id: 'ajejob', path: texts.path }],
      },
      'yandex_function.job': {
        ...named('function', 'job'),
        ...code,
        memory: 128,
        execution_timeout: '3',
        environment: { MAILER: texts.term },
      },
      'yandex_compute_instance.web': {
        ...{ id: vm, folder_id: FOLDER, name: 'web', zone: ZONE, resources: [{ cores: 2, memory: 2 }] },
        boot_disk: [{ disk_id, auto_delete: false }],
        network_interface: [{ subnet_id, nat: false }],
        metadata: { mailer: texts.term, 'user-data': texts.term },
      },
      'yandex_lb_network_load_balancer.web': {
        ...balancer,
        type: 'external',
        attached_target_group: [
          { target_group_id: 'enpweb', healthcheck: [{ http_options: [{ port: 80, path: texts.path }] }] },
        ],
      },
      'yandex_kubernetes_node_group.nodes': {
        ...nodes,
        allocation_policy: [{ location: [{ zone: ZONE }] }],
        scale_policy: [{ fixed_scale: [{ size: 1 }] }],
        instance_template: [
          {
            platform_id: 'standard-v3',
            resources: [{ memory: 2, cores: 2 }],
            boot_disk: [{ size: 64 }],
            metadata: metadata(texts),
          },
        ],
      },
      'yandex_storage_bucket.files': {
        id: 'acme-files',
        bucket: 'acme-files',
        folder_id: FOLDER,
        policy: policy(texts),
      },
    });
  const { differences, orphans } = await expectHidden(cloud, { credential: 'yc_profile' }, stateWith);
  expect(orphans.flatMap(({ dangers = [] }) => dangers)).toContain('public-access');
  expect(differences).toMatchInlineSnapshot(`
    [
      "yandex_api_gateway spec.paths.***redacted***.get.x-yc-apigateway-integration.url",
      "yandex_api_gateway variables.mailer",
      "yandex_compute_instance metadata.mailer",
      "yandex_compute_instance metadata.user-data",
      "yandex_function environment.MAILER",
      "yandex_function_trigger container_path",
      "yandex_function_trigger payload",
      "yandex_kubernetes_node_group metadata.mailer",
      "yandex_kubernetes_node_group metadata.user-data",
      "yandex_lb_network_load_balancer target_groups",
      "yandex_serverless_container args",
      "yandex_serverless_container command",
      "yandex_serverless_container environment.MAILER",
      "yandex_storage_bucket policy.Statement",
    ]
  `);
  const free = ALL_KINDS.flatMap(({ kind, fields, isMachine }) => {
    const keys = fields.filter(({ mayHoldSecrets }) => mayHoldSecrets).map(({ input }) => input.key);
    return [...keys, ...(isMachine ? ['metadata'] : [])].map((key) => `${kind.replace(/^serverless/, '')} ${key}`);
  });
  expect(
    free.filter((field) => !differences.some((one) => one.includes(field))),
    'not planted',
  ).toEqual([]);
});

test("the nightly job hides a playbook's free texts, also in dangers and policies' messages", async () => {
  const pool = `${SHOP}/locations/global/workloadIdentityPools/pipelines`;
  const provider = `${pool}/providers/forge`;
  const cloud = await openShop([
    machine({ metadata: { items: [{ key: 'startup-script', value: LIVE.script }] }, labels: { team: 'web' } }),
    google('pool', 'iam.workloadIdentityPools.ensure', { name: pool }),
    google('forge', 'iam.workloadIdentityPools.providers.ensure', {
      name: provider,
      oidc: { issuerUri: 'https://forge.acme.example' },
      attributeMapping: { 'google.subject': 'assertion.sub' },
    }),
  ]);
  const attributeMapping = { 'google.subject': `"${CANARY}"` };
  await byHand(cloud, 'ann', `PATCH iam v1/${provider}?updateMask=attributeMapping`, { attributeMapping });
  const script = 'resource.metadata.items[0].value';
  const conditions = {
    judged: `${script}.contains('nginx')`,
    key: `resource.labels[${script}] == ''`,
    pattern: `resource.name.matches('(' + ${script})`,
  };
  const policies = Object.entries(conditions).map(([name, condition]) =>
    JSON.stringify({
      name,
      condition,
      resourceTypes: ['google.compute.instances'],
      description: 'No.',
      actionType: 'DENY',
    }),
  );
  for (const [at, policy] of policies.entries()) cloud.writeText(`rules/${at}.yaml`, policy);
  const { violations } = await published(cloud, 'playbook.yaml --policy rules');
  expect(violations).toMatchObject([
    { why: null },
    { why: expect.stringContaining('no key') },
    { why: expect.stringContaining('regexp') },
  ]);
  expect(readable(cloud.readText('report.markdown'))).toContain('takes google.subject from');
  await setMetadata(cloud, { 'startup-script': EDITED.script });
  expect((await published(cloud, 'playbook.yaml')).summary.modified).toBe(2);
  expect((await cloud.run(['drift', 'playbook.yaml'])).stdout, "a person's own run has the playbook's text").toContain(
    'nginx',
  );
});
