// A user's text reaches the cloud as it was written, and a read notices a yc that understands it otherwise.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { objectOf, sha256Hex } from '../../../../src/core/values/value.ts';
import { objectsAt } from '../../../../src/providers/yandex/inputs/fields.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  intercepted,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  SUBNET,
  settled,
  specFor,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const NET = only(EVERYTHING, 'net');
const rule = (port: number, description: string) => ({
  ...{ direction: 'ingress', protocol: 'tcp', cidr: '10.0.0.0/8' },
  ...{ port, description },
});
const group = (...rules: object[]): Steps => ({
  ...NET,
  group: ['vpc.security_group', { name: 'group', network_dependency: 'net', rules }],
});
const app = (input: object): Steps => ({
  app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', ...input }],
});

function rulesIn(cloud: YcCloud): readonly string[] {
  const found = Object.values(cloud.fake.state().resources.security_group).find(({ name }) => name === 'group');
  return found?.rules.map(({ ports, description }) => `${ports?.from} ${description}`).sort() ?? [];
}

const PIECES = [...',="\'[]} \\Ж', ',B=2', ',direction=egress', '--labels'];
const GENERATED = await fc.sample(fc.string({ unit: fc.constantFrom(...PIECES), minLength: 3, maxLength: 8 }), {
  seed: 64,
  numRuns: 4,
});
const TEXTS = ['{"hosts":["a","b"]}', '--labels', '--async', '(known after apply: a,B=2)', ...GENERATED];

test('each text comes back whole from a create or an update, through each type of flag', async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  for (const text of TEXTS) {
    declareServices(cloud, {
      ...group(rule(22, text), rule(80, 'plain')),
      ...app({ description: text, environment: { A: `${text}\n` }, args: [text, ''] }),
      ...edited(
        { sub: ['vpc.subnet', SUBNET], ...only(EVERYTHING, 'pg') },
        { pg: { postgresql_config: { search_path: text } } },
      ),
    });
    await cloud.applied();
    const { row, parts } = theOne(cloud, 'serverless container');
    expect([row['description'], parts['deployments']?.at(-1)?.['image'], rulesIn(cloud)]).toEqual([
      text,
      { image_url: 'cr.yandex/x/app:1', environment: { A: `${text}\n` }, args: { args: [text, ''] } },
      [`22 ${text}`, '80 plain'],
    ]);
    expect(theOne(cloud, 'managed-postgresql cluster').row['config']).toMatchObject({
      postgresql_config_16: { user_config: { search_path: text } },
    });
  }
  expect(await changes(cloud)).toEqual({});
});

test('an entry point, a package and a health check have the characters that their flags take', async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  cloud.writeText('job,1.zip', 'code', 0o644);
  const code = { runtime: 'nodejs22', package_sha256: sha256Hex('code') };
  const packaged = { package_bucket_name: 'code', package_object_name: 'builds/@shop/job 10:30 sha256=1.zip' };
  const check = { target_group_dependency: 'targets', health_check_port: 80, health_check_path: '/ready?deep=1&a=b:c' };
  declareServices(cloud, {
    local: [
      'serverless.function',
      { ...code, name: 'local', entrypoint: 'dist/index.handler', source_path: 'job,1.zip' },
    ],
    packed: ['serverless.function', { ...code, name: 'packed', entrypoint: 'shop.Job$Handler', ...packaged }],
    targets: ['loadbalancer.target_group', { name: 'targets' }],
    ...edited(only(EVERYTHING, 'balancer'), { balancer: { target_groups: [check] } }),
  });
  await settled(cloud);
  expect(cloud.fake.commands().flatMap(({ argv }) => argv)).toEqual(
    expect.arrayContaining(['dist/index.handler', 'shop.Job$Handler', packaged.package_object_name]),
  );
  expect(JSON.stringify(theOne(cloud, 'load-balancer network-load-balancer').row)).toContain(check.health_check_path);
});

