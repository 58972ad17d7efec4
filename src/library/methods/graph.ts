import type { GraphReport } from '../../core/documents/reports.ts';
import { graphOfPlaybook } from '../../verbs/graph.ts';
import { openPlaybook } from '../playbooks/open.ts';
import type { Call } from '../run/call.ts';

export async function graph(call: Call): Promise<GraphReport> {
  const { playbook, options, notices, source } = await openPlaybook(call);
  const { steps, diagnostics } = graphOfPlaybook(call.catalogues, playbook, options);
  return { playbooks: source.files.map(({ path }) => path), steps, diagnostics: [...notices, ...diagnostics] };
}
