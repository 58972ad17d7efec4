// The public text of a secret whose template waits for results.

import type { PublicText } from '../../core/secrets/public-text.ts';
import { type Rendered, Secret, UNKNOWN_RESULT } from '../../core/secrets/secret.ts';
import { mapLeaves } from '../../core/value-paths.ts';
import { sha256Hex } from '../../core/values/value.ts';
import type { Template } from '../template/compiler.ts';
import type { Scope } from '../template/evaluator.ts';
import type { Expression } from '../template/expression.ts';
import { readPaths, valueSoFar } from '../template/lookahead.ts';
import { Missing } from '../template/path-lookup.ts';
import { isPending } from '../template/pending-values.ts';
import { blankFor, publicTextOf } from '../template/secret-operations.ts';
import { secretFiltersIn } from '../template/secret-propagation.ts';

/** A template computes with a secret that has no value, and keeps its text. So each result becomes such a secret. */
export function waitingSecretText({ parts }: Template, { lookup, budget }: Scope): PublicText {
  const withoutResults: Scope = {
    budget,
    lookup: (name, path) => {
      const value = lookup(name, path);
      return value instanceof Missing ? value : mapLeaves(value, (leaf) => (isPending(leaf) ? standIn(leaf) : leaf));
    },
  };
  return parts.flatMap((part) => {
    if (typeof part === 'string') return part;
    const value = budget.template(() => valueSoFar(part, withoutResults));
    return value === undefined ? hashedText(part, withoutResults) : publicTextOf(value);
  });
}

function standIn(pending: Rendered): Secret {
  return new Secret({ sources: [UNKNOWN_RESULT], publicText: () => publicTextOf(pending) }, () => undefined);
}

/** For an expression that only its results decide, as under `default`. The filter `secret` may hide any part of it. */
function hashedText(part: Expression, scope: Scope): PublicText {
  if (secretFiltersIn(part).length > 0) return [{ expression: 'secret' }];
  const variables = readPaths({ parts: [part], whole: true }, () => true, scope);
  const blank = blankFor([JSON.parse(JSON.stringify(part)), variables], String);
  return [{ ...blank, expression: `expression ${sha256Hex(blank.expression).slice(0, 12)}` }];
}
