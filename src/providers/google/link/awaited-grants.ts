// No field names a grant, yet a resource may not work without it. Such a step waits for the grant's step, so that a
// refused grant leaves the resource as it was.

import { append } from '../../../core/graph.ts';
import { display, isMap, referencesIn, textAt, type Value } from '../../../core/values/value.ts';
import { PUBLIC_MEMBERS } from '../iam/members.ts';
import type { Draft } from './folder-references.ts';
import { ACCOUNT, IDENTITY_FIELD } from './runtime-needs.ts';

/** A firewall rule selects machines by their accounts, and acts as none. */
const SELECTOR_FIELD = /^(source|target)ServiceAccounts$/;
const CALLER_ROLE = /(invoker|objectViewer|legacyObjectReader)$/i;

/** The steps' parents and the steps that they name, from `Order`. */
interface Relations {
  /** The step that ensures the resource that this one is part of, or that this grant is on. */
  parentOf(draft: Draft): Draft | undefined;
  /** The steps whose resources this one names in any form. */
  namedBy(draft: Draft): readonly Draft[];
}

const isGrant = ({ resource }: Draft) => resource?.traits?.isGrant === true;
const memberOf = ({ desired }: Draft) => desired['member'] ?? null;

/** For each step, the grants that let its calls into the resources that it names, and those of its service accounts. */
export function awaitedGrants(ensures: readonly Draft[], { parentOf, namedBy }: Relations): Map<Draft, Draft[]> {
  const awaited = new Map<Draft, Draft[]>();
  const grants = ensures.filter(isGrant);
  if (grants.length === 0) return awaited;
  const byAddress = new Map(ensures.map((draft) => [draft.address, draft]));
  const accountsIn = (value: Value) => {
    const named = referencesIn(value).flatMap(({ address }) => byAddress.get(address) ?? []);
    const aliases = named.flatMap(({ resource, desired }) => resource?.order.aliases?.(desired) ?? []);
    return new Set(
      JSON.stringify([display(value), aliases])
        .toLowerCase()
        .match(ACCOUNT),
    );
  };
  const toAccount = new Map<string, Draft[]>();
  for (const grant of grants) for (const account of accountsIn(memberOf(grant))) append(toAccount, account, grant);
  const onResource = Map.groupBy(grants, parentOf);
  const identities = new Map(ensures.map((draft) => [draft, identitiesOf(draft)]));

  for (const user of ensures.filter(mayNeedGrants)) {
    const named = new Set(namedBy(user).filter((other) => other !== user && other !== parentOf(user)));
    const ofCalls = [...named].flatMap((one) => onResource.get(one) ?? []).filter((grant) => letsIn(grant, user));
    // Workloads often share an account. Its grant on one of them says nothing about their order.
    const isOfUse = (holder?: Draft) => holder === undefined || named.has(holder) || !identities.get(holder)?.length;
    const ofAccounts = [...accountsIn(identities.get(user) ?? [])]
      .flatMap((account) => toAccount.get(account) ?? [])
      .filter((grant) => isOfUse(parentOf(grant)));
    const own = [...ofCalls, ...ofAccounts].filter(({ step }) => step.selectedStack === user.step.selectedStack);
    if (own.length > 0) awaited.set(user, own);
  }
  return awaited;
}

function mayNeedGrants({ resource }: Draft): boolean {
  return resource?.order.stage === 'resource' && resource.traits?.isKey !== true;
}

function letsIn(grant: Draft, { resource }: Draft): boolean {
  if (PUBLIC_MEMBERS.includes(textAt(grant.desired, 'member'))) return true;
  return resource?.order.passesCallsOn === true && CALLER_ROLE.test(textAt(grant.desired, 'role'));
}

/** The values of the fields that say as whom the resource acts. */
function identitiesOf(draft: Draft): Value[] {
  const within = (value: Value): Value[] =>
    isMap(value) || Array.isArray(value)
      ? Object.entries(value).flatMap(([key, inner]) =>
          IDENTITY_FIELD.test(key) && !SELECTOR_FIELD.test(key) ? [inner] : within(inner),
        )
      : [];
  return mayNeedGrants(draft) ? within(draft.desired) : [];
}
