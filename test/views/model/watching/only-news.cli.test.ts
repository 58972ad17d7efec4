// A report tells what is new, and says each thing once.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emulatedFolder } from '../../../support/cloud/emulated-life.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { digestIn, edited, linesOf, numbered, topic } from '../../support/edited-topics.ts';

test("the README's service has a short clean plan, clean drift and deploy, with stderr", async () => {
  const service = readFileSync(join(ROOT, 'fixtures/playbooks/small-service/playbook.yaml'), 'utf8');
  const text = service + yamlText({ outputs: { url: '{{ steps.app.outputs.url }}', team: 'shop' } });
  const { run, write } = emulatedFolder();
  const apply = async () => run('apply', '--confirm', digestIn(await run('plan')));
  write(text);
  expect((await apply()).stdout).toContain('Outputs (2)');
  for (const verb of ['plan', 'drift']) {
    const clean = await run(verb);
    expect(clean.stdout).not.toContain('secret');
    expect(linesOf(clean).length, clean.stdout).toBeLessThanOrEqual(3);
  }
  expect((await run('plan', '-v')).stdout).toContain('Outputs (2)');
  expect((await run('plan', '--format', 'markdown')).stdout).not.toContain('Outputs');
  expect((await run('drift', '-v')).stdout).toContain('SECRET_NOT_COMPARED');

  write(text.replace('container/hello', 'container/hello:2'));
  const deployed = await apply();
  expect(deployed.stdout).toContain('Result: 1 changed');
  expect(linesOf(deployed).length, deployed.stdout).toBeLessThanOrEqual(6);
});

test('a dropped field is told once, with its value and its remedy', async () => {
  const ids = numbered('jobs', 3);
  const cloud = await edited(
    ids.map((id) => topic(id, { messageRetentionDuration: '900s' })),
    ids.map((id) => topic(id, { labels: { team: 'web' } })),
    { dropped_fields: 'keep' },
  );
  await cloud.applied();
  for (const verb of ['plan', 'drift']) {
    const { stdout } = await cloud.run([verb, 'playbook.yaml']);
    expect(stdout.match(/900s/g), stdout).toHaveLength(1);
    expect(stdout).toMatch(/FIELD_DROPPED.*--prune/s);
  }
});

test('a playbook that only reports says how to allow changes', async () => {
  const cloud = await edited([topic('jobs')], [topic('jobs'), topic('mail')], { reconcile: 'report' });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('set reconcile: enforce under defaults');
});

test('the kinds that no search covers are left to -v, unless a list has failed', async () => {
  const cloud = await edited([topic('jobs')], [topic('jobs')]);
  const orphans = async (...flags: string[]) =>
    (await cloud.run(['orphans', 'playbook.yaml', '--unmanaged', ...flags])).stdout;
  expect(await orphans()).toMatch(/Not checked: some kinds\./);
  expect(await orphans('-v')).toMatch(/Not checked: .*storage.buckets.objects/);

  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'Denied.' } };
  for (const path of ['searchAllResources', '/subscriptions'])
    cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status: 403, body } });
  expect(await orphans()).toMatch(/Not checked: .*pubsub.subscriptions/);
});
