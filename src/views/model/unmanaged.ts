import type { LeftOut } from '../../core/documents/inventory.ts';
import type { UnmanagedReport } from '../../core/documents/watching.ts';
import { count, escapeText } from '../text.ts';
import { authorTexts, briefAuthor } from './authors.ts';
import { type EntrySection, entry, list } from './view.ts';

/** The findings, and under `-v` the resources that were left out. */
export function unmanagedSections(
  { resources, leftOut }: UnmanagedReport,
  { verbose, now, hasStates }: { readonly verbose: boolean; readonly now: number; readonly hasStates: boolean },
): readonly EntrySection[] {
  const findings = resources.map((resource) => {
    const { urn, name } = resource;
    const text = urn === null ? '(infra has no kind for it)' : urn.endsWith(name) ? '' : `(${escapeText(name)})`;
    return entry(escapeText(urn ?? name), {
      status: 'deviates',
      rule: 'unmanaged',
      author: briefAuthor(resource),
      text,
      details: authorTexts(resource, now, 'ever'),
    });
  });
  const title = hasStates ? 'Live, and in no state or stack' : 'Live, and owned by no stack';
  return [list(title, 'bold', findings), ...leftOutSections(leftOut, verbose)];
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

export function leftOutLines(leftOut: readonly LeftOut[], verbose: boolean): readonly string[] {
  const total = leftOut.reduce((sum, { what }) => sum + what.length, 0);
  if (total === 0 || verbose) return [];
  const reasons = leftOut.map(({ why, what }) => `${why} (${what.length})`).join('; ');
  return [`${count(total, 'more is', 'more are')} left out, and -v lists them: ${reasons}.`];
}
