// The log has only the outputs that other stacks need. To tell a new or edited output from a repeated one, `.infra`
// keeps hashes of the outputs that the last apply reported. Without that file, as in a pipeline, a plan
// goes by the resources that each output reads, and an apply shows them all.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { DiagnosticError } from '../../core/diagnostics.ts';
import type { ApplyReport, Plan } from '../../core/documents/plan.ts';
import { sha256Hex } from '../../core/values/value.ts';
import { openForReading, writeNewFile } from '../../eventlog/file/safe-file.ts';
import type { InfraFolder } from '../workspace/infra-folder.ts';

type Report = Plan | ApplyReport;

/** Leaves in `unchanged_outputs` only those that the last apply reported with the same value. */
export function withEditedOutputs<Given extends Report>(folder: InfraFolder, report: Given): Given {
  const isPlan = !('execution_id' in report);
  const candidates = isPlan ? Object.keys(report.outputs ?? {}) : (report.unchanged_outputs ?? []);
  if (candidates.length === 0) return report;
  const reported = readHashes(pathOf(folder, report));
  if (reported === null && isPlan) return report;
  return { ...report, unchanged_outputs: candidates.filter((name) => reported?.has(hashOf(report, name))) };
}

/** Never fails an apply that has already made its changes. */
export function rememberOutputs(folder: InfraFolder, report: ApplyReport): void {
  const path = pathOf(folder, report);
  const lines = Object.keys(report.outputs ?? {}).map((name) => `${hashOf(report, name)}\n`);
  try {
    rmSync(path, { force: true });
    writeNewFile(path, lines, false);
  } catch (error) {
    if (!isFileError(error)) throw error;
  }
}

function readHashes(path: string): ReadonlySet<string> | null {
  try {
    using file = openForReading(path);
    return file && new Set(file.read(0, file.stat().size).toString().split('\n'));
  } catch (error) {
    if (!isFileError(error)) throw error;
    return null;
  }
}

function isFileError(error: unknown): boolean {
  return error instanceof DiagnosticError || (error instanceof Error && 'code' in error);
}

function pathOf(folder: InfraFolder, { target, stacks, playbook }: Report): string {
  return join(folder.path, `outputs-${sha256Hex(JSON.stringify([target, stacks, playbook.name])).slice(0, 16)}`);
}

/** A report's outputs have their secrets hidden, so no hash is of a secret. */
function hashOf({ outputs }: Report, name: string): string {
  return sha256Hex(JSON.stringify([name, outputs?.[name]]));
}
