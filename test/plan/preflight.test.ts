import { expect, test } from 'vitest';
import type { ProviderRequest } from '../../src/providers/lifecycle-provider.ts';
import type { CheckWrites, PreflightFinding } from '../../src/providers/preflight.ts';
import { at, codesOf, House } from '../support/in-memory/house.ts';
import { box, playbookOf } from '../support/in-memory/playbooks.ts';

const ASKING = { settings: { preflight: true } };
const NEW = playbookOf([box('new')]);

/** A house whose provider gives these findings for each write. */
function answering(findings: readonly PreflightFinding[]): House {
  const plain = new House();
  const preflight: CheckWrites = async (writes) => writes.map(() => ({ findings, roles: [], validated: false }));
  const open = async (request: ProviderRequest) => {
    const opened = await plain.pool.open(request);
    if (opened.kind === 'open') Object.assign(opened.provider, { preflight });
    return opened;
  };
  return new House({ catalogues: plain.ports().catalogues, pool: { open, close: () => plain.pool.close() } });
}

test.each<[PreflightFinding['answer'][], string, string[]]>([
  [[], 'yes', []],
  [['yes', 'unknown'], 'unknown', ['PREFLIGHT_UNKNOWN']],
  [['unknown', 'no', 'no'], 'no', ['PREFLIGHT_REFUSED', 'PREFLIGHT_UNKNOWN']],
])('the findings %j give the answer %s, and each text is told once', async (answers, answer, codes) => {
  const house = answering(answers.map((one) => ({ answer: one, detail: `It says ${one}.` })));
  const step = at((await house.plan(NEW, ASKING)).plan, 'new');
  expect([step.preflight?.answer, codesOf(step.diagnostics)]).toEqual([answer, codes]);
});

test('a refusal changes no digest', async () => {
  const house = answering([{ answer: 'no', detail: 'No.' }]);
  expect((await house.plan(NEW, ASKING)).plan.digest).toBe((await house.plan(NEW)).plan.digest);
});

test('only a write gets an answer, which is unknown if its provider has no preflight', async () => {
  const house = new House();
  house.cloud.addBox('same');
  const { plan } = await house.plan(playbookOf([box('new'), box('same'), box('held', {}, { dryRun: true })]), ASKING);
  const answers = Object.fromEntries(plan.steps.map(({ address, preflight }) => [address, preflight?.answer ?? null]));
  expect(answers).toEqual({ new: 'unknown', same: null, held: null });
});
