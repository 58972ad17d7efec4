import { diagnostic } from '../../core/diagnostics.ts';
import type { Step } from '../../core/steps/step.ts';
import { canonicalJson, type Json, type JsonObject, jsonEquals, omit } from '../../core/values/value.ts';
import type { Tape, TapedRead } from '../../providers/record-replay.ts';
import { withReplayedDiagnostics } from './diagnostics.ts';
import type { Exchange } from './file.ts';
import { restorer } from './hide-secrets.ts';

/** Serves a plan's reads from a recording. */
export class Player implements Tape {
  readonly isReplay = true;
  readonly #exchanges: ReadonlyMap<string, readonly Exchange[]>;
  readonly #restore: (recorded: Json) => Json;

  constructor(exchanges: readonly Exchange[], steps: readonly Step[]) {
    this.#exchanges = Map.groupBy(exchanges, ({ request }) => keyOf(request));
    this.#restore = restorer(steps);
  }

  async exchange<Answer extends object>({ request, words, shape, unanswered }: TapedRead<Answer>): Promise<Answer> {
    const candidates = this.#exchanges.get(keyOf(request)) ?? [];
    const isSame = (exchange: Exchange) => jsonEquals(this.#restore(exchange.request), request);
    const answer = candidates.find(isSame)?.answer;
    if (answer !== undefined && shape.safeParse(answer).success)
      return withReplayedDiagnostics(this.#restore(answer)) as unknown as Answer;
    const detail = `The recording has ${answer === undefined ? 'no' : 'a damaged'} response to ${words}.`;
    const hint = 'replay with the playbook, flags and version of infra that made the recording';
    return unanswered(diagnostic('NOT_RECORDED', detail, { hint }));
  }
}

/** A recorded body may lack secrets, so it is compared apart. */
function keyOf(request: JsonObject): string {
  return canonicalJson(omit(request, ['body']));
}
