import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { packageRoot } from '../host/package-root.ts';
import type { Answers } from './answers.ts';
import { GITLAB_FILE, githubPipeline, gitlabPipeline } from './pipelines.ts';

export interface Scaffold {
  /** The text of each file, by its path. */
  readonly files: Readonly<Record<string, string>>;
  readonly nextSteps: readonly string[];
}

const STARTER = 'playbook.yaml';
const BOOTSTRAP = 'bootstrap.yaml';

/** `listed`: the playbooks of an existing infra.yaml, which take the example's place. */
export async function scaffoldOf(cwd: string, answers: Answers, listed: readonly string[]): Promise<Scaffold> {
  const own = listed.filter((path) => path !== BOOTSTRAP);
  const playbooks = own.length === 0 ? [STARTER] : own;
  const basics = {
    ...(playbooks.includes(STARTER) && { [STARTER]: 'src/cli/init/templates/playbook.yaml' }),
    'infra.yaml': 'src/cli/init/templates/config.yaml',
  };
  if (answers.ci === 'none') {
    const steps = await fill({ projectSteps: 'src/cli/init/templates/project-steps.yaml' }, answers);
    return { files: await fill(basics, { ...answers, ...steps, bucket: 'BUCKET' }), nextSteps: [tryOut(playbooks)] };
  }

  playbooks.forEach(requirePlainPath);
  const { files, trust, settings } =
    answers.ci === 'github' ? githubPipeline(answers) : gitlabPipeline(answers, await hasOtherGitlabJobs(cwd));
  const bucket = `${answers.project}-infra-${answers.repositoryId}`;
  const billingAccount = answers.billingAccount || 'null';
  const projectSteps = `  # ${BOOTSTRAP} declares the project and its APIs. Apply it first, also on the emulator.`;
  const handOver = `If your playbooks declare the project or its APIs, remove those steps, and apply ${BOOTSTRAP} with --take-over ${answers.stack}.`;
  const values = { ...answers, ...trust, bucket, billingAccount, projectSteps, playbooks: playbooks.join(' ') };
  return {
    files: await fill({ ...basics, [BOOTSTRAP]: 'src/cli/init/templates/bootstrap.yaml', ...files }, values),
    nextSteps: [
      ...(own.length === 0 ? [] : [handOver]),
      tryOut([BOOTSTRAP, ...playbooks]),
      ...settings,
      `As an administrator: infra apply ${BOOTSTRAP}`,
      `Share the log: infra log copy .infra/eventlog.jsonl gs://${bucket}/infra`,
      `Set in infra.yaml: eventlog: gs://${bucket}/infra`,
      `Set the repository's variable INFRA_PROJECT_NUMBER to the result of: infra output ${BOOTSTRAP} project_number`,
      `Run npm pack in a clone of infra, and put the tarball at ${answers.source}`,
      'Commit the files on a branch, and ask for a review. docs/ci.md of infra explains each step.',
    ],
  };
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
