import { graphOfPlaybook } from '../../verbs/graph.ts';
import { graphDocument } from '../../views/json/reports.ts';
import { graphView } from '../../views/model/verbs/graph.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { openPlaybook } from '../playbooks/open.ts';
import type { Call } from '../run/call.ts';

export async function showGraph(call: Call): Promise<ExitCode> {
  const { playbook, options, notices, source } = await openPlaybook(call);
  const { steps, diagnostics } = graphOfPlaybook(call.catalogues, playbook, options);
  const report = { playbooks: source.files.map(({ path }) => path), steps, diagnostics: [...notices, ...diagnostics] };
  await call.output.result(
    { diagnostics: report.diagnostics },
    { view: () => graphView(report), json: () => graphDocument(report) },
  );
  return EXIT.done;
}
