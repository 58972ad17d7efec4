import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { expectExit, openCloudInside } from '../../../support/cloud/google.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { change, live, STRICT, writePlaybook } from './support/shipped.ts';

const fixture = (name: string) => readFileSync(join(ROOT, 'fixtures/playbooks', name, 'playbook.yaml'), 'utf8');
const lineCount = (text: string) => text.trimEnd().split('\n').length;

it("applies the README's service of 20 lines on the embedded emulator", async () => {
  const text = fixture('small-service');
  expect(lineCount(text)).toBeLessThanOrEqual(20);
  expect(readFileSync(join(ROOT, 'README.md'), 'utf8')).toContain(`\`\`\`yaml\n${text}\`\`\``);
  const cloud = await openCloudInside();
  cloud.writeText('playbook.yaml', text);
  const { plan } = await cloud.plan('--emulator');
  expectExit(await cloud.run(['apply', '--emulator', '--confirm', plan.digest ?? '']), 0);
  expectExit(await cloud.plan('--emulator', '--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--emulator']), 0);
});

it('applies a service for dev and prod from 50 lines, and rotates its passwords', { timeout: 240_000 }, async () => {
  const text = fixture('two-stages');
  expect(lineCount(text)).toBeLessThanOrEqual(50);
  const cloud = await openCloudInside({ knobs: STRICT });
  const playbook = parse(text);
  writePlaybook(cloud, playbook);
  expect(await change(cloud)).toMatchObject({
    'db[dev]/disk_alert[main]': 'create',
    'app[prod]/errors_alert[shop]': 'create',
    'web[prod]/records[shop.acme.example]': 'create',
  });
  expect(cloud.emulator.requests.filter(({ status }) => status === 400 || status === 409)).toEqual([]);
  expect((await cloud.run(['output', 'playbook.yaml', 'name_servers'])).stdout).toContain('googledomains.com');

  playbook.workflow[2].with.rotation = 2;
  writePlaybook(cloud, playbook);
  await change(cloud);
  const env = [
    { name: 'DB_HOST', value: expect.stringMatching(/^10\./) },
    { name: 'DB_NAME', value: 'orders' },
    { name: 'DB_USER', value: 'app' },
    { name: 'DB_PASSWORD', valueSource: { secretKeyRef: { secret: 'main-db-password', version: '2' } } },
  ];
  expect(live(cloud, '/services/shop')).toMatchObject({ template: { containers: [{ env }] } });
});
