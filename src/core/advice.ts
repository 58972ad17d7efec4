// Advice that names a command. The command stays data, so that advice given on the emulator never acts on the real cloud:
// the library adds the flags of the run to an `infra` command, and leaves out a command of the cloud's own tools.
// The layout keeps each command on a line, so that it can be pasted.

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

/** A command that gets no more flags, such as one of `gcloud` or `yc`, or a page of a cloud's console. */
interface FinishedCommand {
  readonly text: string;
  readonly isHarmless: boolean;
}

export type Advice = readonly (string | Command | FinishedCommand)[];

/** A plain text, or one with commands. */
export type Hint = (string & { readonly passOnWithHintOf?: never }) | Advice;

/** A hint whose commands have become text. It is no `Hint`, so the compiler finds a copy that would lose them. */
type HintText = string & { readonly passOnWithHintOf?: true };

/** The library puts the run's playbooks here. */
export const PLAYBOOK = { placeholder: '<playbook>' } as const;
/** For a resource whose URN is not known yet. */
export const SOME_URN = { placeholder: '<urn>' } as const;

export function infra(verb: SuggestedVerb, ...words: readonly Word[]): Advice {
  return [{ verb, words }];
}

/** A cloud's own command or console page. A run on the emulator leaves it out. */
export function onRealCloud(text: string): Advice {
  return [{ text, isHarmless: false }];
}

/** A cloud's own command that only reads or signs in. A run on the emulator shows it too. */
export function harmless(text: string): Advice {
  return [{ text, isHarmless: true }];
}

/** A command that takes none of the run's flags, or has them already. */
export function finished(text: string): Advice {
  return [{ text, isHarmless: true }];
}

/** The tag of a template that has commands: advice`Then run ${infra('recover')}.` */
export function advice(texts: TemplateStringsArray, ...inserted: readonly Hint[]): Advice {
  return texts.flatMap((text, index) => [text, inserted[index] ?? []].flat());
}

export function hintText(hint: Hint): string {
  if (typeof hint === 'string') return hint;
  return hint
    .map((part) => (typeof part === 'string' ? part : 'verb' in part ? commandText(part) : part.text))
    .join('');
}

export function distinctHints(hints: readonly Hint[]): readonly Hint[] {
  return [...new Map(hints.map((hint) => [hintText(hint), hint])).values()];
}

export function joinHints(hints: readonly Hint[], separator: Hint): Hint {
  const parts = hints.flatMap((hint, index) => (index === 0 ? hint : [separator, hint].flat()));
  return parts.every((part) => typeof part === 'string') ? parts.join('') : parts;
}

/** Changes the text of each part. An `infra` command whose text changes is a command no more. */
export function reword(hint: Hint, change: (text: string) => string): Hint {
  if (typeof hint === 'string') return change(hint);
  return hint.map((part) => {
    const [before, after] = [hintText([part]), change(hintText([part]))];
    if (after === before) return part;
    return typeof part === 'string' || 'verb' in part ? after : { ...part, text: after };
  });
}

export function commandText({ verb, words }: Command, quote = quoteArgument): string {
  return ['infra', verb, ...words.map((word) => (typeof word === 'string' ? quote(word) : word.placeholder))].join(' ');
}

export interface Hinted {
  /** Null if there is nothing to suggest. */
  readonly hint: HintText | null;
  /** The same with its commands as data. Not part of the JSON. */
  readonly advice?: Advice | undefined;
}

export function hinted(hint: Hint | null): Hinted {
  return hint === null || typeof hint === 'string' ? { hint } : { hint: hintText(hint), advice: hint };
}

/** A copy of a diagnostic may have got another `hint`, and still have the `advice` of the first. */
export function hintOf({ hint: text, advice: parts }: Hinted): Hint | null {
  const hint: string | null = text;
  return parts !== undefined && hintText(parts) === hint ? parts : hint;
}

// No leading `=` or `~`: shells expand those.
const PLAIN_WORD = /^[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*$/;

/** Quotes an argument of a suggested command for a POSIX shell, if it needs quotes. */
export function quoteArgument(word: string): string {
  return PLAIN_WORD.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
