import type { ProviderFact } from '../../core/log/facts.ts';
import type { LoggedApply } from '../event-log.ts';

const DIGEST = /^[0-9a-f]{64}$/;

/** The part of a fact that tells which apply wrote it. */
interface AppliedFact extends Pick<ProviderFact, 'stack' | 'forgotten'> {
  readonly digest?: string | undefined;
  readonly playbook?: string | undefined;
}

type Draft = { -readonly [Key in keyof LoggedApply]: LoggedApply[Key] };

/**
 * Tracks the last apply of each playbook of each stack. A run that only deleted may have been a destroy, which just its
 * stored plan can tell. So such a run is listed in addition to the apply before it.
 */
export class LastApplies {
  /** Oldest first. */
  readonly #byStack = new Map<string, Draft[]>();

  constructor(from: readonly LoggedApply[] = []) {
    for (const apply of from) this.#byStack.getOrInsert(apply.stack, []).push({ ...apply });
  }

  add({ stack, digest, playbook, forgotten }: AppliedFact, isDelete: boolean, recordedAt: string | null): void {
    if (digest === undefined || playbook === undefined || forgotten) return;
    const known = this.#byStack.get(stack) ?? [];
    const newest = known.at(-1);
    const isSole = known.find((apply) => apply.playbook === playbook) === newest;
    // Most facts follow another of their run.
    if (newest?.digest === digest && newest.playbook === playbook && (isDelete || isSole)) {
      newest.recordedAt = recordedAt;
    } else if (DIGEST.test(digest)) {
      const others = known.filter((apply) => apply.playbook !== playbook || (isDelete && apply.digest !== digest));
      this.#byStack.set(stack, [...others, { stack, playbook, digest, recordedAt }]);
    }
  }

  list(): readonly LoggedApply[] {
    return [...this.#byStack.values()].flat().map((apply) => ({ ...apply }));
  }
}
