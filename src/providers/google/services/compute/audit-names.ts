import { objectsAt } from '../../../../core/value-paths.ts';
import { textAt } from '../../../../core/values/value.ts';
import type { AuditNames } from '../../definition/audit-names.ts';
import { relativeName } from '../../tables/names.ts';

export const auditNames: AuditNames = {
  logsIds: /./,
  partsOf: (machine) =>
    objectsAt(machine, 'disks')
      .filter(({ boot, autoDelete }) => boot === true && autoDelete === true)
      .map((disk) => relativeName(textAt(disk, 'source'))),
};
