import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { withEmulator } from './emulated.mjs';
import { inTurn, median, round, run } from './measure.mjs';

const ROUNDS = 5;
const LATENCY_MS = 50;
const SEED = {
  organizations: [{ id: '123456789012', displayName: 'acme.example' }],
  billingAccounts: [{ id: '0A1B2C-3D4E5F-6A7B8C' }],
};

/** A job on a fresh machine: the generated Action installs the vendored tarball, and plans the README's applied service. */
export function coldJob({ folder, cli, baseline }) {
  return withEmulator({ folder }, SEED, LATENCY_MS, async ({ origin, env }) => {
    const cwd = join(folder, 'repository');
    mkdirSync(cwd);
    await run([cli, 'init', '--ci', 'github', '--stack', 'shop', '--yes'], { cwd });
    const service = readFileSync(join(baseline, 'fixtures/playbooks/small-service/playbook.yaml'), 'utf8');
    const auth = `endpoint: "${origin}", auth: { type: bearer, token_env: INFRA_BENCH_TOKEN }`;
    const playbook = service.replace('auth: { type: gcp_adc }', auth);
    if (playbook === service) throw new Error("the README's service has no auth to replace");
    writeFileSync(join(cwd, 'playbook.yaml'), playbook);
    const { digest } = JSON.parse((await run([cli, 'plan', '--format', 'json'], { cwd, env })).stdout);
    await run([cli, 'apply', '--confirm', digest], { cwd, env });

    const install = parse(readFileSync(join(cwd, '.github/actions/infra/action.yml'), 'utf8')).runs.steps.at(-2);
    const job = async () => {
      const home = mkdtempSync(join(folder, 'machine-'));
      const runner = { HOME: home, RUNNER_TEMP: home, GITHUB_PATH: join(home, 'path'), SOURCE: './vendor/infra.tgz' };
      const npm = { npm_config_offline: 'true', npm_config_update_notifier: 'false' };
      const options = { cwd, env: { PATH: process.env.PATH, CI: 'true', ...env, ...runner, ...npm } };
      const start = performance.now();
      await promisify(execFile)('bash', ['--norc', '-ec', install.run], options);
      const installed = performance.now() - start;
      await promisify(execFile)(join(home, 'infra/bin/infra'), ['plan', '--prune', '--no-save'], options);
      const whole = performance.now() - start;
      rmSync(home, { recursive: true });
      return { installed, whole };
    };
    const jobs = [];
    for (let index = 0; index < ROUNDS; index += 1) jobs.push(await inTurn(job));
    const [value, installed] = ['whole', 'installed'].map((key) => round(median(jobs.map((one) => one[key])), 0));
    const note = `the install takes ${installed} ms; the target is for 0.11.0 as the other checkout`;
    return [{ name: "a cold job's install and plan", value, unit: 'ms', note, atMost: { ofOther: 0.4 } }];
  });
}
