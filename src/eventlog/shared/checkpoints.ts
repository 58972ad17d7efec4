import { isDeepStrictEqual } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import { sha256Hex } from '../../core/values/value.ts';
import { CHECKPOINT_FORMAT, decodeResources, encodeResources } from '../fold/checkpoint.ts';
import type { FoldContents } from '../fold/fold-log.ts';
import type { Lease } from '../leases/lease.ts';
import type { Listed } from '../stores/object-store.ts';
import type { RetryingStore } from '../stores/retrying-store.ts';
import type { Replica, Snapshot } from './replica.ts';
import { twelveDigits } from './segments.ts';

const FOLDER = `checkpoints/${CHECKPOINT_FORMAT}/`;
const DUE = { segments: 100, bytes: 4 << 20 };
/** After this many damaged checkpoints, a reader starts at the first segment. */
const MOST_TRIED = 5;
const MOST_BYTES = 500 << 20;

/** The first line. The folds' resources follow in this order, and then a checksum. */
interface Header extends Pick<Snapshot, 'head' | 'order' | 'warnings' | 'digests'> {
  readonly leases: readonly (Omit<Lease, 'renewedAt'> & { readonly ageMs: number })[];
  readonly folds: readonly (Omit<FoldContents, 'model' | 'marks'> & { target: string; lines: number })[];
}

/** `unreadable`: not whole gzip. `altered`: it unpacks, but is not what was written for this log. */
export type Damage = 'unreadable' | 'altered';

/** Counts down, so that a listing starts with the newest. */
export function checkpointName(segment: number): string {
  return FOLDER + twelveDigits(10 ** 12 - segment);
}

/** The last segment that a checkpoint covers, if its name is true. */
export function segmentOfCheckpoint(name: string): number {
  return 10 ** 12 - Number(name.slice(-12));
}

export async function newestCheckpoints(store: RetryingStore): Promise<readonly Listed[]> {
  return (await store.list(FOLDER, null, MOST_TRIED)).filter(({ name }) => /\/\d{12}$/.test(name));
}

export async function readCheckpoint(store: RetryingStore, { name, ageMs }: Listed): Promise<Snapshot | Damage> {
  const bytes = await store.get(name);
  try {
    const text = gunzipSync(bytes ?? '', { maxOutputLength: MOST_BYTES }).toString();
    const end = text.lastIndexOf('\n');
    const body = text.slice(0, end);
    if (text.slice(end + 1) !== JSON.stringify(sha256Hex(body))) return 'altered';
    const snapshot = decode(body, ageMs);
    return checkpointName(snapshot.head.segment) === name ? snapshot : 'altered';
  } catch {
    return 'unreadable';
  }
}

export async function writeCheckpointIfDue(store: RetryingStore, replica: Replica): Promise<void> {
  const isDue = replica.tail.segments >= DUE.segments || replica.tail.bytes >= DUE.bytes;
  const snapshot = isDue ? replica.snapshot() : null;
  if (snapshot === null) return;
  const body = encode(snapshot);
  await store.claim(checkpointName(snapshot.head.segment), gzipSync(`${body}\n${JSON.stringify(sha256Hex(body))}`));
  replica.tail = { segments: 0, bytes: 0 };
}

/** Whether a stored checkpoint says what the rows say. The ages of leases depend on when they were read. */
export function agrees(stored: Snapshot, folded: Snapshot): boolean {
  const timeless = (snapshot: Snapshot) => ({
    ...snapshot,
    leases: snapshot.leases.map((lease) => ({ ...lease, renewedAt: 0 })),
  });
  return isDeepStrictEqual(timeless(stored), timeless(decode(encode(folded), 0)));
}

function encode({ head, order, warnings, digests, leases, folds }: Snapshot): string {
  const parts = [...folds].map(([target, { model, marks, ...rest }]) => {
    const resources = [...encodeResources({ model, marks })];
    return { about: { ...rest, target, lines: resources.length }, resources };
  });
  const aged = leases.map(({ renewedAt, ...rest }) => ({ ...rest, ageMs: Math.floor(performance.now() - renewedAt) }));
  const header: Header = { head, order, warnings, digests, leases: aged, folds: parts.map(({ about }) => about) };
  return [JSON.stringify(header), ...parts.flatMap(({ resources }) => resources)].join('\n');
}

function decode(text: string, checkpointAgeMs: number): Snapshot {
  const [first = '', ...resources] = text.split('\n');
  const header: Header = JSON.parse(first);
  const writtenAt = performance.now() - checkpointAgeMs;
  const leases = header.leases.map(({ ageMs, ...rest }) => ({ ...rest, renewedAt: writtenAt - ageMs }));
  const folds = new Map<string, FoldContents>();
  for (const { target, lines, ...rest } of header.folds)
    folds.set(target, { ...rest, ...decodeResources(resources.splice(0, lines)) });
  return { ...header, leases, folds };
}
