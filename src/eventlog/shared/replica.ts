import type { Diagnostic } from '../../core/diagnostics.ts';
import { objectOf, sha256Hex } from '../../core/values/value.ts';
import type { Follower, LogState } from '../event-log.ts';
import type { FoldContents } from '../fold/fold-log.ts';
import { foldLeaseRow, type Lease } from '../leases/lease.ts';
import { UnreadableLog } from '../problems.ts';
import { NewerRow, refuseNewerLine } from '../rows/format.ts';
import { brokenChain, ChainWalk, FIRST_PREV } from '../rows/hash-chain.ts';
import { bytesOf, type Line, linesIn } from '../rows/lines.ts';
import { sequenceIn, tryParse } from '../rows/lossless-json.ts';
import {
  type FoundWarning,
  type ParsedRow,
  parseRows,
  type ReadOptions,
  RowWarnings,
  SKIP_INVALID,
  whyBroken,
} from '../rows/read-log.ts';
import { RowOrder, type SequenceState } from '../rows/row-order.ts';
import { BrokenLog, brokenLog, segmentName } from './segments.ts';
import { TargetFolds } from './target-folds.ts';

/** The end of a shared log. */
export interface Head {
  /** 0 while the log is empty. */
  readonly segment: number;
  /** SHA-256 of that segment. */
  readonly checksum: string;
  readonly lines: number;
  readonly sequence: number;
  /** The hashes that the next row may have as `prev`. */
  readonly links: readonly string[];
}

/** All that a reader needs to know of the segments up to `head`. */
export interface Snapshot {
  readonly head: Head;
  readonly order: SequenceState;
  readonly leases: readonly Lease[];
  readonly warnings: readonly FoundWarning[];
  /** For each applied plan, by `digestKey`, the segment of its last fact. */
  readonly digests: readonly (readonly [key: string, segment: number])[];
  readonly folds: ReadonlyMap<string, FoldContents>;
}

const EMPTY: Head = { segment: 0, checksum: '', lines: 0, sequence: 0, links: [FIRST_PREV] };
const LEASE_TYPE = Buffer.from('"log.lease"');
const MOST_KEPT_BYTES = 64 << 20;

/** Keeps checkpoints small. Two digests with one key only make a reader search further. */
function digestKey(digest: string): string {
  return digest.slice(0, 10);
}

/** A shared log as far as this process has verified it. Rows are folded on demand, so a writer catches up quickly. */
export class Replica {
  head: Head;
  readonly leases: Map<string, Lease>;
  /** The newest segments by number, which need not be fetched again. */
  readonly kept = new Map<number, Buffer>();
  /** The size of the log after the last checkpoint. */
  tail = { segments: 0, bytes: 0 };
  readonly #url: string;
  readonly #options: ReadOptions;
  readonly #folds: TargetFolds;
  readonly #order: RowOrder;
  readonly #warnings: RowWarnings;
  readonly #digests: Map<string, number>;
  #unfolded: { readonly line: Line; readonly segment: number }[] = [];
  #keptBytes = 0;
  /** `unseen` has the lines of other writers that the follower has yet to get. */
  #following: { readonly follower: Follower; readonly unseen: Line[] } | null = null;

  constructor(url: string, options: ReadOptions, from?: Snapshot) {
    this.#url = url;
    this.#options = options;
    this.head = from?.head ?? EMPTY;
    this.leases = new Map(from?.leases.map((lease) => [lease.id, lease]));
    this.#folds = new TargetFolds(from?.folds);
    this.#order = new RowOrder(from?.order);
    this.#warnings = new RowWarnings(from?.warnings);
    this.#digests = new Map(from?.digests);
  }

