import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const RULE = { name: `${PROJECT}/global/firewalls/out`, direction: 'EGRESS', denied: [{ IPProtocol: 'all' }] };
const SUBNET = { name: `${PROJECT}/regions/europe-west1/subnetworks/apps`, network: 'n', ipCidrRange: '10.0.0.0/24' };
const metadata = 'INCLUDE_ALL_METADATA';

it.each([
  ['firewalls', { logConfig: { metadata } }, true],
  ['firewalls', { logConfig: { metadata, enable: true } }, false],
  ['firewalls', { logConfig: { metadata, enable: false } }, false],
  ['firewalls', { logConfig: null }, false],
  ['firewalls', {}, false],
  ['subnetworks', { logConfig: { flowSampling: 0.5 } }, true],
  ['subnetworks', { logConfig: { flowSampling: 0.5 }, enableFlowLogs: true }, false],
])('a step of %s with %j is warned that it turns no logs on: %s', async (kind, fields, isWarned) => {
  const cloud = await openProject();
  const input = { ...(kind === 'firewalls' ? RULE : SUBNET), ...fields };
  cloud.write({ steps: [google('one', `compute.${kind}.ensure`, input)] });
  const { plan } = await cloud.plan('--offline');
  expect(plan.diagnostics.some(({ code }) => code === 'LOGS_NOT_ENABLED')).toBe(isWarned);
});
