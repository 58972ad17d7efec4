// The files that an approval covers. A job applies a rest of the reviewed plan only from the same ones.

import { dirname, relative, resolve } from 'node:path';
import type { PlannedWork, Work } from '../../core/documents/approval.ts';
import { isInPackage } from '../../core/file-paths.ts';
import { secretsWrittenIn } from '../../core/secrets/secret-forms.ts';
import { textHider } from '../../core/secrets/text-hider.ts';
import type { Step } from '../../core/steps/step.ts';
import { once, sha256Hex } from '../../core/values/value.ts';
import { repositoryOf, trackedIn } from '../../eventlog/file/git.ts';
import { realPathOf } from '../../playbook/files/allowed-paths.ts';
import { filesOnDisk } from '../../playbook/files/files-on-disk.ts';
import { readTextFile } from '../../playbook/files/playbook-files.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import type { Call } from './call.ts';

type Run = Pick<Call, 'host'> & { readonly loaded: LoadedPlaybook };

/** A shorter value may be any word of a file. */
const SHORTEST_SECRET = 4;

export async function withFiles(run: Run, work: Work): Promise<PlannedWork> {
  const untracked = await untrackedFile(run);
  return untracked === null ? { ...work, files: await hashOfFiles(run) } : { ...work, untracked };
}

/**
 * The hash of the playbooks, modules, data, variables files, infra.yaml and uploads. It covers no `--set`, and no secret
 * that a step takes from a file word for word. A search of the files for secrets would also blank public names, whose
 * edits must count. A file that `yc` reads is covered by its checksum or serial number in the playbook.
 */
export async function hashOfFiles({ host, loaded: { fullSource, playbook, config } }: Run): Promise<string> {
  const hide = textHider(playbook.steps.flatMap(writtenSecretsOf), SHORTEST_SECRET);
  const settings = config.file === null ? null : { text: (await readTextFile(config.file)).text };
  const uploads = playbook.steps.flatMap(({ address, file }) => (file ? `${address} ${file.fingerprint}` : []));
  // Each job has its checkout in another place.
  const portable = (key: string, value: unknown) => {
    if (typeof value !== 'string') return value;
    if (key === 'text') return sha256Hex(hide(value));
    return key === 'path' || key === 'fullPath' ? relative(host.cwd, resolve(host.cwd, value)) : value;
  };
  return sha256Hex(JSON.stringify([fullSource.files, fullSource.workloads, settings, uploads.sort()], portable));
}

/** Of a string with a secret in it, such as a URL with a password, only that part. */
function writtenSecretsOf({ secrets }: Step): readonly string[] {
  const written = [...(secrets?.values() ?? [])].filter((one) => one.isWritten && one.variables.length === 0);
  const values = written.map((secret) => secret.outline()).filter((one) => typeof one === 'string');
  return values.flatMap((value) => {
    const parts = secretsWrittenIn(value);
    return parts.length > 0 ? parts : value;
  });
}

/**
 * The first of the project's files that git does not track, or null. A job may have written such a file from its secrets,
 * which a reader of the comment could guess from the hash. The digest covers an upload anyway, and a package is public.
 */
async function untrackedFile({ host, loaded: { fullSource, config } }: Run): Promise<string | null> {
  const playbooks = fullSource.files.map(({ fullPath }) => fullPath);
  const [tracked, jobFolder] = [once(trackedIn), realPathOf(host.cwd)];
  for (const path of new Set([...playbooks, ...filesOnDisk(fullSource, host.cwd), config.file ?? []].flat())) {
    const real = realPathOf(path);
    const [name, root] = [relative(jobFolder, real), repositoryOf(dirname(real))];
    if (isInPackage(name)) continue;
    if (root === null || !(await tracked(root)).has(relative(root, real))) return name;
  }
  return null;
}
