import type { DangerKind } from '../../core/changes/dangers.ts';
import type { Hint } from '../../core/command-hints.ts';
import type { Diagnostic, SourcePosition } from '../../core/diagnostics.ts';

/**
 * A key is `public-access` for programs, but people would take that for access by everybody. A grant that a search
 * finds is `role-gained`, but may be years old. Owner is `role-gained` too, but must not look like any other role.
 * So is an edit that widens access without a grant, such as a firewall rule's, although nobody gains a role.
 */
export type DangerHeading = DangerKind | 'ssh-keys' | 'role-granted' | 'broad-role' | 'wider-access';

/**
 * `isKept`: it names deletions or grants, so a shortened report cuts it last. `isPlain`: the step's own
 * line says as much, so a terminal need not repeat a long list.
 */
export const DANGERS = {
  'data-loss': { title: 'Data lost', isKept: true, isPlain: false },
  'starts-empty': { title: 'Starts empty', isKept: true, isPlain: false },
  replacement: { title: 'Replacements', isKept: true, isPlain: true },
  deletion: { title: 'Deletions', isKept: true, isPlain: true },
  'other-stack': { title: 'Resources of other stacks', isKept: true, isPlain: false },
  'managed-elsewhere': { title: 'Managed by other resources', isKept: true, isPlain: false },
  'data-expiry': { title: 'Rules that delete data', isKept: true, isPlain: false },
  irreversible: { title: "Changes that can't be undone", isKept: true, isPlain: false },
  'stopped-workload': { title: 'Restarts, stops and outages', isKept: false, isPlain: true },
  'broad-role': { title: 'Owner or admin roles', isKept: true, isPlain: false },
  'public-access': { title: 'Public access', isKept: true, isPlain: false },
  'ssh-keys': { title: 'Access by SSH keys', isKept: true, isPlain: false },
  'wider-access': { title: 'Wider access', isKept: true, isPlain: false },
  'protection-off': { title: 'Protection turned off', isKept: true, isPlain: false },
  'new-code': { title: 'Code deployed outside infra', isKept: true, isPlain: false },
  move: { title: 'Moves', isKept: false, isPlain: true },
  'role-gained': { title: 'Roles gained', isKept: true, isPlain: true },
  'role-granted': { title: 'Roles granted', isKept: true, isPlain: false },
  'role-lost': { title: 'Roles lost', isKept: true, isPlain: true },
  'dropped-field': { title: 'Dropped fields', isKept: false, isPlain: true },
  'outside-change': { title: 'Outside changes undone', isKept: false, isPlain: false },
} as const satisfies Record<DangerHeading, unknown>;

/** A danger in words, escaped. */
export interface DangerLine {
  readonly kind: DangerKind;
  /** Default: its kind. */
  readonly heading?: DangerHeading;
  /** The step's address, or the resource's URN. */
  readonly name: string;
  /** Of an unmanaged resource: its name in a list of those with the same danger. */
  readonly shortName?: string;
  /** As in its entry, where several resources may have one name: a step's present one and a former one. */
  readonly resource?: string;
  readonly text: string;
  /** The text again, with the commands of its hints as data. */
  readonly sentence?: Hint;
  /** The least that identifies it, in parts that many dangers may share: member, role, resource. */
  readonly parts: readonly string[];
  readonly source: SourcePosition | null;
  /** Of a step's grant: its role, and the text before and after that. */
  readonly grant?: Readonly<Record<'role' | 'before' | 'after', string>> | undefined;
  /** Of any grant: its resource in words. */
  readonly grantedOn?: string | undefined;
  /** The two halves of a text whose reason other resources may share. */
  readonly halves?: { readonly subject: string; readonly reason: string } | undefined;
  /** The sentence without the contents that have a line of their own, for a short report. */
  readonly brief?: Hint | undefined;
  /** Of a line that stands for several dangers: their number, and their resources. */
  readonly count?: number;
  readonly items?: readonly string[];
  /** The step's own line does not say it, so it is listed even among many of its kind. */
  readonly isSubtle?: boolean;
  /** Its resource's entry has all of it, so a terminal does not repeat it. */
  readonly isInEntry?: boolean;
  /** The step's warnings that the text has. The step does not repeat as much of them. */
  readonly quotes?: readonly Diagnostic[];
}

export const headingOf = ({ kind, heading = kind }: DangerLine): DangerHeading => heading;

export function totalOf(dangers: readonly DangerLine[]): number {
  return dangers.reduce((sum, { count = 1 }) => sum + count, 0);
}

/** The order of `DANGERS`. Among the grants, those that give the most come first. */
export function gravestFirst(dangers: readonly DangerLine[]): readonly DangerLine[] {
  const headings = Object.keys(DANGERS);
  const rankOf = (danger: DangerLine) => headings.indexOf(headingOf(danger));
  const isBasic = ({ heading, grant }: DangerLine) => Number(heading === 'broad-role' && !grant?.role.includes('.'));
  return dangers.toSorted((a, b) => rankOf(a) - rankOf(b) || isBasic(b) - isBasic(a));
}

/** So many lines of one heading leave room for the next. */
export const SHORT_LIST = 3;
const SENSITIVE_ROLE = /owner|editor|admin|tokenCreator|serviceAccountUser|serviceAccounts\.user|workloadIdentityUser/i;

export const isSensitiveRole = (role: string) => SENSITIVE_ROLE.test(role);

/**
 * For a plan that is read from its top. The broadest roles come first. Any other long list must not push a single danger
 * off the first screen, so the long ones follow the short ones, and the ordinary grants, which most plans have, come last.
 */
export function inReviewOrder(dangers: readonly DangerLine[]): Record<'first' | 'last', readonly DangerLine[]> {
  const groups = [...Map.groupBy(dangers, headingOf)];
  const placeOf = ([heading, { length }]: (typeof groups)[number]) => {
    if (heading === 'broad-role') return -1;
    return length <= SHORT_LIST ? 0 : DANGERS[heading].isPlain ? length + dangers.length : length;
  };
  const first = groups.filter(([heading]) => heading !== 'role-gained').sort((a, b) => placeOf(a) - placeOf(b));
  const isUnusual = ({ grant }: DangerLine) => Number(grant === undefined || isSensitiveRole(grant.role));
  const last = dangers.filter((one) => headingOf(one) === 'role-gained').sort((a, b) => isUnusual(b) - isUnusual(a));
  return { first: first.flatMap(([, members]) => members), last };
}

export function dangerGroups(dangers: readonly DangerLine[]) {
  return [...Map.groupBy(dangers, headingOf)].map(([heading, members]) => ({ ...DANGERS[heading], members }));
}

/** The diagnostics that none of the dangers prints. */
export function notQuotedBy(diagnostics: readonly Diagnostic[], dangers: readonly DangerLine[]): readonly Diagnostic[] {
  const quoted = new Set(dangers.flatMap(({ quotes = [] }) => quotes));
  return diagnostics.filter((item) => !quoted.has(item));
}
