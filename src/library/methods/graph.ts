import type { GraphReport, GraphStack } from '../../core/documents/reports.ts';
import { graphOfPlaybook } from '../../verbs/graph.ts';
import { hasSeveralStacks } from '../flags.ts';
import { openSelected } from '../playbooks/load-joined-stacks.ts';
import { withPlaybooksToRead } from '../playbooks/optional-playbooks.ts';
import type { Call } from '../run/call.ts';
import { settingsOfStack } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';

export async function graph(given: Call): Promise<GraphReport> {
  const isOfOperands = given.playbooks.length > 0 && !hasSeveralStacks(given.flags);
  // A graph uses no network, so not a shared log either.
  const call = isOfOperands ? given : await withPlaybooksToRead({ ...given, flags: { ...given.flags, offline: true } });
  const loaded = await openSelected(call);
  const { playbook, options, notices, source } = loaded;
  const { steps, diagnostics } = graphOfPlaybook(call.catalogues, playbook, options);
  return {
    playbooks: [...new Set(source.files.map(({ path }) => path))],
    steps,
    ...(options.stacks && { stacks: options.stacks.map((stack) => graphStack(loaded, stack)) }),
    // No output changes the drawing of stacks.
    diagnostics: [...notices.filter(({ code }) => !options.stacks || code !== 'NEEDS_UNKNOWN'), ...diagnostics],
  };
}

function graphStack({ config, fullSource }: LoadedPlaybook, stack: string): GraphStack {
  const needs = [...new Set(settingsOfStack(config, stack)?.needs.values())];
  return { stack, needs, playbooks: fullSource.files.flatMap((file) => (file.stack === stack ? file.path : [])) };
}
