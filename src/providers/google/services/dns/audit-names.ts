import { lastId } from '../../../../core/text/last-part.ts';
import { listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Asset, AuditEntry, AuditNames } from '../../definition/audit-names.ts';

const RECORD = /^(projects\/[^/]+)(?:\/locations\/[^/]+)?\/managedZones\/([^/]+)(\/rrsets\/.+)$/;

export const auditNames: AuditNames = {
  namesIn,
  isEdit: ({ request }) => listOf(objectOf(objectOf(request)['change'])['deletions']).length > 0,
  nameOfAsset,
  contents: ['dns.managedZones.changes'],
};

/** Names lack the project, and records change under the name of their zone. */
function namesIn({ method, name, project, payload }: AuditEntry): readonly string[] {
  const own = name.startsWith('projects/') ? name : `projects/${project}/${name}`;
  if (!/^dns\.(changes|resourceRecordSets)\./.test(method) || own.includes('/rrsets/')) return [own];
  const request = objectOf(payload['request']);
  const { additions, deletions } = objectOf(request['change']);
  const records = [...listOf(additions), ...listOf(deletions), request['rrset'] ?? request].map(objectOf);
  return records.map((record) => `${own}/rrsets/${textAt(record, 'name')}/${textAt(record, 'type')}`);
}

/** An asset search names zones and policies by number. Their real name is the asset's title. */
function nameOfAsset({ name, title }: Asset, all: (type: string) => readonly Asset[]): string {
  const [, project, number, record] = RECORD.exec(name) ?? [];
  if (record === undefined) return title === '' ? name : name.replace(/(?<=\/)\d+$/, title);
  const zone = all('dns.googleapis.com/ManagedZone').find((one) => lastId(one.name) === number);
  return `${project}/managedZones/${zone?.title ?? number}${record}`;
}
