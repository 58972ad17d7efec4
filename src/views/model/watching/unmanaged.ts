import type { UnmanagedEntry, UnmanagedReport } from '../../../core/documents/authors-and-unmanaged.ts';
import type { LeftOut } from '../../../core/documents/inventory.ts';
import { unmanagedLine } from '../../../core/documents/unmanaged-line.ts';
import { count, escapeText } from '../../text.ts';
import { authorTexts, briefAuthor } from '../authors.ts';
import { unmanagedCells } from '../orphan-cells.ts';
import { sumText } from '../prices.ts';
import { type Entry, type EntrySection, entry, type Line, list } from '../view.ts';
import { IGNORE_HIDES } from './ignore-entries.ts';
import { isPublicResource, ordinaryGrantTexts, worstFirst } from './unmanaged-dangers.ts';

/** With `isShort`, the ordinary grants are only counted. */
export function unmanagedSection(
  resources: readonly UnmanagedEntry[],
  { isShort, now, hasStates }: { readonly isShort: boolean; readonly now: number; readonly hasStates: boolean },
): EntrySection {
  const title = hasStates ? 'Live, and in no state or stack' : 'Live, and owned by no stack';
  const sorted = worstFirst(resources);
  if (!isShort || resources.length < LONG_LIST)
    return list(
      title,
      'bold',
      sorted.map((resource) => unmanagedEntry(resource, now, isShort)),
    );
  const unchecked = resources.filter(hasUnknownUsers).length;
  const isSaidOnce = unchecked >= LONG_LIST;
  const entries = sorted.map((resource): Entry => {
    const item = unmanagedEntry(resource, now, isShort);
    const told = isSaidOnce && hasUnknownUsers(resource) ? { ...resource, ...SILENT_ON_USERS } : resource;
    const briefDetails = [1, 0].map((mostNames) => escapeText(unmanagedLine(told, { isShort, mostNames })));
    const { details } = told === resource ? item : unmanagedEntry(told, now, isShort);
    return { ...item, details, briefDetails: briefDetails.filter(Boolean) };
  });
  const note = `The users of ${unchecked} of these resources were not checked.`;
  return { ...list(title, 'bold', entries), ...(isSaidOnce && { note }) };
}

const LONG_LIST = 20;
const SILENT_ON_USERS = { hasUncheckedUsers: false, cloudKnowsUsers: false };
const hasUnknownUsers = ({ hasUncheckedUsers, used_by }: UnmanagedEntry) => hasUncheckedUsers && !used_by?.length;

export function unmanagedEntry(resource: UnmanagedEntry, now: number, isShort = false): Entry {
  const { urn, name } = resource;
  const aside = urn === null ? '(infra has no kind for it)' : urn.endsWith(name) ? '' : `(${escapeText(name)})`;
  const line = escapeText(unmanagedLine(resource, { isShort }));
  const grants = ordinaryGrantTexts(resource);
  return entry(escapeText(urn ?? name), {
    status: 'deviates',
    rule: 'unmanaged',
    author: briefAuthor(resource),
    text: isPublicResource(resource) ? `${aside} is public`.trimStart() : aside,
    details: [line, ...(isShort ? [] : grants), ...authorTexts(resource, now, 'ever')].filter(Boolean),
    orphan: { ...unmanagedCells(resource, now), aside, grants },
  });
}

const MOST_IMPORTS = 3;

/** Each run saves the file again. Otherwise a finding that ends and comes back is still known. */
const KEEP_WATCHING =
  'To keep them and go on watching, add --out known.json now, and --known known.json --out known.json from then on.';

const IMPORT_LACKS_GRANTS = 'This import leaves out their grants, even public ones. Watch those with drift --grants.';

/** A `destroy` has none of a clean-up's cautions. */
export const WAIT_A_WEEK = 'First disable a data store or an account, or take its access away, and wait a week.';

/** The ways to deal with the unmanaged resources. `isWatched`: the run compares them with an earlier report. */
export function unmanagedWaysOut(report: UnmanagedReport, hasStates: boolean, isWatched = false): readonly Line[] {
  const { resources, importCommands = [] } = report;
  if (resources.length === 0) return [];
  const hasImports = importCommands.length > 0 && (!hasStates || resources.some(({ needsImport }) => needsImport));
  const further = importCommands.length - MOST_IMPORTS;
  const imports = [
    'To give them steps, this writes the playbook:',
    ...importCommands.slice(0, MOST_IMPORTS).map((command) => ({ command })),
    ...(further > 0 ? [`Do the same for ${count(further, 'more scope')}.`] : []),
    ...(resources.some(({ dangers }) => dangers?.some(({ grant }) => grant)) ? [IMPORT_LACKS_GRANTS] : []),
  ];
  return [
    ...new Set(resources.filter(({ isUndeletable }) => !isUndeletable).map(wayToDelete)),
    ...(resources.some((one) => one.needsImport && one.mayBeUsedUnseen) ? [WAIT_A_WEEK] : []),
    ...(isWatched ? [] : [KEEP_WATCHING]),
    IGNORE_HIDES,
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
