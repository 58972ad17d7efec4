import { infra } from '../../../core/command-hints.ts';
import { failure } from '../../../core/diagnostics.ts';
import { copyLog } from '../../../eventlog/copy.ts';
import type { CopiedLog } from '../../../views/model/verbs/log.ts';
import type { Call } from '../../run/call.ts';
import { secretTextsOf } from '../../run/secret-variables.ts';
import { withLog, withLogs } from '../../wiring/logs.ts';
import { eventlogSource, openWorkspace } from '../../workspace/workspace.ts';

interface CopyOptions {
  readonly fromUrl: string | undefined;
  readonly toUrl: string | undefined;
}

/** `infra log copy FROM TO`. */
export async function logCopy(call: Call, { fromUrl, toUrl }: CopyOptions): Promise<CopiedLog> {
  const { host, listener } = call;
  if (fromUrl === undefined || toUrl === undefined)
    throw failure(
      'USAGE',
      'log copy needs FROM and TO.',
      infra('log copy', '.infra/eventlog.jsonl', 'gs://bucket/prefix'),
    );
  const workspace = await openWorkspace(call);
  const source = { ...workspace, eventlog: eventlogSource(fromUrl, host.cwd, false), readEventlogs: [] };
  const target = { ...workspace, eventlog: eventlogSource(toUrl, host.cwd, true) };
  const options = {
    mapForeign: call.catalogues.toOurs,
    secrets: secretTextsOf(workspace.config),
  };
  const report = await withLogs(call, source, ({ chained: from }) =>
    withLog(call, target, async (to) => {
      if (from === null || !('extend' in to))
        throw failure('USAGE', "A NoETL server's log has no chain to copy.", 'read it with --read-eventlog');
      return { from: from.url, to: to.url, ...(await copyLog(from, to, options)), head: await to.head() };
    }),
  );
  listener.stream({ type: 'summary', summary: { rows: report.rows, copied: report.copied } });
  return report;
}
