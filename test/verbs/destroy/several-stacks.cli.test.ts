import { expect, test } from 'vitest';
import { ended } from '../../support/ci/pull.ts';
import { ORG } from '../../support/cloud/google.ts';
import { openOrgAndApp, owned } from '../../support/scenes/org-and-app.ts';
import { changes, FOLDER, openOrganisation, PROJECT, refuse, topic } from '../../support/scenes/several-stacks.ts';

test('the lines of the stacks follow the summary, before the offer to prune', async () => {
  const stacks = await openOrgAndApp([topic('events'), topic('old')]);
  stacks.writeWorkflow([topic('events')]);
  expect((await stacks.runFlat('destroy --all')).output).toMatch(
    /no longer declared\. dev: .* prod: .* review this plan/,
  );
});

test('a stack goes after the stacks that need it, and nothing is left', async () => {
  const stacks = await openOrgAndApp([PROJECT, topic('events')]);
  const { steps } = await stacks.cloud.json('destroy --all');
  expect(steps.slice(-2).map(({ stack }: { stack: string }) => stack)).toEqual(['org', 'org']);
  await stacks.confirmFlat('destroy --all');
  const deletes = stacks.cloud.requests.filter((request) => request.startsWith('DELETE'));
  expect(deletes.slice(-2).sort().join()).toMatch(/topics\/audit.*folders/);
  expect(await owned(stacks)).toEqual([]);
  expect(await stacks.runFlat('plan --stack dev')).toMatchObject(ended(3, 'OUTPUT_NOT_PUBLISHED'));
});

test('a needed stack stays while a delete has failed, or a resource is protected or not selected', async () => {
  const stacks = await openOrgAndApp([topic('events', 'events', {}, { protect: "{{ infra.stack == 'prod' }}" })]);
  for (const selection of ['--all', '--stacks org,dev'])
    expect(changes(await stacks.cloud.json(`destroy ${selection}`))).toMatchObject({
      'dev:events': 'delete',
      'org:audit': 'blocked',
    });
  expect((await stacks.runFlat('destroy --all')).output).toContain('hint: This plan keeps those resources');
  expect((await stacks.runFlat('destroy --stacks org,dev')).output).toContain('hint: Destroy prod first');
  stacks.writeWorkflow([topic('events', 'events', {}, { protect: false })]);
  await stacks.confirmFlat('apply --all');
  refuse(stacks, 'DELETE', '/v1/projects/acme-prod/topics/events');
  const { digest } = await stacks.cloud.json('destroy --all');
  const report = await stacks.cloud.json(`destroy --all --confirm ${digest}`);
  expect(changes(report)).toMatchObject({ 'dev:events': 'deleted', 'prod:events': 'failed', 'org:audit': 'blocked' });
  stacks.cloud.emulator.clearFaults();
  expect(await stacks.runFlat(`destroy --all --confirm ${digest}`)).toMatchObject(ended(0, '3 deleted'));
});

test('a folder below a path goes with its stack after the path has changed', async () => {
  const below = { display_name: '{{ infra.stack }}', parent: '{{ needs.org.outputs.path }}', organization: ORG };
  const stacks = await openOrganisation([{ ...FOLDER, input: below }]);
  const org = (display_name: string, was = {}) =>
    stacks.writeWorkflow(
      [{ ...FOLDER, input: { display_name, parent: ORG, ...was } }],
      { outputs: { path: `folders/by-display-name/${display_name}` } },
      'org.yaml',
    );
  org('teams');
  await stacks.confirmFlat('apply --all');
  org('squads', { was: { display_name: 'teams' } });
  await stacks.confirmFlat('apply --stack org');
  await stacks.confirmFlat('destroy --all');
  expect(await owned(stacks)).toEqual([]);
});
