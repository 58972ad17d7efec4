// Loads a library of Google's custom constraints as it is, and runs each one on a resource of its kinds.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import type { FieldShape } from '../../../src/core/policies/catalogue.ts';
import type { Json, JsonObject } from '../../../src/core/values/value.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { FullReader } from '../../../src/playbook/yaml/full-reader.ts';
import { readDocuments } from '../../../src/playbook/yaml/read.ts';
import { Origin } from '../../../src/playbook/yaml/tree.ts';
import { Budget } from '../../../src/policy/condition/budget.ts';
import { Compiler } from '../../../src/policy/condition/compile.ts';
import { Functions } from '../../../src/policy/condition/functions.ts';
import { Failure, Fields } from '../../../src/policy/condition/values.ts';
import { describePolicy } from '../../../src/policy/describe.ts';
import { PolicySources } from '../../../src/policy/find-policy-files.ts';
import { Targets } from '../../../src/policy/target-kinds.ts';
import { googlePolicies } from '../../../src/providers/google/policies/catalogue.ts';
import { PLAIN_READING } from '../../policy/support/conditions.ts';

declare module 'vitest' {
  interface ProvidedContext {
    policies: string;
  }
}

/** Google checks these services in another shape than their API has: Cloud Run as Knative, and DNS with other enums. */
const OTHER_SHAPES = /^(run|dns)\.googleapis\.com\//;

const sources = new PolicySources(inject('policies'), true);
const policies = await sources.ofPath('.');

test('every file loads', () => {
  sources.requireValid();
  expect(policies.flatMap((policy) => new Targets(policy, [googlePolicies]).problems())).toEqual([]);
  const undecided = policies
    .map((policy) => describePolicy(policy, [googlePolicies]))
    .filter(({ undecided }) => undecided !== null);
  const reasons = undecided.map(({ name, undecided }) => `\n  ${name}: ${undecided}`).join('');
  process.stdout.write(
    `${policies.length - undecided.length} of ${policies.length} policies can be decided. The others:${reasons}\n`,
  );
});

test.each(policies)("$name has the full YAML reader's tree", ({ places: { name } }) => {
  const text = readFileSync(join(inject('policies'), name.file), 'utf8');
  const full = new FullReader(new Origin(name.file, text), new Findings()).read(text, 0);
  expect(readDocuments(text, name.file, new Findings())).toEqual([full]);
});

test.each(policies)('$name is decided, unless its service has another shape', (policy) => {
  const { kinds, undecided } = describePolicy(policy, [googlePolicies]);
  if (policy.resourceTypes.some((type) => OTHER_SHAPES.test(type)) && undecided !== null) return;
  expect(undecided).toBeNull();
  const budget = new Budget();
  const functions = new Functions(budget, googlePolicies.functions ?? {});
  const evaluate = new Compiler(budget, functions).compile(policy.expression);
  const defaultOf = ({ path }: FieldShape) => (path === 'location' ? 'europe-west1' : undefined);
  const reading = { ...PLAIN_READING, defaultOf, convert: functions.convert };
  for (const [shape] of kinds.map((kind) => googlePolicies.shapesOf(kind)))
    for (const json of shape === undefined ? [] : [{}, withElements(shape, 4)]) {
      const value = shape && evaluate(() => new Fields(json, shape, reading));
      expect(value instanceof Failure ? value.why : typeof value).toBe('boolean');
    }
});

/** One empty element in each list of objects, so that the bodies of loops run too. */
function withElements(shape: FieldShape, depth: number): JsonObject {
  const sampleOf = (member: FieldShape): Json => {
    if (member.type === 'object') return withElements(member, depth - 1);
    return member.type === 'list' && member.item.type === 'object' ? [withElements(member.item, depth - 1)] : null;
  };
  return depth === 0 ? {} : Object.fromEntries(shape.keys.map((key) => [key, sampleOf(shape.at(key))]));
}
