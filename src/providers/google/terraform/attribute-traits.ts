import { once } from '../../../core/values/value.ts';
import TRAITS from './traits.json' with { type: 'json' };

// traits.json comes from the provider's schema and source: scripts/tables/terraform/traits.mjs.

type Trait = keyof typeof TRAITS;

/** A row has the words `name` or `name=value`. */
const valuesIn = once(
  (row: string) =>
    new Map([...row.matchAll(/([^ =]+)=?(\S*)/g)].map(([, name = '', value = '']) => [name, value] as const)),
);

/** A trait's values by `attribute` or `block.attribute`. `type` is without its `google_` prefix. */
export function traitsOf(trait: Trait, type: string): ReadonlyMap<string, string> {
  const byType: Readonly<Record<string, string>> = TRAITS[trait];
  return valuesIn((Object.hasOwn(byType, type) && byType[type]) || '');
}

/** `path` is without list positions. */
export function traitAt(trait: Trait, type: string, path: readonly string[]): string | undefined {
  return traitsOf(trait, type).get(path.slice(-2).join('.'));
}

/** Whether the provider gives the attribute this value if the configuration has none. */
export function isPreset(type: string, path: readonly string[], value: unknown): boolean {
  return typeof value !== 'object' && traitAt('preset', type, path) === String(value);
}

export function hasTrait(trait: Trait, type: string, path: readonly string[]): boolean {
  return traitAt(trait, type, path) !== undefined;
}
