// Follows the short recipes block by block, and then looks at what they have built.
import { execSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { environment, ROOT } from '../../support/program/cli-process.ts';
import { expectQuoted, sideOf } from '../../support/program/quoted-output.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function follow(page: string, heading: string) {
  const sections = readFileSync(join(ROOT, 'docs', page), 'utf8').split('\n## ');
  const recipe = sections.find((section) => section.startsWith(`${heading}\n`)) ?? '';
  const cwd = temporaryFolder();
  const write = (name: string, text: string) => writeFileSync(join(cwd, name), text);
  write('.gitconfig', '[user]\nname = test\nemail = test@acme.example\n');

  async function type(line: string, exit = 0): Promise<string> {
    if (line.startsWith('git '))
      return execSync(line, { cwd, env: environment(cwd, {}), encoding: 'utf8', stdio: 'pipe' });
    const terminal = { tty: true, answers: ['yes'], cwd, home: cwd, env: { NO_COLOR: '1' } };
    const { code, stdout, stderr } = await runInfra(line.split(' ').slice(1), terminal);
    expect(code, `${line}\n${stdout}${stderr}`).toBe(exit);
    return stdout;
  }

  function edit(before: string, after: string): void {
    const text = readFileSync(join(cwd, 'shop.yaml'), 'utf8');
    expect(text).toContain(before);
    write('shop.yaml', text.replace(before, after));
  }

  let printed = '';
  for (const [, language, block = ''] of recipe.matchAll(/```(\w+)\n(.*?)```/gs)) {
    if (language === 'yaml') write(/^# (\S+)/.exec(block)?.[1] ?? '', block);
    if (language === 'json') write('terraform.json', block);
    if (language === 'diff') edit(sideOf(block, '+'), sideOf(block, '-'));
    if (language === 'text') expectQuoted(printed, block);
    if (language !== 'sh') continue;
    printed = '';
    for (const line of block.trim().split('\n')) printed += await type(line);
  }
  await type('infra plan shop.yaml --emulator --detailed-exitcode');
  return { type, edit, printed, show: (step: string) => type(`infra show ${step} --emulator`) };
}

test('a reverted commit brings the old image back, and makes the service private', async () => {
  const { show, printed } = await follow('guides/releasing.md', 'Roll back a deploy');
  expect(printed).toContain('invokerIamDisabled');
  const service = await show('web');
  expect(service).toContain('apps/web:1');
  expect(service).not.toContain('invokerIamDisabled: true');
});

test('default labels reach each resource that has labels, and the policy misses a removed one', async () => {
  const { show, edit, type } = await follow('reference/playbook.md', 'Default labels');
  for (const step of ['orders', 'uploads', 'db']) expect(await show(step)).toContain('cost-center: retail');
  expect(await show('uploads')).toContain('data: personal');
  edit('team: shop, ', '');
  await type('infra plan shop.yaml --offline --policy team-label.yaml', 5);
});

test('the pods may act as the account that reads the bucket', async () => {
  const { type } = await follow('reference/workloads.md', 'Workload Identity on GKE');
  const rolesOf = (account: string) => type(`infra why serviceAccount:${account} --emulator`);
  expect(await rolesOf('acme-shop.svc.id.goog[shop/web]')).toContain('roles/iam.workloadIdentityUser');
  expect(await rolesOf('shop-web@acme-shop.iam.gserviceaccount.com')).toContain('roles/storage.objectViewer');
});

test("Terraform's output reaches the subscription, and its name reaches Helm as JSON", async () => {
  const { show, printed } = await follow('guides/from-terraform.md', 'Use `infra` beside Terraform or Helm');
  expect(JSON.parse(printed)).toEqual({ pubsub: { subscription: 'projects/acme-shop/subscriptions/worker' } });
  expect(await show('worker')).toContain('projects/acme-shop/topics/orders');
});
