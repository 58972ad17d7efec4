import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { bucket, openStacks, STACKS } from '../../support/cloud/stacks.ts';

const item = (key: string, value: string) =>
  google(key, 'compute.projects.metadata.ensure', { project: '{{ workload.project }}', key, value });
const [KEY, OTHER_KEY] = [{ HOOK_KEY: 'canary-0001' }, { HOOK_KEY: 'canary-0002' }];

async function openDevAndProd(steps: readonly object[]) {
  const stacks = await openStacks();
  const { cloud } = stacks;
  cloud.writeText('infra.yaml', `${STACKS}stack: dev\n`);
  cloud.writeText('.config/infra/config.yaml', `expose_env: [HOOK_KEY]\n`);
  stacks.writeWorkflow(steps);
  const { digest } = JSON.parse((await cloud.run(['plan', '--all', '--format', 'json'], KEY)).stdout);
  expect(await cloud.run(['apply', '--all', '--confirm', digest], KEY)).toMatchObject({ code: 0 });
  return cloud;
}

const withSecret = rewinding(() =>
  openDevAndProd([bucket(), { ...item('hook', '{{ env.HOOK_KEY | secret }}'), when: "{{ infra.stack == 'prod' }}" }]),
);

test("another stack's equal secret is in sync", async () => {
  const cloud = await withSecret();
  expect((await cloud.run(['drift'], KEY)).stdout).toMatch(/\nNo drift: 3 in sync. Not checked: IAM \(--grants\).\n$/);
  expect((await cloud.run(['drift', '--format', 'json'], KEY)).stdout).not.toMatch(/secret/i);
});

test.each([
  ['different', OTHER_KEY],
  ['missing', {}],
])('a %s one is a failed gap in each format, and no drift', async (_, env) => {
  const cloud = await withSecret();
  const { code, stdout } = await cloud.run(['drift'], env);
  expect([code, stdout.replace(/\s+/g, ' ')]).toEqual([
    0,
    expect.stringMatching(/prod:hook.*infra drift --stack prod.*Incomplete/),
  ]);
  expect(stdout).not.toMatch(/To undo|canary/);
  const gap = { reason: 'secrets', count: 1, failed: true, text: expect.stringContaining('drift --stack prod') };
  const printed = async (format: string) => (await cloud.run(['drift', '--format', format], env)).stdout.trim();
  expect(JSON.parse(await printed('json')).not_checked).toContainEqual(gap);
  expect(await printed('ndjson')).toMatch(/"failed":true,"text":"[^"]*drift --stack prod/);
});

test('a stack whose playbook does not load gets no all-clear', async () => {
  const cloud = await withSecret();
  cloud.writeText('envs/prod.yaml', '[');
  expect((await cloud.run(['drift'], KEY)).stdout).toContain('Incomplete');
});

test('without a secret each resource is read once, and a danger names its stack', async () => {
  const cloud = await openDevAndProd([bucket()]);
  cloud.resetRequests();
  expect((await cloud.run(['drift'])).stdout).toMatch(/^.*\nNo drift: 2 in sync.*\n$/);
  expect(cloud.requests.filter((line) => line.endsWith('/b/acme-prod'))).toHaveLength(1);
  await cloud.outOfBand('PATCH', '/storage/v1/b/acme-prod', { versioning: { enabled: false } });
  expect((await cloud.run(['drift', '--out', 'html=drift.html'])).stdout).toContain('prod:bucket');
  expect(cloud.readText('drift.html')).toContain('Look first at prod:bucket');
});
