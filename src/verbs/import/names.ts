import type { StepDraft } from '../../core/documents/inventory.ts';
import { sha256Hex } from '../../core/values/value.ts';

/** A longer name is cut and gets a hash. */
const LONGEST = 80;
const HASH_DIGITS = 8;

type Named = Pick<StepDraft, 'key' | 'names'>;

/**
 * Gives each draft, by key, its shortest name that no other draft has. The order of the drafts does not matter, so a
 * repeated import gives the same names.
 */
export function nameSteps(drafts: readonly Named[]): ReadonlyMap<string, string> {
  const candidates = new Map(drafts.map((draft) => [draft.key, candidatesOf(draft)]));
  for (;;) {
    const clashes = [...Map.groupBy(candidates.values(), ([name]) => name).values()].filter(({ length }) => length > 1);
    const renamable = clashes.flat().filter((names) => names.length > 1);
    if (renamable.length === 0) return new Map([...candidates].map(([key, [name = '']]) => [key, name]));
    for (const names of renamable) names.shift();
  }
}

/** A draft's names as slugs. The last one is always unique. */
function candidatesOf({ key, names }: Named): string[] {
  const hash = sha256Hex(key);
  const slugs = names.map((name) => slug(name)).map((text) => (text.length > LONGEST ? cut(text, hash) : text));
  return [...new Set([...slugs, cut(slugs[0] ?? 'step', hash), `step_${hash}`])];
}

function cut(text: string, hash: string): string {
  return `${text.slice(0, LONGEST - HASH_DIGITS - 1).replace(/_$/, '')}_${hash.slice(0, HASH_DIGITS)}`;
}

/** Lower-case ASCII letters, digits and single underscores: a name that a template can write without quotes. */
function slug(text: string): string {
  const plain = text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  return plain.replace(/[^a-z0-9]+/g, '_').replace(/^_|_$/g, '') || 'step';
}
