import { infra } from '../../../core/advice.ts';
import { failure } from '../../../core/diagnostics.ts';
import { copyLog } from '../../../eventlog/copy.ts';
import { Environment } from '../../../playbook/render/environment.ts';
import { envelope } from '../../../views/json/diagnostic.ts';
import { view } from '../../../views/model/view.ts';
import { count, escapeText } from '../../../views/text.ts';
import { EXIT, type ExitCode } from '../../exit-codes.ts';
import type { Call } from '../../run/call.ts';
import { withLog, withLogs } from '../../wiring/logs.ts';
import { eventlogSource, openWorkspace } from '../../workspace/workspace.ts';

/** `infra log copy FROM TO`. */
export async function copyRows(call: Call): Promise<ExitCode> {
  const { host, output } = call;
  const [, fromUrl, toUrl] = call.operands;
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
    secrets: new Environment(workspace.config.env, false).secretTexts,
  };
  const { diagnostics, ...summary } = await withLogs(call, source, ({ chained: from }) =>
    withLog(call, target, async (to) => {
      if (from === null || !('extend' in to))
        throw failure('USAGE', "A NoETL server's log has no chain to copy.", 'read it with --read-eventlog');
      return { from: from.url, to: to.url, ...(await copyLog(from, to, options)), head: await to.head() };
    }),
  );
  const { rows, copied, to, head } = summary;
  const text = escapeText(`Copied ${count(copied, 'row')} to ${to}, which now has ${rows}. Head: ${head ?? 'none'}`);
  output.stream({ type: 'summary', summary: { rows, copied } });
  await output.result(
    { diagnostics },
    {
      view: () => view({ title: text, diagnostics }),
      json: () => envelope('log copy', summary, diagnostics),
    },
  );
  return EXIT.done;
}
