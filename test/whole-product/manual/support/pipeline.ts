// Runs the pipeline that a page has made its reader generate, on a fake GitHub and an emulator that all jobs share.
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type CiEvent, FakeForge } from '../../../support/ci/forge.ts';
import { History } from '../../../support/ci/history.ts';
import { planAndApply } from '../../../support/ci/repository.ts';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import type { Reader } from './reader.ts';

/** Applies the reader's playbooks, and commits its folder as the branch main. */
export async function openPipeline(reader: Reader, playbooks: readonly string[]) {
  const services = ['pubsub.googleapis.com'];
  const projects = ['acme-dev', 'acme-prod'].map((projectId) => ({ projectId, parent: ORG, services }));
  const cloud = await openCloudInside({ seed: { projects } });
  const { auth, endpoint } = cloud.defaults;
  const settings = `auth: ${JSON.stringify(auth)}\n  endpoint: ${endpoint}`;
  for (const name of playbooks) reader.edit('auth: { type: gcp_adc }', settings, name);
  const env = cloud.env({ INFRA_EVENTLOG: cloud.logFile });
  await planAndApply('--all', { cwd: reader.folder, env });
  const forge = await new FakeForge('github').start();
  const history = new History(reader.folder, forge, (argv, cwd, job) =>
    infraInside(argv, { cwd, env: { ...job.env, ...env } }),
  );

  /** Runs the event's job for prod, and returns its log. */
  const run = async (event: CiEvent, exit = 0) => {
    const job = history.jobs(event).at(-1) ?? expect.unreachable();
    const { code, stdout, stderr } = await history.play(event, job);
    expect(code, stdout + stderr).toBe(exit);
    return stdout + stderr;
  };
  /** Plans a pull request, and merges it. Its apply job waits until the test runs `event`. */
  const merge = async (edit: (folder: string) => void) => {
    const pull = history.open(edit);
    await run(history.pushed(pull));
    return { event: history.merge(pull), lastComment: () => pull.comments.at(-1)?.body ?? '' };
  };
  return { cloud, run, merge };
}

export const appending = (file: string, text: string) => (folder: string) => appendFileSync(join(folder, file), text);

/** At a terminal, `init` would ask for the flags that a page leaves out. */
export function withoutTerminal(reader: Reader): void {
  reader.run = (words) => infraInside(words, { cwd: reader.folder });
}
