// Ranges and members are compared in clear, also where a state marks them. The stored ones are among the state's
// secrets. The live ones are hidden here, after they have been judged.
import type { DriftEntry, DriftReport, UncoveredGrant } from '../../../core/documents/reports.ts';
import { memberAt, textsIn } from '../../../core/value-paths.ts';
import { parseCidr } from '../../../core/values/cidr.ts';
import { OTHER_SECRET, REDACTED } from '../../../core/values/redaction-marks.ts';
import type { Json } from '../../../core/values/value.ts';
import { withoutCopies } from '../../watching/state-secrets.ts';
import { entryWithoutCopies } from '../shown-entry.ts';

type Hide = (text: string) => string;

const MEMBER = /\b(?:user|group|serviceAccount|domain|principal(?:Set)?):[^\s"'\],]+/g;
const ADDRESS = /(?:\b\d+(?:\.\d+){3}|(?<!\w)[\da-f]*(?::[\da-f]*){2,7})(?:\/\d+)?/gi;
/** Everybody, or half of everybody. That is no secret, and a change to it must be news. */
const PUBLIC = /^(0\.0\.0\.0|::)\/[01]$|^(128\.0\.0\.0|8000::)\/1$/;
const LISTS_OF_MEMBERS = ['members', 'policy_data'];

function replaceAccess(text: string, hide: Hide): string {
  const isAddress = (found: string) => parseCidr(found.includes('/') ? found : `${found}/32`) !== null;
  return text.replace(MEMBER, hide).replace(ADDRESS, (found) => (isAddress(found) ? hide(found) : found));
}

/** Hidden values are numbered, so that a further one is news. */
const markAt = (at: number) => (at === 0 ? OTHER_SECRET : `${REDACTED} (${at + 1})`);

/** Whether the mask marks a range, a member, or an empty list, which may gain one. */
export function marksAccess(value: Json | undefined, mask: Json, name = ''): boolean {
  if (Array.isArray(value) && value.length === 0) return mask === true || Array.isArray(mask);
  if (mask !== true)
    return Object.entries(mask ?? {}).some(([key, inner]) =>
      marksAccess(memberAt(value, [key]), inner, Array.isArray(value) ? name : key),
    );
  const hasAccess = (text: string) => replaceAccess(text, () => '') !== text;
  return LISTS_OF_MEMBERS.includes(name) || textsIn(value ?? null).some(hasAccess);
}

/** Hides the live ranges and members of the resources and grants for whose URN `isMarked` holds: see `marksAccess`. */
export function withoutLiveAccess(report: DriftReport, isMarked: (urn: string) => boolean): DriftReport {
  const { resources, grants, violations, sighted, notUndone } = report;
  const hiders = new Map([
    ...resources.filter(({ urn }) => isMarked(urn)).map((entry) => [entry.urn, hiderOfEntry(entry)] as const),
    ...hidersOfMembers(grants?.filter(({ urn, isPublic }) => !isPublic && isMarked(urn)) ?? []),
  ]);
  if (hiders.size === 0) return report;
  const shown = <Item>(item: Item, urn: string): Item => {
    const hide = hiders.get(urn);
    return hide ? (withoutCopies(item as Json, hide) as Item) : item;
  };
  return {
    ...report,
    resources: resources.map((entry) => shownWith(hiders.get(entry.urn), entry)),
    grants: grants?.map((one) => ({ ...one, urn: shown(one.urn, one.urn), member: shown(one.member, one.urn) })),
    violations: violations?.map((one) => shown(one, one.urn)),
    notUndone: notUndone?.map((one) => ({ ...one, name: shown(one.name, one.urn ?? '') })),
    sighted: sighted?.map((name) => shown(name, name)),
  };
}

/** Returns a function that hides the entry's live ranges and members. A stored one is unmarked, or hidden already. */
function hiderOfEntry({ urn, desired }: DriftEntry): Hide {
  const stored = new Set(textsIn(desired));
  const marks = new Map<string, string>();
  const hide = (found: string) => {
    if (stored.has(found) || PUBLIC.test(found)) return found;
    return marks.getOrInsertComputed(found, () => markAt(marks.size));
  };
  return (text) => (text === urn ? text : replaceAccess(text, hide));
}

function hidersOfMembers(grants: readonly UncoveredGrant[]): readonly (readonly [string, Hide])[] {
  const byRole = Map.groupBy(grants, ({ resource, role, condition }) => JSON.stringify([resource, role, condition]));
  return [...byRole.values()].flatMap((same) =>
    same.map(({ urn, member }, at) => {
      const forms = [member, member.toLowerCase(), encodeURIComponent(member)];
      return [urn, (text: string) => forms.reduce((rest, form) => rest.replaceAll(form, markAt(at)), text)] as const;
    }),
  );
}

function shownWith(hide: Hide | undefined, entry: DriftEntry): DriftEntry {
  if (hide === undefined) return entry;
  // An entry of `ignore` can't name a hidden element.
  const remedies = entry.remedies && {
    ...entry.remedies,
    ignores: entry.remedies.ignores.filter(({ field = '' }) => hide(field) === field),
  };
  // Terraform allows nothing sensitive in an address, and its commands need that.
  return { ...entryWithoutCopies(entry, hide), terraform: entry.terraform, remedies };
}
