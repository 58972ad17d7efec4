// The grants that Google manages. An authoritative step keeps them, and `--grants` and `import` leave them out.

import { isDeletedMember } from '../../../core/changes/deleted-members.ts';
import { textAt } from '../../../core/values/value.ts';
import { isProject, type Reads } from '../read-kit/cached-reads.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { projectOf } from '../tables/names.ts';
import { administersAccess, type PlacedGrant } from './policy.ts';
import { splitFullName } from './requests.ts';
import { isExportAccount, isServiceAgent } from './service-agents.ts';

export const KEPT = {
  agents: "grants of Google's service agents",
  defaults: 'default grants of buckets and datasets',
  unprovenDefaults: "grants that look like default ones, of a project that can't be read",
  temporary: 'temporary grants of Privileged Access Manager',
  authorized: 'authorised views, routines and datasets',
  audits: 'audit configurations',
  exemptions: 'audit configurations that exempt members',
} as const;

interface KeptQuery {
  readonly reads: Reads;
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** The id or number of the resource's project, for a resource whose name lacks it. If empty, the project is read. */
  readonly project: string;
}

/** One of `KEPT`, or null for an ordinary grant. */
export async function whyKept(grant: PlacedGrant, query: KeptQuery): Promise<string | null> {
  if (isDeletedMember(grant.member)) return null;
  const isManaged = isServiceAgent(grant.member) || isExportAccount(grant.member);
  if (isManaged && !administersAccess(grant.role)) return KEPT.agents;
  if (isTemporary(grant, query.now)) return KEPT.temporary;
  return await whyDefault(grant, query);
}

const WEEK_MS = 7 * 86_400_000;
const TEXT = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g;
const END = /^request\.time<=?timestamp@(\d+)$/;

/** Anybody can give a condition this title. So the expression must end the grant, whatever else it says. */
function isTemporary({ condition }: PlacedGrant, now: number): boolean {
  if (condition === null || !/^Created by: PAM\b/.test(textAt(condition, 'title'))) return false;
  return requiredTerms(textAt(condition, 'expression')).some((term) => Number(END.exec(term)?.[1]) <= now + WEEK_MS);
}

/** The terms of a CEL expression that must all hold, without spaces, and with `timestamp@<milliseconds>` for a time. */
function requiredTerms(expression: string): readonly string[] {
  // Raw and triple-quoted strings end by other rules, and a comment may hide a term.
  if (/\b[rR]["']|"""|'''/.test(expression)) return [];
  let flat = expression.replace(TEXT, (text) => `@${Date.parse(text.slice(1, -1))}`);
  if (flat.includes('//')) return [];
  flat = flat.replace(/\s+/g, '').replace(/timestamp\((@\d+)\)/g, 'timestamp$1');
  for (let before = ''; before !== flat;) {
    before = flat;
    flat = flat.replace(/(^|&&)\(([^()[\]{}|?]*)\)(?=$|&&)/, '$1$2');
    if (before === flat) flat = flat.replace(/[([{][^()[\]{}]*[)\]}]/g, '_');
  }
  return /[|?]/.test(flat) ? [] : flat.split('&&');
}

/** A new bucket or dataset gives some roles to the owners, editors and viewers of its own project. */
export async function whyDefault(grant: PlacedGrant, { reads, project }: Omit<KeptQuery, 'now'>) {
  const { resource, role, member, condition } = grant;
  const { service, name = '' } = splitFullName(resource) ?? {};
  const defaults = CONVENTIONS.find((one) => one.service === service)?.defaultGrants;
  if (condition !== null || defaults?.pattern.test(`${role} ${member}`) !== true) return null;
  let own = projectOf(name) || project;
  if (own === '' && defaults.projectRead !== undefined) {
    const answer = await reads.get(defaults.projectRead(name));
    own = answer.kind === 'ok' ? String(answer.value['projectNumber'] ?? '') : '';
  }
  const isOwn = own === '' ? null : await isSameProject(own, member.slice(member.indexOf(':') + 1), reads);
  if (isOwn === null) return KEPT.unprovenDefaults;
  return isOwn ? KEPT.defaults : null;
}

/** Each name is an id or a number. Null: neither project can be read. */
export async function isSameProject(one: string, other: string, reads: Reads): Promise<boolean | null> {
  if (/^\d+$/.test(one) === /^\d+$/.test(other)) return one === other;
  const first = await reads.project(one);
  if (first.kind === 'ok') return isProject(first.value, other);
  const second = await reads.project(other);
  return second.kind === 'ok' ? isProject(second.value, one) : null;
}
