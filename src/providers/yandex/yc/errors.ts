import { infra } from '../../../core/command-hints.ts';
import { type Code, diagnostic } from '../../../core/diagnostics.ts';
import type { CommandResult } from '../../command-runner.ts';
import { ReadFailed } from '../../kit/reader-support.ts';
import type { Words } from '../kind-types.ts';

/** Why a command failed. It never quotes the output, which may hold secrets. */
export interface YcFailure {
  readonly code: Code;
  readonly detail: string;
  readonly hint?: string;
  readonly suggestsDoctor?: boolean;
  readonly retryable?: boolean;
  /** Nothing was sent: `yc` never ran, or its own parser refused the arguments. */
  readonly isDefinite?: boolean;
  /** `yc` was stopped before it could answer. */
  readonly isCutShort?: boolean;
  /** The gRPC status that `yc` returned. */
  readonly status?: Status;
  /** The folder that the response names, if it is not the expected one. */
  readonly folderId?: string;
}

/** The gRPC statuses, by their numbers (google/rpc/code.proto). */
const STATUSES = [
  'OK',
  'CANCELLED',
  'UNKNOWN',
  'INVALID_ARGUMENT',
  'DEADLINE_EXCEEDED',
  'NOT_FOUND',
  'ALREADY_EXISTS',
  'PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED',
  'FAILED_PRECONDITION',
  'ABORTED',
  'OUT_OF_RANGE',
  'UNIMPLEMENTED',
  'INTERNAL',
  'UNAVAILABLE',
  'DATA_LOSS',
  'UNAUTHENTICATED',
] as const;
type Status = (typeof STATUSES)[number];

export class YcError extends ReadFailed {
  readonly failure: YcFailure;

  /** `words` are those of the read that failed. */
  constructor(subject: string, failure: YcFailure, words?: Words) {
    const { code, detail, retryable = false } = failure;
    const hint = failure.suggestsDoctor ? infra('doctor') : (failure.hint ?? null);
    super(diagnostic(code, `${subject}: ${detail}`, { hint, retryable, operation: words ? commandName(words) : null }));
    this.failure = failure;
  }
}

interface Marker extends YcFailure {
  /** The outermost gRPC status is one of these; null stands for none. Left out: any. */
  readonly statuses?: readonly (Status | null)[];
  /** Matched anywhere in the output of `yc`. */
  readonly pattern?: RegExp;
}

const MISSING: YcFailure = {
  code: 'NOT_FOUND',
  detail: 'the folder, or something else that it needs, does not exist.',
};
const DEADLINE: YcFailure = { code: 'TIMEOUT', detail: 'Yandex Cloud did not finish in time.', retryable: true };
const SIGNED_OUT: YcFailure = {
  code: 'AUTHENTICATION',
  detail: "Yandex Cloud does not accept the profile's credentials.",
  hint: 'Renew the session of the profile outside of infra (yc init, or a service account key), then run again.',
};
const UPDATE = 'yc components update';
export const SEE_LOG = 'See the log of yc in ~/.config/yandex-cloud/logs.';

