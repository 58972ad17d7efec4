import { type Code, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { CommandResult } from '../../command-runner.ts';
import type { Words } from '../kind.ts';
import { operationInError } from './answers.ts';

/** Why a command failed. It never quotes the output, which may hold secrets. */
export interface YcFailure {
  readonly code: Code;
  readonly detail: string;
  readonly hint: string | null;
  readonly retryable: boolean;
  /** The operation that an error named; it can be looked up. */
  readonly operationId: string | null;
  /** Nothing was sent: it never ran, or its own parser refused its arguments. */
  readonly isDefinite: boolean;
}

interface Marker {
  /** The outermost gRPC status, in lower case without "_". Left out: any. */
  readonly status?: readonly string[];
  /** Matched anywhere in the output of `yc`. */
  readonly pattern?: RegExp;
  readonly code: Code;
  readonly detail: string;
  readonly hint?: string;
  readonly retryable?: boolean;
}

const LOG_IN = 'Renew the session of the profile outside of infra (yc init, or a service account key), then run again.';
const MISSING = 'the folder, or something else that it needs, does not exist.';
const REFUSED = 'Yandex Cloud refused the request';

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
    code: 'AUTHENTICATION',
    detail: "Yandex Cloud does not accept the profile's credentials.",
    hint: LOG_IN,
  },
  {
    status: ['permissiondenied'],
    code: 'PERMISSION_DENIED',
    detail: 'the profile may not do this in the folder, or the folder is not there.',
  },
  {
    status: ['resourceexhausted'],
    pattern: /quota limit|limit on maximum/i,
    code: 'COMMAND_FAILED',
    detail: 'a quota is used up.',
    hint: 'Delete unused resources, or ask for a higher quota in the console.',
  },
  { status: ['resourceexhausted'], code: 'THROTTLED', detail: 'Yandex Cloud throttles.', retryable: true },
  { status: ['notfound'], code: 'NOT_FOUND', detail: MISSING },
  {
    status: ['alreadyexists'],
    code: 'CONFLICT',
    detail: 'a resource of this name already exists in the folder.',
    hint: 'Adopt the existing resource, or choose another name.',
  },
  {
    status: ['failedprecondition', 'aborted'],
    code: 'CONFLICT',
    detail: 'the resource is in use, not empty, protected, or being changed.',
  },
  {
    status: ['deadlineexceeded'],
    code: 'TIMEOUT',
    detail: 'Yandex Cloud did not answer in time.',
    retryable: true,
  },
  { status: ['invalidargument'], code: 'COMMAND_FAILED', detail: `${REFUSED} as invalid.` },
  { status: ['unavailable'], code: 'COMMAND_FAILED', detail: 'Yandex Cloud could not be reached.' },
  { status: [''], pattern: /with (id or )?name ".*" not found/i, code: 'NOT_FOUND', detail: MISSING },
  {
    status: [''],
    pattern: /context deadline exceeded/i,
    code: 'TIMEOUT',
    detail: 'Yandex Cloud did not answer in time.',
    retryable: true,
  },
];

const STATUS = /rpc error: code = ([A-Za-z_]{1,40}) desc = /;

function statusIn(text: string): string {
  return (STATUS.exec(text)?.[1] ?? '').toLowerCase().replaceAll('_', '');
}

function markerOf(text: string): Marker | undefined {
  const status = statusIn(text);
  return MARKERS.find((marker) => (marker.status?.includes(status) ?? true) && (marker.pattern?.test(text) ?? true));
}

/** Strict, because the match is shown to the user and other text might be a secret. */
const QUOTA_NAME = /Quota limit ((?:vpc|compute)(?:\.[a-z][a-zA-Z]{0,40}){1,3}) exceeded/;
const UNKNOWN_FLAG = /^ERROR: (?:execute command: )?unknown flag: (--[a-z0-9-]+)$/;
const MISSING_PORT = 'ERROR: execute command: run command: for rule spec port or [from/to]-port fields is required';
const RULE_FLAGS: readonly string[] = ['--rule', '--add-rule'];
/** The error is at the start of stderr. */
const MAX_SEARCHED = 65_536;

export function failure(code: Code, detail: string, more: Partial<YcFailure> = {}): YcFailure {
  return { code, detail, hint: null, retryable: false, operationId: null, isDefinite: false, ...more };
}

export const GONE = failure('NOT_FOUND', 'it does not exist.');

