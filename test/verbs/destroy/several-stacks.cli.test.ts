import { expect, test } from 'vitest';
import { ended } from '../../support/ci/pull.ts';
import { ORG } from '../../support/cloud/google.ts';
import type { Stacks } from '../../support/cloud/stacks.ts';
import {
  changes,
  FOLDER,
  factsOf,
  OUTPUTS,
  openOrganisation,
  PROJECT,
  refuse,
  topic,
} from '../../support/scenes/several-stacks.ts';

const OF_ORG = { ...topic('audit'), input: { name: 'projects/acme-dev/topics/audit' } };
const API = {
  step: 'api',
  action: 'google.serviceusage.services.enable',
  input: { project_id: 'acme-dev', service: 'dns.googleapis.com' },
};
const GRANT = {
  step: 'grant',
  action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
  input: { project_id: 'acme-dev', role: 'roles/viewer', member: 'user:ann@acme.example' },
};

async function openOrgAndApp(app: readonly object[], org: readonly object[] = [FOLDER, OF_ORG]): Promise<Stacks> {
  const stacks = await openOrganisation(app);
  stacks.write(org, OUTPUTS, 'org.yaml');
  await stacks.confirm('apply --all');
  stacks.cloud.resetRequests();
  return stacks;
}

async function owned(stacks: Stacks): Promise<readonly string[]> {
  return (await stacks.json('log owned')).owned.map(({ urn }: { urn: string }) => urn);
}

test('the lines of the stacks follow the summary, before the offer to prune', async () => {
  const stacks = await openOrgAndApp([topic('events'), topic('old')]);
  stacks.write([topic('events')]);
  expect((await stacks.run('destroy --all')).output).toMatch(/no longer declared\. dev: .* prod: .* review this plan/);
});

test('a stack goes after the stacks that need it, and nothing is left', async () => {
  const stacks = await openOrgAndApp([PROJECT, topic('events')]);
  const { steps } = await stacks.json('destroy --all');
  expect(steps.slice(-2).map(({ stack }: { stack: string }) => stack)).toEqual(['org', 'org']);
  await stacks.confirm('destroy --all');
  const deletes = stacks.cloud.requests.filter((request) => request.startsWith('DELETE'));
  expect(deletes.slice(-2).sort().join()).toMatch(/topics\/audit.*folders/);
  expect(await owned(stacks)).toEqual([]);
  expect(await stacks.run('plan --stack dev')).toMatchObject(ended(3, 'OUTPUT_NOT_PUBLISHED'));
});

test('a needed stack stays while a delete has failed, or a resource is protected or not selected', async () => {
  const stacks = await openOrgAndApp([topic('events', 'events', {}, { protect: "{{ infra.stack == 'prod' }}" })]);
  for (const selection of ['--all', '--stacks org,dev'])
    expect(changes(await stacks.json(`destroy ${selection}`))).toMatchObject({
      'dev:events': 'delete',
      'org:audit': 'blocked',
    });
  expect((await stacks.run('destroy --all')).output).toContain('hint: This plan keeps those resources');
  expect((await stacks.run('destroy --stacks org,dev')).output).toContain('hint: Destroy prod first');
  stacks.write([topic('events', 'events', {}, { protect: false })]);
  await stacks.confirm('apply --all');
  refuse(stacks, 'DELETE', '/v1/projects/acme-prod/topics/events');
  const { digest } = await stacks.json('destroy --all');
  const report = await stacks.json(`destroy --all --confirm ${digest}`);
  expect(changes(report)).toMatchObject({ 'dev:events': 'deleted', 'prod:events': 'failed', 'org:audit': 'blocked' });
  stacks.cloud.emulator.clearFaults();
  expect(await stacks.run(`destroy --all --confirm ${digest}`)).toMatchObject(ended(0, '3 deleted'));
});

test('stacks share an API, a grant and a topic as they would alone', async () => {
  const app = [API, GRANT, { ...OF_ORG, step: 'shared' }];
  const [together, alone] = [await openOrgAndApp(app, [FOLDER]), await openOrganisation(app)];
  for (const stack of ['org', 'dev', 'prod']) await alone.confirm(`apply --stack ${stack}`);
  expect(factsOf(together)).toEqual(factsOf(alone));
  for (const selection of ['--all', '--stack dev', '--stack prod'])
    expect(await together.run(`plan ${selection} --detailed-exitcode`)).toMatchObject({ code: 0 });
  await together.confirm('destroy --all');
  expect(await owned(together)).toEqual([]);
});

test('a shared grant is removed when its last stack gives it up', async () => {
  const stacks = await openOrgAndApp([GRANT, topic('events')], [FOLDER, GRANT]);
  const urn = (await owned(stacks)).find((one) => one.includes('viewer')) ?? '';
  stacks.write([topic('events')]);
  await stacks.confirm('apply --all --prune');
  expect(stacks.cloud.requests.filter((request) => request.includes('setIamPolicy'))).toEqual([]);
  for (const stack of ['dev', 'prod']) expect((await stacks.json(`plan --stack ${stack}`)).undeclared).toEqual([]);

  stacks.write([GRANT, topic('events')]);
  await stacks.confirm('apply --all');
  stacks.write([topic('events')]);
  stacks.write([FOLDER], OUTPUTS, 'org.yaml');
  expect(changes(await stacks.json('plan --all --prune'))).toEqual({ [urn]: 'delete' });
  await stacks.confirm('apply --all --prune');
  expect(await owned(stacks)).not.toContain(urn);
});

test('two stacks that want different values for one resource are refused', async () => {
  const stacks = await openOrganisation([
    { ...OF_ORG, input: { ...OF_ORG.input, labels: { of: '{{ infra.stack }}' } } },
  ]);
  expect(await stacks.run('plan --all')).toMatchObject(ended(3, 'DUPLICATE_URN'));
});

test('a folder below a path goes with its stack after the path has changed', async () => {
  const below = { display_name: '{{ infra.stack }}', parent: '{{ needs.org.outputs.path }}', organization: ORG };
  const stacks = await openOrganisation([{ ...FOLDER, input: below }]);
  const org = (display_name: string, was = {}) =>
    stacks.write(
      [{ ...FOLDER, input: { display_name, parent: ORG, ...was } }],
      { outputs: { path: `folders/by-display-name/${display_name}` } },
      'org.yaml',
    );
  org('teams');
  await stacks.confirm('apply --all');
  org('squads', { was: { display_name: 'teams' } });
  await stacks.confirm('apply --stack org');
  await stacks.confirm('destroy --all');
  expect(await owned(stacks)).toEqual([]);
});
