import { objectOf } from '../../../../core/values/value.ts';
import { within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/refine.ts';

const alertPolicy = refine('monitoring.alertPolicies', {
  knownInDepth: true,
  ordered: ['conditions.conditionThreshold.denominatorAggregations'],
  sets: ['notificationChannels'],
  failure: ({ validity }) => {
    const { code, message = `code ${code}` } = objectOf(validity);
    return code ? `the policy is invalid: ${message}` : null;
  },
});

const CREDENTIALS = within('labels', ['auth_token', 'password', 'service_key']);

const channel = refine('monitoring.notificationChannels', {
  knownInDepth: true,
  uncertain: ['type', 'verificationStatus'],
  secret: CREDENTIALS,
  // Google answers them cut short, or not at all.
  serverRewritten: CREDENTIALS,
});

const uptimeCheck = refine('monitoring.uptimeCheckConfigs', {
  knownInDepth: true,
  fixed: ['monitoredResource', 'resourceGroup', 'syntheticMonitor', 'checkerType', 'httpCheck.requestMethod'],
  same: { 'httpCheck.path': (declared, live) => live === `/${declared}` },
});

export const refinement = [alertPolicy, channel, uptimeCheck];
