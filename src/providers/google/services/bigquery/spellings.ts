import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { type AuditEntry, BUILT_IN, mayBeOfProject, type Spellings } from '../../definition/spellings.ts';
import { isDataset, policyOfDataset } from './dataset-access.ts';

/** The access of a new dataset. */
const DEFAULT_GRANT = /^roles\/bigquery\.data(Owner projectOwner|Editor projectEditor|Viewer projectViewer):/;

export const spellings: Spellings = {
  namesIn,
  rolesInFields: /./,
  // Hidden datasets hold the results of queries.
  madeBy: ({ name }) => (name.includes('/datasets/_') ? BUILT_IN : null),
  declaresGrant: ({ resource, role, member }, fields) => {
    if (!isDataset(resource)) return false;
    const declared = listOf(policyOfDataset(fields, resource)['bindings']).map(objectOf);
    return declared.some((one) => one['role'] === role && listOf(one['members']).includes(member));
  },
  isDefaultGrant: ({ resource, role, member }) =>
    isDataset(resource) &&
    DEFAULT_GRANT.test(`${role} ${member}`) &&
    mayBeOfProject(member, resource.split('/').at(-3) ?? ''),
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
