import { diagnostic } from '../core/diagnostics.ts';
import type { EventLog } from './event-log.ts';
import { LogFold } from './fold/fold-log.ts';
import type { InspectableLog } from './history.ts';
import { refuseWriting } from './problems.ts';

/** A log whose `read` works, and that has no rows and takes none. `name` starts the sentence that refuses a write. */
export function standInLog(url: string, name: string, read: EventLog['read']): InspectableLog {
  const refuse = () => refuseWriting(name);
  return {
    url,
    writable: false,
    read,
    readAt: (target) => read(target),
    history: async () => undefined,
    verify: async () => undefined,
    head: async () => null,
    lock: refuse,
    append: refuse,
  };
}

/** Stands in for a shared log where `flag` forbids the network. */
export function skippedLog(url: string, flag: string): InspectableLog {
  const note = diagnostic('LOG_SKIPPED', `${flag}: the shared log ${url} was not read, so ownership is not known.`);
  return standInLog(url, `With ${flag}, the shared log`, async (target) => new LogFold({ target }).finish(url, [note]));
}
