import { GENERIC_KINDS, RESOURCES, RULE_BOOK } from '../../../../src/providers/google/actions.ts';

const APIS = new Set([
  ...RULE_BOOK.services.map(({ name }) => name),
  ...RULE_BOOK.refinements.map(({ kind }) => kind.replace(/\..*/, '')),
  ...RESOURCES.map(({ service }) => service),
]);

/** Every kind that the tables have of an API with hand-written rules. */
export const KINDS_OF_RULED_APIS = [...APIS]
  .flatMap((service) => GENERIC_KINDS.kindsOf(service))
  .flatMap((kind) => GENERIC_KINDS.named(kind) ?? []);

/** With the separator `.`, the text `pubsub: topics schemas dns: policies` has three names. */
export function namesIn(text: string, separator: string): readonly string[] {
  return text
    .trim()
    .split(/\s+(?=\S+:)/)
    .map((group) => group.split(/:?\s+/))
    .flatMap(([prefix, ...names]) => names.map((name) => `${prefix}${separator}${name}`));
}
