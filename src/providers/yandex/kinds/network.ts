import * as z from 'zod/mini';
import { DESCRIPTION, defineKind } from '../kind.ts';
import { base } from '../yc/answers.ts';

export const network = defineKind({
  kind: 'network',
  service: 'vpc',
  noun: 'network',
  plural: 'networks',
  order: { inventory: 3, import: 1, delete: 3 },
  isContainer: true,
  fields: [DESCRIPTION],
  row: z.object(base),
  live: ({ description }) => ({ fields: { description } }),
});
