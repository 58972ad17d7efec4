import { expect, test } from 'vitest';
import { changesOf, House } from '../../support/in-memory/house.ts';
import { box, boxUrn, dropBox, grant, grantUrn, playbookOf, ref, shelf } from '../../support/in-memory/playbooks.ts';

const EDITED = playbookOf([box('stays')]);

async function withOldBox(): Promise<House> {
  const house = new House();
  await house.applied(playbookOf([box('stays'), box('old')]));
  house.cloud.forgetCalls();
  return house;
}

test('without pruning, an undeclared resource is listed, and is neither read nor given a step', async () => {
  const house = await withOldBox();
  const result = await house.plan(EDITED);
  expect(result.plan.undeclared).toMatchObject([{ urn: boxUrn('old') }]);
  expect(changesOf(result)).toEqual({ stays: 'none' });
  expect(JSON.stringify(house.cloud.calls)).not.toContain('old');
});

test('with pruning, it gets a delete step whose address is its URN', async () => {
  const result = await (await withOldBox()).plan(EDITED, { options: { prune: true } });
  expect(changesOf(result)).toEqual({ stays: 'none', [boxUrn('old')]: 'delete' });
});

test('adopt does not search for undeclared resources', async () => {
  const result = await (await withOldBox()).plan(EDITED, { verb: 'adopt', options: { prune: true } });
  expect(result.plan.undeclared).toEqual([]);
  expect(changesOf(result)).toEqual({ stays: 'none' });
});

test('a prune keeps the container of a new resource that has a value which is unknown until the apply', async () => {
  const house = await withOldBox();
  const inner = shelf('inner', { parent: house.cloud.boxes.get('old')?.id ?? '', note: ref('new', 'resource.name') });
  const planned = await house.plan(playbookOf([box('stays'), box('new'), inner]), { options: { prune: true } });
  expect(changesOf(planned)[boxUrn('old')]).toBe('held delete');
});

test('a pruned grant is revoked by itself if the delete step of its container is held', async () => {
  const house = new House();
  await house.applied(playbookOf([box('old'), grant('reads', { box: 'old' })]));
  await house.applied(playbookOf([box('new'), dropBox('old', { dryRun: true })]), { options: { prune: true } });
  expect(house.cloud.boxes.has('old')).toBe(true);
  expect(house.cloud.grants.has(grantUrn('old'))).toBe(false);
});
