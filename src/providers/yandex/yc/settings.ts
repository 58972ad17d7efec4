import { type Code, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/resource.ts';
import type { AuthSpec } from '../../../core/step.ts';
import type { ValueObject } from '../../../core/value.ts';
import { type InputField, numberField, problem, readInput, textField } from '../../kit/inputs.ts';
import { idRule } from '../inputs/formats.ts';

/** A step's `settings`. */
export interface YandexSettings {
  readonly folderId: string;
  /** Seconds. */
  readonly commandTimeout: number;
  /** In seconds. A create often takes minutes. */
  readonly mutationTimeout: number;
  readonly inventoryLimit: number;
}

/** The default, in seconds. */
export const COMMAND_TIMEOUT = 45;
const DEFAULTS = { commandTimeout: COMMAND_TIMEOUT, mutationTimeout: 300, inventoryLimit: 10_000 };
/** The API refuses a larger list. */
export const API_LIMIT = 1000;
const MILLISECOND = 0.001;

const FIELDS: readonly InputField[] = [
  textField('folder_id', { required: true, isStatic: true, rule: idRule }),
  numberField('command_timeout', { min: MILLISECOND, max: 300, step: MILLISECOND }),
  numberField('mutation_timeout', { min: MILLISECOND, max: 3600, step: MILLISECOND }),
  numberField('inventory_limit', { min: 1, max: 100_000 }),
];

export type SettingsReading =
  | { readonly kind: 'ok'; readonly settings: YandexSettings }
  | { readonly kind: 'invalid'; readonly problems: readonly InputProblem[] };

/** The folder is required: the profile's own folder is never used. */
export function readSettings(given: ValueObject | null): SettingsReading {
  if (given === null) {
    const detail = 'settings.folder_id is missing: infra never uses the folder of a profile.';
    return { kind: 'invalid', problems: [problem([], detail, 'MISSING_KEY', 'settings: { folder_id: <folder id> }')] };
  }
  const { values, problems } = readInput(FIELDS, given, 'setting');
  if (problems.length > 0) return { kind: 'invalid', problems };
  return {
    kind: 'ok',
    settings: {
      folderId: String(values['folder_id']),
      commandTimeout: Number(values['command_timeout'] ?? DEFAULTS.commandTimeout),
      mutationTimeout: Number(values['mutation_timeout'] ?? DEFAULTS.mutationTimeout),
      inventoryLimit: Number(values['inventory_limit'] ?? DEFAULTS.inventoryLimit),
    },
  };
}

export function listLimit({ inventoryLimit }: YandexSettings): number {
  return Math.min(inventoryLimit, API_LIMIT);
}

export interface ProfileCredential {
  readonly type: string;
  readonly profile?: string | undefined;
}

export type ResolvedProfile =
  | { readonly kind: 'ok'; readonly profile: string }
  | { readonly kind: 'unusable'; readonly why: Diagnostic };

const DEFAULT_PROFILE = 'default';
const PROFILE = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,99}$/;

function unusable(code: Code, detail: string, hint: string | null = null): ResolvedProfile {
  return { kind: 'unusable', why: diagnostic(code, detail, { hint, retryable: false }) };
}

/** Only the caller's configuration can name a profile, never a playbook. */
export function resolveProfile(
  auth: AuthSpec | null,
  credentials: Readonly<Record<string, ProfileCredential>>,
): ResolvedProfile {
  if (auth === null)
    return unusable(
      'AUTH_REQUIRED',
      'The step has no auth block, and there is no ambient fallback: add auth to the step or to defaults.',
      'auth: { type: yc_profile }',
    );
  if (auth.type !== 'yc_profile')
    return unusable('AUTH_REQUIRED', `Yandex Cloud is reached with auth of type yc_profile, not ${auth.type}.`);
  if (auth.credential === null) return { kind: 'ok', profile: DEFAULT_PROFILE };
  const known = Object.keys(credentials);
  const credential = Object.hasOwn(credentials, auth.credential) ? credentials[auth.credential] : undefined;
  if (credential === undefined) {
    if (known.length === 0) return { kind: 'ok', profile: DEFAULT_PROFILE };
    const detail = `The credential ${auth.credential} is not among the configured ones: ${known.join(', ')}.`;
    return unusable('UNKNOWN_CREDENTIAL', detail);
  }
  if (credential.type !== 'yc_profile')
    return unusable(
      'UNKNOWN_CREDENTIAL',
      `The credential ${auth.credential} is of type ${credential.type}, not yc_profile.`,
    );
  const profile = credential.profile ?? DEFAULT_PROFILE;
  return PROFILE.test(profile)
    ? { kind: 'ok', profile }
    : unusable('UNKNOWN_CREDENTIAL', `The profile of the credential ${auth.credential} is not a valid profile name.`);
}
