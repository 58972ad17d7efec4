// The rules by which a protection keeps a candidate: its own, that of a container, or that of a resource which its
// delete would take along. protection.ts says what protects one resource.

import { type Hint, mention, sentence } from '../core/command-hints.ts';
import type { Owned } from '../core/log/fold.ts';
import { outermostUse } from '../core/steps/address.ts';
import { phrase } from '../core/steps/reason-phrases.ts';
import { hasConsent } from './consent.ts';
import { enclosing } from './containment.ts';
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
import type { ResourceKey } from './resource-index.ts';
import type { Reason } from './retention-reason.ts';

export const PROTECTED = phrase('protected');

const NOT_INHERITED = 'One from defaults or a step with use does not count.';

function guardHint(field: string, owned: Owned): string {
  return `The cloud's deletion protection is on. Turn ${field} off in its ensure step and apply that first.${guardInput(owned)}`;
}

function guardInput({ step }: Owned): string {
  const use = outermostUse(step ?? '');
  return use === null
    ? ''
    : ` A module may take that as an input in ${use}: the shipped ones call it deletion_protection.`;
}

/** The step that last declared `owned`, for a reader who runs `stack`. For a module's step, also the step with `use`. */
function stepToEdit({ step, urn, stack: own }: Owned, stack: string | null): Hint {
  const use = outermostUse(step ?? '');
  const name = step === null || step === urn ? sentence`the step of ${mention(urn)}` : `the step ${step}`;
  return sentence`${name}${own === stack ? '' : ` of stack ${own}`}${use === null ? '' : ` (or ${use}, which uses its module)`}`;
}

/** A module's step can't lift a protection alone. */
function andInUse({ step }: Owned): string {
  const use = outermostUse(step ?? '');
  return use === null ? '' : ` and in ${use}, which uses its module`;
}