describe('a bucket with a tag that yc has no quoting for', () => {
  const TAG = { key: 'Owners', value: 'Ann,admin=yes' };
  const files = (input: object = {}): Steps => ({ files: ['storage.bucket', { name: 'files', ...input }] });
  const tagsOf = (cloud: YcCloud) => objectsAt(objectOf(theOne(cloud, 'storage bucket').row), 'tags');
  const addTag = (cloud: YcCloud) => {
    const tags = [...tagsOf(cloud), TAG];
    cloud.fake.change(({ services }) => Object.assign(services['storage bucket']?.['files']?.row ?? {}, { tags }));
  };

  test('is read, imported and updated; only a change of its labels is blocked', async () => {
    const cloud = await openServices(files());
    addTag(cloud);
    expect(await changes(cloud)).toEqual({});
    const folder = ['--provider', 'yandex', '--folder', FOLDER, '--credential', 'sandbox', '--kind', 'storage.bucket'];
    expect((await cloud.run(['import', '--no-short', ...folder])).stdout).toContain('name: files');

    declareServices(cloud, files({ max_size_gib: 5 }));
    await cloud.applied();
    expect(tagsOf(cloud)).toContainEqual(TAG);

    declareServices(cloud, files({ max_size_gib: 5, labels: { team: 'shop' } }));
    expect(await changes(cloud)).toEqual({ files: 'blocked' });
    expect((await cloud.plan()).stdout).toContain('Owners');
  });

  test.each(['storage bucket get', 'storage bucket update'])(
    'keeps a tag that appears at the apply\'s "%s"',
    async (command) => {
      const cloud = await openServices(files());
      declareServices(cloud, files({ max_size_gib: 5, labels: { team: 'shop' } }));
      const { plan } = await cloud.plan();
      let isTagged = false;
      const tagging = intercepted(cloud, (run) => async (argv, ...rest) => {
        const result = await run(argv, ...rest);
        if (argv.join(' ').startsWith(command) && !isTagged) {
          isTagged = true;
          addTag(cloud);
        }
        return result;
      });
      await tagging.apply(plan.digest);
      expect(tagsOf(cloud)).toContainEqual(TAG);
      expect(tagsOf(cloud).map(({ key }) => key)).not.toContain('admin');
    },
  );
});

test('rules that an update adds get their descriptions afterwards', async () => {
  const cloud = await openServices(group(rule(22, 'ssh')));
  declareServices(cloud, group(rule(80, "the balancer's checks"), rule(80, 'web, public'), rule(443, 'plain')));
  await cloud.applied();
  expect(writesOf(cloud).map((words) => words.split(' ').at(-1))).toEqual([
    'update-rules',
    'update-rule-meta',
    'update-rule-meta',
    'add-labels',
  ]);
  expect(rulesIn(cloud)).toEqual(['443 plain', "80 the balancer's checks", '80 web, public']);
});

test("a result's placeholder is not quoted, and the result is", async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  const late = "{{ steps.net.resource.id | replace('enp', 'a,b') }}";
  declareServices(cloud, { ...group(rule(22, late)), ...app({ environment: { A: late, B: '1' } }) });
  const { stdout } = await cloud.plan();
  expect(stdout).toMatch(/"A=\(known after apply: net\.resource\.id, expression \w+\),B=1"/);
  expect(stdout).toMatch(/"description=\(known after apply: net\.resource\.id, expression \w+\),direction=/);
  await cloud.applied();
  expect([rulesIn(cloud), await changes(cloud)]).toEqual([[expect.stringMatching(/^22 a,b/)], {}]);
});

/** A `yc` that cuts an argument at its first blank. */
const cutting = (cloud: YcCloud, flag: string) =>
  intercepted(cloud, (run) => (argv, ...rest) => {
    const cut = argv.map((word, at) => (argv[at - 1] === flag ? word.replace(/ .*/, '') : word));
    return run(cut, ...rest);
  });

test('a new variable that yc understands otherwise leaves the step uncertain', async () => {
  const cloud = await openYcWithKnobs({ operationPolls: 0 });
  declareServices(cloud, app({ environment: { A: 'x y' } }));
  expectExit(await cutting(cloud, '--environment').converge(), 7);
});

const API: Steps = {
  api: ['serverless.api_gateway', { name: 'api', spec: specFor('/', 'd4e1'), variables: { a: 'x y' } }],
};

test.each<[string, string, Steps, Steps]>([
  ['a create', 'description', {}, edited(NET, { net: { description: 'x y' } })],
  ["a gateway's create", 'variables', {}, API],
  ["a gateway's other update", 'variables', API, edited(API, { api: { description: 'New' } })],
  [
    'the deployment of another image',
    'environment',
    app({ environment: { A: 'x y' } }),
    app({ environment: { A: 'x y' }, image: 'cr.yandex/x/app:2' }),
  ],
])('%s warns if yc understands %s otherwise', async (_, field, before, after) => {
  const cloud = await openServices({ other: ['vpc.gateway', { name: 'other' }], ...before }, { operationPolls: 0 });
  declareServices(cloud, after);
  const { stdout } = await cutting(cloud, `--${field}`).converge('--no-prune');
  expect(stdout).toContain(`a read shows another value for ${field}.`);
});
