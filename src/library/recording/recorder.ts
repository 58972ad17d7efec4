import { compareText } from '../../core/graph.ts';
import { canonicalJson, type JsonObject, objectOf } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import type { Tape, TapedRead } from '../../providers/record-replay.ts';
import type { Exchange, Recording } from './file.ts';
import { Concealer, type RecordedPlaybook } from './hide-secrets.ts';
import { type LogSnapshot, snapshotOf } from './log.ts';

/** Keeps a plan's reads in memory. Their secrets are taken out at the end, when the log has told where they are. */
export class Recorder implements Tape {
  readonly isReplay = false;
  /** By request. */
  readonly #kept = new Map<string, Exchange & Pick<TapedRead<object>, 'hide'>>();
  #read: { readonly target: string; readonly log: LogSnapshot } | null = null;

  async exchange<Answer extends object>({ request, ask, hide }: TapedRead<Answer>): Promise<Answer> {
    const answer = await ask();
    this.#kept.set(canonicalJson(request), { request, answer: JSON.parse(JSON.stringify(answer)), hide });
    return answer;
  }

  keepLog(target: string, state: LogState): void {
    this.#read = { target, log: snapshotOf(state) };
  }

  /** Null if the run ended before it read the log, and so before any request. */
  recording(playbook: RecordedPlaybook): Omit<Recording, 'infra' | 'recorded_at'> | null {
    if (this.#read === null) return null;
    const { target, log } = this.#read;
    const concealer = new Concealer(playbook, log);
    // Responses arrive in any order. Sorted, two recordings can be compared.
    const sorted = [...this.#kept].sort(([a], [b]) => compareText(a, b));
    const exchanges = sorted.map(([, { request, answer, hide }]) => {
      const clean = ({ body, ...rest }: JsonObject): JsonObject => ({
        ...objectOf(concealer.withoutCopies(rest)),
        ...(body !== undefined && { body: concealer.conceal(body, hide(body, concealer.isPublic)) }),
      });
      return { request: clean(request), answer: clean(concealer.withSentencesAsText(answer)) };
    });
    return { target, env: concealer.env, log: concealer.log, exchanges };
  }
}
