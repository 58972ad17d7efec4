import { copyFile, mkdtemp, readdir, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { failure, messageOf } from '../../core/diagnostics.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { parseFormat } from '../../library/flag-values.ts';
import { ANSWER_FLAGS, flagWords } from '../../library/flags.ts';
import { packageRoot } from '../../library/system/package-root.ts';
import { shellCommand } from '../../views/shell.ts';
import type { CommandSpec, Invocation } from '../command.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [...ANSWER_FLAGS],
  examples: ['infra demo'],
  run: demo,
};

/** Each name is a folder of fixtures/playbooks. */
const TOURS = [
  {
    name: 'org-foundation',
    intro: 'An empty organisation on the built-in emulator of the Google APIs; no account, no network.',
  },
  {
    name: 'web-service',
    intro: 'A service in that organisation: network, private Cloud SQL, Cloud Run, load balancer, DNS, alerts and GKE.',
  },
  {
    name: 'yandex-gateway',
    intro: 'A gateway in an empty folder of Yandex Cloud, using the built-in fake yc.',
  },
] as const;

async function demo(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  if (parseFormat(flags.format) !== 'human') {
    const hint = 'for other formats, run plan and apply with --emulator';
    throw failure('USAGE', `--format ${flags.format}: the demo has only the human format.`, hint);
  }
  const cwd = await temporaryFolder();
  try {
    const inside = { ...host, cwd, env: { ...host.env, INFRA_EVENTLOG: undefined } };
    for (const { name, intro } of TOURS) {
      await copyFile(join(packageRoot(), 'fixtures/playbooks', name, 'playbook.yaml'), join(cwd, `${name}.yaml`));
      host.stdout.write(`${name === TOURS[0].name ? '' : '\n'}${intro}\n`);
      await tour({ ...invocation, host: inside }, `${name}.yaml`);
    }
    host.stdout.write('\nPlanned, applied exactly that, and nothing is left to do.\n');
    return EXIT.done;
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}

async function temporaryFolder(): Promise<string> {
  try {
    return await realpath(await mkdtemp(join(tmpdir(), 'infra-demo-')));
  } catch (error) {
    const detail = `The demo can't create a temporary folder in ${tmpdir()}: ${messageOf(error)}.`;
    throw failure('USAGE', detail, 'set TMPDIR to a folder that can be written');
  }
}

async function tour({ host, flags, runOther }: Invocation, playbook: string): Promise<void> {
  const infra = async (...argv: readonly string[]): Promise<void> => {
    host.stdout.write(`\n$ ${shellCommand(['infra', ...argv])}\n`);
    const code = await runOther([...argv, ...flagWords(flags, 'color', 'quiet', 'verbose')], host);
    if (code !== EXIT.done) throw failure('BUG', `The demo's ${argv[0]} ended with exit code ${code}, not 0.`);
  };
  const storedPlans = () => readdir(join(host.cwd, '.infra/emulator/plans')).catch((): string[] => []);
  const before = await storedPlans();
  await infra('plan', playbook, '--emulator');
  const added = (await storedPlans()).find((name) => !before.includes(name)) ?? '';
  await infra('apply', '--emulator', '--confirm', added.replace(/\.json$/, ''));
  await infra('plan', playbook, '--emulator', '--detailed-exitcode');
}
