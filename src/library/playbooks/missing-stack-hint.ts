// A playbook that takes its values from the stacks of infra.yaml fails at each of them when no stack is chosen.

import { hintText, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, isError, shortList } from '../../core/diagnostics.ts';
import { type Configuration, stackNames } from '../workspace/configuration.ts';

const keyOf = ({ code, source, detail }: Diagnostic) => JSON.stringify([code, source, hintText(detail)]);

/**
 * The error of a load without a stack, in which one error that asks for `--stack` stands for all that a stack would
 * end. `loadIn` loads the same playbooks in a stack.
 */
export async function withForgottenStack(
  error: unknown,
  config: Configuration,
  loadIn: (stack: string) => Promise<unknown>,
): Promise<unknown> {
  if (!(error instanceof DiagnosticError)) return error;
  const missing = error.diagnostics.filter(({ code }) => code === 'TEMPLATE_UNDEFINED');
  const names = stackNames(config);
  for (const name of missing.length === 0 ? [] : names) {
    const left = await errorsOf(loadIn(name.replaceAll('*', '1')));
    // A stack that fails on its own files says nothing about the playbook.
    if (left.length > 0 && left.every(({ source }) => source === null)) continue;
    const stays = new Set(left.map(keyOf));
    const first = missing.find((one) => !stays.has(keyOf(one)));
    if (first === undefined) continue;
    const detail = sentence`${first.detail} The stacks of infra.yaml have such values, and this run has no stack.`;
    const asking = { ...first, detail, hint: `add --stack with one of ${shortList(names)}` };
    return new DiagnosticError([asking, ...error.diagnostics.filter((one) => isError(one) && stays.has(keyOf(one)))]);
  }
  return error;
}

async function errorsOf(loading: Promise<unknown>): Promise<readonly Diagnostic[]> {
  try {
    await loading;
    return [];
  } catch (error) {
    if (error instanceof DiagnosticError) return error.diagnostics;
    throw error;
  }
}
