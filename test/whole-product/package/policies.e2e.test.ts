// The conditions' tables of cases, through the built program. Each case has a policy, and a step that only it judges.

import type { Diagnostic, Plan } from '@stateless-infra/infra';
import { beforeAll, describe, expect, it } from 'vitest';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import type { JsonObject } from '../../../src/core/values/value.ts';
import {
  ENDLESS,
  FIELD_CHECKS,
  FIREWALL,
  LATE,
  libraryAnswer,
  OF_RESOURCES,
  SQL_INSTANCE,
  STANDARD,
  SUBSCRIPTION,
  TRUE_OF_TEXTS,
} from '../../policy/support/conditions.ts';
import { HEAD, offlinePlan } from './offline-plan.ts';

/** `type` is Google's name, under which a wrong field fails the condition and not the whole run. */
const KINDS: Readonly<Record<string, { type: string; collection: string; needs: JsonObject }>> = {
  [FIREWALL]: { type: 'compute.googleapis.com/Firewall', collection: 'global/firewalls', needs: { network: 'main' } },
  [SUBSCRIPTION]: {
    type: 'pubsub.googleapis.com/Subscription',
    collection: 'subscriptions',
    needs: { topic: 'projects/acme-shop/topics/events' },
  },
  [SQL_INSTANCE]: {
    type: 'sqladmin.googleapis.com/Instance',
    collection: 'instances',
    needs: { region: 'europe-west1', databaseVersion: 'POSTGRES_16', settings: { tier: 'db-f1-micro' } },
  },
};
const ADDRESS = {
  step: 'ip',
  action: 'google.compute.addresses.ensure',
  input: { name: 'projects/acme-shop/regions/europe-west1/addresses/ip' },
};
const ANSWERS: Readonly<Record<string, unknown>> = {
  POLICY_VIOLATED: false,
  POLICY_UNDECIDED: 'failed',
  POLICY_DEFERRED: 'unknown',
};

type Case = readonly [condition: string, fields: JsonObject, answer: unknown, kind: string];

const plain = (condition: string, answer: unknown): Case => [condition, {}, answer, FIREWALL];
const policyOf = (type: string | undefined, condition: string, at: number) =>
  JSON.stringify({ name: `case${at}`, resourceTypes: [type], actionType: 'ALLOW', description: 'A case.', condition });

function planOf(steps: readonly object[], policies: readonly string[]): Promise<Plan> {
  const workflow = JSON.stringify([ADDRESS, ...steps])
    .replaceAll(LATE, '{{ steps.ip.resource.address }}/32')
    .replaceAll(REDACTED, '{{ env.PASSWORD }}');
  const files = { 'cases.yaml': `${HEAD}workflow: ${workflow}`, 'policies.yaml': policies.join('\n---\n') };
  return offlinePlan(files, '--policy', 'policies.yaml');
}

/** What the policy of each case says of its step. */
async function findingsOf(cases: readonly Case[]): Promise<(readonly Diagnostic[])[]> {
  const steps = cases.map(([, fields, , kind], at) => ({
    step: `case${at}`,
    action: `${kind}.ensure`,
    input: { name: `projects/acme-shop/${KINDS[kind]?.collection}/case${at}`, ...KINDS[kind]?.needs, ...fields },
  }));
  const policies = cases.map(([condition, , , kind], at) =>
    policyOf(KINDS[kind]?.type, `step.address != 'case${at}' || (${condition})`, at),
  );
  const plan = await planOf(steps, policies);
  expect(plan.steps, JSON.stringify(plan.diagnostics)).toHaveLength(cases.length + 1);
  const all = [...plan.diagnostics, ...plan.steps.flatMap((step) => step.diagnostics)];
  return steps.map(({ step }) =>
    all.filter(
      ({ address, code, detail }) => address === step && code in ANSWERS && RegExp(`\\b${step}\\b`).test(detail),
    ),
  );
}

describe('a condition', () => {
  const cases = [
    ...STANDARD.map((condition) => plain(condition, libraryAnswer(condition))),
    ...TRUE_OF_TEXTS.map((condition) => plain(condition, true)),
    ...OF_RESOURCES,
  ];
  let findings: (readonly Diagnostic[])[] = [];
  beforeAll(async () => {
    findings = await findingsOf(cases);
  });

  it.each(cases.map((one, at) => [one[0], one[1], one[2], at] as const))('%s of %j is %s', (_, __, answer, at) => {
    expect(findings[at]?.map(({ code }) => ANSWERS[code])).toEqual(answer === true ? [] : [answer]);
  });
});

it('each endless condition ends at the budget', async () => {
  const findings = await findingsOf(ENDLESS.map(([, condition]) => plain(condition, 'failed')));
  const overBudget = { code: 'POLICY_UNDECIDED', detail: expect.stringMatching(/more than/) };
  expect(findings).toMatchObject(ENDLESS.map(() => [overBudget]));
});

describe('the fields are checked', () => {
  let errors: readonly Diagnostic[] = [];
  beforeAll(async () => {
    const policies = FIELD_CHECKS.map(([condition, , kind], at) => policyOf(kind, condition, at));
    errors = (await planOf([], policies)).diagnostics;
  });

  it.each(FIELD_CHECKS.map(([condition, problem], at) => [condition, problem, at] as const))(
    'of %s',
    (_, problem, at) => {
      // Each policy is a line, and so is each separator.
      expect(errors.filter(({ source }) => source?.line === 2 * at + 1)).toMatchObject(
        problem === null ? [] : [{ code: 'POLICY_INVALID', detail: expect.stringContaining(problem) }],
      );
    },
  );
});
