import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import {
  confirmedWrites,
  deviations,
  expectGuarded,
  planSteps,
  refusalOf,
} from '../../../../support/cloud/outcomes.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, FOREIGN_PROJECT, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const PATH = `/compute/v1/${PROJECT}`;
const item = (key: string, value: unknown, project = PROJECT) =>
  google(key.replace(/\W/g, ''), 'compute.projects.metadata.ensure', { project, key, value });
const THEIRS = { key: 'ssh-keys', value: 'ann:key-of-ann' };

const setByHand = (cloud: Cloud, ...items: object[]) =>
  cloud.outOfBand('POST', `${PATH}/setCommonInstanceMetadata`, { items });

async function expectItems(cloud: Cloud, ...items: object[]) {
  expect(await cloud.outOfBand('GET', PATH)).toMatchObject({ commonInstanceMetadata: { items } });
}

it("adds, changes, prunes and destroys its own items, and neither touches nor shows anybody else's", async () => {
  const cloud = await openProject(1);
  await setByHand(cloud, THEIRS);
  await applySteps(cloud, [item('a', 'TRUE'), item('b', '')]);
  const { plan } = await applySteps(cloud, [item('a', 5), item('b', '')]);
  expect(stepAt(plan, 'a').diff).toEqual({ value: { actual: 'TRUE', desired: '5' } });
  expect(JSON.stringify([plan, cloud.rows])).not.toContain(THEIRS.value);
  expectExit(await cloud.apply((await planSteps(cloud, [item('a', 5)], '--prune')).digest, '--prune'), 0);
  await expectItems(cloud, THEIRS, { key: 'a', value: '5' });
  await confirmedWrites(cloud, 'destroy');
  await expectItems(cloud, THEIRS);
});

it('is adopted, and shows in drift', async () => {
  const cloud = await openProject();
  await setByHand(cloud, { key: 'a', value: '1' }, { key: 'b', value: '1' });
  await planSteps(cloud, [item('a', 1), item('b', 1)]);
  expect(await confirmedWrites(cloud, 'adopt')).toEqual([]);
  await setByHand(cloud, { key: 'a', value: '2' });
  expect(await deviations(cloud)).toEqual(['modified value', 'missing']);
});

it('reads again after a stale fingerprint', async () => {
  const cloud = await openProject();
  const body = { error: { code: 412, message: 'Supplied fingerprint does not match.' } };
  cloud.emulator.addFault({ method: 'POST', nth: 1, action: { kind: 'respond', status: 412, body } });
  const guarded = { body: { fingerprint: expect.any(String) } };
  expect((await applySteps(cloud, [item('a', 1)])).writes).toMatchObject([guarded, guarded]);
});

it('does not overwrite a value that changed just before the write', async () => {
  const cloud = await openProject();
  const { digest } = await planSteps(cloud, [item('a', 1)]);
  const body = { commonInstanceMetadata: { items: [{ key: 'a', value: 'theirs' }] } };
  cloud.emulator.addFault({ path: PATH, nth: 2, action: { kind: 'respond', status: 200, body } });
  expect(stepAt((await cloud.apply(digest)).report, 'a').outcome).toBe('refused');
  expect(cloud.writes).toEqual([]);
});

it.each([
  [item('a b', 1), 'INVALID_VALUE'],
  [item('a', null), 'MISSING_KEY'],
])('refuses bad input %#', async (step, code) => {
  expect(codesOf(await refusalOf(await openProject(), [step]))).toEqual([code]);
});

it('obeys the guard', async () => {
  await expectGuarded(await openProject(), item('a', 1, FOREIGN_PROJECT));
});
