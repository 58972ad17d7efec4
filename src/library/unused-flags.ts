// A flag that a command accepts but does not use is a warning, never an error: scripts pass one set of flags to several
// commands.
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { type FlagName, type Flags, flagWords } from './flags.ts';
import type { System } from './system/system.ts';

interface CommandLine {
  readonly operands: readonly string[];
  readonly flags: Flags;
}

interface Condition {
  readonly words: string;
  holds(line: CommandLine): boolean;
}

function given(name: FlagName, word: string): Condition {
  return { words: `with ${word}`, holds: ({ flags }) => flagWords(flags, name).length > 0 };
}

function missing(name: FlagName, word: string): Condition {
  return { words: `without ${word}`, holds: ({ flags }) => flagWords(flags, name).length === 0 };
}

function subcommand(name: string): Condition {
  return { words: name, holds: ({ operands }) => operands[0] === name };
}

const CONFIRMED = given('confirm', '--confirm');
const EMULATED = given('emulator', '--emulator');
const NO_PLAYBOOK: Condition = { words: 'without a playbook', holds: ({ operands }) => operands.length === 0 };
const FOR_A_CODE: Condition = { words: 'without a kind', holds: ({ operands }) => !operands[0]?.includes('.') };
const FROM_FILE_ALONE: Condition = {
  words: 'with --from-terraform and without --live',
  holds: ({ flags }) => flags.fromTerraform.length > 0 && !flags.live && !flags.unmanaged,
};

type Idle = readonly [verbs: readonly string[], flags: readonly FlagName[], when?: Condition];

export const IDLE_FLAGS: readonly Idle[] = [
  [['plan'], ['actor', 'failFast', 'lockTimeoutMs']],
  [['plan'], ['eventlog', 'readEventlogs', 'skipInvalid', 'impersonate', 'yc'], given('replay', '--replay')],
  [['plan'], ['revert'], given('offline', '--offline')],
  [['apply', 'exec'], ['detailedExitcode']],
  [['apply'], ['showReads'], CONFIRMED],
  [['apply'], ['maxAgeMs'], missing('confirm', '--confirm')],
  [['adopt'], ['allowSelfLockout', 'allowUsedServices', 'rollback', 'showReads']],
  [['adopt'], ['includeFound'], given('baseline', '--baseline')],
  [['adopt', 'destroy'], ['detailedExitcode'], CONFIRMED],
  [['destroy'], ['rollback', 'showReads']],
  [['exec'], ['includeFound', 'showReads']],
  [['plan', 'apply', 'adopt', 'destroy', 'exec'], ['impersonate'], EMULATED],
  [['show', 'drift', 'orphans', 'recover', 'inventory', 'doctor'], ['impersonate', 'credential', 'endpoint'], EMULATED],
  [['recover'], ['sets', 'workloads', 'allowPaths'], NO_PLAYBOOK],
  [['recover'], ['policies', 'rulesFrom'], missing('rollbackInterrupted', '--rollback')],
  [['drift', 'orphans'], ['leaveOut'], missing('grants', '--grants')],
  [['why'], ['credential', 'allowEndpoints', 'yc', 'parallelism'], missing('grants', '--grants')],
  [['orphans'], ['from'], missing('unmanaged', '--unmanaged')],
  [['import'], ['eventlog', 'readEventlogs', 'skipInvalid'], missing('unmanaged', '--unmanaged')],
  [['orphans'], ['includeFound'], missing('planDestroy', '--plan-destroy')],
  [['forget'], ['endpoint'], EMULATED],
  [['import'], ['impersonate', 'yc', 'parallelism', 'emulator'], FROM_FILE_ALONE],
  [['import'], ['live'], missing('fromTerraform', '--from-terraform')],
  [['log'], ['head', 'at', 'endpoint'], subcommand('show')],
  [['log'], ['stack', 'targets', 'limit', 'at', 'endpoint', 'readEventlogs'], subcommand('verify')],
  [['log'], ['targets', 'limit', 'head'], subcommand('owned')],
  [['log'], ['stack', 'targets', 'limit', 'head', 'at', 'endpoint', 'eventlog', 'readEventlogs'], subcommand('copy')],
  [['emulator'], ['folder', 'config'], subcommand('google')],
  [['emulator'], ['port', 'latencyMs', 'realistic'], subcommand('yc')],
  [['emulator'], ['port', 'latencyMs', 'realistic', 'state', 'folder', 'seed'], subcommand('reset')],
  [['ci'], ['confirm'], subcommand('plan')],
  [['ci'], ['confirm'], subcommand('drift')],
  [['ci'], ['confirm'], subcommand('orphans')],
  [['ci'], ['confirm'], subcommand('preview')],
  [['ci'], ['confirm'], subcommand('destroy')],
  [['explain'], ['apiVersion', 'docs'], FOR_A_CODE],
];

export function idleFlags(verb: string, line: CommandLine): readonly Diagnostic[] {
  return IDLE_FLAGS.flatMap(([verbs, names, when]) => {
    if (!verbs.includes(verb) || when?.holds(line) === false) return [];
    return withoutEffect(line.flags, names, `on infra ${verb}${when === undefined ? '' : ` ${when.words}`}`);
  });
}

/** The emulator uses no credential, but the command refuses an unknown name. That error needs no warning before it. */
export async function withoutRefused(host: System, flags: Flags): Promise<Flags> {
  if (!flags.emulator || flags.credential === null) return flags;
  if ((await import('./workspace/built-in-credentials.ts')).builtInCredential(flags.credential) !== null) return flags;
  const { loadCallerConfig } = await import('../playbook/config/user-config.ts');
  const { config } = await loadCallerConfig(host);
  return Object.hasOwn(config?.credentials ?? {}, flags.credential) ? flags : { ...flags, credential: null };
}

/** One warning for each of these flags that is given. Their values are not repeated, because they may be secret. */
export function withoutEffect(flags: Flags, names: readonly FlagName[], where: string): readonly Diagnostic[] {
  const words = names.flatMap((name) => flagWords(flags, name)[0] ?? []);
  return words.map((word) => diagnostic('FLAG_UNUSED', `${word} has no effect ${where}.`));
}
