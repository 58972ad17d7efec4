// Where policies come from, and how their findings are shown.
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { expectExit } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { bucket, EU_ONLY, ensure, findings, openProject, policy, setPolicies } from '../support/scenes/policies.ts';

async function withBucket(policies: readonly string[], config: object = {}) {
  const cloud = await openProject();
  cloud.write({ steps: [bucket('logs')] });
  setPolicies(cloud, policies, config);
  return cloud;
}

it.each(['human', 'json', 'ndjson', 'markdown', 'html', 'sarif', 'junit', 'github'])(
  'shows a violation as %s',
  async (format) => {
    const cloud = await withBucket([EU_ONLY]);
    const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', format]);
    expect(code).toBe(5);
    expect(stdout.replaceAll('\\', '')).toMatch(/POLICY_VIOLATED.*eu-only: About eu-only/s);
    expect(stdout).not.toContain('To apply exactly this');
  },
);

it("reads Google's spelling, with a BOM and CRLF, from subfolders", async () => {
  const cloud = await openProject();
  const text = stringify({
    name: 'organizations/1/customConstraints/custom.noSsh',
    resource_types: ['compute.googleapis.com/Firewall', 'nothing.googleapis.com/Thing'],
    condition:
      "resource.direction == 'INGRESS' &&\n'0.0.0.0/0' in resource.sourceRanges &&\nresource.name == 'acme-ssh' && !has(resource.direction)",
    action_type: 'DENY',
    method_types: ['CREATE'],
    display_name: 'No SSH',
  });
  cloud.writeText('rules/deep/ssh.yml', `\ufeff---\n${text}---\n# no more\n`.replaceAll('\n', '\r\n'));
  cloud.write({
    steps: [ensure('ssh', 'compute.firewalls', { network: 'default', allowed: [{ IPProtocol: 'tcp' }] })],
  });
  const { plan, code } = await cloud.plan('--untrusted', '--policy', 'rules');
  expect([code, findings(plan)]).toEqual([5, ['ssh VIOLATED noSsh']]);
  expect(plan.diagnostics).toContainEqual(expect.objectContaining({ code: 'POLICY_UNUSED', severity: 'warning' }));
});

it.each([
  [policy('a', '*', 'resource.name =='), 'not valid CEL'],
  [policy('a', 'google.storage.bucket', 'true'), 'did you mean "google.storage.buckets"'],
  [policy('a', 'google.nothing.*', 'true'), 'there is no kind'],
  [policy('a', 'google.sqladmin.*', 'has(resource.setings)'), 'no field "setings"'],
  [policy('a', 'yandex.vpc.subnet', "resource.zone == ''"), 'no field "zone"'],
  [policy('a', '*', 'true', { actionType: 'deny' }), 'actionType'],
  [policy('a', '*', 'true', { severty: 'warning' }), 'did you mean "severity"'],
  [policy('a', '*', 'true', { action_type: 'ALLOW' }), 'both of its names'],
  [policy('a', '*', `${'('.repeat(40)}true${')'.repeat(40)}`), 'nest more than'],
  [policy('a', '*', `${'true || '.repeat(2000)}true`), 'condition'],
  [`${EU_ONLY}# ${'x'.repeat(1024 * 1024)}`, 'larger than 1 MiB'],
  [policy('a', '*', `${'1 + '.repeat(2000)}1 == 0`), 'too deep'],
  ['# nothing\n', 'has no policy'],
  [policy('a', 'google.storage.buckets', "resource.versioning.enabled == 'false'"), 'is never "false"'],
  [policy('a', 'google.compute.disks', "resource.sizeGb in ['10', '20']"), 'is never "10"'],
  [policy('a', 'google.storage.buckets', 'resource.labels.tier == 1'), 'is never 1'],
  [policy('a', '*', "step.location == 'US'"), 'never "US".*did you mean "us"'],
  [policy('a', '*', "step.location.startsWith('EU')"), 'never starts with "EU"'],
  [policy('a', 'storage.googleapis.com/Bucket', "step.change in ['update', 'CREATE']"), 'never "CREATE".*create'],
  [policy('a', '*', "step.kind != 'google.storage.bucket'"), 'did you mean "google.storage.buckets"'],
  [policy('a', '*', "step.kind == 'storage.googleapis.com/Bucket'"), 'did you mean "google.storage.buckets"'],
  [policy('a', '*', "step.kind.startsWith('google.sql.')"), 'never starts with "google.sql."'],
  [policy('a', '*', "'data_loss' in step.dangers"), 'never "data_loss".*data-loss'],
  [policy('a', '*', "step.dangers.exists(d, d.endsWith('_loss'))"), 'never ends with "_loss"'],
])('refuses the invalid policy %#', async (text, message) => {
  const cloud = await withBucket([text]);
  expect(await cloud.run(['plan', 'playbook.yaml', '--untrusted'])).toMatchObject({
    code: 3,
    stderr: expect.stringMatching(new RegExp(`POLICY_INVALID.*${message}`, 's')),
  });
});

