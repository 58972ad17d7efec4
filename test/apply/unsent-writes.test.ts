import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { detailText, diagnostic } from '../../src/core/diagnostics.ts';
import type { PresentObservation } from '../../src/core/steps/action-spec.ts';
import type { Target } from '../../src/providers/read-records.ts';
import { at, codesOf, House, lineOf, outcomesOf } from '../support/in-memory/house.ts';
import {
  box,
  boxUrn,
  dropBox,
  playbookOf,
  readBox,
  ref,
  type StepMaker,
  textWith,
} from '../support/in-memory/playbooks.ts';
import { MemorySession } from '../support/in-memory/session.ts';

const AFTER = { dependsOn: ['first'] };

async function withBox(): Promise<House> {
  const house = new House();
  await house.applied(playbookOf([box('a', { title: 'x' })]));
  house.cloud.forgetCalls();
  return house;
}

/** Applies `steps` behind another write, during which `meanwhile` happens. */
async function applyWhile(house: House, steps: readonly StepMaker[], meanwhile: () => void) {
  const gate = house.cloud.hold(boxUrn('first'));
  const running = house.applied(playbookOf([box('first'), ...steps]));
  await gate.reached;
  house.clock.advance(6000);
  meanwhile();
  gate.open();
  return await running;
}

/** From now on, each read of a present resource passes through `edit`. */
function misread(edit: (seen: PresentObservation) => PresentObservation): void {
  const { observe } = MemorySession.prototype;
  const spy = vi.spyOn(MemorySession.prototype, 'observe').mockImplementation(async function (
    this: MemorySession,
    target: Target,
  ) {
    const seen = await observe.call(this, target);
    return seen.kind === 'present' ? edit(seen) : seen;
  });
  onTestFinished(() => spy.mockRestore());
}

const asUnchanged = (seen: PresentObservation): PresentObservation => ({
  ...seen,
  change: { ...seen.change, kind: 'none', diff: {} },
});

describe.each(['done', 'noop'] as const)('a provider that says %s, and has sent nothing', (says) => {
  test.each([
    ['create', 'b', box('b')],
    ['update', 'a', box('a', { title: 'y' })],
    ['delete', 'a', dropBox('a')],
  ])('fails a %s, which records no fact and is planned again', async (change, name, step) => {
    const house = await withBox();
    const facts = house.log.facts.length;
    house.cloud.mishap(boxUrn(name), { kind: 'idle', says });
    const [failed] = (await house.applied(playbookOf([step]))).steps;
    expect([failed?.outcome, codesOf(failed?.diagnostics ?? [])]).toEqual([
      'failed',
      expect.arrayContaining(['WRITE_NOT_SENT']),
    ]);
    expect(house.log.facts).toHaveLength(facts);
    const [next] = (await house.plan(playbookOf([step]))).plan.steps;
    expect([next?.change, codesOf(next?.diagnostics ?? [])]).toEqual([
      change,
      expect.not.arrayContaining(['OPEN_INTENT']),
    ]);
  });

  test('blocks the steps that depend on it', async () => {
    const house = new House();
    house.cloud.mishap(boxUrn('first'), { kind: 'idle', says });
    const report = await house.applied(playbookOf([box('first'), box('b', {}, AFTER)]));
    expect(outcomesOf(report)).toEqual({ first: 'failed', b: 'blocked' });
  });

  test('fails the step under exec', async () => {
    const house = await withBox();
    house.cloud.mishap(boxUrn('a'), { kind: 'idle', says });
    const line = lineOf((await house.exec(playbookOf([box('a', { title: 'y' }, { dryRun: false })]))).lines);
    expect([line.status, JSON.stringify(line)]).toEqual(['error', expect.stringContaining('no request was sent')]);
  });

  test.each([
    ['update', box('a', { title: 'y' }), 'noop', (house: House) => house.cloud.changeBox('a', { title: 'y' })],
    ['delete', dropBox('a'), 'absent', (house: House) => house.cloud.boxes.delete('a')],
  ])("ends a %s well if the engine's own read shows that somebody came first", async (_, step, outcome, comeFirst) => {
    const house = await withBox();
    house.cloud.mishap(boxUrn('a'), { kind: 'idle', says });
    const gate = house.cloud.hold(boxUrn('a'));
    const running = house.applied(playbookOf([step]));
    await gate.reached;
    comeFirst(house);
    gate.open();
    expect(Object.values(outcomesOf(await running))).toEqual([outcome]);
  });

  test('fails the step if that read fails', async () => {
    const house = await withBox();
    house.cloud.mishap(boxUrn('a'), { kind: 'idle', says });
    const gate = house.cloud.hold(boxUrn('a'));
    const running = house.applied(playbookOf([dropBox('a')]));
    await gate.reached;
    house.cloud.unreadable.set('a', diagnostic('REQUEST_REFUSED', 'no.'));
    gate.open();
    expect(Object.values(outcomesOf(await running))).toEqual(['failed']);
  });
});

