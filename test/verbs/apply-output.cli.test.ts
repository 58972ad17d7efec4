import { expect, it } from 'vitest';
import { expectExit, linesOf, ORG, openCloudInside, TOKEN } from '../support/cloud/google.ts';
import { project } from '../support/cloud/playbooks.ts';

const SEED = {
  folders: [{ id: '1', displayName: 'one', parent: ORG }],
  projects: [{ projectId: 'acme-web', number: '555', displayName: 'Acme Web', parent: 'folders/1' }],
};

it.concurrent('streamed JSON never holds a secret', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({
    steps: [project('web', { project_id: 'acme-web', parent: ORG, labels: { team: 'web' } })],
    workload: { password: 'hunter2-in-the-workload' },
  });
  const planned = await cloud.run(['plan', 'playbook.yaml', '--format', 'ndjson', '-v']);
  const digest = linesOf(planned.stdout)
    .map((line) => JSON.parse(line))
    .find(({ type }) => type === 'plan_summary')?.digest;
  const applied = await cloud.run([
    'apply',
    'playbook.yaml',
    '--confirm',
    String(digest),
    '--format',
    'ndjson',
    '-v',
    '--log-format',
    'json',
  ]);
  expectExit(applied, 0);
  for (const text of [
    planned.stdout,
    planned.stderr,
    applied.stdout,
    applied.stderr,
    cloud.readText('.infra/eventlog.jsonl'),
  ]) {
    expect(text).not.toContain(TOKEN);
    expect(text).not.toContain('hunter2');
  }
});
