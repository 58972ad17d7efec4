import {
  endsToTell,
  type FailedRead,
  findingsIn,
  type KnownFindings,
  type Life,
  livesOf,
  type Night,
  type Untold,
  waitMark,
} from '../core/news/finding-lifecycle.ts';
import { shortHash } from '../core/news/findings.ts';
import { sightMark } from '../core/news/how-findings-end.ts';
import type { SpentIgnores } from '../core/news/nightly-report.ts';
import { jsonEquals, lazily } from '../core/values/value.ts';
import type { Forge, Post } from './forge.ts';
import { type Memory, memoryIn, memoryText, NO_MEMORY, withoutMemory } from './issue-memory.ts';

/** The subject of a nightly check, in the words of its issue and of the job's log. */
export interface IssueTopic {
  /** It marks the issue, so that the next run finds it. */
  readonly command: 'drift' | 'orphans';
  readonly title: (name: string) => string;
  readonly findingsAre: string;
}

export const DRIFT: IssueTopic = { command: 'drift', title: (name) => `Drift in ${name}`, findingsAre: 'The drift is' };
export const UNOWNED: IssueTopic = {
  command: 'orphans',
  title: (name) => `What nobody owns (${name})`,
  findingsAre: 'The unowned resources are',
};

/** GitHub refuses a body of more than 65,536 characters. */
const BODY_ROOM = 65_000;

/** A label's description has 100 characters on GitHub. That holds the starts of so many hashes. */
const [MARKS_IN_LABEL, HASH_IN_LABEL] = [16, 5];
const MANY_MARKS = 'many';
/** An issue has no room to remember that more findings have waited. */
const MOST_WAITING = 500;
/** Nor that people have heard of more entries of `ignore`. */
const MOST_IGNORES = 500;

/** Stands for the findings of an issue whose memory is missing or damaged. Nothing can prove their undo. */
const FORGOTTEN: Life = {
  state: 'unknown',
  finding: { hash: '', name: 'any earlier finding that has ended (this issue has lost its memory of them)' },
};

interface Check extends Night {
  readonly failsJob: boolean;
  readonly spentIgnores: SpentIgnores;
  /** The whole report in at most `room` bytes. */
  body(lives: readonly Life[], room: number): string;
  comment(lives: readonly Life[], untold: Untold): string;
}

type IsTold = (failure: FailedRead) => boolean;

/** The issue that is open while a check has findings. A new issue or a comment notifies people, and an edit does not. */
export class FindingsIssue {
  readonly known: KnownFindings;
  readonly #forge: Forge;
  readonly #subject: IssueTopic;
  readonly #title: string;
  readonly #marker: string;
  readonly #open: readonly Post[];
  readonly #memory: Memory | null;

  static async find(forge: Forge, subject: IssueTopic, name: string): Promise<FindingsIssue> {
    return new FindingsIssue(forge, subject, name, await forge.ownOpenIssues());
  }

  private constructor(forge: Forge, subject: IssueTopic, name: string, issues: readonly Post[]) {
    this.#forge = forge;
    this.#subject = subject;
    this.#title = subject.title(name);
    this.#marker = `<!-- infra ${subject.command}: ${name} -->`;
    this.#open = issues.filter(({ body }) => body.startsWith(this.#marker));
    this.#memory = memoryIn(this.#open[0]?.body ?? '');
    this.known = this.#memory?.findings ?? [];
  }

  /** Returns what it did. */
  track(check: Check): Promise<string> {
    const [issue] = this.#open;
    return issue === undefined ? this.#withoutIssue(check) : this.#withIssue(issue, check);
  }

