import * as z from 'zod/mini';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import { vpcName } from '../inputs/names.ts';
import { base } from '../yc/response-schemas.ts';

export const network = defineKind({
  kind: 'network',
  service: 'vpc',
  noun: 'network',
  plural: 'networks',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['vpc'] },
  order: { inventory: 3, import: 1, delete: 3 },
  fields: [DESCRIPTION],
  naming: { rule: vpcName },
  uses: { noUse: { default_security_group_id: 'part' } },
  deletion: {
    heldAfter: {
      kinds: ['serverless_container', 'serverless_function', 'serverless_api_gateway'],
      text: 'Yandex Cloud holds a network for 15 minutes to 24 hours after its last container, function or API gateway is gone.',
    },
  },
  traits: { isContainer: true },
  row: z.object(base),
  live: ({ description }) => ({ fields: { description } }),
});
