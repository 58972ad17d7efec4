// A grant names an account in `subject` or in `service_account_id`, and is the same grant either way.
import { expect, test } from 'vitest';
import { FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';

const playbook = (name: string, steps: string) => `apiVersion: infra/v1
metadata: { name: ${name} }
defaults: { reconcile: enforce, settings: { folder_id: ${FOLDER} }, auth: { type: yc_profile }, identity: { project: acme, owner: ${name} } }
workflow:
  - { step: ${name}, action: yandex.iam.service_account.ensure, input: { name: ${name} } }
${steps}
outputs: { id: "{{ steps.${name}.resource.id }}" }
`;
const grant = (who: string, role = 'viewer') =>
  `  - { step: role, action: yandex.iam.grant.ensure, input: { folder_id: ${FOLDER}, role: ${role}, ${who} } }`;
const STACKS = 'stacks:\n  cart: { playbooks: [cart.yaml] }\n';

test.each([
  ['service_account_dependency: cart', 'subject: "serviceAccount:{{ needs.cart.outputs.id }}"'],
  ['subject: "serviceAccount:{{ steps.cart.resource.id }}"', 'service_account_id: "{{ needs.cart.outputs.id }}"'],
])('a prune keeps a grant with %s that another stack may declare with %s', async (before, after) => {
  const cloud = await openYcCloudInside();
  cloud.writeText('infra.yaml', STACKS);
  cloud.writeText('cart.yaml', playbook('cart', grant(before)));
  await cloud.confirm('apply --stack cart');
  cloud.writeText('infra.yaml', `${STACKS}  pay: { playbooks: [pay.yaml], needs: [cart] }\n`);
  cloud.writeText('cart.yaml', playbook('cart', ''));
  const planWith = async (step: string) => {
    cloud.writeText('pay.yaml', playbook('pay', step));
    return (await cloud.run(['plan', '--stack', 'cart', '--prune'])).stdout.replace(/\s+/g, ' ');
  };
  expect(await planWith(grant(after))).toContain('perhaps declared by stack "pay"');
  expect(await planWith(grant(after, 'auditor'))).toContain('1 to delete');
});