  async #withIssue(issue: Post, check: Check): Promise<string> {
    const before = this.#memory ?? NO_MEMORY;
    const found = this.#livesIn(check, (mark) => before.waiting.includes(mark));
    const lives = this.#memory === null ? [...found, FORGOTTEN] : found;
    const hasFailedBefore = ({ read }: FailedRead) => shortHash(read) in before.failures;
    const isTold = (one: FailedRead) => hasFailedBefore(one) || (!this.#memory && !one.counts);
    const repeated = check.failures.filter((one) => isSecondFailure(one, before));
    const ignores = untoldIgnores(check, before);
    const hasNews = [repeated, ignores, findingsIn(lives, 'new'), endsToTell(lives)].some(({ length }) => length > 0);
    // The comment comes first: if it fails, its findings are still news in the next run.
    if (hasNews) await this.#forge.commentOnIssue(issue.id, check.comment(lives, { failures: repeated, ignores }));

    const memory = this.#memoryAfter(check, lives, isTold, before);
    const keepsOpen = (one: FailedRead) => one.counts || (this.known.length === 0 && hasFailedBefore(one));
    const open = findingsIn(lives, 'new', 'lasting', 'unchecked', 'waiting').length + repeated.length;
    if (open === 0 && !check.failures.some(keepsOpen)) return this.#close(issue, memory);
    const body = this.#body(check, lives, memory);
    if (issue.body !== body)
      await this.#forge.editIssue(issue.id, body).catch(async (error: unknown) => {
        if (memory.waiting.length > 0)
          await this.#forge.commentOnIssue(
            issue.id,
            check.comment(livesOf(this.known, check), { failures: [], ignores: [] }),
          );
        throw error;
      });
    const done = `${this.#subject.findingsAre} in issue ${issue.id}. ${hasNews ? 'A comment has the news.' : 'Nothing new.'}`;
    return done + waitingSentence(lives);
  }

  async #close(issue: Post, memory: Memory): Promise<string> {
    await this.#remember(issue, memory);
    for (const { id } of this.#open) await this.#forge.closeIssue(id);
    const isUndone = this.known.length > 0 && !memory.hasOtherEnds;
    return `${isUndone ? `${this.#subject.findingsAre} gone` : 'No finding is left'}, so issue ${issue.id} is closed.`;
  }

  /** The last closed issue remembers the failed reads, and the findings that wait. */
  async #withoutIssue(check: Check): Promise<string> {
    const closed = (await this.#forge.ownClosedIssues()).filter(({ body }) => body.startsWith(this.#marker));
    const [last] = closed.sort((a, b) => b.id - a.id);
    if (last === undefined) return this.#beforeFirstIssue(check);
    const before = memoryIn(last.body) ?? NO_MEMORY;
    const lives = this.#livesIn(check, (mark) => before.waiting.includes(mark));
    const hasFailedBefore = ({ read }: FailedRead) => shortHash(read) in before.failures;
    const hasNews = findingsIn(lives, 'new').length + untoldIgnores(check, before).length > 0;
    if (hasNews || check.failures.some((one) => isSecondFailure(one, before)))
      return this.#openIssue(check, lives, hasFailedBefore, before);
    try {
      await this.#remember(last, this.#memoryAfter(check, lives, hasFailedBefore, before));
      return this.#noIssue + waitingSentence(lives);
    } catch (error) {
      if (waitMarks(lives).length === 0) throw error;
      return this.#openIssue(check, livesOf([], check), hasFailedBefore, before);
    }
  }

  /** A label remembers them for one night. If it can't, a new issue or the failed job tells of them at once. */
  async #beforeFirstIssue(check: Check): Promise<string> {
    const label = await this.#forge.label(`infra-failed-reads-${shortHash(this.#marker)}`);
    const isInLabel = (hash: string) => label.text === MANY_MARKS || label.text.includes(hash.slice(0, HASH_IN_LABEL));
    const hasFailedBefore = ({ read }: FailedRead) => isInLabel(shortHash(read));
    const failures = check.failures.filter(({ why }) => why !== null);
    let lives = this.#livesIn(check, isInLabel);
    const hasNews = findingsIn(lives, 'new').length + check.spentIgnores.urns.length > 0;
    if (!hasNews && !failures.some(hasFailedBefore)) {
      const hashes = [...failures.map(({ read }) => shortHash(read)), ...waitMarks(lives)];
      const marks = hashes.map((hash) => hash.slice(0, HASH_IN_LABEL));
      // A wait ends with its lock, but a failed read that no run remembers would never be told.
      const isUsable = failures.length === 0 || (await label.isReadable());
      const isKept = isUsable && (await label.write(marks.length > MARKS_IN_LABEL ? MANY_MARKS : marks.join(' ')));
      const mustTell = waitMarks(lives).length > 0 || (!check.failsJob && failures.some(({ counts }) => counts));
      if (isKept || !mustTell) return this.#noIssue + waitingSentence(lives);
      lives = livesOf([], check);
    }
    const done = await this.#openIssue(check, lives, hasFailedBefore);
    await label.write('');
    return done;
  }

  get #noIssue(): string {
    return `No ${this.#subject.command} issue is open.`;
  }

  async #openIssue(check: Check, lives: readonly Life[], hasFailedBefore: IsTold, before = NO_MEMORY): Promise<string> {
    const hasFindings = findingsIn(lives, 'new').length > 0;
    const hasNews = hasFindings || untoldIgnores(check, before).length > 0;
    const isTold = (one: FailedRead) => !hasNews || !one.counts || hasFailedBefore(one);
    await this.#forge.openIssue(this.#title, this.#body(check, lives, this.#memoryAfter(check, lives, isTold, before)));
    const othersAre = hasNews ? 'The entries of ignore that can go are' : 'The failed reads are';
    return `${hasFindings ? this.#subject.findingsAre : othersAre} in a new issue.${waitingSentence(lives)}`;
  }

  #livesIn(check: Check, hasWaited: (mark: string) => boolean): readonly Life[] {
    const lives = livesOf(this.known, check, (mark) => !hasWaited(mark));
    return waitMarks(lives).length > MOST_WAITING ? livesOf(this.known, check) : lives;
  }

  #memoryAfter(check: Check, lives: readonly Life[], isTold: IsTold, before: Memory): Memory {
    const toldIgnores = toldIgnoresAfter(check, before);
    const told = check.failures.filter(({ why }) => why !== null);
    return {
      findings: findingsIn(lives, 'new', 'lasting', 'unchecked').filter((one) => !one.isOfDeletedMember),
      failures: Object.fromEntries(told.map((one) => [shortHash(one.read), isTold(one)])),
      waiting: waitMarks(lives),
      hasOtherEnds: endsToTell(lives).length > 0 || this.#memory?.hasOtherEnds === true,
      ...(toldIgnores.length > 0 && { toldIgnores }),
    };
  }

  #body(check: Check, lives: readonly Life[], memory: Memory): string {
    const { text, forgotten } = memoryText(memory);
    const warning = `**This issue has no room to remember ${forgotten} of its findings, so they are news each time.** Split the check into jobs with a \`--name\` each.\n\n`;
    const start = `${this.#marker}\n\n${forgotten === 0 ? '' : warning}`;
    return start + check.body(lives, BODY_ROOM - start.length - text.length).trim() + text;
  }

  /** Leaves the report of the issue as it is. */
  async #remember({ id, body }: Post, memory: Memory): Promise<void> {
    const next = { ...memory, hasOtherEnds: false };
    if (jsonEquals(memoryIn(body) ?? NO_MEMORY, next)) return;
    const { text } = memoryText(next);
    await this.#forge.editIssue(id, withoutMemory(body).slice(0, BODY_ROOM - text.length) + text);
  }
}

function isSecondFailure({ read, why }: FailedRead, { failures }: Memory): boolean {
  return why !== null && failures[shortHash(read)] === false;
}

function untoldIgnores({ spentIgnores }: Check, { toldIgnores = [] }: Memory): readonly string[] {
  return spentIgnores.urns.slice(0, MOST_IGNORES).filter((urn) => !toldIgnores.includes(sightMark(urn)));
}

/** A mark stays until its grant is back, so that a night with an unread policy repeats nothing. */
function toldIgnoresAfter({ spentIgnores }: Check, { toldIgnores = [] }: Memory): readonly string[] {
  const live = lazily(() => new Set(spentIgnores.sighted.map(sightMark)));
  const earlier = toldIgnores.filter((mark) => !live().has(mark));
  return [...new Set([...spentIgnores.urns.map(sightMark), ...earlier])].slice(0, MOST_IGNORES);
}

function waitMarks(lives: readonly Life[]): readonly string[] {
  return findingsIn(lives, 'waiting').map(waitMark);
}

function waitingSentence(lives: readonly Life[]): string {
  return findingsIn(lives, 'waiting').length === 0
    ? ''
    : " A state is locked, so Terraform's own changes wait one night.";
}
