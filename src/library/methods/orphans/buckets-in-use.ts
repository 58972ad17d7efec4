import type { BucketInUse } from '../../../verbs/orphans/users.ts';
import type { Flags } from '../../flags.ts';
import type { Workspace } from '../../workspace/workspace.ts';

/** The buckets of the given states, also of excluded ones, and of the event logs. */
export function bucketsInUse({ fromTerraform }: Flags, { eventlog, readEventlogs }: Workspace): readonly BucketInUse[] {
  const logs = [eventlog, ...readEventlogs].flatMap((log) => (log.kind === 'shared' ? log.url : []));
  const bucketsOf = (sources: readonly string[], holds: BucketInUse['holds']) =>
    sources.flatMap((source) => {
      const [url, name] = /^(?:gs|s3):\/\/([^/]+)/.exec(source) ?? [];
      return url === undefined || name === undefined ? [] : { name, url, holds };
    });
  return [...bucketsOf(fromTerraform, 'the Terraform states'), ...bucketsOf(logs, 'the event log')];
}
