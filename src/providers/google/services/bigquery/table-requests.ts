// What a request for a table or a view may carry.

import { type Json, type JsonObject, listOf, objectOf, omit } from '../../../../core/values/value.ts';
import type { Completion, Refusal } from '../../generic/model/kind-rules.ts';

/** BigQuery takes a new view's columns from its query, unless the view names them itself. */
export function setAfterViewCreate({ view }: JsonObject): readonly string[] {
  return view != null && objectOf(view)['useExplicitColumnNames'] !== true ? ['schema'] : [];
}

/** A new query gives a view new columns, without descriptions. An external table takes its `schema` only at the top. */
export const withColumnsInPlace: Completion = (request, desired) => {
  const body = objectOf(request.body);
  const { schema } = desired;
  const isManaged = schema != null && !listOf(desired['@create_only']).some((path) => /^schema\b/.test(String(path)));
  const external = body['externalDataConfiguration'];
  return {
    ...request,
    body: {
      ...(body['view'] != null && isManaged && { schema }),
      ...body,
      ...(external != null && { externalDataConfiguration: omit(objectOf(external), ['schema']) }),
    },
  };
};

function hasRequiredColumn(record: Json | undefined): boolean {
  return listOf(objectOf(record)['fields']).some(
    (column) => String(objectOf(column)['mode']).toUpperCase() === 'REQUIRED' || hasRequiredColumn(column),
  );
}

export function whyColumnsAreRefused({ view, schema }: JsonObject): Refusal | null {
  if (view == null || !hasRequiredColumn(schema)) return null;
  return { detail: 'A view has no REQUIRED column.', hint: 'Declare the mode NULLABLE, or none.' };
}

export function whyReplicaIsRefused({ tableReplicationInfo }: JsonObject): Refusal | null {
  if (tableReplicationInfo == null) return null;
  return {
    detail: 'Only a query creates the replica of a materialized view.',
    hint: 'Run CREATE MATERIALIZED VIEW ... AS REPLICA OF first. The step then finds the replica.',
  };
}
