// The team writes steps that are slow, can fail or wait for an `until`, and steps that depend on those.
import { isYandex, kindWithId } from '../kinds/catalogue.ts';
import { hasLabels } from '../kinds/kind.ts';
import { CACHE, MIGRATION } from '../kinds/roles.ts';
import { GATE } from '../oracle/readiness.ts';
import type { Playbook, Resource } from '../playbooks.ts';
import { declare, type Editing, editEveryStep, MOST_STEPS, setting, takeOut } from './editor.ts';

/** With such pauses, a long wait takes few reads. */
const UNTIL = { until: `{{ resource.${GATE} == 'yes' }}`, poll: { interval_ms: 120_000 } };

/** A migration before its service, or a cache or disk before a step of any kind. */
function addRelease(editing: Editing): string | null {
  const { dice, playbook, cast } = editing;
  if (playbook.resources.length >= MOST_STEPS) return null;
  const any = dice.pick(cast);
  const kind = isYandex(any) ? kindWithId('volume') : dice.pick([MIGRATION, MIGRATION, CACHE]);
  const first = declare(editing, kind, false, {});
  const second = declare(editing, kind === MIGRATION ? kindWithId('service') : any, false, {});
  second.after = [first.number];
  return `adds ${first.step}, and ${second.step} after it`;
}

function plainSteps({ resources }: Playbook): Resource[] {
  return resources.filter(({ form }) => form === 'plain');
}

function addUntil({ dice, playbook }: Editing): string | null {
  const steps = plainSteps(playbook);
  const gate = dice.maybe(steps.filter(({ kind }) => hasLabels(kind)));
  if (gate === undefined) return null;
  Object.assign(gate.edits, UNTIL);
  const later = dice.maybe(steps.slice(steps.indexOf(gate) + 1));
  if (later !== undefined) later.after = [...(later.after ?? []), gate.number];
  return `gives ${gate.step} an until${later === undefined ? '' : `, and puts ${later.step} after it`}`;
}

/** Two steps that nothing links or protects. */
function addPair(editing: Editing): string {
  const kind = kindWithId(editing.cast.some(isYandex) ? 'gateway' : 'topic');
  const pair = [kind, kind].map((one) => declare(editing, one, false, {}));
  for (const { edits } of pair) edits['protect'] = undefined;
  return `adds ${pair.map(({ step }) => step).join(' and ')}`;
}

/** The last step goes, and the one before it gets an `until`. So only the phases hold the prune. */
function stallRemoval({ playbook }: Editing): string | null {
  const [gate, last] = plainSteps(playbook).slice(-2);
  if (gate === undefined || last === undefined || !hasLabels(gate.kind)) return null;
  Object.assign(gate.edits, UNTIL);
  return `gives ${gate.step} an until, and removes ${takeOut(playbook, last)}`;
}

export function renewToken({ edits }: Resource, nextNumber: () => number): void {
  edits['input.runExecutionToken'] = `v${nextNumber()}`;
}

function newVersion(editing: Editing): string {
  const migrations = editing.playbook.resources.filter(({ kind }) => kind === MIGRATION);
  for (const migration of migrations) renewToken(migration, editing.nextNumber);
  return `writes a new version, with ${migrations.length} migrations: ${editEveryStep(editing) ?? 'no other edit'}`;
}

export const RELEASE_EDITS = {
  'add release': addRelease,
  'add until': addUntil,
  'add pair': addPair,
  'stall removal': stallRemoval,
  'new version': newVersion,
  'edit timeout': setting(({ kind, edits }) =>
    kind.showsState || edits['until'] !== undefined ? [['timeout', '1m', '10m', undefined]] : [],
  ),
};
