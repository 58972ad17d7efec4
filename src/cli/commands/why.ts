import { infra } from '../../core/advice.ts';
import { historyOf } from '../../eventlog/history.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { LOG_FLAGS, OUTPUT_FLAGS, reworded } from '../../library/flags.ts';
import { completeCommands } from '../../library/hints/next-command.ts';
import type { Call } from '../../library/run/call.ts';
import { withLogs } from '../../library/wiring/logs.ts';
import { targetOf } from '../../library/workspace/authority.ts';
import { openWorkspace } from '../../library/workspace/workspace.ts';
import { Ownership } from '../../ownership/identity.ts';
import { whyDocument } from '../../views/json/reports.ts';
import { historyView } from '../../views/model/log.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../run/with-output.ts';
import { historyEntries } from './log-show.ts';

export const command: CommandSpec = {
  operands: [['<urn>', 'the URN of the resource, current or former']],
  flags: [
    reworded('emulator', "in the emulator's log"),
    ...LOG_FLAGS,
    'impersonate',
    'config',
    'timeoutMs',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: ['infra why google:cloudresourcemanager:project:acme-dns-prod'],
  run: withOutput('why', why),
};

async function why(call: Call): Promise<ExitCode> {
  const [urn = ''] = call.operands;
  const workspace = await openWorkspace(call);
  const report = await withLogs(call, workspace, async ({ log, parts }) => {
    const likeliest = targetOf(call);
    const first = await log.read(likeliest);
    const others = await Promise.all(first.targets.filter((name) => name !== likeliest).map((name) => log.read(name)));
    const aliases = [first, ...others].flatMap(({ model }) => new Ownership(call.catalogues, model).spellingsOf(urn));
    const rows = await historyOf(parts, [urn, ...aliases]);
    return { entries: historyEntries(rows, workspace.config.env), diagnostics: first.diagnostics };
  });
  const { entries, diagnostics } = report;
  for (const { item } of entries)
    if (item.kind === 'fact') call.output.stream({ type: 'fact', provider_fact: item.fact });
  const unknown = `The log knows nothing about ${urn}. \`${completeCommands(call, infra('log owned'))}\` lists the owned resources.`;
  const title = entries.length === 0 ? unknown : urn;
  await call.output.result(report, {
    view: () => historyView(title, entries, diagnostics),
    json: () => whyDocument(urn, entries, diagnostics),
  });
  return EXIT.done;
}
