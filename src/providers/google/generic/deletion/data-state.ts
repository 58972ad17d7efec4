import type { DataState } from '../../../../core/steps/action-spec.ts';
import { valueAt, withValue } from '../../../../core/value-paths.ts';
import {
  displayObject,
  type Json,
  type JsonObject,
  objectOf,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { relativeName } from '../../tables/names.ts';
import type { Rules } from '../model/kind-rules.ts';
import { isForced } from '../model/refused-delete.ts';

/** The values which mean that a kind's deletion protection (`deletion.guard`) is on. */
export const GUARD_IS_ON: readonly Json[] = [true, 'true', 'DELETE_PROTECTION_ENABLED'];

/** Google's services have these words for the field that fills a new resource. */
const SOURCE =
  /^(source(Snapshot|InstantSnapshot|Image|MachineImage|Disk|Instance|StorageObject|Backup|Table|Dataset)|(gcs|managedBackup)Source|restoreParameters|rawDisk|masterInstanceName|primary(Cluster|ClusterName|Instance)|asyncPrimaryDisk)$/;

/** The projects of Google's public images have names such as `debian-cloud`. */
const PUBLIC_IMAGE = /projects\/[\w-]+-cloud\/global\/images\//;

export function namesSource(value: Json): boolean {
  if (typeof value !== 'object' || value === null) return false;
  // Every machine boots from something, and a plain operating system brings no data.
  if (PUBLIC_IMAGE.test(String(valueAt(value, 'initializeParams.sourceImage')))) return false;
  return Object.entries(value).some(([key, inner]) => (SOURCE.test(key) ? Boolean(inner) : namesSource(inner)));
}

/** Works on declared, recorded and live fields alike. */
export function dataStateOf(
  { deletion: { guard, takesAlong, storesNothing, refused }, loses }: Rules,
  fields: JsonObject,
): DataState {
  const value = guard === undefined ? undefined : valueAt(fields, guard);
  const links = takesAlong?.linksIn(fields) ?? [];
  const lost = typeof loses === 'object' ? loses.isIn(fields) && loses.words : loses;
  return {
    deletionGuard: guard !== undefined && GUARD_IS_ON.includes(value ?? null) ? guard : null,
    holdsData: links.length > 0,
    takesAlong: links.map(relativeName).filter((name) => name !== ''),
    ...(lost ? { loses: lost } : {}),
    ...(storesNothing?.(fields) ? { storesNothing: true } : {}),
    ...(refused && isForced(refused, objectOf(fields['@options'])) ? { deletesContents: true } : {}),
  };
}

export function withGuardOff(rules: Rules, desired: ValueObject): ValueObject | null {
  const guard = dataStateOf(rules, displayObject(desired)).deletionGuard;
  return guard === null ? null : withValue(desired, guard.split('.'), false);
}
