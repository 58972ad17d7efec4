import { cloudUrl, isShortName } from '../../../core/steps/services.ts';
import { objectOf, textAt } from '../../../core/values/value.ts';
import type { RecentChange } from '../../lifecycle-provider.ts';
import { splitFullName } from '../iam/requests.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { relativeName } from '../tables/names.ts';
import type { ApiFailure } from '../transport/client.ts';
import { deniedPermission, namesAgent, speaksOfAccess } from '../transport/failure-details.ts';

// Says whether a recent change explains a refusal. A refusal that fits no change is final, so a typo fails at once.

/** A refusal, with the request and the step that got it. */
export interface Refused {
  readonly failure: ApiFailure;
  /** The API that answered, as a host or a short name. */
  readonly service: string;
  readonly path: string;
  readonly isRead: boolean;
  /** The id of the step's project; '' if it has none. */
  readonly project: string;
  /** The step's desired value, as text. */
  readonly declared: string;
  readonly quotaProject: string | null;
  /** A service's rule `agent`. */
  readonly agentOf: (service: string) => RegExp | undefined;
}

/** Returns the words for the change if it explains the refusal. `all` has every recent change. */
type LateEffect = (change: RecentChange, refused: Refused, all: readonly RecentChange[]) => string | false;

/** The change that Google has yet to notice, as words for a progress line. Null if there is none. */
export function lateChange(refused: Refused, changes: readonly RecentChange[]): string | null {
  for (const change of changes) {
    const effects = change.isDeletion ? [lingers] : (EFFECTS[change.resourceType] ?? [isNotVisible]);
    for (const effect of effects) {
      const words = effect(change, refused, changes);
      if (words !== false) return words;
    }
  }
  return null;
}

const isStillDisabled: LateEffect = (change, refused) => {
  const { failure, service } = refused;
  const api = field(change, 'service');
  const disabled = failure.metadata['service'] ?? /\b[a-z.]+\.googleapis\.com\b/.exec(failure.message)?.[0];
  const isThisApi = (disabled ?? hostOf(service)) === api;
  const isDisabled = failure.diagnostic.code === 'API_DISABLED' || /\bAPI\b.*\bnot enabled/.test(failure.message);
  return isDisabled && isThisApi && concerns(refused, field(change, 'project_id')) && `the new API ${api}`;
};

const hasNoAgentYet: LateEffect = (change, refused) => {
  const { failure, service } = refused;
  const api = field(change, 'service');
  const [name = ''] = api.split('.');
  const isInAddress = emailsIn(failure).some((email) => email.replaceAll('-', '').includes(name));
  const isOwnAgent = hostOf(service) === api || isInAddress || refused.agentOf(name)?.test(failure.message) === true;
  const isAboutAgent = failure.diagnostic.code === 'AGENT_DENIED' || namesAgent(failure) || deniesUnnamed(failure);
  const isLate = speaksOfAccess(failure) || isMissing(failure);
  const fits = isAboutAgent && isLate && isOwnAgent && concerns(refused, field(change, 'project_id'));
  return fits && `the service agent of ${api}`;
};

const isStillUnbilled: LateEffect = (change, refused) => {
  const project = field(change, 'project_id');
  const isUnbilled = ['BILLING_REQUIRED', 'BILLING_CLOSED'].includes(refused.failure.diagnostic.code);
  return isUnbilled && concerns(refused, project) && `the new billing link of ${project}`;
};

/** The creator's rights on a new project or folder spread like any grant. */
const isNotYetOurs: LateEffect = (change, refused) => {
  const { failure, project, declared } = refused;
  const id = field(change, 'project_id');
  const names = [...(id === '' ? [] : [`projects/${id}`]), change.resourceId ?? ''].filter((name) => name !== '');
  const isInside = (id !== '' && [project, refused.quotaProject].includes(id)) || hasName(declared, names);
  const isDenied = isCallerDenied(failure) && emailsIn(failure).every((email) => !isAccount(email));
  const isUnknown = isMissing(failure) && namesIn(failure).some((name) => names.includes(name));
  const isAboutOthers = namesIn(failure).some((name) => isOfOtherProject(name, id));
  return ((isInside && isDenied && !isAboutOthers) || isUnknown) && `the new ${change.resourceType} ${id || names[0]}`;
};

const ACTING_ROLE = /^(roles\/(owner$|editor$|iam\.serviceAccount)|projects\/|organizations\/)/;

