import { join, resolve } from 'node:path';
import { advice, type Hint, infra, quoteArgument } from '../../core/command-hints.ts';
import { failure } from '../../core/diagnostics.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { textIfReadable } from '../../playbook/files/playbook-files.ts';
import { flagWords, OVERRIDE_FLAGS } from '../flags.ts';
import type { Call } from '../run/call.ts';
import { pathWord } from './next-command.ts';

/** Names the folder's playbook, if it has only one. */
export async function missingPlaybookHint({ host: { cwd }, command, flags }: Call): Promise<Hint> {
  const playbooks: string[] = [];
  for (const path of await expandGlobs(cwd, ['*.yaml', '*.yml']))
    if (/^workflow:|"workflow" *:/m.test((await textIfReadable(join(cwd, path))) ?? '')) playbooks.push(path);
  const [only, ...others] = playbooks;
  if (only === undefined || others.length > 0) return 'name its file, or list it under stacks in infra.yaml';
  // A value of --set may be a secret.
  if (command !== 'plan' || flags.sets.length > 0)
    return `name its file: add ${quoteArgument(pathWord(only))} to the command`;
  const words = flagWords(
    flags,
    'stack',
    'workloads',
    'targets',
    'excludes',
    'replaces',
    'reconcile',
    'prune',
    'revert',
    'rollback',
    ...OVERRIDE_FLAGS,
    'offline',
    'untrusted',
    'record',
    'replay',
  );
  return advice`name its file, as in ${infra(command, pathWord(only), ...words)}`;
}

/** Terraform applies a plan's file, and `infra` its digest. Throws DiagnosticError if an operand is such a file. */
export async function refusePlanFile({ host: { cwd }, playbooks, flags }: Call): Promise<void> {
  for (const path of playbooks.filter((one) => one.endsWith('.json'))) {
    const text = (await textIfReadable(resolve(cwd, path))) ?? '';
    if (!/^\{\s*"format_version"/.test(text)) continue;
    const hint = advice`confirm the "digest" that it has: ${infra('apply', '--confirm', { placeholder: '<digest>' })}`;
    throw failure(flags.confirm === null ? 'CONFIRM_REQUIRED' : 'USAGE', `${path} is a report, not a playbook.`, hint);
  }
}
