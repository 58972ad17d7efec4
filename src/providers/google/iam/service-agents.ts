import { normalizeMember } from './members.ts';
import AGENTS from './service-agents.json' with { type: 'json' };

// service-agents.json has the addresses of https://cloud.google.com/iam/docs/service-agents (Google, CC BY 4.0), as
// Google's Cloud Foundation Fabric (Apache-2.0) extracted them at 11c1d2488. It maps the part before the `@`, with `#`
// for a number, to the domains before `.gserviceaccount.com`. Firebase's management account and two older `google.com`
// addresses were added to that list.

const DOMAINS: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(AGENTS));
const GOOGLES_DOMAINS: ReadonlySet<string> = new Set(['system', ...Object.values(AGENTS).flat()]);

const ACCOUNT = /^serviceAccount:([^@]+)@([^@]+)\.gserviceaccount\.com$/;
const AGENT_NAME = /^service-(?:org-|folder-|[pfo])?\d+$/;

/** The accounts with which Google writes exports and logs. Without their grants, that data is lost. */
const EXPORT_ACCOUNTS: ReadonlySet<string> = new Set([
  'serviceAccount:billing-export-bigquery@system.gserviceaccount.com',
  'serviceAccount:cloud-account-pricing@cloud-account-pricing.iam.gserviceaccount.com',
  'serviceAccount:analytics-processing-dev@system.gserviceaccount.com',
  'serviceAccount:firebase-measurement@system.gserviceaccount.com',
  'serviceAccount:cloud-logs@system.gserviceaccount.com',
  'group:cloud-logs@google.com',
  'group:cloud-storage-analytics@google.com',
]);

export function isExportAccount(member: string): boolean {
  return EXPORT_ACCOUNTS.has(normalizeMember(member));
}

/** Anybody can call an account `service-123`, so only the whole address proves that it is Google's. */
export function isServiceAgent(member: string): boolean {
  const [, name = '', domain = ''] = ACCOUNT.exec(normalizeMember(member)) ?? [];
  return !name.includes('#') && DOMAINS.get(name.replace(/\d+/, '#'))?.includes(domain) === true;
}

/** The number of the project that a service agent acts for. Undefined for a folder's agent, and any other member. */
export function projectOfAgent(member: string): string | undefined {
  const number = /^serviceAccount:(?:service-p?|project-|bq-)?(\d+)@/.exec(normalizeMember(member))?.[1];
  return isServiceAgent(member) ? number : undefined;
}

/** Such an account may be a stranger's, or an agent that is newer than the list. */
export function isNamedLikeAgent(member: string): boolean {
  const [, name = '', domain = ''] = ACCOUNT.exec(normalizeMember(member)) ?? [];
  const isAlike = AGENT_NAME.test(name) || domain.startsWith('gcp-sa-') || isGooglesAccount(member);
  return isAlike && !isServiceAgent(member);
}

/** Only Google makes accounts in `system` and in the domain of a listed agent, such as a Cloud SQL instance's. */
export function isGooglesAccount(member: string): boolean {
  const [, , domain = ''] = ACCOUNT.exec(normalizeMember(member)) ?? [];
  return GOOGLES_DOMAINS.has(domain) || isExportAccount(member);
}
