// A replacement that changes a resource's identity deletes something that does not come back.
import { describe, expect, test } from 'vitest';
import { type CiEvent, FakeForge, FORGE_TOKEN } from '../../support/ci/forge.ts';
import { FOLDER, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';

const playbook = (name: string, ...steps: string[]) => `apiVersion: infra/v1
metadata: { name: ${name} }
defaults: { reconcile: enforce, settings: { folder_id: ${FOLDER} }, auth: { type: yc_profile }, identity: { project: acme, owner: ${name} } }
workflow:
  - { step: ${name}, action: yandex.iam.service_account.ensure, input: { name: ${name} } }
${steps.join('\n')}
`;
const grant = (role: string, keys = '', step = 'role') =>
  `  - { step: ${step}, ${keys}action: yandex.iam.grant.ensure, input: { folder_id: ${FOLDER}, role: ${role}, subject: "userAccount:ajeann00000000000001" } }`;
const CONFIG = 'exclusive: true\nstacks:\n  cart: { playbooks: [cart.yaml] }\n  pay: { playbooks: [pay.yaml] }\n';
const REPLACE = 'replace: true, ';
const grantWrites = ({ writes }: YcCloud) =>
  writes.flatMap((one) => /(add|remove)-access-binding/.exec(one)?.[1] ?? []);

async function openStacks(step: string) {
  const cloud = await openYcCloudInside();
  cloud.writeText('infra.yaml', CONFIG);
  const declareIn = (stack: string, ...steps: string[]) => cloud.writeText(`${stack}.yaml`, playbook(stack, ...steps));
  declareIn('cart', step);
  declareIn('pay');
  await cloud.confirm('apply --all');
  const planOf = async (line: string) => (await cloud.run(line.split(' '))).stdout.replace(/\s+/g, ' ');
  return { cloud, declareIn, planOf };
}

describe('a grant whose role is edited', () => {
  test.each([
    ['declares', false],
    ['has applied', true],
  ])('is not replaced if another stack %s the old role, and the hint keeps both', async (_, isApplied) => {
    const { cloud, declareIn, planOf } = await openStacks(grant('viewer'));
    declareIn('pay', grant('viewer'));
    if (isApplied) await cloud.confirm('apply --stack pay');
    declareIn('cart', grant('auditor', REPLACE));
    for (const stacks of ['--stack cart', '--all'])
      expect(await planOf(`plan ${stacks}`)).toMatch(/must stay: \w+ by stack "pay".*1 blocked.*logical_id/);
    declareIn('cart', grant('auditor', 'logical_id: second, '));
    cloud.resetRequests();
    await cloud.confirm('apply --stack cart --prune');
    await cloud.confirm('apply --stack pay --prune');
    expect(grantWrites(cloud)).toEqual(['add']);
    expect(await planOf('plan --all --prune')).toContain('Nothing to do');
  });

  test('is not replaced if another step of its stack declares the old role', async () => {
    const { declareIn, planOf } = await openStacks(grant('viewer'));
    declareIn('cart', grant('auditor', REPLACE), grant('viewer', '', 'kept'));
    expect(await planOf('plan --stack cart')).toMatch(/NOT_REPLACEABLE.*step kept/);
  });

  test('gets the advice of a new logical_id once', async () => {
    const { declareIn, planOf } = await openStacks(grant('viewer'));
    declareIn('pay', grant('viewer'));
    declareIn('cart', grant('auditor'));
    expect((await planOf('plan --stack cart')).match(/another logical_id/g)).toHaveLength(1);
  });

  test.each([
    ['viewer', 5, []],
    ['vpc.user', 0, ['remove', 'add']],
  ])('in a late job, once the tip declares %s', async (role, code, writes) => {
    const { cloud, declareIn } = await openStacks(grant('viewer'));
    const forge = await new FakeForge('github').start();
    const checkOut = (folder: string) => {
      for (const file of ['infra.yaml', 'cart.yaml', 'pay.yaml'])
        cloud.writeText(`${folder}/${file}`, cloud.readText(file));
    };
    const ci = (line: string, event: CiEvent) =>
      cloud.run(['ci', ...line.split(' ')], {
        ...forge.variables(event),
        GITHUB_TOKEN: FORGE_TOKEN,
        INFRA_EVENTLOG: cloud.logFile,
      });
    checkOut('.base');
    declareIn('cart', grant('auditor', REPLACE));
    checkOut('.latest');
    cloud.writeText('.latest/pay.yaml', playbook('pay', grant(role)));
    const pull = forge.open();
    const flags = '--name all -- --all --prune --changed-from .base';
    expect(await ci(`plan ${flags}`, { name: 'pull_request', pull })).toMatchObject({ code: 0 });
    cloud.resetRequests();
    const end = await ci(`apply ${flags} --latest .latest`, forge.merge(pull));
    expect([end.code, grantWrites(cloud)], end.stdout + end.stderr).toEqual([code, writes]);
    if (code !== 0) expect(end.stdout.replace(/\s+/g, ' ')).toMatch(/delete grant of viewer.*stack pay declares it/);
  });

  test('is replaced if the others declare other roles', async () => {
    const { declareIn, planOf } = await openStacks(grant('viewer'));
    declareIn('pay', grant('vpc.user'));
    declareIn('cart', grant('auditor', REPLACE));
    expect(await planOf('plan --all')).toContain('1 to replace');
  });
});

test('a resource is not replaced under a new name while another stack declares the old name', async () => {
  const network = (name: string) => `  - { step: net, action: yandex.vpc.network.ensure, input: { name: ${name} } }`;
  const { declareIn, planOf } = await openStacks(network('old'));
  declareIn('pay', network('old'));
  expect(await planOf('plan --stack cart --replace net')).toContain('1 to replace');
  declareIn('cart', network('new'));
  expect(await planOf('plan --stack cart --replace net')).toMatch(/NOT_REPLACEABLE.*stack "?pay/);
});
