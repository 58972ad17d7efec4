// Hints that suggest a command. The command is kept as data and not as text, so that advice from a run on the emulator
// never acts on the real cloud: the library adds the run's flags to an `infra` command, and on the emulator leaves out
// a `gcloud` or `yc` command. The layout also never wraps a command, so that it can be pasted.
// A resource in a sentence is data too: JSON prints its URN, and a report for people names its step.

import { distinctBy } from './distinct.ts';
import { isUrn } from './steps/address.ts';

export type SuggestedVerb =
  | 'import'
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

/**
 * One word of a suggested command. A string is an argument, and is quoted if a shell needs that. A placeholder, such as
 * `<digest>`, is printed as it is, for the reader to fill in.
 */
export type Word = string | { readonly placeholder: string };

export interface Command {
  readonly verb: SuggestedVerb;
  readonly words: readonly Word[];
}

/**
 * A suggested command to which none of the run's flags are added, such as a `gcloud` or `yc` command or a console URL.
 */
interface FinishedCommand {
  readonly text: string;
  readonly isHarmless: boolean;
  /** Of an `infra` command that has the run's flags: its words, so that a report can put a step in place of a URN. */
  readonly command?: Command;
  readonly enabling?: Enabling;
  /** It is no command, but this line for a file, which a terminal shows alone. */
  readonly line?: string;
  /** It is no command, but YAML inside a sentence, which a backslash can't continue. */
  readonly isYaml?: true;
}

/** A command that enables APIs, in parts, so that a report can join those for one project. */
interface Enabling {
  /** As the cloud names it. The command may have another name for it. */
  readonly project: string;
  readonly before: string;
  readonly apis: readonly string[];
  readonly after: string;
  /** The command has the project's id, which people know better than its number. */
  readonly hasId: boolean;
  /** The number of APIs that one call may enable. */
  readonly most: number;
}

/** A resource in a sentence. */
export interface Mention {
  readonly urn: string;
  /** It follows in brackets, which it shares with the resource's step: `<urn> (stack prod)`. */
  readonly note?: string;
  /** The step comes first: `db (<urn>)`. */
  readonly step?: string;
}

/** A key of a step, and the value that it should get. advised-edits.ts words it. */
export interface PlainEdit {
  /** The keys that lead to it, such as `input`. */
  readonly under?: readonly string[];
  readonly key: string;
  /** Null stands for any new value. */
  readonly value: string | number | boolean | null;
  /** The key is the cloud's own deletion protection. */
  readonly turnsOff?: boolean;
  /** It could harm another stack that reads the step. */
  readonly isForOneStack?: boolean;
  /** It is meant for one change, so a template on `infra.stack` may spare the other stacks. */
  readonly liftsProtection?: boolean;
}

/** Edits in a sentence, whose place the plan has yet to find. */
export interface UnplacedEdits {
  readonly words: string;
  readonly edits: readonly PlainEdit[];
  /** Default: the diagnostic's step. */
  readonly address?: string;
  /** They are also for the stack's other steps that change this field to the same value. */
  readonly movedField?: string;
  /** They complete the edits before them. */
  readonly isAlong?: true;
  /** The words advise `--prune`, and have no edits. */
  readonly isAboutPrune?: true;
}

export type Advice = readonly (string | Command | FinishedCommand | Mention | UnplacedEdits)[];

/** A suggestion or any other sentence: a plain text, or a list of strings, commands and resources. */
export type Hint = string | Advice;

/** A placeholder in a suggested command, which the library replaces with the paths of the run's playbooks. */
export const PLAYBOOK = { placeholder: '<playbook>' } as const;
/** A placeholder in a suggested command, for a resource whose URN is still unknown. */
export const SOME_URN = { placeholder: '<urn>' } as const;

export function infra(verb: SuggestedVerb, ...words: readonly Word[]): Advice {
  return [{ verb, words }];
}

/** Suggests a command or console page of the real cloud. A run on the emulator leaves this suggestion out. */
export function onRealCloud(text: string): Advice {
  return [{ text, isHarmless: false }];
}

export function enablingApis(enabling: Enabling): Advice {
  const { before, apis, after, most } = enabling;
  const calls = apis.flatMap((_, at) =>
    at % most === 0 ? [before, ...apis.slice(at, at + most), after].join(' ') : [],
  );
  return [{ text: calls.join(' && '), isHarmless: false, enabling }];
}

/** Undefined unless the whole hint is from `enablingApis`. */
export function enablingIn({ hint }: { readonly hint: Hint | null }): Enabling | undefined {
  const [only, ...others] = [hint ?? []].flat();
  return others.length === 0 && typeof only === 'object' && 'text' in only ? only.enabling : undefined;
}

/** Suggests a `gcloud` or `yc` command that only reads or signs in. A run on the emulator shows it too. */
export function harmless(text: string): Advice {
  return [{ text, isHarmless: true }];
}

/** Suggests a command that is shown as it is, because it needs none of the run's flags or has them already. */
export function finished(text: string): Advice {
  return [{ text, isHarmless: true }];
}

export function lineToPaste(line: string): Advice {
  return [{ text: `\`${line}\``, isHarmless: true, line }];
}

