/// <reference types="vite/types/importMeta.d.ts" />

import type { RecentChange } from '../../lifecycle-provider.ts';
import { relativeName } from '../tables/names.ts';
import type { ApiFailure } from '../transport/client.ts';
import { hasOpenSessions, isAgentSignedOut } from '../transport/failure-details.ts';
import {
  deletionWords,
  emailOf,
  emailsIn,
  field,
  isAccount,
  isCallerDenied,
  isMissing,
  isSameName,
  type LateEffect,
  type LateEffects,
  nameOf,
  namesIn,
  type Refused,
} from './refusals.ts';

// Says whether a recent change explains a refusal. A refusal that fits no change is final, so a typo fails at once.

const FILES = import.meta.glob('../services/*/late-effects.ts', { eager: true }) as Record<
  string,
  { readonly lateEffects: LateEffects }
>;

const BY_KIND = new Map(Object.values(FILES).flatMap(({ lateEffects }) => Object.entries(lateEffects)));

/** Describes, for a progress line, the change that has yet to propagate. Null if there is none. */
export function lateChange(refused: Refused, changes: readonly RecentChange[]): string | null {
  for (const change of changes) {
    const { afterWrite = [isNotVisible], afterDeletion = [] } = BY_KIND.get(change.resourceType) ?? {};
    const effects = change.isDeletion ? [isStillUser, isStillConnected, ...afterDeletion] : afterWrite;
    for (const effect of effects) {
      const words = effect(change, refused, changes);
      if (words !== false) return words;
    }
  }
  return null;
}

/** Describes, for a progress line, a refusal that is often transient although no known change explains it. */
export function passingCause(failure: ApiFailure): string | null {
  if (isAgentSignedOut(failure)) return "Google's service agent to sign in";
  return hasOpenSessions(failure) ? 'its open sessions to end' : null;
}

export function isAwaitedByExec({ resourceType }: RecentChange): boolean {
  return BY_KIND.get(resourceType)?.isAwaitedByExec === true;
}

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

/** A deleted resource may still count as using others for a while. */
const isStillUser: LateEffect = (change, { failure }) => {
  const isNamed = namesIn(failure).some((one) => isSameName(one, nameOf(change)));
  return isNamed && /in use|being used/i.test(failure.message) && deletionWords(change);
};

/** A deleted workload's sessions outlive it. The refusal does not say whose they are. */
const isStillConnected: LateEffect = (change, refused) =>
  hasOpenSessions(refused.failure) && !isOfSameApi(refused, change) && 'the deletion of its clients';

function isOfSameApi({ service }: Refused, { resourceType }: RecentChange): boolean {
  return service.startsWith(resourceType.replace(/\..*/, '.'));
}

/** Some APIs name a missing resource by its id alone. */
function hasShortName(refused: Refused, change: RecentChange, name: string): boolean {
  const words = refused.failure.message.split(/[\s'"()=:,]+|\.$/);
  return isOfSameApi(refused, change) && words.includes(name.replace(/.*\//, ''));
}
