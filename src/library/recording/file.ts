import { readFile, stat, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import * as z from 'zod/mini';
import { advice, infra, PLAYBOOK } from '../../core/command-hints.ts';
import { failure, messageOf } from '../../core/diagnostics.ts';
import { FORMAT_VERSION } from '../../core/documents/enums.ts';
import type { JsonObject } from '../../core/values/value.ts';
import { readNonEmptyFile } from '../../playbook/files/playbook-files.ts';
import { renderJson } from '../../views/json/render.ts';
import { checkWritable } from '../system/output-files.ts';
import { LOG_SNAPSHOT, type LogSnapshot } from './log.ts';

export interface Exchange {
  readonly request: JsonObject;
  readonly answer: JsonObject;
}

/** The file of `plan --record`. docs/guides/troubleshooting.md describes it. */
export interface Recording {
  /** The version of infra that wrote it. */
  readonly infra: string;
  readonly recorded_at: string;
  readonly target: string;
  /** The exposed variables. Null: the value may be a secret. */
  readonly env: JsonObject;
  readonly log: LogSnapshot;
  readonly exchanges: readonly Exchange[];
}

const KIND = 'infra recording';
const RECORDING = z.object({
  kind: z.literal(KIND),
  format_version: z.literal(FORMAT_VERSION),
  infra: z.string(),
  recorded_at: z.string(),
  target: z.string(),
  env: z.record(z.string(), z.nullable(z.string())),
  log: LOG_SNAPSHOT,
  exchanges: z.array(z.object({ request: z.looseObject({}), answer: z.looseObject({}) })),
});

/** A forgotten file name makes the playbook the value of `--record`, so only a recording is written over. */
export async function checkRecordable(cwd: string, file: string): Promise<void> {
  const path = resolve(cwd, file);
  await checkWritable(path, `--record ${file}`);
  const isFile = (await stat(path).catch(() => null))?.isFile() === true;
  const text = isFile ? await readFile(path, 'utf8') : '';
  if (text !== '' && !text.includes(`"${KIND}"`))
    throw failure('USAGE', `--record ${file} is no recording, so it is not written over.`, 'choose another name');
}

/** Throws DiagnosticError. */
export async function writeRecording(cwd: string, file: string, recording: Recording): Promise<void> {
  const text = renderJson({ kind: KIND, format_version: FORMAT_VERSION, ...recording });
  await writeFile(resolve(cwd, file), text, { mode: 0o600 }).catch((error: unknown) => {
    throw failure('OUTPUT_WRITE', `The recording can't be written to ${file}: ${messageOf(error)}.`);
  });
}

/** Throws DiagnosticError. */
export async function readRecording(cwd: string, file: string): Promise<Recording> {
  const { text } = await readNonEmptyFile(resolve(cwd, file), file);
  const refuse = (why: string) =>
    failure(
      'FILE_UNREADABLE',
      `${file} is not a recording: ${why}.`,
      advice`${infra('plan', PLAYBOOK, '--record', { placeholder: '<file>' })} writes one`,
    );
  let document: unknown;
  try {
    document = JSON.parse(text);
  } catch {
    throw refuse('it is not whole JSON');
  }
  const [problem] = RECORDING.safeParse(document).error?.issues ?? [];
  if (problem === undefined) return document as Recording;
  throw refuse(problem.path.length === 0 ? 'it is no JSON object' : `"${problem.path.join('.')}" is missing or wrong`);
}
