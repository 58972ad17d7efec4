import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  rules: [
    {
      when: [{ text: /instance is not running|when the instance is stopped/i }],
      code: 'INSTANCE_STOPPED',
      cause: 'The instance is stopped.',
      hint: 'Start the instance (settings.activationPolicy: ALWAYS), then plan again.',
    },
  ],
  // An instance is being created, restarted or maintained.
  transitionReason: 'invalidState',
};
