import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { folder } from '../../support/cloud/playbooks.ts';

const STEPS = [folder('one', { parent: ORG, display_name: 'one' })];

it.each([
  ['log', 'verify'],
  ['log', 'owned'],
  ['log', 'show'],
  ['why', 'google:x:y:z'],
  ['drift'],
  ['orphans', 'playbook.yaml'],
])('a log that is named and missing is an error: %s %s', async (...verb) => {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: STEPS });
  for (const flag of ['--eventlog', '--read-eventlog']) {
    const failed = await cloud.fail([...verb, flag, 'typo.jsonl']);
    expectExit(failed, 3);
    const idle = verb[1] === 'verify' && flag === '--read-eventlog' ? ['FLAG_UNUSED'] : [];
    expect(codesOf(failed.failure.diagnostics)).toEqual(['FILE_UNREADABLE', ...idle]);
    expect(failed.failure.diagnostics[0]?.detail).toContain('typo.jsonl');
  }
});

it('a writing verb creates a missing log and says so; the default log may be missing', async () => {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: STEPS });
  const plan = await cloud.run(['plan', 'playbook.yaml', '--eventlog', 'new.jsonl']);
  expectExit(plan, 0);
  expect(plan.stderr).toContain('new.jsonl yet: a new log is started there.');
  const silent = await cloud.run(['plan', 'playbook.yaml']);
  expectExit(silent, 0);
  expect(silent.stderr).not.toContain('new log');
  expectExit(await cloud.run(['log', 'owned']), 0);
  const beside = await cloud.fail(['plan', 'playbook.yaml', '--read-eventlog', 'typo.jsonl']);
  expectExit(beside, 3);
});
