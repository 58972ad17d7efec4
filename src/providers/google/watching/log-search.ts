// Google's audit log is slow, and allows 60 calls a minute. So a search asks narrowly, and stops early.

import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { MOST_AUTHORS } from '../../../core/documents/authors-and-unmanaged.ts';
import { lastId } from '../../../core/text/last-part.ts';
import type { AuthorQuestion } from '../../watcher-port.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { type ActivityQuery, readActivity, type Wanted } from '../services/logging/activity-log.ts';
import { afterProject, ownerOf } from '../tables/names.ts';
import { explains, joinOperations, type Logged, readEntry } from './audit-entries.ts';
import { auditNamesOf } from './audit-name-index.ts';
import type { AuditSubject } from './audit-subjects.ts';

export interface Asked extends AuthorQuestion {
  readonly subject: AuditSubject;
}

export interface History {
  readonly changes: readonly Logged[];
  /** Why the search ended before it was complete, or null. */
  readonly why: Diagnostic | null;
}

const DAY_MS = 86_400_000;
const MONTH_MS = 30 * DAY_MS;
const MOST_PAGES = 30;
/** A new query loses the progress that empty pages have made, so each query gets some pages first. */
const FEWEST_PAGES = 4;
const UNFINISHED = diagnostic('INCOMPLETE_INVENTORY', `The search was unfinished after ${MOST_PAGES} pages.`);

/** Reads one scope's log backwards, until each question has its answer. */
export class LogSearch {
  readonly #scope: string;
  readonly #open: () => Reads;
  readonly #onAnswer: (asked: Asked, history: History) => void;
  readonly #entries: Logged[] = [];
  /** The number of whole changes that each question has so far. */
  readonly #counts = new Map<Asked, number>();

  constructor(scope: string, open: () => Reads, onAnswer: (asked: Asked, history: History) => void) {
    this.#scope = scope;
    this.#open = open;
    this.#onAnswer = onAnswer;
  }

