// A part names resources that stay in Terraform. If another stack kept such a name, it would use the first
// environment's bucket or address without a word. So the name's variable has a value only in the imported stack.

import { isSecretField } from '../../../core/secrets/secret-words.ts';
import { BUCKETS } from '../services/storage/terraform.ts';
import type { Mention, Variable } from './mentions.ts';
import type { StayingResource } from './outside-values.ts';

export function hasWord(text: string, word: string): boolean {
  for (let at = text.indexOf(word); at >= 0 && word !== ''; at = text.indexOf(word, at + 1))
    if (!/[A-Za-z0-9]/.test(text.charAt(at - 1) + text.charAt(at + word.length))) return true;
  return false;
}

/** By the id of a project that is not the part's own: a staying resource there that `text` names. */
export function stayingProjects(staying: readonly StayingResource[], own: readonly string[], text: string) {
  const named = staying.filter(
    ({ type, project, id }) =>
      type !== BUCKET && !own.includes(project) && hasWord(text, project) && hasWord(text, id.replace(/@.*/, '')),
  );
  return new Map(named.toReversed().map(({ project, origin }) => [project, origin]));
}

const BUCKET = 'google_storage_bucket';

/**
 * The `found` variables, and one for each further name of a staying resource. `follows` says whether a name changes
 * with the part's project or with a word of `--set`.
 */
export function withStayingNames(
  found: readonly Variable[],
  staying: readonly StayingResource[],
  { text, follows }: { readonly text: string; readonly follows: (name: string, isBucket: boolean) => boolean },
): Variable[] {
  const variables = [...found];
  for (const { origin, variable, type, id, given } of staying)
    for (const name of type === BUCKET ? [id] : given) {
      const value = name.replace(/^folders\/(?=\d+$)/, '');
      if (!hasWord(text, value) || follows(name, type === BUCKET)) continue;
      const known = variables.find((one) => one.value === value);
      const isMeant = type === BUCKET ? meansBucket(value) : isWhole;
      if (known === undefined)
        variables.push({ name: unusedName(variable, variables), value, word: '', isMeant, requiredFor: origin });
      else if (type !== BUCKET) variables[variables.indexOf(known)] = { ...known, requiredFor: origin };
    }
  return variables;
}

function unusedName(wanted: string, variables: readonly Variable[]): string {
  const base = isSecretField(wanted) ? `${wanted}_name` : wanted;
  let name = base;
  for (let count = 2; variables.some((one) => one.name === name); count++) name = `${base}_${count}`;
  return name;
}

function isWhole({ before, after }: Mention): boolean {
  return !/[\w.-]$/.test(before) && !/^([_-]|\.\w)/.test(after);
}

/** A plain word, or a step's own name, may be the same by chance. */
function meansBucket(name: string): Variable['isMeant'] {
  return (mention) => {
    const { before, after, key } = mention;
    if (BUCKETS.after.test(after)) return isWhole({ ...mention, after: '' });
    if (!isWhole(mention)) return false;
    if (BUCKETS.before.test(before) || (before + after === '' && /bucket|^value$/i.test(key))) return true;
    return /bucket[\w-]*[=: ]+$/i.test(before) || (/[^a-z]/.test(name) && !/^name$|[/@]$/.test(before || key));
  };
}
