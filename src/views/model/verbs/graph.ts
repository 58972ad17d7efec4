import { shortList } from '../../../core/diagnostics.ts';
import type { GraphReport, GraphStack, GraphStep } from '../../../core/documents/reports.ts';
import { count, escapeText } from '../../text.ts';
import { fieldDetail } from '../details.ts';
import { stepResource } from '../resources.ts';
import { type Entry, entry, list, type Resource, type View, view } from '../view.ts';
import { subjectOf } from '../words.ts';

export function graphView({ playbooks, steps, stacks, diagnostics }: GraphReport, showsUrns = true): View {
  if (stacks !== undefined) return view({ ...stacksView(stacks, steps), diagnostics });
  const edges = steps.reduce((sum, { depends_on, after }) => sum + depends_on.length + after.length, 0);
  return view({
    title: escapeText(`Steps of ${shortList(playbooks)}`),
    sections: [
      list(
        'Steps',
        'info',
        steps.map((step) => graphEntry(step, showsUrns)),
      ),
    ],
    resources: () => steps.map(stepResource),
    diagnostics,
    summary: `${count(steps.length, 'step')}, ${count(edges, 'dependency', 'dependencies')}.`,
  });
}

/** A box for each stack, and an arrow to each stack that needs it. */
function stacksView(stacks: readonly GraphStack[], steps: readonly GraphStep[]): View {
  const entries = stacks.map(({ stack, needs, playbooks }) => {
    const text = escapeText(
      `${shortList(playbooks)}, ${count(steps.filter((step) => step.stack === stack).length, 'step')}`,
    );
    const details = needs.length === 0 ? [] : [fieldDetail('needs', escapeText(needs.join(', ')))];
    return entry(escapeText(stack), { text, details, resource: stack });
  });
  const resourceOf = ({ stack, needs }: GraphStack): Resource => ({
    key: stack,
    urn: null,
    id: null,
    kind: 'stack',
    loop: stack,
    fields: {},
    needs,
    after: [],
  });
  return view({
    title: 'Stacks of infra.yaml',
    sections: [list('Stacks', 'info', entries)],
    resources: () => stacks.map(resourceOf),
    summary: `${count(stacks.length, 'stack')}, ${count(steps.length, 'step')}.`,
  });
}

function graphEntry(step: GraphStep, showsUrn: boolean): Entry {
  const { address, action, urn, source } = step;
  const details = [
    fieldDetail('action', escapeText(action)),
    ...(urn === null || !showsUrn ? [] : [fieldDetail('urn', escapeText(urn))]),
  ];
  return entry(escapeText(address), { text: subjectOf(step).text, details, source, resource: address });
}
