// The rules by which a protection keeps a candidate: its own, that of a container, or that of a resource which its
// delete would take along. protection.ts says what protects one resource.

import type { Owned } from '../../core/log/fold.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import type { ResourceKey } from '../identity/resource-index.ts';
import { enclosing } from '../uses/containment.ts';
import { hasConsent } from './consent.ts';
import type { Candidate, Deletion } from './deletion-candidates.ts';
import { waives } from './deletion-waivers.ts';
import {
  appliedProtect,
  isEndedBy,
  isExplicit,
  isLock,
  isProtected,
  type Protection,
  protectionOf,
  withoutGuard,
} from './protection.ts';
import type { Reason } from './retention-reason.ts';

export const PROTECTED = phrase('protected');

/** Each `of…` method returns the reason for which a protection keeps a candidate, with the way's waivers applied. */
export class ProtectionRules {
  readonly #deletion: Deletion;
  readonly #candidates: ReadonlyMap<ResourceKey, Candidate>;

  constructor(deletion: Deletion, candidates: ReadonlyMap<ResourceKey, Candidate>) {
    this.#deletion = deletion;
    this.#candidates = candidates;
  }

  ofItself({ owned, step, isForeign }: Candidate): Reason | undefined {
    const protection = this.#protectionOf(owned, step);
    if (isForeign || !this.keeps(owned, protection)) return undefined;
    const reason = { kind: 'protected', why: PROTECTED, protection } as const;
    const { guard } = protection;
    if (guard === null) return reason;
    const isManaged = !this.#isDeleteStep || this.#loggedAs(owned).length > 0;
    const rest = withoutGuard(protection);
    const needsRelease = this.#namesItsResource ? isExplicit(rest) : isProtected(rest);
    return { ...reason, obstacle: { sort: 'guard', guard, isManaged, needsRelease } };
  }

