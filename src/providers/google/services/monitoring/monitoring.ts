import { objectOf } from '../../../../core/values/value.ts';
import { within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/refine.ts';

const alertPolicy = refine('monitoring.alertPolicies', {
  changes: { knownInDepth: true },
  lists: { ordered: ['conditions.conditionThreshold.denominatorAggregations'], sets: ['notificationChannels'] },
  health: {
    failure: ({ validity }) => {
      const { code, message = `code ${code}` } = objectOf(validity);
      return code ? `the policy is invalid: ${message}` : null;
    },
  },
});

const CREDENTIALS = within('labels', ['auth_token', 'password', 'service_key']);

const channel = refine('monitoring.notificationChannels', {
  changes: { knownInDepth: true, uncertain: ['type', 'verificationStatus'] },
  compare: {
    // Google answers them cut short, or not at all.
    serverRewritten: CREDENTIALS,
  },
  secrets: { mayBeLiteral: CREDENTIALS },
});

const uptimeCheck = refine('monitoring.uptimeCheckConfigs', {
  changes: {
    knownInDepth: true,
    fixed: ['monitoredResource', 'resourceGroup', 'syntheticMonitor', 'checkerType', 'httpCheck.requestMethod'],
  },
  compare: { same: { 'httpCheck.path': (declared, live) => live === `/${declared}` } },
});

export const refinement = [alertPolicy, channel, uptimeCheck];
