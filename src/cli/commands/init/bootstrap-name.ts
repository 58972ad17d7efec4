// The name of the playbook and the stack that hold the pipeline's own resources. A repository may use `bootstrap` itself.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { failure } from '../../../core/diagnostics.ts';

export const USUAL_BOOTSTRAP = 'bootstrap';
const NAMES = [USUAL_BOOTSTRAP, 'infra-bootstrap'];

/** The name of the identity pool, which every release of `init` has written. */
const MARK = 'infra-{{ workload.repository_id }}';

const textOf = (cwd: string, path: string) => readFile(join(cwd, path), 'utf8').catch(() => null);

/** The name of the bootstrap that `init` has written to this folder, if any. */
export async function writtenBootstrap(cwd: string): Promise<string | null> {
  for (const name of NAMES.toReversed()) if ((await textOf(cwd, `${name}.yaml`))?.includes(MARK)) return name;
  return null;
}

/** The written name, or else the first that no stack, file or playbook's `stack` has. Throws DiagnosticError. */
export async function bootstrapName(cwd: string, stacks: readonly string[], playbooks: readonly string[]) {
  const written = await writtenBootstrap(cwd);
  if (written !== null) return written;
  const texts = await Promise.all(playbooks.map((path) => textOf(cwd, path)));
  for (const name of NAMES) {
    const asStack = new RegExp(`\\bstack"?: *["']?${name}(?![\\w.-])`);
    const isStack = stacks.includes(name) || texts.some((text) => asStack.test(text ?? ''));
    if (!isStack && (await textOf(cwd, `${name}.yaml`)) === null) return name;
  }
  const detail = `The pipeline's resources need a stack and a playbook, and ${NAMES.join(' and ')} are both in use.`;
  throw failure('USAGE', detail, 'rename one of them');
}
