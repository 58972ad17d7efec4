// Runs a kind's refused combinations on a step's write.

import type { NameFindings, NamingStep, UndeclaredReference } from '../../../core/steps/name-checks.ts';
import { displayObject, type JsonObject, type ValueObject } from '../../../core/values/value.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { RULE_BOOK } from '../actions.ts';
import type { Combinations, Neighbours } from '../definition/refused-combinations.ts';
import { settableValues } from '../generic/merge/comparison.ts';
import { referringValues } from '../generic/model/references.ts';
import { ownerOf } from '../tables/names.ts';
import type { DeclaredNames } from './declared-resources.ts';
import { namesIn, ownNameOf } from './named-resources.ts';

const FILES: { combinations: Combinations }[] = Object.values(
  import.meta.glob('../services/*/refused-combinations.ts', { eager: true }),
);
const COMBINATIONS: Combinations = Object.assign({}, ...FILES.map((file) => file.combinations));

/** An update is not warned of a clash that the live resource has too. */
export function clashesOf(step: NamingStep, declared: DeclaredNames): NameFindings {
  const { spec, desired, live, write } = step;
  const rules = COMBINATIONS[spec.resourceType] ?? [];
  if (rules.length === 0) return { warnings: [], undeclared: [] };
  const clashesIn = (fields: JsonObject, referrer: ValueObject = fields) =>
    rules.flatMap((rule) => rule(fields, neighboursOf(step, referrer, declared)));
  const isUpdate = write === 'update' && live !== null;
  const before = isUpdate ? clashesIn(settableValues(live, 'before')).map(({ detail }) => detail) : [];
  const after = isUpdate ? clashesIn(settableValues(live, 'after')) : clashesIn(displayObject(desired), desired);
  const warnings = [];
  const undeclared: UndeclaredReference[] = [];
  for (const { unlessFound, ...clash } of after.filter(({ detail }) => !before.includes(detail))) {
    const warning = stepDiagnostic(step.step, { ...clash, code: 'DOUBTFUL_VALUE' });
    if (unlessFound === undefined) warnings.push(warning);
    else
      undeclared.push({
        address: step.step.address,
        resourceType: unlessFound.kind,
        name: unlessFound.name,
        urn: '',
        place: ownerOf(unlessFound.name),
        isStepName: false,
        isNear: () => true,
        warning: () => warning,
      });
  }
  return { warnings, undeclared };
}

function neighboursOf(step: NamingStep, fields: ValueObject, declared: DeclaredNames): Neighbours {
  return {
    ofKind: (kind) => declared.ofKind(kind),
    namedAt: (path) =>
      referringValues(RULE_BOOK.ofKind(step.spec.resourceType).references, fields)
        .filter((one) => one.path.join() === path.join())
        .flatMap((one) => [
          ...declared.behind(one.value, one.reference.to),
          ...namesIn(one, ownNameOf(step)).flatMap((name) => declared.named(one.reference.to, name)),
        ]),
  };
}
