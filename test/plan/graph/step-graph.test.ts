import { expect, test } from 'vitest';
import { startExecution } from '../../../src/apply/execution-state.ts';
import { Journal } from '../../../src/apply/journal.ts';
import { walk } from '../../../src/apply/walk-graph.ts';
import { startPlanning } from '../../../src/plan/context.ts';
import { DEFAULT_OPTIONS } from '../../../src/plan/engine-ports.ts';
import { planOwnSteps } from '../../../src/plan/passes/own-steps.ts';
import { PlanDraft } from '../../../src/plan/plan-draft.ts';
import { finishPlan } from '../../../src/plan/plan-run.ts';
import { prepare } from '../../../src/plan/prepare/prepare.ts';
import type { StepRun } from '../../../src/plan/step-run.ts';
import { House, settingsOf } from '../../support/in-memory/house.ts';
import { box, boxUrn, playbookOf } from '../../support/in-memory/playbooks.ts';

/** Three creates, of which `c` depends on `b`. */
async function openDraft() {
  const house = new House();
  const ports = house.ports();
  const playbook = playbookOf([box('a'), box('b'), box('c', {}, { dependsOn: ['b'] })]);
  const prepared = prepare(ports, playbook, DEFAULT_OPTIONS, 'apply');
  const draft = new PlanDraft(await startPlanning(ports, prepared, await house.log.read(prepared.target)));
  await planOwnSteps(draft);
  const [a, b, c] = draft.runs as [StepRun, StepRun, StepRun];
  return { house, ports, prepared, draft, graph: draft.graph, a, b, c };
}

test('an edge is dropped only for the steps where it would close a cycle, also through a group', async () => {
  const { graph, a, b, c } = await openDraft();
  const added = graph.add([a, b, c], [{ sort: 'order', to: ['c'] }]);
  expect(added.map(({ address }) => address)).toEqual(['a']);
  expect(graph.from([b])).toContain('a');
  expect(graph.addDependencies(b, ['a'])).toEqual([]);
  expect(graph.add([a], [{ sort: 'user', to: 'a' }])).toEqual([]);
});

test('an edge is reversed only if no other way leads back', async () => {
  const { graph, a, b, c } = await openDraft();
  graph.addDependencies(a, ['b', 'c']);
  expect(graph.addReversing(b, { sort: 'user', to: 'a' }, [a])).toBe(false);
  expect(a.item.dependsOn).toEqual(['b', 'c']);
  expect(graph.addReversing(c, { sort: 'user', to: 'a' }, [a])).toBe(true);
  expect(a.item.dependsOn).toEqual(['b']);
  expect(graph.upTo([c])).toContain('a');
});

test("a cycle of edges that can't be dropped fails the plan, which names only steps", async () => {
  const { draft, graph, b } = await openDraft();
  graph.add([b], [{ sort: 'phaseOne', to: ['a', 'c'] }]);
  expect(() => finishPlan(draft, 'plan')).toThrow(/next one: c \S+ -> b \S+ -> c \S+ Remove/);
});

test('a walker that meets a cycle blocks its steps with the reason, and runs the others', async () => {
  const { house, ports, prepared, graph, b, c } = await openDraft();
  graph.add([b], [{ sort: 'phaseOne', to: ['c'] }]);
  const settings = settingsOf();
  const journal = new Journal(ports, { target: prepared.target, settings, digest: null });
  const steps = new Map(graph.runs.map((run) => [run.address, run]));
  await walk(startExecution({ ports, prepared, settings, journal, steps, newPlaces: new Map() }), graph.runs);
  expect(house.cloud.written).toEqual([boxUrn('a')]);
  for (const { end } of [b, c]) expect(end).toMatchObject({ outcome: 'blocked', diagnostics: [{ code: 'CYCLE' }] });
});
