import type { Author } from '../../../core/documents/authors-and-unmanaged.ts';
import { objectsAt } from '../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import type { AuditEntry } from '../definition/audit-names.ts';
import { normalizeMember } from '../iam/members.ts';
import { ownerOf, relativeName } from '../tables/names.ts';
import { AUDIT_NAMES, auditNamesOf } from './audit-name-index.ts';
import type { AuditSubject } from './audit-subjects.ts';

/** An audit entry without its request and response. */
export interface Logged {
  readonly service: string;
  /** The resources that the entry changes, as `comparable` normalises them. */
  readonly names: readonly string[];
  readonly method: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly caller: Pick<Author, 'who' | 'via'> | null;
  readonly tool: Author['tool'];
  /** The operation's id, which its first and last entry share; '' without an operation. */
  readonly operation: string;
  /** False for the later entries of an operation, which may lack the caller. */
  readonly isFirst: boolean;
  readonly isCreate: boolean;
  /** The request failed, or was a dry run. */
  readonly isVoid: boolean;
  /** For a write of a policy: the grants that changed, as `role member`. Null: the entry does not tell. */
  readonly grants: readonly string[] | null;
}

const CREATE = /(^|\.)((create|insert)$|(Create|Insert)[A-Z])/;
const POLICY_WRITE = /setIam(Policy|Permissions)$/i;
/** Terraform and gcloud may mention other programs, so the first match counts. */
const TOOLS: readonly (readonly [RegExp, Author['tool']])[] = [
  [/\bTerraform\//, 'Terraform'],
  [/\bgcloud\//, 'gcloud'],
  [/(^|\s)infra\/\d/, 'infra'],
  [/GCE Managed Instance Group|GoogleContainerEngine/, 'Google'],
  [/Mozilla\/5\.0/, 'console'],
];

/** Within one project's log, its id, its number and `-` mean the same. A slash inside an id may be escaped. */
export function comparable(name: string): string {
  return name.replace(/^projects\/[^/]+/, 'projects/-').replace(/%2F/gi, '/');
}

/** Null for an entry of another scope's log, and for one that records no change. */
export function readEntry(entry: JsonObject, scope: string): Logged | null {
  const payload = objectOf(entry['protoPayload']);
  const host = textAt(payload, 'serviceName').replace(/\.googleapis\.com$/, '');
  const service = [...AUDIT_NAMES].find(([, { loggedAs }]) => loggedAs === host)?.[0] ?? host;
  const { namesIn = usualNames, harmlessMethods = [], isEdit } = auditNamesOf(service);
  const method = textAt(payload, 'methodName');
  const at = Date.parse(textAt(entry, 'timestamp'));
  if (!isActivityOf(scope, textAt(entry, 'logName')) || harmlessMethods.includes(method) || Number.isNaN(at))
    return null;
  const name = relativeName(textAt(payload, 'resourceName'));
  const labels = objectOf(objectOf(entry['resource'])['labels']);
  const agent = textAt(objectOf(payload['requestMetadata']), 'callerSuppliedUserAgent');
  const { validateOnly, validate_only, dryRun } = objectOf(payload['request']);
  const { code = 0 } = objectOf(payload['status']);
  const operation = objectOf(entry['operation']);
  return {
    service,
    names: namesIn({ method, name, project: '-', labels, payload }).map(comparable),
    method,
    at,
    caller: callerOf(objectOf(payload['authenticationInfo'])),
    tool: TOOLS.find(([pattern]) => pattern.test(agent))?.[1] ?? null,
    operation: textAt(operation, 'id'),
    isFirst: textAt(operation, 'id') === '' || operation['first'] === true,
    isCreate: CREATE.test(method) && isEdit?.(payload) !== true,
    isVoid: code !== 0 || [validateOnly, validate_only, dryRun].includes(true),
    grants: changedGrants(payload),
  };
}

function isActivityOf(scope: string, logName: string): boolean {
  const holder = ownerOf(logName);
  const isByNumber = [holder, scope].some((name) => /^projects\/\d+$/.test(name));
  return !logName.endsWith('data_access') && (holder === '' || holder === scope || isByNumber);
}

/** A create may be logged under the parent, with the new name in its response. */
function usualNames({ method, name, payload }: AuditEntry): readonly string[] {
  const created = textAt(objectOf(payload['response']), 'name');
  const isBelow = comparable(created).startsWith(`${comparable(name)}/`) && !created.includes('/operations/');
  return [/create/i.test(method) && isBelow ? created : name];
}

/** The earliest impersonator, unless that is Google's agent, which only shows that the caller ran on a machine. */
function callerOf(info: JsonObject): Logged['caller'] {
  const plain = (subject: string) => subject.replace(/^(user|serviceAccount):(?=[^[]+@)/, '');
  const account = textAt(info, 'principalEmail') || plain(textAt(info, 'principalSubject'));
  const impersonator = objectsAt(info, 'serviceAccountDelegationInfo')
    .map(
      (one) => textAt(objectOf(one['firstPartyPrincipal']), 'principalEmail') || plain(textAt(one, 'principalSubject')),
    )
    .find((name) => name !== '' && !/^service-\d+@.+\.gserviceaccount\.com$/.test(name));
  if (impersonator !== undefined) return { who: impersonator, via: account || null };
  return account === '' ? null : { who: account, via: null };
}

function changedGrants({ serviceData, metadata }: JsonObject): Logged['grants'] {
  const delta = objectOf(serviceData)['policyDelta'] ?? objectOf(metadata)['datasetChange'];
  const { bindingDeltas } = objectOf(delta);
  if (bindingDeltas === undefined) return objectOf(serviceData)['policyDelta'] === undefined ? null : [];
  return listOf(bindingDeltas)
    .map(objectOf)
    .map((one) => grantText(textAt(one, 'role'), textAt(one, 'member')));
}

function grantText(role: string, member: string): string {
  return `${role} ${normalizeMember(member)}`;
}

/** One change for each operation, dated by its first entry. Either entry may lack the caller or the name. */
export function joinOperations(entries: readonly Logged[]): readonly Logged[] {
  const changes = new Map<string | Logged, Logged>();
  for (const entry of entries.toSorted((a, b) => a.at - b.at)) {
    const key = entry.operation === '' ? entry : `${entry.service} ${entry.operation}`;
    const first = changes.get(key);
    changes.set(key, first === undefined ? entry : joined(first, entry));
  }
  return [...changes.values()].filter(({ isVoid }) => !isVoid);
}

function joined(first: Logged, last: Logged): Logged {
  return {
    ...first,
    names: [...new Set([...first.names, ...last.names])],
    caller: first.caller ?? last.caller,
    tool: first.tool ?? last.tool,
    isFirst: first.isFirst || last.isFirst,
    isVoid: first.isVoid || last.isVoid,
  };
}

/** Whether a change of the subject's service changed the subject itself. */
export function explains({ service, names, method, grants }: Logged, subject: AuditSubject): boolean {
  const own = [...subject.names, ...subject.loggedUnder].map(comparable);
  const isNamed = names.some((name) => own.includes(name));
  const hasHeld = (name: string) => own.some((inner) => inner.startsWith(`${name}/`)) && name !== ownerOf(name);
  const isDeletion = /(^|\.)(delete$|Delete)/.test(method);
  if (isDeletion && (isNamed || names.some(hasHeld))) return true;
  if (!isNamed) return false;
  const { rolesInFields } = auditNamesOf(service);
  const isPolicyWrite = POLICY_WRITE.test(method);
  if (subject.inPolicy === undefined) return !isPolicyWrite || rolesInFields !== undefined;
  const { role, member } = subject.inPolicy;
  const isFieldWrite = rolesInFields?.test(role) === true && /(patch|update)(Dataset)?$/i.test(method);
  if (grants === null) return isPolicyWrite || isFieldWrite;
  return role === '' ? grants.length === 0 : grants.includes(grantText(role, member));
}
