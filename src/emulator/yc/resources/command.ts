import { ClientFailure, LookupFailure } from '../cli/failures.ts';
import type { Flags, FlagTypes } from '../cli/flags.ts';
import type { Output } from '../cli/output.ts';
import type { FakeYcHost } from '../host.ts';
import type { Resource } from '../world/state.ts';
import type { World } from '../world/world.ts';

export interface Call {
  readonly world: World;
  readonly flags: Flags;
  readonly operands: readonly string[];
  readonly host: FakeYcHost;
}

export interface Outcome {
  readonly output: Output;
  /** The duration to report. With 0, no progress is printed. */
  readonly seconds?: number;
  /** For faults that hide a new resource. */
  readonly created?: Resource;
}

export interface Command {
  readonly words: string;
  readonly flags: FlagTypes;
  readonly required?: readonly string[];
  /** The state is rolled back if the command fails. */
  readonly isChange?: true;
  /** Its `create` has no `--name`. */
  readonly takesName?: true;
  /** The columns of a list in text format. */
  readonly columns?: readonly string[];
  readonly run: (call: Call) => Outcome;
}

export const TARGET: FlagTypes = { id: 'string', name: 'string' };

/** The real message for a missing folder is not known. */
export function folderOf({ world, flags }: Call): string {
  const name = flags.text('folder-name');
  const byName = Object.values(world.state.folders).find((folder) => folder.name === name)?.id;
  if (name !== undefined && byName === undefined) throw new LookupFailure(`folder with name "${name}" not found`);
  const id = flags.text('folder-id') ?? byName ?? world.knobs.defaultFolderId;
  if (id === undefined || id === '') throw new ClientFailure('folder id is not specified');
  return id;
}
