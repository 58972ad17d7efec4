// A forge reads a pipeline's matrix before any job runs, so the jobs hold it to the stacks of infra.yaml.
import { resolve } from 'node:path';
import { diagnostic, shortList, throwErrors } from '../../../core/diagnostics.ts';
import { type ConfigurationRequest, readConfiguration } from '../../../library/workspace/configuration.ts';
import { pipelineStacks } from '../../../playbook/config/stacks.ts';
import { readTextFile } from '../../../playbook/files/playbook-files.ts';
import { USUAL_BOOTSTRAP, writtenBootstrap } from '../init/bootstrap-name.ts';

/** `matrix:`, and the lines below it. It is read as text, because a line that is commented out counts too. */
const MATRIX = /^( *)matrix:.*(?:\r?\n(?:\1[ -].*| *#.*| *$))*/gm;

/** Throws DiagnosticError if a matrix in the file of INFRA_PIPELINE lacks a stack. */
export async function requireStacksInMatrix(job: ConfigurationRequest): Promise<void> {
  const { cwd, env } = job.host;
  const file = env['INFRA_PIPELINE'];
  if (!file) return;
  const { project } = await readConfiguration(job);
  const stacks = pipelineStacks(project?.stacks ?? new Map(), (await writtenBootstrap(cwd)) ?? USUAL_BOOTSTRAP);
  if (stacks.length === 0) return;
  const { text } = await readTextFile(resolve(cwd, file), `${file} of INFRA_PIPELINE`);
  throwErrors(
    [...text.matchAll(MATRIX)].flatMap(({ 0: matrix, index }) => {
      const [, key] = /\b(stack)"?:/i.exec(matrix) ?? [];
      const words = new Set(matrix.match(/[\w.-]+/g));
      const missing = stacks.filter((stack) => !words.has(stack));
      if (key === undefined || words.has('--all') || missing.length === 0) return [];
      const detail = `This matrix lacks ${shortList(missing)} of infra.yaml's stacks, so its job leaves that out.`;
      const [, select] = /\b(select)"?:/i.exec(matrix) ?? [];
      const line = `the line - { ${key}: "${missing[0]}"${select ? `, ${select}: "--stack ${missing[0]}"` : ''} }`;
      const joined = select ? ', or add it to the --stacks of the stacks that it needs' : '';
      const hint = `Add ${line}${joined}. For a stack that you apply by hand, add it as a comment.`;
      const source = { file, line: text.slice(0, index).split('\n').length, column: 1 };
      return [diagnostic('CONFIG_INVALID', detail, { hint, source })];
    }),
  );
}
