// Advice that names an `infra` command. The command stays data, so that the library can add the flags of the run to it:
// without them, a command that was suggested on the emulator would act on the real cloud.

export type SuggestedVerb =
  | 'plan'
  | 'apply'
  | 'adopt'
  | 'destroy'
  | 'drift'
  | 'orphans'
  | 'forget'
  | 'recover'
  | 'doctor'
  | 'why'
  | 'unlock'
  | `log ${'show' | 'verify' | 'owned' | 'copy'}`;

/** An argument is quoted where a shell needs that. A placeholder, such as `<digest>`, is for the reader to fill in. */
export type Word = string | { readonly placeholder: string };

export interface Command {
  readonly verb: SuggestedVerb;
  readonly words: readonly Word[];
}

export type Advice = readonly (string | Command)[];

/** A plain text, or one with commands. */
export type Hint = string | Advice;

/** The library puts the run's playbooks here. */
export const PLAYBOOK = { placeholder: '<playbook>' } as const;
/** For a resource whose URN is not known yet. */
export const SOME_URN = { placeholder: '<urn>' } as const;

export function infra(verb: SuggestedVerb, ...words: readonly Word[]): Advice {
  return [{ verb, words }];
}

/** The tag of a template that has commands: advice`Then run ${infra('recover')}.` */
export function advice(texts: TemplateStringsArray, ...inserted: readonly Hint[]): Advice {
  return texts.flatMap((text, index) => [text, inserted[index] ?? []].flat());
}

export function hintText(hint: Hint, write: (command: Command) => string = commandText): string {
  return typeof hint === 'string' ? hint : hint.map((part) => (typeof part === 'string' ? part : write(part))).join('');
}

export function commandText({ verb, words }: Command, quote = quoteArgument): string {
  return ['infra', verb, ...words.map((word) => (typeof word === 'string' ? quote(word) : word.placeholder))].join(' ');
}

export interface Hinted {
  /** Null if there is nothing to suggest. */
  readonly hint: string | null;
  /** The same with its commands as data, until they have the flags of the run. Not part of the JSON. */
  readonly advice?: Advice | undefined;
}

export function hinted(hint: Hint | null): Hinted {
  return hint === null || typeof hint === 'string' ? { hint } : { hint: hintText(hint), advice: hint };
}

/** A copy of a diagnostic may have got another `hint`, and still have the `advice` of the first. */
export function hintOf({ hint, advice: parts }: Hinted): Hint | null {
  return parts !== undefined && hintText(parts) === hint ? parts : hint;
}

// No leading `=` or `~`: shells expand those.
const PLAIN_WORD = /^[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*$/;

/** Quotes an argument of a suggested command for a POSIX shell, if it needs quotes. */
export function quoteArgument(word: string): string {
  return PLAIN_WORD.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
