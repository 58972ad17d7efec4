// Brings the file of the pipeline's access up to date with the playbooks. It only adds: a prune still needs the old access.
import { lstat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod/mini';
import { CLOUD_NAMES } from '../../../core/cloud-names.ts';
import { failure, messageOf, throwErrors } from '../../../core/diagnostics.ts';
import {
  type AccessEntry,
  type BootstrapValues,
  type DerivedAccess,
  PREVIEWER,
} from '../../../core/documents/pipeline-access.ts';
import { SILENT_LISTENER } from '../../../library/caller.ts';
import { callMethod } from '../../../library/methods.ts';
import { replaceFile } from '../../../library/system/output-files.ts';
import { pipelineParts } from '../../../library/wiring/catalogues.ts';
import { configuredPaths, readConfiguration } from '../../../library/workspace/configuration.ts';
import { ACCESS_FILE, entriesIn, readAccessFile, valuesIn } from '../../../playbook/config/pipeline-access.ts';
import { entryOfStack, pipelineStacks } from '../../../playbook/config/stacks.ts';
import { readTextFile } from '../../../playbook/files/playbook-files.ts';
import type { Invocation } from '../../command.ts';
import { editedFile, type ListedRole, newFile } from './access-file.ts';
import { applierOf } from './apply-jobs.ts';
import { jobGroups } from './job-groups.ts';

type Request = Pick<Invocation, 'host' | 'flags'>;

export interface AccessUpdate extends Omit<DerivedAccess, 'entries'> {
  readonly bootstrapFile: string;
  readonly added: readonly AccessEntry[];
  readonly unneeded: readonly AccessEntry[];
  readonly listedRoles: readonly ListedRole[];
  /** The environment variables that each job needs. */
  readonly usedEnv: readonly string[];
  /** Those that only an apply job needs. */
  readonly applyOnlyEnv: readonly string[];
  readonly text: string;
  readonly isWritten: boolean;
  /** There was no such file, so `added` is all that it has. */
  readonly isNew: boolean;
}

/** It stands for every preview. */
const PREVIEW_STACK = 'pr-1';

/** Throws DiagnosticError. Without `--access`, a playbook that does not load is only a warning. */
export async function updateAccess(request: Request, name: string): Promise<AccessUpdate> {
  const { host, flags } = request;
  const path = join(host.cwd, ACCESS_FILE);
  if ((await lstat(path).catch(() => null))?.isFile() === false)
    throw failure('USAGE', `${ACCESS_FILE} is a folder or a symbolic link.`, 'move it away');
  const before = await readAccessFile(host.cwd);
  const { cloud, identities, ...bootstrap } = await readBootstrap(host.cwd, `${name}.yaml`);
  const selection = await selectJobs(request, name, bootstrap);
  // Nothing needs cleaning up, so a signal may just end the process.
  const { signal } = new AbortController();
  const listenForInterrupts = () => ({ stop: signal, abort: signal, received: () => null, dispose() {} });
  const derived = await callMethod(
    'init',
    { ...selection, cloud, bootstrap },
    { host, listener: SILENT_LISTENER, listenForInterrupts },
  );
  if (flags.access) throwErrors(derived.errors);
  const present = before?.entries ?? [];
  const added = without(derived.entries, present);
  const unneeded = derived.isComplete ? without(present, derived.entries) : [];
  const { text, isChanged, listedRoles } = editedFile(before?.text ?? newFile(cloud), { present, added, unneeded });
  const isNew = before === null;
  const isWritten = isNew || added.length > 0 || (derived.isComplete && isChanged);
  try {
    if (isWritten) await (isNew ? writeFile : replaceFile)(path, text);
  } catch (error) {
    throw failure('OUTPUT_WRITE', `${ACCESS_FILE} can't be written: ${messageOf(error)}.`);
  }
  const unknown = selection.jobs
    .filter(({ applier }) => applier !== PREVIEWER && !identities.includes(applier))
    .map(
      (job) =>
        `${bootstrap.file} has no identity ${job.applier}, so nobody can apply ${job.name}. Generate the pipeline again.`,
    );
  const warnings = [...unknown, ...derived.warnings];
  const { proposals, usedEnv, applyOnlyEnv } = derived;
  return {
    bootstrapFile: bootstrap.file,
    added,
    unneeded,
    listedRoles,
    proposals,
    warnings,
    usedEnv,
    applyOnlyEnv,
    text,
    isWritten,
    isNew,
  };
}

/** The bootstrap's cloud, and the id of the pipeline's own project or folder. */
function homeOf(file: string, text: string) {
  const clouds = CLOUD_NAMES.flatMap((name) => pipelineParts(name).pipelineAccess ?? []);
  const id = z.optional(z.string().check(z.regex(/^[a-z][a-z\d.:-]+$/, "a project's or a folder's id")));
  for (const cloud of clouds) {
    const home = valuesIn(file, text, z.object({ workload: z.object({ [cloud.homeKey]: id }) }))?.workload[
      cloud.homeKey
    ];
    if (home !== undefined) return { cloud, project: home };
  }
  const keys = clouds.map(({ homeKey }) => homeKey).join(' or ');
  throw failure('CONFIG_INVALID', `The workload of ${file} has no ${keys}.`, 'restore the key that init has written');
}

async function readBootstrap(cwd: string, file: string) {
  const { text } = await readTextFile(join(cwd, file), file);
  const project = z.string().check(z.regex(/^[a-z][a-z\d.:-]+$/, "a project's id"));
  const number = z.coerce.string().check(z.regex(/^(organizations\/)?\d+$/, 'a number'));
  const workload = z.object({
    bucket: z.nullish(z.string()),
    repository_id: number,
    organization: z.nullish(number),
    existing_projects: z.nullish(z.array(project)),
    additions: z.nullish(z.record(z.string(), z.record(z.string(), z.array(z.string())))),
    identities: z.record(z.string(), z.unknown()),
    preview: z.optional(z.object({ project })),
  });
  const values = valuesIn(file, text, z.object({ workload }))?.workload;
  if (values === undefined) throw failure('CONFIG_INVALID', `${file} has no workload.`);
  return {
    file,
    ...homeOf(file, text),
    logBucket: values.bucket ?? null,
    repositoryId: values.repository_id,
    organization: values.organization ?? null,
    previewProject: values.preview?.project ?? null,
    existingProjects: values.existing_projects ?? [],
    additions: entriesIn(values.additions).map(({ keys: [place = '', identity = ''], value }) => ({
      place,
      identity,
      role: value,
    })),
    identities: Object.keys(values.identities),
  };
}

/** The pipeline's jobs that write. Without `stacks` in infra.yaml, its one job names the playbooks. */
async function selectJobs(request: Request, name: string, { file, repositoryId, previewProject }: BootstrapValues) {
  const config = await readConfiguration({ ...request, flags: { ...request.flags, stack: null } });
  const settings = config.project?.stacks ?? new Map();
  const named = pipelineStacks(settings, name);
  const lasting = jobGroups(named.length > 0 ? named : [config.stack ?? 'default'], settings).map((group) => ({
    name: group.name,
    applier: applierOf(group, repositoryId).identity,
    stacks: named.length > 0 ? group.stacks : [],
  }));
  const hasPreviews = previewProject !== null && entryOfStack(settings, PREVIEW_STACK) !== null;
  const previews = hasPreviews ? [{ name: 'pr-*', applier: PREVIEWER, stacks: [PREVIEW_STACK] }] : [];
  const listed =
    named.length > 0 ? [] : (await configuredPaths(request.host.cwd, config)).filter((path) => path !== file);
  return { jobs: [...lasting, ...previews], playbooks: named.length + listed.length > 0 ? listed : ['playbook.yaml'] };
}

function without(entries: readonly AccessEntry[], others: readonly AccessEntry[]): readonly AccessEntry[] {
  const idOf = ({ keys, value }: AccessEntry) => JSON.stringify([keys, value]);
  const known = new Set(others.map(idOf));
  return entries.filter((entry) => !known.has(idOf(entry)));
}
