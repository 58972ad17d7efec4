import { lastId } from '../../../../core/text/last-part.ts';
import { objectOf, textAt } from '../../../../core/values/value.ts';
import type { Asset, AuditEntry, AuditNames } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  namesIn,
  nameOfAsset,
};

/** An account's entries name its unique id, or only the project. */
function namesIn({ method, name, project, labels, payload }: AuditEntry): readonly string[] {
  const response = objectOf(payload['response']);
  const email = textAt(labels, 'email_id') || textAt(response, 'email');
  if (email === '') return [name, textAt(labels, 'role_name'), textAt(response, 'name')];
  const account = `projects/${project}/serviceAccounts/${email}`;
  if (!method.endsWith('ServiceAccountKey')) return [account];
  return [`${account}/keys/${lastId(textAt(response, 'name') || name)}`];
}

/** An asset may name an account by its unique id, and a key's asset always does. */
function nameOfAsset({ name, type, attributes }: Asset, all: (type: string) => readonly Asset[]): string {
  return name.replace(/(?<=\/serviceAccounts\/)\d+(?=\/|$)/, (id) => {
    const accounts = all('iam.googleapis.com/ServiceAccount');
    const account = type.endsWith('Key')
      ? accounts.find((one) => one.attributes['uniqueId'] === id)?.attributes
      : attributes;
    return textAt(account ?? {}, 'email') || id;
  });
}
