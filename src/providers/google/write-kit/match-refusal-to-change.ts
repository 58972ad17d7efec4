import { lastId } from '../../../core/text/last-part.ts';
import { objectOf, textAt } from '../../../core/values/value.ts';
import type { RecentChange } from '../../write-records.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { relativeName } from '../tables/names.ts';
import type { ApiFailure } from '../transport/client.ts';
import { speaksOfAccess } from '../transport/failure-details.ts';

// Reads a refusal and a recent change, for the rules that match the two.

/** A refusal, with the request and the step that got it. */
export interface Refused {
  readonly failure: ApiFailure;
  /** The API that responded, as a host or a short name. */
  readonly service: string;
  readonly path: string;
  readonly isRead: boolean;
  /** The id of the step's project; '' if it has none. */
  readonly project: string;
  /** The step's desired value, as a string. */
  readonly declared: string;
  readonly quotaProject: string | null;
  /** The changed project whose number the refusal gives as the one that Google counts the call against. */
  readonly consumer?: string | undefined;
  /** Looks up a service's rule `agent`. */
  readonly agentOf: (service: string) => RegExp | undefined;
}

/** Describes the change if it explains the refusal. `all` has every recent change. */
export type LateEffect = (change: RecentChange, refused: Refused, all: readonly RecentChange[]) => string | false;

/** By the resource type of the change. `services/<service>/propagation-delays.ts` exports these as `lateEffects`. */
export type LateEffects = Readonly<Record<string, LateEffectsOfKind>>;

interface LateEffectsOfKind {
  /** The refusals that a create or update explains. Default: the new resource is not visible yet. */
  readonly afterWrite?: readonly LateEffect[];
  /** The refusals that a delete explains, besides "still in use". */
  readonly afterDeletion?: readonly LateEffect[];
  /** How long the change may take to spread, if that is longer than for a grant. */
  readonly takesMs?: number;
  /** `exec` waits only for changes that have this flag. */
  readonly isAwaitedByExec?: true;
}

export function field({ lastDesired }: RecentChange, key: string): string {
  return textAt(objectOf(lastDesired), key);
}

export function nameOf(change: RecentChange): string {
  return relativeName(change.resourceId ?? field(change, 'name'));
}

export function deletionWords(change: RecentChange): string {
  return `the deletion of ${nameOf(change) || change.urn}`;
}

export function emailOf(change: RecentChange): string | null {
  const isIdentity = CONVENTIONS.some(({ accountKind }) => accountKind === change.resourceType);
  return isIdentity ? lastId(field(change, 'name')) : null;
}

export function isCallerDenied({ diagnostic: { code } }: ApiFailure): boolean {
  return code === 'PERMISSION_DENIED' || code === 'NOT_VISIBLE' || code === 'QUOTA_PROJECT';
}

/**
 * The caller's own refusal is a 403 before any operation. Any other denial concerns an account that the resource acts
 * as.
 */
export function deniesUnnamed(failure: ApiFailure): boolean {
  const isOfOther =
    failure.isOfOperation === true || failure.status === 400 || failure.diagnostic.code === 'AGENT_DENIED';
  return isOfOther && speaksOfAccess(failure) && emailsIn(failure).length === 0;
}

export function isMissing({ status, message }: ApiFailure): boolean {
  return status === 404 || /not (be )?found|(does not|doesn't) exist|unknown service account|not_found/i.test(message);
}

export function isAccount(email: string): boolean {
  return email.endsWith('.gserviceaccount.com');
}

export function textOf({ message, violations, metadata }: ApiFailure): string {
  const ofViolations = violations.flatMap(({ subject, description }) => [subject, description]);
  return [message, metadata['resource'] ?? '', ...ofViolations].join(' ');
}

export function emailsIn(failure: ApiFailure): readonly string[] {
  return (
    textOf(failure)
      .toLowerCase()
      .match(/[\w.+-]+@[a-z\d-]+(\.[a-z\d-]+)+/g) ?? []
  );
}

/** The relative names in a refusal: `projects/p/topics/t`. */
export function namesIn(failure: ApiFailure): readonly string[] {
  return textOf(failure).match(/\b(projects|folders|organizations|tagKeys|tagValues)\/[\w.@~%+/-]*[\w]/g) ?? [];
}

const NUMBER_OR_ANY = /^(\d+|-)$/;

/** Google often returns a project's number, which can't be told from the id here. */
export function isSameProject(one: string, other: string): boolean {
  return one === other || NUMBER_OR_ANY.test(one) !== NUMBER_OR_ANY.test(other);
}

export function isSameName(one: string, other: string): boolean {
  const [[word, id = '', ...rest], [otherWord, otherId = '', ...otherRest]] = [one.split('/'), other.split('/')];
  const isSameOwner = word === otherWord && (word === 'projects' ? isSameProject(id, otherId) : id === otherId);
  return isSameOwner && rest.join('/') === otherRest.join('/');
}

/** Whether the step is in the project, names it, or counts its calls against it. */
export function concerns({ project, quotaProject, consumer, declared }: Refused, other: string): boolean {
  const isCountedThere = quotaProject === other || consumer === other;
  return isSameProject(project, other) || isCountedThere || project === '' || declared.includes(other);
}

const POLICY_METHOD = /[:/]([gs]etIamPolicy|iam)$/;

/** Other APIs may not know a new resource yet. IAM says so with a 403: of an account, or of any resource's policy. */
export const isNotVisible: LateEffect = (change, refused) => {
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

export function isOfSameApi({ service }: Refused, { resourceType }: RecentChange): boolean {
  return service.startsWith(resourceType.replace(/\..*/, '.'));
}

/** Some APIs name a missing resource by its id alone. */
function hasShortName(refused: Refused, change: RecentChange, name: string): boolean {
  const words = refused.failure.message.split(/[\s'"()=:,]+|\.$/);
  return isOfSameApi(refused, change) && words.includes(lastId(name));
}
