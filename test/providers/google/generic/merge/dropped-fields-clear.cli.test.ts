import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { runInfra } from '../../../../support/program/cli-host.ts';
import { digestIn } from '../../../../support/program/quoted-output.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const CLEAR = { dropped_fields: 'clear' };
const WEB = {
  step: 'web',
  action: 'google.run.services.ensure',
  input: {
    name: 'projects/acme-shop/locations/europe-west1/services/web',
    template: { containers: [{ image: 'web' }] },
  },
};
const PUBLIC = { ...WEB, input: { ...WEB.input, invokerIamDisabled: true } };

let cwd = '';
beforeEach(() => {
  cwd = temporaryFolder();
});

const infra = (line: string) => runInfra(`${line} --emulator`.split(' '), { cwd });
const planned = async (flags = '') => JSON.parse((await infra(`plan p.yaml --format json${flags}`)).stdout);

function write(workflow: readonly object[], more: object = CLEAR, file = 'p.yaml') {
  const defaults = file === 'p.yaml' ? { stack: 'shop', reconcile: 'enforce', auth: { type: 'gcp_adc' }, ...more } : {};
  writeFileSync(
    join(cwd, file),
    JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow }),
  );
}

async function apply(...playbook: Parameters<typeof write>) {
  write(...playbook);
  const plan = await infra('plan p.yaml');
  const applied = await infra(`apply --confirm ${digestIn(plan.stdout)}`);
  expect(applied.code, plan.stderr + applied.stdout + applied.stderr).toBe(0);
  return [plan.stdout, applied.stdout];
}

test.each([
  { defaults: CLEAR, step: {}, change: 'update' },
  { defaults: {}, step: CLEAR, change: 'update' },
  { defaults: CLEAR, step: { dropped_fields: 'keep' }, change: 'none' },
  { defaults: CLEAR, step: { create_only: ['invokerIamDisabled'] }, change: 'none' },
  { defaults: {}, step: {}, change: 'update' },
  { defaults: { prune: false }, step: {}, change: 'none' },
  { defaults: { ...CLEAR, prune: false }, step: {}, change: 'update' },
])(
  'with the defaults $defaults and the step $step, a reverted edit plans $change',
  async ({ defaults, step, change }) => {
    await apply([PUBLIC], defaults);
    write([{ ...WEB, ...step }], defaults);
    expect((await planned()).steps[0].change).toBe(change);
  },
);

test("it reaches a module's steps from beside use", async () => {
  write([PUBLIC], {}, 'm.yaml');
  await apply([{ step: 'app', use: './m.yaml', ...CLEAR }], { prune: false });
  write([WEB], {}, 'm.yaml');
  expect((await planned()).steps[0].change).toBe('update');
});

test('beside prune: false, it clears the field, and names a leftover grant with the command that revokes it', async () => {
  const input = { resource: '{{ steps.web.resource }}', role: 'roles/run.invoker', member: 'allUsers' };
  await apply([PUBLIC, { step: 'open', action: 'google.iam.bindings.ensure', input }]);
  for (const report of await apply([WEB], { ...CLEAR, prune: false })) {
    expect(report?.match(/--prune/g)).toHaveLength(1);
    expect(report).toMatch(/allUsers.*infra plan p\.yaml [^\n]*--prune/s);
  }
  expect((await planned(' --prune')).steps).toMatchObject([{ change: 'none', dropped: [] }, { change: 'delete' }]);
  write([PUBLIC]);
  expect((await planned()).steps[0].change).toBe('update');
});

test('it keeps a field that protects data, as --prune does', async () => {
  const bucket = {
    step: 'logs',
    action: 'google.storage.buckets.ensure',
    input: { name: 'acme-logs', project: 'acme-shop', location: 'US' },
  };
  await apply([{ ...bucket, input: { ...bucket.input, versioning: { enabled: true } } }]);
  write([bucket]);
  expect((await planned()).steps).toMatchObject([{ change: 'none', dropped: [{ path: 'versioning' }] }]);
});

test('another value is one error', async () => {
  write([WEB], { dropped_fields: true });
  expect((await planned()).diagnostics).toMatchObject([{ detail: expect.stringMatching(/keep.*clear/) }]);
});

test('init does not need it, and its plan is for dev', async () => {
  await runInfra(['init'], { cwd });
  expect(readFileSync(join(cwd, 'playbook.yaml'), 'utf8')).not.toContain('dropped_fields');
  expect(JSON.parse((await infra('plan --format json')).stdout).stacks).toEqual(['dev']);
});
