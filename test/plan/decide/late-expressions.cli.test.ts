import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { folder, google, project, yamlText } from '../../support/cloud/playbooks.ts';
import { everythingIn } from '../../support/cloud/yandex.ts';
import {
  backend,
  changesOf,
  liveService,
  liveVariable,
  PROJECT,
  proxy,
  serviceName,
  shop,
  TOPIC,
  topic,
  URI,
} from '../../support/scenes/late-values.ts';

const GRPC = `{{ ${URI} | replace('https://', 'grpcs://') }}`;
const PLACEHOLDER = /\(known after apply: backend\.resource\.uri, expression [0-9a-f]{8}\)/;
const DESCRIBE = google('seen', 'run.services.describe', { name: serviceName('backend') });

it.concurrent('a result goes through a filter in one apply, by the digest alone, and the report has the value', async () => {
  const cloud = await shop(backend(), proxy(GRPC));
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}outputs:\n  host: "{{ ${URI}[8:] | upper }}"\n`);
  const { plan } = await cloud.plan();
  expect(changesOf(plan)).toEqual({ backend: 'create', proxy: 'create' });
  expect(JSON.stringify(stepAt(plan, 'proxy').desired)).toMatch(PLACEHOLDER);
  expect(JSON.stringify(plan)).toMatch(/"host":"\(known after apply: backend.resource.uri, /);

  const ended = await cloud.run(['apply', '--confirm', plan.digest ?? '', '--format', 'json']);
  expectExit(ended, 0);
  const { uri } = await liveService(cloud, 'backend');
  expect(await liveVariable(cloud)).toBe(uri.replace('https://', 'grpcs://'));
  expect(JSON.parse(ended.stdout).outputs).toEqual({ host: uri.slice(8).toUpperCase() });
  expect(ended.stdout).not.toContain('known after apply');
  expect(changesOf((await cloud.plan()).plan)).toEqual({ backend: 'none', proxy: 'none' });
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it.concurrent('operators, an inline if and omit wait too, and two expressions on one result stay apart', async () => {
  const labels = {
    length: `{{ (${URI} | length) * 0 + 7 }}`,
    secure: `{{ 'yes' if ${URI}[:5] == 'https' else 'no' }}`,
    never: `{{ omit if ${URI} else 'x' }}`,
    fallback: "{{ steps.backend.resource.description | default('none') }}",
  };
  const cloud = await shop(backend(), topic({ labels }));
  const report = await cloud.applied();
  expect(stepAt(report, 'topic').desired?.['labels']).toEqual({ length: '7', secure: 'yes', fallback: 'none' });
  expect(changesOf((await cloud.plan()).plan)).toEqual({ backend: 'none', topic: 'none' });
});

it.concurrent('an expression may be an option, or the parent of a project', async () => {
  const options = { predefinedAcl: `{{ 'private' if ${URI} else 'projectPrivate' }}` };
  const cloud = await shop(
    backend(),
    google('bucket', 'storage.buckets.ensure', { name: 'acme-late', project: PROJECT, location: 'US' }, { options }),
    folder('shared', { parent: ORG, display_name: 'shared' }),
    project('p', { project_id: 'acme-late', parent: '{{ steps.shared.resource.name | lower }}' }),
  );
  await cloud.applied();
  expect(JSON.stringify(cloud.emulator.requests.map(({ query }) => query))).toMatch(/predefinedAcl.{1,5}private/);
  expect(cloud.projectOf('acme-late').parent).toBe(cloud.folderNamed('shared').name);
});

it.concurrent.each(['--offline', '--untrusted'])(
  'a plan with %s shows an expression as known after apply',
  async (flag) => {
    const ended = await (await shop(backend(), proxy(GRPC))).plan(flag);
    expectExit(ended, 0);
    expect(JSON.stringify(stepAt(ended.plan, 'proxy').desired)).toMatch(PLACEHOLDER);
  },
);

it.concurrent("a module's input and output carry an expression", async () => {
  const cloud = await shop(
    backend(),
    { step: 'edge', use: './edge.yaml', with: { url: GRPC } },
    topic({ labels: { scheme: '{{ steps.edge.outputs.scheme | lower }}' } }),
  );
  const module = {
    apiVersion: 'infra/v1',
    metadata: { name: 'edge' },
    inputs: { url: { type: 'string' } },
    workflow: [proxy('{{ workload.url | upper }}')],
    outputs: { scheme: '{{ steps.proxy.resource.template.containers[0].env[0].value[:5] }}' },
  };
  cloud.writeText('edge.yaml', yamlText(module));
  const report = await cloud.applied();
  expect(await liveVariable(cloud)).toMatch(/^GRPCS:/);
  expect(stepAt(report, 'topic').desired?.['labels']).toEqual({ scheme: 'grpcs' });
});

it.concurrent('a secret that goes through a filter with a result stays secret', async () => {
  const cloud = await shop(
    backend(),
    google('box', 'secretmanager.secrets.ensure', {
      name: `projects/${PROJECT}/secrets/box`,
      replication: { automatic: {} },
    }),
    google('version', 'secretmanager.secrets.versions.ensure', {
      parent: '{{ steps.box.resource.name }}',
      generate: { length: 24 },
    }),
    proxy(`{{ (steps.version.value ~ ${URI}) | upper }}`, 'GREETING'),
  );
  const report = await cloud.applied();
  const sent = (await liveVariable(cloud)) ?? '';
  expect(sent).toMatch(/^.{24}HTTPS:/);
  expect(JSON.stringify(report) + everythingIn(cloud.folder)).not.toContain(sent.slice(0, 24));
});

it.concurrent.each([
  ['an undefined variable', `{{ ${URI} | replace('a', workload.missing) }}`],
  ['a result that the kind never has', '{{ steps.backend.resource.urri | upper }}'],
])('%s in an expression is an error of the plan, not of the apply', async (_, value) => {
  const { failure } = await (await shop(backend(), proxy(value))).fail(['plan', 'playbook.yaml', '--offline']);
  expect(codesOf(failure.diagnostics)).toEqual(['TEMPLATE_UNDEFINED']);
});

it.concurrent.each([
  ['TEMPLATE_INVALID', `{{ ${URI} | int }}`],
  ['TEMPLATE_LIMIT', `{{ range((${URI} | length) * 1000000) | join }}`],
])('an expression that ends in %s fails its own step, and sends nothing for it', async (code, value) => {
  const cloud = await shop(backend(), proxy(value));
  const { steps } = (await cloud.converge()).report;
  expect(steps.map(({ outcome }) => outcome)).toEqual(['changed', 'failed']);
  expect(steps[1]?.diagnostics).toMatchObject([{ code, source: { file: 'playbook.yaml' } }]);
  expect(cloud.writes).toHaveLength(1);
});

it.concurrent('an expression in a name blocks its step with one error, until the plan knows the result', async () => {
  const cloud = await shop(
    backend(),
    topic({ name: `projects/${PROJECT}/topics/t{{ steps.backend.resource.uid[:6] }}` }),
  );
  const { plan, code } = await cloud.plan();
  expect([code, stepAt(plan, 'topic').diagnostics]).toMatchObject([
    3,
    [{ code: 'TEMPLATE_DECIDES', hint: expect.stringContaining('--target') }],
  ]);
  await cloud.applied('--target', 'backend');
  expect(changesOf((await cloud.plan()).plan)).toEqual({ backend: 'none', topic: 'create' });
});

it.concurrent.each([
  ['a loop', 'STATIC_REQUIRED', { loop: { in: `{{ ${URI} | list }}`, iterator: 'it' } }],
  ['a condition', 'CONDITIONAL_ROUTE', { enabled: `{{ ${URI} | length > 0 }}` }],
])('%s on a result is one error', async (_, expected, beside) => {
  const cloud = await openCloudInside();
  cloud.write({ steps: [backend(), { ...topic({}), ...beside }] });
  const { failure, code } = await cloud.fail(['plan', 'playbook.yaml']);
  expect([code, codesOf(failure.diagnostics)]).toEqual([3, [expected]]);
});

it.concurrent("the plan of an update knows the results that the update can't change, and no others", async () => {
  const labels = { account: '{{ steps.backend.resource.template.serviceAccount[:6] }}' };
  const steps = (image: string) => [
    backend(image),
    proxy(GRPC),
    topic({ labels }),
    { ...topic({ name: `${TOPIC}2`, labels: { at: 'g{{ steps.backend.resource.generation }}' } }), step: 'follows' },
  ];
  const cloud = await shop(...steps('acme/backend:1'));
  await cloud.applied();
  cloud.write({ steps: steps('acme/backend:2') });
  expect(changesOf((await cloud.plan()).plan)).toEqual({
    backend: 'update',
    proxy: 'none',
    topic: 'none',
    follows: 'update',
  });
  await cloud.applied();
  cloud.write({ steps: [backend('acme/backend:2', { defaultUriDisabled: true }), proxy(GRPC)] });
  expect(changesOf((await cloud.plan('--no-prune')).plan)).toEqual({ backend: 'update', proxy: 'update' });
});

it.concurrent('what a describe step has read is known in the plan: through a filter, in a name and in a short name', async () => {
  const cloud = await shop(backend());
  await cloud.applied();
  const { uri, uid } = await liveService(cloud, 'backend');
  const id = 'a{{ steps.seen.resource.uid[:6] }}b';
  const account = google('account', 'iam.serviceAccounts.ensure', { project: PROJECT, account_id: id });
  cloud.write({
    steps: [DESCRIBE, proxy('{{ steps.seen.resource.uri | upper }}'), topic({ name: `${TOPIC}-${id}` }), account],
  });
  const { plan } = await cloud.plan();
  expect(JSON.stringify(stepAt(plan, 'proxy').desired)).toContain(uri.toUpperCase());
  for (const address of ['topic', 'account']) expect(stepAt(plan, address).urn).toContain(`a${uid.slice(0, 6)}b`);
  expectExit(await cloud.plan('--offline'), 0);
});

it.concurrent('adopt --write leaves an expression as it is written', async () => {
  const cloud = await shop(backend(), topic({ labels: { scheme: `{{ ${URI}[:5] }}` } }));
  await cloud.applied();
  const written = cloud.readText('playbook.yaml');
  await cloud.outOfBand(
    'PATCH',
    `/v1/${TOPIC}`,
    { topic: { labels: { scheme: 'ftp' } }, updateMask: 'labels' },
    'pubsub',
  );
  const { stdout } = await cloud.run(['adopt', 'playbook.yaml', '--write', '--format', 'json']);
  await cloud.run(['adopt', 'playbook.yaml', '--write', '--confirm', JSON.parse(stdout).digest]);
  expect(cloud.readText('playbook.yaml')).toBe(written);
});

/** A playbook whose module makes a variable of each member of its input `vars`. */
async function withVariables(vars: string, spec: object = {}) {
  const pair = { name: '{{ iter.v.key }}', value: '{{ iter.v.value }}' };
  const env = [{ $loop: { in: "{{ workload.vars | combine({'MODE': 'web'}) }}", iterator: 'v' }, $value: pair }];
  const template = { containers: [{ image: 'acme/proxy:1', env }] };
  const workflow = [google('proxy', 'run.services.ensure', { name: serviceName('proxy'), template })];
  const inputs = { vars: { type: 'object', ...spec } };
  const cloud = await shop(backend(), { step: 'app', use: './app.yaml', with: { vars } });
  cloud.writeText('app.yaml', yamlText({ apiVersion: 'infra/v1', metadata: { name: 'app' }, inputs, workflow }));
  return cloud;
}

it.concurrent("a module loops over a combined map with a late value, and the plan has the map's other values", async () => {
  const cloud = await withVariables(`{{ {'HOST': 'none', 'LOG': 'chatty'} | combine({'HOST': ${URI}[8:]}) }}`);
  expect(JSON.stringify(stepAt((await cloud.plan()).plan, 'app/proxy').desired)).toContain('"value":"chatty"');
  await cloud.applied();
  expect(await liveVariable(cloud)).toBe((await liveService(cloud, 'backend')).uri.slice(8));
  expect(changesOf((await cloud.plan()).plan)).toEqual({ backend: 'none', 'app/proxy': 'none' });
});

it.concurrent('a member that the module declares secret stays hidden beside a late value', async () => {
  const properties = { HOST: { type: 'string' }, SALT: { type: 'string', secret: true } };
  const cloud = await withVariables(`{{ {'SALT': 'made-up-salt'} | combine({'HOST': ${URI}[8:]}) }}`, { properties });
  const planned = await cloud.plan();
  expectExit(planned, 0);
  expect(JSON.stringify(planned.plan)).not.toContain('made-up-salt');
});

it.concurrent("Terraform's auth_string of Redis leads to the command that reads it", async () => {
  const name = `projects/${PROJECT}/locations/us-west2/instances/cache`;
  const cache = google('cache', 'redis.instances.ensure', { name, tier: 'BASIC', memorySizeGb: 1 });
  const cloud = await shop(cache, proxy('{{ steps.cache.resource.authString }}'));
  const { failure } = await cloud.fail(['plan', 'playbook.yaml', '--offline']);
  expect(failure.diagnostics).toMatchObject([{ hint: expect.stringContaining('get-auth-string') }]);
});
