import { diagnostic } from '../../core/diagnostics.ts';
import { LogFold } from '../fold/fold-log.ts';
import type { InspectableLog } from '../history.ts';
import { refuseWriting } from '../problems.ts';

/** Stands in for a shared log where `flag` forbids the network. */
export function skippedLog(url: string, flag: string): InspectableLog {
  const note = diagnostic('LOG_SKIPPED', `${flag}: the shared log ${url} was not read, so ownership is not known.`);
  const read = async (target: string) => new LogFold({ target }).finish(url, [note]);
  const refuse = () => refuseWriting(`With ${flag}, the shared log`);
  return {
    url,
    writable: false,
    read,
    readAt: read,
    history: async () => undefined,
    verify: async () => undefined,
    head: async () => null,
    lock: refuse,
    append: refuse,
  };
}