  /** Takes the next segment. Throws, and changes nothing, if it has a higher format or does not continue the chain. */
  add(bytes: Buffer, ageMs = 0, isOwn = false): void {
    const lines = linesIn(bytes, this.head.lines);
    for (const line of lines) refuseNewerLine(line, this.#url);
    this.head = this.#headAfter(bytes, lines);
    const place = { segment: this.head.segment, renewedAt: performance.now() - ageMs };
    const hasLeases = bytes.includes(LEASE_TYPE);
    for (const line of lines) {
      const mayBeLease = hasLeases && bytesOf(line).includes(LEASE_TYPE);
      const row = mayBeLease ? objectOf(tryParse(bytesOf(line).toString())) : null;
      if (row?.['type'] === 'log.lease') foldLeaseRow(this.leases, row, place);
      else {
        this.#unfolded.push({ line, segment: place.segment });
        if (!isOwn) this.#following?.unseen.push(line);
      }
    }
    this.tail = { segments: this.tail.segments + 1, bytes: this.tail.bytes + bytes.length };
    this.#keep(bytes);
  }

  follow(follower: Follower): void {
    this.#following = { follower, unseen: [] };
  }

  /** Gives the follower the rows that other writers have added since the last call. */
  tellFollower(): void {
    if (this.#following === null) return;
    const { follower, unseen } = this.#following;
    for (const line of unseen.splice(0)) for (const { entry } of this.parse(line)) follower(entry);
  }

  stateOf(target: string): LogState {
    return this.#folds.stateOf(target, this.#url, this.#fold());
  }

  /** The segment of the last fact that was written under a digest. */
  lastSegmentOf(digest: string): number | undefined {
    this.#fold();
    return this.#digests.get(digestKey(digest));
  }

  /** Null if `--skip-invalid` skipped lines, which a checkpoint would hide from later readers. */
  snapshot(): Snapshot | null {
    this.#fold();
    if (this.#warnings.skipped > 0) return null;
    const leases = [...this.leases.values()];
    const warnings = this.#warnings.found;
    const digests = [...this.#digests];
    return { head: this.head, order: this.#order.state, leases, warnings, digests, folds: this.#folds.contents() };
  }

  /** No rows for a line that `--skip-invalid` skips. */
  parse(line: Line): readonly ParsedRow[] {
    try {
      return parseRows(line, this.#options);
    } catch (error) {
      if (error instanceof NewerRow) throw error.refusal(this.#url);
      if (!this.#options.skipInvalid) throw new UnreadableLog(this.#url, line.number, whyBroken(error), SKIP_INVALID);
      this.#warnings.skipped += 1;
      return [];
    }
  }

  #headAfter(bytes: Buffer, lines: readonly Line[]): Head {
    const segment = this.head.segment + 1;
    const chain = new ChainWalk(null, this.head.links);
    for (const line of lines) if (line.terminated) chain.add(line);
    const bad = chain.report.firstBad ?? chain.notJson;
    if (bad !== null) throw new BrokenLog(brokenChain(bad, `${this.#url}, in ${segmentName(segment)},`), bad);
    const last = lines.at(-1);
    if (!last?.terminated) throw brokenLog(`${segmentName(segment)} of ${this.#url} does not end with a whole row.`);
    const numbered = lines.findLast((line) => typeof sequenceIn(line) === 'number');
    const sequence = (numbered && sequenceIn(numbered)) ?? this.head.sequence;
    return { segment, checksum: sha256Hex(bytes), lines: last.number, sequence, links: chain.links };
  }

  #keep(bytes: Buffer): void {
    if (this.#keptBytes > MOST_KEPT_BYTES) {
      this.#fold();
      this.kept.clear();
      this.#keptBytes = 0;
    }
    this.kept.set(this.head.segment, bytes);
    this.#keptBytes += bytes.length;
  }

  /** Returns the warnings about all rows so far. */
  #fold(): readonly Diagnostic[] {
    for (const { line, segment } of this.#unfolded) {
      for (const { entry } of this.parse(line)) {
        this.#warnings.add(entry, line.number);
        if (this.#order.admits(entry.sequence, entry.key)) this.#folds.add(entry);
        const digest = entry.item.kind === 'fact' ? entry.item.fact.digest : undefined;
        if (digest !== undefined) this.#digests.set(digestKey(digest), segment);
      }
      if (this.#order.isSorted) continue;
      const hint = 'keep rows that are out of order in a file, and read it with --read-eventlog';
      throw new UnreadableLog(this.#url, line.number, 'a shared log needs its rows in order', hint);
    }
    this.#unfolded = [];
    return this.#warnings.list('Line', this.#url);
  }
}
