import { listAt, objectOf, textAt } from '../../../../core/values/value.ts';
import type { AuditNames } from '../../definition/audit-names.ts';
import { relativeName } from '../../tables/names.ts';

export const auditNames: AuditNames = {
  logsIds: /./,
  partsOf: (machine) =>
    listAt(machine, 'disks')
      .map(objectOf)
      .filter(({ boot, autoDelete }) => boot === true && autoDelete === true)
      .map((disk) => relativeName(textAt(disk, 'source'))),
};
