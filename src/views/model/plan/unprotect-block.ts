// The entries of `unprotect` that a plan offers, as one block to paste for each playbook.

import { shortList } from '../../../core/diagnostics.ts';
import type { PlanStep } from '../../../core/documents/plan.ts';
import { isUrn } from '../../../core/steps/address.ts';
import { escapeText, wrap } from '../../text.ts';
import type { NextStep } from '../ending.ts';

/** `followsApply`: other advice asks for an apply first, which would warn of an entry whose step is still there. */
export function unprotectBlocks(
  steps: readonly PlanStep[],
  labelOf: (address: string) => string,
  followsApply: boolean,
): readonly NextStep[] {
  const offers = steps.flatMap(({ address, hold, words }) =>
    hold?.reason === 'retained' && hold.unprotect !== undefined ? { ...hold.unprotect, address, words } : [],
  );
  return [...Map.groupBy(offers, ({ file }) => file)].flatMap(([file, own]) => {
    const hasKey = own.some((offer) => offer.hasKey);
    const entries = [...Map.groupBy(own, ({ words, mustBeEmpty }) => lossOf(words, mustBeEmpty))].flatMap(
      ([loss, alike]) => [...commentLines(loss), ...new Set(alike.map(({ urn }) => `  - ${yamlScalar(urn)}`))],
    );
    const what = escapeText(shortList(own.map(({ address }) => labelOf(address))));
    const where = `${hasKey ? 'the list unprotect in ' : ''}${escapeText(file)}`;
    const snippet = [...(hasKey ? [] : ['unprotect:']), ...entries].join('\n');
    const when = followsApply && own.some(({ address }) => !isUrn(address)) ? ' after that apply' : '';
    return { label: `To delete ${what}, add this to ${where}${when}:`, lines: [{ snippet }] };
  });
}

/** A block to paste is never wrapped, so its comments must fit into 80 columns. */
function commentLines(text: string): readonly string[] {
  const start = '  # ';
  return wrap(escapeText(text), 80 - start.length).map((line) => start + line);
}

function lossOf(words: PlanStep['words'], mustBeEmpty = false): string {
  const loss = mustBeEmpty ? 'if it is empty' : `and ${words?.loss ?? 'its data'}`;
  return `Deletes the ${words?.title ?? words?.noun ?? 'resource'}, ${loss}.`;
}

function yamlScalar(urn: string): string {
  return /^[\w./:@-]*\w$/.test(urn) ? urn : `'${escapeText(urn).replaceAll("'", "''")}'`;
}
