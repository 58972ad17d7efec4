import { expect, it } from 'vitest';
import { execLineSchema } from '../../support/cloud/contract.ts';
import { expectExit, linesOf } from '../../support/cloud/google.ts';
import { EMPTY, ONE_EACH, openYcCloudInside, type YcCloud } from '../../support/cloud/yandex.ts';

/** The steps of the gateway, none of them dry. */
const REAL = (text: string) => text.replaceAll('kind: provider\n', 'kind: provider\n      dry_run: false\n');
const PROTECTED = (text: string) =>
  text.replace('action: yandex.vpc.network.ensure', (action) => `${action}\n      protect: true`);

async function execute(cloud: YcCloud, ...flags: readonly string[]) {
  const ended = await cloud.run(['exec', 'playbook.yaml', ...flags]);
  const lines = linesOf(ended.stdout).map((line) => execLineSchema.parse(JSON.parse(line)));
  const said = Object.fromEntries(lines.map(({ step, error }) => [step, error?.message ?? 'success']));
  return { ...ended, said };
}

it('a definite failure stops its stack and rolls back the resources that the run created there', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(REAL);
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'unknown_flag' } });
  const ended = await execute(cloud);
  expectExit(ended, 6);
  expect(ended.said).toMatchObject({
    network: 'success',
    subnet: 'success',
    address: 'firewall failed, so nothing new was started in its stack. The step was not tried.',
    instance: 'it depends on firewall, which failed. The step was not tried.',
  });
  expect(ended.stderr).toContain('ROLLED_BACK');
  expect(ended.stderr).toContain('was deleted again: subnet, network');
  expect(cloud.counts).toEqual(EMPTY);
  cloud.fake.clearFaults();
  expectExit(await execute(cloud), 0);
  expect(cloud.counts).toEqual(ONE_EACH);
}, 60_000);

it('--no-rollback keeps what the run made', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(REAL);
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'unknown_flag' } });
  expectExit(await execute(cloud, '--no-rollback'), 7);
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1, subnet: 1 });
}, 60_000);

it('a rollback under exec also keeps protected resources', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway((text) => PROTECTED(REAL(text)));
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'unknown_flag' } });
  const ended = await execute(cloud);
  expectExit(ended, 7);
  expect(ended.stderr).toContain('PROTECTED');
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1 });
}, 60_000);

it('dependants of an uncertain step say why they wait, and recover --rollback undoes the run', async () => {
  const cloud = await openYcCloudInside();
  cloud.gateway(REAL);
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'exit', when: 'after' } });
  const ended = await execute(cloud);
  expectExit(ended, 7);
  expect(ended.said['instance']).toBe('it depends on subnet, which is uncertain. The step was not tried.');
  cloud.fake.clearFaults();
  const { code, document } = await cloud.recover('--rollback');
  expect(code).toBe(0);
  expect(document.rolled_back.map(({ address }) => address)).toContain('subnet');
  expect(cloud.counts).toEqual(EMPTY);
}, 60_000);
