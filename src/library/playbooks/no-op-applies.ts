// An apply that records no fact leaves no digest in the log, although its variables may declare other resources than
// those of the apply before. So `.infra` keeps that digest, in one file for each playbook of a stack.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan } from '../../core/documents/plan.ts';
import { playbooksIn } from '../../core/steps/step.ts';
import { sha256Hex } from '../../core/values/value.ts';
import { openForReading, writeNewFile } from '../../eventlog/file/safe-file.ts';
import { stacksOfPlaybooks } from '../../plan/declared/in-playbook.ts';
import type { InfraFolder } from '../workspace/infra-folder.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';

/** `at` is in milliseconds since the epoch. */
export interface TimedApply {
  readonly digest: string;
  readonly at: number;
}

type NoteKey = readonly [target: string, stack: string, playbook: string];

const NOTE = /^([0-9a-f]{64}) (\d{1,15})\n$/;
const NOTE_BYTES = 81;

/** Notes an apply that has recorded no fact. `idleAt` is null for any other apply, which ends the earlier notes. */
export function noteApply(
  { folder, playbook, options }: LoadedPlaybook,
  { target, digest }: Pick<Plan, 'target' | 'digest'>,
  idleAt: number | null,
): void {
  // Such a run has the playbooks of infra.yaml, which no command takes from an earlier apply.
  if (options.stacks !== undefined) return;
  // A job that shares its log may have a fresh checkout, in which no later command runs.
  if (!existsSync(folder.path)) return;
  for (const part of playbooksIn(playbook))
    for (const stack of stacksOfPlaybooks([part], options)) {
      const path = pathOf(folder, [target, stack, part.name]);
      rmSync(path, { force: true });
      if (idleAt !== null) writeNewFile(path, [`${digest} ${idleAt}\n`], false);
    }
}

/** The playbook's last apply from this folder, if that recorded no fact. */
export function idleApplyOf(folder: InfraFolder, subject: NoteKey): TimedApply | null {
  using file = openForReading(pathOf(folder, subject));
  const [, digest, at] = NOTE.exec(file?.read(0, Math.min(file.stat().size, NOTE_BYTES)).toString() ?? '') ?? [];
  return digest === undefined ? null : { digest, at: Number(at) };
}

function pathOf(folder: InfraFolder, subject: NoteKey): string {
  return join(folder.path, `applied-${sha256Hex(JSON.stringify(subject)).slice(0, 16)}`);
}
