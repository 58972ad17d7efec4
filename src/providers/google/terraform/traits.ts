import TRAITS from './traits.json' with { type: 'json' };

// traits.json comes from the provider's schema: scripts/terraform/traits.mjs.

/** `type` is without its `google_` prefix, and `path` without list positions. */
export function hasTrait(trait: keyof typeof TRAITS, type: string, path: readonly string[]): boolean {
  const byType: Readonly<Record<string, string>> = TRAITS[trait];
  return Object.hasOwn(byType, type) && ` ${byType[type]} `.includes(` ${path.slice(-2).join('.')} `);
}
