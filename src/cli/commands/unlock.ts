import { dirname } from 'node:path';
import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { FORMAT_VERSION } from '../../core/plan.ts';
import { listLocks, removeLock } from '../../eventlog/lock.ts';
import { describeHolder } from '../../eventlog/lock-holder.ts';
import { renderJson } from '../../views/json/render.ts';
import { block, escapeText } from '../../views/text.ts';
import { type CommandModule, type Invocation, isSet } from '../command.ts';
import { EXIT } from '../exit-codes.ts';
import { addExamples, addOutputFlags, readOutputFlags } from '../flags.ts';
import type { Host } from '../host/host.ts';
import { removeLeftCopies } from '../host/left-copies.ts';
import { completeError } from '../output/next-command.ts';
import { locate } from '../project/place.ts';
import { readWorkflowFlags } from '../workflow/flags.ts';

export const unlockCommand: CommandModule = {
  configure(command) {
    command
      .argument('<id>', "the lock's id, from the error message")
      .option('--eventlog <url>', 'the log that is locked (env INFRA_EVENTLOG; default .infra/eventlog.jsonl)')
      .option('--emulator', "the emulator's log")
      .option('--config <file>', 'use this infra.yaml instead of the nearest one')
      .option('--force', "remove the lock even if this host can't tell whether its holder is alive");
    addExamples(addOutputFlags(command), ['infra unlock 0123456789ab']);
  },

  async run(host, { operands: [id = ''], options }) {
    const { format } = readOutputFlags(options);
    const folder = await lockedFolder(host, options);
    const flags = readWorkflowFlags(options);
    const holder = await removeLock(folder, id, host.hostname, isSet(options, 'force')).catch((error: unknown) => {
      throw completeError({ host, flags }, error);
    });
    if (holder === null) throw await unknownLock(folder, id, host);
    await removeLeftCopies(host);
    const { locks, user, pid, since, host: where } = holder;
    if (format !== 'human')
      host.stdout.write(
        renderJson({
          format_version: FORMAT_VERSION,
          command: 'unlock',
          unlocked: { id, locks, user, host: where, pid, since },
        }),
      );
    else host.stdout.write(block([escapeText(`Unlocked ${locks}, which was held by ${describeHolder(holder)}.`)]));
    return EXIT.done;
  },
};

async function lockedFolder(host: Host, options: Invocation['options']): Promise<string> {
  const { eventlog } = await locate(host, readWorkflowFlags(options), true);
  // Only a file log is writable, so no other kind has locks.
  return eventlog.kind === 'file' ? dirname(eventlog.path) : '';
}

async function unknownLock(folder: string, id: string, host: Host): Promise<DiagnosticError> {
  const locks = await listLocks(folder, host.hostname);
  const held = locks.map(({ holder }) => `${holder.id} (${holder.locks})`).join(', ');
  const hint =
    locks.length === 0
      ? 'nothing is locked there; choose another log with --emulator, --eventlog or --config'
      : `these are held: ${held}`;
  return new DiagnosticError([diagnostic('USAGE', `There is no lock ${id} in ${folder}.`, { hint })]);
}
