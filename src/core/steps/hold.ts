// Why a step is held or skipped. Code asks for the `reason`; only output uses the words.

const WORDS = Object.freeze({
  dry_run: 'dry_run',
  report: 'reconcile is report',
  adopt: 'reconcile is adopt',
  no_auth: 'no auth',
  protected: 'protected',
  unselected: 'not selected by --target or --exclude',
  not_adoptable: 'adopt takes ensure steps only',
  not_destroyable: 'destroy takes ensure steps only',
  with_container: 'goes with what it lies in',
});

/** Why an unblocked change is not made. */
export type Hold =
  | { readonly reason: 'dry_run' | 'report' | 'adopt' | 'no_auth' | 'protected' }
  /** A rule of ownership/retention.ts keeps the resource. */
  | { readonly reason: 'retained'; readonly text: string; readonly isProtected?: boolean };

/** Why a step is not planned at all. */
export type Skip =
  | { readonly reason: 'unselected' | 'with_container' }
  /** `namesNobody`: it is written as an ensure step, but only carries an authority. */
  | { readonly reason: 'not_adoptable' | 'not_destroyable'; readonly namesNobody: boolean }
  | { readonly reason: 'held'; readonly hold: Hold }
  /** The playbook's own conditions leave the step out. */
  | { readonly reason: 'condition'; readonly text: string };

export function reasonText(why: Hold | Skip): string {
  if (why.reason === 'held') return `held: ${reasonText(why.hold)}`;
  if ('namesNobody' in why && why.namesNobody) return 'it names no member, so it has no grant';
  return 'text' in why ? why.text : WORDS[why.reason];
}
