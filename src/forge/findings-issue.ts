import { type KnownFindings, shortHash } from '../core/news/findings.ts';
import type { FailedRead, Night, TrackedFinding } from '../core/news/night.ts';
import { jsonEquals } from '../core/values/value.ts';
import type { Forge, Post } from './forge.ts';
import { type Memory, memoryIn, memoryText, withoutMemory } from './issue-memory.ts';

/** The subject of a nightly check, in the words of its issue and of the job's log. */
export interface Subject {
  /** It marks the issue, so that the next run finds it. */
  readonly command: string;
  readonly title: (name: string) => string;
  readonly findingsAre: string;
}

export const DRIFT: Subject = { command: 'drift', title: (name) => `Drift in ${name}`, findingsAre: 'The drift is' };
export const UNOWNED: Subject = {
  command: 'orphans',
  title: (name) => `What nobody owns (${name})`,
  findingsAre: 'The unowned resources are',
};

/** GitHub refuses a body of more than 65,536 characters. */
const BODY_ROOM = 65_000;

interface Check extends Night {
  readonly failsJob: boolean;
  /** The whole report in at most `room` bytes, with the earlier findings that could not be checked. */
  body(unchecked: readonly TrackedFinding[], room: number): string;
  /** The new findings, and these failed reads. */
  comment(failures: readonly FailedRead[]): string;
}

/** The issue that is open while a check has findings. A new issue or a comment notifies people, and an edit does not. */
export class FindingsIssue {
  readonly known: KnownFindings;
  readonly #forge: Forge;
  readonly #subject: Subject;
  readonly #title: string;
  readonly #marker: string;
  readonly #open: readonly Post[];
  readonly #memory: Memory | null;

  static async find(forge: Forge, subject: Subject, name: string): Promise<FindingsIssue> {
    return new FindingsIssue(forge, subject, name, await forge.ownOpenIssues());
  }

  private constructor(forge: Forge, subject: Subject, name: string, issues: readonly Post[]) {
    this.#forge = forge;
    this.#subject = subject;
    this.#title = subject.title(name);
    this.#marker = `<!-- infra ${subject.command}: ${name} -->`;
    this.#open = issues.filter(({ body }) => body.startsWith(this.#marker));
    this.#memory = memoryIn(this.#open[0]?.body ?? '');
    this.known = new Map(this.#memory?.findings.map(({ hash, author = null }) => [hash, author]));
  }

  /** Returns what it did. */
  async track(check: Check): Promise<string> {
    const [issue] = this.#open;
    if (issue === undefined) return this.#withoutIssue(check);
    const { findingsAre } = this.#subject;
    const unchecked = this.#uncheckedIn(check);
    if (check.findings.length + unchecked.length === 0 && !check.failures.some(({ counts }) => counts)) {
      await this.#keepFailures(issue, {});
      for (const { id } of this.#open) await this.#forge.closeIssue(id);
      return `${findingsAre} gone, so issue ${issue.id} is closed.`;
    }
    const before = this.#memory?.failures ?? {};
    const repeated = check.failures.filter(({ read, why }) => why !== null && before[shortHash(read)] === false);
    const hasNews = repeated.length > 0 || check.findings.some(({ hash }) => !this.known.has(hash));
    // The comment comes first: if it fails, its findings are still news in the next run.
    if (hasNews) await this.#forge.commentOnIssue(issue.id, check.comment(repeated));
    const body = this.#body(check, unchecked, (one) => shortHash(one.read) in before || (!this.#memory && !one.counts));
    if (issue.body !== body) await this.#forge.editIssue(issue.id, body);
    return `${findingsAre} in issue ${issue.id}. ${hasNews ? 'A comment has the news.' : 'Nothing new.'}`;
  }

  /** The last closed issue remembers a read's first failure. Without one, only a new issue or a failed job can tell of it. */
  async #withoutIssue(check: Check): Promise<string> {
    const { command, findingsAre } = this.#subject;
    const closed = (await this.#forge.ownClosedIssues()).filter(({ body }) => body.startsWith(this.#marker));
    const [last] = closed.sort((a, b) => b.id - a.id);
    const before = memoryIn(last?.body ?? '')?.failures ?? {};
    const isRepeated = ({ read }: FailedRead) => shortHash(read) in before;
    const counted = check.failures.filter(({ counts }) => counts);
    const hasFindings = check.findings.length > 0;
    if (hasFindings || counted.some(last === undefined ? () => !check.failsJob : isRepeated)) {
      const isTold = (one: FailedRead) => !hasFindings || !one.counts || isRepeated(one);
      await this.#forge.openIssue(this.#title, this.#body(check, [], isTold));
      return `${hasFindings ? findingsAre : 'The failed reads are'} in a new issue.`;
    }
    if (last !== undefined)
      await this.#keepFailures(
        last,
        hashed(counted, () => false),
      );
    return `No ${command} issue is open.`;
  }

  /** The earlier findings that the check lacks, and could not have seen. */
  #uncheckedIn({ findings, failures }: Night): readonly TrackedFinding[] {
    const found = new Set(findings.map(({ hash }) => hash));
    const failed = new Set(failures.map(({ read }) => read));
    const isHidden = ({ reads }: TrackedFinding) => reads?.some((read) => failed.has(read)) ?? failed.size > 0;
    return this.#memory?.findings.filter((one) => !found.has(one.hash) && isHidden(one)) ?? [];
  }

  #body(check: Check, unchecked: readonly TrackedFinding[], isTold: (failure: FailedRead) => boolean): string {
    const found = check.findings.map((one) => ({ ...one, author: this.known.get(one.hash) ?? one.author }));
    const failures = hashed(check.failures, isTold);
    const { text, forgotten } = memoryText({ findings: [...found, ...unchecked], failures });
    const warning = `**This issue has no room to remember ${forgotten} of its findings, so they are news each time.** Split the check into jobs with a \`--name\` each.\n\n`;
    const start = `${this.#marker}\n\n${forgotten === 0 ? '' : warning}`;
    return start + check.body(unchecked, BODY_ROOM - start.length - text.length).trim() + text;
  }

  async #keepFailures({ id, body }: Post, failures: Memory['failures']): Promise<void> {
    if (jsonEquals(memoryIn(body)?.failures ?? {}, failures)) return;
    const { text } = memoryText({ findings: [], failures });
    await this.#forge.editIssue(id, withoutMemory(body).slice(0, BODY_ROOM - text.length) + text);
  }
}

function hashed(failures: readonly FailedRead[], isTold: (failure: FailedRead) => boolean): Memory['failures'] {
  return Object.fromEntries(
    failures.filter(({ why }) => why !== null).map((one) => [shortHash(one.read), isTold(one)]),
  );
}
