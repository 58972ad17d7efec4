/** A way in which an interrupted apply may end otherwise than an undisturbed one. */
export interface Exception {
  /** The page of the manual that states the reason, and its words. */
  readonly page: string;
  readonly reason: string;
  /** Each of these must need it. */
  readonly applies: readonly `${string} ${'create' | 'edit'}`[];
  /** The differing lines that it excuses. */
  readonly lines: RegExp;
  /** It holds only if the next plan has this warning. */
  readonly warning?: string;
}

export const EXCEPTIONS: readonly Exception[] = [
  {
    page: 'reference/google.md',
    reason: 'Each retry of a Cloud Run service makes a revision.',
    applies: ['service create', 'payments create'],
    lines: /^. google\.\/\/run\/\S+\.latest(Created|Ready)Revision = /,
  },
  {
    page: 'reference/workloads.md',
    reason: 'If the create gets no response, the pool stays, and each plan warns of it',
    applies: ['cluster create'],
    lines: /default-pool/,
    warning: 'CREATE_UNFINISHED',
  },
];
