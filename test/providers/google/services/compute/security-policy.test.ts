import { expect, it } from 'vitest';
import { applied, merging } from '../../support/merging.ts';

it.each([
  ['redirect', { redirectOptions: { type: 'GOOGLE_RECAPTCHA' } }],
  ['throttle', { rateLimitOptions: { conformAction: 'allow' } }],
])("clears the options of a Cloud Armor rule's former action: %s", async (action, options) => {
  const live = { rules: [{ priority: 1, action, ...options }] };
  const rule = { priority: 1, action: 'deny(403)' };
  const { sent } = await merging('compute.securityPolicies', { rules: [rule] }, live, applied(live));
  // An organisation's policy has no mask for a rule, so the body names the cleared member.
  expect(sent.map(({ body }) => body)).toEqual([{ ...rule, [String(Object.keys(options))]: null }]);
});
