// `plan --brief`. Values, most notes and outputs are left out; no change, danger, warning, error or failed read is.
import { differencesOf } from '../../core/changes/differences.ts';
import { type Diagnostic, shortList } from '../../core/diagnostics.ts';
import { OUTPUTS } from '../model/outputs.ts';
import { namedText } from '../model/resource-names.ts';
import { fieldName } from '../model/values.ts';
import { type Detail, type Entry, entry, type Section, type StepEntry, type View } from '../model/view.ts';
import { kindOf, subjectOf } from '../model/words.ts';
import { causeOfStop, problemsOf, unreadNotes, withOneCause } from './group-by-cause.ts';

/** Gives each step one row. The steps' problems follow the rows, where equal ones are told once. */
export function briefPlan(plan: View, names: Detail['names']): View {
  const labelOf = (name: string) => plan.labels?.get(name) ?? name;
  const steps = plan.sections.flatMap((section) => (section.layout === 'steps' ? section.entries : []));
  const sections = plan.sections.map((section): Section => {
    if (section.layout !== 'steps') return { ...section, entries: section.entries.filter(({ isRepeat }) => !isRepeat) };
    const entries = section.entries.map((item) => rowOf(item, labelOf(item.name), names));
    return { ...section, layout: 'outcomes', followsTitle: true, entries };
  });
  return {
    ...plan,
    sections: sections.filter(({ title, entries }) => title !== OUTPUTS && entries.length > 0),
    diagnostics: [
      ...plan.diagnostics.filter((one) => one.severity !== 'note' || isToldNote(one)),
      ...stepDiagnostics(steps),
      ...steps.flatMap(({ step }) => step.diagnostics.filter(isToldNote)),
    ],
    dangers: plan.dangers.map((danger) => ({ ...danger, name: labelOf(danger.name) })),
  };
}

/** Without these notes, the rows would mislead. */
function isToldNote({ code }: Diagnostic): boolean {
  return code === 'SKIPPED_BUT_OWNED' || code === 'OTHER_RESOURCE';
}

function rowOf({ step, act, text, sign, ink }: StepEntry, name: string, names: Detail['names']): Entry {
  const differing = step.present === true ? differencesOf(step).map(({ path }) => path) : [];
  const paths = [...differing, ...(step.followed ?? []), ...(step.resets ?? []).map(({ path }) => path)].map((path) =>
    fieldName(path),
  );
  const fields = paths.length === 0 ? '' : `: ${shortList(paths)}`;
  const { byUrn } = subjectOf(step);
  const head = byUrn === undefined ? text : `${act} ${namedText(byUrn, names)}`;
  const withoutName = `${act} ${kindOf(step)}`;
  return entry(name, { sign, ink, text: head + fields, briefs: [withoutName + fields, withoutName] });
}

/** Steps with one cause all get the words of the first, so that they print as one message. */
function stepDiagnostics(steps: readonly StepEntry[]): readonly Diagnostic[] {
  const groups = withOneCause(steps, causeOfStop);
  const firstOf = new Map(groups.flatMap(([first, ...others]) => others.map((item) => [item, first])));
  return steps.flatMap((item) => {
    const { address, source } = item.step;
    const first = firstOf.get(item);
    return first === undefined
      ? diagnosticsToTell(item).map((one) => ({ ...one, address: one.address ?? address }))
      : diagnosticsToTell(first).map((one) => ({ ...one, address, source }));
  });
}

/** A step that only waits for a blocked one says so in its row. */
function diagnosticsToTell(item: StepEntry): readonly Diagnostic[] {
  return [...problemsOf(item), ...unreadNotes(item)].filter(({ reason }) => reason !== 'dependency');
}
