// A resource's protection, as one record, and the words that end each level, as one table.
//
// Say a Cloud SQL instance was applied with `protect: false`, and somebody has turned on its deletion protection:
//
//   { guard: 'settings.deletionProtectionEnabled', applied: false, written: null, hasDefault: true, family: 'data' }
//
// Its level is `cloud`, which no word ends. Without the guard it has no level, because the applied word beats the
// default. Without that word too, its level is `data`, which an entry of `unprotect` ends in a prune.
// protection-rules.ts extends a level to the resource's contents and containers.

import type { Owned } from '../../core/log/fold.ts';
import { type Json, objectOf } from '../../core/values/value.ts';
import type { Ownership } from '../identity/resource-index.ts';
import { enclosing } from '../uses/containment.ts';
import type { Way } from './deletion-waivers.ts';

export interface Protection {
  /** The field of the cloud's own deletion protection, if that is on in the last applied or the live values. */
  readonly guard: string | null;
  /** The `protect` that the log has for the resource, of all its stacks together. */
  readonly applied: boolean | null;
  /** The log has `protect: true` under one of the resource's URNs, as a folder has several. That outlasts any word. */
  readonly hasProtectedUrn: boolean;
  /** The `protect` of the step that deletes the resource. */
  readonly written: boolean | null;
  /** Its kind or its data protect the resource, and no ephemeral stack may dispose of it. */
  readonly hasDefault: boolean;
  /** The level of the kind's default. `hierarchy` has projects, folders and groups. */
  readonly family: 'key' | 'hierarchy' | 'data';
}

export type Level = 'cloud' | 'applied' | 'written' | Protection['family'];

/** A person's request for a delete. `its name` is the delete itself, if that names this one resource. */
export type Word = 'its name' | 'unprotect' | 'any protect: false' | 'own protect: false';

/**
 * The words that end a level in the very plan that deletes. Otherwise it takes an earlier apply: of the field for
 * `cloud`, and of `protect: false` for the rest. `locked parent` is the protection of the contents of a lock, and
 * `guarded parent` its case for a database or table that has a `Candidate.guardedParent`.
 */
const ENDED_BY: Readonly<Record<Level | 'locked parent' | 'guarded parent', Partial<Record<Way, readonly Word[]>>>> = {
  cloud: {},
  applied: {},
  written: {},
  'locked parent': { 'delete step': ['own protect: false'] },
  'guarded parent': { prune: ['unprotect'] },
  key: { 'delete step': ['own protect: false'] },
  hierarchy: { 'delete step': ['its name'], 'named orphan': ['its name'] },
  data: {
    prune: ['unprotect'],
    destroy: ['unprotect', 'any protect: false'],
    replacement: ['own protect: false'],
    'delete step': ['its name'],
    'named orphan': ['its name'],
  },
};

export function isEndedBy(level: keyof typeof ENDED_BY, way: Way, word: Word): boolean {
  return ENDED_BY[level][way]?.includes(word) === true;
}

type Resource = Pick<Owned, 'urn' | 'provider' | 'resourceType'> & Partial<Pick<Owned, 'lastDesired' | 'resourceId'>>;

/** The live values, the step and the sort of deletion, which the log lacks. */
interface Known {
  readonly live?: Json | undefined;
  readonly step?: { readonly protect: boolean | null } | undefined;
  /** The deletion is one that a loose protection does not stop: see the trait `hasLooseProtection`. */
  readonly passesLoose?: boolean | undefined;
  readonly needsConsent?: boolean | undefined;
}

/**
 * Returns a test for whether the prune of one of the `undeclared` resources would destroy a generated value while its
 * secret stays. That prune alone needs consent: a rotation or a destroy is meant to end the value, and a secret that is
 * undeclared too, or has `protect: false`, decides for its versions.
 */
