import type { ProviderFact } from '../../core/facts.ts';
import type { Owned } from '../../core/fold.ts';
import { block, escapeText } from '../text.ts';
import { paint, type Style } from './style.ts';
import { targetWords } from './words.ts';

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

export function renderForget({ target, digest, owned, fact, head, command, already }: Forgotten, style: Style): string {
  const id = owned.resourceId === null ? '' : `, ${escapeText(owned.resourceId)}`;
  const owner = `${already ? 'was owned' : 'owned'} by stack ${escapeText(owned.stack)} on ${targetWords(target)}${id}`;
  const lines = [paint(style, 'bold', escapeText(owned.urn)), `  ${owner}`, ''];
  if (fact === null) {
    const effect = 'Its ownership would be given up; the resource itself would not be touched.';
    return block([...lines, effect, `Digest: ${digest}`, '', 'To do exactly this:', `  ${command}`]);
  }
  const effect = already
    ? 'Its ownership was already given up under this digest; nothing was written.'
    : 'Its ownership was given up; the resource was not touched.';
  return block([...lines, effect, `Log head: ${head ?? 'none'}`]);
}
