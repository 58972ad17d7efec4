import { shortList } from '../../../core/diagnostics.ts';
import type { GraphReport, GraphStep } from '../../../core/documents/reports.ts';
import { count, escapeText } from '../../text.ts';
import { stepResource } from '../resources.ts';
import { type Entry, entry, list, type View, view } from '../view.ts';
import { subjectOf } from '../words.ts';

export function graphView({ playbooks, steps, diagnostics }: GraphReport): View {
  const edges = steps.reduce((sum, { depends_on, after }) => sum + depends_on.length + after.length, 0);
  return view({
    title: escapeText(`Steps of ${shortList(playbooks)}`),
    sections: [list('Steps', 'info', steps.map(graphEntry))],
    resources: () => steps.map(stepResource),
    diagnostics,
    summary: `${count(steps.length, 'step')}, ${count(edges, 'dependency', 'dependencies')}.`,
  });
}

function graphEntry(step: GraphStep): Entry {
  const { address, action, urn, source } = step;
  const details = [`action: ${action}`, ...(urn === null ? [] : [`urn: ${urn}`])].map(escapeText);
  return entry(escapeText(address), { text: subjectOf(step).text, details, source, resource: address });
}
