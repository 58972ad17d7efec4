import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { elementsOn } from '../../../../core/value-paths.ts';
import type { EditEffect } from '../../../kit/edit-effects.ts';
import { isStoppedOrStopping } from './restart.ts';

/** The metadata that the guest agent, cloud-init or Container-Optimized OS reads only while the machine boots. */
const READ_AT_BOOT = /^((windows-)?startup-script(-\w+)?|user-data|gce-container-declaration)$/;

export const BOOT_SCRIPTS: EditEffect = {
  sort: 'boot',
  fields: ['metadata.items'],
  consequence: "takes effect at the machine's next boot, and this update does not restart it",
  hint: "Restart the machine when it suits you. To get a new machine for each such edit, list the field under replace_on; if it holds a secret, change the step's revision too.",
  holdsFor: ({ path }, { before, after }) => {
    const isStopped = [before, after].some(isStoppedOrStopping);
    return !isStopped && READ_AT_BOOT.test(elementsOn(path)[0]?.name ?? '');
  },
};

/** The warnings for writing the item `key` of a project's metadata. */
export function projectScriptWarnings(key: string): Diagnostic[] {
  const detail = `The project's running machines read ${key} only at their next boot.`;
  return READ_AT_BOOT.test(key) ? [diagnostic('NOT_IN_EFFECT', detail)] : [];
}
