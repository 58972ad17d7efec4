import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { GENERIC_KINDS } from '../../../src/providers/google/actions.ts';
import { playbooksOfFixture, selectionOf } from '../../support/cloud/fixtures.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { casesOf } from '../../support/soak.ts';
import { type Edit, edited, type FixtureCloud, type Owned } from './support/edits.ts';
import { isNamedInGuide, openGoogleFixture, ownExceptions } from './support/google.ts';
import { withEditedSteps } from './support/playbook-edit.ts';
import { openYandexFixture } from './support/yandex.ts';

/** It is wrong on purpose. */
const LEFT_OUT = ['twelve-mistakes'];
const FIXTURES = readdirSync(join(ROOT, 'fixtures/playbooks')).filter((name) => !LEFT_OUT.includes(name));

/** `edits` are in a seeded order. */
type Subject = Owned & { readonly edits: readonly Edit[] };
type Fixture = FixtureCloud & { readonly selection: string };
type Entry = { readonly urn: string; readonly drift: string };

test.each(FIXTURES)(
  '%s is quiet, also after an edit, and drift shows a change of any settable field',
  { timeout: 240_000 },
  async (name) => {
    const opened = await (name.startsWith('yandex-') ? openYandexFixture : openGoogleFixture)(name);
    const fixture = { ...opened, selection: selectionOf(name) };
    const { cloud } = fixture;
    await applySelection(fixture);
    await expectQuiet(fixture);

    for (const file of playbooksOfFixture(name)) cloud.writeText(file, withEditedSteps(cloud.readText(file)));
    const applied = await applySelection(fixture);
    await expectQuiet(fixture);
    const { owned }: { owned: Owned[] } = await fixture.cloud.json('log owned');
    // A grant has no field that an update could change.
    if (owned.some(({ resource_type: type }) => type !== 'binding')) expect(applied).toContain('"update"');

    expect(await unseenChanges(fixture, owned)).toEqual([]);
  },
);

test('the guide names each field that a kind takes out of the baseline', () => {
  const excepted = GENERIC_KINDS.refinements.flatMap(ownExceptions);
  expect(excepted).toContain('nodeConfig');
  expect(excepted.filter((path) => !isNamedInGuide(path))).toEqual([]);
});

/** Returns the apply's JSON. */
async function applySelection(fixture: Fixture): Promise<string> {
  const { digest } = await fixture.cloud.json(`plan ${fixture.selection}`);
  const applied = await fixture.cloud.run(['apply', fixture.selection, '--confirm', digest, '--format', 'json']);
  expectExit(applied, 0);
  return applied.stdout;
}

async function expectQuiet(fixture: Fixture): Promise<void> {
  const { resources, summary } = await fixture.cloud.json(`drift ${fixture.selection} --strict`);
  expect(resources.filter(({ drift }: Entry) => drift !== 'in_sync')).toEqual([]);
  expect(summary).toMatchObject({ no_baseline: 0 });
}

async function verdictsOf(fixture: Fixture): Promise<ReadonlyMap<string, string>> {
  const { resources }: { resources: Entry[] } = await fixture.cloud.json(`drift ${fixture.selection} --strict`);
  return new Map(resources.map(({ urn, drift }) => [urn, drift]));
}

async function unseenChanges(fixture: Fixture, owned: readonly Owned[]): Promise<readonly string[]> {
  const state = fixture.state();
  const subjects = await Promise.all(
    owned.map(async (one, at) => ({ ...one, edits: await shuffled(fixture.editsOf(one, state), 26 + at) })),
  );
  expect(
    subjects.filter(({ edits }) => edits.length === 0),
    'these kinds need edits',
  ).toEqual([]);
  const unseen: string[] = [];
  for (const round of roundsOf(subjects).filter(({ length }) => length > 0)) {
    fixture.setState(round.map(({ edit }) => edit).reduce(edited, state));
    const verdicts = await verdictsOf(fixture);
    const missed = round.filter(({ urn }) => !['modified', 'missing'].includes(verdicts.get(urn) ?? ''));
    unseen.push(...missed.map(({ urn, edit }) => `${urn} is ${verdicts.get(urn)} after ${edit.keys.join('.')}`));
  }
  return unseen;
}

async function shuffled(edits: readonly Edit[], seed: number): Promise<readonly Edit[]> {
  return (await fc.sample(fc.shuffledSubarray([...edits], { minLength: edits.length }), { seed, numRuns: 1 })).flat();
}

/** A round changes one field of every resource. The APIs have their own, since one that is off hides its resources. */
function roundsOf(subjects: readonly Subject[]) {
  const roundOf = (some: readonly Subject[], at: number) =>
    some.flatMap(({ urn, edits }) => edits.slice(at, at + 1).map((edit) => ({ urn, edit })));
  const isApi = ({ resource_type: type }: Subject) => type === 'service';
  const [apis, others] = [subjects.filter(isApi), subjects.filter((one) => !isApi(one))];
  return [roundOf(apis, 0), ...Array.from({ length: casesOf(20) }, (_, at) => roundOf(others, at))];
}
