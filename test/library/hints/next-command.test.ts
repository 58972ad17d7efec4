import { describe, expect, it } from 'vitest';
import { advice, hintText, infra, onRealCloud } from '../../../src/core/command-hints.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { flagsFrom } from '../../../src/library/flags.ts';
import { applyCommandFor, completeAdvice, completeHints } from '../../../src/library/hints/next-command.ts';
import type { PlanSource } from '../../../src/playbook/files/playbook-files.ts';
import { wrap } from '../../../src/views/text.ts';
import { ORG, openCloudInside } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { withTexts } from '../../support/with-texts.ts';

const run = { host: { cwd: '/' }, flags: { ...flagsFrom(() => undefined), emulator: true, eventlog: 'my log' } };
const FLAGS = "--emulator --eventlog 'my log'";

const URN = 'a:b/R&D team';

it.each([
  [advice`Then run ${infra('recover')}.`, `Then run infra recover ${FLAGS}.`],
  [advice`\`${infra('recover', '--rollback')}\` goes on`, `\`infra recover --rollback ${FLAGS}\` goes on`],
  [advice`${infra('forget', URN)} gives it up`, `infra forget '${URN}' ${FLAGS} gives it up`],
  [infra('forget', 'infra plan; --eventlog'), `infra forget 'infra plan; --eventlog' ${FLAGS}`],
  [infra('recover', '--abandon', URN), `infra recover ${FLAGS} --abandon '${URN}'`],
  [infra('apply', '--confirm', { placeholder: '<digest>' }), `infra apply --confirm <digest> ${FLAGS}`],
  ['infra never replaces a resource', 'infra never replaces a resource'],
])('completes hint %# once', (hint, completed) => {
  const once = completeHints(run, [diagnostic('BLOCKED', 'It is blocked.', { hint })]);
  expect(withTexts(once)).toMatchObject([{ hint: completed }]);
  expect(completeHints(run, once)).toEqual(once);
});

it("does not bring back a hint that a diagnostic's copy has replaced", () => {
  const copy = { ...diagnostic('BLOCKED', 'It is blocked.', { hint: infra('recover') }), hint: 'Wait.' };
  expect(completeHints(run, [copy])).toMatchObject([{ hint: 'Wait.' }]);
});

it.each([
  [
    'http://127.0.0.1:8089',
    'gcloud storage rm x',
    'The following command acts on the real cloud, not on your endpoint. ',
  ],
  ['http://127.0.0.1:8089', 'yc vpc address update', ''],
  [null, 'gcloud storage rm x', ''],
])('at the endpoint %s, says once where %s acts', (endpoint, command, warning) => {
  const local = { ...run, flags: { ...run.flags, emulator: false, endpoint } };
  const once = completeHints(local, [diagnostic('BLOCKED', 'It is blocked.', { hint: onRealCloud(command) })]);
  expect(withTexts(completeHints(local, once))).toMatchObject([{ hint: warning + command }]);
});

it('keeps a command on one line', () => {
  const hint = completeAdvice(run, advice`Run ${infra('recover')} first`);
  expect(wrap(hint, 20)).toEqual(['Run', `infra recover ${FLAGS}`, 'first']);
});

it('the commands of a clean-up playbook and of a hint stay on the emulator and its log', async () => {
  const cloud = await openCloudInside();
  const flags = ['--emulator', '--eventlog', 'my log'];
  const write = (role: string) =>
    cloud.write({ steps: [grant('g', { organization: ORG, role, member: 'user:ann@acme.example' })] });
  write('roles/owner');
  await cloud.applied(...flags);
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
  await cloud.applied();
  cloud.write({ steps: [google('gone', 'cloudresourcemanager.projects.delete', { project_id: 'acme-web' })] });
  cloud.deny('/projects/');
  expect((await cloud.plan()).plan.steps[0]?.diagnostics[0]?.hint).toMatch(/infra forget 'google:[^']+\*[^']*'/);
});

it('adds --impersonate only once to a hint that is completed twice', () => {
  const impersonating = { ...run, flags: { ...flagsFrom(() => undefined), impersonate: 'ci@acme.example' } };
  const completed = completeHints(impersonating, [diagnostic('BLOCKED', 'It is blocked.', { hint: infra('recover') })]);
  expect(hintText(completeHints(impersonating, completed)[0]?.hint ?? '')).toBe(
    'infra recover --impersonate ci@acme.example',
  );
});

describe('the command that applies a plan', () => {
  const flags = { ...flagsFrom(() => undefined), stack: 'prod', targets: ['x[1]'], emulator: true };
  const source = { files: [{ path: '-p.yaml', fullPath: '/x/-p.yaml', text: 'text' }], sets: ['a=b c'], workloads: [] };

  const context = (change: Partial<PlanSource> = {}, file: string | null = null) => ({
    flags,
    host: { cwd: '/repo/deep' },
    loaded: { source: { ...source, ...change }, config: { file } },
  });

  it('is short when the stored plan can be found', () => {
    expect(applyCommandFor('apply', context(), true)).toBe('infra apply --emulator');
    expect(applyCommandFor('apply', context({}, '/repo/infra.yaml'), true)).toBe('infra apply --emulator');
  });

  it('is complete when it cannot', () => {
    const whole = "infra apply ./-p.yaml --set 'a=b c' --stack prod --target 'x[1]' --emulator";
    expect(applyCommandFor('apply', context(), false)).toBe(whole);
    expect(applyCommandFor('apply', context({}, '/repo/deeper/infra.yaml'), true)).toBe(whole);
  });

  it.each([
    ['plan', 'cloud', 'org.yaml', 'infra apply org.yaml'],
    ['adopt', 'cloud', 'org.yaml', 'infra adopt org.yaml'],
    ['destroy', 'cloud', 'my org.yaml', "infra destroy 'my org.yaml'"],
    ['plan', 'emulator', '-x.yaml', 'infra apply ./-x.yaml --emulator'],
  ] as const)('%s on %s of %s is confirmed by %s', (command, target, path, line) => {
    const run = context({ sets: [], files: [{ path, fullPath: `/x/${path}`, text: 'text' }] });
    const given = { ...flagsFrom(() => undefined), emulator: target === 'emulator' };
    expect(applyCommandFor(command, { ...run, flags: given }, false)).toBe(line);
  });

  it('repeats the flags that turn something off', () => {
    const run = { ...context(), flags: { ...flags, prune: false, rollback: false } };
    expect(applyCommandFor('apply', run, false)).toContain(' --no-prune --no-rollback ');
  });

  it('leaves values out where a token is among them', () => {
    expect(
      applyCommandFor(
        'apply',
        context({ sets: ['a=...'], files: [{ path: '-p.yaml', fullPath: '/x/-p.yaml', text: 'text' }] }),
        true,
      ),
    ).toContain('--set a=...');
  });
});
