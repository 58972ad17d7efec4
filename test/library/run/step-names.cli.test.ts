import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - { step: orders, action: google.pubsub.topics.ensure, input: { name: "projects/acme-shop/topics/{{ infra.stack }}" } }
`;
const TOPICS = 'google:pubsub:topics:projects/acme-shop/topics';

let cwd = '';
const infra = (...words: string[]) => runInfra([...words, '--emulator'], { cwd });
const apply = (stack: string) =>
  runInfra(['apply', '--stack', stack, '--emulator'], { cwd, tty: true, answers: ['yes'] });

beforeEach(async () => {
  cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), PLAYBOOK);
  writeFileSync(join(cwd, 'infra.yaml'), 'stacks: { dev: { playbooks: [p.yaml] }, prod: { playbooks: [p.yaml] } }\n');
  expect(await apply('dev')).toMatchObject({ code: 0 });
});

it("forgets a resource by its step's name, and offers the command with that name", async () => {
  const { stdout } = await infra('forget', 'orders');
  expect(stdout).toContain('infra forget orders ');
  const [digest = ''] = /[0-9a-f]{64}/.exec(stdout) ?? [];
  expect((await infra('forget', 'orders', '--confirm', digest)).code).toBe(0);
  expect((await infra('log', 'owned')).stdout).not.toContain('topics/dev');
});

it('knows the name that a step has got since its apply', async () => {
  writeFileSync(join(cwd, 'p.yaml'), PLAYBOOK.replace('orders', 'sales'));
  expect((await infra('forget', 'sales')).stdout).toContain('sales: Pub/Sub topic "projects/acme-shop/topics/dev"');
});

it('never chooses between the resources of one name', async () => {
  await apply('prod');
  const { code, stderr } = await infra('forget', 'orders');
  expect(code).toBe(3);
  for (const part of [`${TOPICS}/dev`, `${TOPICS}/prod`, '--stack']) expect(stderr).toContain(part);
  for (const words of [['orders', '--stack', 'prod'], ['prod:orders'], ['prod:shop/orders']])
    expect((await infra('forget', ...words, '-v')).stdout).toContain(`urn: ${TOPICS}/prod`);
});

it("gives up the named stack's claim on a shared resource", async () => {
  writeFileSync(join(cwd, 'p.yaml'), PLAYBOOK.replace('{{ infra.stack }}', 'dev'));
  appendFileSync(join(cwd, 'infra.yaml'), 'exclusive: false\n');
  await apply('prod');
  expect((await infra('forget', 'dev:orders')).stdout).toContain('--stack dev');
});

it('suggests the step for a typo', async () => {
  expect((await infra('forget', 'ordrs')).stderr).toMatch(/NOT_OURS.*did you mean "orders"/is);
});
