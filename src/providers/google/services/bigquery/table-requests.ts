// What a request for a table or a view may carry.

import { objectsAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import type { Completion, ForeseenRefusal } from '../../generic/model/kind-rules.ts';

/** BigQuery takes a new view's columns from its query, unless the view names them itself. */
export function setAfterViewCreate({ view }: JsonObject): readonly string[] {
  return view != null && objectOf(view)['useExplicitColumnNames'] !== true ? ['schema'] : [];
}

/** A new query gives a view new columns, without descriptions. An external table takes its `schema` only at the top. */
export const withColumnsInPlace: Completion = (request, desired, update) => {
  const body = objectOf(request.body);
  const { schema } = desired;
  const isManaged =
    schema != null && !listOf(desired['@create_only']).some((path) => /^schema\b[^[]*$/.test(String(path)));
  const external = body['externalDataConfiguration'];
  return {
    ...request,
    body: {
      ...(body['view'] != null && isManaged && { schema }),
      ...body,
      ...(body['schema'] != null && {
        schema: withTagsRemoved(objectOf(body['schema']), objectOf(update?.live['schema'])),
      }),
      ...(external != null && { externalDataConfiguration: omit(objectOf(external), ['schema']) }),
    },
  };
};

const nameOf = (column: JsonObject) => textAt(column, 'name').toLowerCase();
const isTagged = ({ policyTags }: JsonObject) => listOf(objectOf(policyTags)['names']).length > 0;

/** BigQuery keeps a column's policy tags if an update leaves them out. Only an empty list removes them. */
function withTagsRemoved(record: JsonObject, live: JsonObject): JsonObject {
  if (!Array.isArray(record['fields'])) return record;
  const liveColumns = new Map(objectsAt(live, 'fields').map((column) => [nameOf(column), column]));
  const fields = listOf(record['fields']).map((element) => {
    const column = objectOf(element);
    const before = liveColumns.get(nameOf(column));
    if (before === undefined) return element;
    const losesTags = isTagged(before) && !isTagged(column);
    return { ...withTagsRemoved(column, before), ...(losesTags && { policyTags: { names: [] } }) };
  });
  return { ...record, fields };
}

function hasRequiredColumn(record: Json | undefined): boolean {
  return listOf(objectOf(record)['fields']).some(
    (column) => String(objectOf(column)['mode']).toUpperCase() === 'REQUIRED' || hasRequiredColumn(column),
  );
}

export function whyColumnsAreRefused({ view, schema }: JsonObject): ForeseenRefusal | null {
  if (view == null || !hasRequiredColumn(schema)) return null;
  return { detail: 'A view has no REQUIRED column.', hint: 'Declare the mode NULLABLE, or none.' };
}

export function whyReplicaIsRefused({ tableReplicationInfo }: JsonObject): ForeseenRefusal | null {
  if (tableReplicationInfo == null) return null;
  return {
    detail: 'Only a query creates the replica of a materialized view.',
    hint: 'Run CREATE MATERIALIZED VIEW ... AS REPLICA OF first. The step then finds the replica.',
  };
}
