import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { HistoryEntry } from '../../../core/documents/reports.ts';
import { changesByFact } from '../fact-changes.ts';
import { nameOf } from '../resource-names.ts';
import type { Detail, View } from '../view.ts';
import { historyView } from './log.ts';

export interface WhyReport {
  /** A URN, or a step's name or address. */
  readonly subject: string;
  readonly stack: string | null;
  readonly entries: readonly HistoryEntry[];
  /** The subject names a step, and no infra.yaml lists the playbooks in which a renamed step could be found. */
  readonly mayBeRenamed: boolean;
  /** `infra log owned`, with the run's flags. */
  readonly ownedCommand: string;
  /** As in a plan. */
  readonly place_names?: Readonly<Record<string, string>>;
  readonly diagnostics: readonly Diagnostic[];
}

export function whyView(report: WhyReport, { names }: Partial<Detail> = {}): View {
  const { subject, stack, entries, mayBeRenamed, ownedCommand, diagnostics, place_names: places } = report;
  if (entries.length > 0) {
    const [urn, ...others] = new Set(entries.flatMap(({ item }) => urnsOf(item)));
    const sole = urn !== undefined && others.length === 0 && names?.of(urn, stack) ? urn : undefined;
    const title =
      sole === undefined ? (names?.of(subject, stack)?.step ?? subject) : nameOf(names, { urn: sole, stack });
    const options = {
      names,
      places,
      changes: changesByFact(entries, places),
      subject: sole,
      isStory: names?.showsUrns === false,
    };
    return historyView(title, entries, diagnostics, options);
  }
  const unknown = `The log knows nothing about ${subject}${stack === null ? '' : ` in the stack ${stack}`}. \`${ownedCommand}\` lists the owned resources.`;
  const renames = mayBeRenamed
    ? ' To follow a renamed step, why needs its playbook: the last applied one, or one that infra.yaml lists.'
    : '';
  return historyView(unknown + renames, entries, diagnostics);
}

function urnsOf(item: HistoryEntry['item']): readonly string[] {
  if (item.kind === 'fact') return [item.fact.urn];
  return item.kind === 'intent' ? [item.urn] : [];
}
