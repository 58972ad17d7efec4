// The name of the playbook and the stack that hold the pipeline's own resources. A repository may use `bootstrap` itself.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { failure } from '../../../core/diagnostics.ts';
import { searchableText } from '../../../core/text/text-encoding.ts';
import { ACCESS_FILE } from '../../../playbook/config/pipeline-access.ts';

export const USUAL_BOOTSTRAP = 'bootstrap';
const NAMES = [USUAL_BOOTSTRAP, 'infra-bootstrap'];

/** The name of the identity pool or federation, which each bootstrap of `init` has. */
const MARK = 'infra-{{ workload.repository_id }}';

/** A file of the repository, to search in; null if it can't be read. */
export function existingText(cwd: string, path: string): Promise<string | null> {
  return readFile(join(cwd, path)).then(searchableText, () => null);
}

/** The name of the bootstrap that `init` has written to this folder, if any. */
export async function writtenBootstrap(cwd: string): Promise<string | null> {
  for (const name of NAMES.toReversed()) if ((await existingText(cwd, `${name}.yaml`))?.includes(MARK)) return name;
  return null;
}

/** The written name, or else the first that no stack, file or playbook's `stack` has. Throws DiagnosticError. */
export async function bootstrapName(cwd: string, stacks: readonly string[], playbooks: readonly string[]) {
  const written = await writtenBootstrap(cwd);
  if (written !== null) return requireBootstrap(cwd);
  const texts = await Promise.all(playbooks.map((path) => existingText(cwd, path)));
  for (const name of NAMES) {
    const asStack = new RegExp(`\\bstack"?: *["']?${name}(?![\\w.-])`);
    const isStack = stacks.includes(name) || texts.some((text) => asStack.test(text ?? ''));
    if (!isStack && (await existingText(cwd, `${name}.yaml`)) === null) return name;
  }
  const detail = `The pipeline's resources need a stack and a playbook, and ${NAMES.join(' and ')} are both in use.`;
  throw failure('USAGE', detail, 'rename one of them');
}

/** The name of the written bootstrap, which must grant the derived access. Throws DiagnosticError. */
export async function requireBootstrap(cwd: string): Promise<string> {
  const name = await writtenBootstrap(cwd);
  if (name === null)
    throw failure(
      'USAGE',
      "--access is for a pipeline, and this folder has no bootstrap.yaml of init's.",
      "run it at the repository's root, or add --ci github or --ci gitlab",
    );
  if ((await existingText(cwd, `${name}.yaml`))?.includes(ACCESS_FILE)) return name;
  throw failure(
    'USAGE',
    `${name}.yaml does not read ${ACCESS_FILE}, so it would grant none of the derived roles. Nothing was changed.`,
    "move it and the pipeline's files away, run infra init --ci again, and bring your own changes back",
  );
}
