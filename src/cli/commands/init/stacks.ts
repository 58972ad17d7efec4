// The stacks that `init` writes, and the pipeline's matrix of them.
import { orderOfStacks, type StackSettings } from '../../../playbook/config/stacks.ts';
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

/** With a parent, the example playbook makes a project for each stack. Without one, or with a pipeline, they share one. */
export function lastingStacks(answers: Answers): readonly NewStack[] {
  const sharesProject = answers.parent === '' || answers.ci !== 'none';
  return ['dev', answers.stack === 'dev' ? 'prod' : answers.stack].map((key) => ({
    key,
    file: `envs/${key}.yaml`,
    project: key === answers.stack || sharesProject ? answers.project : projectFor(key, answers),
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

/** One line of the matrix: a job with its own comment, digest and issue. */
interface MatrixLine {
  readonly name: string;
  readonly stacks: readonly string[];
}

/** The stacks that `needs` joins, directly or through others, share a line. It is named after the first of them. */
export function matrixLines(names: readonly string[], settings: ReadonlyMap<string, StackSettings>): MatrixLine[] {
  const groups = new Map(names.map((name) => [name, [name]]));
  for (const name of names)
    for (const needed of settings.get(name)?.needs.values() ?? []) {
      const joined = [...new Set([...(groups.get(name) ?? []), ...(groups.get(needed) ?? [])])];
      for (const member of joined) groups.set(member, joined);
    }
  const order = orderOfStacks(settings);
  return [...new Set(groups.values())].map((group) => {
    const stacks = group.toSorted((a, b) => order.indexOf(a) - order.indexOf(b));
    let name = stacks[0] ?? '';
    while (stacks.length > 1 && names.includes(name)) name += '-group';
    return { name, stacks };
  });
}

/** A job names its stack, and infra.yaml has the rest. Without `stacks` there, the job names the playbooks. */
export function matrixValues(matrix: readonly MatrixLine[], playbooks: readonly string[] | null) {
  const hasGroups = matrix.some(({ stacks }) => stacks.length > 1);
  const lines = (indent: number, spell: (key: string) => string) =>
    matrix
      .map(({ name, stacks }) => [
        `${spell('stack')}: "${name}"`,
        ...(playbooks ? [`${spell('playbooks')}: ${playbooks.join(' ')}`] : []),
        ...(hasGroups
          ? [`${spell('select')}: "${stacks.length > 1 ? '--stacks' : '--stack'} ${stacks.join(',')}"`]
          : []),
      ])
      .map((entries) => `- { ${entries.join(', ')} }`)
      .join(`\n${' '.repeat(indent)}`);
  const [githubStack, gitlabStack] = hasGroups
    ? [githubValue('select'), '$SELECT']
    : [`--stack ${githubValue('stack')}`, '--stack "$STACK"'];
  const newStack = hasGroups
    ? 'Stacks that need each other share a line. A new stack of infra.yaml goes into their --stacks, or gets a line of its own.'
    : 'A new stack of infra.yaml needs its line too.';
  return {
    githubMatrix: lines(10, (key) => key),
    gitlabMatrix: lines(6, (key) => key.toUpperCase()),
    githubToPlan: playbooks ? githubValue('playbooks') : githubStack,
    gitlabToPlan: playbooks ? '$PLAYBOOKS' : gitlabStack,
    githubToCheck: playbooks ? `${githubValue('playbooks')} ${githubStack}` : githubStack,
    gitlabToCheck: playbooks ? `$PLAYBOOKS ${gitlabStack}` : gitlabStack,
    matrixNote: playbooks ? "A further stack's playbooks must name it in defaults.stack." : newStack,
  };
}

function githubValue(key: string): string {
  return `\${{ matrix.${key} }}`;
}
