/// <reference types="vite/types/importMeta.d.ts" />

// Checks the names and values in a plan's writes. It sends no request: the engine decides what is read.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { Day } from '../../../core/expiry.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import type { NameFindings, NamingStep, UndeclaredReference } from '../../../core/steps/name-checks.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { type Keys, memberAt } from '../../../core/value-paths.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { suggestionHint } from '../../kit/nearest-declared.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { PlanWarnings } from '../definition/plan-warnings.ts';
import { isPath, type Reference, type Referring } from '../generic/model/references.ts';
import { uncreatedAgents } from '../services/serviceusage/uncreated-agents.ts';
import { parentNameOf } from '../tables/names.ts';
import { beyondLimits } from './beyond-limits.ts';
import { DeclaredNames, nameOf, shortNameOf } from './declared-resources.ts';
import { hintIfApart, misfitOf, outsideRegion } from './misplaced-values.ts';
import { misspeltPermissions } from './misspelt-permissions.ts';
import {
  canBeMissing,
  misspeltHolder,
  type NamedResource,
  namesIn,
  newReferences,
  ownNameOf,
  parentOf,
} from './named-resources.ts';
import { clashesOf } from './refused-combinations.ts';

const SERVICES: { planWarnings: PlanWarnings }[] = Object.values(
  import.meta.glob('../services/*/plan-warnings.ts', { eager: true }),
);

interface Named extends NamedResource {
  /** The input that names it. */
  readonly path: Keys;
  readonly reference?: Reference;
}

export async function checkNames(steps: readonly NamingStep[], today: Day): Promise<NameFindings> {
  const declared = new DeclaredNames(steps);
  const warnings: Diagnostic[] = await misspeltPermissions(steps);
  warnings.push(...SERVICES.flatMap(({ planWarnings }) => planWarnings(steps, declared, today)));
  const undeclared: UndeclaredReference[] = [...uncreatedAgents(steps)];
  for (const step of steps) {
    if (step.write === null) continue;
    const warn = (problem: InputProblem | null) => problem && warnings.push(stepDiagnostic(step.step, problem));
    warn(outsideRegion(step));
    beyondLimits(step).forEach(warn);
    const clashes = clashesOf(step, declared);
    warnings.push(...clashes.warnings);
    undeclared.push(...clashes.undeclared);
    const named = undeclaredParent(step, declared);
    for (const referring of newReferences(step)) {
      const misfit = misfitOf(step, referring, declared);
      if (misfit === null) named.push(...undeclaredIn(step, referring, declared));
      else warn(misfit);
    }
    for (const one of named) undeclared.push(asReference(step, one, declared));
  }
  return { warnings, undeclared };
}

function undeclaredParent(step: NamingStep, declared: DeclaredNames): Named[] {
  const parent = parentOf(step) ?? (step.spec.isGrant ? misspeltHolder(step, declared) : undefined);
  if (parent === undefined || declared.covers(parent.kind, parent.name)) return [];
  const { input } = step.step;
  const isParent = (key: string) => key !== 'name' && shortNameOf(String(input[key])) === shortNameOf(parent.name);
  return [{ ...parent, path: [Object.keys(input).find(isParent) ?? 'name'] }];
}

function undeclaredIn(step: NamingStep, referring: Referring, declared: DeclaredNames): readonly Named[] {
  const { path, reference } = referring;
  const names = namesIn(referring, ownNameOf(step)).filter(
    (name) => !(reference.takesOthers && declared.isStrangers(name)),
  );
  const kinds = reference.to.filter((target) => !target.includes('/'));
  const candidates = names.flatMap((name) => kinds.map((kind) => ({ kind, name, path, reference })));
  if (candidates.some(({ kind, name }) => declared.covers(kind, name))) return [];
  return candidates.filter(canBeMissing).slice(0, 1);
}

/** The name `right` in the form in which the step wrote the name `wrong`, since the field may take no other. */
function spelledLike(written: string, wrong: string, right: string): string {
  const swapped = (old: string, next: string) => {
    const at = `${written}/`.lastIndexOf(`${old}/`);
    return at < 0 ? null : written.slice(0, at) + next + written.slice(at + old.length);
  };
  const isSameForm = parentNameOf(right) === parentNameOf(wrong) || written.startsWith('serviceAccount:');
  const respelled = swapped(wrong, right) ?? (isSameForm ? swapped(lastId(wrong), lastId(right)) : null);
  if (respelled !== null) return respelled;
  return lastId(right).includes('@') && !isPath(written) ? lastId(right) : right;
}

function asReference(
  referrer: NamingStep,
  { kind, name, path, reference }: Named,
  declared: DeclaredNames,
): UndeclaredReference {
  const { step } = referrer;
  const written = memberAt(step.input, path);
  const isShort = typeof written === 'string' && !isPath(written) && !/^(?:\w+:|organizations\/)/.test(written);
  const called = isShort ? declared.stepCalled(kind, name) : undefined;
  const suggestion = () => {
    const found = called === undefined ? declared.suggestionFor(kind)(name) : { meant: called, isNear: true };
    // A replica's name is like its primary's.
    return found?.meant === referrer ? null : found;
  };
  const inWords = (meant: NamingStep) => {
    const right = typeof written === 'string' ? spelledLike(written, name, nameOf(meant)) : nameOf(meant);
    return `"${right}", which step "${meant.step.address}" declares`;
  };
  const hint = () => {
    const found = suggestion();
    return (
      (reference && found?.isNear && hintIfApart(referrer, reference, found.meant)) || suggestionHint(found, inWords)
    );
  };
  return {
    address: step.address,
    resourceType: kind,
    name,
    urn: GENERIC_KINDS.named(kind)?.urn({ name }) ?? '',
    place: name.split('/', 2).join('/'),
    isStepName: called !== undefined && called !== referrer,
    isNear: () => suggestion()?.isNear === true,
    warning: (knowledge) => {
      const which = knowledge === 'missing' ? 'does not exist and has no step' : 'no step declares';
      const isMixedUp = called !== undefined && shortNameOf(nameOf(called)) !== shortNameOf(name);
      const why = isMixedUp ? " A short name is a resource's name, and not a step's." : '';
      const detail = `"${path.join('.')}" means ${name}, which ${which}.${why}`;
      return stepDiagnostic(step, { code: 'REFERENCE_NOT_FOUND', path, detail, hint: hint() });
    },
  };
}
