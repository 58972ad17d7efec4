import type { Diagnostic } from '../../../src/core/diagnostics.ts';
import type { PlanStep } from '../../../src/core/documents/plan.ts';
import type { DriftReport, HistoryEntry, OrphansReport } from '../../../src/core/documents/reports.ts';
import { renderText } from '../../../src/views/human/render.ts';
import type { HumanOptions } from '../../../src/views/human/style.ts';
import { renderMarkdown } from '../../../src/views/markdown/render.ts';
import { failureView } from '../../../src/views/model/failure.ts';
import { acceptedTexts } from '../../../src/views/model/verbs/adopt.ts';
import { applyView } from '../../../src/views/model/verbs/apply.ts';
import { doctorView } from '../../../src/views/model/verbs/doctor.ts';
import { driftView } from '../../../src/views/model/verbs/drift.ts';
import { forgetView } from '../../../src/views/model/verbs/forget.ts';
import { inventoryView } from '../../../src/views/model/verbs/inventory.ts';
import { historyView, ownedView } from '../../../src/views/model/verbs/log.ts';
import { orphansView, type WrittenRemoval } from '../../../src/views/model/verbs/orphans.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import { recoveryView } from '../../../src/views/model/verbs/recover.ts';
import type { View } from '../../../src/views/model/view.ts';
import { block } from '../../../src/views/text.ts';
import { PLAIN, planOf } from './plans.ts';

function asText<Report>(viewOf: (report: Report, options: typeof PLAIN) => View) {
  return (report: Report, given: Partial<typeof PLAIN>) => {
    const options = { ...PLAIN, ...given };
    return renderText(viewOf(report, options), options);
  };
}

export const renderPlan = asText(planView);
export const renderApply = asText(applyView);
export const renderDrift = asText(driftView);
export const renderDoctor = asText(doctorView);
export const renderForget = asText(forgetView);
export const renderInventory = asText(inventoryView);
export const renderOwned = asText(ownedView);
export const renderRecovery = asText(recoveryView);
export const renderHistory = asText((rows: readonly HistoryEntry[]) => historyView(null, rows, []));
export const renderAcceptedLines = (lines: Parameters<typeof acceptedTexts>[0]) => block(acceptedTexts(lines));
export const renderOrphans = (report: OrphansReport, removal: WrittenRemoval | null, options: HumanOptions) =>
  renderText(orphansView(report, removal), options);

export const driftMarkdown = (report: DriftReport) => renderMarkdown(driftView(report, PLAIN), report);
export const orphansMarkdown = (report: OrphansReport) => renderMarkdown(orphansView(report, null), report);
export const failureMarkdown = (command: string, diagnostics: readonly Diagnostic[]) =>
  renderMarkdown(failureView(command, diagnostics), { command });

export const VERBOSE = { ...PLAIN, verbose: true, showReads: true };

/** The lines of a plan that follow the title and the blank line after it. */
export function planBody(steps: readonly PlanStep[], options = PLAIN): string {
  return renderPlan(planOf(steps), options).split('\n').slice(2).join('\n');
}
