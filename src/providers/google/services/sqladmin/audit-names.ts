import { lastId } from '../../../../core/text/last-part.ts';
import { objectOf, textAt } from '../../../../core/values/value.ts';
import type { AuditEntry, AuditNames } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  loggedAs: 'cloudsql',
  namesIn,
  harmlessMethods: ['cloudsql.instances.connect'],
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
