import { Command, CommanderError } from 'commander';
import { EXIT, type ExitCode } from '../library/exit-codes.ts';
import { VERSION } from '../library/version.ts';
import type { Verb } from './command.ts';
import { configure, runCommand } from './command-line.ts';
import type { Host } from './host/host.ts';
import { reportFailure } from './output/failure.ts';

/** By the headings of `--help`. Only the command that is called is loaded. */
export const VERB_GROUPS: Readonly<Record<string, readonly Verb[]>> = {
  'Get started': [
    ['demo', 'see plan, apply and drift on the emulator, in a minute', () => import('./commands/demo.ts')],
    ['init', 'write a first playbook, and a pipeline if you want one', () => import('./commands/init.ts')],
    ['import', 'write a playbook from live resources', () => import('./commands/import.ts')],
    ['inventory', 'list the resources in an organisation, folder or project', () => import('./commands/inventory.ts')],
  ],
  'Make a change': [
    ['plan', 'show what apply would do, and its digest', () => import('./commands/plan.ts')],
    ['apply', 'apply a reviewed plan, if it still holds', () => import('./commands/apply.ts')],
    ['output', "read a playbook's outputs from the cloud", () => import('./commands/output.ts')],
    ['destroy', "delete the playbook's resources that its stack owns", () => import('./commands/destroy.ts')],
    ['exec', 'run a playbook step by step, as the workflow tool NoETL does', () => import('./commands/exec.ts')],
    ['ci', 'plan, apply or check drift in a job of GitHub or GitLab', () => import('./commands/ci.ts')],
  ],
  'Keep track': [
    ['show', "list the owned resources, or show one's live values", () => import('./commands/show.ts')],
    ['history', 'list the runs that changed something, and what they changed', () => import('./commands/history.ts')],
    ['drift', 'compare owned resources with the cloud', () => import('./commands/drift.ts')],
    ['orphans', 'list owned resources that no playbook declares', () => import('./commands/orphans.ts')],
    ['adopt', 'take ownership of live resources as they are', () => import('./commands/adopt.ts')],
    ['forget', 'stop owning a resource, without touching it', () => import('./commands/forget.ts')],
    ['why', "show a resource's history, or a member's roles", () => import('./commands/why.ts')],
    ['log', 'show, verify or copy the event log, or list owned resources', () => import('./commands/log.ts')],
  ],
  'Write playbooks': [
    ['validate', 'check playbooks, without network, credentials or log', () => import('./commands/validate.ts')],
    ['explain', 'explain an error code, a key, a kind of resource or a module', () => import('./commands/explain.ts')],
    ['fmt', 'format playbooks, keeping their comments', () => import('./commands/fmt.ts')],
    ['console', 'evaluate expressions against a playbook', () => import('./commands/console.ts')],
    ['graph', "draw a playbook's steps and their dependencies", () => import('./commands/graph.ts')],
    ['schema', 'print a JSON Schema, for editors and scripts', () => import('./commands/schema.ts')],
    [
      'completion',
      "print a shell's completion script",
      async () => (await import('./commands/completion.ts')).completing(VERBS),
    ],
    ['emulator', 'run or reset the emulators of the clouds', () => import('./commands/emulator.ts')],
  ],
  Troubleshooting: [
    ['doctor', 'check credentials, permissions, the log and locks', () => import('./commands/doctor.ts')],
    ['recover', 'record what an interrupted run did, or roll it back', () => import('./commands/recover.ts')],
    ['unlock', "remove a dead run's lock", () => import('./commands/unlock.ts')],
  ],
};

export const VERBS: readonly Verb[] = Object.values(VERB_GROUPS).flat();

const ABOUT =
  'Declarative cloud infrastructure without a state file: plan a playbook against the live cloud, apply exactly what was reviewed.';
const EXAMPLES = ['infra plan org.yaml', 'infra apply org.yaml --confirm <digest>', 'infra plan org.yaml --emulator'];

/** Runs one command line, given without the program's name. Never throws. */
export async function runCli(given: readonly string[], host: Host): Promise<ExitCode> {
  const argv = given[0] === 'help' ? [...given.slice(1), '--help'] : given;
  const verb = VERBS.find(([name]) => name === argv.find((word) => !word.startsWith('-')))?.[0];
  const program = rootCommand(host);
  try {
    let code: ExitCode = EXIT.done;
    const asksForHelp = argv.length === 0 || argv.includes('--help') || argv.includes('-h');
    const help = asksForHelp ? await import('./help.ts') : null;
    help?.fitHelp(program, host);
    const fold = (example: string) => help?.foldExample(example, host) ?? example;
    program.addHelpText('after', examplesText(EXAMPLES, fold));
    if (help !== null) program.addHelpText('after', help.manualText);
    // Only the help and the suggestions for a mistyped command need the other commands.
    const offered = verb === undefined || asksForHelp ? VERBS : VERBS.filter(([name]) => name === verb);
    for (const [name, summary, load] of offered) {
      const parser = program
        .command(name)
        .description(summary)
        .helpGroup(headingOf(name))
        .helpOption('-h, --help', '--help shows this help, and -h a summary');
      if (name !== verb) continue;
      const { command } = await load();
      const readLine = configure(parser, command);
      const isShort = help !== null && !argv.includes('--help');
      const examples = isShort ? help.shortenHelp(parser, command.examples) : command.examples;
      parser.addHelpText('after', examplesText(examples, fold));
      parser.action(async () => {
        code = await runCommand(name, command, readLine(), { host, runOther: runCli });
      });
    }
    await program.parseAsync(argv, { from: 'user' });
    return code;
  } catch (error) {
    // Commander also throws after it has printed the help or the version.
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.done;
    if (!(error instanceof CommanderError)) return reportFailure(host, argv, verb ?? 'infra', error);
    if (argv.length === 0) host.stderr.write(`${program.helpInformation()}\n`);
    const { usageError } = await import('./usage-error.ts');
    const { problem, pointer } = usageError(error, { argv, verb, program });
    return reportFailure(host, argv, verb ?? 'infra', problem, pointer);
  }
}

function headingOf(verb: string): string {
  const [heading] = Object.entries(VERB_GROUPS).find(([, verbs]) => verbs.some(([name]) => name === verb)) ?? [];
  return `${heading}:`;
}

function rootCommand(host: Host): Command {
  return new Command('infra')
    .description(ABOUT)
    .version(VERSION, '--version', 'print the version')
    .helpOption('-h, --help', 'show this help')
    .helpCommand(false)
    .exitOverride()
    .configureOutput({
      writeOut: (text) => host.stdout.write(text),
      // Usage errors are reported like all others.
      writeErr: () => {},
      getOutHasColors: () => false,
    });
}

function examplesText(examples: readonly string[], fold: (line: string) => string): string {
  const lines = examples.map((example) => `${fold(`  $ ${example}`)}\n`);
  return `\n${examples.length === 1 ? 'Example' : 'Examples'}:\n${lines.join('')}`;
}
