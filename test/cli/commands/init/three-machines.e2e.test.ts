// Every job runs the script that `init` wrote, on a machine that has only the repository and the store.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { type CiEvent, FakeForge, FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { edit, initialised, planAndApply, succeed } from '../../../support/ci/repository.ts';
import { jobFor } from '../../../support/ci/runner.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { builtCli } from '../../../support/program/built-cli.ts';
import { environment } from '../../../support/program/cli-process.ts';
import { relayedCli } from '../../../support/program/relay.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const LOG = 'gs://acme-shop-infra-4711/infra';
const TOKENS = /token-of-the-forge|token-for-id/;

/** A folder for PATH whose `infra` runs this entry. */
function binOf(entry: string): string {
  const bin = temporaryFolder();
  writeFileSync(join(bin, 'infra'), `#!/bin/sh\nexec '${process.execPath}' '${entry}' "$@"\n`, { mode: 0o755 });
  return bin;
}

async function bootstrappedTeam(kind: ForgeKind) {
  const forge = await new FakeForge(kind).start();
  const seed = { organizations: [{ id: '42', displayName: 'acme.example' }] };
  const cloud = closeAfterwards(await startGoogleEmulator({ seed, operationPolls: 0 }));
  const env = { INFRA_ALLOW_ENDPOINT: cloud.url, STORAGE_EMULATOR_HOST: cloud.url, INFRA_TOKEN: 'for-the-emulator' };
  const { cwd, printed } = await initialised(kind);
  const onLoopback = `auth: { type: bearer, token_env: INFRA_TOKEN }\n  endpoint: ${cloud.url}`;
  for (const file of ['playbook.yaml', 'bootstrap.yaml']) edit(cwd, file, 'auth: { type: gcp_adc }', onLoopback);
  await planAndApply('bootstrap.yaml', { cwd, env });
  await succeed(/infra (log copy .*)/.exec(printed)?.[1] ?? '', { cwd, env });
  for (const local of ['.infra', '.cache']) rmSync(join(cwd, local), { recursive: true, force: true });

  // pipelines.server.test.ts runs the jobs' own installation.
  const [built, relayed] = [binOf(await builtCli()), binOf(await relayedCli())];

  const start = (event: CiEvent, more: object = {}, bin = built) => {
    const home = temporaryFolder();
    const checkout = join(home, 'checkout');
    cpSync(cwd, checkout, { recursive: true });
    // GitLab's script fetches the branch's tip itself.
    if (kind === 'gitlab' && event.name === 'push')
      for (const line of ['init -q -b main', 'add -A', 'commit -qm Merge', 'remote add origin .'])
        execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@acme.example', ...line.split(' ')], {
          cwd: checkout,
        });
    const job = jobFor(checkout, forge, event);
    const variables = { ...env, ...job.env, ...more, CI: 'true', TMPDIR: home, PATH: `${bin}:${process.env['PATH']}` };
    cloud.resetRequests();
    const child = spawn('bash', ['--norc', '-eo', 'pipefail', '-c', job.script], {
      cwd: checkout,
      env: environment(home, variables),
      detached: true,
    });
    const ended = Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]);
    return { job, ended, kill: () => process.kill(-Number(child.pid), 'SIGKILL') };
  };
  const run = async (event: CiEvent, bin = relayed) => {
    const { job, ended } = start(event, {}, bin);
    const [[code], stdout, stderr] = await ended;
    const output = stdout + stderr;
    expect(code, output).toBe(0);
    expect(output).not.toMatch(TOKENS);
    const writes = cloud.requests.filter(
      ({ method, path }) => method !== 'GET' && !/:(list|getIamPolicy|testIamPermissions)$/.test(path),
    );
    const isApplier = job.env['INFRA_SERVICE_ACCOUNT']?.startsWith('infra-apply-') === true;
    expect(isApplier).toBe(job.environment === 'infra-apply-prod');
    if (!isApplier) expect(writes).toEqual([]);
    const changes = writes.filter(({ path }) => !path.includes('/storage/'));
    return { job, output, changes: changes.map(({ method, path }) => `${method} ${path.split('/').at(-1)}`) };
  };
  const relabel = (team: string) =>
    fetch(`${cloud.url}/v1/projects/acme-shop/topics/events-prod`, {
      method: 'PATCH',
      headers: { authorization: 'Bearer by-hand', 'x-forwarded-host': 'pubsub.googleapis.com' },
      body: JSON.stringify({ topic: { labels: { team } }, updateMask: 'labels' }),
    });
  return { forge, cloud, cwd, env, built, start, run, relabel };
}

test.each(FORGES)(
  '%s: plan, apply, drift, a second pull request and a killed job',
  { timeout: 180_000 },
  async (kind) => {
    const { forge, cloud, cwd, env, built, start, run, relabel } = await bootstrappedTeam(kind);

    const fork = await run({ name: 'pull_request', pull: forge.open(true) });
    expect(fork.output).toContain('offline');
    expect(JSON.stringify(fork.job.env)).not.toMatch(TOKENS);
    expect([...cloud.requests, ...forge.requests]).toEqual([]);

    const first = forge.open();
    await run({ name: 'pull_request', pull: first }, built);
    expect(first.comments).toMatchObject([{ body: expect.stringContaining('2 to create') }]);
    expect((await run(forge.merge(first))).changes).toEqual(['PUT events-prod', 'PUT worker-prod']);

    await relabel('by-hand');
    await run({ name: 'schedule' });
    expect(forge.issues).toMatchObject([{ isOpen: true, body: expect.stringContaining('by-hand') }]);
    await relabel('platform');
    await run({ name: 'schedule' });
    expect(forge.issues).toMatchObject([{ isOpen: false }]);

    // Only the shared log knows that the old subscription is ours to prune.
    edit(cwd, 'playbook.yaml', 'name: worker', 'name: mailer');
    edit(cwd, 'playbook.yaml', 'team: platform', 'team: shop');
    const old = 'google:pubsub:subscriptions:projects/acme-shop/subscriptions/worker-prod';
    edit(cwd, 'playbook.yaml', '\nworkflow:', `\nunprotect: [${old}]\nworkflow:`);
    const second = forge.open();
    await run({ name: 'pull_request', pull: second });
    expect(second.comments).toMatchObject([{ body: expect.stringContaining('1 to delete') }]);

    const merged = forge.merge(second);
    cloud.addFault({ method: 'PUT', path: 'mailer', times: 1, action: { kind: 'hangAfter' } });
    const doomed = start(merged, { INFRA_LEASE_TTL: '3s' });
    await expect.poll(() => cloud.requests.some(({ method }) => method === 'PUT'), { timeout: 60_000 }).toBe(true);
    doomed.kill();
    await doomed.ended;
    expect((await run(merged)).changes.filter((change) => change !== 'DELETE worker-prod')).toEqual([]);

    const laptop = { cwd, env: { ...env, INFRA_EVENTLOG: LOG } };
    await succeed('plan --stack prod --prune --detailed-exitcode', laptop);
    await succeed('log verify', laptop);
    await succeed(`log copy ${LOG} all.jsonl`, laptop);
    const rows = readFileSync(join(cwd, 'all.jsonl'), 'utf8');
    for (const { comments } of [first, second])
      expect(rows).toContain(/[0-9a-f]{64}/.exec(comments[0]?.body ?? '')?.[0]);
    expect(rows).toContain('"ann"');
  },
);
