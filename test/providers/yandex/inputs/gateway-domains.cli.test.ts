import { describe, expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { flat } from '../../../support/cloud/responses.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, inConsole, planned } from '../../../support/yandex-services/documented.ts';
import {
  census,
  changes,
  declareServices,
  destroy,
  intercepted,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';
import { certificate, GATEWAY, SPEC, withGateway } from '../support/api-gateway.ts';
import { FAST } from '../support/services.ts';

const on = (host: string, step = 'tls') => ({ domain: `${host}.shop.example`, certificate_dependency: step });
const attached = (cloud: YcCloud) =>
  (theOne(cloud, GATEWAY).row['attached_domains'] as { domain: string }[] | undefined)
    ?.map(({ domain }) => domain)
    .sort() ?? [];

async function attachByHand(cloud: YcCloud, domain: string): Promise<void> {
  const [certificateId = ''] = Object.keys(cloud.fake.state().services['certificate-manager certificate'] ?? {});
  await cloud.yc(...`${GATEWAY} add-domain --name api --domain ${domain} --certificate-id ${certificateId}`.split(' '));
}

test('domains are attached, exchanged, given another certificate and detached', async () => {
  const cloud = await openYcWithKnobs(FAST);
  for (const domains of [[on('a'), on('b')], [on('b', 'next'), on('c'), on('d')], [], [on('a')]]) {
    declareServices(cloud, withGateway({ domains }));
    await settled(cloud);
    expect(attached(cloud)).toEqual(domains.map(({ domain }) => domain));
  }
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
});

test('the plan warns of a certificate until it is issued', async () => {
  const cloud = await openYcWithKnobs(FAST);
  declareServices(cloud, withGateway({ domains: [on('a')] }));
  expect(await planned(cloud, 'api')).toMatch(/^create\n.*not issued yet: tls/);
  declareServices(cloud, withGateway({}));
  await settled(cloud);
  declareServices(cloud, withGateway({ domains: [on('a')] }));
  expect(await planned(cloud, 'api')).toMatch(/^update\n.*not issued yet: tls/);
  inConsole(cloud, 'certificate-manager certificate', ({ row }) => Object.assign(row, { status: 'ISSUED' }));
  expect(await planned(cloud, 'api')).toBe('update');
});

test.each([
  ['is not for a.b.shop.example', withGateway({ domains: [on('a.b')] })],
  ['stands twice', withGateway({ domains: [on('a'), on('a', 'next')] })],
  [
    'both use the domain',
    {
      ...withGateway({ domains: [on('a')] }),
      twin: ['serverless.api_gateway', { name: 'twin', spec: SPEC, domains: [on('a')] }],
    } as const,
  ],
])('the plan says "%s"', async (says, steps) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  expect(await cloud.run(['plan', 'playbook.yaml'])).toMatchObject({ code: 3, stderr: expect.stringContaining(says) });
});

test('drift shows a domain that somebody has attached or detached', async () => {
  const cloud = await openServices(withGateway({}), FAST);
  await attachByHand(cloud, 'hand.shop.example');
  expect(await driftOfLog(cloud)).toMatchObject({ code: 2, stdout: expect.stringContaining('hand.shop.example') });
  expect(await changes(cloud)).toEqual({});
  declareServices(cloud, withGateway({ domains: [on('a')] }));
  await settled(cloud);
  inConsole(cloud, GATEWAY, ({ row }) => delete row['attached_domains']);
  expect(await driftOfLog(cloud)).toMatchObject({ code: 2, stdout: expect.stringContaining('a.shop.example') });
});

test('a domain that a create failed to attach is no outside change', async () => {
  const cloud = await openYcWithKnobs(FAST);
  declareServices(cloud, withGateway({ domains: [on('a'), on('b')] }));
  cloud.fake.addFaults({
    match: `${GATEWAY} add-domain`,
    nth: 2,
    action: { kind: 'fail', failure: 'operation_failed' },
  });
  expectExit(await cloud.converge(), 7);
  expect(await changes(cloud)).toEqual({ api: 'update' });
  expect((await cloud.plan()).stdout).not.toContain('outside-change');
  await settled(cloud);
});

test('a replacement names the domains that it loses, and attaches the declared ones again', async () => {
  const cloud = await openServices(withGateway({ domains: [on('a')] }), FAST);
  await attachByHand(cloud, 'hand.shop.example');
  const said = await planned(cloud, 'api', '--replace', 'api');
  expect(said).toContain('DOMAINS_LOST: These domains stop being served: hand.shop.example.');
  expect(said).toContain('add them to "domains"');
  expect(said).toContain('name the new gateway: a.shop.example.');
  await settled(cloud, '--replace', 'api');
  expect(attached(cloud)).toEqual(['a.shop.example']);
});

describe.each([
  ['a replacement', ['--replace', 'api'], withGateway({})],
  ['a prune', ['--prune'], only(withGateway({}), 'tls', 'next')],
])('%s that would lose a domain which the plan did not name', (_, flags, steps) => {
  async function withPlan() {
    const cloud = await openServices(withGateway({}), FAST);
    await attachByHand(cloud, 'old.shop.example');
    declareServices(cloud, steps);
    return { cloud, digest: (await cloud.plan(...flags)).plan.digest };
  }

  test('is refused as stale', async () => {
    const { cloud, digest } = await withPlan();
    await attachByHand(cloud, 'late.shop.example');
    expect(await cloud.run(['apply', 'playbook.yaml', '--confirm', String(digest), ...flags])).toMatchObject({
      code: 5,
      stderr: expect.stringContaining('late.shop'),
    });
    expect(writesOf(cloud)).not.toContain(`${GATEWAY} delete`);
  });

  test('is refused just before the delete', async () => {
    const { cloud, digest } = await withPlan();
    const late = { domain_id: 'd5dlate', domain: 'late.shop.example', certificate_id: 'fpqlate' };
    const racing = intercepted(cloud, (run) => (argv, ...rest) => {
      if (argv.join(' ').includes(`${GATEWAY} get `))
        inConsole(cloud, GATEWAY, ({ row }) => Object.assign(row, { attached_domains: [late] }));
      return run(argv, ...rest);
    });
    expect((await racing.apply(digest, ...flags)).stdout).toMatch(/STALE.*late.shop.example/s);
    expect(writesOf(cloud)).not.toContain(`${GATEWAY} delete`);
  });
});

test('an import declares the domains', async () => {
  const cloud = await openServices(withGateway({ domains: [on('a')] }), FAST);
  const { stdout } = await cloud.run(
    `import --no-short --provider yandex --folder ${FOLDER} --credential sandbox --kind all`.split(' '),
  );
  expect(stdout).toMatch(/domain: a.shop.example[\s,]+certificate_dependency: tls/);
});

const withTwin = (ofApi: object, ofTwin: object): Steps => ({
  ...withGateway(ofApi),
  twin: ['serverless.api_gateway', { name: 'twin', spec: SPEC, ...ofTwin }],
});

test('a domain that moves to another gateway is detached first', async () => {
  const cloud = await openServices(withTwin({}, { domains: [on('a'), on('b')] }), FAST);
  declareServices(cloud, withTwin({ domains: [on('a')] }, { description: 'Old', domains: [on('b')] }));
  await settled(cloud);
  expect(writesOf(cloud).filter((words) => words.endsWith('-domain'))).toEqual([
    `${GATEWAY} remove-domain`,
    `${GATEWAY} add-domain`,
  ]);
});

test('a domain that another gateway keeps blocks the step', async () => {
  const cloud = await openServices(withTwin({}, { domains: [on('a')] }), FAST);
  declareServices(cloud, withTwin({ domains: [on('a')] }, {}));
  const blocked = /^blocked\n.*API gateway twin .* has the domain a.shop.example/;
  expect(await planned(cloud, 'api')).toMatch(/^update/);
  expect(await planned(cloud, 'api', '--no-prune')).toMatch(blocked);
  const urn = `yandex:serverless:serverless_api_gateway:${FOLDER}/acme/shop/twin`;
  declareServices(cloud, withGateway({ domains: [on('a')] }));
  expect(await planned(cloud, 'api', '--prune')).toContain('DELETES_FIRST');
  const { digest } = await cloud.json('forget', urn);
  expectExit(await cloud.run(['forget', urn, '--confirm', digest]), 0);
  expect(await planned(cloud, 'api')).toMatch(blocked);
});

describe('a working domain that gets another certificate', () => {
  const issue = (cloud: YcCloud) =>
    inConsole(cloud, 'certificate-manager certificate', ({ row }) => Object.assign(row, { status: 'ISSUED' }));
  const serving = (name: string, ...hosts: readonly string[]): Steps => ({
    tls: [
      'certificatemanager.certificate',
      { name, domains: hosts.map((host) => on(host).domain) },
      { logical_id: name },
    ],
    api: ['serverless.api_gateway', { name: 'api', spec: SPEC, domains: hosts.map((host) => on(host)) }],
    user: ['vpc.network', { name: 'user', description: '{{ steps.api.resource.domain }}' }],
  });
  const domainWrites = (cloud: YcCloud) => writesOf(cloud).flatMap((words) => /(\w+)-domain$/.exec(words)?.[1] ?? []);

  test('keeps the old one until the new one is issued, and is then attached again at once', async () => {
    const cloud = await openServices(serving('old', 'b', 'c'), FAST);
    issue(cloud);
    declareServices(cloud, serving('new', 'a', 'b', 'c'));
    for (const _ of ['requested', 'validating']) {
      expect(await planned(cloud, 'api', '--prune')).toMatch(
        /SUCCESSOR_NOT_READY: b.shop.example.* until new is issued/,
      );
      const { stdout } = await cloud.converge('--prune');
      expect(stdout).not.toMatch(/elsewhere|"outcome": "blocked"/);
      expect(stdout).toContain('_acme-challenge.a.shop.example');
      expect(writesOf(cloud).filter((words) => /domain|delete/.test(words))).toEqual([]);
    }
    issue(cloud);
    expect(await planned(cloud, 'api', '--prune')).toContain('detaches the domain for a moment');
    await settled(cloud, '--prune');
    expect(domainWrites(cloud)).toEqual(['add', 'remove', 'add', 'remove', 'add']);
    expect(theOne(cloud, 'certificate-manager certificate').row['name']).toBe('new');
  });

  const waiting = async () => {
    const cloud = await openServices(serving('old', 'b'), FAST);
    issue(cloud);
    declareServices(cloud, serving('new', 'a', 'b'));
    await cloud.converge('--prune');
    return cloud;
  };

  test("points from the old certificate to the gateway's hold", async () => {
    const text = flat((await (await waiting()).run(['plan', 'playbook.yaml', '--prune'])).stdout);
    expect(text).toContain('The update of api is held: see that step.');
    expect(text).not.toContain('Apply that update first');
  });

  test('is no drift while it waits, and is once the new one serves', async () => {
    const cloud = await waiting();
    const shown = async () => (await cloud.run(['drift', 'playbook.yaml'])).stdout;
    expect(await shown()).not.toMatch(/Modified|To undo/);
    issue(cloud);
    expect(flat(await shown())).toContain('domains was applied with resource.id of the step tls');
  });

  test('gets no advice to delete the serving certificate if the new one is invalid', async () => {
    const cloud = await waiting();
    inConsole(cloud, 'certificate-manager certificate', ({ row }) => {
      if (row['name'] === 'new') Object.assign(row, { status: 'INVALID' });
    });
    const text = flat((await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout);
    expect(text).toContain('Fix tls first: api still uses this resource.');
    expect(text).not.toContain('delete it first');
  });

  test('gets no advice to delete the gateway for a replacement, and learns where logical_id goes', async () => {
    const cloud = await openServices(serving('old', 'b'), FAST);
    issue(cloud);
    declareServices(cloud, serving('old', 'a', 'b'));
    const text = flat((await cloud.run(['plan', 'playbook.yaml', '--replace', 'tls'])).stdout);
    expect.soft(text).toContain('another name and logical_id (a key of the step)');
    expect(text).not.toContain('Delete that first');
  });

  test.each([
    ['input', { logical_id: 'new' }, {}],
    ['identity', {}, { identity: { project: 'shop', owner: 'ops', logical_id: 'new' } }],
  ])('learns that logical_id does not go under %s', async (holder, input, keys) => {
    const cloud = await openServices(serving('old', 'b'), FAST);
    declareServices(cloud, { net: ['vpc.network', { name: 'net', ...input }, keys] });
    const { stdout, stderr } = await cloud.run(['plan', 'playbook.yaml']);
    expect(flat(stdout + stderr)).toContain(`write "logical_id" on the step, not inside "${holder}"`);
  });

  test("is not held for another domain's certificate", async () => {
    const cloud = await openServices(withGateway({ domains: [on('a')] }), FAST);
    issue(cloud);
    declareServices(cloud, {
      ...withGateway({ domains: [on('a', 'next'), on('b', 'third')] }),
      third: certificate('third'),
    });
    await settled(cloud);
    expect(attached(cloud)).toEqual(['a.shop.example', 'b.shop.example']);
  });
});
