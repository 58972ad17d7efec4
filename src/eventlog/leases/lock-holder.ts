import { randomUUID } from 'node:crypto';
import { readFileSync, readlinkSync } from 'node:fs';
import * as z from 'zod/mini';
import { lazily, orNull } from '../../core/values/value.ts';
import { systemCode } from '../problems.ts';

const lockHolder = lazily(() => {
  const text = z.nullable(z.string());
  return z.object({
    id: z.string().check(z.regex(/^[0-9a-f]{12}$/)),
    locks: z.string(),
    pid: z.int().check(z.positive()),
    started: text,
    boot: text,
    machine: text,
    pid_namespace: text,
    host: z.string(),
    user: z.string(),
    since: z.string(),
  });
});

/** The content of a lock file. `started` is in clock ticks since boot, `since` is RFC 3339. Null means unknown. */
export type LockHolder = z.infer<ReturnType<typeof lockHolder>>;

/** `dead` and `alive` are proven. `elsewhere`: the process is on another host or in another namespace. */
export type Liveness = 'dead' | 'alive' | 'elsewhere';

/** Stands for an empty lock file, which only a system crash leaves. No process holds it. */
export const LOST: LockHolder = {
  id: '000000000000',
  locks: 'a crashed run',
  pid: 0,
  started: null,
  boot: null,
  machine: null,
  pid_namespace: null,
  host: 'unknown',
  user: 'unknown',
  since: 'unknown',
};

// Every append takes a lock, and these don't change while the process lives.
const ownStart = lazily(() => ({ started: readProcess(process.pid)?.started ?? null }));
const thisSystem = lazily(() => ({
  boot: orNull(() => readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()),
  machine: orNull(() => readFileSync('/etc/machine-id', 'utf8').trim() || null),
  pid_namespace: orNull(() => readlinkSync('/proc/self/ns/pid')),
}));

/** A fresh holder: this process. */
export function thisProcess(locks: string, actor: { readonly user: string; readonly host: string }): LockHolder {
  return {
    id: randomUUID().slice(-12),
    locks,
    pid: process.pid,
    ...ownStart(),
    ...thisSystem(),
    host: actor.host,
    user: actor.user,
    since: new Date().toISOString(),
  };
}

export function parseHolder(content: string): LockHolder | null {
  return orNull(() => lockHolder().parse(JSON.parse(content)));
}

/** Whether the holder's process still runs, as far as `host` can prove it. */
export function livenessOf(holder: LockHolder, host: string): Liveness {
  if (holder.pid === LOST.pid) return 'dead';
  const here = thisSystem();
  if (holder.host !== host || holder.machine !== here.machine) return 'elsewhere';
  if (holder.boot !== here.boot) return holder.machine === null || holder.boot === null ? 'elsewhere' : 'dead';
  if (holder.pid_namespace !== here.pid_namespace) return 'elsewhere';
  if (!exists(holder.pid)) return 'dead';
  const found = readProcess(holder.pid);
  if (found === null || holder.started === null) return 'alive';
  return found.ended || found.started !== holder.started ? 'dead' : 'alive';
}

export function describeHolder(holder: LockHolder): string {
  return `${holder.user}@${holder.host} (pid ${holder.pid}, lock ${holder.id}) since ${holder.since}`;
}

function exists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return systemCode(error) !== 'ESRCH';
  }
}

/** Start time and whether it is a zombie; null where the system doesn't show it. */
function readProcess(pid: number): { readonly started: string | null; readonly ended: boolean } | null {
  const stat = orNull(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  if (stat === null) return null;
  // The command's name is in brackets and may contain any character. The state is the next field.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { started: fields[19] ?? null, ended: fields[0] === 'Z' || fields[0] === 'X' };
}
