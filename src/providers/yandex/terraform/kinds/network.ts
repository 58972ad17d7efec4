import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = { type: 'yandex_vpc_network' };
