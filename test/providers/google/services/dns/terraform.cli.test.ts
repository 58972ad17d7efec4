import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

test('the weights of a DNS record convert', async () => {
  const wrr = [0, 1].map((weight) => ({ weight, rrdatas: [`192.0.2.${weight}`] }));
  const values = { project, managed_zone: 'shop', name: 'shop.example.', type: 'A', routing_policy: [{ wrr }] };
  const { inputs, held } = await translate(state(resource('dns_record_set.x', values)));
  expect(inputs['x']?.['routingPolicy']).toEqual({ wrr: { items: wrr } });
  expect(held).toEqual([]);
});
