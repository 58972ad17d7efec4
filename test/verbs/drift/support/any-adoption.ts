// Changes a field by hand, adopts that with and without `--write`, and changes the field again.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ApplyReport, DriftReport, Plan } from '@stateless-infra/infra';
import { expect } from 'vitest';
import { isRelated } from '../../../../src/core/value-paths.ts';
import { countMarks, holdsHiddenSetting } from '../../../../src/core/values/redaction-marks.ts';
import { type Json, jsonEquals } from '../../../../src/core/values/value.ts';
import type { AnyCloud } from '../../../support/cloud/any-cloud.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { type Edit, edited, type FixtureCloud, kindOf, type Owned } from './edits.ts';

/** Two changes of one resource. Both start from the applied state, so `second` takes back each edit that it lacks. */
export interface Case {
  readonly urn: string;
  readonly name: string;
  readonly first: readonly Edit[];
  readonly second: readonly Edit[];
}

interface Sweep extends FixtureCloud {
  readonly selection: string;
  readonly applied: Json;
  /** A copy of the folder after the apply. */
  readonly saved: string;
}

/**
 * One case for each kind of change that is not in `tried`, which gains it. A Google resource has hundreds of undeclared
 * fields, which `drift` names one by one, so they share a case.
 */
export function everyField(fixture: FixtureCloud, owned: readonly Owned[], tried: Set<string>): readonly Case[] {
  const state = fixture.state();
  return owned.flatMap((one) => {
    const edits = fixture.editsOf(one, state).filter((edit) => {
      const kind = JSON.stringify([
        kindOf(one, edit),
        edit.isUndeclared ?? [edit.value, Object.keys(one.last_desired)],
      ]);
      return !tried.has(kind) && tried.add(kind);
    });
    const groups = [
      ...edits.filter((edit) => !edit.isUndeclared).map((edit) => [edit]),
      edits.filter((edit) => edit.isUndeclared),
    ];
    return groups
      .filter(({ length }) => length > 0)
      .map((first) => ({
        urn: one.urn,
        name: first.map((edit) => kindOf(one, edit)).join(),
        first,
        second: first.flatMap(withThirdValue),
      }));
  });
}

/** A number or a free text has one. Any other field, such as a switch, goes back. */
function withThirdValue({ keys, value }: Edit): readonly Edit[] {
  const third: Json =
    typeof value === 'number' ? value * 2 : JSON.parse(JSON.stringify(value).replace(/(by.?)hand/gi, '$1foot'));
  return jsonEquals(third, value) ? [] : [{ keys, value: third }];
}

export async function expectEachAdoption(
  fixture: FixtureCloud,
  selection: string,
  casesOf: (owned: readonly Owned[]) => readonly Case[],
): Promise<void> {
  const { cloud } = fixture;
  const { steps }: ApplyReport = await cloud.confirm(`apply ${selection}`);
  const [applied, saved] = [structuredClone(fixture.state()), temporaryFolder()];
  cpSync(cloud.folder, saved, { recursive: true });
  const cases = casesOf((await cloud.json('log owned')).owned);
  // `adopt` takes one stack at a time.
  const selectionFor = ({ urn }: Case) =>
    selection === '--all' ? `--stack ${steps.find((step) => step.urn === urn)?.stack}` : selection;
  const faults: string[] = [];
  for (const own of new Set(cases.map(selectionFor)))
    for (const round of roundsOf(cases.filter((one) => selectionFor(one) === own)))
      faults.push(...(await play({ ...fixture, selection: own, applied, saved }, round)));
  expect(faults).toEqual([]);
}

/** A round has one case of every resource. The APIs have their own, since one that is off hides its resources. */
function roundsOf(cases: readonly Case[]): readonly (readonly Case[])[] {
  const isApi = ({ name }: Case) => name.startsWith('service ');
  const rounds: Case[][] = [];
  for (const one of cases) {
    const round = rounds.find((others) =>
      others.every((other) => other.urn !== one.urn && isApi(other) === isApi(one)),
    );
    if (round === undefined) rounds.push([one]);
    else round.push(one);
  }
  return rounds;
}

