import { beforeAll, expect, it } from 'vitest';
import { expectExit, ORG, openCloud } from '../support/cloud/google.ts';
import { folder } from '../support/cloud/playbooks.ts';
import { ensureBuilt } from '../support/program/cli-process.ts';
import { startChildLimitWhen } from '../support/time-limits.ts';

beforeAll(ensureBuilt);

it.each([
  ['a write', 'POST', 'apply'],
  ['a read', 'GET', 'apply'],
  ['the reads of a plan', 'GET', 'plan'],
])('an expired --timeout is not reported as an interrupt (%s hangs)', async (_, method, verb) => {
  const cloud = await openCloud();
  cloud.write({
    steps: [
      folder('one', { parent: ORG, display_name: 'one' }),
      folder('two', { parent: '{{ steps.one.resource.name }}', display_name: 'two' }),
    ],
  });
  const { plan } = await cloud.inside.plan();
  cloud.emulator.addFault({ method, path: '^/v3/folders', action: { kind: 'hang' } });
  const argv = verb === 'plan' ? ['plan', 'playbook.yaml'] : ['apply', 'playbook.yaml', '--confirm', plan.digest ?? ''];
  cloud.resetRequests();
  const hangs = () => cloud.emulator.requests.some((sent) => sent.method === method && sent.path === '/v3/folders');
  const ended = await cloud.run([...argv, '--timeout', '123ms'], startChildLimitWhen(123, hangs));
  expect(ended.stdout + ended.stderr).toContain('--timeout');
  expect(ended.stdout + ended.stderr).not.toMatch(/interrupted|INTERRUPTED/i);
  expectExit(ended, method === 'POST' ? 7 : 6);
});
