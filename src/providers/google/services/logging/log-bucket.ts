import type { Json } from '../../../../core/values/value.ts';
import { refine } from '../../generic/model/refine.ts';

const onlyOn = (declared: Json) => declared === true;

export const refinement = refine('logging.buckets', {
  noun: 'log bucket',
  knownInDepth: true,
  example: { project: 'acme-logs', location: 'global', name: 'audit', retentionDays: 400 },
  name: ['projects/{project}/locations/{location}/buckets/{name}', '{parent}/locations/{location}/buckets/{name}'],
  singleton: (name) => /\/_(Default|Required)$/.test(name),
  canUpdateTo: { locked: onlyOn, analyticsEnabled: onlyOn },
  // 0 asks for Google's default.
  same: { retentionDays: (declared, live) => declared === 0 && live === 30 },
  retention: { days: 7, undelete: true },
  deletes: 'the log entries in it',
});