const hasNotSpread: LateEffect = (change, refused, all) => {
  const { failure } = refused;
  const [role, member] = [field(change, 'role'), field(change, 'member')];
  const address = member.replace(/^\w+:/, '').toLowerCase();
  const isAboutMember = emailsIn(failure).includes(address) && speaksOfAccess(failure);
  // Google seldom names the caller. An account that is new itself, or an agent, is not the caller.
  const mayBeCaller = !namesAgent({ message: member }) && !all.some((other) => emailOf(other) === address);
  // A refusal that names another account is about acting as it.
  const mayActAs = !emailsIn(failure).some(isAccount) || ACTING_ROLE.test(role);
  const isDenied = isAboutMember || deniesUnnamed(failure) || (mayBeCaller && mayActAs && isCallerDenied(failure));
  const fits = isDenied && mayGive(role, failure) && mayCover(field(change, 'resource'), refused);
  return fits && `the new grant of ${role} to ${member}`;
};

const POLICY_METHOD = /[:/]([gs]etIamPolicy|iam)$/;

/** Other APIs may not know a new resource yet. IAM says so with a 403: of an account, or of any resource's policy. */
const isNotVisible: LateEffect = (change, refused) => {
  const { failure, path, isRead } = refused;
  const name = change.resourceId ?? field(change, 'name');
  const isDenied = isCallerDenied(failure) || failure.diagnostic.code === 'AGENT_DENIED';
  const email = emailOf(change);
  const isHiddenByIam = isDenied && (email !== null || POLICY_METHOD.test(path));
  if (name === '' || !(isMissing(failure) || isHiddenByIam)) return false;
  const own = relativeName(name);
  const asked = decodeURIComponent(path).replace(/(:\w+|\/iam|\/[gs]etIamPolicy)$/, '');
  const isAsked = `/${asked}`.endsWith(`/${own}`);
  // A read inside the new resource finds nothing because nothing is there.
  if (isRead) return isAsked && `the new ${own}`;
  const named = [...namesIn(failure), ...emailsIn(failure).filter(isAccount)];
  const isNamed = named.some((other) => other === email || isSameName(other, own));
  const isInside = isAsked || (isMissing(failure) && `/${asked}`.includes(`/${own}/`));
  const isNamedShortly = named.length === 0 && isMissing(failure) && hasShortName(refused, change, own);
  const namesOthers = named.some((other) => !isSameName(other.slice(0, own.length), own) && other !== email);
  return (isNamed || isNamedShortly || (isInside && !namesOthers)) && `the new ${email ?? own}`;
};

/** A deleted resource may count as a user or as contents for a while. */
const lingers: LateEffect = (change, { failure }) => {
  const name = relativeName(change.resourceId ?? field(change, 'name'));
  const isContents = failure.diagnostic.code === 'FOLDER_NOT_EMPTY' && /^(folder|project)$/.test(change.resourceType);
  const isUser = /in use|being used/i.test(failure.message) && namesIn(failure).some((one) => isSameName(one, name));
  return (isContents || isUser) && `the deletion of ${name || change.urn}`;
};

/** By the resource type of the change. Every other type can only be invisible. */
const EFFECTS: Readonly<Record<string, readonly LateEffect[]>> = {
  service: [isStillDisabled, hasNoAgentYet],
  serviceIdentities: [hasNoAgentYet],
  'billing-link': [isStillUnbilled],
  project: [isNotYetOurs],
  folder: [isNotYetOurs],
  binding: [hasNotSpread],
};

/** `exec` waits only for a billing link, because the step that enables an API usually follows it at once. */
export function isAwaitedByExec({ resourceType }: RecentChange): boolean {
  return EFFECTS[resourceType]?.includes(isStillUnbilled) === true;
}

function field({ lastDesired }: RecentChange, key: string): string {
  return textAt(objectOf(lastDesired), key);
}

