// Pull requests, merges and jobs of the usual pipeline. Each job has a fresh machine, so only the shared log joins them.
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { isWrite } from '../cloud/google.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import { closeAfterwards } from '../opened.ts';
import { infraInside } from '../program/cli-host.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN, type ForgeKind, type Pull } from './forge.ts';
import { planAndApply } from './repository.ts';

export type Files = Readonly<Record<string, string>>;
export type Edit = (files: Files) => Files;

export interface Branch {
  readonly pull: Pull;
  readonly edit: Edit;
  /** The output of its plan job. */
  readonly planned: string;
  readonly merged?: { readonly event: CiEvent; readonly base: Files; readonly commit: Files };
}

export interface TeamOptions {
  readonly forge?: ForgeKind;
  /** The words that select each job's stacks, and any others. */
  readonly words?: string;
  readonly yandex?: YcCloud;
}

const CONFIG = `environments: { prod: { stacks: [cart, pay] } }
stacks:
  cart: { playbooks: [cart.yaml] }
  pay: { playbooks: [pay.yaml], needs: [cart] }
`;
const APIS = ['pubsub', 'run', 'sqladmin', 'iam', 'secretmanager', 'cloudresourcemanager', 'storage'];
const LOG_BUCKET = 'acme-log';

export const swap =
  (file: string, from: string, to: string): Edit =>
  (files) => {
    expect(files[file]).toContain(from);
    return { ...files, [file]: files[file]?.replace(from, () => to) ?? '' };
  };
export const add = (file: string, text: string) => swap(file, 'workflow:\n', `workflow:\n${text}`);
export const drop = (file: string, text: string) => swap(file, text, '');
export const put =
  (file: string, text: string): Edit =>
  (files) => ({ ...files, [file]: text });

/** `start` has cart.yaml and pay.yaml, and is applied. */
export async function openTeam(start: Files, given: TeamOptions = {}) {
  const { forge: kind = 'github', yandex } = given;
  const options = { words: given.words ?? '--env prod' };
  const forge = await new FakeForge(kind).start();
  const projects = [{ projectId: 'acme-shop', services: APIS.map((api) => `${api}.googleapis.com`) }];
  const cloud = closeAfterwards(await startGoogleEmulator({ seed: { projects }, operationPolls: 0 }));
  const byHand = async (method: string, api: string, path: string, body?: object) => {
    const headers = { authorization: 'Bearer fake', 'x-forwarded-host': `${api}.googleapis.com` };
    const answer = await fetch(`${cloud.url}/${path}`, {
      method,
      headers,
      ...(body && { body: JSON.stringify(body) }),
    });
    expect(answer.status).toBe(200);
    return answer.json();
  };
  await byHand('POST', 'storage', 'storage/v1/b?project=acme-shop', { name: LOG_BUCKET, location: 'EU' });
  const settings = temporaryFolder();
  mkdirSync(join(settings, 'infra'));
  writeFileSync(join(settings, 'infra/config.yaml'), 'expose_env: [DB_PASSWORD]\n', { mode: 0o600 });
  const env: Record<string, string> = {
    INFRA_ALLOW_ENDPOINT: cloud.url,
    INFRA_TOKEN: 'fake',
    INFRA_EVENTLOG: `gs://${LOG_BUCKET}/infra`,
    STORAGE_EMULATOR_HOST: cloud.url,
    XDG_CONFIG_HOME: settings,
    DB_PASSWORD: 'made-up-word',
    ...yandex?.env(),
  };
  const write = (folder: string, files: Files) => {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text.replace('ENDPOINT', cloud.url));
    }
  };
  let tip: Files = { 'infra.yaml': CONFIG, ...start };
  /** A checkout of the files, with the team's variables. */
  const machine = (files = tip) => {
    const cwd = temporaryFolder();
    write(cwd, files);
    for (const words of ['init --quiet', 'add .']) execFileSync('git', words.split(' '), { cwd });
    return { cwd, env };
  };
  await planAndApply('--all', machine());

  /** The arguments and options of a job's process. */
  const job = (verb: string, event: CiEvent, base: Files, commit: Files, more = '') => {
    const { cwd } = machine(commit);
    write(join(cwd, '.infra-rules'), base);
    write(join(cwd, '.infra-latest'), tip);
    cloud.resetRequests();
    yandex?.resetRequests();
    const line = `ci ${verb} --name prod -- ${options.words} --rules-from .infra-rules/infra.yaml${more}`;
    const token = { [`${kind.toUpperCase()}_TOKEN`]: FORGE_TOKEN };
    return [line.split(' '), { cwd, env: { ...forge.variables(event), ...token, ...env } }] as const;
  };
  const applyJob = ({ merged }: Branch, own = '', more = ' --latest .infra-latest') => {
    const { event, base, commit } = merged ?? expect.unreachable();
    return job(`apply${own}`, event, base, commit, ` --lock-timeout 1m${more}`);
  };
  const run = async (started: ReturnType<typeof job>) => {
    const { code, stdout, stderr } = await infraInside(...started);
    const requests = cloud.requests.map(({ method, path }) => `${method} ${path}`);
    const writes =
      yandex?.writes.filter((one) => !one.includes(' list-')) ??
      requests.filter((one) => isWrite(one) && !one.includes(LOG_BUCKET));
    return { code, output: (stdout + stderr).replace(/\s+/g, ' '), writes };
  };
  const open = async (...edits: Edit[]): Promise<Branch> => {
    const [pull, edit] = [forge.open(), (files: Files) => edits.reduce((all, one) => one(all), files)];
    const { code, output } = await run(job('plan', { name: 'pull_request', pull }, tip, edit(tip)));
    expect(code, output).toBe(0);
    return { pull, edit, planned: output };
  };
  const merge = (branch: Branch): Branch => {
    const merged = { event: forge.merge(branch.pull), base: tip, commit: branch.edit(tip) };
    tip = merged.commit;
    return { ...branch, merged };
  };
  const apply = (...words: Parameters<typeof applyJob>) => run(applyJob(...words));
  return {
    cloud,
    env,
    options,
    machine,
    byHand,
    open,
    merge,
    applyJob,
    apply,
    merging: async (...edits: Edit[]) => merge(await open(...edits)),
    queue: ({ pull, edit }: Branch) => run(job('plan', { name: 'merge_group', pull }, tip, edit(tip))),
    /** Returns the job's writes. */
    passing: async (branch: Branch) => {
      const { code, output, writes } = await apply(branch);
      expect(code, output).toBe(0);
      return writes;
    },
  };
}
