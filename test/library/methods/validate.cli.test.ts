import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RESULT_SCHEMAS } from '../../../src/core/documents/schemas/results.ts';
import { bucket, openStacks, topic } from '../../support/cloud/stacks.ts';
import { openPlainFolder, queue } from '../../support/scenes/everyday.ts';

test('all stacks pass in one line, without a request, a credential, the log or a new file', async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  const version = {
    step: 'version',
    action: 'google.secretmanager.secrets.versions.ensure',
    revision: 1,
    input: { secret: 'projects/acme-dev/secrets/db-{{ infra.stack }}', data: '{{ env.DB_PASSWORD }}' },
  };
  stacks.writeWorkflow([bucket(), version]);
  cloud.writeText('.infra/eventlog.jsonl', 'no log\n');
  const files = () => readdirSync(cloud.folder, { recursive: true });
  const before = files();
  expect(await cloud.run(['validate'], { INFRA_TEST_TOKEN: '', INFRA_ALLOW_ENDPOINT: '' })).toMatchObject({
    code: 0,
    stdout: 'Valid: 6 steps in 1 playbook and 3 stacks.\n',
    stderr: '',
  });
  expect(RESULT_SCHEMAS.report.parse(await stacks.cloud.json('validate'))).toMatchObject({
    valid: true,
    stacks: ['dev', 'prod', 'pr-*'],
  });
  expect([cloud.requests, files()]).toEqual([[], before]);
});

test("a mistake in one stack's values fails, and one that all stacks share is told once", async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([bucket()]);
  stacks.cloud.writeText('envs/prod.yaml', 'region: eu\n');
  expect(await stacks.runFlat('validate')).toEqual({ code: 3, output: expect.stringContaining('prod') });
  expect((await stacks.runFlat('validate --stack dev')).code).toBe(0);
  stacks.writeWorkflow([topic('jobs', { input: { name: 'projects/acme-dev/topics/{{ infra.stack }}', lables: {} } })]);
  const { diagnostics } = await stacks.cloud.json('validate');
  expect(diagnostics.filter(({ severity }: { severity: string }) => severity === 'error')).toMatchObject([
    { source: { file: 'app.yaml' }, hint: expect.stringContaining('labels') },
  ]);
});

test("a needed stack's outputs are checked by name", async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText(
    'infra.yaml',
    'stacks: { net: { playbooks: [net.yaml] }, app: { playbooks: [app.yaml], needs: [net] } }',
  );
  stacks.writeWorkflow([queue('events')], { outputs: { team: '{{ steps.events.resource.labels.team }}' } }, 'net.yaml');
  for (const line of ['validate', 'validate --stack app']) {
    stacks.writeWorkflow([queue('orders', '{{ needs.net.outputs.team }}')]);
    expect(await stacks.runFlat(line)).toEqual({ code: 0, output: expect.stringMatching(/^Valid: [^.]+\. $/) });
    stacks.writeWorkflow([queue('orders', '{{ needs.net.outputs.taem }}')]);
    expect((await stacks.runFlat(line)).code).toBe(3);
  }
});

test('a preview whose value comes from the pipeline is named as not checked', async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', 'stacks: { "pr-*": { playbooks: [app.yaml], ephemeral: true } }');
  stacks.writeWorkflow([queue('orders', '{{ workload.team }}')]);
  expect(await stacks.runFlat('validate')).toEqual({
    code: 0,
    output: expect.stringContaining('Not checked: stack pr-*'),
  });
  expect((await stacks.cloud.json('validate --set team=web')).unchecked).toEqual([]);
});

test("a policy's refusal exits 3 like any other error", async () => {
  const folder = await openPlainFolder();
  folder.writeWorkflow([
    {
      step: 'owner',
      action: 'google.iam.bindings.ensure',
      input: { resource: 'gs://acme-files', role: 'roles/storage.admin', member: 'allUsers' },
    },
  ]);
  expect(await folder.runFlat('validate app.yaml --policy infra/baseline')).toEqual({
    code: 3,
    output: expect.stringContaining('POLICY_VIOLATED'),
  });
});

test('steps that only a live plan can decide are valid, and a real warning goes to stderr', async () => {
  const folder = await openPlainFolder();
  const viewers = {
    resource: 'projects/acme-dev',
    role: 'roles/viewer',
    members: ['group:ops@acme.example'],
    authoritative: 'roles',
  };
  folder.writeWorkflow([
    { step: 'old', action: 'google.pubsub.topics.delete', input: { name: 'projects/acme-dev/topics/old' } },
    { ...queue('orders'), depends_on: ['old'] },
    { step: 'viewers', action: 'google.iam.bindings.ensure', input: viewers },
  ]);
  const valid = { code: 0, stdout: 'Valid: 3 steps in 1 playbook.\n' };
  expect(await folder.cloud.run(['validate', 'app.yaml'])).toMatchObject({ ...valid, stderr: '' });
  folder.cloud.writeText('unread.yaml', 'unread: 1\n');
  expect(await folder.cloud.run(['validate', 'app.yaml', '--workload', 'unread.yaml'])).toMatchObject({
    ...valid,
    stderr: expect.stringContaining('warning['),
  });
});
