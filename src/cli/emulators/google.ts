import { randomBytes } from 'node:crypto';
import { lstat } from 'node:fs/promises';
import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { allServicesAt } from '../../core/services.ts';
import type { EndpointSpec, Playbook } from '../../core/step.ts';
import { type GoogleEmulator, type GoogleEmulatorOptions, startGoogleEmulator } from '../../emulator/google/server.ts';
import { StateFileError, type StateFileTrouble } from '../../emulator/google/world/state-file-error.ts';
import type { Project } from '../workflow/types.ts';
import { seedOf } from './playbook-seed.ts';

/** The emulator inside this process, for one run. */
export interface EmulatedCloud {
  readonly endpoints: EndpointSpec;
  /** Random, and valid only for this emulator. */
  readonly token: string;
  close(): Promise<void>;
}

/** Without a playbook, the emulator has only the state of earlier runs. */
interface EmulatedFor extends Pick<Project, 'folder' | 'mayWrite'> {
  readonly playbook: Playbook | null;
}

/** Seeds the emulator from the playbook. Only a run that may write creates the state file. */
export async function startEmulatedCloud({ folder, playbook, mayWrite }: EmulatedFor): Promise<EmulatedCloud> {
  const kept = mayWrite || (await exists(folder.emulatorState));
  if (mayWrite) await folder.prepare();
  else await folder.check();
  const options = {
    seed: playbook === null ? {} : seedOf(playbook),
    operationPolls: 0,
    ...(kept ? { stateFile: folder.emulatorState } : {}),
  };
  const emulator = await startEmulator(options, 'infra emulator reset');
  return {
    endpoints: allServicesAt(emulator.url),
    token: randomBytes(24).toString('base64url'),
    close: () => emulator.close(),
  };
}

async function exists(path: string): Promise<boolean> {
  return (await lstat(path).catch(() => null)) !== null;
}

/** Throws DiagnosticError, with `hint` as its hint, if the state file is unusable. */
export async function startEmulator(options: GoogleEmulatorOptions, hint: string): Promise<GoogleEmulator> {
  try {
    return await startGoogleEmulator(options);
  } catch (error) {
    throw error instanceof StateFileError ? stateFileError(error, hint) : error;
  }
}

function stateFileError(error: StateFileError, hint: string): DiagnosticError {
  const detail = `The emulator can't start: ${error.message}.`;
  return new DiagnosticError([diagnostic(codeOf(error), detail, { hint })]);
}

const STATE_FILE_CODES = {
  link: 'USAGE',
  unreadable: 'FILE_UNREADABLE',
  unwritable: 'USAGE',
} as const satisfies Readonly<Record<StateFileTrouble, string>>;

/** A symlink inside `.infra` may be planted. Elsewhere the caller chose the path. */
function codeOf({ trouble, path }: StateFileError) {
  return trouble === 'link' && /[\\/]\.infra[\\/]/.test(path) ? 'UNSAFE_PATH' : STATE_FILE_CODES[trouble];
}
