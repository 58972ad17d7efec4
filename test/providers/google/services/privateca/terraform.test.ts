import { expect, test } from 'vitest';
import type { Block } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { terraform } from '../../../../../src/providers/google/services/privateca/terraform.ts';
import { reshaped } from '../support/terraform-types.ts';

test.each<[Block, string | null]>([
  [{ type: 'SELF_SIGNED' }, 'ENABLED'],
  [{ type: 'SELF_SIGNED', desired_state: 'STAGED' }, null],
  [{ type: 'SUBORDINATE' }, null],
  [{ type: 'SUBORDINATE', desired_state: 'DISABLED' }, 'DISABLED'],
])('an authority with %j declares the state %s', (values, state) => {
  expect(reshaped(terraform, 'privateca_certificate_authority', values)).toMatchObject({ state });
});

test.each<[Block, Block]>([
  [{}, { is_ca: null, max_issuer_path_length: null }],
  [
    { non_ca: true, zero_max_issuer_path_length: true },
    { is_ca: false, max_issuer_path_length: 0 },
  ],
])('with the flags %j, false and 0 are read as %j', (flags, expected) => {
  expect(
    reshaped(terraform, 'privateca_ca_pool', { is_ca: false, max_issuer_path_length: 0, ...flags }, 'ca_options'),
  ).toEqual(expected);
});
