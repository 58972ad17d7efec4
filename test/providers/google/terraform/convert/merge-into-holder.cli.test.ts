import { describe, expect, test } from 'vitest';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;

describe("a security policy's rule", () => {
  const rule = (priority: number, action = 'allow') => ({ priority, action });
  const part = (name: string, values: object, prefix = 'compute') =>
    resource(`${prefix}_security_policy_rule.${name}`, { project, security_policy: 'edge', ...values });

  test("joins its policy's step, in place of the copy that the policy's state has", async () => {
    const policy = resource('compute_security_policy.edge', { project, name: 'edge', rule: [rule(10), rule(20)] });
    const { playbook, removed, leftOut } = await translate(
      state(policy, part('known', rule(20, 'deny(403)')), part('new', rule(30))),
    );
    expect(playbook.workflow.slice(1)).toMatchObject([
      { input: { rules: [rule(10), rule(20, 'deny(403)'), rule(30)] }, shared_lists: ['rules'] },
    ]);
    expect([removed.length, leftOut]).toEqual([4, {}]);
  });

  test('joins only the policy of its own region', async () => {
    const policy = (region: string) =>
      resource(`compute_region_security_policy.${region}`, { project, region: `us-${region}1`, name: 'edge' });
    const own = part('one', { ...rule(10), region: 'us-west1' }, 'compute_region');
    const { inputs } = await translate(state(policy('east'), policy('west'), own));
    expect([inputs['east']?.['rules'], inputs['west']?.['rules']]).toEqual([undefined, [rule(10)]]);
  });

  test('that loses a value holds its policy, and both stay in Terraform', async () => {
    const policy = resource('compute_security_policy.edge', { project, name: 'edge' });
    const { held, removed } = await translate(state(policy, part('one', { ...rule(10), novel: 'x' })));
    expect([held, removed]).toEqual([['edge'], ['google_folder.top']]);
  });

  test('is left out without its policy', async () => {
    const { leftOut } = await translate(state(part('one', rule(10))));
    expect(leftOut[WHY.noKind]).toEqual([
      expect.stringContaining('joins the step of its google_compute_security_policy'),
    ]);
  });
});

test("an attached disk joins its machine's step", async () => {
  const zone = 'europe-west1-b';
  const [disk, machine] = ['disks/data', 'instances/web'].map((end) => `${P}/zones/${zone}/${end}`);
  const { inputs, removed, playbook } = await translate(
    state(
      resource('compute_instance.web', { project, zone, name: 'web', boot_disk: [{ source: 'boot' }] }),
      resource('compute_attached_disk.data', {
        project,
        zone,
        instance: machine,
        disk,
        device_name: 'data',
        mode: 'READ_ONLY',
      }),
    ),
  );
  expect(inputs['web']?.['disks']).toMatchObject([
    { boot: true },
    { source: disk, deviceName: 'data', mode: 'READ_ONLY' },
  ]);
  expect(playbook.workflow[1]).not.toHaveProperty('create_only');
  expect(removed).toContain('google_compute_attached_disk.data');
});
