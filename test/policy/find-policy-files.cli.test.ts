// Where policies come from.
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { bucket, EU_ONLY, findings, openEmptyShop, policy, setPolicies } from '../support/scenes/policies.ts';
import { withBucket } from './support/bucket.ts';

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

it('refuses policies in an infra.yml, which is not read', async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [bucket('logs')] });
  const output = async () => JSON.stringify(await cloud.run(['plan', 'playbook.yaml', '--offline']));
  cloud.writeText('infra.yml', 'workflow: []\n');
  expect(await output()).not.toContain('POLICY_UNUSED');
  cloud.writeText('infra.yml', 'policies: [infra/baseline]\n');
  expect(await output()).toMatch(/error\[POLICY_UNUSED.*infra\.yml/);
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
