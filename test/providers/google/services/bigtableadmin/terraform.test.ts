import { expect, test } from 'vitest';
import { terraform } from '../../../../../src/providers/google/services/bigtableadmin/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

test.each([
  ['', 'main'],
  ['Main', 'Main'],
])('the instance main with the display name %j is shown as %s', (display_name, shown) => {
  expect(reshaped(terraform, 'bigtable_instance', { name: 'main', display_name })).toMatchObject({
    display_name: shown,
  });
});

test('an autoscaled cluster loses its current size', () => {
  const cluster = [
    { cluster_id: 'a', num_nodes: 3, autoscaling_config: [] },
    { cluster_id: 'b', num_nodes: 3, autoscaling_config: [{ min_nodes: 1 }] },
  ];
  expect(reshaped(terraform, 'bigtable_instance', { cluster })).toMatchObject({
    cluster: [
      { id: 'a', num_nodes: 3 },
      { id: 'b', num_nodes: null },
    ],
  });
});
