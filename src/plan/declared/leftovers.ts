// A playbook that prunes by default deletes only what has left it since its last apply. Anything else that it no longer
// declares is a leftover: somebody may have left it on purpose, so it is held until they decide.

import { hasPendingWrite } from '../../core/documents/plan.ts';
import { claimsOn, type Owned, type OwnershipModel } from '../../core/log/fold.ts';
import { type LeftoversRow, leftoversOf, type StackRow } from '../../core/log/stack-rows.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import { type Playbook, playbooksIn } from '../../core/steps/step.ts';
import { jsonEquals, once } from '../../core/values/value.ts';
import type { Planning } from '../context.ts';
import { listedInUnprotect } from '../deletion/unprotect-entries.ts';
import type { EnginePorts } from '../engine-ports.ts';
import { ownEntry } from '../facts/log-entries.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';
import type { GivenPlaybooks } from './in-own-stack.ts';
import { mayBeOf, stacksOfPlaybooks } from './in-playbook.ts';
import { defaultFor, isPruning, playbookOf, recordedBy, type Undeclared } from './undeclared-resources.ts';

/** The playbooks that a plan would be given, and the log. */
interface PlainPlan extends Pick<Planning, 'stackRows'>, Pick<GivenPlaybooks, 'playbooks' | 'options'> {
  readonly ports: Pick<EnginePorts, 'otherPlaybooks'>;
  readonly model: OwnershipModel;
  /** Those of another playbook of the stack, which does not load. */
  readonly errors?: Undeclared['errors'];
}

/** Without a row, nothing tells what an earlier release or `exec` has left, so every resource is a leftover. */
function isLeftover(rows: readonly StackRow[], owned: Owned, { name }: Playbook): boolean {
  return owned.isAdoption === true || (leftoversOf(rows, owned.stack, name)?.has(owned.urn) ?? true);
}

/** Returns a function that says why the default does not prune an undeclared resource of a playbook. Else null. */
function holdsOfDefault({ ports, model, stackRows, playbooks, options, errors = [] }: PlainPlan) {
  const isGiven = recordedBy(playbooks, options);
  const unseenPlaybook = once((stack: string) => {
    if (ports.otherPlaybooks?.knowsPlaybooksOf(stack)) return undefined;
    const claims = [...model.owned.values()].flatMap(claimsOn);
    return claims.find((claim) => claim.stack === stack && !isGiven(claim))?.playbook;
  });
  return (owned: Owned, playbook: Playbook): Phrase | null => {
    if (playbook.byDefault === undefined) return null;
    if (playbook.byDefault === 'holds') return phrase('not_enforcing');
    if (errors.length > 0) return phrase('broken_playbook');
    const unseen = unseenPlaybook(owned.stack);
    if (unseen != null) return phrase('unseen_playbook', unseen);
    return isLeftover(stackRows, owned, playbook) ? phrase('leftover') : null;
  };
}

/** By URN: why the resources stay whose prune neither a flag nor a key has asked for. */
export function heldByDefault(context: Planning, { selected, errors }: Undeclared): ReadonlyMap<string, Phrase> {
  const { prepared, ownership, stackRows, ports } = context;
  const { playbook, options } = prepared;
  const whyHeld = holdsOfDefault({ ports, model: ownership.model, stackRows, playbooks: [playbook], options, errors });
  const isListed = listedInUnprotect(context);
  const holds = selected.flatMap((owned) => {
    const why = defaultFor(prepared, owned) && whyHeld(owned, playbookOf(prepared, owned));
    return why == null || (why.key === 'leftover' && isListed(owned)) ? [] : [[owned.urn, why] as const];
  });
  return new Map(holds);
}

/** For a report: whether a plan of the playbooks needs no `--prune` for these undeclared resources. */
export function prunesWithoutFlag(plan: PlainPlan, undeclared: readonly Owned[]): boolean {
  const [parts, whyHeld] = [plan.playbooks.flatMap(playbooksIn), holdsOfDefault(plan)];
  return undeclared.every((owned) => {
    const playbook = parts.find((part) => part.name === owned.playbook && mayBeOf(part, owned.stack)) ?? parts[0];
    return playbook?.prune === true && whyHeld(owned, playbook) === null;
  });
}

/** A row for each `infra/v1` playbook and stack of the run that has none yet, or whose leftovers change. */
export function leftoversRows(context: Planning, undeclared: readonly Owned[], runs: readonly StepRun[]) {
  const { prepared, ownership, stackRows } = context;
  if (!isConverging(prepared)) return [];
  const ensured = runs.flatMap((run) => (run.kind === 'ensure' ? { run, owned: ownEntry(run) } : []));
  const reported = ensured.flatMap(({ run, owned }) => (run.item.reconcile === 'report' ? (owned ?? []) : []));
  const enforced = ensured.flatMap(({ run, owned }) => (run.item.reconcile === 'enforce' ? [run.urn, owned?.urn] : []));
  const pruned = runs.flatMap((run) => (run.item.isPruned && hasPendingWrite(run) ? run.address : []));
  const ended = new Set([...enforced, ...pruned]);
  const rowOf = (playbook: Playbook, stack: string): readonly LeftoversRow[] => {
    const logged = leftoversOf(stackRows, stack, playbook.name);
    const isOwn = (owned: Owned) => owned.stack === stack && playbookOf(prepared, owned) === playbook;
    const left = undeclared.filter((owned) => logged === undefined || !isPruning(prepared, owned));
    const earlier = [...(logged ?? [])].filter((urn) => ownership.entryOf(urn, stack)?.stack === stack);
    const all = new Set([...earlier, ...[...left, ...reported].filter(isOwn).map(({ urn }) => urn)]);
    const urns = [...all.difference(ended)].sort();
    const isLogged = logged !== undefined && jsonEquals(urns, [...logged]);
    return isLogged ? [] : [{ type: 'stack.leftovers', stack, playbook: playbook.name, urns }];
  };
  return playbooksIn(prepared.playbook)
    .filter(({ isOwnSyntax }) => isOwnSyntax)
    .flatMap((part) => [...stacksOfPlaybooks([part], prepared.options)].flatMap((stack) => rowOf(part, stack)));
}