it('takes every value that a step can have', async () => {
  const conditions = [
    "step.kind.startsWith('google.storage.') && step.kind.endsWith('.buckets') && step.kind != 'yandex.vpc.subnet'",
    "step.location in ['', 'us'] && step.location.upperAscii() == 'US'",
    "!(step.change in ['replace', 'adopt', 'none']) && !step.dangers.exists(d, d.contains('loss'))",
  ];
  const cloud = await withBucket([policy('right', '*', conditions.join(' && '))]);
  expect(findings((await cloud.plan('--offline')).plan)).toEqual(['logs VIOLATED right']);
});

it("reads a folder's files whatever the case of their extension", async () => {
  const cloud = await withBucket([policy('lax', '*', 'false')], { policies: ['policies'] });
  cloud.writeText('policies/EU.YAML', EU_ONLY);
  expect(findings((await cloud.plan('--offline')).plan)).toEqual(['logs VIOLATED eu-only']);
});

it.each([
  [['policies'], 'eu.yaml.txt', 1],
  [['policies/*.yaml'], 'eu.yml', 1],
  [['policies/*.yaml'], 'EU.YAML', 1],
  [['policies/*.yaml', 'policies/*.yml'], 'eu.yml', 0],
  [['policies/*.yaml'], 'policy.schema.json', 0],
  [['policies'], 'README.md', 0],
])('under %j, warns of %s %i times', async (policies, file, times) => {
  const cloud = await withBucket([policy('lax', '*', 'false')], { policies });
  cloud.writeText(`policies/${file}`, EU_ONLY);
  const warnings = (await cloud.plan('--offline')).plan.diagnostics.filter(({ code }) => code === 'POLICY_UNUSED');
  expect(warnings).toMatchObject(Array(times).fill({ detail: expect.stringContaining(file) }));
});

it('warns of policies in an infra.yml, which is not read', async () => {
  const cloud = await openProject();
  cloud.write({ steps: [bucket('logs')] });
  const output = async () => JSON.stringify(await cloud.run(['plan', 'playbook.yaml', '--offline']));
  cloud.writeText('infra.yml', 'workflow: []\n');
  expect(await output()).not.toContain('POLICY_UNUSED');
  cloud.writeText('infra.yml', 'policies: [infra/baseline]\n');
  expect(await output()).toMatch(/POLICY_UNUSED.*infra\.yml/);
});

it('lets --rules-from miss only a file called infra.yaml', async () => {
  const cloud = await withBucket([EU_ONLY]);
  cloud.writeText('.base/README.md', '');
  const planWith = (file: string) => cloud.run(['plan', 'playbook.yaml', '--offline', '--rules-from', file]);
  expectExit(await planWith('.base/infra.yaml'), 0);
  expectExit(await planWith('.base/infra.yml'), 3);
});

it('refuses a pattern without a file, and a link under --untrusted', async () => {
  const cloud = await withBucket([EU_ONLY], { policies: ['rules/*.yaml'] });
  expectExit(await cloud.run(['plan', 'playbook.yaml']), 3);
  symlinkSync('policies', join(cloud.folder, 'rules'));
  expectExit(await cloud.run(['plan', 'playbook.yaml']), 5);
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--untrusted']), 3);
});