/** The known errors of `yc`. The first match wins, so authentication comes first. */
const MARKERS: readonly Marker[] = [
  {
    pattern: /is not supported for IAM token exchange/i,
    code: 'AUTHENTICATION',
    detail: "the profile's OAuth token is of a kind that is no longer accepted.",
    hint: 'Give the profile a service account key or a federation.',
  },
  {
    pattern:
      /iam token create failed|OAuth token is invalid|token is invalid|does not registered in Yandex|service account token from instance metadata|code = UNAUTHENTICATED|code = Unauthenticated/,
    ...SIGNED_OUT,
  },
  { statuses: ['UNAUTHENTICATED'], ...SIGNED_OUT },
  {
    statuses: ['PERMISSION_DENIED'],
    code: 'PERMISSION_DENIED',
    detail: 'the profile may not do this in the folder, or the folder is not there.',
  },
  {
    statuses: ['RESOURCE_EXHAUSTED'],
    pattern: /quota limit|limit on (maximum|total)/i,
    code: 'COMMAND_FAILED',
    detail: 'a quota is used up.',
    hint: 'Delete unused resources, or ask for a higher quota in the console.',
  },
  {
    statuses: ['RESOURCE_EXHAUSTED'],
    code: 'THROTTLED',
    detail: 'Yandex Cloud throttles, or a quota is used up.',
    retryable: true,
  },
  { statuses: ['NOT_FOUND'], ...MISSING },
  {
    statuses: ['ALREADY_EXISTS'],
    code: 'CONFLICT',
    detail: 'a resource of this name already exists in the folder.',
    hint: 'Adopt the existing resource, or choose another name.',
  },
  {
    statuses: ['FAILED_PRECONDITION', 'ABORTED'],
    code: 'CONFLICT',
    detail: 'the resource is in use, not empty, protected, or being changed.',
  },
  { statuses: ['DEADLINE_EXCEEDED'], ...DEADLINE },
  {
    statuses: ['INVALID_ARGUMENT', 'OUT_OF_RANGE'],
    code: 'COMMAND_FAILED',
    detail: 'Yandex Cloud refused the request as invalid.',
    hint: SEE_LOG,
  },
  { statuses: ['UNAVAILABLE'], code: 'COMMAND_FAILED', detail: 'Yandex Cloud could not be reached.' },
  { statuses: ['CANCELLED'], code: 'COMMAND_FAILED', detail: 'the request or its operation was cancelled.' },
  {
    statuses: ['UNIMPLEMENTED'],
    code: 'COMMAND_FAILED',
    detail: 'the service does not offer this call to this version of yc.',
    hint: UPDATE,
  },
  {
    statuses: ['UNKNOWN', 'INTERNAL', 'DATA_LOSS'],
    code: 'COMMAND_FAILED',
    detail: 'Yandex Cloud had a fault of its own.',
    hint: SEE_LOG,
  },
  { statuses: [null], pattern: /with (id or )?name ".*" not found/i, ...MISSING },
  {
    statuses: [null],
    pattern: /\bprofile ["'].*["'] (was )?not found/,
    code: 'COMMAND_FAILED',
    detail:
      'yc has no such profile. Unless a credential of ~/.config/infra/config.yaml names another, it is "default".',
    hint: 'yc config profile list',
  },
  {
    statuses: [null],
    pattern: /endpoint should be set/,
    code: 'COMMAND_FAILED',
    detail: 'the profile of yc has no endpoint. Run `yc config set endpoint api.cloud.yandex.net:443`.',
    hint: 'In a pipeline, add that command to the end of .github/actions/yc/action.yml, with "$folder/yc" for yc.',
  },
  { statuses: [null], pattern: /context deadline exceeded/i, ...DEADLINE },
];

const STATUS = /rpc error: code = ([A-Za-z_]{1,40}) desc = /;
/** Strict, because the match is shown to the user and other text might be a secret. */
const QUOTA_NAME = /Quota limit ((?:vpc|compute)(?:\.[a-z][a-zA-Z]{0,40}){1,3}) exceeded/;
const UNKNOWN_FLAG = /^ERROR: (?:execute command: )?unknown flag: (--[a-z0-9-]+)$/;
const UNKNOWN_COMMAND = /^ERROR: (?:execute command: )?unknown command ["']([a-z0-9 -]{1,200})["']/im;
const MISSING_PORT = 'ERROR: execute command: run command: for rule spec port or [from/to]-port fields is required';
const RULE_FLAGS: readonly string[] = ['--rule', '--add-rule'];
/** The error is at the start of stderr. */
const MAX_SEARCHED = 65_536;

export const GONE: YcFailure = { code: 'NOT_FOUND', detail: 'it does not exist.' };
export const OTHER_NOT_FOUND: YcFailure = {
  code: 'COMMAND_FAILED',
  detail:
    'yc reports "not found", but not for this resource. The folder, the profile or another resource may be missing.',
  suggestsDoctor: true,
};

export function failureOf(result: CommandResult, words: Words): YcFailure {
  if (result.end === 'exited') return exitFailure(result, words);
  const seconds = `${(result.elapsedMs / 1000).toFixed(1)} s`;
  const byEnd: Record<typeof result.end, YcFailure> = {
    not_started: { code: 'UNAVAILABLE', detail: 'yc could not be started.', isDefinite: true, suggestsDoctor: true },
    prevented: notSent('the run was interrupted before yc started'),
    timeout: { code: 'TIMEOUT', detail: `yc timed out and was stopped after ${seconds}.`, retryable: true },
    overflow: { code: 'INVALID_RESPONSE', detail: 'yc exceeded the output limit, and was stopped.' },
    aborted: {
      code: 'COMMAND_FAILED',
      detail: `the run was interrupted; yc was stopped after ${seconds}.`,
      isCutShort: true,
    },
    signal: { code: 'COMMAND_FAILED', detail: `yc was ended by a signal after ${seconds}.`, isCutShort: true },
  };
  return byEnd[result.end];
}

const REFUSALS: readonly Code[] = ['UNSUPPORTED', 'PERMISSION_DENIED', 'NOT_FOUND', 'CONFLICT', 'COMMAND_FAILED'];

/** `yc` or the service has said no. A timeout, a rate limit, a lost sign-in or a garbled answer says nothing of the service. */
export function isRefusal({ code, isDefinite, isCutShort }: YcFailure): boolean {
  return REFUSALS.includes(code) && !isDefinite && !isCutShort;
}

function notSent(reason: string): YcFailure {
  return { code: 'COMMAND_FAILED', detail: `${reason}; nothing was sent.`, isDefinite: true };
}

function exitFailure(result: CommandResult, words: Words): YcFailure {
  if (result.isSuccess)
    return { code: 'INVALID_RESPONSE', detail: 'the response of yc is not one JSON document of the expected shape.' };
  const refusal = parserRefusal(result, words);
  if (refusal !== null) return refusal;
  const stderr = result.stderr.slice(0, MAX_SEARCHED);
  const lacked = lackedCommand(stderr, words);
  if (lacked !== null)
    return {
      code: 'UNSUPPORTED',
      detail: `this version of yc has no command "yc ${lacked}", and may be too old.`,
      hint: UPDATE,
    };
  const unknown = `yc ended with exit code ${result.exitCode} for a reason that infra does not know.`;
  return (
    knownFailure(statusOf(STATUS.exec(stderr)?.[1]), stderr) ?? {
      code: 'COMMAND_FAILED',
      detail: unknown,
      hint: SEE_LOG,
    }
  );
}

/** Why an operation failed, going by the code and the text of its error. */
export function operationFailure(code: number | string | null, text: string): YcFailure {
  const unknown = 'its operation failed for a reason that infra does not know.';
  return knownFailure(statusOf(code), text.slice(0, MAX_SEARCHED)) ?? { code: 'COMMAND_FAILED', detail: unknown };
}

function knownFailure(status: Status | null, stderr: string): YcFailure | null {
  const marker = MARKERS.find(
    (each) => (each.statuses?.includes(status) ?? true) && (each.pattern?.test(stderr) ?? true),
  );
  if (marker === undefined) return null;
  const quota = QUOTA_NAME.exec(stderr)?.[1];
  return { ...marker, ...(status && { status }), ...(quota && { detail: `the quota ${quota} is used up.` }) };
}

/** `yc` prints `NotFound` or `NOT_FOUND`, and Go spells `Canceled` with one l. An operation has the number. */
function statusOf(code: number | string | null | undefined): Status | null {
  if (typeof code === 'number') return STATUSES[code] ?? null;
  const letters = code?.toUpperCase().replaceAll('_', '').replace('CANCELED', 'CANCELLED');
  return STATUSES.find((status) => status.replaceAll('_', '') === letters) ?? null;
}

/** The status and its usual cause, in words that may be shown and logged. Null if `yc` gave no status. */
export function answerOf({ status, detail }: YcFailure): string | null {
  return status === undefined ? null : `${status} (${detail.replace(/\.$/, '')})`;
}

/** Only an exact match proves that the local parser refused the command and nothing was sent. */
function parserRefusal({ exitCode, stdout, stderr }: CommandResult, words: Words): YcFailure | null {
  if (exitCode !== 1 || stdout !== '') return null;
  const text = stderr.trim();
  const unknown = UNKNOWN_FLAG.exec(text)?.[1];
  if (unknown !== undefined && words.includes(unknown))
    return { ...notSent(`this version of yc does not know ${unknown}`), hint: UPDATE };
  const hasRule = words.some((word) => RULE_FLAGS.includes(word));
  return hasRule && text === MISSING_PORT ? notSent('yc asks for a port in a rule that has none') : null;
}

/** The command's words up to the one that `yc` does not know. Old versions quote several words, in single quotes. */
function lackedCommand(stderr: string, words: Words): string | null {
  const unknown = UNKNOWN_COMMAND.exec(stderr)?.[1]?.split(' ') ?? [];
  const command = beforeFlags(words);
  const end = command.findLastIndex((word) => unknown.includes(word));
  return end < 0 ? null : command.slice(0, end + 1).join(' ');
}

export function beforeFlags(words: Words): Words {
  const first = words.findIndex((word) => word.startsWith('-'));
  return first < 0 ? words : words.slice(0, first);
}

export function commandName(words: Words): string {
  return `yc ${beforeFlags(words).join(' ')}`;
}

export function operationInError({ end, stderr }: CommandResult): string | null {
  if (end !== 'exited') return null;
  return /\boperation \(id=([a-z0-9]{20})\)/.exec(stderr.slice(0, MAX_SEARCHED))?.[1] ?? null;
}

/** The resource that a `get` asked for, by id or by name. */
export type Asked = { readonly kind: string; readonly by: 'id' | 'name'; readonly value: string };

const ERROR = /^ERROR: /gm;
const LINE = /^ERROR: (?:execute command: )?(?:run command: )?(?:rpc error: code = not_?found desc = )?(.*?)\s*$/im;

/** Whether the error says that exactly the requested resource is missing, and not its folder or the profile. */
export function saysGone({ stdout, stderr }: CommandResult, { kind, by, value }: Asked): boolean {
  if (stdout.trim() !== '' || stderr.match(ERROR)?.length !== 1) return false;
  const noun = kind.replace('_', '[ _-]?');
  const key = by === 'id' ? 'id(?: or name)?' : '(?:id or )?name';
  const named = `(?:with ${key} )?(?:[a-z]+\\.Id\\(value=${value}\\)|"${value}"|'${value}'|${value})`;
  return new RegExp(`^(?:${noun} )?${named} (?:is |was )?not found\\.?$`, 'i').test(LINE.exec(stderr)?.[1] ?? '');
}