  /** With `until`, it continues an earlier query, which has read all later entries. */
  async run(asked: readonly Asked[], until: number | null = null): Promise<void> {
    const query = { scope: this.#scope, since: startOf(asked), until, wanted: wantedBy(asked) };
    const known = new Set(this.#entries.map((entry) => JSON.stringify(entry)));
    let [waiting, reached, pageToken] = [asked, until, ''];
    for (let page = 1; page <= MOST_PAGES; page++) {
      // Each page has reads of its own, so that no cache keeps the entries.
      const answer = await readActivity(query, pageToken, this.#open());
      if (answer.kind === 'failed') return this.#answer(waiting, answer.why);
      const entries = answer.value.entries
        .flatMap((entry) => readEntry(entry, this.#scope) ?? [])
        .filter((entry) => known.size === 0 || !known.has(JSON.stringify(entry)));
      this.#entries.push(...entries);
      pageToken = answer.value.nextPageToken;
      if (pageToken === '') return this.#answer(waiting, null);
      waiting = this.#stillWaiting(query, waiting, entries);
      if (waiting.length === 0) return;

      const oldest = entries.at(-1)?.at;
      const isCrowded = oldest !== undefined && ((reached ?? oldest) - oldest < DAY_MS || page === MOST_PAGES);
      reached = oldest ?? reached;
      const groups = narrowerGroups(query, waiting, isCrowded ? entries : [], page);
      for (const group of groups) await this.run(group, reached);
      if (groups.length > 0) return;
    }
    this.#answer(waiting, UNFINISHED);
  }

  /** Answers the questions to which no entry older than this page can add anything, and returns the others. */
  #stillWaiting({ since }: ActivityQuery, waiting: readonly Asked[], page: readonly Logged[]): readonly Asked[] {
    const begun = new Set(page.filter(({ isFirst }) => isFirst).map((entry) => entry.operation || entry));
    const changes = joinOperations(this.#entries.filter((entry) => begun.has(entry.operation || entry)));
    const complete = new Set<Asked>();
    for (const one of waiting) {
      const own = changesOf(one, changes);
      const count = (this.#counts.get(one) ?? 0) + own.length;
      this.#counts.set(one, count);
      const isPast = page.some(({ at }) => at >= (since ?? 0) && at < (startOf([one]) ?? 0));
      if (isPast || count >= MOST_AUTHORS || own.some((change) => isOrigin(change, one))) complete.add(one);
    }
    this.#answer([...complete], null);
    return waiting.filter((one) => !complete.has(one));
  }

  #answer(asked: readonly Asked[], why: Diagnostic | null): void {
    const changes = asked.length === 0 ? [] : joinOperations(this.#entries);
    for (const one of asked) this.#onAnswer(one, { changes: changesOf(one, changes), why });
  }
}

function changesOf({ subject, since, counts }: Asked, changes: readonly Logged[]): readonly Logged[] {
  return changes
    .filter(({ service, caller }) => service === subject.service && caller !== null)
    .filter((change) => change.at > (since ?? 0) && (counts?.(change.at) ?? true) && explains(change, subject));
}

/** Whether the finding is about something that nobody owns, whose history starts when it was made. */
function isUnowned({ finding, since }: Asked): boolean {
  return finding.about === 'grant' || since === null;
}

function isOrigin({ isCreate, grants }: Logged, asked: Asked): boolean {
  return isUnowned(asked) && (asked.subject.inPolicy === undefined ? isCreate : Boolean(grants?.length));
}

/** The earliest time that matters. A slow create is logged well before the time that its resource states. */
function startOf(asked: readonly Asked[]): number | null {
  const starts = asked.map(({ finding, since }) =>
    finding.about === 'unmanaged' && finding.createdAt !== undefined ? finding.createdAt - DAY_MS : since,
  );
  return starts.reduce((a, b) => (a === null || b === null ? null : Math.min(a, b)));
}

/**
 * The groups of questions for which new queries are cheaper than the rest of this one; none if it should go on.
 * `crowd` has the entries of a page that took the search hardly any further back.
 */
function narrowerGroups(query: ActivityQuery, waiting: readonly Asked[], crowd: readonly Logged[], page: number) {
  const goesTooFar = (startOf(waiting) ?? 0) - (query.since ?? 0) > MONTH_MS;
  if (goesTooFar && (page >= FEWEST_PAGES || !waiting.some(isUnowned))) return [waiting];
  if (crowd.length === 0 || page < FEWEST_PAGES) return [];
  const [busiest] = [...Map.groupBy(crowd, ({ service }) => service)].sort(([, a], [, b]) => b.length - a.length);
  const groups = [...Map.groupBy(waiting, ({ subject }) => subject.service === busiest?.[0]).values()];
  const isSameQuery = groups.length === 1 && JSON.stringify(wantedBy(waiting)) === JSON.stringify(query.wanted);
  return isSameQuery ? [] : groups;
}

function wantedBy(asked: readonly Asked[]): readonly Wanted[] {
  return [...Map.groupBy(asked, ({ subject }) => subject.service)].map(([service, group]) => {
    const { loggedAs = service, harmlessMethods = [] } = auditNamesOf(service);
    const names = group.flatMap(({ subject }) => [...subject.names, ...subject.loggedUnder]);
    return { serviceName: `${loggedAs}.googleapis.com`, exceptMethods: harmlessMethods, ...byName(service, names) };
  });
}

function byName(service: string, names: readonly string[]): Pick<Wanted, 'nameHas' | 'nameLacks'> {
  const { logsIds, busyCollection } = auditNamesOf(service);
  if (names.every((name) => logsIds?.test(name) && name !== ownerOf(name)))
    return { nameHas: [...new Set(names.map(lastId))] };
  if (busyCollection === undefined) return { nameHas: [] };
  const busy = `/${busyCollection}`;
  const nameHas = [...new Set(names.filter((name) => name.includes(busy)).map(afterProject))];
  // A create may be logged under the collection itself.
  return { nameHas, nameLacks: nameHas.length === 0 ? busy : `${busy}/` };
}
