import type { UnmanagedEntry, UnmanagedReport } from '../../core/documents/authors-and-unmanaged.ts';
import type { LeftOut } from '../../core/documents/inventory.ts';
import { unmanagedLine } from '../../core/documents/unmanaged-line.ts';
import { groupBy } from '../../core/graph.ts';
import { count, escapeText } from '../text.ts';
import { authorTexts, briefAuthor } from './authors.ts';
import type { DangerLine } from './danger-kinds.ts';
import { unmanagedCells } from './orphan-cells.ts';
import { sumText } from './prices.ts';
import { type Entry, type EntrySection, entry, type Line, list } from './view.ts';

/** The findings, and under `-v` the resources that were left out. */
export function unmanagedSections(
  { resources, leftOut }: UnmanagedReport,
  { verbose, now, hasStates }: { readonly verbose: boolean; readonly now: number; readonly hasStates: boolean },
): readonly EntrySection[] {
  const title = hasStates ? 'Live, and in no state or stack' : 'Live, and owned by no stack';
  const entries = resources.map((resource) => unmanagedEntry(resource, now));
  return [list(title, 'bold', entries), ...leftOutSections(leftOut, verbose)];
}

export function unmanagedEntry(resource: UnmanagedEntry, now: number): Entry {
  const { urn, name } = resource;
  const text = urn === null ? '(infra has no kind for it)' : urn.endsWith(name) ? '' : `(${escapeText(name)})`;
  return entry(escapeText(urn ?? name), {
    status: 'deviates',
    rule: 'unmanaged',
    author: briefAuthor(resource),
    text,
    details: [escapeText(unmanagedLine(resource)), ...authorTexts(resource, now, 'ever')].filter(Boolean),
    orphan: unmanagedCells(resource, now),
  });
}

/** One line for each kind of danger that a resource has. */
export function unmanagedDangerLines({ resources }: UnmanagedReport): readonly DangerLine[] {
  return resources.flatMap(({ urn, name: id, dangers = [] }) =>
    [...groupBy(dangers, ({ kind }) => kind)].map(([kind, alike]) => {
      const [name, text] = [escapeText(urn ?? id), escapeText(alike.map((one) => one.text).join('; '))];
      return { kind, name, text, parts: [name, text], source: null, isSubtle: true };
    }),
  );
}

const MOST_IMPORTS = 3;

/** The ways to deal with the unmanaged resources. */
export function unmanagedWaysOut(report: UnmanagedReport, hasStates: boolean): readonly Line[] {
  const { resources, importCommands = [] } = report;
  if (resources.length === 0) return [];
  const hasImports = importCommands.length > 0 && (!hasStates || resources.some(({ needsImport }) => needsImport));
  const further = importCommands.length - MOST_IMPORTS;
  const imports = [
    'To give them steps, this writes the playbook:',
    ...importCommands.slice(0, MOST_IMPORTS).map((command) => ({ command })),
    ...(further > 0 ? [`Do the same for ${count(further, 'more scope')}.`] : []),
  ];
  return [
    ...new Set(resources.filter(({ isUndeletable }) => !isUndeletable).map(wayToDelete)),
    'To keep one as it is, list its URN under ignore in infra.yaml.',
    ...(hasStates ? ['To import them into Terraform, add --out imports.tf, which writes the import blocks.'] : []),
    ...(hasImports ? imports : []),
  ];
}

function wayToDelete({ needsImport }: UnmanagedEntry): string {
  return needsImport
    ? 'To delete some, import them, keep only their steps, apply those, and run infra destroy --include-found on that playbook.'
    : 'To delete some, add --plan-destroy clean-up.yaml, and --target URN for each.';
}

export function leftOutSections(leftOut: readonly LeftOut[], verbose: boolean): readonly EntrySection[] {
  return (verbose ? leftOut : []).map(({ why, what }) =>
    list(
      `Left out: ${why}`,
      'dim',
      what.map((name) => entry(escapeText(name))),
    ),
  );
}

/** `212 of 230 resources are managed`. */
export function managedText({ resources, managed }: UnmanagedReport): string {
  if (managed + resources.length === 0) return 'The search gave no resources';
  return `${managed} of ${managed + resources.length} resources are managed`;
}

/** The line of what a search has left out. Volumes that nothing has attached cost money, although they are no findings. */
export function leftOutOfSearch({ leftOut, idleVolumes = [] }: UnmanagedReport, verbose: boolean): readonly string[] {
  const lines = leftOutLines(leftOut, verbose);
  if (idleVolumes.length === 0) return lines;
  const volumes = count(
    idleVolumes.length,
    'unattached volume of a living cluster',
    'unattached volumes of living clusters',
  );
  return [[...lines, `What is left out includes ${volumes}: ${sumText(idleVolumes)}.`].join(' ')];
}

export function leftOutLines(leftOut: readonly LeftOut[], verbose: boolean): readonly string[] {
  const total = leftOut.reduce((sum, { what }) => sum + what.length, 0);
  if (total === 0 || verbose) return [];
  const reasons = leftOut.map(({ why, what }) => `${why} (${what.length})`).join('; ');
  return [`${count(total, 'more is', 'more are')} left out, and -v lists them: ${reasons}.`];
}
