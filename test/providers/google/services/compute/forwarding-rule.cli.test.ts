import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { writesOfEdit } from '../../support/edits.ts';
import { ensureNamed } from '../support/one-step.ts';

const GLOBAL = `${PROJECT}/global`;

it('moves a global forwarding rule to the managed load balancer', async () => {
  const input = { name: `${PROJECT}/global/forwardingRules/https`, loadBalancingScheme: 'EXTERNAL' };
  const edit = { loadBalancingScheme: 'EXTERNAL_MANAGED' };
  expect(await writesOfEdit('compute.forwardingRules', input, edit)).toMatchObject([{ method: 'PATCH', body: edit }]);
});

it('labels an endpoint of Private Service Connect after its create', async () => {
  const steps = ensureNamed('compute.forwardingRules', `${GLOBAL}/forwardingRules/a`, {
    target: 'all-apis',
    labels: { a: 'b' },
  });
  const { writes, plan } = await applySteps(await openProject(), steps);
  expect(writes.map(({ body }) => Object(body).labels)).toEqual([undefined, { a: 'b' }]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
});

it.each([
  ['addresses', {}],
  ['forwardingRules', { portRange: '443' }],
])('plans the request that repeats the labels of new global %s', async (collection, fields) => {
  const steps = (more = {}) =>
    ensureNamed(`compute.${collection}`, `${PROJECT}/global/${collection}/a`, { ...fields, ...more });
  const { plan, writes } = await applySteps(await openProject(), steps({ labels: { team: 'net' } }));
  const calls = stepAt(plan, 'it').would_call.map((call) => new URL(Object(call).url).pathname);
  expect(calls).toEqual(writes.map(({ path }) => path));
  expect(calls).toHaveLength(2);
  expect(stepAt((await applySteps(await openProject(), steps())).plan, 'it').would_call).toHaveLength(1);
});
