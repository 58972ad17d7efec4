import { FakeFailure, FlagFailure, PlainFailure } from './cli/failures.ts';
import { GLOBAL_FLAGS, parseFlags } from './cli/flags.ts';
import type { FakeYcKnobs } from './options.ts';
import { accountCommands } from './resources/account.ts';
import { addressCommands } from './resources/address.ts';
import type { Command } from './resources/command.ts';
import { diskCommands } from './resources/disk.ts';
import { folderCommands } from './resources/folder.ts';
import { getImage } from './resources/image.ts';
import { instanceCommands } from './resources/instance.ts';
import { networkCommands } from './resources/network.ts';
import { operationCommands } from './resources/operation.ts';
import { securityGroupCommands } from './resources/security-group.ts';
import { subnetCommands } from './resources/subnet.ts';
import { apiGatewayCommands } from './services/api-gateway.ts';
import { balancerCommands } from './services/balancers.ts';
import { dnsCommands } from './services/dns.ts';
import { federationCommands } from './services/federations.ts';
import { iamCommands } from './services/iam.ts';
import { securityCommands } from './services/kms-lockbox-certificates.ts';
import { kubernetesCommands } from './services/kubernetes.ts';
import { loggingCommands } from './services/logging.ts';
import { postgresqlCommands } from './services/postgresql.ts';
import { otherCommands } from './services/read-only-kinds.ts';
import { routingCommands } from './services/routing.ts';
import { serverlessCommands } from './services/serverless.ts';
import { snapshotScheduleCommands } from './services/snapshot-schedules.ts';
import { storageCommands } from './services/storage.ts';
import { triggerCommands } from './services/triggers.ts';
import { ydbCommands } from './services/ydb.ts';

export const COMMANDS: readonly Command[] = [
  ...folderCommands,
  ...networkCommands,
  ...subnetCommands,
  ...securityGroupCommands,
  ...addressCommands,
  ...diskCommands,
  ...instanceCommands,
  getImage,
  ...operationCommands,
  ...iamCommands,
  ...federationCommands,
  ...routingCommands,
  ...dnsCommands,
  ...securityCommands,
  ...postgresqlCommands,
  ...storageCommands,
  ...loggingCommands,
  ...serverlessCommands,
  ...triggerCommands,
  ...apiGatewayCommands,
  ...kubernetesCommands,
  ...balancerCommands,
  ...snapshotScheduleCommands,
  ...ydbCommands,
  ...accountCommands,
  ...otherCommands,
];

/** The words of every command, and of every group above it. */
const KNOWN_WORDS = new Set(
  COMMANDS.flatMap(({ words }) => words.split(' ').map((_, last, all) => all.slice(0, last + 1).join(' '))),
);

export interface CommandLine {
  /** The words that name a command or a group. */
  readonly words: string;
  /** Undefined for a group, or for `yc` alone. */
  readonly command: Command | undefined;
  /** The other arguments. */
  readonly rest: readonly string[];
  /** The first word that names neither a group nor a command; it may be an operand. */
  readonly stray: string | undefined;
}

/** Global flags may come before and between the words of a command. */
export function findCommand(argv: readonly string[]): CommandLine {
  const unread = [...argv];
  const flags: string[] = [];
  let words = '';
  for (let next = unread[0]; next !== undefined; next = unread[0]) {
    if (next.startsWith('-')) {
      const takesValue = (GLOBAL_FLAGS[next.slice(2)] ?? 'bool') !== 'bool';
      flags.push(...unread.splice(0, takesValue ? 2 : 1));
      continue;
    }
    const longer = words === '' ? next : `${words} ${next}`;
    if (!KNOWN_WORDS.has(longer)) break;
    words = longer;
    unread.shift();
  }
  const command = COMMANDS.find((each) => each.words === words);
  const rest = [...flags, ...unread];
  const asksVersion = command === undefined && ['version', '--version', '-v'].includes(rest[0] ?? '');
  return { words: asksVersion ? 'version' : words, command, rest, stray: unread[0] };
}

/** Parses and checks the arguments of a command. */
export function parseCommand({ words, command, rest, stray }: CommandLine, knobs: FakeYcKnobs) {
  // This comes first, because the flags of an unknown command can't be checked.
  if (command === undefined && stray !== undefined) throw unknownCommand(stray, words, '<command>');
  const unknown = knobs.services?.unknownCommand?.split(' ');
  if (unknown !== undefined && `${words} `.startsWith(`${unknown.join(' ')} `))
    throw unknownCommand(unknown.at(-1) ?? '', unknown.slice(0, -1).join(' '), '<command>');
  const { flags, operands } = parseFlags(rest, { ...GLOBAL_FLAGS, ...(command?.flags ?? { version: 'bool' }) });
  // A group alone shows its help.
  if (command === undefined || flags.bool('help')) throw new FakeFailure('help is not emulated');
  if (!command.takesName) checkOperands(words, operands, knobs);
  const missing = (command.required ?? []).filter((name) => !flags.has(name)).map((name) => `"${name}"`);
  if (missing.length > 0) throw new FlagFailure(`required flag(s) ${missing.join(', ')} not set`);
  const format = flags.text('format') ?? 'text';
  if (format === 'json-rest') throw new FakeFailure('--format json-rest is not emulated');
  if (!['json', 'yaml', 'text'].includes(format)) throw new FlagFailure(`unknown output format "${format}"`);
  return { command, flags, operands, format };
}

/** The real `yc` reports an unexpected word after `list` or `create` as an unknown command. */
function checkOperands(words: string, [operand, ...others]: readonly string[], knobs: FakeYcKnobs): void {
  if (operand === undefined) return;
  const [, group, verb] = words.split(' ');
  if (verb === 'list') throw unknownCommand(operand, words, '[Flags...]');
  if (verb === 'create' && (!knobs.positionalCreateName || others.length > 0))
    throw unknownCommand(operand, words, `<${group?.toUpperCase()}-NAME> [Flags...]`);
}

function unknownCommand(word: string, words: string, operands: string): PlainFailure {
  const path = `yc ${words}`.trimEnd();
  const usage = `Usage: ${path} ${operands} [Global Flags...]`;
  const help = `For detailed information on this command and its flags, run: ${path} --help`;
  return new PlainFailure(`unknown command "${word}" for "${path}"\n\n${usage}\n${help}`);
}
