import { hasOrphans, orphansGaps } from '../../core/documents/reports.ts';
import { onlyNewOrphans, orphansToTell, orphansWithoutKnown } from '../../core/news/known-findings.ts';
import { nightOfOrphans, spentIgnoresOf } from '../../core/news/nightly-report.ts';
import { EXIT, type ExitCode, exitOfDiagnostics, strongest } from '../../library/exit-codes.ts';
import { METHOD_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { importTargets } from '../../library/wiring/catalogues.ts';
import { orphansDocument } from '../../views/json/reports.ts';
import { withOwned } from '../../views/model/resources.ts';
import { namedRemovalView, orphansView } from '../../views/model/verbs/orphans.ts';
import type { Detail, View } from '../../views/model/view.ts';
import { orphansNewsView } from '../../views/model/watching/new-dangers.ts';
import { foldedOrphansView } from '../../views/model/watching/new-findings.ts';
import type { CommandSpec } from '../command.ts';
import { ORPHANS_OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "the stack's playbooks (default: playbooks in infra.yaml, else the last applied)"]],
  flags: [...METHOD_FLAGS.orphans, ...ORPHANS_OUTPUT_FLAGS, 'out'],
  examples: [
    'infra orphans',
    'infra orphans org.yaml teams/*.yaml --stack prod --grants',
    'infra orphans --unmanaged --who',
    'infra orphans --unmanaged --from-terraform gs://acme-tfstate/ --credential gcp_adc --who',
    'infra orphans --unmanaged --from-terraform states/ --credential gcp_adc --out imports.tf',
    'infra orphans --plan-destroy clean-up.yaml',
    'infra orphans --unmanaged --plan-destroy clean-up.yaml --target google:storage:buckets:b/acme-old',
  ],
  run: calling('orphans', asPlaybooks, show),
};

async function show(
  { report, removal, owned }: ResultOf<'orphans'>,
  { output, host, flags, watch }: MethodRun,
): Promise<ExitCode> {
  const now = host.now();
  const view = (detail: Detail) => {
    // A page, `-v` and the formats that programs read have the whole report.
    if (removal?.named && !detail.verbose && detail.names) return namedRemovalView(report, removal, detail, now);
    const shown =
      flags.known === null
        ? orphansView(report, removal, { ...detail, now })
        : foldedOrphansView(report, removal, detail, now);
    return withOwned(shown, owned.model, owned.dependencies);
  };
  const terraform = async () => {
    const { renderImportBlocks } = await import('../../views/terraform/import-blocks.ts');
    return renderImportBlocks(report, await importTargets());
  };
  await output.result(report, { view, terraform, json: () => orphansDocument(report) });
  const markdown = (viewOf: (detail: Detail) => View) =>
    output.viewIn('markdown', { view: viewOf, diagnostics: report.diagnostics });
  watch?.night?.take({
    night: nightOfOrphans(report),
    gaps: orphansGaps(report),
    spentIgnores: spentIgnoresOf(report),
    whole: (waiting) =>
      markdown((detail) => orphansView(orphansToTell(report, waiting), removal, { ...detail, now, isWatched: true })),
    news: (waiting) =>
      markdown((detail) => orphansNewsView(onlyNewOrphans(orphansToTell(report, waiting)), removal, detail, now)),
  });
  const hasFindings = hasOrphans(orphansWithoutKnown(report));
  return strongest([exitOfDiagnostics(report.diagnostics), hasFindings ? EXIT.pending : EXIT.done]);
}