describe('a read before the write that shows nothing to change', () => {
  const noteOn = (report: Awaited<ReturnType<typeof applyWhile>>, address: string) =>
    at(report, address)
      .diagnostics.filter(({ code }) => code === 'NO_WRITE_NEEDED')
      .map((note) => [note.severity, detailText(note)]);

  test('ends an update that a colleague has made first', async () => {
    const house = await withBox();
    const steps = [box('a', { title: 'y' }, AFTER)];
    const report = await applyWhile(house, steps, () => house.cloud.changeBox('a', { title: 'y' }));
    expect(noteOn(report, 'a')).toEqual([['note', 'No write was needed: title changed as declared after the plan.']]);
    expect(house.cloud.written).toEqual([boxUrn('first')]);
  });

  test("does not call a colleague's equal change undone", async () => {
    const house = await withBox();
    const steps = [
      readBox('look', 'first', AFTER),
      box('a', { title: 'y', labels: { of: ref('look', 'resource.boxName') } }),
    ];
    const report = await applyWhile(house, steps, () => house.cloud.changeBox('a', { title: 'y' }));
    expect(at(report, 'a')).toMatchObject({ outcome: 'changed', dangers: [] });
  });

  test('ends an update whose unknown value is the old one', async () => {
    const house = new House();
    house.cloud.addBox('a', { title: 'first' });
    const steps = [readBox('look', 'first', AFTER), box('a', { title: ref('look', 'resource.boxName') })];
    const report = await applyWhile(house, steps, () => undefined);
    expect(noteOn(report, 'a')).toEqual([['note', expect.stringContaining('the plan did not know title')]]);
    expect(house.cloud.written).toEqual([boxUrn('first')]);
  });

  test('ends a create whose resource exists as declared', async () => {
    const house = new House();
    const report = await applyWhile(house, [box('b', {}, AFTER)], () => house.cloud.addBox('b'));
    expect(noteOn(report, 'b')).toEqual([['note', expect.stringContaining('exists already, as declared')]]);
  });

  test('refuses a create with a write-only value, whose resource somebody else has made', async () => {
    const house = new House();
    const report = await applyWhile(house, [box('b', {}, AFTER)], () => {
      house.cloud.addBox('b');
      misread((seen) => ({ ...seen, warnings: [diagnostic('WRITE_ONLY', 'password: write-only, not compared')] }));
    });
    expect([at(report, 'b').outcome, codesOf(at(report, 'b').diagnostics)]).toEqual(['refused', ['STALE']]);
    expect(house.log.facts.map(({ urn }) => urn)).toEqual([boxUrn('first')]);
  });

  test("ends such a create if its late name turns out to be that of the stack's own resource", async () => {
    const house = new House();
    await house.applied(playbookOf([box('copy', { name: 'first-copy' })]));
    misread((seen) => ({ ...seen, warnings: [diagnostic('WRITE_ONLY', 'password: write-only, not compared')] }));
    const name = textWith({ address: 'look', path: 'resource.boxName' }, '-copy');
    const report = await applyWhile(house, [readBox('look', 'first', AFTER), box('copy', { name })], () => undefined);
    expect(at(report, 'copy')).toMatchObject({ change: 'create', outcome: 'noop' });
  });

  test.each([
    ['nothing has moved', (seen: PresentObservation) => seen],
    ['only the etag has moved', (seen: PresentObservation) => ({ ...seen, etag: 'moved' })],
    ['only the status has moved', (seen: PresentObservation) => ({ ...seen, state: 'SUSPENDED' })],
  ])('does not stop the reviewed update if %s', async (_, moved) => {
    const house = await withBox();
    const steps = [box('a', { title: 'y' }, AFTER)];
    const report = await applyWhile(house, steps, () => misread((seen) => moved(asUnchanged(seen))));
    expect([at(report, 'a').outcome, house.cloud.boxes.get('a')?.title]).toEqual(['changed', 'y']);
  });

  test('does not stop it if only one of two fields has got its value', async () => {
    const house = await withBox();
    const report = await applyWhile(house, [box('a', { title: 'y', labels: { team: 'b' } }, AFTER)], () => {
      misread((seen) =>
        asUnchanged({ ...seen, change: { ...seen.change, before: { ...seen.change.before, title: 'y' } } }),
      );
    });
    expect([at(report, 'a').outcome, house.cloud.boxes.get('a')?.labels]).toEqual(['changed', { team: 'b' }]);
  });

  test('never sends a delete', async () => {
    const house = await withBox();
    const report = await applyWhile(house, [dropBox('a', AFTER)], () => house.cloud.boxes.delete('a'));
    expect([at(report, 'drop_a').outcome, house.cloud.written]).toEqual(['absent', [boxUrn('first')]]);
  });
});