/** The edit that ends the protection of `owned`. Removing `protect: true` is none: the log keeps the last value. */
export function liftingEdit(owned: Owned, guard: string | null, stack: string | null): Hint {
  return sentence`write protect: false ${guard === null ? '' : `and turn ${guard} off `}in ${stepToEdit(owned, stack)}`;
}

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
    // An unmanaged resource has no ensure step.
    if (this.#isDeleteStep && this.#loggedAs(owned).length === 0)
      return {
        ...reason,
        hint: `The cloud's deletion protection is on. Turn ${guard} off with the cloud's own tools first.`,
      };
    const rest = withoutGuard(protection);
    const isStillKept = this.#namesItsResource ? isExplicit(rest) : isProtected(rest);
    return {
      ...reason,
      hint: guardHint(guard, owned) + (isStillKept ? ' In that apply, also write protect: false.' : ''),
    };
  }

  /** `containers` lists the candidate's containers at every depth, nearest first. */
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

  /** `attached` are the resources outside `owned` that its delete takes along, such as a machine's disks. */
  ofAttached(owned: Owned, attached: readonly Owned[]): Reason | undefined {
    const data = attached.find((one) => this.keeps(one));
    if (data === undefined) return undefined;
    const traits = this.#deletion.ownership.catalogueOf(owned.urn)?.traitsOf(owned.resourceType);
    const isDeclared = this.#deletion.staying?.declaredAlong?.has(data.resourceId ?? '');
    const removing = isDeclared && this.#asCandidate(data) === undefined ? ' and then remove that step' : '';
    const hint = sentence`Apply protect: false to ${stepToEdit(data, owned.stack)}${removing}, or ${traits?.howToKeepAttached ?? 'detach its resource'}.`;
    return { kind: 'needed', why: phrase('takes_protected_along', data.urn), hint };
  }

  /** `contents` are the resources inside `owned` that its delete takes along. Of the defaults, only a key's counts. */
  ofContents(owned: Owned, contents: readonly Owned[]): Reason | undefined {
    const takesKeys = this.#deletion.ownership.hasTrait(owned, 'takesContents');
    const inner =
      contents.find((one) => isExplicit(this.#protectionOf(one))) ??
      contents.find((one) => takesKeys && this.#isProtectedKey(one, enclosing(this.#deletion.ownership, one)));
    if (inner === undefined) return undefined;
    const edit = liftingEdit(inner, this.#protectionOf(inner).guard, owned.stack);
    const hint = sentence`It contains ${mention(inner.urn)}, which is protected. First ${edit}, and apply that.`;
    return { kind: 'needed', why: phrase('takes_protected_along', inner.urn), hint };
  }

  /** Keeps a candidate for a lock, where a waiver or an inherited `protect: false` has let it pass the other rules. */
  ofLocks(candidate: Candidate): Reason | undefined {
    const { ownership } = this.#deletion;
    const { owned, step } = candidate;
    const around = step?.enclosing ?? enclosing(ownership, owned);
    const container = around
      .filter((outer) => isLock(this.#protectionOf(outer, this.#asCandidate(outer)?.step)))
      .find((outer) => this.#lockCovers(outer, candidate) && !this.#entryFrees(candidate, ownership.keyOf(outer.urn)));
    if (container !== undefined && !this.#isReleasedFrom('locked parent', candidate)) {
      const why = phrase('kept_with_protected', this.#asCandidate(container)?.name ?? container.urn);
      return { kind: 'contained', why, hint: this.#lockHint(container, candidate) };
    }
    if (!this.#namesItsResource || this.#isReleasedFrom('key', candidate)) return undefined;
    const logged = this.#loggedAs(owned)[0] ?? owned;
    if (!this.#isProtectedKey(logged, around)) return undefined;
    const hint = `A key and its versions are protected by default, because the data that they encrypted is lost with them. To delete it, write protect: false in this step. ${NOT_INHERITED}`;
    return { kind: 'protected', why: PROTECTED, protection: this.#protectionOf(logged), hint };
  }

  /** Whether the resource's own protection holds in this deletion. `ofLocks` catches a key that is merely named. */
  keeps(owned: Owned, protection = this.#protectionOf(owned)): boolean {
    return this.#namesItsResource || this.hasConsent(owned) ? isExplicit(protection) : isProtected(protection);
  }

  /** Only a candidate can have consent, so a resource that stays keeps its protection, and all that it uses. */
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

  #entryFrees({ owned, guardedParent }: Candidate, container: ResourceKey): boolean {
    const { way, ownership } = this.#deletion;
    if (guardedParent === undefined || ownership.keyOf(guardedParent.urn) !== container) return false;
    return isEndedBy('guarded parent', way, 'unprotect') && this.hasConsent(owned);
  }

  #lockCovers(outer: Owned, { owned, step }: Candidate): boolean {
    const { way, ownership } = this.#deletion;
    // The provider blocks such a step, unless the same plan turns the protection off.
    if (this.#isDeleteStep && ownership.hasTrait(owned, 'inheritsGuard')) return false;
    if (!ownership.hasTrait(owned, 'isGrant')) return true;
    // Access must stay revocable, so a grant stays only if it was to go for no other reason than its resource's end.
    const isDestroyedTogether = way === 'destroy' && step !== undefined && this.#asCandidate(outer) !== undefined;
    return isDestroyedTogether && this.#protectionOf(outer).guard !== null;
  }

  /** A version has its key's protection. Only if no stack owns the key does the version's own default stand in. */
  #isProtectedKey(owned: Owned, around: readonly Owned[]): boolean {
    const { ownership } = this.#deletion;
    const isFirm = (one: Owned) => ownership.hasTrait(one, 'hasFirmProtection');
    return isFirm(owned) && !around.some(isFirm) && isProtected(protectionOf(ownership, owned));
  }

  #lockHint(container: Owned, { owned, step }: Candidate): Hint {
    const guard = this.#protectionOf(container).guard;
    const where = stepToEdit(container, owned.stack);
    const forAll =
      guard === null
        ? sentence`Its key's protection covers it. To end that, write protect: false in ${where}, and apply that first.`
        : sentence`The cloud's deletion protection of its container covers it. Turn ${guard} off in ${where}, and apply that first.${guardInput(container)}`;
    if (this.#deletion.ownership.hasTrait(owned, 'inheritsGuard')) return forAll;
    const alone =
      step === undefined
        ? 'declare it again with protect: false in its own step, apply that, then remove the step'
        : `write protect: false in its own step${andInUse(owned)}${this.#isDeleteStep ? '' : ', and apply that first'}`;
    return sentence`${forAll} To delete it alone, ${alone}. ${NOT_INHERITED}`;
  }

  #asCandidate({ urn }: Owned): Candidate | undefined {
    return this.#candidates.get(this.#deletion.ownership.keyOf(urn));
  }

  /** The log's entries for the resource of a delete step, which may name it otherwise than its ensure step did. */
  #loggedAs({ urn, resourceId, resourceType }: Owned): readonly Owned[] {
    return this.#deletion.ownership.entriesFor(resourceType, urn, resourceId, null);
  }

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
    const { ownership, live } = this.#deletion;
    return protectionOf(ownership, owned, { live: live?.get(ownership.keyOf(owned.urn)), step });
  }

  #entriesOf(key: ResourceKey): readonly Owned[] {
    return this.#deletion.ownership.resources.get(key) ?? [];
  }
}
