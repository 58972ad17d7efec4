import { type Advice, enablingApis, harmless, onRealCloud } from '../../../core/command-hints.ts';
import { HIERARCHY } from '../names.ts';

/** The ids that are safe in a printed command. */
const PATTERNS = {
  project: /^[a-z0-9][a-z0-9.:-]{0,99}$/,
  number: /^\d{1,25}$/,
  billingAccount: /^[0-9A-F]{6}-[0-9A-F]{6}-[0-9A-F]{6}$/,
  service: /^[a-z0-9][a-z0-9.-]{1,99}$/,
  lien: /^p\d{1,25}-[A-Za-z0-9-]{1,60}$/,
  serviceAccount: /^[a-z0-9][a-z0-9-]{0,62}@[a-z0-9.-]{1,120}$/,
} as const;

const PLACEHOLDERS = {
  project: 'PROJECT_ID',
  number: 'NUMBER',
  billingAccount: 'BILLING_ACCOUNT_ID',
  service: 'SERVICE',
  lien: 'LIEN',
  serviceAccount: 'SERVICE_ACCOUNT',
} as const;

type IdKind = keyof typeof PATTERNS;

/** The id if it is safe to paste into a shell, otherwise a placeholder. */
export function safeId(kind: IdKind, id: string | null | undefined): string {
  return typeof id === 'string' && PATTERNS[kind].test(id) ? id : PLACEHOLDERS[kind];
}

/** A POSIX shell command line: words that need it are quoted. */
export function commandLine(...words: readonly string[]): string {
  return words
    .map((word) => (/^[A-Za-z0-9_@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`))
    .join(' ');
}

export const SIGN_IN = harmless('gcloud auth application-default login');
export const SET_QUOTA_PROJECT = harmless('gcloud auth application-default set-quota-project PROJECT_ID');
export const LIST_OPEN_ACCOUNTS = harmless('gcloud billing accounts list --filter=open=true');

/** `chain` has the delegates, and then the account to act as. */
export function signInAs(chain: readonly (string | undefined)[]): Advice {
  const accounts = chain.map((account) => safeId('serviceAccount', account)).join(',');
  return harmless(`gcloud auth application-default login --impersonate-service-account=${accounts}`);
}

/** `project` is as Google has named it, which is mostly by number. */
export function enableCommand(
  apis: readonly (string | undefined)[],
  project: string | undefined,
  id = project,
): Advice {
  return enablingApis({
    before: 'gcloud services enable',
    apis: apis.map((api) => safeId('service', api)),
    after: `--project=${safeId('project', id)}`,
    hasId: !PATTERNS.number.test(id ?? ''),
    most: 20,
    project: project ?? '',
  });
}

export function linkCommand(project: string | undefined): Advice {
  return onRealCloud(`gcloud billing projects link ${safeId('project', project)} --billing-account=BILLING_ACCOUNT_ID`);
}

/** The command that grants a role on a resource (`projects/p`, `folders/1`, ...); null for other resources. */
export function grantCommand(resource: string, role: string, member = 'MEMBER'): Advice | null {
  const [collection = '', id] = resource.replace(HIERARCHY, '').split('/');
  const grant = (...words: readonly string[]) =>
    onRealCloud(commandLine('gcloud', ...words, `--member=${member}`, `--role=${role}`));
  if (collection === 'projects') return grant('projects', 'add-iam-policy-binding', safeId('project', id));
  if (collection === 'folders')
    return grant('resource-manager', 'folders', 'add-iam-policy-binding', safeId('number', id));
  if (collection === 'organizations') return grant('organizations', 'add-iam-policy-binding', safeId('number', id));
  if (collection === 'tagKeys' || collection === 'tagValues') {
    const group = collection === 'tagKeys' ? 'keys' : 'values';
    return grant('resource-manager', 'tags', group, 'add-iam-policy-binding', `${collection}/${safeId('number', id)}`);
  }
  if (collection !== 'billingAccounts') return null;
  return grant('billing', 'accounts', 'add-iam-policy-binding', safeId('billingAccount', id));
}
