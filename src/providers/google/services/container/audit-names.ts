import { lastId } from '../../../../core/text/last-part.ts';
import { listOf, objectOf } from '../../../../core/values/value.ts';
import type { AuditNames } from '../../definition/audit-names.ts';
import { mainName } from '../../tables/name-forms.ts';

const withLocations = (name: string) => mainName('container', name);

export const auditNames: AuditNames = {
  namesIn: ({ name }) => [withLocations(name)],
  logsIds: /./,
  nameOfAsset: ({ name }) => withLocations(name),
  isPartOf: (name, cluster) => {
    const id = lastId(name);
    return id === 'default-pool' || listOf(cluster['nodePools']).some((declared) => objectOf(declared)['name'] === id);
  },
};
