import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { google, grant, yamlText } from '../../../support/cloud/playbooks.ts';
import {
  backend,
  changesOf,
  PROJECT,
  publisher,
  ROLE,
  RUNNER,
  refuse,
  serviceName,
  shop,
} from '../../../support/scenes/late-values.ts';

const ACCOUNT = 'steps.backend.resource.template.serviceAccount';
const MEMBER = `serviceAccount:${RUNNER}`;
const LATE = [`serviceAccount:{{ ${ACCOUNT} }}`, `serviceAccount:{{ ${ACCOUNT} | lower }}`];
const DESCRIBE = google('seen', 'run.services.describe', { name: serviceName('backend') });
const holders = (cloud: Cloud) => cloud.membersOf(`projects/${PROJECT}`, ROLE);

async function destroy(cloud: Cloud): Promise<void> {
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', JSON.parse(stdout).digest]), 0);
}

it.concurrent.each(LATE)('the member %s lives from one apply to the destroy', async (member) => {
  const cloud = await shop(backend(), publisher(member));
  const shown = await cloud.run(['plan', 'playbook.yaml'], { COLUMNS: '300' });
  expect(shown.stdout.split('Steps')[0]).toMatch(
    /serviceAccount:\(known after apply: (from )?backend\.resource\.template\.serviceAccount\)/,
  );
  expectExit(await cloud.plan('--offline'), 0);

  const step = stepAt(await cloud.applied(), 'publishes');
  expect(step).toMatchObject({ outcome: 'changed', desired: { member: MEMBER }, urn: expect.stringContaining(MEMBER) });
  expect(JSON.stringify(step)).not.toContain('known after apply');
  expect(holders(cloud)).toEqual([MEMBER]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);

  cloud.write({ steps: [backend('acme/backend:2'), publisher(member)] });
  expect(changesOf((await cloud.plan('--prune')).plan)).toEqual({ backend: 'update', publishes: 'none' });
  await destroy(cloud);
  expect(holders(cloud)).toEqual([]);
});

it.concurrent.each(LATE)('an apply that stopped before the grant of %s resumes under its digest', async (member) => {
  const cloud = await shop(backend(), publisher(member));
  const { digest } = (await cloud.plan()).plan;
  refuse(cloud, 'POST', `/v3/projects/${PROJECT}:setIamPolicy`);
  expect(stepAt((await cloud.apply(digest)).report, 'publishes').outcome).toBe('failed');
  cloud.emulator.clearFaults();
  expectExit(await cloud.apply(digest), 0);
  expect(holders(cloud)).toEqual([MEMBER]);
});

it.concurrent('a policy judges the real member before the write', async () => {
  const cloud = await shop(backend(), publisher(LATE[1] ?? ''));
  const policy = {
    name: 'organizations/123456789012/customConstraints/custom.noRunner',
    resourceTypes: ['iam.googleapis.com/AllowPolicy'],
    methodTypes: ['CREATE', 'UPDATE'],
    condition: "resource.bindings.exists(b, b.members.exists(m, m.contains('runner@')))",
    actionType: 'DENY',
  };
  cloud.writeText('policy.yaml', yamlText(policy));
  const { report } = await cloud.converge('--policy', 'policy.yaml');
  expect(report.steps.map(({ outcome }) => outcome)).toEqual(['changed', 'refused']);
  expect(holders(cloud)).toEqual([]);
});

it.concurrent("a late member's grant that somebody else has made counts as found", async () => {
  const cloud = await shop(backend(), publisher(LATE[0] ?? ''));
  const policy = { bindings: [{ role: ROLE, members: [MEMBER] }] };
  await cloud.outOfBand('POST', `/v3/projects/${PROJECT}:setIamPolicy`, { policy });
  expect(stepAt(await cloud.applied(), 'publishes').outcome).toBe('noop');
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  await cloud.run(['destroy', 'playbook.yaml', '--confirm', JSON.parse(stdout).digest]);
  expect(holders(cloud)).toEqual([MEMBER]);
});

it.concurrent('a prune spares a grant that a late member turns out to declare', async () => {
  const cloud = await shop(publisher(MEMBER, 'former'));
  await cloud.applied();
  cloud.write({ steps: [backend(), publisher(LATE[0] ?? '')] });
  await cloud.applied('--prune');
  expect(holders(cloud)).toEqual([MEMBER]);
  expect(changesOf((await cloud.plan('--prune')).plan)).toEqual({ backend: 'none', publishes: 'none' });
  await destroy(cloud);
  expect(holders(cloud)).toEqual([]);
});

it.concurrent('a prune plans no removal of a grant whose member waits for an update', async () => {
  const member = `serviceAccount:{{ ${ACCOUNT} if steps.backend.resource.generation else '' }}`;
  const cloud = await shop(backend(), publisher(member));
  await cloud.applied();
  cloud.write({ steps: [backend('acme/backend:2'), publisher(member)] });
  expect((await cloud.plan('--prune')).plan.summary.delete).toBe(0);
  await cloud.applied('--prune');
  await destroy(cloud);
  expect(holders(cloud)).toEqual([]);
});

