import { describe, expect, test } from 'vitest';
import { leaveToContainer, mayOvertake, resumePostponed, stillNeeds } from '../../src/apply/delete-with-container.ts';
import { type Execution, ended } from '../../src/apply/execution-state.ts';
import { diagnostic } from '../../src/core/diagnostics.ts';
import { heldByCloud } from '../../src/core/steps/blocking-contents.ts';
import type { StepEnd, StepRun } from '../../src/plan/step-run.ts';

const IN_USE = ended('failed', diagnostic('IN_USE', ''));
const HELD = ended('failed', heldByCloud('', 'wait'));
const FAILED = ended('failed', diagnostic('UNAVAILABLE', ''));

interface Delete {
  readonly end?: StepEnd;
  readonly traits?: object;
  readonly dependsOn?: readonly string[];
  /** The addresses of the resources that the plan has found inside or attached. */
  readonly occupants?: readonly string[];
}

/** The delete of a resource whose id is its address, and whose container is `instance`. */
function deleteOf(address: string, { end, traits = {}, dependsOn = [], occupants }: Delete = {}): StepRun {
  const run = {
    ...{ address, urn: address, liveId: address, change: 'delete', held: null, desired: {}, end: end ?? null },
    item: { spec: {}, dependsOn, catalogue: { traitsOf: () => traits } },
    ownership: { containersOf: () => ['instance'], mayContain: () => true, areOneKind: () => true },
    assessment: { occupants: occupants?.map((id) => ({ id })) },
    endedAs: (...outcomes: readonly unknown[]): boolean => outcomes.includes(run.end?.outcome),
  };
  return run as unknown as StepRun;
}

function executionOf(verb: string, ...runs: readonly StepRun[]): Execution {
  const steps = new Map(runs.map((run) => [run.address, run]));
  const ports = { emit: () => undefined };
  return {
    prepared: { verb },
    steps,
    postponed: new Map(),
    takenAlong: new Set(),
    written: [],
    ports,
  } as unknown as Execution;
}

describe('a refused delete', () => {
  const YIELDS = { traits: { yieldsToContainer: true } };

  test('waits for its container, and is read again once that is gone', () => {
    const [database, instance] = [deleteOf('database', YIELDS), deleteOf('instance')];
    const execution = executionOf('destroy', database, instance);
    expect(leaveToContainer(execution, database, IN_USE)).toBe(true);
    instance.end = ended('deleted');
    expect(resumePostponed(execution)).toEqual([database]);
    expect([database.end, execution.takenAlong.has(database), execution.postponed.size]).toEqual([null, true, 0]);
  });

  test.each([
    ['for another reason than its use', YIELDS, FAILED, {}],
    ['of a kind that does not go with its container', {}, IN_USE, {}],
    ["after its container's delete has ended", YIELDS, IN_USE, { end: FAILED }],
  ])('%s is not postponed', (_, own, refusal, container) => {
    const execution = executionOf('destroy', deleteOf('instance', container));
    expect(leaveToContainer(execution, deleteOf('database', own), refusal)).toBe(false);
  });
});

describe('after a delete that the cloud holds', () => {
  const LISTED = { traits: { hasListedUsers: true }, occupants: [] };
  const subnet = deleteOf('subnet', { end: HELD });
  const broken = deleteOf('broken', { end: FAILED });
  const blockedBy = (...dependsOn: string[]) => deleteOf('router', { end: ended('blocked'), dependsOn });

  test.each<[string, boolean, string, Delete, StepRun]>([
    ['a resource that it does not use', true, 'destroy', LISTED, subnet],
    ['one that waits for it through a blocked delete', true, 'destroy', LISTED, blockedBy('subnet')],
    ['one that also waits for a real failure', false, 'destroy', LISTED, blockedBy('subnet', 'broken')],
    ['a resource that it uses', false, 'destroy', { ...LISTED, occupants: ['subnet'] }, subnet],
    ['one whose users were not read', false, 'destroy', { traits: LISTED.traits }, subnet],
    ['one whose users are never listed', false, 'destroy', { occupants: [] }, subnet],
    ['the resource of a written delete step', false, 'apply', LISTED, subnet],
  ])('%s may go: %s', (_, mayGo, verb, own, earlier) => {
    expect(mayOvertake(executionOf(verb, subnet, broken), deleteOf('range', own), earlier)).toBe(mayGo);
  });

  test('a pruned resource that it does not use may go in an apply too', () => {
    const range = deleteOf('range', LISTED);
    range.item = { ...range.item, isPruned: true };
    expect(mayOvertake(executionOf('apply', subnet), range, subnet)).toBe(true);
  });

  test('its resource needs only what lists it, while any other failed user needs all that it used', () => {
    const needs = (user: StepRun, own: Delete = {}) => stillNeeds(executionOf('destroy'), user, deleteOf('range', own));
    expect([needs(subnet), needs(subnet, { occupants: ['subnet'] })]).toEqual([false, true]);
    expect([needs(broken), needs(deleteOf('gone', { end: ended('deleted') }))]).toEqual([true, false]);
  });
});
