// The words for a kind that Google has no create for, such as a project's settings.
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { failureOf } from '../../transport/failures.ts';
import type { Collection } from '../model/collections.ts';
import type { Resource } from '../model/resource.ts';

/** Stands for a read that found nothing. A new parent explains it as it explains a refused create. */
export const NOT_THERE_YET = failureOf(
  404,
  { message: 'Not found.' },
  { service: '', call: null, quotaProject: null, secrets: [] },
);

/** The error for an absent resource whose step has no field to send. */
export function whyStillAbsent({ name }: Resource): Diagnostic {
  const detail = `${name} does not exist, and infra can't create it: Google's API has no create for it.`;
  const hint =
    'Check the name, or set the resource up outside infra. Or declare a field: some kinds appear with their first update.';
  return diagnostic('NOT_FOUND', detail, { hint });
}

const WITHOUT_CREATE =
  "Google's API has no create for this kind. If the resource is missing, apply sends an update with the declared fields, which Google may refuse. Without a field, the step fails.";

/** For `explain`. Null if the kind has the usual create, or is only read. */
export function withoutCreateNote({ create, update, rules }: Collection): string | null {
  return create === undefined && update !== undefined ? (rules.create.note ?? WITHOUT_CREATE) : null;
}
