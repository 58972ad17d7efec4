/**
 * Where a rule does not hold, and why. Each line is where the referee lets a breach pass, and `docs/safety.md` has each
 * under "Not promised".
 */
export const EXCEPTIONS = {
  'an edit just before the write': 'Without an etag, the cloud cannot refuse a write that follows an edit closely.',
  'an edit during a create': 'A create sends every declared field, also in the requests that complete it.',
  'an edit of a hidden value': 'A digest has no trace of a value that may be a secret.',
  'a namesake without a mark': 'The cloud answers nothing that tells the two apart, or the resource holds no data.',
  'a namesake of a found resource': 'Only a create or an adoption records a mark.',
  'a namesake of an unanswered create': 'Nothing says who made a resource that is exactly as declared.',
  'a namesake made during the create': 'The mark comes from the first read after the create.',
  'an unanswered create that differs': "Its resource counts as found, and a preview's destroy gives those up.",
  'an unanswered create that fails later': 'No answer has named its operation, so only a read can confirm it.',
  'a read that lags behind an interrupted delete': 'Nothing tells it from a delete that had no effect.',
  'a take-over that a crash cuts in two': 'Older readers of the log need the fact that gives the resource up first.',
} as const;

export type Exception = keyof typeof EXCEPTIONS;
