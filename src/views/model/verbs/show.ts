import type { ShownResource, ShowReport } from '../../../core/documents/reports.ts';
import { compareText } from '../../../core/graph.ts';
import { alignColumns, count, escapeText } from '../../text.ts';
import { type EntryDetail, firstLine } from '../details.ts';
import { nameOf, urnDetails, WIDEST_STEP, wordsInLine } from '../resource-names.ts';
import { valueDetails } from '../values.ts';
import { type Detail, entry, type ResourceNames, type Section, type View, view } from '../view.ts';
import { targetWords } from '../words.ts';

/** A longer address does not widen its column. */
const WIDEST_CELL = 48;

export function showView({ resources, target, diagnostics }: ShowReport, detail: Partial<Detail> = {}): View {
  const { names } = detail;
  const [first] = resources;
  if (first?.live !== undefined)
    return view({
      title: titleOf(first, names),
      sections: [lines('Live values', valueDetails(first.live, new Set()))],
      diagnostics,
      closing: urnDetails(names, first.urn).map(firstLine),
    });
  const rows = tableLines(resources, detail);
  const summary = `${count(resources.length, 'resource')} owned on ${targetWords(target)}.`;
  return view({ sections: resources.length === 0 ? [] : [lines('Owned', rows)], summary, diagnostics });
}

function tableLines(resources: readonly ShownResource[], detail: Partial<Detail>): readonly string[] {
  const { names, hasWindow } = detail;
  const former = formerResources(resources, names);
  const keysOf = ({ stacks, step }: ShownResource) => [stacks.join(','), step ?? '-'].map(escapeText);
  const orderOf = (one: ShownResource) => [...keysOf(one), one.urn].join(' ');
  const sorted = resources.toSorted((a, b) => compareText(orderOf(a), orderOf(b)));
  const keys = alignColumns([['STACK', 'STEP'], ...sorted.map(keysOf)], hasWindow ? WIDEST_STEP : WIDEST_CELL);
  const [head = '', ...starts] = keys.map((cells) => `${cells.join('  ')}  `);
  const rows = sorted.map((one, index) => {
    const mark = former.has(one.urn) ? ' (no longer declared)' : '';
    // Only its name tells it from the step's present resource.
    const words = wordsInLine(one, starts[index] ?? '', mark === '' ? detail : { names });
    return [words + mark, ...(names?.showsUrns ? [escapeText(one.urn)] : [])];
  });
  const ends = alignColumns([['RESOURCE', ...(names?.showsUrns ? ['URN'] : [])], ...rows], WIDEST_CELL);
  return [head, ...starts].map((start, index) => (start + ends[index]?.join('  ')).trimEnd());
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