function emailOf(change: RecentChange): string | null {
  const isIdentity = CONVENTIONS.some(({ accountKind }) => accountKind === change.resourceType);
  return isIdentity ? field(change, 'name').replace(/.*\//, '') : null;
}

function hostOf(service: string): string {
  return isShortName(service) ? new URL(cloudUrl(service)).host : service;
}

function isCallerDenied({ diagnostic: { code } }: ApiFailure): boolean {
  return code === 'PERMISSION_DENIED' || code === 'NOT_VISIBLE' || code === 'QUOTA_PROJECT';
}

/** The caller's own refusal is a 403 before any operation. Any other is of some account that the resource acts as. */
function deniesUnnamed(failure: ApiFailure): boolean {
  const isOfOther =
    failure.isOfOperation === true || failure.status === 400 || failure.diagnostic.code === 'AGENT_DENIED';
  return isOfOther && speaksOfAccess(failure) && emailsIn(failure).length === 0;
}

function isMissing({ status, message }: ApiFailure): boolean {
  return status === 404 || /not (be )?found|(does not|doesn't) exist|unknown service account|not_found/i.test(message);
}

function isAccount(email: string): boolean {
  return email.endsWith('.gserviceaccount.com');
}

function textOf({ message, violations, metadata }: ApiFailure): string {
  const ofViolations = violations.flatMap(({ subject, description }) => [subject, description]);
  return [message, metadata['resource'] ?? '', ...ofViolations].join(' ');
}

function emailsIn(failure: ApiFailure): readonly string[] {
  return (
    textOf(failure)
      .toLowerCase()
      .match(/[\w.+-]+@[a-z\d-]+(\.[a-z\d-]+)+/g) ?? []
  );
}

/** The relative names in a refusal: `projects/p/topics/t`. */
function namesIn(failure: ApiFailure): readonly string[] {
  return textOf(failure).match(/\b(projects|folders|organizations|tagKeys|tagValues)\/[\w.@~%+/-]*[\w]/g) ?? [];
}

function hasName(text: string, names: readonly string[]): boolean {
  return names.some((name) => text.includes(`${name}"`) || text.includes(`${name}/`));
}

/** Pub/Sub and BigQuery name a missing resource by its id alone. */
function hasShortName({ failure, service }: Refused, change: RecentChange, name: string): boolean {
  const isSameApi = service.startsWith(change.resourceType.replace(/\..*/, '.'));
  return isSameApi && failure.message.split(/[\s'"()=:,]+|\.$/).includes(name.replace(/.*\//, ''));
}

const NUMBER_OR_ANY = /^(\d+|-)$/;

/** Google often answers a project's number, which can't be told from the id here. */
function isSameProject(one: string, other: string): boolean {
  return one === other || NUMBER_OR_ANY.test(one) !== NUMBER_OR_ANY.test(other);
}

function isSameName(one: string, other: string): boolean {
  const [[word, id = '', ...rest], [otherWord, otherId = '', ...otherRest]] = [one.split('/'), other.split('/')];
  const isSameOwner = word === otherWord && (word === 'projects' ? isSameProject(id, otherId) : id === otherId);
  return isSameOwner && rest.join('/') === otherRest.join('/');
}

function isOfOtherProject(name: string, project: string): boolean {
  const [word, id = ''] = name.split('/');
  return word === 'projects' && project !== '' && !isSameProject(id, project);
}

/** Whether the step is in the project, names it, or counts its calls against it. */
function concerns({ project, quotaProject, declared }: Refused, other: string): boolean {
  return isSameProject(project, other) || quotaProject === other || project === '' || declared.includes(other);
}

/** Roles of these services give permissions of other services too. */
const BROAD_ROLE =
  /^(roles\/(owner|editor|viewer|browser)$|roles\/(iam|resourcemanager|billing)\.|projects\/|organizations\/)/;

/** False only if Google names a role or a permission of another service, or a write for a viewer. */
function mayGive(role: string, failure: ApiFailure): boolean {
  const wanted = /\broles\/([a-z]+)\./.exec(failure.message)?.[1] ?? deniedPermission(failure)?.split('.')[0];
  const isWrite = /\.(create|update|delete|set\w+)$/.test(deniedPermission(failure) ?? '');
  if (isWrite && /([vV]iewer|browser)$/.test(role)) return false;
  return wanted === undefined || BROAD_ROLE.test(role) || role.startsWith(`roles/${wanted}.`);
}

/** A grant above projects may cover anything. Any other has to be on something that the step or Google names. */
function mayCover(resource: string, refused: Refused): boolean {
  const name = splitFullName(resource)?.name;
  if (name === undefined) return !resource.startsWith('projects/') || concerns(refused, resource.replace(/.*\//, ''));
  const named = namesIn(refused.failure);
  const depth = name.split('/').length;
  if (named.some((other) => isSameName(other.split('/').slice(0, depth).join('/'), name))) return true;
  const collection = name.split('/').at(-2);
  const namesSibling = named.some((other) => other.split('/')[depth - 2] === collection);
  const mentions = `${textOf(refused.failure)} ${decodeURIComponent(refused.path)} ${refused.declared}`;
  return !namesSibling && mentions.includes(name.replace(/.*\//, ''));
}