/** Several lines of YAML, which end a hint. */
export function linesToPaste(lines: readonly string[]): Advice {
  return lines.map((line) => ({ text: `\n${line}`, isHarmless: true, line }));
}

export function inlineYaml(text: string): Advice {
  return [{ text, isHarmless: true, isYaml: true }];
}

export function yamlIn(hint: Advice): readonly string[] {
  return hint.flatMap((part) => (typeof part !== 'string' && 'isYaml' in part ? part.text : []));
}

/** The hint's prose, and between it the lines to paste. */
export function splitAtLines(hint: Hint): readonly ({ readonly prose: Hint } | { readonly line: string })[] {
  if (typeof hint === 'string') return [{ prose: hint }];
  for (const [at, part] of hint.entries()) {
    if (typeof part === 'string' || !('line' in part)) continue;
    const pieces = [{ prose: hint.slice(0, at) }, { line: part.line }, ...splitAtLines(hint.slice(at + 1))];
    return pieces.filter((piece) => 'line' in piece || hintText(piece.prose).trim() !== '');
  }
  return [{ prose: hint }];
}

export function isUnplaced(part: Advice[number]): part is UnplacedEdits {
  return typeof part !== 'string' && 'edits' in part;
}

/** A template tag that builds a hint from text and commands: advice`Then run: ${infra('recover')}` */
export function advice(texts: TemplateStringsArray, ...inserted: readonly Hint[]): Advice {
  return texts.flatMap((text, index) => [text, inserted[index] ?? []].flat());
}

/** A resource for `sentence` or `advice`. It also takes a step's address, which for a prune is the URN. */
export function mention(urn: string, beside: Omit<Mention, 'urn'> = {}): Hint {
  const part = { urn, ...beside };
  return isUrn(urn) ? [part] : partText(part);
}

/** With commas between them. */
export function mentionAll(urns: readonly string[]): Hint {
  return joinHints(
    urns.map((urn) => mention(urn)),
    ', ',
  );
}

export function isMention(part: Advice[number]): part is Mention {
  return typeof part !== 'string' && 'urn' in part;
}

/** A template tag for a text that may name resources: sentence`It contains ${mention(urn)}.` Without any, a string. */
export function sentence(texts: TemplateStringsArray, ...inserted: readonly Hint[]): Hint {
  return joinHints([advice(texts, ...inserted)], '');
}

export function hintText(hint: Hint): string {
  return typeof hint === 'string' ? hint : hint.map(partText).join('');
}

function partText(part: Advice[number]): string {
  if (typeof part === 'string') return part;
  if (isUnplaced(part)) return part.words;
  if (!isMention(part)) return 'verb' in part ? commandText(part) : part.text;
  const noted = part.note === undefined ? part.urn : `${part.urn} (${part.note})`;
  return part.step === undefined ? noted : `${part.step} (${noted})`;
}

/** Puts a sentence in the place of each plain text of the hint. */
export function mapTexts(hint: Hint, change: (text: string) => Hint): Hint {
  return typeof hint === 'string'
    ? change(hint)
    : hint.flatMap((part) => (typeof part === 'string' ? change(part) : part));
}

export function distinctHints(hints: readonly Hint[]): readonly Hint[] {
  return distinctBy(hints, hintText);
}

export function joinHints(hints: readonly Hint[], separator: Hint): Hint {
  const parts = hints.flatMap((hint, index) => (index === 0 ? hint : [separator, hint].flat()));
  return parts.every((part) => typeof part === 'string') ? parts.join('') : parts;
}

/**
 * Passes the text of each part of the hint through `change`. An `infra` command or a resource whose text changes
 * becomes plain text. Never hide a secret with this alone: it misses one that spans two parts.
 */
export function rewordPublicParts(hint: Hint, change: (text: string) => string): Hint {
  if (typeof hint === 'string') return change(hint);
  return hint.map((part) => {
    const [before, after] = [hintText([part]), change(hintText([part]))];
    if (after === before) return part;
    if (typeof part === 'string' || !('text' in part)) return after;
    const { isHarmless, isYaml, line } = part;
    return { text: after, isHarmless, ...(isYaml && { isYaml }), ...(line !== undefined && { line: change(line) }) };
  });
}

/**
 * Passes the whole text through `change`, which so finds a secret that spans two parts. The result is plain text, unless
 * `parts` say the same.
 */
export function rewordSecretSafe(hint: Hint, change: (text: string) => string, parts = hint): Hint {
  const text = change(hintText(hint));
  return hintText(parts) === text ? parts : text;
}

/** Undefined for a command that is only a text. */
export function commandIn(part: Command | FinishedCommand | UnplacedEdits): Command | undefined {
  if (isUnplaced(part)) return undefined;
  return 'verb' in part ? part : part.command;
}

export function commandText({ verb, words }: Command, quote = quoteArgument): string {
  return ['infra', verb, ...words.map((word) => (typeof word === 'string' ? quote(word) : word.placeholder))].join(' ');
}

// A word that needs no quotes in a shell. It must not start with `=` or `~`, which shells expand.
const PLAIN_WORD = /^[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*$/;

/** Quotes an argument of a suggested command for a POSIX shell, if it needs quotes. */
export function quoteArgument(word: string): string {
  return PLAIN_WORD.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
