import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_iam_workload_identity_oidc_federation',
  // `disabled` is the argument, and `enabled` is the cloud's response.
  row: ({ enabled, disabled }) => ({ enabled: enabled ?? disabled !== true }),
};
