import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_lockbox_secret_version',
  otherTypes: { yandex_lockbox_secret_version_hashed: {} },
  isLeftOut: true,
  notes: [
    'An import leaves it out, because a step would make a new secret.',
    "Terraform's id is the step's result resource.version_id.",
  ],
  unread: { secret_id: ['lockbox_id'] },
};
