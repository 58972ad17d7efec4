import { delimiter, isAbsolute } from 'node:path';
import { type Code, diagnostic } from '../../../core/diagnostics.ts';
import { REDACTED } from '../../../core/values/redaction-marks.ts';
import { lazily } from '../../../core/values/value.ts';
import { CommandResult, type CommandRunner, type Program } from '../../command-runner.ts';
import type { ConcurrencyLimit } from '../../kit/concurrency-limit.ts';
import type { OpenedProvider } from '../../lifecycle-provider.ts';
import { CHILD_KINDS, LISTED_KINDS } from '../actions.ts';
import { parentsOf } from '../children/identity.ts';
import { CLOUD_KIND } from '../cloud-kind.ts';
import { beforeFlags } from './errors.ts';
import { GETTABLE_KINDS, readsOfOther } from './undeclarable-kinds.ts';

export type Unusable = Extract<OpenedProvider, { kind: 'unusable' }>;
export type ResolvedExecutable = { readonly kind: 'found'; readonly path: string } | Unusable;

export function unusable(code: Code, detail: string, hint: string | null = null): Unusable {
  return { kind: 'unusable', why: diagnostic(code, detail, { hint, retryable: false }) };
}

const USER_VARIABLES = ['HOME', 'USER', 'LOGNAME', 'LANG', 'LC_ALL', 'TZ', 'TMPDIR', 'XDG_CONFIG_HOME'];
const PROXY_VARIABLES = ['HTTP_PROXY', 'HTTPS_PROXY', 'NO_PROXY', 'http_proxy', 'https_proxy', 'no_proxy'];
const CERTIFICATE_VARIABLES = ['SSL_CERT_FILE', 'SSL_CERT_DIR'];

/** Leaves out `YC_IAM_TOKEN` and the like: a stray one would override the profile. */
export function reducedEnvironment(environment: Readonly<Record<string, string | undefined>>): Record<string, string> {
  // Relative entries of PATH would run programs from the current folder.
  const folders = (environment['PATH'] ?? '').split(delimiter).filter(isAbsolute);
  const reduced: Record<string, string> = { YC_CLI_INITIALIZATION_SILENCE: 'true', PATH: folders.join(delimiter) };
  for (const name of [...USER_VARIABLES, ...PROXY_VARIABLES, ...CERTIFICATE_VARIABLES]) {
    const value = environment[name];
    if (value !== undefined) reduced[name] = value;
  }
  return reduced;
}

/** Runs `yc` as the token's account, whatever the profile. If `yc` echoes the token, no reader of its output sees it. */
export function runnerWithToken(
  runnerOf: (program: Program) => CommandRunner,
  program: Program,
  token: string,
): CommandRunner {
  const runner = runnerOf({ ...program, environment: { ...program.environment, YC_IAM_TOKEN: token } });
  const hidden = (text: string) => text.replaceAll(token, REDACTED);
  return {
    async run(...call) {
      const { end, exitCode, elapsedMs, stdout, stderr } = await runner.run(...call);
      return new CommandResult({ end, exitCode, elapsedMs, stdout: hidden(stdout), stderr: hidden(stderr) });
    },
  };
}

/** The commands that the kinds declare as their reads, up to the first flag or operand. */
const declaredReads = lazily(() => {
  const listed = LISTED_KINDS.flatMap(({ command, details, makes }) => [
    ...['list', 'get', 'list-operations'].map((verb) => [...command, verb]),
    ...(details === undefined ? [] : [beforeFlags(details.words(''))]),
    ...(makes === undefined ? [] : [makes.list.split(' ')]),
  ]);
  const children = CHILD_KINDS.flatMap((kind) =>
    parentsOf(kind).map((parent) => beforeFlags(kind.child.list({ ...parent, id: '' }))),
  );
  const others = GETTABLE_KINDS.flatMap(readsOfOther);
  const ofCloud = [...CLOUD_KIND.command, 'list-operations'];
  return [
    ...listed,
    ...children,
    ...others,
    ofCloud,
    ['iam', 'user-account', 'get'],
    ['iam', 'whoami'],
    ['operation', 'get'],
  ];
});

function isRead(command: readonly string[]): boolean {
  if (command.length === 1) return command[0] === '--version';
  return declaredReads().some((words) => words.every((word, index) => command[index] === word));
}

/** A plan asks for the parts of all its resources together, and each read is a process. */
export function fewReadsAtOnce(runner: CommandRunner, limit: ConcurrencyLimit): CommandRunner {
  return {
    async run(...call) {
      if (!isRead(call[0])) return await runner.run(...call);
      await limit.enter();
      try {
        return await runner.run(...call);
      } finally {
        limit.leave();
      }
    },
  };
}

/** Starts only commands that read. A secret's payload is not among them. */
export function readOnlyRunner(runner: CommandRunner): CommandRunner {
  return {
    async run(command, timeoutSeconds) {
      if (isRead(command)) return await runner.run(command, timeoutSeconds);
      return new CommandResult({ end: 'not_started', exitCode: null, stdout: '', stderr: '', elapsedMs: 0 });
    },
  };
}
