import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { WriteResult } from '../../write-records.ts';
import type { Live } from '../live-resource.ts';
import { type PrivateCopy, privateCopy } from '../private-copy.ts';
import { createOnce, finishCreate } from '../writes/create.ts';
import type { YcWrite } from '../writes/write.ts';
import { contentToSend, FILES, type MachineFile } from './machine-files.ts';
import { sentMetadata } from './metadata.ts';

/** The private copies of the user data and the Compose file last as long as the command `create`. */
export async function createMachine(write: YcWrite): Promise<WriteResult> {
  const { operation, yc } = write;
  const copies = new Map<MachineFile, PrivateCopy>();
  const warnings: Diagnostic[] = [];
  let created: Live;
  try {
    for (const file of FILES.filter(({ isSent }) => isSent(operation.desired)))
      copies.set(file, await privateCopy(await contentToSend(file, operation, yc.files), yc.files, file.noun));
    created = await createOnce(write, Object.fromEntries([...copies].map(([{ input }, { path }]) => [input, path])));
  } finally {
    for (const [{ noun }, copy] of copies) {
      const detail = `The private copy of the ${noun} could not be removed.`;
      if (!(await copy.remove())) warnings.push(diagnostic('UNSAFE_PATH', detail, { severity: 'warning' }));
    }
  }
  return await finishCreate(write, created, { metadata: sentMetadata(operation.desired) }, warnings);
}