it.concurrent('a member that a describe step has read is known in the plan: whole, and in a removal', async () => {
  const cloud = await shop(backend('acme/backend:1', { description: MEMBER }));
  await cloud.applied();
  const member = '{{ steps.seen.resource.description }}';
  cloud.write({ steps: [DESCRIBE, publisher(member)] });
  expect(stepAt((await cloud.plan('--no-prune')).plan, 'publishes').desired).toMatchObject({ member: MEMBER });
  await cloud.applied('--no-prune');
  const removal = google('revokes', 'cloudresourcemanager.projects.iam.remove_binding', {
    project_id: PROJECT,
    role: ROLE,
    member,
  });
  cloud.write({ steps: [DESCRIBE, removal] });
  await cloud.applied('--no-prune');
  expect(holders(cloud)).toEqual([]);
});

it.concurrent('a member that could turn out to be anybody blocks its step while the plan does not know it', async () => {
  const cloud = await shop(
    backend(),
    { ...DESCRIBE, depends_on: ['backend'] },
    publisher('{{ steps.seen.resource.description }}'),
  );
  expect(codesOf(stepAt((await cloud.plan()).plan, 'publishes').diagnostics)).toEqual(['TEMPLATE_DECIDES']);
});

it.concurrent.each([
  ['STATIC_REQUIRED', `{{ ${ACCOUNT} }}`],
  ['INVALID_VALUE', `serviceaccount:{{ ${ACCOUNT} }}`],
  ['INVALID_VALUE', `deleted:{{ ${ACCOUNT} | lower }}`],
  ['SECRET_MISPLACED', `serviceAccount:{{ ${ACCOUNT} | secret }}`],
])('%s is the one error of the member %s', async (code, member) => {
  const { failure } = await (await shop(backend(), publisher(member))).fail(['plan', 'playbook.yaml', '--offline']);
  expect(codesOf(failure.diagnostics)).toEqual([code]);
});

it.concurrent('a result that is no address fails its grant before the write', async () => {
  const cloud = await shop(backend(), publisher('serviceAccount:{{ steps.backend.resource.uid }}'));
  expect(codesOf(stepAt((await cloud.converge()).report, 'publishes').diagnostics)).toEqual(['INVALID_VALUE']);
  expect(cloud.writes).toHaveLength(1);
});

it.concurrent('two uses of a module give two members, although their expressions have one text', async () => {
  const uses = ['one', 'two'].map((id) => ({ step: id, use: './account.yaml', with: { id } }));
  const members = uses.map(({ step }) => `{{ steps.${step}.outputs.member }}`);
  const cloud = await shop(...uses, grant('publishes', { project_id: PROJECT, role: ROLE, members }));
  const module = {
    apiVersion: 'infra/v1',
    metadata: { name: 'account' },
    inputs: { id: { type: 'string' } },
    workflow: [
      google('account', 'iam.serviceAccounts.ensure', { project: PROJECT, account_id: 'worker-{{ workload.id }}' }),
    ],
    outputs: { member: "serviceAccount:{{ steps.account.resource.name | split('/') | last }}" },
  };
  cloud.writeText('account.yaml', yamlText(module));
  await cloud.applied();
  expect(holders(cloud)).toHaveLength(2);
});

it.concurrent('an audit configuration exempts a late member', async () => {
  const auditLogConfigs = [{ logType: 'DATA_READ', exemptedMembers: [LATE[1], 'group:a@acme.example'] }];
  const audit = google('audit', 'iam.auditConfigs.ensure', {
    resource: `projects/${PROJECT}`,
    service: 'allServices',
    auditLogConfigs,
  });
  const cloud = await shop(backend(), audit);
  await cloud.applied();
  expect(JSON.stringify(cloud.policyOf(`projects/${PROJECT}`))).toContain(MEMBER);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none', record: null }]);
});

it.concurrent('a plan says that it knows a described member whose address has the reference', async () => {
  const members = ['serviceAccount:{{ steps.seen.resource.template.serviceAccount }}'];
  const cloud = await shop(backend());
  await cloud.applied();
  const shown = async (...steps: readonly ReturnType<typeof backend>[]) => {
    cloud.write({ steps: [...steps, grant('publishes', { project_id: PROJECT, role: ROLE, members })] });
    return (await cloud.run(['plan', 'playbook.yaml'], { COLUMNS: '300' })).stdout;
  };
  expect(await shown(DESCRIBE)).toContain('the value is known: the address keeps the reference');
  const unborn = google('seen', 'run.services.ensure', {
    name: serviceName('other'),
    template: { serviceAccount: RUNNER, containers: [{ image: 'acme/other:1' }] },
  });
  expect(await shown(unborn)).not.toContain('the value is known');
});
