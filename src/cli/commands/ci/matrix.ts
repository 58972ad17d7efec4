// A forge reads a pipeline's jobs before any of them runs, so the jobs hold that file to the stacks of infra.yaml.
// The file is read as text, because a line that is commented out counts too.
import { resolve } from 'node:path';
import { type Diagnostic, diagnostic, shortList, throwErrors } from '../../../core/diagnostics.ts';
import { closureOf } from '../../../core/graph.ts';
import { readConfiguration } from '../../../library/workspace/configuration.ts';
import { pipelineStacks, type StackSettings } from '../../../playbook/config/stacks.ts';
import { readTextFile } from '../../../playbook/files/playbook-files.ts';
import { USUAL_BOOTSTRAP, writtenBootstrap } from '../init/bootstrap-name.ts';
import { awaitedStacks } from '../init/job-groups.ts';
import type { JobRequest } from './job-flags.ts';

/** Each is a key, and the lines below it. */
const MATRIX = /^( *)matrix:.*(?:\r?\n(?:\1[ -].*| *#.*| *$))*/gm;
const APPLY_JOB = /^( *)((?:infra-)?apply[\w-]*):.*(?:\r?\n(?:\1 .*| *#.*| *$))*/gm;
const NEEDS = /^( *)needs:(.*(?:\r?\n\1[ -].*)*)/m;

const ENV_FLAG = /--env[ =]([\w.,-]+)/g;
const STACK_FLAG = /--stacks?[ =][\w.,-]+|--all\b/g;
const COMMENT = /#.*/g;
const INIT_AGAIN =
  "move the pipeline's files and its bootstrap away, and run infra init --ci again, with the same flags";

interface Pipeline {
  readonly file: string;
  readonly text: string;
  /** The stacks that it must plan and apply. */
  readonly stacks: readonly string[];
  /** As the jobs see them, under `--rules-from`. */
  readonly settings: ReadonlyMap<string, StackSettings>;
}

/** Throws DiagnosticError if the file of INFRA_PIPELINE leaves a stack out, or applies an environment too early. */
export async function requireStacksInMatrix(job: JobRequest): Promise<void> {
  const { cwd, env } = job.host;
  const file = env['INFRA_PIPELINE'];
  if (!file) return;
  const { project } = await readConfiguration(job);
  const stacks = pipelineStacks(project?.stacks ?? new Map(), (await writtenBootstrap(cwd)) ?? USUAL_BOOTSTRAP);
  if (stacks.length === 0) return;
  const { text } = await readTextFile(resolve(cwd, file), `${file} of INFRA_PIPELINE`);
  const hasEnvironments = project?.environments.size !== 0 && text.search(ENV_FLAG) !== -1;
  const rulesFrom = hasEnvironments ? job.command.flags.rulesFrom : null;
  const ruled =
    rulesFrom === null ? project : (await readConfiguration({ ...job, flags: { ...job.flags, rulesFrom } })).project;
  const pipeline = { file, text, stacks, settings: ruled?.stacks ?? new Map() };
  // With environments, the apply jobs divide the stacks among them.
  const applying = hasEnvironments ? [...text.matchAll(APPLY_JOB)] : [];
  const isInApplyJob = (at: number) => applying.some(({ 0: job, index }) => at >= index && at < index + job.length);
  const matrices = [...text.matchAll(MATRIX)].filter(({ index }) => !isInApplyJob(index));
  const gaps = matrices.flatMap((matrix) => gapInMatrix(pipeline, matrix));
  throwErrors(gaps.length > 0 ? gaps : problemsOfApplyJobs(pipeline, applying, matrices));
}

/** The stacks that the text names, or selects by `--env` or `--all`. */
function stacksIn({ stacks, settings }: Pipeline, text: string): readonly string[] {
  const environments = [...text.matchAll(ENV_FLAG)].flatMap(([, names = '']) => names.split(','));
  // The name of an environment's line is no stack's.
  const words = new Set(
    text.replace(/^.*--env[ =].*$/gm, (line) => line.match(STACK_FLAG)?.join(' ') ?? '').match(/[\w.-]+/g),
  );
  return stacks.filter(
    (stack) => words.has('--all') || words.has(stack) || environments.includes(settings.get(stack)?.environment ?? ''),
  );
}

function invalidAt({ file, text }: Pipeline, index: number, detail: string, hint: string): Diagnostic {
  const source = { file, line: text.slice(0, index).split('\n').length, column: 1 };
  return diagnostic('CONFIG_INVALID', detail, { hint, source });
}

function gapInMatrix(pipeline: Pipeline, { 0: matrix, index }: RegExpExecArray): readonly Diagnostic[] {
  const [, key] = /\b(stack)"?:/i.exec(matrix) ?? [];
  const listed = stacksIn(pipeline, matrix);
  const missing = pipeline.stacks.filter((stack) => !listed.includes(stack));
  const [first] = missing;
  if (key === undefined || first === undefined) return [];
  const detail = `This matrix lacks ${shortList(missing)} of infra.yaml's stacks, so its job leaves that out.`;
  const byHand = 'For a stack that you apply by hand, add it as a comment.';
  const [, select] = /\b(select)"?:/i.exec(matrix) ?? [];
  const environment = pipeline.settings.get(first)?.environment;
  if (environment && matrix.search(ENV_FLAG) !== -1)
    return [
      invalidAt(
        pipeline,
        index,
        detail,
        `To give ${environment} its jobs and its service account, ${INIT_AGAIN}. ${byHand}`,
      ),
    ];
  const line = `the line - { ${key}: "${first}"${select ? `, ${select}: "--stack ${first}"` : ''} }`;
  const joined = select ? ', or add it to the --stacks of the stacks that it needs' : '';
  return [invalidAt(pipeline, index, detail, `Add ${line}${joined}. ${byHand}`)];
}

/** Each planned stack must have an apply job, and that job must wait for the jobs of the stacks that go first. */
function problemsOfApplyJobs(
  pipeline: Pipeline,
  applying: readonly RegExpExecArray[],
  matrices: readonly RegExpExecArray[],
): readonly Diagnostic[] {
  const jobs = applying.map(({ 0: written, 2: name = '', index }) => {
    const text = written.replace(COMMENT, '');
    const selections = [MATRIX, ENV_FLAG, STACK_FLAG].flatMap((pattern) => text.match(pattern) ?? []);
    const needs = NEEDS.exec(text)?.[2]?.match(/[\w.-]+/g) ?? [];
    return { name, index, needs, stacks: stacksIn(pipeline, selections.join('\n')) };
  });
  const [first] = jobs;
  // Such a job takes its stacks from a matrix that it inherits.
  if (first === undefined || jobs.every(({ stacks }) => stacks.length === 0)) return [];
  const planned = matrices.flatMap(([matrix]) => stacksIn(pipeline, matrix.replace(COMMENT, '')));
  const missing = [...new Set(planned)].filter((stack) => !jobs.some(({ stacks }) => stacks.includes(stack)));
  if (missing.length > 0) {
    const detail = `No apply job has ${shortList(missing)} of infra.yaml's stacks, so a merge leaves that out.`;
    return [invalidAt(pipeline, first.index, detail, `Add it to an apply job, or ${INIT_AGAIN}.`)];
  }
  const edges = new Map(jobs.map(({ name, needs }) => [name, needs]));
  return jobs.flatMap(({ name, index, stacks }) => {
    const [earlier, awaited] = [
      closureOf([name], edges),
      stacks.flatMap((one) => awaitedStacks(pipeline.settings, one)),
    ];
    const other = jobs.find((one) => !earlier.has(one.name) && one.stacks.some((stack) => awaited.includes(stack)));
    if (other === undefined) return [];
    const detail = `The job ${name} does not wait for ${other.name}, whose stacks infra.yaml puts first.`;
    return [invalidAt(pipeline, index, detail, `Add ${other.name} to the needs of ${name}.`)];
  });
}
