import { expect, test } from 'vitest';
import { emulatedFolder } from '../../support/cloud/emulated-life.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';
import { declareWorkflow, ensure } from '../../support/scenes/yandex.ts';

const playbook = (stack: string, ...steps: readonly string[]) => `apiVersion: infra/v1
metadata: { name: ${stack} }
defaults: { stack: ${stack}, project: acme-shop, region: europe-west1, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
${steps.map((step) => `  - ${step}\n`).join('')}`;
const topic = (id: string) => `{ step: ${id}, action: google.pubsub.topics.ensure, input: { name: ${id} } }`;
const firewall = (fields: string) =>
  `{ step: ssh, action: google.compute.firewalls.ensure, input: { name: ssh, network: default, allowed: [{ IPProtocol: tcp }], ${fields} } }`;
const times = (text: string, part: string) => text.split(part).length - 1;

test('each format for people names a removed resource by its step, in one entry', async () => {
  const { run, write, apply } = emulatedFolder();
  write(playbook('shop', topic('kept'), topic('old')));
  await apply();
  write(playbook('shop', topic('kept')));
  expect((await run('plan', '--no-prune')).stdout).toContain('  old: Pub/Sub topic "projects/acme-shop/topics/old"\n');
  for (const format of ['human', 'markdown', 'html']) {
    const { stdout } = await run('plan', '--prune', '--format', format);
    expect(stdout, format).toContain('topics/old');
    expect(stdout, format).not.toMatch(/google:pubsub|No longer declared/);
  }
  const { stdout } = await run('plan', '--prune', '-v');
  for (const id of ['kept', 'old']) expect(stdout).toContain(`google:pubsub:topics:projects/acme-shop/topics/${id}`);
});

test('the dangers of a resource have their values, in one line for each kind', async () => {
  const { run, write, apply } = emulatedFolder();
  write(playbook('shop', firewall('priority: 711, description: ours, sourceRanges: [10.0.0.0/8]')));
  await apply();
  write(playbook('shop', firewall('priority: 822, description: theirs, sourceRanges: [10.0.0.0/8]')));
  const { digest } = JSON.parse((await run('plan', '--eventlog', 'other.jsonl', '--format', 'json')).stdout);
  await run('apply', '--eventlog', 'other.jsonl', '--confirm', digest);
  write(playbook('shop', firewall('priority: 711, description: ours, sourceRanges: [0.0.0.0/0]')));
  for (const format of ['human', 'markdown']) {
    const { stdout } = await run('plan', '--format', format);
    expect(stdout).toMatch(/Public access \(1\)\W+.*ssh.*:\s+sourceRanges\s+admits\s+0\.0\.0\.0\/0/s);
    expect(stdout).toMatch(/Outside changes undone \(1\)\W+.*ssh.*:\s+priority:\s+\S+\s+→.*;\s+description:/s);
    expect([times(stdout, '0.0.0.0/0'), times(stdout, 'theirs')]).toEqual([2, 2]);
  }
  expect((await run('plan', '--brief')).stdout).toContain('0.0.0.0/0');
});

test("a module's steps point at its use, and those that it skips are not counted", async () => {
  const { run, write } = emulatedFolder();
  const off = '{ step: off, when: false, action: google.pubsub.topics.ensure, input: { name: off } }';
  write(`apiVersion: infra/v1\nmetadata: { name: part }\nworkflow:\n  - ${topic('inner')}\n  - ${off}\n`, 'part.yaml');
  write(playbook('shop', '{ step: net, use: infra/network }', '{ step: part, use: ./part.yaml }', off));
  const { stdout } = await run('plan');
  const { stdout: verbose } = await run('plan', '-v');
  expect(verbose).toContain('playbook.yaml:5:');
  expect(verbose).not.toContain('infra/network:');
  expect(verbose).toContain('part.yaml:4:');
  expect(stdout).toContain('; 1 skipped.');
  expect(JSON.parse((await run('plan', '--format', 'json')).stdout).summary.skipped).toBe(2);
});

test('a danger has its words and its values', async () => {
  const { run, write, apply } = emulatedFolder();
  const steps = (retention: string, ingress: string) => [
    `{ step: top, action: google.pubsub.topics.ensure, input: { name: top, messageRetentionDuration: ${retention} } }`,
    `{ step: web, action: google.run.services.ensure, input: { name: web, ingress: ${ingress}, template: { containers: [{ image: gcr.io/x/web }] } } }`,
  ];
  write(playbook('shop', ...steps('864000s', 'INGRESS_TRAFFIC_INTERNAL_ONLY')));
  await apply();
  write(playbook('shop', ...steps('7200s', 'null')));
  const { stdout } = await run('plan');
  expect(stdout).toMatch(
    /Rules that delete data \(1\):\n.*:\s+messageRetentionDuration\s+becomes.*\("864000s"\s+→\s+"7200s"\)/s,
  );
  expect(times(stdout, '7200s')).toBe(3);
  expect(stdout).toMatch(/ingress\s+no\s+longer\s+limits\s+access/);
});

test("only -v shows infra's own labels on Yandex", async () => {
  const cloud = await openYcCloudInside();
  declareWorkflow(cloud, [ensure('net', 'vpc.network', { name: 'shop', labels: { team: 'sales' } })]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('    labels:\n      team: sales\n\n');
  expect((await cloud.run(['plan', 'playbook.yaml', '-v'])).stdout).toContain('managed-by: infra');
});
