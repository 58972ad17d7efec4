import type { Diagnostic } from '../../core/diagnostics.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import { omit } from '../../core/values/value.ts';
import { isOfField } from '../model/details.ts';
import type { StepEntry } from '../model/view.ts';
import { namingKeys } from '../model/words.ts';
import { isUnsafe } from '../text.ts';
import { detailKey } from './details.ts';
import { diagnosticKey } from './diagnostics.ts';

/** Instances of one loop that have the same change. */
export interface StepGroup {
  readonly steps: readonly StepEntry[];
  /** Keys of the details that all of them share. */
  readonly common: ReadonlySet<string>;
  /** Keys of the diagnostics that all of them share. */
  readonly commonDiagnostics: ReadonlySet<string>;
}

/** Groups the instances of loops, dependencies first. A loop is split only where it and another depend on each other. */
export function groupSteps(steps: readonly StepEntry[]): readonly StepGroup[] {
  const byAddress = new Map(steps.map((item) => [item.step.address, item]));
  const needs = ({ step }: StepEntry) =>
    step.depends_on.map((address) => byAddress.get(address)).filter((item) => item !== undefined);
  const loops = [...Map.groupBy(steps, loopKey).values()];
  const loopOf = new Map<StepEntry, StepEntry[]>();
  for (const loop of loops) for (const item of loop) loopOf.set(item, loop);
  const ordered = dependenciesFirst(loops, (loop) => loop.flatMap(needs).map((item) => loopOf.get(item) ?? loop));
  const groups: StepEntry[][] = [];
  let current: readonly StepEntry[] | undefined;
  for (const item of dependenciesFirst(ordered.flat(), needs)) {
    if (loopOf.get(item) !== current) groups.push([]);
    current = loopOf.get(item);
    groups.at(-1)?.push(item);
  }
  return groups.map((members) => ({
    steps: members,
    common: shared(members, (item) => item.details.map(detailKey)),
    commonDiagnostics: shared(members, (item) => item.step.diagnostics.map(diagnosticKey)),
  }));
}

function loopKey({ step, sign, act }: StepEntry): string {
  return JSON.stringify([
    step.address.startsWith(`${step.stack}:`) && step.stack,
    step.step,
    step.action,
    sign,
    act,
    step.held,
    step.source,
  ]);
}

/** Keeps the given order, but pulls each dependency in front of the first item that needs it. */
function dependenciesFirst<T>(items: readonly T[], needs: (item: T) => readonly T[]): readonly T[] {
  const seen = new Set<T>();
  const ordered: T[] = [];
  const visit = (item: T): void => {
    if (seen.has(item)) return;
    seen.add(item);
    needs(item).forEach(visit);
    ordered.push(item);
  };
  items.forEach(visit);
  return ordered;
}

/** The strings that every step has; none for a single step. */
function shared(steps: readonly StepEntry[], textsOf: (item: StepEntry) => readonly string[]): ReadonlySet<string> {
  const [first, ...others] = steps;
  const common = new Set(first === undefined || others.length === 0 ? [] : textsOf(first));
  for (const item of others) {
    if (common.size === 0) break;
    const own = new Set(textsOf(item));
    for (const text of common) if (!own.has(text)) common.delete(text);
  }
  return common;
}

/** A step's diagnostics, without those that its whole group shares. */
export function ownDiagnostics(group: StepGroup, { step }: StepEntry): readonly Diagnostic[] {
  return step.diagnostics.filter((item) => !group.commonDiagnostics.has(diagnosticKey(item)));
}

/** The plan lists this many steps that are alike before it counts the rest. */
const LISTED = 25;
const FOLDABLE: ReadonlySet<string> = new Set(['create', 'none', 'unknown', 'skipped', 'blocked']);

/** Leaves a step out only when listed steps of its group differ from it in nothing but their names and files. */
export function listedSteps(group: StepGroup, verbose: boolean): readonly StepEntry[] {
  if (verbose) return group.steps;
  if (group.steps.every(isUpload)) return listedUploads(group.steps);
  if (group.steps.length <= LISTED) return group.steps;
  const [first, ...others] = group.steps.slice(0, LISTED).map(likeness);
  if (first === null || others.some((other) => other !== first)) return group.steps;
  return group.steps.filter((item, index) => index < LISTED || likeness(item) !== first);
}

const LISTED_UPLOADS = 5;

function isUpload({ step: { input, desired, action } }: StepEntry): boolean {
  return action.endsWith('.ensure') && typeof input['file'] === 'string' && desired?.['content'] !== undefined;
}

/** The first few, and each later one that differs from those before it in more than its name and its content. */
function listedUploads(steps: readonly StepEntry[]): readonly StepEntry[] {
  // The line that counts a single step might as well name it.
  if (steps.length <= LISTED_UPLOADS + 1) return steps;
  const seen = new Set<string>();
  const listed = steps.filter(({ step, sequel }, index) => {
    const fields = [step.desired ?? {}, step.diff].map((values) => omit<unknown>(values, ['name', 'content']));
    // The full name starts with the collection and the id of the object's container.
    const container = String(step.desired?.['name']).split('/', 2);
    const remarks = [step.record, step.drift, step.preflight, step.diagnostics.map(remarkKey), sequel];
    const key = JSON.stringify([container, fields, step.stack, remarks]);
    const isNew = !seen.has(key);
    seen.add(key);
    return index < LISTED_UPLOADS || isNew || isUnsafe(step.address);
  });
  // The checksums of a few files among many tell a reader nothing.
  return listed.map((item) => ({
    ...item,
    details: item.details.filter((one) => !isOfField(one) || !isAtOrBelow(one.path ?? '', 'content')),
  }));
}

function remarkKey(item: Diagnostic): string {
  return item.severity === 'note' ? item.code : diagnosticKey(item);
}

/** Everything about a step but its name. Null for grants, services and links, which have no name of their own. */
function likeness({ step, details, sequel }: StepEntry): string | null {
  if (!FOLDABLE.has(step.change) || !step.action.endsWith('.ensure') || isUnsafe(step.address)) return null;
  const { idKeys, nameKeys } = namingKeys(step);
  const names = [...idKeys, ...nameKeys];
  // A name with a slash also says where the resource is.
  const fields = Object.entries(step.desired ?? step.input).filter(
    ([field, value]) => !names.includes(field) || String(value).includes('/'),
  );
  const diagnostics = step.diagnostics.map(remarkKey);
  return JSON.stringify([fields, step.stack, details, diagnostics, sequel]);
}