it('never passes a policy that fails, has another shape, or needs too much work', async () => {
  const loops = `${'[0,1,2,3,4,5,6,7,8,9].all(x, '.repeat(9)}true${')'.repeat(9)}`;
  const cloud = await withBucket([
    policy('fails', '*', "step.kind == 'google.storage.buckets' && resource.labels.env == 'prod'"),
    policy('shape', 'storage.googleapis.com/Bucket', 'has(resource.spec.template)'),
    policy('case', 'dns.googleapis.com/ManagedZone', "resource.visibility == 'PUBLIC'"),
    policy('type', 'storage.googleapis.com/Bucket', "resource.versioning.enabled == 'false'"),
    policy('passes', 'google.storage.buckets', 'has(resource.location) == false'),
    policy('slow', 'google.storage.buckets', `!${loops}`),
    policy('text', 'google.storage.buckets', 'resource.name', { severity: 'warning' }),
  ]);
  cloud.write({
    steps: [bucket('logs'), ensure('zone', 'dns.managedZones', { dnsName: 'acme.example.', description: 'a' })],
  });
  const { plan, code } = await cloud.plan('--untrusted');
  expect(code).toBe(5);
  expect(plan.steps[0]?.diagnostics.map(({ code }) => code)).toContain('POLICY_UNDECIDED');
  expect(findings(plan)).toEqual([
    'logs UNDECIDED fails',
    'logs UNDECIDED shape',
    'logs UNDECIDED slow',
    'logs UNDECIDED type',
    'logs undecided text',
    'zone UNDECIDED case',
  ]);
});

it("spells a default as the step's version of the API does", async () => {
  const cloud = await withBucket([policy('case', 'dns.googleapis.com/ManagedZone', "resource.visibility == 'PUBLIC'")]);
  const input = {
    name: 'projects/acme-shop/locations/global/managedZones/a',
    dnsName: 'acme.example.',
    description: 'a',
  };
  cloud.write({ steps: [google('zone', 'dns.managedZones.ensure', input, { version: 'v2' })] });
  expect(findings((await cloud.plan('--offline')).plan)).toEqual(['zone VIOLATED case']);
});

it('gives every kind the same step', async () => {
  const is = (kind: string, location: string) => `step.kind == 'google.${kind}' && step.location == '${location}'`;
  const kinds = [
    is('storage.buckets', 'us'),
    is('sqladmin.instances', 'europe-west1'),
    is('compute.addresses', 'europe-west1'),
  ];
  const condition = `step.project == 'acme-shop' && step.stack == 'shop' && step.change == 'create' && (${kinds.join(' || ')})`;
  const cloud = await withBucket([policy('same', '*', condition, { actionType: 'ALLOW' })]);
  const region = { region: 'europe-west1' };
  const steps = [
    bucket('logs'),
    ensure('db', 'sqladmin.instances', { ...region, settings: { tier: 'db-f1-micro' } }),
    ensure('ip', 'compute.addresses', region),
  ];
  cloud.write({
    steps: [...steps, google('other', 'pubsub.topics.ensure', { name: 'projects/acme-shop/topics/other' })],
  });
  expect(findings((await cloud.plan('--offline', '--stack', 'shop')).plan)).toEqual(['other VIOLATED same']);
});

it('shows an exemption, which ends, and never holds against --policy', async () => {
  const exemption = { policy: 'eu-only', urn: '*:b/acme-logs', reason: 'It moves in May.' };
  const cloud = await withBucket([EU_ONLY], { exempt: [exemption] });
  expect(await cloud.run(['plan', 'playbook.yaml'])).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/POLICY_EXEMPTED.*It moves in May/s),
  });
  expectExit(await cloud.plan('--policy', 'policies/all.yaml'), 5);
  for (const other of [{ until: '2020-01-01' }, { urn: '*:b/other' }, { policy: 'other' }]) {
    setPolicies(cloud, [EU_ONLY], { exempt: [{ ...exemption, ...other }] });
    expectExit(await cloud.plan(), 5);
  }
});

it.each([
  ['eu-onyl', ['did you mean "eu-only"?']],
  ['organizations/1/customConstraints/custom.eu-only', ['did you mean "eu-only"?']],
  ['of-prdo', ['did you mean "of-prod"?']],
  ['of-caller', [expect.stringContaining('--policy')]],
  ['other', [expect.stringContaining('remove')]],
  ['eu-only', []],
  ['of-prod', []],
])('warns of an exemption from %s only if no stack has that policy', async (name, hints) => {
  const exempt = [{ policy: name, urn: '*', reason: 'It moves in May.' }];
  const cloud = await withBucket([EU_ONLY], { exempt, stacks: { dev: {}, 'prod-*': { policies: ['prod.yaml'] } } });
  cloud.writeText('prod.yaml', policy('of-prod', '*', 'false'));
  cloud.writeText('caller.yaml', policy('of-caller', '*', 'false'));
  const { plan } = await cloud.plan('--offline', '--stack', 'dev', '--policy', 'caller.yaml');
  expect(plan.diagnostics.filter(({ code }) => code === 'POLICY_UNUSED').map(({ hint }) => hint)).toEqual(hints);
});

