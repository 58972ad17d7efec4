// Finds a string that a field of `step` can never have. A `DENY` that waits for it would always pass.
import { DANGER_KINDS } from '../core/changes/dangers.ts';
import type { PolicyCatalogue } from '../core/policies/catalogue.ts';
import { STEP_CHANGES } from '../core/policies/findings.ts';
import { didYouMean } from '../core/text/did-you-mean.ts';
import { matchesPattern } from '../core/text/pattern.ts';
import { ELEMENT, literalsIn, NO_COMPARISON, type Read, readsOf } from './condition/field-check.ts';
import type { Expression } from './condition/syntax.ts';

/** The values of one field. */
interface Values {
  /** `*` stands for any run of characters. */
  hasMatch(pattern: string): boolean;
  hintFor(text: string): string | null;
}

/** CEL's tests of a string, each with the pattern that it amounts to. Equality has no method. */
const TESTS = [
  { method: null, never: 'is never', before: '', after: '' },
  { method: 'startsWith', never: 'never starts with', before: '', after: '*' },
  { method: 'endsWith', never: 'never ends with', before: '*', after: '' },
  { method: 'contains', never: 'never contains', before: '*', after: '*' },
] as const;

const LOCATIONS: Values = {
  hasMatch: (pattern) => pattern === pattern.toLowerCase(),
  hintFor: (text) => `it is in lower case, so did you mean "${text.toLowerCase()}"?`,
};

/** The first such problem, as a sentence. */
export function wrongStepValue(condition: Expression, catalogues: readonly PolicyCatalogue[]): string | null {
  const fields = new Map([
    ['step.kind', kindsOf(catalogues)],
    ['step.change', oneOf(STEP_CHANGES)],
    ['step.location', LOCATIONS],
    ['step.dangers', oneOf(DANGER_KINDS)],
  ]);
  for (const { method, never, before, after } of TESTS)
    for (const { path, literals, sought } of method === null ? readsOf(condition) : receiversOf(method, condition)) {
      const field = path.filter((key) => key !== ELEMENT).join('.');
      const values = fields.get(field);
      if (values === undefined) continue;
      const texts = [...literals, ...sought].filter((literal) => typeof literal === 'string');
      // CEL takes a `*` literally, and no value has one.
      const wrong = texts.find((text) => text.includes('*') || !values.hasMatch(before + text + after));
      if (wrong === undefined) continue;
      const hint = wrong.includes('*') ? 'for a pattern, use startsWith or matches.' : values.hintFor(wrong);
      return `${field} ${never} ${JSON.stringify(wrong)}${hint === null ? '.' : `; ${hint}`}`;
    }
  return null;
}

/** The reads, with the method's argument as the literal of its receiver. */
function receiversOf(method: string, condition: Expression): readonly Read[] {
  return readsOf(condition, (node, at) => {
    const isReceiver = node.kind === 'call' && node.name === method && at === 0;
    return isReceiver ? { literals: node.args.flatMap(literalsIn), sought: [] } : NO_COMPARISON;
  });
}

function oneOf(values: readonly string[]): Values {
  return {
    hasMatch: (pattern) => values.some((value) => matchesPattern(pattern, value)),
    hintFor: (text) => didYouMean(text, values) ?? `it is one of ${values.join(', ')}.`,
  };
}

/** A catalogue also accepts Google's name of a type and a kind's other names, which `step.kind` never has. */
function kindsOf(catalogues: readonly PolicyCatalogue[]): Values {
  const firstNamed = (type: string) =>
    catalogues.flatMap((catalogue) => {
      const [kind] = catalogue.kindsNamed(type);
      return kind ?? [];
    });
  const near = (text: string) => catalogues.flatMap((catalogue) => [...catalogue.kindsNear(text)]);
  return {
    hasMatch: (pattern) => firstNamed(pattern).some((kind) => matchesPattern(pattern, kind)),
    hintFor: (text) => didYouMean(firstNamed(text)[0] ?? text, [...firstNamed(text), ...near(text)]),
  };
}
