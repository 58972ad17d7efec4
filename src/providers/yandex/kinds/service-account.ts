import * as z from 'zod/mini';
import { DESCRIPTION, defineKind } from '../kind.ts';
import { anyBase, statusOf, word } from '../yc/answers.ts';

export const serviceAccount = defineKind({
  kind: 'service_account',
  service: 'iam',
  noun: 'service account',
  plural: 'service accounts',
  isAccount: true,
  fields: [DESCRIPTION],
  row: z.object({ ...anyBase, status: z.optional(word) }),
  live: ({ description, status }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'SUSPENDED', 'DELETING']),
    fields: { description },
  }),
});
