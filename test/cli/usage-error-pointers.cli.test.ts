import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: web
    action: google.run.services.ensure
    input:
      name: projects/acme-shop/locations/europe-west1/services/web
      template: { containers: [{ image: web }] }
`;

function run(line: string, more = '') {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), PLAYBOOK + more);
  return runInfra(line.split(' '), { cwd, env: { COLUMNS: '300' } });
}

test.each([
  ['version', 'infra --version'],
  ['workspace select prod', '--stack NAME'],
  ['force-unlock 12', 'infra unlock'],
  ['state rm web', 'infra forget <step>'],
  ['state list', 'infra log owned'],
  ['rollback', 'revert the commit'],
  ['plan p.yaml -var color=blue', '--set name=value'],
  ['plan p.yaml -var-file=prod.tfvars', "'-var-file'"],
  ['plan p.yaml -target=web', 'write --target, with two dashes'],
  ['plan p.yaml -out=tfplan', 'saved under its digest'],
  ['plan p.yaml --json', '--format json'],
  ['-chdir=prod plan', '--config'],
  ['explain load-balancer', 'infra/https-load-balancer'],
  ['explain bucket', '"google.storage.buckets"'],
  ['explain bucket', '"yandex.storage.bucket"'],
  ['output url', 'infra output <playbook> <name>'],
  ['fmt -check', 'write --check'],
])('infra %s points to %s', async (line, pointer) => {
  expect(await run(line)).toMatchObject({ code: 3, stderr: expect.stringContaining(pointer) });
});

test.each(['deploy', 'restore', 'destory', 'hestory'])('the guess for %s is never destroy', async (word) => {
  const { code, stdout, stderr } = await run(`${word} --format json`);
  expect([code, stdout + stderr]).toEqual([3, expect.not.stringContaining('destroy')]);
});

test('an unknown flag is named without its value', async () => {
  expect((await run('plan p.yaml -var=password=CANARY')).stderr).not.toContain('CANARY');
});

test.each([
  ['    for_each: [a, b]', 'repeat a step with `loop'],
  ['    lifecycle: { prevent_destroy: true }', '`protect: true`'],
  ['variables: { color: blue }', 'under `workload`'],
  [`      description: "{{ file('about.txt') }}"`, 'under `files`'],
])('the line %s points to %s', async (line, pointer) => {
  expect(await run('plan p.yaml --offline', line)).toMatchObject({ code: 3, stderr: expect.stringContaining(pointer) });
});

async function codesWith(lines: string): Promise<readonly string[]> {
  const { diagnostics } = JSON.parse((await run('plan p.yaml --emulator --format json', lines)).stdout);
  return diagnostics.map(({ code }: { code: string }) => code);
}

test.each([
  [`\${var.color}`, ['FOREIGN_TEMPLATE']],
  [`in \${google_pubsub_topic.orders.id}`, ['FOREIGN_TEMPLATE']],
  [`cd \${HOME} \${var} \${steps.length} \${data.id}`, []],
  [`blue # was \${var.color}`, []],
  [`'{{ "$" }}{var.color}'`, []],
])('the value %s gets %j', async (value, codes) => {
  expect(await codesWith(`      description: ${value}\n`)).toEqual(codes);
});

test.each([
  ['      ingres: INGRESS_TRAFFIC_ALL', 'UNKNOWN_KEY'],
  ['    protekt: true', 'UNKNOWN_KEY'],
  ['      description: "{{ workload.nothing }}"', 'TEMPLATE_UNDEFINED'],
])('the typo %s is one error, and the grant on that step gets none', async (line, code) => {
  const input = '{ resource: "{{ steps.web.resource }}", role: roles/run.invoker, member: "user:ann@acme.example" }';
  expect(await codesWith(`${line}\n  - { step: grant, action: google.iam.bindings.ensure, input: ${input} }`)).toEqual([
    code,
  ]);
});

test.each([
  [['apply', 'p.yaml', '--dry-run'], '`infra plan <playbook>` is the dry run'],
  [['lint', 'p.yaml'], '`infra validate` checks playbooks'],
])('%j gets a pointer', async (argv, pointer) => {
  expect(await runInfra(argv)).toMatchObject({ code: 3, stderr: expect.stringContaining(pointer) });
  expect((await runInfra([...argv, '--format', 'json'])).stdout).not.toContain(pointer);
});
