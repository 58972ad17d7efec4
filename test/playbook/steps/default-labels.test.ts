import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { loadOnGoogle } from '../../support/load-on-google.ts';

const [TEAM, ADDRESS] = [{ team: 'shop' }, { email_address: 'ops@acme.example' }];

test.each([
  [{ ...TEAM, ...ADDRESS }, {}, ADDRESS],
  [TEAM, {}, undefined],
  [TEAM, { labels: { own: 'kept' } }, { own: 'kept' }],
])('of the default labels %j, a channel with %j gets %j', async (labels, own, kept) => {
  const input = { project: 'acme-shop', displayName: 'Ops', type: 'email', ...own };
  const { playbook } = await loadOnGoogle([google('it', 'monitoring.notificationChannels.ensure', input)], {
    input: { labels },
  });
  expect(playbook?.steps.map((step) => step.input['labels'])).toEqual([kept]);
});
