// Checks the two halves of a perimeter's rule against the API table, as a generic kind's input is, with `unchecked`.

import type { Step } from '../../../../core/steps/step.ts';
import { eachLeaf } from '../../../../core/value-paths.ts';
import {
  type Json,
  listAt,
  objectOf,
  omit,
  once,
  type Value,
  type ValueObject,
} from '../../../../core/values/value.ts';
import type { ActionDefinition, ParsedInput } from '../../definition/define-resource.ts';
import { Validator } from '../../generic/input/validate.ts';
import { ApiKind } from '../../generic/model/collections.ts';
import { Field } from '../../generic/model/field.ts';
import { NO_RULES } from '../../generic/model/kind-rules.ts';
import { ownTexts, withoutLiveSecrets, withoutNewerTexts } from '../../generic/secrets/live-secrets.ts';
import { isNewerSecret } from '../../generic/secrets/newer-secrets.ts';
import { PERIMETER, SIDES } from './perimeter-lists.ts';

/** The desired value carries the key, so that a result is checked as a literal would be. */
export const UNCHECKED = '@unchecked';

type Parsed = Pick<ParsedInput, 'desired' | 'problems'>;

/** Its paths start at the side, as those of the step's input do. */
const schemaOfSide = once((side) => {
  const [collection] = new ApiKind(PERIMETER, () => NO_RULES).collections();
  if (collection === undefined) throw new TypeError(`the tables lack ${PERIMETER}`);
  const { IngressPolicy, EgressPolicy } = collection.api.types;
  return new Field(collection, new Map(Object.entries({ ...IngressPolicy, ...EgressPolicy })).get(side) ?? '?', side);
});

/** A live rule may have a newer member that looks like a secret. */
export function shownSide(side: string, live: Json, declared: Json, applied: Json): Json {
  const schema = schemaOfSide(side);
  return withoutNewerTexts(withoutLiveSecrets(objectOf(live), schema), schema, ownTexts({ declared, applied }));
}

/** The newer members that the declared half has and the live one lacks. The comparison takes a `false` for none. */
export function unreturnedIn(side: string, live: Json, declared: Json): readonly string[] {
  const newerPaths = (half: Json) => {
    const paths = new Set<string>();
    eachLeaf(half, (leaf, keys) => {
      const field = schemaOfSide(side).atKeys(keys);
      if (field.isNewer && leaf !== null) paths.add(field.path);
    });
    return paths;
  };
  const returned = newerPaths(live);
  return [...newerPaths(declared)].filter((path) => !returned.has(path));
}

export function checkingRule(list: keyof typeof SIDES, action: ActionDefinition): ActionDefinition {
  const { parse, reparse } = action;
  if (parse === undefined || reparse === undefined) throw new TypeError(`${action.name} does not read its own input`);
  const checked = ({ desired, problems }: Parsed, unchecked: Value = null): Parsed => {
    const entries = listAt({ unchecked }, 'unchecked').map(String);
    const validator = new Validator(`${PERIMETER}.${list}`, entries);
    validator.uncheckedKey(unchecked);
    const sides = SIDES[list]
      .filter((side) => side in desired)
      .map((side) => [side, validator.value(desired[side] ?? null, schemaOfSide(side), [side])]);
    return {
      desired: { ...desired, ...Object.fromEntries(sides), ...(entries.length > 0 && { [UNCHECKED]: entries }) },
      problems: [...problems, ...validator.problems, ...(problems.length > 0 ? [] : validator.remarks())],
    };
  };
  return {
    ...action,
    generic: {
      isNewerSecret: ([side = '', ...keys], value) => isNewerSecret(value, schemaOfSide(side).atKeys(keys)),
    },
    parse: (step: Step) => {
      const { unchecked, ...modifiers } = step.modifiers ?? {};
      const parsed = parse({ ...step, modifiers });
      return { ...parsed, ...checked(parsed, unchecked) };
    },
    reparse: (late: ValueObject) => checked(reparse(omit(late, [UNCHECKED])), late[UNCHECKED]),
  };
}