  /** Keeps a candidate inside a protected container. `containers` lists those at every depth, nearest first. */
  ofContainers(inner: Candidate, containers: () => readonly ResourceKey[]): Reason | undefined {
    if (waives(this.#deletion.way, 'containerProtection') || this.isLifted(inner)) return undefined;
    const key = containers().find((one) => this.#shields(one, inner.owned) && !this.#entryFrees(inner, one));
    if (key === undefined) return undefined;
    const candidate = this.#candidates.get(key);
    const container = candidate?.owned ?? this.#entriesOf(key)[0];
    const why = phrase('kept_with_protected', candidate?.name ?? container?.urn ?? key);
    return {
      kind: 'contained',
      why,
      ...(container && { shield: { container, protection: this.#protectionOf(container) } }),
    };
  }

  /** Keeps a candidate whose delete would take a protected resource along, such as a machine's `attached` disk. */
  ofAttached(attached: readonly Owned[]): Reason | undefined {
    const data = attached.find((one) => this.keeps(one));
    if (data === undefined) return undefined;
    const isDeclared = this.#deletion.staying?.declaredAlong?.has(data.resourceId ?? '');
    const staysDeclared = isDeclared === true && this.#asCandidate(data) === undefined;
    const obstacle = { sort: 'attached', other: data, staysDeclared } as const;
    return { kind: 'needed', why: phrase('takes_protected_along', data.urn), obstacle };
  }

  /** Keeps a container whose delete would take along `contents` that are protected explicitly, or a protected key. */
  ofContents(owned: Owned, contents: readonly Owned[]): Reason | undefined {
    const takesKeys = this.#deletion.ownership.hasTrait(owned, 'takesContents');
    const inner =
      contents.find((one) => isExplicit(this.#protectionOf(one))) ??
      contents.find((one) => takesKeys && this.#isProtectedKey(one, enclosing(this.#deletion.ownership, one)));
    if (inner === undefined) return undefined;
    const obstacle = { sort: 'content', other: inner, protection: this.#protectionOf(inner) } as const;
    return { kind: 'needed', why: phrase('takes_protected_along', inner.urn), obstacle };
  }

  /**
   * Keeps the contents of a *lock*: a container with the cloud's own protection, or a protected key. It also keeps such
   * a key if it is merely named. This holds even where a waiver or an inherited `protect: false` has let the candidate
   * pass the other rules.
   */
  ofLocks(candidate: Candidate): Reason | undefined {
    const { ownership } = this.#deletion;
    const { owned, step } = candidate;
    const around = step?.enclosing ?? enclosing(ownership, owned);
    const container = around
      .filter((outer) => isLock(this.#protectionOf(outer, this.#asCandidate(outer)?.step)))
      .find((outer) => this.#lockCovers(outer, candidate) && !this.#entryFrees(candidate, ownership.keyOf(outer.urn)));
    if (container !== undefined && !this.#isReleasedFrom('locked parent', candidate)) {
      const why = phrase('kept_with_protected', this.#asCandidate(container)?.name ?? container.urn);
      const protection = this.#protectionOf(container);
      return { kind: 'contained', why, obstacle: { sort: 'lock', other: container, protection } };
    }
    if (!this.#namesItsResource || this.#isReleasedFrom('key', candidate)) return undefined;
    const logged = this.#loggedAs(owned)[0] ?? owned;
    if (!this.#isProtectedKey(logged, around)) return undefined;
    return {
      kind: 'protected',
      why: PROTECTED,
      protection: this.#protectionOf(logged),
      obstacle: { sort: 'key' },
    };
  }

  /** Whether the resource's own protection holds in this deletion. `ofLocks` catches a key that is merely named. */
  keeps(owned: Owned, protection = this.#protectionOf(owned)): boolean {
    return this.#namesItsResource || this.hasConsent(owned) ? isExplicit(protection) : isProtected(protection);
  }

  /**
   * Whether the playbook ends the resource's default protection: see consent.ts. Always false for a resource that is no
   * candidate, so one that stays keeps its protection, and all that it uses.
   */
  hasConsent(owned: Owned): boolean {
    const candidate = this.#asCandidate(owned);
    return candidate !== undefined && hasConsent(this.#deletion, candidate, this.#protectionOf(owned, candidate.step));
  }

  /** Whether the log has `protect: false` for the candidate, so that it does not follow a container that is kept. */
  isLifted({ owned }: Candidate): boolean {
    return appliedProtect(this.#deletion.ownership, owned.urn) === false;
  }

  get #isDeleteStep(): boolean {
    return this.#deletion.way === 'delete step';
  }

  get #namesItsResource(): boolean {
    return isEndedBy('data', this.#deletion.way, 'its name');
  }

  /** Whether the `protect: false` of the candidate's own step frees it from a lock: at once, or because it is applied. */
  #isReleasedFrom(lock: 'key' | 'locked parent', { owned, step }: Candidate): boolean {
    const { way, ownership } = this.#deletion;
    if (step?.hasOwnRelease && isEndedBy(lock, way, 'own protect: false')) return true;
    const entries = this.#isDeleteStep ? this.#loggedAs(owned) : [owned];
    return entries.some(
      (one) => appliedProtect(ownership, one.urn) === false && (one.hasOwnRelease || step?.hasOwnRelease),
    );
  }

  /** Whether an entry of `unprotect` frees this database or table from the cloud's protection of its parent. */
  #entryFrees({ owned, guardedParent }: Candidate, container: ResourceKey): boolean {
    const { way, ownership } = this.#deletion;
    if (guardedParent === undefined || ownership.keyOf(guardedParent.urn) !== container) return false;
    return isEndedBy('guarded parent', way, 'unprotect') && this.hasConsent(owned);
  }

  /** Whether a locked container keeps the candidate. Ordinarily it does, unless that is a grant. */
  #lockCovers(outer: Owned, { owned, step }: Candidate): boolean {
    const { way, ownership } = this.#deletion;
    // The provider blocks such a step, unless the same plan turns the protection off.
    if (this.#isDeleteStep && ownership.hasTrait(owned, 'inheritsGuard')) return false;
    if (!ownership.hasTrait(owned, 'isGrant')) return true;
    // Access must stay revocable, so a grant stays only if it was to go for no other reason than its resource's end.
    const isDestroyedTogether = way === 'destroy' && step !== undefined && this.#asCandidate(outer) !== undefined;
    return isDestroyedTogether && this.#protectionOf(outer).guard !== null;
  }

  /** Whether this is a protected key. A key's version counts only if no stack owns its key, which otherwise decides. */
  #isProtectedKey(owned: Owned, around: readonly Owned[]): boolean {
    const { ownership } = this.#deletion;
    const isFirm = (one: Owned) => ownership.hasTrait(one, 'hasFirmProtection');
    return isFirm(owned) && !around.some(isFirm) && isProtected(protectionOf(ownership, owned));
  }

  #asCandidate({ urn }: Owned): Candidate | undefined {
    return this.#candidates.get(this.#deletion.ownership.keyOf(urn));
  }

  /** The log's entries for the resource of a delete step, which may name it otherwise than its ensure step did. */
  #loggedAs({ urn, resourceId, resourceType }: Owned): readonly Owned[] {
    return this.#deletion.ownership.entriesFor(resourceType, urn, resourceId, null);
  }

  /** Whether the container's protection extends to `inner`. */
  #shields(container: ResourceKey, inner: Owned): boolean {
    const candidate = this.#candidates.get(container);
    const hasOnlyDefault = () =>
      !this.#entriesOf(container).some((outer) => isExplicit(this.#protectionOf(outer, candidate?.step)));
    if (this.hasConsent(inner) && hasOnlyDefault()) return false;
    if (candidate !== undefined) return this.ofItself(candidate) !== undefined;
    const { way, ownership, staying: { excluded = [] } = {} } = this.#deletion;
    const shieldsByDefault = (outer: Owned) =>
      !waives(way, excluded.includes(outer) ? 'defaultOfExcludedContainer' : 'defaultOfDeclaredContainer');
    return this.#entriesOf(container).some((outer) => {
      const { guard, applied } = this.#protectionOf(outer);
      // The cloud's deletion protection on a container keeps the contents, as `protect: true` does. Grants are the
      // exception: they must always be revocable.
      if (guard !== null && !ownership.hasTrait(inner, 'isGrant')) return true;
      return applied ?? (this.keeps(outer) && outer.stack === inner.stack && shieldsByDefault(outer));
    });
  }

  #protectionOf(owned: Owned, step?: Candidate['step']): Protection {
    const { way, ownership, live } = this.#deletion;
    const key = ownership.keyOf(owned.urn);
    const candidate = this.#candidates.get(key);
    const passesLoose = candidate !== undefined && (way === 'rollback' || candidate.isOfNoetl);
    return protectionOf(ownership, owned, {
      live: live?.get(key),
      step,
      passesLoose,
      needsConsent: candidate?.needsConsent,
    });
  }

  #entriesOf(key: ResourceKey): readonly Owned[] {
    return this.#deletion.ownership.resources.get(key) ?? [];
  }
}
