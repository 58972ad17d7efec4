import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { AuditEntry, AuditNames } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  namesIn,
  busyCollection: 'tables',
  // A job is logged as InsertJob, whatever it does to its table.
  isEdit: ({ metadata }) => Object.keys(objectOf(metadata)).some((key) => /(Change|Deletion)$/.test(key)),
  rolesInFields: /./,
};

/** In the old format a create names the collection. */
function namesIn({ name, payload }: AuditEntry): readonly string[] {
  const data = objectOf(payload['serviceData']);
  const sent = (request: string, key: string): JsonObject =>
    objectOf(objectOf(objectOf(data[request])['resource'])[key]);
  if (name.endsWith('/datasets'))
    return [`${name}/${textAt(sent('datasetInsertRequest', 'datasetName'), 'datasetId')}`];
  if (name.endsWith('/tables')) return [`${name}/${textAt(sent('tableInsertRequest', 'tableName'), 'tableId')}`];
  return [name];
}
