// The cloud depends on the playbook, and not on the way there: A and then B leaves the cloud of a fresh B, and A, B, A
// that of A. Or else the run says what stays, and a revert exits 2.

import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { shippedModules } from '../../../src/playbook/modules/describe.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { casesOf } from '../../support/soak.ts';
import { EDITS, type Edit } from './support/edits.ts';
import { EXCEPTIONS } from './support/exceptions.ts';
import { type Leg, Player } from './support/play.ts';
import { GROUPS, isOnYandex, PLAYBOOKS } from './support/playbooks.ts';
import { uncoveredInputs } from './support/yandex-inputs.ts';

/** A pattern for `<playbook> <edit>`. The runs of those edits are printed. */
const PICKED = process.env['INFRA_TEST_EDITS'];

/** An edit takes up to eight commands, so less than the whole sweep is a quarter of the usual share. */
async function share(): Promise<readonly Edit[]> {
  if (PICKED !== undefined)
    return EDITS.filter(({ playbook, name }) => new RegExp(PICKED).test(`${playbook.name} ${name}`));
  const size = casesOf(EDITS.length) >= EDITS.length ? EDITS.length : casesOf(EDITS.length / 4);
  return (await fc.sample(fc.subarray([...EDITS], { minLength: size, maxLength: size }), { numRuns: 1 })).flat();
}

const SHARE = await share();
const played: { readonly edit: Edit; readonly legs: readonly Leg[] }[] = [];

for (const playbook of new Set(SHARE.map((edit) => edit.playbook)))
  test(playbook.name, { timeout: 900_000 }, async () => {
    const player = closeAfterwards(new Player(playbook));
    const faults: string[] = [];
    for (const edit of SHARE.filter((one) => one.playbook === playbook)) {
      const legs = await player.play(edit);
      played.push({ edit, legs });
      if (PICKED !== undefined) console.log([edit.name, ...legs.map(({ transcript }) => transcript)].join('\n\n'));
      faults.push(...legs.flatMap((leg) => leg.faults.map((fault) => `${edit.name} | ${fault}`)));
    }
    expect(faults.join('\n')).toBe('');
  });

function countsOf(legs: readonly Leg[]): string {
  const groups = [...Map.groupBy(legs, ({ verdict }) => verdict)].sort();
  return groups.map(([verdict, same]) => `${same.length} ${verdict}`).join(', ');
}

afterAll(() => {
  for (const group of GROUPS) {
    const ofGroup = played.filter(({ edit }) => edit.playbook.group === group);
    if (ofGroup.length === 0) continue;
    const valid = ofGroup.filter(({ legs }) => legs.length > 0);
    const invalid = ofGroup.length - valid.length;
    const counts = countsOf(valid.flatMap(({ legs }) => legs));
    console.log(`${group}: ${valid.length} edits played (${counts}), and ${invalid} that no fresh cloud takes`);
  }
  for (const [cloud, ofCloud] of Map.groupBy(played, ({ edit }) => (isOnYandex(edit.playbook) ? 'Yandex' : 'Google'))) {
    const removals = ofCloud.flatMap(({ edit, legs }) => (edit.name.endsWith(': dropped') ? (legs[0] ?? []) : []));
    console.log(
      `${cloud}: removals (${countsOf(removals)}), reverts (${countsOf(ofCloud.flatMap(({ legs }) => legs[1] ?? []))})`,
    );
  }
  const needed = played.flatMap(({ legs }) => legs.flatMap(({ exceptions }) => exceptions));
  const countOf = (name: string) => needed.filter((one) => one === name).length;
  for (const [name, { reason }] of Object.entries(EXCEPTIONS))
    if (countOf(name) > 0) console.log(`${countOf(name)} times ${name}: ${reason}`);
  if (played.length < EDITS.length) return;
  // An edit that no fresh cloud takes covers no input.
  expect(uncoveredInputs(played.flatMap(({ edit, legs }) => (legs.length > 0 ? edit : [])))).toEqual([]);
  // An exception that excuses nothing is outdated.
  expect(Object.keys(EXCEPTIONS).filter((name) => countOf(name) === 0)).toEqual([]);
});

test('the sweep edits each shipped module', () => {
  const used = PLAYBOOKS.flatMap(({ edited }) => edited.map((step) => step['use']));
  expect(used).toEqual(expect.arrayContaining([...shippedModules()]));
});

test("the sweep removes each input of Yandex's kinds that an update may send", () => {
  expect(uncoveredInputs(EDITS)).toEqual([]);
});
