import { expect, it } from 'vitest';
import { flagsFrom } from '../../src/library/flags.ts';
import { completeCommands } from '../../src/library/hints/next-command.ts';
import { wrap } from '../../src/views/text.ts';
import { expectExit, ORG, openCloudInside } from '../support/e2e/cloud.ts';
import { google, grant } from '../support/e2e/playbooks.ts';

const run = { host: { cwd: '/' }, flags: { ...flagsFrom(() => undefined), emulator: true, eventlog: 'my log' } };
const FLAGS = "--emulator --eventlog 'my log'";

it.each([
  ['Then run infra recover.', `Then run infra recover ${FLAGS}.`],
  ['`infra recover --rollback` goes on', `\`infra recover --rollback ${FLAGS}\` goes on`],
  ['infra forget a:b/R&D team gives it up', `infra forget 'a:b/R&D team' ${FLAGS} gives it up`],
  ['infra recover --abandon a:b/R&D team', `infra recover ${FLAGS} --abandon 'a:b/R&D team'`],
  ['infra apply <this file> --confirm <digest>', `infra apply <this file> --confirm <digest> ${FLAGS}`],
  ['infra never replaces a resource', 'infra never replaces a resource'],
])('completes "%s" once', (hint, completed) => {
  expect(completeCommands(run, hint, 'a:b/R&D team')).toBe(completed);
  expect(completeCommands(run, completed, 'a:b/R&D team')).toBe(completed);
});

it('keeps a command on one line', () => {
  expect(wrap(`Run infra recover ${FLAGS} first`, 20)).toEqual(['Run', `infra recover ${FLAGS}`, 'first']);
});

it('the commands of a clean-up playbook and of a hint stay on the emulator and its log', async () => {
  const cloud = await openCloudInside();
  const flags = ['--emulator', '--eventlog', 'my log'];
  const write = (role: string) =>
    cloud.write({ steps: [grant('g', { organization: ORG, role, member: 'user:ann@acme.example' })] });
  write('roles/owner');
  expectExit(await cloud.converge(...flags), 0);
  write('roles/viewer');
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', ...flags, '--plan-destroy', 'to go.yaml']);
  expect(stdout).toContain(`infra plan 'to go.yaml' ${FLAGS}\n`);
  expect(cloud.readText('to go.yaml')).toContain(`infra apply 'to go.yaml' ${FLAGS} --confirm`);
  expect((await cloud.run(['forget', 'google:x:y:z', ...flags])).stderr).toContain(`infra log owned ${FLAGS}`);
});

it('quotes the URN of a protected resource that may be the one to delete', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-web', number: '4711', parent: ORG }] } });
  const member = 'principalSet://iam.googleapis.com/projects/4711/locations/global/workloadIdentityPools/pool/*';
  cloud.write({ steps: [grant('ci', { project_id: '4711', role: 'roles/viewer', member }, { protect: true })] });
  expectExit(await cloud.converge(), 0);
  cloud.write({ steps: [google('gone', 'cloudresourcemanager.projects.delete', { project_id: 'acme-web' })] });
  cloud.deny('/projects/');
  expect((await cloud.plan()).plan.steps[0]?.diagnostics[0]?.hint).toMatch(/infra forget 'google:[^']+\*[^']*'/);
});

it('adds --impersonate only once to a hint that is completed twice', () => {
  const impersonating = { ...run, flags: { ...flagsFrom(() => undefined), impersonate: 'ci@acme.example' } };
  const completed = completeCommands(impersonating, 'infra recover');
  expect(completeCommands(impersonating, completed)).toBe('infra recover --impersonate ci@acme.example');
});