it("is not stopped by another stack's broken policy, which an exemption may name", async () => {
  const exempt = [{ policy: 'of-prod', urn: '*', reason: 'It moves in May.' }];
  const stacks = { dev: {}, prod: { policies: ['prod.yaml'] } };
  const cloud = await withBucket([policy('lax', '*', 'false')], { exempt, stacks });
  cloud.writeText('prod.yaml', policy('of-prod', '*', '=='));
  const { code, stdout } = await cloud.plan('--offline', '--stack', 'dev');
  expect([code, stdout.includes('POLICY_')]).toEqual([0, false]);
});

it('reads constraints as Google answers them, and warns that one on tags is not judged', async () => {
  const tags = policy('tagged', 'storage.googleapis.com/Bucket', "!resource.hasDirectTagKey('1/owner')", {
    methodTypes: ['GOVERN_TAGS'],
  });
  const cloud = await withBucket([`${EU_ONLY}etag: CJ3x-rEGEPDy\nupdateTime: '2026-01-31T12:00:00.123456Z'\n`, tags]);
  const { plan } = await cloud.plan('--offline');
  expect(findings(plan)).toEqual(['logs VIOLATED eu-only']);
  expect(plan.diagnostics).toContainEqual(
    expect.objectContaining({ code: 'POLICY_UNUSED', detail: expect.stringMatching(/^tagged: .*GOVERN_TAGS/) }),
  );
});

it("adds a stack's policies, also where only the playbook names the stack", async () => {
  const cloud = await withBucket([EU_ONLY], { policies: [], stacks: { dev: {}, prod: { policies: ['policies'] } } });
  expectExit(await cloud.plan('--stack', 'dev'), 0);
  expectExit(await cloud.plan('--stack', 'prod'), 5);
  cloud.write({ steps: [bucket('logs')], defaults: { stack: 'prod' } });
  expectExit(await cloud.plan(), 5);
});

it('takes policies, exempt and ephemeral from --rules-from', async () => {
  const exempt = [{ policy: 'eu-only', urn: '*', reason: 'mine' }];
  const cloud = await withBucket([policy('lax', '*', 'false')], { exempt, stacks: { 'p*': { ephemeral: true } } });
  cloud.write({ steps: [bucket('logs', { labels: { ephemeral: '{{ infra.ephemeral | string | lower }}' } })] });
  const stacks = { prod: {}, 'p*': { ephemeral: true } };
  setPolicies({ writeText: (file, text) => cloud.writeText(`.base/${file}`, text) }, [EU_ONLY], { stacks });
  const planOf = (stack: string) => cloud.plan('--stack', stack, '--rules-from', '.base/infra.yaml');
  const [prod, preview] = [await planOf('prod'), await planOf('pr-1')];
  expect([prod.code, findings(prod.plan)]).toEqual([5, ['logs VIOLATED eu-only']]);
  expect([prod, preview].map(({ plan }) => plan.steps[0]?.desired?.['labels'])).toEqual([
    { ephemeral: 'false' },
    { ephemeral: 'true' },
  ]);

  cloud.writeText('policies/all.yaml', policy('broken', '*', '=='));
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--stack', 'prod', '--rules-from', '.base/infra.yaml']), 3);
});

it('explains a policy by its file or name, and has a schema for both spellings', async () => {
  const cloud = await withBucket([EU_ONLY]);
  for (const subject of ['policies/all.yaml', 'eu-only'])
    expect((await cloud.run(['explain', subject])).stdout).toMatch(
      /^eu-only \(error, policies\/all.yaml:1\).*CREATE, UPDATE of google.storage.buckets.*Refuses if/s,
    );
  expect((await cloud.run(['explain', 'infra/baseline'])).stdout).toContain('no-basic-role');
  const isValid = new Ajv({ strict: false }).compile(JSON.parse((await cloud.run(['schema', 'policy'])).stdout));
  const texts = [EU_ONLY, EU_ONLY.replace('actionType', 'action_type'), EU_ONLY.replace('actionType', 'action')];
  expect(texts.map((text) => isValid(parse(text)))).toEqual([true, true, false]);
});
