// The advised edits of `playbooks` in infra.yaml. Like those of advised-edits.ts they are data, and only this file words them.
import { type Advice, advice, inlineYaml, type Word } from './command-hints.ts';

/** The place of infra.yaml that lists playbooks for one stack alone. */
export interface Listing {
  /** The stack's key under `stacks`. Null for the top level of a file without stacks. */
  readonly entry: string | null;
  /** The stack's present playbooks. Its own list replaces the top level's, so it must repeat them. */
  readonly playbooks: readonly string[];
}

export const NO_LISTING: Listing = { entry: null, playbooks: [] };
export const ITS_FILE: Word = { placeholder: '<its file>' };

export const FIX_OR_UNLIST = 'Fix that playbook, or remove it from playbooks: in infra.yaml.';

/** The edit that adds files to the list, as a clause. Their paths start at the folder of infra.yaml. */
export function listingWords({ entry, playbooks }: Listing, ...files: readonly Word[]): Advice {
  const line = `playbooks: [${[...new Set([...playbooks, ...files])].map(yamlWord).join(', ')}]`;
  return advice`set \`${inlineYaml(line)}\` ${entry === null ? '' : `under stacks.${entry} `}in infra.yaml`;
}

/** For a file that is listed for the stack `from`, although its steps are another stack's. */
export function relistingWords(file: string, from: string, to: Listing): Advice {
  return advice`take ${file} out of the playbooks that ${from} reads, and ${listingWords(to, file)}`;
}

function yamlWord(word: Word): string {
  if (typeof word !== 'string') return word.placeholder;
  return /^[\w.][\w./*-]*$/.test(word) ? word : JSON.stringify(word);
}
