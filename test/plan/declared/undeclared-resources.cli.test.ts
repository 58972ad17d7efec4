import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { driftDocument } from '../../support/cloud/ownership.ts';
import { folder, grant, type Step } from '../../support/cloud/playbooks.ts';

const ANN = 'user:ann@acme.example';
const admins = (role: string) => grant('admins', { organization: ORG, role, member: ANN });
const MEDIA = folder('media', { parent: ORG, display_name: 'media' });
const OWNER_URN = `google:iam:binding:${ORG}/roles/owner/${ANN}`;
const MEDIA_URN = `google:cloudresourcemanager:folder:${ORG}/media`;
const defaults = { stack: 'prod' };

/** Applies the folder and the owner's grant, then leaves these steps in the playbook. */
async function editedTo(...steps: readonly Step[]): Promise<Cloud> {
  const cloud = await openCloudInside();
  cloud.write({ defaults, steps: [MEDIA, admins('roles/owner')] });
  await cloud.applied();
  cloud.write({ defaults, steps });
  return cloud;
}

async function undeclared(cloud: Cloud, ...flags: readonly string[]) {
  return (await cloud.plan(...flags)).plan.undeclared.map(({ urn }) => urn);
}

it('under prune: false, plan, apply and drift list undeclared resources, grants first, and exit 0', async () => {
  const cloud = await editedTo();
  cloud.write({ defaults: { ...defaults, prune: false }, steps: [admins('roles/viewer')] });
  const { report } = await cloud.converge();
  for (const document of [report, (await cloud.plan()).plan, (await driftDocument(cloud, 'playbook.yaml')).document])
    expect(document).toMatchObject({
      summary: { undeclared: 2 },
      undeclared: [
        { urn: OWNER_URN, stack: 'prod', step: 'admins', playbook: 'test', protected: false },
        { urn: MEDIA_URN, resource_type: 'folder', protected: true },
      ],
    });
  for (const argv of [
    ['plan', '--detailed-exitcode'],
    ['apply', '-v', '--confirm', report.digest ?? ''],
    ['drift'],
    ['drift', '--format', 'markdown'],
  ]) {
    const ended = await cloud.run([...argv, 'playbook.yaml']);
    expectExit(ended, 0);
    expect(ended.stdout).toMatch(/No longer declared.*roles\/owner.*media/s);
    expect(ended.stdout).not.toMatch(/nothing to do/i);
  }
});

it('--target and --exclude narrow the list, also by a step that is gone', async () => {
  const cloud = await editedTo(admins('roles/viewer'));
  expect(await undeclared(cloud, '--target', 'media')).toEqual([MEDIA_URN]);
  expect(await undeclared(cloud, '--target', OWNER_URN)).toEqual([OWNER_URN]);
  expect(await undeclared(cloud, '--exclude', 'admins')).toEqual([MEDIA_URN]);
  expect((await driftDocument(cloud, 'playbook.yaml', '--target', 'media')).document.undeclared).toMatchObject([
    { urn: MEDIA_URN },
  ]);
  expectExit(await cloud.fail(['plan', 'playbook.yaml', '--target', 'medai']), 3);
});

it.each([
  ['a held step', folder('media', { parent: ORG, display_name: 'media' }, { dry_run: true })],
  ['was:', folder('media', { parent: ORG, display_name: 'video', was: { display_name: 'media' } })],
  [
    'a delete step',
    folder('drop', { parent: ORG, display_name: 'media' }, { action: 'google.cloudresourcemanager.folders.delete' }),
  ],
])('%s still declares its resource, offline too', async (_, step) => {
  expect(await undeclared(await editedTo(step), '--offline')).toEqual([OWNER_URN]);
});

it('a step that no arc reaches still declares its resource', async () => {
  const cloud = await editedTo({ step: 'start', next: [{ step: 'admins' }] }, admins('roles/owner'), MEDIA);
  expect(await undeclared(cloud)).toEqual([]);
});

it('omits resources that a playbook of infra.yaml declares, and warns when one does not load', async () => {
  const cloud = await editedTo(admins('roles/owner'));
  cloud.write({ name: 'other', defaults, steps: [MEDIA] }, 'other.yaml');
  cloud.writeText('infra.yaml', 'playbooks: ["*.yaml"]\n');
  expect(await undeclared(cloud)).toEqual([]);
  cloud.writeText('other.yaml', 'workflow: [');
  expect(codesOf((await cloud.plan()).plan.diagnostics)).toEqual(['OTHER_PLAYBOOK_INVALID']);
});

it('records a move to another playbook, which is then responsible for the resource', async () => {
  const cloud = await editedTo(MEDIA);
  cloud.write({ name: 'other', defaults, steps: [MEDIA] });
  const { report } = await cloud.converge();
  expect(stepAt(report, 'media')).toMatchObject({ change: 'none', record: 'own' });
  expect(report.undeclared).toEqual([]);
  cloud.write({ defaults, steps: [admins('roles/owner')] });
  expect(await undeclared(cloud)).toEqual([]);
});

it('orphans does not report "No orphans" when the stack is at another endpoint', async () => {
  const cloud = await editedTo(MEDIA);
  const { stdout } = await cloud.run(['orphans', 'playbook.yaml', '--emulator', '--eventlog', '.infra/eventlog.jsonl']);
  expect(stdout).toContain(`--endpoint ${cloud.emulator.url}`);
  expect(stdout).toContain('OTHER_TARGET');
  expect(stdout).not.toContain('No orphans');
});

it('a skipped step declares its resource under a new step name too', async () => {
  const cloud = await editedTo({ step: 'start', next: [{ step: 'admins' }] }, admins('roles/owner'), {
    ...MEDIA,
    step: 'later',
  });
  expect(await undeclared(cloud)).toEqual([]);
});

it('the stack of defaults is listed and pruned when every step names another stack', async () => {
  const cloud = await editedTo(folder('lab', { parent: ORG, display_name: 'lab' }, { stack: 'dev' }));
  expect(await undeclared(cloud)).toEqual([OWNER_URN, MEDIA_URN]);
  expectExit(await cloud.converge('--prune', '--allow-self-lockout'), 2);
  expect(await undeclared(cloud)).toEqual([MEDIA_URN]);
});

it('the report of a prune lists a resource that is still there once, as held', async () => {
  const cloud = await editedTo(admins('roles/viewer'));
  const { plan } = await cloud.plan('--prune', '--allow-self-lockout');
  const { stdout } = await cloud.run([
    'apply',
    'playbook.yaml',
    '--prune',
    '--allow-self-lockout',
    '--confirm',
    plan.digest ?? '',
  ]);
  expect(stdout).toMatch(/media +held/);
  expect(stdout).toContain('1 deleted, 1 held.');
  expect(stdout).not.toContain('No longer declared');
});
