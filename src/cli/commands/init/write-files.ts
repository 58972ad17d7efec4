import { lstat, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { advice, finished, type Hint } from '../../../core/command-hints.ts';
import { failure, messageOf } from '../../../core/diagnostics.ts';
import { lazily } from '../../../core/values/value.ts';
import { flagWords } from '../../../library/flags.ts';
import { packageRoot } from '../../../library/system/package-root.ts';
import type { System } from '../../../library/system/system.ts';
import { type Configuration, configuredPaths, readConfiguration } from '../../../library/workspace/configuration.ts';
import { lacksBranch } from '../../../library/workspace/git-branch.ts';
import { eventlogSource } from '../../../library/workspace/workspace.ts';
import { ACCESS_FILE } from '../../../playbook/config/pipeline-access.ts';
import type { Invocation } from '../../command.ts';
import { playbookSchemaText } from '../schema/playbook.ts';
import { type AccessUpdate, updateAccess } from './access.ts';
import {
  ANSWER_KEYS,
  type Answers,
  type Ask,
  addPipelineHint,
  answerWarnings,
  collectAnswers,
  type Placeholder,
  vendoredPath,
} from './answers.ts';
import { bootstrapName, requireBootstrap, USUAL_BOOTSTRAP } from './bootstrap-name.ts';
import { chooseCloud, choosePipeline, playbookByCloud, refuseFolderAsProject } from './choose-cloud.ts';
import { ignoredAnswerWarnings } from './ignored-answers.ts';
import { ownTarball } from './own-tarball.ts';
import { scaffoldOf } from './scaffold.ts';
import { DEV } from './stacks.ts';

export interface Initialised {
  readonly written: readonly string[];
  /** The files that were there already. */
  readonly kept: readonly string[];
  /** The made-up values, each with the written files that have it. */
  readonly placeholders: readonly (Placeholder & { readonly paths: readonly string[] })[];
  readonly warnings: readonly string[];
  readonly access: AccessUpdate | null;
  readonly nextSteps: readonly Hint[];
  /** The new pipeline plans several stacks of one environment for every change. */
  readonly sharesPlans?: boolean;
  /** Says what must differ between new stacks that share a project or folder. */
  readonly sharedPlace?: string | null;
}

const DEFAULT_LOG = '.infra/eventlog.jsonl';
const schemaText = lazily(() => playbookSchemaText());
const tarball = lazily(() => ownTarball(packageRoot()));

/** `init --access`. Throws DiagnosticError. */
export async function initAccess({ host, flags }: Pick<Invocation, 'host' | 'flags'>): Promise<Initialised> {
  const [idle] = flagWords(flags, ...ANSWER_KEYS, 'provider', 'previews', 'changedOnly');
  if (idle !== undefined)
    throw failure('USAGE', `--access takes its values from the bootstrap, not from ${idle}.`, `leave ${idle} out`);
  const bootstrap = await requireBootstrap(host.cwd);
  const access = await updateAccess({ host, flags }, bootstrap);
  const nextSteps = [
    advice`Have an administrator read and apply it: ${finished(`infra apply ${bootstrap}.yaml`)}`,
    `Commit ${ACCESS_FILE}. New roles take some minutes to work.`,
  ];
  return access.isWritten
    ? { written: [ACCESS_FILE], kept: [], placeholders: [], warnings: [], access, nextSteps }
    : { written: [], kept: [ACCESS_FILE], placeholders: [], warnings: [], access, nextSteps: [] };
}

/** Changes no file but that of the pipeline's access. Null if the person gave up, and nothing was written. */
export async function init(request: Pick<Invocation, 'host' | 'flags'>, ask: Ask): Promise<Initialised | null> {
  const { host, flags } = request;
  const config = (await exists(join(host.cwd, 'infra.yaml'))) ? await readConfiguration(request) : null;
  const playbooks = config === null ? [] : await configuredPaths(host.cwd, config);
  const stack = flags.stack ?? (config && mainStack(config));
  const collected = await checkedAnswers({ host, flags: { ...flags, stack } }, playbooks, ask);
  if (collected === null) return null;
  const { answers, cloud } = collected;
  const stacks = config?.project?.stacks ?? null;
  const names = [answers.stack, ...(stacks?.keys() ?? [])];
  const bootstrap = answers.ci === 'none' ? USUAL_BOOTSTRAP : await bootstrapName(host.cwd, names, playbooks);
  const {
    files: scaffold,
    answered,
    nextSteps,
    sharedPipeline,
    sharedPlace,
  } = await scaffoldOf({
    cwd: host.cwd,
    cloud,
    answers,
    defaultStack: flags.stack ?? DEV,
    hasPreviews: flags.previews,
    isChangedOnly: flags.changedOnly,
    bootstrap,
    existing: {
      stacks,
      playbooks,
      hasOtherStack: config !== null && config.stack !== answers.stack,
      sharesResources: config?.project?.exclusive === false,
      eventlog: presentLog(host, config),
    },
  });
  const vendored = vendoredPath(answers);
  const files = { ...scaffold, 'infra.schema.json': schemaText, ...(vendored !== null && { [vendored]: tarball }) };
  const created = await writeMissing(host.cwd, files);
  const access = answers.ci === 'none' ? null : await updateAccess(request, bootstrap);
  const written = access?.isWritten ? [...created, ACCESS_FILE] : created;
  const filled: Readonly<Record<string, string | undefined>> = { ...scaffold, [ACCESS_FILE]: access?.text };
  const kept = Object.keys(files).filter((path) => !written.includes(path));
  const withBranch = written.filter((path) => namesBranch(filled[path] ?? '', answers.branch));
  const placeholders = collected.placeholders
    .map((one) => ({ ...one, paths: written.filter((path) => filled[path]?.includes(one.text)) }))
    .filter(({ paths }) => paths.length > 0);
  return {
    written,
    kept,
    placeholders,
    warnings: [
      ...(await ignoredAnswerWarnings(host.cwd, flags, answers, { files: scaffold, answered })),
      ...answerWarnings(answers),
      ...(await branchWarnings(host.cwd, answers.branch, withBranch)),
      ...(created.length > 0 && access !== null ? variableWarnings(access, answers) : []),
    ],
    access: written.length > 0 || flags.access ? access : null,
    nextSteps,
    sharesPlans: sharedPipeline !== null && created.includes(sharedPipeline),
    sharedPlace,
  };
}

/** A new pipeline's jobs have no config.yaml, so their templates read no environment variable. */
function variableWarnings({ usedEnv, applyOnlyEnv }: AccessUpdate, { ci }: Answers): readonly string[] {
  const page = ci === 'gitlab' ? 'docs/guides/gitlab.md' : 'docs/ci.md';
  const warning = (names: readonly string[], whoNeeds: string) =>
    names.length === 0
      ? []
      : `The playbooks read ${names.map((name) => `env.${name}`).join(', ')}${whoNeeds} each variable, and a config.yaml that lists it under expose_env, or under public_env if it is no secret: ${page} of infra shows how.`;
  return [
    warning(usedEnv, ". The pipeline's jobs need"),
    warning(applyOnlyEnv, ' just to add secret versions. Only the apply job needs'),
  ].flat();
}

function namesBranch(text: string, branch: string): boolean {
  return branch !== '' && (text.includes(`"${branch}"`) || text.includes(`refs/heads/${branch}`));
}

/** `paths` are the new files that name the branch. */
async function branchWarnings(cwd: string, branch: string, paths: readonly string[]): Promise<readonly string[]> {
  if (paths.length === 0 || !(await lacksBranch(cwd, branch))) return [];
  return [
    `This repository has no branch ${branch}, from which the pipeline applies. Create it, or delete ${paths.join(', ')} and run this command again with --branch.`,
  ];
}

/** Null if the person gave up. Throws DiagnosticError for answers that don't fit each other or the folder. */
async function checkedAnswers(
  { host, flags }: Pick<Invocation, 'host' | 'flags'>,
  playbooks: readonly string[],
  ask: Ask,
) {
  const found = await playbookByCloud(host.cwd, playbooks);
  const cloud = chooseCloud(flags, found);
  const ci = choosePipeline(flags, cloud, found);
  const collected = await collectAnswers({ ...flags, ci }, cloud, ask);
  if (collected === null) return null;
  refuseFolderAsProject(collected.answers.project, flags);
  const [forPipeline] = flagWords(flags, 'previews', 'changedOnly');
  if (collected.answers.ci !== 'none') await requireRepositoryRoot(host.cwd);
  else if (forPipeline !== undefined)
    throw failure('USAGE', `${forPipeline} is for a pipeline.`, addPipelineHint(cloud));
  return { ...collected, cloud };
}

/** `init` makes dev the default stack, and puts the main stack in the environment after it. */
function mainStack({ stack, project }: Configuration): string | null {
  if (stack !== DEV) return stack;
  const [later] = [...(project?.stacks ?? [])].findLast(([, { earlier }]) => earlier.includes(DEV)) ?? [];
  return later ?? stack;
}

/** The log that the bootstrap's apply will write, without a password. */
function presentLog({ cwd, env }: System, config: Configuration | null): string {
  const source = eventlogSource(env['INFRA_EVENTLOG'] || config?.eventlog || DEFAULT_LOG, cwd, false);
  if (source.kind === 'shared') return source.url;
  return source.kind === 'file' ? relative(cwd, source.path) : DEFAULT_LOG;
}

async function requireRepositoryRoot(cwd: string): Promise<void> {
  let folder = cwd;
  while (!(await exists(join(folder, '.git')))) {
    if (folder === dirname(folder)) return;
    folder = dirname(folder);
  }
  if (folder === cwd) return;
  const detail = `GitHub and GitLab find a pipeline only at the repository's root, which is ${folder}.`;
  throw failure('USAGE', detail, 'run the command there, or run git init here first');
}

/** A file's text, or the way to make a content that takes time. */
type Content = string | (() => Promise<string | Buffer>);

/** Returns the paths that it wrote. It writes none before it has the contents of all. */
async function writeMissing(cwd: string, files: Readonly<Record<string, Content>>): Promise<readonly string[]> {
  const missing = new Map<string, string | Buffer>();
  for (const [path, content] of Object.entries(files)) {
    await requireRealFolders(cwd, path);
    if (!(await exists(join(cwd, path)))) missing.set(path, typeof content === 'string' ? content : await content());
  }
  for (const [path, content] of missing) {
    const fullPath = join(cwd, path);
    try {
      await mkdir(dirname(fullPath), { recursive: true });
      await writeFile(fullPath, content, { flag: 'wx' });
    } catch (error) {
      throw failure('OUTPUT_WRITE', `${path} can't be written: ${messageOf(error)}.`);
    }
  }
  return [...missing.keys()];
}

/** A symbolic link could lead out of the repository. */
async function requireRealFolders(cwd: string, path: string): Promise<void> {
  for (let folder = dirname(path); folder !== '.'; folder = dirname(folder)) {
    const stats = await lstat(join(cwd, folder)).catch(() => null);
    if (stats?.isDirectory() === false)
      throw failure('USAGE', `${path} can't be written: ${folder} is a file or a symbolic link.`, 'move it away');
  }
}

async function exists(path: string): Promise<boolean> {
  return (await lstat(path).catch(() => null)) !== null;
}