/** A "not found" about something else than the requested resource. */
export function otherNotFound({ operationId }: YcFailure): YcFailure {
  const detail =
    'yc reports "not found", but not for this resource. The folder, the profile or another resource may be missing.';
  return failure('COMMAND_FAILED', detail, { operationId, hint: 'infra doctor' });
}

export function failureOf(result: CommandResult, words: Words): YcFailure {
  const seconds = `${(result.elapsedMs / 1000).toFixed(1)} s`;
  switch (result.end) {
    case 'not_started':
      return failure('UNAVAILABLE', 'yc could not be started.', { isDefinite: true, hint: 'infra doctor' });
    case 'prevented':
      return failure('COMMAND_FAILED', 'the run was interrupted before yc started; nothing was sent.', {
        isDefinite: true,
      });
    case 'timeout':
      return failure('TIMEOUT', `yc timed out and was stopped after ${seconds}.`, {
        retryable: true,
      });
    case 'overflow':
      return failure('INVALID_RESPONSE', 'yc exceeded the output limit, and was stopped.');
    case 'aborted':
      return failure('COMMAND_FAILED', `the run was interrupted; yc was stopped after ${seconds}.`);
    case 'signal':
      return failure('COMMAND_FAILED', `yc was ended by a signal after ${seconds}.`);
    case 'exited':
      return result.exitCode === 0
        ? failure('INVALID_RESPONSE', 'the answer of yc is not one JSON document of the expected shape.')
        : exitFailure(result, words);
  }
}

function exitFailure(result: CommandResult, words: Words): YcFailure {
  const stderr = result.stderr.slice(0, MAX_SEARCHED);
  const refusal = parserRefusal(result, words);
  if (refusal !== null) return failure('COMMAND_FAILED', refusal, { isDefinite: true });
  const operationId = operationInError(stderr);
  const marker = markerOf(stderr);
  if (marker === undefined)
    return failure(
      'COMMAND_FAILED',
      `yc ended with exit code ${result.exitCode} for a reason that infra does not know.`,
      {
        operationId,
        hint: 'See the log of yc in ~/.config/yandex-cloud/logs.',
      },
    );
  const quota = QUOTA_NAME.exec(stderr)?.[1];
  const detail = quota === undefined ? marker.detail : `the quota ${quota} is used up.`;
  return failure(marker.code, detail, {
    operationId,
    hint: marker.hint ?? null,
    retryable: marker.retryable ?? false,
  });
}

/** Only an exact match proves that the local parser refused the command and nothing was sent. */
function parserRefusal({ exitCode, stdout, stderr }: CommandResult, words: Words): string | null {
  if (exitCode !== 1 || stdout !== '') return null;
  const text = stderr.trim();
  const unknown = UNKNOWN_FLAG.exec(text)?.[1];
  if (unknown !== undefined && words.includes(unknown))
    return `this version of yc does not know ${unknown}; nothing was sent.`;
  const hasRule = words.some((word) => RULE_FLAGS.includes(word));
  return hasRule && text === MISSING_PORT ? 'yc asks for a port in a rule that has none; nothing was sent.' : null;
}

export function failureDiagnostic({ code, detail, hint, retryable }: YcFailure, what: string): Diagnostic {
  return diagnostic(code, `${what}: ${detail}`, { hint, retryable });
}

/** The resource that a `get` asked for. */
export type Asked = { readonly kind: string } & ({ readonly id: string } | { readonly name: string });

const ERROR = /^ERROR: /gm;
const LINE = /^ERROR: (?:execute command: )?(?:run command: )?(?:rpc error: code = not_?found desc = )?(.*?)\s*$/im;

/** Whether the error says that exactly the requested resource is missing, and not its folder or the profile. */
export function saysGone({ stdout, stderr }: CommandResult, asked: Asked): boolean {
  if (stdout.trim() !== '' || stderr.match(ERROR)?.length !== 1) return false;
  const noun = asked.kind.replace('_', '[ _-]?');
  const [by, value] = 'id' in asked ? ['id(?: or name)?', asked.id] : ['(?:id or )?name', asked.name];
  const named = `(?:with ${by} )?(?:[a-z]+\\.Id\\(value=${value}\\)|"${value}"|'${value}'|${value})`;
  return new RegExp(`^(?:${noun} )?${named} (?:is |was )?not found\\.?$`, 'i').test(LINE.exec(stderr)?.[1] ?? '');
}
