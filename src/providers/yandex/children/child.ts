// A child is a resource without labels inside another one: a grant, a record set, a database, a secret's version.

import { completeKind } from '../define-kind.ts';
import type { ChildTraits, KindDefinition, KindTraits, Parent, SecretCommand, Words } from '../kind-types.ts';
import type { Item } from '../live-resource.ts';
import { lastUseOf } from '../yc/response-schemas.ts';

export type ChildKind = KindDefinition & { readonly child: ChildTraits };

export function isChild(definition: KindDefinition): definition is ChildKind {
  return definition.child !== undefined;
}

/** Whether the server assigns the child's id, as with a key or a version. */
export function isIssued({ child }: KindDefinition): boolean {
  return child !== undefined && child.keyOf === undefined;
}

/**
 * The state of a key with no rotation under way. After an interrupted run, a key may lack its entry in Lockbox, or its
 * predecessor may still work.
 */
export const AT_REST = { is_stored: true, older: [] };

type ChildSpec<Row> = Omit<ChildTraits, 'items'> & {
  readonly row: { safeParse(value: unknown): { data?: Row | undefined } };
  readonly item: (row: Row, parent: Parent) => Item | null;
};

export function defineChild<Row>(traits: KindTraits, { row, item, ...rest }: ChildSpec<Row>): KindDefinition {
  const items: ChildTraits['items'] = (value, parent) => {
    const { data } = row.safeParse(value);
    if (data === undefined) return null;
    const [found, lastUsedAt] = [item(data, parent), lastUseOf(value)];
    return found === null ? [] : [{ ...found, ...(lastUsedAt && { lastUsedAt }) }];
  };
  const definition = completeKind(traits, traits.fields);
  const derived = Object.fromEntries((rest.derived ?? []).map((key) => [key, 'mutable'] as const));
  return { ...definition, fieldRules: { ...definition.fieldRules, ...derived }, child: { ...rest, items } };
}

export function argvOfCommand(command: Words | SecretCommand): Words {
  return 'words' in command ? command.words : command;
}
