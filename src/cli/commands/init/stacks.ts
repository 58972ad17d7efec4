// The stacks that `init` writes, and the pipeline's matrix of them.
import type { Answers } from './answers.ts';

export interface NewStack {
  /** Its key under `stacks`. */
  readonly key: string;
  readonly file: string;
  readonly project: string;
  readonly isEphemeral: boolean;
}

const LONGEST_PROJECT_ID = 30;

function projectFor(purpose: string, { project }: Answers): string {
  const id = `${project.slice(0, LONGEST_PROJECT_ID - purpose.length - 1).replace(/-+$/, '')}-${purpose}`;
  return id === project ? `${purpose}-${project.slice(0, -purpose.length - 1)}` : id;
}

export function previewStack(answers: Answers): NewStack {
  return { key: 'pr-*', file: 'envs/preview.yaml', project: projectFor('preview', answers), isEphemeral: true };
}

/** The example playbook makes each stack's project. With a pipeline the bootstrap makes one, which they share. */
export function lastingStacks(answers: Answers): readonly NewStack[] {
  return ['dev', answers.stack === 'dev' ? 'prod' : answers.stack].map((key) => ({
    key,
    file: `envs/${key}.yaml`,
    project: key === answers.stack || answers.ci !== 'none' ? answers.project : projectFor(key, answers),
    isEphemeral: false,
  }));
}

export function stackLine({ key, file, isEphemeral }: NewStack): string {
  return `${yamlText(key)}: { workload: [${file}]${isEphemeral ? ', ephemeral: true' : ''} }`;
}

/** Quotes a name that YAML would read as something else than text. */
export function yamlText(name: string): string {
  return /^(?!(true|false|null)$)[a-z][\w.*-]*$/i.test(name) ? name : `"${name}"`;
}

/** A job names its stack, and infra.yaml has the rest. Without `stacks` there, the job names the playbooks. */
export function matrixValues(stacks: readonly string[], playbooks: readonly string[] | null) {
  const lines = (indent: number, stackKey: string, playbooksKey: string) =>
    stacks
      .map((stack) => `- { ${stackKey}: "${stack}"${playbooks ? `, ${playbooksKey}: ${playbooks.join(' ')}` : ''} }`)
      .join(`\n${' '.repeat(indent)}`);
  const [githubStack, gitlabStack] = [`--stack ${githubValue('stack')}`, '--stack "$STACK"'];
  return {
    githubMatrix: lines(10, 'stack', 'playbooks'),
    gitlabMatrix: lines(6, 'STACK', 'PLAYBOOKS'),
    githubToPlan: playbooks ? githubValue('playbooks') : githubStack,
    gitlabToPlan: playbooks ? '$PLAYBOOKS' : gitlabStack,
    githubToCheck: playbooks ? `${githubValue('playbooks')} ${githubStack}` : githubStack,
    gitlabToCheck: playbooks ? `$PLAYBOOKS ${gitlabStack}` : gitlabStack,
    matrixNote: playbooks
      ? "A further stack's playbooks must name it in defaults.stack."
      : 'A new stack of infra.yaml needs its line too.',
  };
}

function githubValue(key: string): string {
  return `\${{ matrix.${key} }}`;
}
