// Somebody pastes a token into every free text of every kind. No report, log row or stored plan may have it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { memberAt } from '../../../../src/core/value-paths.ts';
import type { Json } from '../../../../src/core/values/value.ts';
import type { InputField } from '../../../../src/providers/kit/inputs.ts';
import { ALL_KINDS, kindName } from '../../../../src/providers/yandex/actions.ts';
import { everythingIn, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  declareServices,
  EDITS,
  EVERYTHING,
  edited,
  MACHINE,
  MACHINE_EDITS,
  only,
  openServices,
  type Steps,
} from '../../../support/yandex-services/steps.ts';
import { FAST, IN_FOLDER } from '../support/services.ts';

const TOKEN = 'Zq81canary';
const FOUND = new RegExp(`${TOKEN}\\w*`, 'g');

/** A bare token. Only a field that is made for data can hide that. */
const bare = (place: string) => `${TOKEN}_${place}`;
const inPath = (place: string) => `/run?token=${bare(place)}`;
const inUrl = (place: string) => `https://ci.example${inPath(place)}`;

const UPLOAD = { name: 'upload', type: 'object_storage', bucket_id: 'acme.files', events: ['create-object'] };
const STEPS: Steps = {
  ...EVERYTHING,
  ...edited(only(MACHINE, 'group', 'address', 'boot', 'data', 'machine'), { machine: { ipv4_address: undefined } }),
  upload: [
    'serverless.trigger',
    { ...UPLOAD, container_dependency: 'container', service_account_dependency: 'account' },
  ],
};

/**
 * The inputs that take any text besides a name and a description, by kind. `plant` fills them, except for a record
 * set's data, which DNS tells to whoever asks, and an issuer and a subject, which nobody can edit.
 */
const FREE_TEXTS = {
  'compute.snapshot_schedule': 'snapshot_description',
  'dns.record_set': 'data',
  'iam.federated_credential': 'external_subject_id',
  'iam.federation': 'issuer jwks_url audiences',
  'loadbalancer.network_balancer': 'target_groups.health_check_path',
  'postgresql.cluster': 'postgresql_config',
  'serverless.api_gateway': 'variables',
  'serverless.container': 'command args environment',
  'serverless.function': 'entrypoint package_object_name environment',
  'serverless.trigger': 'payload prefix suffix container_path',
  'storage.bucket':
    'cors.id cors.allowed_origins cors.allowed_headers cors.expose_headers lifecycle_rules.id lifecycle_rules.filter.prefix lifecycle_rules.filter.and_operator.prefix website_settings.index website_settings.error',
  'vpc.security_group': 'rules.description',
};

function freeTextsOf(field: InputField, path = field.key): readonly string[] {
  if (field.item !== undefined) return freeTextsOf(field.item, path);
  if (field.members !== undefined) return field.members.flatMap((one) => freeTextsOf(one, `${path}.${one.key}`));
  // Some inputs refuse a text that has a secret's form, and take any other.
  const [url, inner] = [inUrl('x'), inPath('x')].map((text) => text.replace('token=', 'code='));
  const samples = [url, inner, { a: url }] as Json[];
  const isFree = samples.some((sample) => field.read(sample, []).problems.length === 0);
  return isFree && !/^(description|name)$|_dependency$/.test(path) ? [path] : [];
}

test('the table has each input that takes any text, and that yc returns', () => {
  const found = ALL_KINDS.flatMap((kind) => {
    const returned = kind.fields.filter(({ change }) => change !== null && change !== 'unreadable');
    const paths = returned.flatMap(({ input }) => freeTextsOf(input));
    return paths.length === 0 ? [] : [[kindName(kind).replace('yandex.', ''), paths.join(' ')]];
  });
  expect(Object.fromEntries(found)).toEqual(FREE_TEXTS);
});

const DEPLOYED = {
  description: inUrl('deployment'),
  mounts: [{ name: 'a', mode: 'READ_ONLY', object_storage: { bucket_id: 'a', prefix: inUrl('mount') } }],
};
const HEADERS = {
  'x-yc-apigateway-integration': { type: 'http', url: inUrl('spec'), headers: { 'X-Partner': bare('header') } },
};

