import { objectOf, textAt } from '../../../../core/values/value.ts';
import { type AuditEntry, BUILT_IN, lastId, type Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = {
  loggedAs: 'cloudsql',
  namesIn,
  harmlessMethods: ['cloudsql.instances.connect'],
  madeBy: ({ name }) =>
    /\/(databases|users)\/(postgres|root|mysql|sys|sqlserver|(information|performance)_schema)$/.test(name)
      ? BUILT_IN
      : null,
  notInInventory: ['sqladmin.instances.databases', 'sqladmin.instances.users'],
};

/** A create names only the project. Databases and users are logged under their instance. */
function namesIn({ method, name, project, labels, payload }: AuditEntry): readonly string[] {
  const request = objectOf(payload['request']);
  const sent = textAt(objectOf(request['body']), 'name');
  const named = /(?:^|\/)instances\/([^/]+)/.exec(name)?.[1] ?? textAt(labels, 'database_id');
  const id = named.replace(/.*:/, '') || textAt(objectOf(payload['response']), 'targetId') || sent;
  const instance = `projects/${project}/instances/${id}`;
  const [, collection] = method.split('.');
  if (collection === 'instances') return [instance];
  const child = sent || textAt(request, 'database') || textAt(request, 'name') || lastId(name);
  return [`${instance}/${collection}/${child}`];
}