/** Returns the faults. */
async function play(sweep: Sweep, round: readonly Case[]): Promise<readonly string[]> {
  const { cloud, selection } = sweep;
  const change = (time: 'first' | 'second') =>
    sweep.setState(structuredClone(round.flatMap((one) => one[time]).reduce(edited, sweep.applied)));
  change('first');
  const before = { found: await findings(sweep), plan: await planned(sweep), marks: placeholders(cloud) };
  const faults = round
    .filter(({ urn }) => !before.found.has(urn))
    .map(({ name }) => `${name}: drift misses the first change`);
  for (const adopt of [`adopt ${selection}`, `adopt ${selection} --write`]) {
    const note = (urn: string, fault: string) =>
      faults.push(`${adopt}: ${urn} (${round.find((one) => one.urn === urn)?.name.slice(0, 90)}): ${fault}`);
    const report: ApplyReport = await cloud.json(`${adopt} --confirm ${await cloud.digestOf(adopt)}`);
    for (const { urn } of round) {
      const outcome = report.steps.find((step) => step.urn === urn)?.outcome;
      if (!/^(adopted|noop|absent)$/.test(outcome ?? '')) note(urn, `the adoption is ${outcome}`);
    }
    for (const [urn, marks] of placeholders(cloud))
      if (marks > (before.marks.get(urn) ?? 0)) note(urn, 'the log gains a placeholder');

    change('second');
    const found = await findings(sweep);
    change('first');
    let unaccepted: Findings | undefined;
    for (const { urn, first, second } of round) {
      // Only a shared case needs each field. One change may show as two, such as a zone's networks and visibility.
      if (!first[0]?.isUndeclared && found.has(urn)) continue;
      let missed = notAmong(before.found.get(urn), found.get(urn));
      // A value that was never accepted is rightly in sync once it is back.
      if (missed.length > 0 && second.length < first.length) {
        unaccepted ??= await findings(sweep);
        missed = notAmong(missed, unaccepted.get(urn));
      }
      if (missed.length > 0) note(urn, `drift misses the second change of ${missed.join(', ')}`);
    }

    cpSync(sweep.saved, cloud.folder, { recursive: true, filter: (path) => !path.endsWith('.infra') });
    const plan = await planned(sweep);
    for (const [urn, step] of before.plan)
      if (plan.get(urn) !== step) note(urn, `the plan was ${step}, and is ${plan.get(urn)}`);
    rmSync(join(cloud.folder, '.infra'), { recursive: true });
    cpSync(join(sweep.saved, '.infra'), join(cloud.folder, '.infra'), { recursive: true });
  }
  return faults;
}

/** By URN: the changed fields, or `missing`. Of an undeclared secret, `drift` promises only to see it come and go. */
type Findings = ReadonlyMap<string, readonly string[]>;

async function findings({ cloud, selection }: Sweep): Promise<Findings> {
  const report: DriftReport = await cloud.json(`drift ${selection} --strict`);
  return new Map(
    report.resources
      .filter(({ drift }) => drift === 'missing' || drift === 'modified')
      .map(({ urn, drift, fields, unmanaged_fields: undeclared }) => [
        urn,
        drift === 'missing'
          ? [drift]
          : [...fields, ...undeclared.filter(({ actual }) => !holdsHiddenSetting(actual)).map(({ path }) => path)],
      ]),
  );
}

/** A change may rename the element of a list, so its name does not count. */
function notAmong(paths: readonly string[] = [], others: readonly string[] = []): readonly string[] {
  const plain = (path: string) => path.replace(/\[.*?\]/g, '');
  return paths.filter((path) => !others.some((other) => isRelated(plain(path), plain(other))));
}

async function planned({ cloud, selection }: Sweep): Promise<ReadonlyMap<string, string>> {
  const { steps }: Plan = await cloud.json(`plan ${selection}`);
  return new Map(steps.map(({ urn, address, change, dangers }) => [urn ?? address, `${change} [${dangers}]`]));
}

/** By URN: how many of the last fact's desired values stand for many. Such a value would equal each later one. */
function placeholders({ rows }: AnyCloud): ReadonlyMap<string, number> {
  const facts = rows.filter((row) => row['type'] === 'provider.fact').map((row) => Object(row['provider_fact']));
  const count = (text: string) => countMarks(text) + (text.match(/"acl":"custom/g)?.length ?? 0);
  return new Map(facts.map(({ urn, desired }) => [urn, count(JSON.stringify(desired ?? null))]));
}
