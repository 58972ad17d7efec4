import { advice, infra } from '../../core/command-hints.ts';
import { type Diagnostic, type DiagnosticError, diagnostic, failure } from '../../core/diagnostics.ts';
import { type JsonObject, listOf, objectOf } from '../../core/values/value.ts';
import type { Actor, LeaseBody } from '../event-log.ts';

/** A lease that was taken, and neither released nor broken. It may have expired. */
export interface Lease {
  readonly id: string;
  readonly stacks: readonly string[];
  readonly ttlMs: number;
  readonly digest: string | null;
  readonly actor: Actor;
  readonly target: string;
  readonly since: string;
  /** The segment of its last row. That segment's age decides whether it has expired. */
  readonly segment: number;
  /** When that segment was created at the latest, on this process's monotonic clock. */
  readonly renewedAt: number;
}

export function leaseRow(action: LeaseBody['action'], id: string): LeaseBody {
  return { type: 'log.lease', action, id };
}

export function foldLeaseRow(leases: Map<string, Lease>, row: JsonObject, place: Pick<Lease, 'segment' | 'renewedAt'>) {
  const { action, digest } = row;
  const id = String(row['id']);
  const known = leases.get(id);
  if (action === 'release' || action === 'break') leases.delete(id);
  if (action === 'renew' && known !== undefined) leases.set(id, { ...known, ...place });
  if (action !== 'take') return;
  const { user, host } = objectOf(row['actor']);
  leases.set(id, {
    id,
    stacks: listOf(row['stacks']).map(String),
    ttlMs: Number(row['ttl_ms']),
    digest: typeof digest === 'string' ? digest : null,
    actor: { user: String(user), host: String(host) },
    target: String(row['target']),
    since: String(row['recorded_at']),
    ...place,
  });
}

export function describeLease({ id, stacks, actor, since, digest }: Lease): string {
  const holder = `taken by ${actor.user} on ${actor.host} at ${since}${digest === null ? '' : ` for digest ${digest}`}`;
  return `lease ${id} of stack ${stacks.join(', ')} (${holder})`;
}

export function leaseHeld(lease: Lease): DiagnosticError {
  const detail = `The ${describeLease(lease)} is live. It expires ${lease.ttlMs / 1000} s after its holder stops.`;
  const hint = advice`wait, or give --lock-timeout; to stop that run: ${infra('unlock', '--force', lease.id)}`;
  return failure('LOCK_HELD', detail, hint);
}

export function leaseBroken(lease: Lease): Diagnostic {
  return diagnostic('LEASE_EXPIRED', `The ${describeLease(lease)} had expired, and was broken.`);
}

export function leaseLost(id: string): DiagnosticError {
  const detail = `This run's lease ${id} was broken, so it starts no further write.`;
  return failure('LEASE_LOST', detail, 'let the other run end, then run this command again');
}