/** By the words of `yc`: values for dotted paths of a stored resource. */
const BY_HAND: Readonly<Record<string, Readonly<Record<string, Json>>>> = {
  'compute snapshot-schedule': { 'row.snapshot_spec': { description: inUrl('snapshot') } },
  'dns zone': { 'parts.records.2.description': inUrl('record'), 'parts.records.3.description': inUrl('record') },
  'iam workload-identity oidc federation': { 'row.jwks_url': inUrl('keys'), 'row.audiences': [inUrl('audience')] },
  'load-balancer network-load-balancer': {
    'row.attached_target_groups.0.health_checks.0.http_options': { port: '80', path: inPath('check') },
  },
  'managed-kubernetes node-group': {
    'row.node_labels': { token: bare('node_label') },
    'row.node_template.metadata': { 'user-data': bare('node_data'), 'ssh-keys': bare('node_key') },
  },
  'managed-postgresql cluster': {
    'row.config.postgresql_config_16': { user_config: { search_path: inUrl('setting') } },
  },
  'serverless api-gateway': {
    'row.variables': { partner: { string_value: bare('variable') } },
    'parts.spec.0.paths./pay': { get: HEADERS },
  },
  'serverless container': {
    ...inDeployment(DEPLOYED),
    'parts.deployments.0.image.environment.CALL': bare('environment'),
    'parts.deployments.0.image.command': { command: [bare('command')] },
    'parts.deployments.0.image.args': { args: [bare('args')] },
    'parts.deployments.0.image.working_dir': inPath('folder'),
  },
  'serverless function': inDeployment({
    ...DEPLOYED,
    description: `infra package=code/${inUrl('object')} sha256=${'a'.repeat(64)}`,
    entrypoint: inUrl('entrypoint'),
    environment: { CALL: bare('environment') },
  }),
  'storage bucket': {
    'row.tags.new': { key: 'hook', value: inUrl('tag') },
    'row.cors': [
      {
        id: inUrl('cors'),
        allowed_methods: ['METHOD_GET'],
        allowed_origins: [inUrl('origin')],
        allowed_headers: [inUrl('header')],
        expose_headers: [inUrl('header')],
      },
    ],
    'row.lifecycle_rules': [
      { id: inUrl('rule'), enabled: true, filter: { prefix: inUrl('prefix') }, expiration: { days: '1' } },
      { id: 'b', enabled: true, filter: { and_operator: { prefix: inUrl('prefix') } }, expiration: { days: '1' } },
    ],
    'row.website_settings': { index: inUrl('index'), error: inUrl('error') },
    'row.policy': {
      Statement: [
        { Effect: 'Allow', Principal: '*', Action: '*', Condition: { StringLike: { 'aws:Referer': inUrl('policy') } } },
      ],
    },
  },
};

function inDeployment(values: Readonly<Record<string, Json>>) {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [`parts.deployments.0.${key}`, value]));
}

function setAt(root: object, path: string, value: Json): void {
  const keys = path.split('.');
  const holder = Object(memberAt(root as Json, keys.slice(0, -1)));
  expect(Object.keys(holder), path).not.toEqual([]);
  if (Array.isArray(holder)) holder.push(value);
  else holder[keys.at(-1) ?? ''] = value;
}

const FIELDS_OF_TRIGGERS: Readonly<Record<string, Readonly<Record<string, Json>>>> = {
  nightly: { 'row.rule.timer.payload': `{"to":"${bare('payload')}"}` },
  upload: {
    'row.rule.object_storage.prefix': inUrl('prefix'),
    'row.rule.object_storage.suffix': inUrl('suffix'),
    'row.rule.object_storage.invoke_container.path': inPath('path'),
  },
};

function plant(cloud: YcCloud): void {
  cloud.fake.change(({ resources, services }) => {
    for (const one of Object.values(resources).flatMap((table) => Object.values(table)))
      one.description = inUrl('description');
    for (const group of Object.values(resources.security_group))
      group.rules = group.rules.map((rule) => ({ ...rule, description: inUrl('rule') }));
    for (const machine of Object.values(resources.instance)) machine.metadata['hook'] = bare('metadata');
    for (const [words, table] of Object.entries(services))
      for (const one of Object.values(table).filter(({ madeFor }) => madeFor === undefined)) {
        one.row['description'] = inUrl('description');
        const values = { ...BY_HAND[words], ...FIELDS_OF_TRIGGERS[String(one.row['name'])] };
        for (const [path, value] of Object.entries(values)) setAt(one, path, value);
      }
  });
}

test('no command shows or stores a token that somebody has pasted', { timeout: 120_000 }, async () => {
  const cloud = await openServices(STEPS, FAST);
  plant(cloud);
  const read = (file: string) => JSON.parse(readFileSync(join(cloud.folder, file), 'utf8'));
  const shown = async (line: string, tokens: readonly string[] = []) => {
    const { stdout, stderr } = await cloud.run(line.split(' '));
    expect.soft([...new Set((stdout + stderr).match(FOUND))], line).toEqual(tokens);
    return stdout;
  };
  const drift = await shown('drift playbook.yaml -v --out json=drift.json');
  expect(drift).toMatch(/payload: \(not set\) → .*redacted/);
  expect(drift).not.toContain('INVALID_RESPONSE');
  await shown(`inventory ${IN_FOLDER} --kind all --format json`);
  // Each deployment must send these, so an imported playbook has them.
  await shown(`import --no-short ${IN_FOLDER} --kind all`, ['command', 'args', 'environment'].map(bare));
  await shown('adopt playbook.yaml -v --out json=adopt.json');
  await shown('destroy playbook.yaml -v --out json=destroy.json');
  declareServices(cloud, edited(STEPS, { ...EDITS, group: MACHINE_EDITS.group, machine: { description: 'Web' } }));
  await shown('plan playbook.yaml -v --out json=plan.json --record recording.json');
  await shown(`apply playbook.yaml -v --out json=apply.json --confirm ${read('plan.json').digest}`);
  expect(read('apply.json').summary).toMatchObject({ failed: 0, uncertain: 0, blocked: 0 });
  expect([...new Set(everythingIn(cloud.folder).match(FOUND))]).toEqual([]);
});
