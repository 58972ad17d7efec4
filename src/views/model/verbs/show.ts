import type { ShownResource, ShowReport } from '../../../core/documents/reports.ts';
import { compareText } from '../../../core/graph.ts';
import { alignColumns, count, escapeText } from '../../text.ts';
import { type EntryDetail, firstLine } from '../details.ts';
import { nameOf, urnDetails } from '../resource-names.ts';
import { valueDetails } from '../values.ts';
import { type Detail, entry, type ResourceNames, type Section, type View, view } from '../view.ts';
import { targetWords } from '../words.ts';

/** A longer address does not widen its column. */
const WIDEST_CELL = 48;

export function showView({ resources, target, diagnostics }: ShowReport, { names }: Partial<Detail> = {}): View {
  const [first] = resources;
  if (first?.live !== undefined)
    return view({
      title: titleOf(first, names),
      sections: [lines('Live values', valueDetails(first.live, new Set()))],
      diagnostics,
      closing: urnDetails(names, first.urn).map(firstLine),
    });
  const former = formerResources(resources, names);
  const rows = resources
    .map(({ stack, stacks, step, urn }) => [
      ...[stacks.join(','), step ?? '-'].map(escapeText),
      (names?.of(urn, stack)?.words ?? escapeText(urn)) + (former.has(urn) ? ' (no longer declared)' : ''),
      ...(names?.showsUrns ? [escapeText(urn)] : []),
    ])
    .sort((a, b) => compareText(a.join(' '), b.join(' ')));
  const columns = ['STACK', 'STEP', 'RESOURCE', ...(names?.showsUrns ? ['URN'] : [])];
  const table = alignColumns([columns, ...rows], WIDEST_CELL).map((cells) => cells.join('  '));
  const summary = `${count(resources.length, 'resource')} owned on ${targetWords(target)}.`;
  return view({ sections: rows.length === 0 ? [] : [lines('Owned', table)], summary, diagnostics });
}

/** The URNs of those whose step declares another resource now. Any other may be of a playbook that was not read. */
function formerResources(resources: readonly ShownResource[], names: ResourceNames | undefined): ReadonlySet<string> {
  const isFromLog = ({ urn, stack }: ShownResource) => names?.of(urn, stack)?.isFromLog;
  const stepOf = ({ urn, stack, step }: ShownResource) => `${stack} ${names?.of(urn, stack)?.playbook} ${step}`;
  const declaring = new Set(resources.filter((one) => isFromLog(one) === false).map(stepOf));
  return new Set(resources.filter((one) => isFromLog(one) && declaring.has(stepOf(one))).map(({ urn }) => urn));
}

function titleOf(resource: ShownResource, names: ResourceNames | undefined): string {
  const { urn, step, stacks, protected: isProtected } = resource;
  const traits = [
    ...(step === null || names?.of(urn) ? [] : [`step ${step}`]),
    `stack ${stacks.join(' and ')}`,
    ...(isProtected ? ['protected'] : []),
  ];
  return `${nameOf(names, resource)} (${escapeText(traits.join(', '))})`;
}

function lines(title: string, details: readonly EntryDetail[]): Section {
  return { layout: 'verbatim', title, entries: [entry(title, { details })] };
}
