import { expect, it } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { folder, project } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import {
  BOTH,
  byHand,
  database,
  FREE,
  grant,
  instance,
  remove,
  SQL,
  topic,
  user,
} from '../../support/scenes/data-stores.ts';

const allFree = rewinding(() => openProjectWith([instance(FREE), user(), database(FREE)]));

it.each(BOTH)('%s deletes an instance with its contents, and names undeclared data', async (how) => {
  const cloud = await allFree();
  await byHand(cloud, 'POST', `${SQL}/databases`, { name: 'by-hand' });
  const { stdout, ...end } = await remove(cloud, how);
  expect(end).toEqual({ code: 0, deleted: ['main'] });
  expect(stdout).toContain('databases/by-hand');
});

it('prunes databases before users, if their instance stays', async () => {
  expect(await remove(await allFree(), 'prune', instance(FREE))).toMatchObject({
    code: 0,
    deleted: ['orders', 'users'],
  });
});

it('prunes and cleans up in the order of recorded dependencies', async () => {
  const cloud = await openProjectWith([topic('bbb'), topic('aaa', 'bbb'), topic('ccc', 'aaa')]);
  cloud.declare([topic('other')]);
  await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean.yaml']);
  expect((await cloud.planOf('clean.yaml')).plan.steps.map(({ urn }) => urn?.slice(-3))).toEqual(['ccc', 'aaa', 'bbb']);
  expect((await remove(cloud, 'prune')).deleted).toEqual(['ccc', 'aaa', 'bbb']);
});

it('revokes a grant after the resource that depended on it, while its policy gains another', async () => {
  const resource = `//pubsub.googleapis.com/${PROJECT}/topics/other`;
  const cloud = await openProjectWith([topic('other'), grant(resource), topic('aaa', 'ann')]);
  expect((await remove(cloud, 'prune', grant(resource, 'bob'))).code).toBe(0);
  expect(cloud.writes.map((one) => one.split(/[/:]/).at(-1))).toEqual(['setIamPolicy', 'aaa', 'setIamPolicy']);
});

it('destroys a folder whose declared children name it by id', async () => {
  const outer = folder('a_outer', { parent: ORG, display_name: 'outer' }, FREE);
  const cloud = await openProjectWith([outer]);
  const [parent] = /folders\/\d+/.exec(cloud.readText('.infra/eventlog.jsonl')) ?? [];
  const inner = folder('inner', { parent, display_name: 'inner' }, FREE);
  await applySteps(cloud, [outer, inner, project('shop', { project_id: 'acme-shop', parent }, FREE)]);
  const { code, deleted } = await remove(cloud, 'destroy');
  expect({ code, last: `folders/${deleted[2]}` }).toEqual({ code: 0, last: parent });
});
