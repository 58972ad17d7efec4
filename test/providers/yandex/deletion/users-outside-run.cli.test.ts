import { expect, test } from 'vitest';
import type { PlannedStep } from '../../../support/cloud/contract.ts';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import {
  census,
  declareServices,
  openYcWithKnobs,
  type Steps,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const NETWORK: Steps = { net: ['vpc.network', { name: 'main' }] };
const ACCOUNT: Steps = { account: ['iam.service_account', { name: 'app' }] };

function declareStack(cloud: YcCloud, stack: string, steps: Steps): void {
  declareServices(cloud, steps);
  cloud.writeText(`${stack}.yaml`, cloud.readText('playbook.yaml').replace('"stack": "shop",', ''));
}

async function confirmed(cloud: YcCloud, planning: string, confirming: string) {
  const plan = await cloud.json(planning, '--all');
  expectExit(await cloud.run([confirming, '--all', '--confirm', plan.digest]), 0);
  return plan;
}

/** The stack `web` names the account of `base` by its id, so no playbook orders the two. */
async function openSharedAccount(): Promise<YcCloud> {
  const cloud = await openYcWithKnobs();
  cloud.writeText('infra.yaml', 'stacks: { base: { playbooks: [base.yaml] }, web: { playbooks: [web.yaml] } }');
  declareStack(cloud, 'base', { ...NETWORK, ...ACCOUNT });
  declareStack(cloud, 'web', { logs: ['logging.group', { name: 'logs' }, { protect: false }] });
  await confirmed(cloud, 'plan', 'apply');
  const service_account_id = theOne(cloud, 'iam service-account').id;
  declareStack(cloud, 'web', {
    logs: ['logging.group', { name: 'logs' }, { protect: false }],
    app: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1', service_account_id }],
  });
  await confirmed(cloud, 'plan', 'apply');
  return cloud;
}

test("a destroy of both stacks deletes the other stack's container before its account", async () => {
  const cloud = await openSharedAccount();
  const plan = await confirmed(cloud, 'destroy', 'destroy');
  expect(stepAt<PlannedStep>(plan, 'base:account').depends_on).toContain('web:app');
  expect(census(cloud)).toEqual({});
});

test("a prune keeps the account while the other stack's container stays", async () => {
  const cloud = await openSharedAccount();
  declareStack(cloud, 'base', NETWORK);
  const plan = await cloud.json('plan', '--all', '--prune');
  expect(plan.summary).toMatchObject({ delete: 0 });
  expect(plan.steps.at(-1)?.held).toMatch(/^needed by .*web\/app/);
});
