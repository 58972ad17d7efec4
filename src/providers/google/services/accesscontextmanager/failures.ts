import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  rules: [
    {
      // Unlike other APIs, this one returns 400 for a stale etag.
      when: [{ test: ({ message }) => /does not match the eTag of the current version/i.test(message) }],
      code: 'CONFLICT',
      cause: 'The access policy changed since it was read (its etag does not match).',
    },
  ],
};
