import type { ProviderFact } from '../../../core/log/facts.ts';
import type { Owned } from '../../../core/log/fold.ts';
import { count, escapeText } from '../../text.ts';
import { firstLine } from '../details.ts';
import { nameOf, untoldId, urnDetails } from '../resource-names.ts';
import { type Detail, type View, view } from '../view.ts';
import { targetWords } from '../words.ts';
import { lastRowLines } from './log.ts';

export interface Forgotten {
  readonly target: string;
  readonly digest: string;
  readonly owned: Pick<Owned, 'urn' | 'stack' | 'resourceType' | 'resourceId' | 'lastDesired' | 'lastExecutionId'>;
  /** Null in a preview. */
  readonly fact: ProviderFact | null;
  readonly head: string | null;
  /** An earlier run already confirmed this digest. */
  readonly already: boolean;
  /** The command that confirms the digest. */
  readonly command: string;
}

export function forgetView(
  { target, digest, owned, fact, head, command, already }: Forgotten,
  { names }: Partial<Detail> = {},
): View {
  const id = untoldId(names, owned.urn, owned.resourceId)
    .map((one) => `, ${escapeText(one)}`)
    .join('');
  const owner = `${already ? 'was owned' : 'owned'} by stack ${escapeText(owned.stack)} on ${targetWords(target)}${id}`;
  const summary = nameOf(names, owned);
  const facts = [...urnDetails(names, owned.urn).map(firstLine), owner].map((line) => `  ${line}`);
  if (fact === null) {
    const effect = 'The stack would stop managing it; the resource itself would not be touched.';
    return view({
      summary,
      closing: [...facts, '', effect, `Digest: ${digest}`, '', 'To do exactly this:', { command }],
    });
  }
  const effect = already
    ? 'It was already forgotten under this digest; nothing was written.'
    : 'The stack has stopped managing it; the resource was not touched.';
  return view({ summary, closing: [...facts, '', effect, ...lastRowLines(head, names)] });
}

export interface ForgottenWhole extends Pick<Forgotten, 'target' | 'digest' | 'head' | 'command'> {
  readonly stack: string;
  readonly urns: readonly string[];
  /** Empty in a preview. */
  readonly facts: readonly ProviderFact[];
}

export function forgetStackView(
  { target, digest, stack, urns, facts, head, command }: ForgottenWhole,
  { names }: Partial<Detail> = {},
): View {
  const isDone = facts.length > 0;
  const summary = `Stack ${escapeText(stack)} ${isDone ? 'has stopped managing' : 'would stop managing'} ${count(urns.length, 'resource')} on ${targetWords(target)}:`;
  const linesOf = (urn: string) => [
    `  ${nameOf(names, { urn, stack })}`,
    ...urnDetails(names, urn)
      .map(firstLine)
      .map((line) => `      ${line}`),
  ];
  const resources = [...urns.flatMap(linesOf), ''];
  if (isDone)
    return view({ summary, closing: [...resources, 'No resource was touched.', ...lastRowLines(head, names)] });
  const effect = 'No resource would be touched.';
  return view({
    summary,
    closing: [...resources, effect, `Digest: ${digest}`, '', 'To do exactly this:', { command }],
  });
}
