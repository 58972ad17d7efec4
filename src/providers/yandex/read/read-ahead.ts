import { CommandResult, type CommandRunner } from '../../command-runner.ts';
import { EarlyAnswers } from '../../kit/prefetched-responses.ts';
import type { ReadSession } from '../../lifecycle-provider.ts';
import type { YcWithFiles } from '../private-copy.ts';
import { openSession } from '../session.ts';
import { openReads, type Reads } from '../yc/reads.ts';

const DROPPED = new CommandResult({ end: 'prevented', exitCode: null, stdout: '', stderr: '', elapsedMs: 0 });

/** A session with a reader ahead. A command's words name its profile and folder. One that has started runs to its end. */
export function openSessionWithAhead(
  yc: YcWithFiles,
  seenPlaces: Map<string, string>,
): { session: ReadSession; reads: Reads } {
  const answers = new EarlyAnswers<CommandResult>();
  const take: CommandRunner['run'] = (...call) => answers.take(JSON.stringify(call[0]), () => yc.runner.run(...call));
  const ask: CommandRunner['run'] = (...call) =>
    answers.ask(JSON.stringify(call[0]), async ({ dropped }) => (dropped.aborted ? DROPPED : yc.runner.run(...call)));
  const { resolve, observe } = openSession({ ...yc, runner: { run: ask } });
  const reads = openReads({ ...yc, runner: { run: take }, seenPlaces });
  const ahead = { resolve, read: observe, drop: () => answers.drop() };
  return { session: { ...openSession({ ...yc, ...reads.yc }, reads), ahead }, reads };
}
