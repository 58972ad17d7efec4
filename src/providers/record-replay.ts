import * as z from 'zod/mini';
import type { Diagnostic } from '../core/diagnostics.ts';
import type { Json, JsonObject } from '../core/values/value.ts';
import type { OpenedProvider, ProviderRequest } from './lifecycle-provider.ts';

/** One read of a cloud. The cloud's own data is in the `body` of the request and of the response. */
export interface TapedRead<Answer extends object> {
  readonly request: JsonObject;
  /** The request as a person reads it. */
  readonly words: string;
  ask(): Promise<Answer>;
  /** Hides the secrets that only the provider can know. The tape hides the rest, and tells the playbook's own strings. */
  hide(body: Json, isPublic: (text: string) => boolean): Json;
  /** Tells a recorded response from a damaged one. */
  readonly shape: z.ZodMiniType;
  unanswered(why: Diagnostic): Answer;
}

/** Stands between a provider and its cloud under `plan --record` and `--replay`. */
export interface Tape {
  /** The cloud is never asked, so no credential is needed. */
  readonly isReplay: boolean;
  exchange<Answer extends object>(read: TapedRead<Answer>): Promise<Answer>;
}

const word = z.union([z.string(), z.object({ placeholder: z.string() })]);
const command = z.object({ verb: z.string(), words: z.array(word) });
const cloudCommand = z.object({ text: z.string(), isHarmless: z.boolean() });

export const RECORDED_DIAGNOSTIC = z.looseObject({
  code: z.string(),
  severity: z.enum(['error', 'warning', 'note']),
  summary: z.string(),
  detail: z.string(),
  hint: z.nullable(z.string()),
  advice: z.optional(z.array(z.union([z.string(), command, cloudCommand]))),
});

type SignIn = Exclude<OpenedProvider, { kind: 'open' }> | { readonly kind: 'open' };

/** Records whether a step's auth was usable, so that a replay leaves the same steps unread. */
export async function openTaped(
  tape: Tape,
  { provider, auth }: ProviderRequest,
  open: () => Promise<OpenedProvider>,
): Promise<OpenedProvider> {
  const signIn = await tape.exchange<SignIn>({
    request: {
      service: 'sign-in',
      provider,
      type: auth?.type ?? null,
      name: auth?.credential ?? auth?.tokenEnv ?? null,
    },
    words: 'the sign-in',
    ask: () => open().then((opened) => (opened.kind === 'open' ? { kind: 'open' } : opened)),
    hide: (body) => body,
    shape: z.union([z.object({ kind: z.literal('open') }), z.object({ why: RECORDED_DIAGNOSTIC })]),
    unanswered: () => ({ kind: 'open' }),
  });
  return signIn.kind === 'open' ? open() : signIn;
}
