// Why a step is held or skipped. Code tests the `reason`; the words for each reason are only for output.

import type { Remedy } from '../advised-edits.ts';
import { type Hint, hintText } from '../command-hints.ts';
import { keeperIn, mentions, type Phrase, phrase, phraseSentence } from './reason-phrases.ts';

type PlainHold = {
  readonly reason:
    | 'dry_run'
    | 'report'
    | 'adopt'
    | 'excluded'
    | 'inside_excluded'
    | 'dependency'
    | 'no_auth'
    | 'protected';
  /** The edit that ends a protection, which the report's closing lines repeat. */
  readonly remedy?: Remedy | undefined;
};

/** An entry of `unprotect` that would end a hold, together with the plan's other offers. No digest covers it. */
export interface UnprotectOffer {
  readonly urn: string;
  /** The playbook that must list it. */
  readonly file: string;
  /** That playbook has the key already. */
  readonly hasKey: boolean;
  /** The cloud deletes the resource only if it is empty. */
  readonly mustBeEmpty?: boolean;
}

/** A resource's own protection, where that is all that its hold has to tell. No digest covers it. */
export interface PlainProtection {
  /** The cloud's deletion protection, a `protect: true`, the resource's data, or the default of its kind. */
  readonly by: 'cloud' | 'word' | 'data' | 'kind';
  /** The address of a resource that would keep it even without the protection. */
  readonly alsoKeptBy?: string | undefined;
}

/** Why a step's change is shown but not made, although the step is not blocked. */
export type Hold =
  | PlainHold
  /** A rule of ownership/protection/retention.ts, or of an authoritative step, keeps the resource. */
  | {
      readonly reason: 'retained';
      readonly why: Phrase;
      readonly isProtected?: boolean;
      readonly remedy?: Remedy | undefined;
      readonly hasLostStep?: boolean;
      readonly unprotect?: UnprotectOffer;
      readonly protection?: PlainProtection | undefined;
    };

/** A hold as a shown or stored plan has it, with its phrase put into words. */
export type ShownHold =
  | PlainHold
  | {
      readonly reason: 'retained';
      readonly text: Hint;
      readonly isProtected?: boolean;
      readonly remedy?: Remedy | undefined;
      readonly hasLostStep?: boolean;
      readonly unprotect?: UnprotectOffer;
      readonly protection?: PlainProtection | undefined;
      /** The address or URN of the resource that stays, and that contains or needs this one. */
      readonly keeper?: string | undefined;
      /** A group's old machines use the resource until a person updates them. */
      readonly awaitsRollout?: true;
      /** The stack did not make the resource. */
      readonly isFound?: true;
    };

/** Why a step is not planned at all. */
export type Skip =
  | { readonly reason: 'unselected' | 'with_container' }
  /**
   * `adopt` and `destroy` take only ensure steps. `namesNobody`: the step is written as an ensure step, but it is
   * authoritative and lists no member, so it has no grant to adopt or destroy.
   */
  | { readonly reason: 'not_adoptable' | 'not_destroyable'; readonly namesNobody: boolean }
  | { readonly reason: 'held'; readonly hold: Hold }
  /** A condition in the playbook, such as `when`, leaves the step out. */
  | { readonly reason: 'condition'; readonly why: Phrase };

export function reasonPhrase(reason: Hold | Skip): Phrase {
  if (reason.reason === 'held') return phrase('held', reasonPhrase(reason.hold));
  return 'why' in reason ? reason.why : phrase(reason.reason);
}

export function reasonText(reason: Hold | ShownHold | Skip): string {
  return hintText(reasonSentence(reason));
}

export function reasonSentence(reason: Hold | ShownHold | Skip): Hint {
  if ('namesNobody' in reason && reason.namesNobody) return 'it names no member, so it has no grant';
  return 'text' in reason ? reason.text : phraseSentence(reasonPhrase(reason));
}

export function shownHold(hold: Hold): ShownHold {
  if (hold.reason !== 'retained') return hold;
  const { why, ...rest } = hold;
  const awaitsRollout = mentions(why, 'update_not_rolled_out');
  return {
    ...rest,
    text: phraseSentence(why),
    keeper: keeperIn(why),
    ...(awaitsRollout && { awaitsRollout }),
    ...(why.key === 'found' && { isFound: true }),
  };
}
