import { hasOpenSessions } from '../../transport/failure-details.ts';
import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  rules: [
    {
      when: [{ text: /instance is not running|when the instance is stopped/i }],
      code: 'INSTANCE_STOPPED',
      cause: 'The instance is stopped.',
      hint: 'Start the instance (settings.activationPolicy: ALWAYS), then plan again.',
    },
    {
      when: [{ test: hasOpenSessions }],
      code: 'IN_USE',
      cause: "It can't be deleted while clients are connected to it.",
      hint: 'Stop its clients or end their sessions, then run the same command again.',
    },
    {
      when: [{ text: /cannot be dropped because some objects depend on it/i }],
      code: 'IN_USE',
      cause: "It can't be deleted while it owns objects or has privileges in a database.",
      hint: 'In each database, hand them to another user (REASSIGN OWNED, then DROP OWNED). Then run the same command again.',
    },
  ],
  // An instance is being created, restarted or maintained.
  transitionReason: 'invalidState',
  // The console creates instances without this API, so a person's project may well have some.
  hidesResources: ({ quotaProject, isPerson }) => quotaProject !== null || isPerson === true,
};
