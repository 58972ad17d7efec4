import { randomUUID } from 'node:crypto';
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { DiagnosticError, diagnostic } from '../core/diagnostics.ts';
import type { PlanVerb } from '../core/plan.ts';
import { isSensitiveKey } from '../core/redaction.ts';
import type { Playbook } from '../core/step.ts';
import { openForReading, writeNewFile } from '../eventlog/safe-file.ts';
import type { DataFiles } from '../playbook/files.ts';
import type { PlanResult, VerbOptions } from './ports.ts';

/** What a stored plan's playbook is loaded from. */
export interface PlanSource {
  /** As given on the command line. */
  readonly path: string;
  readonly fullPath: string;
  /** Null if it contains a secret. The playbook must then be given again. */
  readonly text: string | null;
  readonly sets: readonly string[];
  /** The text of the `--workload` file. */
  readonly workload: string | null;
  /** The files of the playbook's `data`, once they have been read. */
  readonly data?: DataFiles | undefined;
  /** The plan's further playbooks, which share `sets` and `workload`. */
  readonly others?: readonly PlaybookFile[] | undefined;
}

export type PlaybookFile = Pick<PlanSource, 'path' | 'fullPath' | 'text' | 'data'>;

export function playbookFiles(source: PlanSource): readonly PlaybookFile[] {
  return [source, ...(source.others ?? [])];
}

/** Nothing trusts a stored plan: `apply` always plans again and compares digests. */
export interface StoredPlan extends PlanResult {
  readonly verb: PlanVerb;
  readonly options: VerbOptions;
  readonly source: PlanSource;
  /** RFC 3339. */
  readonly savedAt: string;
}

/** No stored plan of a playbook within the limits comes near this. */
const LARGEST_BYTES = 1024 * 1024 * 1024;

/** Stores a plan under its digest, atomically and readable only by its owner. */
export async function savePlan(folder: string, stored: StoredPlan): Promise<void> {
  if (stored.plan.digest === null) return;
  const path = planPath(folder, stored.plan.digest);
  const temporary = `${path}.${randomUUID()}.tmp`;
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await writeNewFile(temporary, Buffer.from(JSON.stringify(encode(stored))), false);
    await rename(temporary, path);
  } catch (error) {
    if (error instanceof DiagnosticError || !(error instanceof Error)) throw error;
    throw new DiagnosticError([
      diagnostic('LOG_WRITE', `The plan can't be kept in ${folder}: ${error.message}.`, {
        hint: 'plan with --no-save',
      }),
    ]);
  }
}

/** Null if no such plan is stored. Throws DiagnosticError if the file does not match the digest. */
export async function loadPlan(folder: string, digest: string): Promise<StoredPlan | null> {
  const path = planPath(folder, digest);
  const text = await readText(path);
  if (text === null) return null;
  const { parseStoredPlan } = await import('./plan-schema.ts');
  const stored = parseStoredPlan(text, digest);
  if (stored !== null) return stored;
  const hint = 'give the playbook, or plan again';
  throw new DiagnosticError([
    diagnostic('FILE_UNREADABLE', `${path} is not the stored plan of this digest.`, { hint }),
  ]);
}

function encode({ verb, options: given, source, savedAt, plan: shown, digestInput: input }: StoredPlan): object {
  const encodeFile = ({ fullPath, ...rest }: PlaybookFile) => ({ ...rest, full_path: fullPath });
  return {
    verb,
    options: given,
    source: { ...encodeFile(source), others: source.others?.map(encodeFile) },
    saved_at: savedAt,
    plan: shown,
    digest_input: input,
  };
}

/** Drops all texts from the source if any of them may contain a secret. */
export function storableSource(source: PlanSource, playbook: Playbook, tokens: ReadonlySet<string>): PlanSource {
  const files = playbookFiles(source).flatMap(({ text, data = {} }) => [
    text ?? '',
    ...Object.values(data)
      .flat()
      .map((file) => file.text),
  ]);
  const whole = [...files, source.workload, ...source.sets].join('\n');
  const token =
    [...tokens].some((known) => whole.includes(known) || whole.includes(JSON.stringify(known).slice(1, -1))) ||
    [...playbook.steps, ...(playbook.defaults ?? [])].some((item) => item.auth !== null && item.auth.token !== null);
  const texts = [...files, source.workload ?? '', ...source.sets.map((set) => set.replace(/^.*?([^.[\]=]+)=/, '$1: '))];
  return token || texts.some(spellsSecret)
    ? {
        ...source,
        text: null,
        sets: [],
        workload: null,
        data: undefined,
        others: source.others?.map(({ path, fullPath }) => ({ path, fullPath, text: null })),
      }
    : source;
}

/** A YAML key whose value is not a template. */
const MEMBER = /(?:^|[\s{,])["']?([A-Za-z_][\w-]*)["']?\s*:[ \t]*(?!["']?\{\{)[^\s,}#]/gm;
/** These keys hold the name or location of a secret, not its value. */
const NAMES_ONLY = /^credentials?$|_(?:env|file|name|id)$/;

/** Searches the whole text, including steps that infra skips. */
function spellsSecret(text: string): boolean {
  for (const [, key = ''] of text.matchAll(MEMBER)) if (isSensitiveKey(key) && !NAMES_ONLY.test(key)) return true;
  return false;
}

function planPath(folder: string, digest: string): string {
  return join(folder, `${digest}.json`);
}

async function readText(path: string): Promise<string | null> {
  const handle = await openForReading(path);
  if (handle === null) return null;
  try {
    const { size } = await handle.stat();
    if (size > LARGEST_BYTES) {
      throw new DiagnosticError([diagnostic('FILE_UNREADABLE', `${path} is too large to be a stored plan.`)]);
    }
    return await handle.readFile('utf8');
  } finally {
    await handle.close();
  }
}
