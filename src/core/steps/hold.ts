// Why a step is held or skipped. Code tests the `reason`; the words for each reason are only for output.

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

/** Why a change is shown in the plan but not applied, although nothing blocks it. */
export type Hold =
  | { readonly reason: 'dry_run' | 'report' | 'adopt' | 'no_auth' | 'protected' }
  /** A rule of ownership/retention.ts keeps the resource from deletion. `text` is that rule's reason. */
  | { readonly reason: 'retained'; readonly text: string; readonly isProtected?: boolean };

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
  | { readonly reason: 'condition'; readonly text: string };

export function reasonText(why: Hold | Skip): string {
  if (why.reason === 'held') return `held: ${reasonText(why.hold)}`;
  if ('namesNobody' in why && why.namesNobody) return 'it names no member, so it has no grant';
  return 'text' in why ? why.text : WORDS[why.reason];
}