export function onlyCopiesAmong(ownership: Ownership, undeclared: readonly Owned[]): (owned: Owned) => boolean {
  const decides = (secret: Owned) => undeclared.includes(secret) || appliedProtect(ownership, secret.urn) === false;
  return (owned) => {
    const state = ownership
      .catalogueOf(owned.urn)
      ?.deletion.dataStateOf(owned.resourceType, objectOf(owned.lastDesired));
    return state?.isGenerated === true && !enclosing(ownership, owned).some(decides);
  };
}

export function protectionOf(ownership: Ownership, resource: Resource, known: Known = {}): Protection {
  const { live, step, passesLoose, needsConsent = false } = known;
  const isExempt = passesLoose === true && ownership.hasTrait(resource, 'hasLooseProtection');
  const isByKind = ownership.hasTrait(resource, 'protectedByDefault') && !ownership.storesNothing(resource, live);
  const isWorthKeeping = needsConsent || isByKind || ownership.holdsData(resource, live);
  return {
    guard: ownership.guardOf(resource, live),
    applied: appliedProtect(ownership, resource.urn),
    hasProtectedUrn: hasProtectedUrn(ownership, resource),
    written: step?.protect ?? null,
    hasDefault: isWorthKeeping && !isExempt && !ownership.isDisposable(resource.urn),
    family: familyOf(ownership, resource),
  };
}

/** `Protection.applied`, for a caller that has only a URN. It stays in the log after the resource is gone. */
export function appliedProtect({ model }: Ownership, urn: string): boolean | null {
  return model.protection.get(urn) ?? null;
}

/** Whether the log has a `protect` under any alias of `urn`, which a new resource of that name must not inherit. */
export function hasAppliedProtect(ownership: Ownership, urn: string): boolean {
  if (ownership.model.protection.size === 0) return false;
  return ownership.aliasesOf(urn).some((alias) => appliedProtect(ownership, alias) !== null);
}

function hasProtectedUrn(ownership: Ownership, resource: Resource): boolean {
  if (ownership.model.protection.size === 0) return false;
  const entries = [resource, ...ownership.ownedAs(resource.urn), ...ownership.withId(resource, resource.resourceId)];
  return entries.some(({ urn }) => appliedProtect(ownership, urn) === true);
}

function familyOf(ownership: Ownership, resource: Resource): Protection['family'] {
  if (ownership.hasTrait(resource, 'hasFirmProtection')) return 'key';
  return ownership.hasTrait(resource, 'ignoresConsent') ? 'hierarchy' : 'data';
}

/** Whether the resource is protected, before any `unprotect` or other word of this plan is counted. */
export function isProtected({ guard, applied, written, hasDefault }: Protection): boolean {
  return guard !== null || written === true || (applied ?? hasDefault);
}

/** The strongest protection, which a word would have to end. Null if there is none. */
export function levelOf(protection: Protection): Level | null {
  if (protection.guard !== null) return 'cloud';
  if (protection.hasProtectedUrn) return 'applied';
  if (protection.written === true) return 'written';
  return isProtected(protection) ? protection.family : null;
}

/**
 * Whether the word, such as `unprotect`, ends the resource's protection in that way of deleting. Another rule, such as
 * a use, may still keep it.
 */
export function takesWord(protection: Protection, way: Way, word: Word): boolean {
  return isEndedBy(levelOf(protection) ?? protection.family, way, word);
}

/** Whether somebody has asked for the protection, in the cloud or by `protect: true`. */
export function isExplicit(protection: Protection): boolean {
  const level = levelOf(protection);
  return level !== null && level !== protection.family;
}

/** A *lock* covers the resource's contents in every way of deleting: the cloud's own protection, or any of a key. */
export function isLock(protection: Protection): boolean {
  return protection.guard !== null || (protection.family === 'key' && isProtected(protection));
}

/** The protection that remains once the cloud's own is turned off. */
export function withoutGuard(protection: Protection): Protection {
  return { ...protection, guard: null };
}
