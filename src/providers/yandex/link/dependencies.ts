import type { Diagnostic } from '../../../core/diagnostics.ts';
import { didYouMean } from '../../../core/nearest.ts';
import type { InputProblem } from '../../../core/resource.ts';
import type { Step } from '../../../core/step.ts';
import { isMap, listAt, textAt } from '../../../core/value.ts';
import { type InputPath, problem } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { type KindDefinition, withArticle } from '../kind.ts';
import { KINDS, kindOf } from '../kinds.ts';
import type { Draft } from './drafts.ts';

/** Fills `needs` and `peers` of each draft, and checks the linked steps against each other. */
export function bindDependencies(drafts: readonly Draft[], steps: readonly Step[]): readonly Diagnostic[] {
  const byAddress = new Map(drafts.map((draft) => [draft.step.address, draft]));
  const addresses = new Set(steps.map(({ address }) => address));
  const diagnostics: Diagnostic[] = [];
  const ensures = drafts.filter(({ action }) => action.verb === 'ensure');
  for (const draft of ensures) {
    for (const named of namedSteps(draft)) {
      const target = byAddress.get(`${draft.step.playbook}/${named.address}`) ?? byAddress.get(named.address);
      const wrong = target === undefined ? unknownStep(named, addresses) : mismatch(draft, named, target);
      if (wrong !== null) diagnostics.push(stepDiagnostic(draft.step, wrong));
      if (wrong !== null || target === undefined) continue;
      if (named.field !== null) draft.needs.set(named.field, target);
      else if (target !== draft) draft.peers.push(target);
    }
  }
  const ofKinds = KINDS.flatMap(
    (kind) => kind.checkLinks?.(ensures.filter(({ action }) => action.definition === kind)) ?? [],
  );
  return [...diagnostics, ...ofKinds];
}

interface NamedStep {
  readonly address: string;
  readonly path: InputPath;
  readonly kind: KindDefinition;
  /** Null for a peer. */
  readonly field: string | null;
}

function namedSteps({ step, action, values }: Draft): readonly NamedStep[] {
  const definition = kindOf(action.spec.resourceType);
  const named: NamedStep[] = definition.dependencies.map(({ input, kind, field }) => ({
    address: textAt(values, input),
    path: [input],
    kind,
    field,
  }));
  if (definition.peers !== undefined) {
    const { list, input } = definition.peers;
    // The written list, because `values` has it sorted.
    for (const [index, item] of listAt(step.input, list).filter(isMap).entries())
      named.push({
        address: String(item[input] ?? ''),
        path: [list, String(index), input],
        kind: definition,
        field: null,
      });
  }
  return named.filter(({ address }) => address !== '');
}

/** Null where the step exists but is invalid: it has its own diagnostics. */
function unknownStep({ address, path, kind }: NamedStep, known: ReadonlySet<string>): InputProblem | null {
  if (known.has(address)) return null;
  const looped = [...known].filter((other) => other.startsWith(`${address}[`) || other.endsWith(`/${address}`));
  const hint = looped.length > 0 ? `Say which one: ${looped.slice(0, 8).join(', ')}.` : didYouMean(address, known);
  const detail = `${path.at(-1)} must name the step that ensures the ${kind.noun}; there is no step ${JSON.stringify(address.slice(0, 80))} of this provider.`;
  return problem(path, detail, 'UNKNOWN_STEP', hint ?? undefined);
}

const SHARED = [
  ['folderId', 'folder'],
  ['project', 'project'],
  ['stack', 'stack'],
  ['owner', 'owner'],
] as const;

function mismatch(draft: Draft, { address, path, kind }: NamedStep, target: Draft): InputProblem | null {
  const { verb, definition, spec } = target.action;
  if (verb !== 'ensure' || definition !== kind)
    return problem(
      path,
      `${path.at(-1)} must name a step that ensures ${withArticle(kind)}; ${address} is ${spec.name}.`,
    );
  for (const [key, noun] of SHARED) {
    const [own, other] = [draft.owner?.[key], target.owner?.[key]];
    if (own !== other) return problem(path, `${address} belongs to another ${noun}: ${other}, not ${own}.`);
  }
  const [own, other] = [textAt(draft.values, 'zone_id'), textAt(target.values, 'zone_id')];
  if (own === '' || other === '' || own === other) return null;
  return problem(path, `The ${draft.action.definition?.noun} is in ${own}, but ${address} is in ${other}.`);
}

function rankOf({ action }: Draft): number {
  return action.definition?.deleteOrder ?? 0;
}

/** The deletions that run first, and those of them whose kind can use this resource. */
export interface DeleteOrder {
  readonly after: readonly string[];
  readonly mayUse: readonly string[];
}

/** Orders the deletions of one stack and folder by kind, unless the playbook orders them otherwise. */
export function deleteOrder(drafts: readonly Draft[]): ReadonlyMap<string, DeleteOrder> {
  const deletes = drafts.filter(({ action }) => action.verb === 'delete');
  const written = new Map(deletes.map(({ step }) => [step.address, step.dependsOn]));
  return new Map(
    deletes.map((draft) => {
      const { address } = draft.step;
      const first = deletes.filter(
        (other) =>
          rankOf(other) < rankOf(draft) && scopeOf(other) === scopeOf(draft) && !waitsFor(other, address, written),
      );
      return [address, { after: first.map(addressOf), mayUse: first.filter(isUserOf(draft)).map(addressOf) }];
    }),
  );
}

function addressOf({ step }: Draft): string {
  return step.address;
}

function isUserOf({ action: { definition } }: Draft): (other: Draft) => boolean {
  return ({ action }) => action.definition?.dependencies.some(({ kind }) => kind === definition) ?? false;
}

function scopeOf({ owner }: Draft): string {
  return owner === null ? '' : `${owner.folderId}/${owner.project}/${owner.stack}`;
}

/** Whether the playbook's own order already has `draft` after `address`. */
function waitsFor({ step }: Draft, address: string, written: ReadonlyMap<string, readonly string[]>): boolean {
  const seen = new Set<string>();
  const open = [...step.dependsOn];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (next === address) return true;
    if (seen.has(next)) continue;
    seen.add(next);
    open.push(...(written.get(next) ?? []));
  }
  return false;
}

/** A read runs after the earlier steps that write its kind. */
export function readOrder(draft: Draft, drafts: readonly Draft[]): readonly string[] {
  if (draft.action.spec.kind !== 'read') return [];
  const { definition } = draft.action;
  return drafts
    .filter(
      (other) =>
        other.step.index < draft.step.index &&
        other.action.spec.kind !== 'read' &&
        other.settings.folderId === draft.settings.folderId &&
        (definition === null || other.action.definition === definition),
    )
    .map(({ step }) => step.address);
}
