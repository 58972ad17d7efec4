import { failure } from '../../core/diagnostics.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { parseFormat } from '../../library/flag-values.ts';
import { ANSWER_FLAGS, flagWords } from '../../library/flags.ts';
import { shellCommand } from '../../views/shell.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { addExample, addOpsPlaybook, inDemoFolder, storedDigests, workInConsole } from './demo/files.ts';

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
  return inDemoFolder(async (cwd) => {
    const inside = { ...invocation, host: { ...host, cwd, env: { ...host.env, INFRA_EVENTLOG: undefined } } };
    for (const { name, intro } of TOURS) {
      await addExample(cwd, name);
      host.stdout.write(`${name === TOURS[0].name ? '' : '\n'}${intro}\n`);
      await planAndApply(inside, `${name}.yaml`);
      await show(inside, `plan ${name}.yaml --emulator --detailed-exitcode`);
    }
    host.stdout.write('\nPlanned, applied exactly that, and nothing is left to do.\n');
    await watch(inside);
    return EXIT.done;
  });
}

/** Prints a command line and runs it. Returns the digest of the plan that it stored, or ''. */
async function show(
  { host, flags, runOther }: Invocation,
  line: string,
  expected: ExitCode = EXIT.done,
): Promise<string> {
  const [argv, before] = [line.split(' '), await storedDigests(host.cwd)];
  host.stdout.write(`\n$ ${shellCommand(['infra', ...argv])}\n`);
  const code = await runOther([...argv, ...flagWords(flags, 'color', 'quiet', 'verbose')], host);
  if (code !== expected) throw failure('BUG', `The demo's ${argv[0]} ended with exit code ${code}, not ${expected}.`);
  return (await storedDigests(host.cwd)).find((digest) => !before.includes(digest)) ?? '';
}

async function planAndApply(invocation: Invocation, playbook: string): Promise<void> {
  const digest = await show(invocation, `plan ${playbook} --emulator`);
  await show(invocation, `apply --emulator --confirm ${digest}`);
}

async function watch(invocation: Invocation): Promise<void> {
  const { cwd, stdout } = invocation.host;
  await addOpsPlaybook(cwd);
  stdout.write('\nA small stack, to see what happens past infra.\n');
  await planAndApply(invocation, 'ops.yaml');
  await workInConsole(cwd);
  stdout.write("\nIn the console, Ann opens the firewall, starts a machine and changes the bucket's label.\n");
  await show(invocation, 'drift ops.yaml --emulator --stack ops --who', EXIT.pending);
  await show(invocation, 'orphans ops.yaml --emulator --unmanaged --who', EXIT.pending);
  stdout.write('\nThe label is harmless, so the playbook takes it on.\n');
  const adopt = 'adopt ops.yaml --emulator --target logs --write';
  await show(invocation, `${adopt} --confirm ${await show(invocation, adopt)}`);
  await show(invocation, 'plan ops.yaml --emulator --detailed-exitcode');
  stdout.write(
    '\nThe plan is clean. drift reports the firewall until a step declares its sourceRanges, or adopt accepts them.\n',
  );
}
