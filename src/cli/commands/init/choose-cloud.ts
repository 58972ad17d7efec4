// Chooses the cloud that `init` writes for, and refuses what it can't write for that cloud.
import { readdir } from 'node:fs/promises';
import { CLOUD_NAMES, type CloudName, VOCABULARIES } from '../../../core/cloud-names.ts';
import { advice, finished } from '../../../core/command-hints.ts';
import { failure } from '../../../core/diagnostics.ts';
import type { Flags } from '../../../library/flags.ts';
import { pipelineParts } from '../../../library/wiring/catalogues.ts';
import { existingText, writtenBootstrap } from './bootstrap-name.ts';

/** A playbook may not load yet, so its text decides. */
const TELLING_LINES: Readonly<Record<CloudName, RegExp>> = {
  google: /^[^#\n]*(\baction["']?:\s*["']?google\.|\bgcp_adc\b)/m,
  yandex: /^[^#\n]*(\b(action|provider)["']?:\s*["']?yandex\b|\binfra\/yandex-|\byc_profile\b)/m,
};
const WORKFLOW_KEY = /\bworkflow["']?:/;
const FOLDER_ID = /^b1g[a-z0-9]{17}$/;

type PlaybookByCloud = Partial<Record<CloudName, string>>;

/** Each cloud's first playbook among those of infra.yaml, or without any, among the folder's files. */
export async function playbookByCloud(cwd: string, listed: readonly string[]): Promise<PlaybookByCloud> {
  const paths = listed.length > 0 ? listed : (await readdir(cwd)).filter((name) => /\.ya?ml$/.test(name)).sort();
  const bootstrap = await writtenBootstrap(cwd);
  const found: PlaybookByCloud = {};
  for (const path of bootstrap === null ? paths : [...paths, `${bootstrap}.yaml`]) {
    const text = (await existingText(cwd, path)) ?? '';
    if (!WORKFLOW_KEY.test(text)) continue;
    for (const cloud of CLOUD_NAMES) if (TELLING_LINES[cloud].test(text)) found[cloud] ??= path;
  }
  return found;
}

export function chooseCloud({ provider, folderId, project }: Flags, playbooks: PlaybookByCloud): CloudName {
  return provider ?? (folderId !== null || (project === null && playbooks.yandex) ? 'yandex' : 'google');
}

/** The value of `--ci`; null if a terminal may be asked. Throws DiagnosticError for a pipeline that could not work. */
export function choosePipeline(
  { ci, previews, changedOnly }: Flags,
  cloud: CloudName,
  playbooks: PlaybookByCloud,
): string | null {
  const { title } = VOCABULARIES[cloud];
  const { refusals } = pipelineParts(cloud).pipelineJobs;
  if (ci === 'gitlab' && refusals.gitlab)
    throw failure(
      'USAGE',
      `init writes no GitLab pipeline for ${title}. ${refusals.gitlab}`,
      'give --ci github, or leave --ci out',
    );
  if (previews && refusals.previews)
    throw failure('USAGE', `init writes no previews for ${title}. ${refusals.previews}`, 'leave --previews out');
  const other = CLOUD_NAMES.find((name) => name !== cloud && playbooks[name]);
  if (other === undefined) return ci;
  if (!previews && !changedOnly && (ci ?? 'none') === 'none') return 'none';
  const detail = `This pipeline would sign in to ${title} only, and ${playbooks[other]} is a playbook for ${VOCABULARIES[other].title}.`;
  const hint = playbooks[cloud]
    ? "keep each cloud's playbooks in a repository of their own"
    : `give --provider ${other}`;
  throw failure('USAGE', detail, hint);
}

/** Throws DiagnosticError. A folder's id fits the rule for Google's project ids. */
export function refuseFolderAsProject(project: string, { provider }: Flags): void {
  if (provider === 'google' || !FOLDER_ID.test(project)) return;
  const detail = `${project} looks like the id of a Yandex Cloud folder, not of a Google Cloud project.`;
  const command = finished(`infra init --provider yandex --folder-id ${project}`);
  throw failure('USAGE', detail, advice`\`${command}\`, or add --provider google if it is a project`);
}
