import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { packageRoot } from '../../library/system/package-root.ts';
import { shellQuote } from '../../views/shell.ts';
import type { Answers } from './answers.ts';
import { GITLAB_FILE, githubPipeline, gitlabPipeline } from './pipelines.ts';

export interface Scaffold {
  /** The text of each file, by its path. */
  readonly files: Readonly<Record<string, string>>;
  readonly nextSteps: readonly string[];
}

/** The state of the folder before `init` writes to it. */
interface Existing {
  /** The playbooks of its infra.yaml, which take the example's place. */
  readonly playbooks: readonly string[];
  /** Its infra.yaml names no stack, or another one than the answers. */
  readonly hasOtherStack: boolean;
  readonly eventlog: string;
}

const STARTER = 'playbook.yaml';
const BOOTSTRAP = 'bootstrap.yaml';

export async function scaffoldOf(cwd: string, answers: Answers, existing: Existing): Promise<Scaffold> {
  const own = existing.playbooks.filter((path) => path !== BOOTSTRAP);
  const playbooks = own.length === 0 ? [STARTER] : own;
  const basics = {
    ...(playbooks.includes(STARTER) && { [STARTER]: 'src/cli/init/templates/playbook.yaml' }),
    'infra.yaml': 'src/cli/init/templates/config.yaml',
  };
  const stackValue = isPlainText(answers.stack) ? answers.stack : `"${answers.stack}"`;
  const setStack = existing.hasOtherStack
    ? [`Set stack: ${stackValue} in infra.yaml, unless the playbooks name it in defaults.stack.`]
    : [];
  if (answers.ci === 'none') {
    const steps = await fill({ projectSteps: 'src/cli/init/templates/project-steps.yaml' }, answers);
    return {
      files: await fill(basics, { ...answers, ...steps, stackValue, bucket: 'BUCKET' }),
      nextSteps: [...setStack, tryOut(playbooks)],
    };
  }

  playbooks.forEach(requirePlainPath);
  const { files, trust, settings, variable } =
    answers.ci === 'github' ? githubPipeline(answers) : gitlabPipeline(answers, await hasOtherGitlabJobs(cwd));
  const bucket = `${answers.project}-infra-${answers.repositoryId}`;
  const billingAccount = answers.billingAccount || 'null';
  const projectSteps = `  # ${BOOTSTRAP} declares the project and its APIs. Apply it first, also on the emulator.\n  # Use the module infra/project only for other projects.`;
  const handOver = `If your playbooks declare the project ${answers.project} or its APIs, as infra/project does, remove those steps, and apply ${BOOTSTRAP} with --take-over ${answers.stack}. Or delete the new files, and give the pipeline a --project of its own.`;
  const values = {
    ...answers,
    ...trust,
    stackValue,
    bucket,
    billingAccount,
    projectSteps,
    playbooks: playbooks.join(' '),
  };
  return {
    files: await fill({ ...basics, [BOOTSTRAP]: 'src/cli/init/templates/bootstrap.yaml', ...files }, values),
    nextSteps: [
      ...setStack,
      ...(own.length === 0 ? [] : [handOver]),
      tryOut([BOOTSTRAP, ...playbooks]),
      ...settings,
      `As an administrator: infra apply ${BOOTSTRAP}`,
      `Share the log: infra log copy ${shellQuote(existing.eventlog)} gs://${bucket}/infra`,
      `Set in infra.yaml: eventlog: gs://${bucket}/infra`,
      `Set ${variable} to the result of: infra output ${BOOTSTRAP} project_number`,
      `Run npm pack in a clone of infra, and put the tarball at ${answers.source}`,
      ...(answers.source.startsWith('./')
        ? [`A .gitignore often hides it, so: git add --force ${answers.source}`]
        : []),
      'Commit the files on a branch, and ask for a review. docs/ci.md of infra explains each step.',
    ],
  };
}

/** Whether YAML reads the word as text without quotes. */
function isPlainText(word: string): boolean {
  return /^(?!(true|false|null)$)[a-z]/i.test(word);
}

function tryOut(playbooks: readonly string[]): string {
  return `Try it without an account: infra plan ${playbooks.join(' ')} --emulator`;
}

function requirePlainPath(path: string): void {
  if (/^[\w.][\w./-]*$/.test(path)) return;
  const detail = `The playbook "${path}" can't be named in the pipeline's command lines.`;
  throw failure('USAGE', detail, 'rename it with letters, digits, dots and hyphens');
}

async function hasOtherGitlabJobs(cwd: string): Promise<boolean> {
  const text = await readFile(join(cwd, GITLAB_FILE), 'utf8').catch(() => null);
  return text !== null && !text.includes('infra ci ');
}

type Texts = Readonly<Record<string, string>>;

/** A template writes a value as `__name__`, because playbooks and pipelines have their own use for braces. */
async function fill(templates: Texts, values: Texts): Promise<Texts> {
  const files: Record<string, string> = {};
  for (const [path, template] of Object.entries(templates)) {
    const text = await readFile(join(packageRoot(), template), 'utf8');
    files[path] = text.replace(/__([a-zA-Z]+)__/g, (written, name: string) => values[name] ?? written);
  }
  return files;
}
