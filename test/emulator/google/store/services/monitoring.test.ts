import { expect, test } from 'vitest';
import { open, P, refused, STRICT } from '../support.ts';

test('Monitoring names conditions, hides tokens and keeps a channel that is in use', async () => {
  const { monitoring } = await open(STRICT);
  const channel = await monitoring('POST notificationChannels', { labels: { auth_token: 'made-up-1234' } });
  expect(channel.labels).toEqual({ auth_token: '********1234' });
  const policy = await monitoring('POST alertPolicies', {
    enabled: false,
    conditions: [{}],
    notificationChannels: [channel.name],
  });
  expect(policy).toMatchObject({ enabled: false, conditions: [{ name: expect.stringContaining(policy.name) }] });
  expect(await monitoring(`DELETE ${channel.name.slice(P.length + 1)}`)).toEqual(refused('referenced'));
});
