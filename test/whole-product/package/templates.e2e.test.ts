// The templates' tables of cases, through the built program. One process takes a whole table, as a playbook's outputs.
import { beforeAll, describe, expect, it } from 'vitest';
import * as decimals from '../../playbook/template/support/decimals.ts';
import * as filters from '../../playbook/template/support/filters.ts';
import * as jinja from '../../playbook/template/support/jinja.ts';
import { SLUGS } from '../../playbook/template/support/slugs.ts';
import * as templates from '../../playbook/template/support/templates.ts';
import { WORKLOAD as JINJA_WORKLOAD } from '../fuzz/expressions.ts';
import { HEAD, offlinePlan } from './offline-plan.ts';

type Cases<T> = readonly (readonly [template: string, expected: T])[];

const braced = <T>(cases: Cases<T>): Cases<T> => cases.map(([text, expected]) => [`{{ ${text} }}`, expected]);
const numbered = <T>(cases: Cases<T>) => cases.map(([template, expected], at) => ({ template, expected, at }));

const STEP = '{ step: topic, action: google.pubsub.topics.ensure, input: { name: projects/acme-shop/topics/events } }';
const BEFORE_CASES = `${HEAD}workflow: [${STEP}]\noutputs:\n`;
const FIRST_LINE = BEFORE_CASES.split('\n').length;

function planOf(cases: Cases<unknown>, workload: string) {
  const outputs = cases.map(([template], at) => `  case${at}: ${JSON.stringify(template)}\n`).join('');
  return offlinePlan({ 'cases.yaml': `${BEFORE_CASES}${outputs}workload:\n  ${workload.replaceAll('\n', '\n  ')}\n` });
}

describe.each<[string, Cases<unknown>, string]>([
  ['templates', templates.VALUES, templates.WORKLOAD],
  ['filters', braced(filters.VALUES), '{}'],
  ['Jinja', braced(jinja.VALUES), JINJA_WORKLOAD],
  ['decimals', [...braced(decimals.NUMBERS), ...decimals.SPELLINGS], decimals.WORKLOAD],
  ['slugs', SLUGS.map(([text, n, name]) => [`{{ '${text}' | slug(${n}) }}`, expect.stringMatching(name)]), '{}'],
])('the values of %s', (_, cases, workload) => {
  let outputs: Readonly<Record<string, unknown>> = {};
  beforeAll(async () => {
    const plan = await planOf(cases, workload);
    expect(plan.diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
    outputs = plan.outputs;
  });

  it.each(numbered(cases))('$template', ({ expected, at }) => {
    expect(outputs[`case${at}`]).toEqual(expected);
  });
});

describe.each<[string, Cases<string>, string]>([
  ['templates', templates.REFUSALS, templates.WORKLOAD],
  ['filters', braced(filters.REFUSALS), '{}'],
  ['Jinja', braced(jinja.REFUSALS), JINJA_WORKLOAD],
])('the refusals of %s', (_, cases, workload) => {
  const errors = new Map<number | undefined, string>();
  beforeAll(async () => {
    for (const { source, code, detail, hint } of (await planOf(cases, workload)).diagnostics)
      errors.set(source?.line, `${code}: ${detail} (${hint})`);
  });

  it.each(numbered(cases))('$template', ({ expected, at }) => {
    expect(errors.get(FIRST_LINE + at)).toContain(expected);
  });
});
