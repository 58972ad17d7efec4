import { infra } from '../../core/advice.ts';
import { innerAddresses, isWithin, withoutKeys } from '../../core/steps/address.ts';
import { type HasHistory, historyOf } from '../../eventlog/history.ts';
import { Ownership } from '../../ownership/identity.ts';
import { whyDocument } from '../../views/json/reports.ts';
import { historyView } from '../../views/model/verbs/log.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { completeCommands } from '../hints/next-command.ts';
import type { Call } from '../run/call.ts';
import { withLogs } from '../wiring/logs.ts';
import { targetOf } from '../workspace/authority.ts';
import { openWorkspace } from '../workspace/workspace.ts';
import { historyEntries } from './log-show.ts';

export async function why(call: Call): Promise<ExitCode> {
  const [subject = ''] = call.operands;
  const workspace = await openWorkspace(call);
  const report = await withLogs(call, workspace, async ({ log, parts }) => {
    const likeliest = targetOf(call);
    const first = await log.read(likeliest);
    const others = await Promise.all(first.targets.filter((name) => name !== likeliest).map((name) => log.read(name)));
    const urns = /^[a-z]+:/.test(subject) ? [subject] : [subject, ...(await urnsOfStep(parts, subject))];
    const owners = [first, ...others].map(({ model }) => new Ownership(call.catalogues, model));
    const aliases = owners.flatMap((ownership) => urns.flatMap((urn) => ownership.spellingsOf(urn)));
    const rows = await historyOf(parts, [...urns, ...aliases]);
    return { entries: historyEntries(rows, workspace.config.env), diagnostics: first.diagnostics };
  });
  const { entries, diagnostics } = report;
  for (const { item } of entries)
    if (item.kind === 'fact') call.output.stream({ type: 'fact', provider_fact: item.fact });
  const unknown = `The log knows nothing about ${subject}. \`${completeCommands(call, infra('log owned'))}\` lists the owned resources.`;
  const title = entries.length === 0 ? unknown : subject;
  await call.output.result(report, {
    view: () => historyView(title, entries, diagnostics),
    json: () => whyDocument(subject, entries, diagnostics),
  });
  return EXIT.done;
}

/**
 * All resources that a step, the instances of its loop or the steps of its module have ever written. If no playbook
 * has such a step, the name means those inside modules.
 */
async function urnsOfStep(logs: readonly HasHistory[], name: string): Promise<ReadonlySet<string>> {
  const [outer, inner] = [new Set<string>(), new Set<string>()];
  const isMeant = (address: string) => isWithin(address, name) || isWithin(withoutKeys(address), name);
  const note = (urn: string, address = '') => {
    // The address of a prune is the URN.
    if (address === '' || address === urn) return;
    if (isMeant(address)) outer.add(urn);
    else if (innerAddresses(address).some(isMeant)) inner.add(urn);
  };
  for (const log of logs)
    await log.history(({ entry: { item } }) => {
      if (item.kind === 'fact') note(item.fact.urn, item.fact.step);
      if (item.kind === 'intent') note(item.intent.urn, item.intent.address);
    });
  return outer.size > 0 ? outer : inner;
}
