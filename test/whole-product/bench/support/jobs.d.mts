import type { GoogleEmulatorOptions } from '../../../../src/emulator/google/server.ts';

/** Writes playbooks for the cloud at `origin`, and returns the word that selects them. */
type Write = (cwd: string, origin: string) => string;

export interface GoogleJob {
  readonly name: string;
  readonly seed: NonNullable<GoogleEmulatorOptions['seed']>;
  /** Applied first, and not counted. */
  readonly before?: Write;
  readonly write: Write;
  /** Of each request, for an apply that outlasts its plan's reads. */
  readonly latencyMs?: number;
  /** Of its plans. */
  readonly flags?: readonly string[];
}

export const GOOGLE_JOBS: readonly GoogleJob[];
export const YANDEX_FOLDER: string;
export function yandexPlaybook(mostOfAKind: number): string;
