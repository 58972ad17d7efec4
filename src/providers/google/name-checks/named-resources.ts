// The resources that a step's write names anew: in the fields of the table of references, and as its parent.

import type { NamingStep } from '../../../core/steps/name-checks.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { scalarTextsIn } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { isUnknown, objectOf, once, textAt } from '../../../core/values/value.ts';
import { actionNamed, GENERIC_KINDS, RULE_BOOK } from '../actions.ts';
import { withProject } from '../generic/input/shorten-references.ts';
import { meaningOfId } from '../generic/model/reference-forms.ts';
import { isPath, type Referring, referringValues } from '../generic/model/references.ts';
import { splitFullName } from '../iam/requests.ts';
import { mayBeSame, relativeName } from '../tables/names.ts';
import type { DeclaredNames } from './declared-resources.ts';

export interface NamedResource {
  readonly kind: string;
  readonly name: string;
}

/** The name that gives a step's project and place; '' while it is unknown. */
export function ownNameOf({ desired, spec }: NamingStep): string {
  if (spec.generic !== undefined) return textAt(desired, 'name') || textAt(desired, 'parent');
  return actionNamed(spec.name)?.resource?.order.parent?.(desired) ?? '';
}

/** The references that the write adds or changes. */
export function newReferences(step: NamingStep): readonly Referring[] {
  const { spec, desired, live, write } = step;
  const { references } = RULE_BOOK.ofKind(spec.resourceType);
  const all = referringValues(references, desired).filter(({ value }) => !isHidden(value));
  if (write === 'create' || live === null || all.length === 0) return all;
  const own = ownNameOf(step);
  const { leaves, diff } = live.change;
  const sent = new Set(leaves.flatMap((leaf) => scalarTextsIn(leaf.desired)).map(lastId));
  const before = referringValues(references, objectOf(live.resource)).flatMap((one) => namesIn(one, own));
  return all.filter((one) => {
    if (!((one.path[0] ?? '') in diff)) return false;
    const isLive = namesIn(one, own).some((name) => before.some((old) => mayBeSame(name, old)));
    return isUnknown(one.value) || (sent.has(lastId(String(one.value))) && !isLive);
  });
}

/** The relative names that a value may stand for, in the resource `own`. */
export function namesIn(referring: Referring, own: string): readonly string[] {
  const { value, reference } = referring;
  if (typeof value !== 'string') return [];
  if (reference.nameIn !== undefined) {
    const name = reference.nameIn(value, own);
    return name === null ? [] : [name];
  }
  const meaning = meaningOfId(referring, own);
  if (meaning !== null) return [meaning];
  if (value.startsWith('projects/')) return [value];
  // An internal range's link starts with a bare host.
  const name = relativeName(value).replace(/^\w+\.googleapis\.com\//, '');
  if (isPath(name) || name.startsWith('b/')) return [withProject(name, own)];
  return reference.bareId === 'sent' || reference.takes
    ? RULE_BOOK.spelledNames.in({ value }, own).map(relativeName)
    : [];
}

/** Whether a 404 for such a name means that somebody has yet to create the resource. */
export function canBeMissing({ kind, name }: NamedResource): boolean {
  const api = GENERIC_KINDS.named(kind)?.api;
  const collection = api?.byName(name, '', false);
  const isBuiltIn = api?.rules.naming.singleton?.(name) === true || name.split('/').includes('-');
  return collection?.get !== undefined && collection.create !== undefined && !isBuiltIn;
}

/** The kinds that hold this one, the innermost first. */
const holdersOf = once((kind): readonly string[] => {
  const outer = kind.replace(/\.?\w+$/, '');
  return outer.includes('.') ? [outer, ...holdersOf(outer)] : [];
});

/** The resource that a new one is created in. */
export function parentOf(step: NamingStep): NamedResource | undefined {
  const holders = holdersOf(step.spec.resourceType);
  if (holders.length === 0 || step.live !== null || step.lacksHolder) return undefined;
  const segments = ownNameOf(step).split('/');
  for (const kind of holders) {
    const lengths = lengthsOf(kind).filter((length) => length <= segments.length);
    const found = lengths.map((length) => ({ kind, name: segments.slice(0, length).join('/') })).find(canBeMissing);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * The resource of a new grant, if its name is near a declared one. The read of its policy finds any other missing one,
 * but is not sent in a new project.
 */
export function misspeltHolder(
  { desired, live, lacksHolder }: NamingStep,
  declared: DeclaredNames,
): NamedResource | undefined {
  const holder = live === null && !lacksHolder ? splitFullName(textAt(desired, 'resource')) : null;
  if (holder === null) return undefined;
  const { service, name } = holder;
  const kind = declared.kindBeside(service, name);
  if (kind === undefined || declared.covers(kind, name)) return undefined;
  return declared.suggestionFor(kind)(name)?.isNear ? { kind, name } : undefined;
}

/** The numbers of segments that the names of a kind can have. */
const lengthsOf = once((kind) => [
  ...new Set(
    GENERIC_KINDS.named(kind)
      ?.api.collections()
      .map(({ pattern }) => pattern.split('/').length),
  ),
]);
