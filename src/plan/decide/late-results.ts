// Which results a plan knows before their step is written, and which values may wait for the others.
import { differencesOf } from '../../core/changes/differences.ts';
import { type Diagnostic, diagnostic, throwErrors } from '../../core/diagnostics.ts';
import { memberAt } from '../../core/paths.ts';
import {
  display,
  displayObject,
  isKnown,
  isUnknown,
  type Json,
  jsonEquals,
  type Reference,
  referencesIn,
  referenceText,
  undecidedIn,
  unknownsIn,
  type ValueObject,
} from '../../core/values/value.ts';
import { lateWarnings } from '../../playbook/render/deferring.ts';
import { withDroppedLabels } from '../facts/step-facts.ts';
import type { PreparedStep } from '../prepare/link.ts';
import { positionOf, type Results, resolveReferences } from '../prepare/references.ts';
import type { DecidedStep, DeclaredStep, StepRun } from '../step-run.ts';

/** Gives the live value of each result that the step's update can't change. */
export function stableResults({ live, diff, desired, item: { spec } }: DecidedStep) {
  const changed = differencesOf({ diff, leaves: live?.change.leaves }).map(({ path }) => path.replace(/\[.*/, ''));
  const isTouched = (path: string) => changed.some((one) => isWithin(one, path) || isWithin(path, one));
  const declared = displayObject(desired);
  return (keys: readonly string[]): Json | undefined => {
    const value = keys.length === 0 ? undefined : memberAt(live?.resource ?? null, keys);
    if (value === undefined) return undefined;
    const path = keys.join('.');
    const [, causes] = Object.entries(spec.stableResults ?? {}).find(([stable]) => isWithin(path, stable)) ?? [];
    if (causes !== undefined) return causes.some(isTouched) ? undefined : value;
    // An update of a list may move its elements, and a map may hold members that the cloud sets.
    const mayMove = keys.some((key) => /^\d+$/.test(key)) && isTouched(path);
    const isAsDeclared = !mayMove && jsonEquals(value, memberAt(declared, keys));
    const isFixed = typeof value !== 'object' && spec.generic?.isFixed?.(keys) === true;
    return isAsDeclared || (isFixed && !isTouched(path)) ? value : undefined;
  };
}

function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(`${outer}.`);
}

/**
 * A plan must say which resource a step means. So an expression in the identity can't wait for the apply, unless the
 * provider says so. `isLate` is false for a result that a plan with credentials would know.
 */
export function refuseLateIdentity(run: DeclaredStep, isLate: (ref: Reference) => boolean): void {
  const { catalogue, declaration, step } = run.item;
  if (run.kind === 'read' || isKnown(run.desired) || run.urn !== null) return;
  const shown = displayObject(run.desired);
  const errors = Object.entries(run.desired).flatMap(([field, value]) => {
    const late = referencesIn(value).filter(isLate);
    if (late.length === 0 || catalogue.urnOf(declaration, { ...shown, [field]: value }) !== null) return [];
    const mayWait = catalogue.mayWait?.(declaration, field, value) ?? undecidedIn(value).length === 0;
    if (mayWait) return [];
    const sources = [...new Set(late.map(referenceText))].join(', ');
    const detail = `"${field}" identifies the resource, so the plan must know it. It waits for ${sources}.`;
    const hint = `take the value from workload, or apply ${late[0]?.address} first with --target`;
    const [written] = unknownsIn(step.input).filter(({ unknown }) => unknown.refs.some((ref) => late.includes(ref)));
    const source = positionOf(step, `input.${field in step.input ? field : (written?.path ?? field)}`);
    return diagnostic('TEMPLATE_DECIDES', detail, { hint, source });
  });
  throwErrors(errors);
}

/** Why a stand-in is not planned. */
export function unreadIdentity({ awaitedReads = [] }: PreparedStep): Diagnostic {
  const detail = `The plan must know which resource this step means, but ${awaitedReads.join(', ')} can't be read yet.`;
  return diagnostic('TEMPLATE_DECIDES', detail, { hint: `apply ${awaitedReads[0]} first with --target` });
}

/** A read that was made before the plan is made again in its turn, after the writes that it depends on. */
export function changedEarlyRead({ step }: PreparedStep, results: Results): Diagnostic | null {
  if (step.earlyReads === undefined) return null;
  const { addresses, written, answered } = step.earlyReads;
  // A destroy runs no read step.
  if (!addresses.every((address) => results(address)?.complete)) return null;
  const now = resolveReferences(step, written, (address) =>
    addresses.includes(address) ? results(address) : undefined,
  );
  if (jsonEquals(display(now), display(answered))) return null;
  const detail = `${addresses.join(', ')} now answers another value than the plan had. The resource was not touched.`;
  return diagnostic('STALE', detail, { hint: 'Plan again and review what changed.' });
}

/** An expression can warn, as of a misspelt attribute, only once it has its results. That may be during the apply. */
export function noteLateWarnings(run: StepRun): void {
  for (const warning of lateWarnings(run.item.declaration.desired))
    if (!run.diagnostics.some(({ detail }) => detail === warning.detail)) run.note(warning);
}

/** Where the labels are a result as a whole, only `desired` tells which of the applied ones have left. */
export function dropLateLabels(run: StepRun, desired: ValueObject): void {
  const { item, ownership } = run;
  if (!isUnknown(item.declaration.desired['labels']) || item.reconcile === 'adopt') return;
  const { fields } = withDroppedLabels({ ownership, item: { ...item, declaration: { ...item.declaration, desired } } });
  run.item = { ...item, declaration: { ...item.declaration, fields } };
}
