// An entry says what is wrong, and the plan's ending says what to do, once.

import { type Hint, hintText, sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, isError } from '../../../core/diagnostics.ts';
import { isHeldChange, type PlanStep } from '../../../core/documents/plan.ts';
import { isPolicyError } from '../../../core/policies/findings.ts';
import { isUrn } from '../../../core/steps/address.ts';
import type { PlainProtection, ShownHold } from '../../../core/steps/hold-reasons.ts';
import { withoutPositions } from '../../../core/value-paths.ts';
import { escapeText } from '../../text.ts';
import { hintSteps, type NextStep } from '../ending.ts';
import { titledDiagnostics, valuesOf } from '../place-names.ts';
import { namedDiagnostics } from '../resource-names.ts';
import type { Detail, Entry } from '../view.ts';
import { holdSentence } from './step.ts';
import { addressList, firstHolds } from './stopped-steps.ts';

/** More hints, or several with more characters, would push the summary off the screen. They stay beside their steps. */
const MOST = { hints: 3, characters: 800 };

const PROTECTED_FOR: Readonly<Record<PlainProtection['by'], string>> = {
  cloud: 'deletion protection',
  word: 'protect: true',
  data: 'holds data',
  kind: 'by default',
};

export interface ClosingAdvice {
  /** The steps without the advice that the ending has. */
  readonly steps: readonly PlanStep[];
  /** By address, for the steps whose protection is all that there is to tell. */
  readonly protections: ReadonlyMap<string, Pick<Entry, 'protectedFor' | 'alsoKeptBy'>>;
  readonly hints: readonly NextStep[];
  /** The names of the steps that those hints are for. */
  readonly hinted: ReadonlySet<string>;
}

export interface AdviceOptions extends Detail {
  /** The name by which people know a step. */
  labelOf(address: string): string;
}

/** Takes the hints of the blocked and held steps out of their entries. */
export function closingAdvice(shown: readonly PlanStep[], options: AdviceOptions): ClosingAdvice {
  const held = new Map(shown.filter(isHeldChange).map((step) => [step.address, step]));
  const roots = new Set(firstHolds([...held.values()]));
  const advised = shown
    .filter((step) => step.change === 'blocked' || (roots.has(step) && !hasPlainWay(step, held)))
    .flatMap((step) =>
      step.diagnostics.flatMap((one) => hintOf(step, one, options).map((hint) => ({ step, one, hint }))),
    );
  const hintAt = (urn?: string) => urn && advised.find(({ step }) => step.address === urn)?.hint;
  const shared = advised.map((item) => ({ ...item, hint: hintAt(item.one.inReport?.hintAt) || item.hint }));
  const groups = Map.groupBy(shared, ({ hint }) => hintText(hint));
  const isBrief = groups.size <= MOST.hints && [...groups.keys()].join('').length <= MOST.characters;
  const moved = groups.size === 1 || isBrief ? [...groups.values()] : [];
  const told = new Set(moved.flat().map(({ one }) => one));
  const steps = shown.map((step) => {
    if (!held.has(step.address) && step.change !== 'blocked') return step;
    const isPlain = hasPlainWay(step, held);
    const diagnostics = step.diagnostics.flatMap((one) => {
      if (!(told.has(one) || (isPlain && isOfProtection(one)))) return withoutRepeats(step, one);
      return one.hint === null ? [] : withoutRepeats(step, { ...one, hint: null });
    });
    const hasOwnWay = step.diagnostics.some((one) => told.has(one));
    return { ...step, diagnostics, hold: step.hold && hasOwnWay ? withoutWays(step.hold) : (step.hold ?? null) };
  });
  const hints = moved.flatMap((group) => {
    const names = addressList([...new Set(group.map(({ step }) => options.labelOf(step.address)))]);
    const hint = group[0]?.hint ?? '';
    const isNamed = shown.length === 1 || hintText(hint).startsWith(`${hintText(names)} is `);
    return hintSteps(isNamed ? sentence`hint: ${hint}` : sentence`${names}: hint: ${hint}`);
  });
  const hinted = new Set(moved.flat().map(({ step }) => options.labelOf(step.address)));
  return { steps, protections: new Map(steps.flatMap((step) => protectionCells(step, held))), hints, hinted };
}

type Held = ReadonlyMap<string, PlanStep>;

function withoutWays(hold: ShownHold): ShownHold {
  return { ...hold, remedy: undefined, ...(hold.reason === 'retained' && { hasLostStep: false }) };
}

/** `holdRemedies` has the whole way on for the step, or for the resource that keeps it. */
function hasPlainWay({ address, hold }: PlanStep, held: Held): boolean {
  if (hold?.reason !== 'retained' || hold.protection === undefined) return false;
  if (isUrn(address)) return hold.hasLostStep === true && hold.unprotect !== undefined;
  return (hold.unprotect ?? hold.remedy ?? held.get(hold.protection.alsoKeptBy ?? '')) !== undefined;
}

const isOfProtection = ({ code }: Diagnostic) => code === 'PROTECTED' || code === 'NOT_PRUNED';

/** The step's heading has the reason of its hold, and its diff has the path of its only nested field. */
function withoutRepeats(step: PlanStep, one: Diagnostic): Diagnostic {
  const { detail } = one;
  if (step.held !== null && hintText(detail).endsWith(`: ${hintText(holdSentence(step))}.`))
    return { ...one, detail: '' };
  const [only, ...others] = step.leaves ?? [];
  const path = others.length === 0 && only?.path.includes('[') ? withoutPositions(only.path) : undefined;
  const isOfField = path !== undefined && typeof detail === 'string' && detail.startsWith(`${path} `);
  return isOfField ? { ...one, detail: `This field${detail.slice(path.length)}` } : one;
}

/** The advice of a diagnostic that stops its step. A hint that points at the block of `unprotect` stays above that. */
function hintOf(step: PlanStep, one: Diagnostic, { names, places }: Detail): readonly Hint[] {
  const { hold, change, address } = step;
  const stops =
    change === 'blocked'
      ? isError(one) && !isPolicyError(one) && one.reason !== 'dependency'
      : isOfProtection(one) || one.code === 'IN_USE';
  if (!stops || (hold?.reason === 'retained' && hold.unprotect !== undefined)) return [];
  const named = namedDiagnostics(titledDiagnostics([one], places, valuesOf(step)), names, address);
  // The warning of a destroy has its remedy as its detail.
  return named.flatMap(({ hint, detail, code }) => {
    const way = hint ?? (code === 'PROTECTED' && hold?.remedy !== undefined ? detail : null);
    return way === null ? [] : [way];
  });
}

/** None if the step's entry has more to say than that its resource is protected. */
function protectionCells({ address, hold, diagnostics }: PlanStep, held: Held) {
  if (!held.has(address) || hold?.reason !== 'retained' || hold.protection === undefined) return [];
  if (diagnostics.some(({ detail, hint }) => detail !== '' || hint !== null)) return [];
  const { by, alsoKeptBy: keeper } = hold.protection;
  const alsoKeptBy = keeper === undefined ? undefined : escapeText(rootOf(keeper, held));
  return [[address, { protectedFor: PROTECTED_FOR[by], alsoKeptBy }] as const];
}

/** The step at which a chain of kept resources ends. */
function rootOf(address: string, held: Held, seen: readonly string[] = []): string {
  const hold = held.get(address)?.hold;
  const keeper = hold?.reason === 'retained' ? hold.keeper : undefined;
  const isLast = keeper === undefined || !held.has(keeper) || seen.includes(keeper);
  return isLast ? address : rootOf(keeper, held, [...seen, address]);
}
