import { resolve } from 'node:path';
import { causeOf, DiagnosticError } from '../../core/diagnostics.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import { replaceFile } from '../../library/system/output-files.ts';
import { readNonEmptyFile } from '../../playbook/files/playbook-files.ts';
import { formatPlaybook } from '../../playbook/syntax/format.ts';
import { Findings } from '../../playbook/yaml/diagnostic-collector.ts';
import { escapeText } from '../../views/text.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { filesToFormat } from './fmt/find-files.ts';

export const command: CommandSpec = {
  operands: [['[path...]', 'YAML files, or folders with playbooks (default: the folder of infra.yaml, else this one)']],
  flags: ['check', reworded('color', 'no colour')],
  examples: ['infra fmt', 'infra fmt org.yaml', 'infra fmt --check modules'],
  run: formatFiles,
};

/** Prints the path of each file that is rewritten, or would be under `--check`. */
async function formatFiles({ host, operands, flags }: Invocation): Promise<ExitCode> {
  const findings = new Findings();
  const paths = await filesToFormat(host.cwd, operands);
  let hasChanges = false;
  for (const [fullPath, path] of new Map(paths.map((given) => [resolve(host.cwd, given), given]))) {
    const text = await changedText(fullPath, path, findings);
    if (text === null) continue;
    try {
      if (!flags.check) await replaceFile(fullPath, text);
      host.stdout.write(`${escapeText(path)}\n`);
      hasChanges = true;
    } catch (error) {
      if (!(error instanceof Error && 'code' in error)) throw error;
      findings.add('OUTPUT_WRITE', `${path} can't be written (${error.code}).`, null);
    }
  }
  if (findings.failed) throw new DiagnosticError(findings.list());
  return flags.check && hasChanges ? EXIT.pending : EXIT.done;
}

/** Null if the file stays as it is. */
async function changedText(fullPath: string, path: string, findings: Findings): Promise<string | null> {
  const file = await readNonEmptyFile(fullPath, path).catch((error: unknown) => findings.push(causeOf(error)));
  if (!file) return null;
  const text = file.text.replaceAll('\r\n', '\n');
  const formatted = formatPlaybook(text, path, findings);
  // Formatting would turn a JSON file into YAML.
  if (formatted === null || formatted === text || path.endsWith('.json')) return null;
  return file.bytes.includes(0x0d) ? formatted.replaceAll('\n', '\r\n') : formatted;
}
