import { objectOf, textAt } from '../../../../core/values/value.ts';
import { type AuditEntry, type AuditNames, BUILT_IN } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  namesIn,
  nameOfAsset: ({ name, type, attributes: { email } }) =>
    type.endsWith('/ServiceAccount') && typeof email === 'string' ? name.replace(/[^/]+$/, email) : name,
  madeBy: ({ name }) => (/@(developer|appspot)\.gserviceaccount\.com$|\.svc\.id\.goog$/.test(name) ? BUILT_IN : null),
  liveMadeBy: ({ keyType }) => (keyType === 'SYSTEM_MANAGED' ? BUILT_IN : null),
};

/** An account's entries name its unique id, or only the project. */
function namesIn({ method, name, project, labels, payload }: AuditEntry): readonly string[] {
  const response = objectOf(payload['response']);
  const email = textAt(labels, 'email_id') || textAt(response, 'email');
  if (email === '') return [name, textAt(labels, 'role_name'), textAt(response, 'name')];
  const account = `projects/${project}/serviceAccounts/${email}`;
  if (!method.endsWith('ServiceAccountKey')) return [account];
  return [`${account}/keys/${(textAt(response, 'name') || name).replace(/.*\//, '')}`];
}
