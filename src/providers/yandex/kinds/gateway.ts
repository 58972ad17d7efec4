import * as z from 'zod/mini';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import { base } from '../yc/response-schemas.ts';

/** A shared egress gateway. It has no network: a route table leads to it. */
export const gateway = defineKind({
  kind: 'gateway',
  service: 'vpc',
  noun: 'gateway',
  plural: 'gateways',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['vpc'] },
  fields: [DESCRIPTION],
  input: { hasWideLabels: true },
  row: z.object(base),
  live: ({ description }) => ({ fields: { description } }),
});
