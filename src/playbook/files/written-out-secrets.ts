import { basename } from 'node:path';
import { containsSecret, isSensitiveKey } from '../../core/secrets/redaction.ts';
import { mayBeCredential } from '../../core/secrets/secret-forms.ts';
import { isNamedLikeSecret, isPublicText, isSecretField } from '../../core/secrets/secret-words.ts';
import type { Playbook } from '../../core/steps/step.ts';
import { eachLeaf } from '../../core/value-paths.ts';
import { NO_SECRET } from '../../core/values/readable-unknowns.ts';
import { isHidden } from '../../core/values/redaction-marks.ts';
import { type JsonObject, once } from '../../core/values/value.ts';

/** A YAML key whose value is neither a template nor empty, and the start of that value. */
const MEMBER =
  /(?:^|[\s{,])["']?([A-Za-z_][\w-]*)["']?\s*:(?=[ \t]*(?!["']?\{\{|\[ ?\]|\{ ?\})(\{|[^\s,}#][^\s,}]{0,300}))/gm;
/** The start of `password: { type: string }`. The loader knows whether such an input has a written default. */
const INPUT_DECLARATION = /:[ \t]*(?=\{[^{}]{0,300}\btype: (?:string|number|integer|boolean|array|object)\b)/g;
/** These keys hold the name or location of a secret, not its value. */
const NAMES_ONLY = /^credentials?$|_(?:env|file|name|id)$/;
/** A resource's name, or a list that starts with such a name or with a template. */
const NAME_OR_TEMPLATE = /^(\[["']?)?projects\/|^\[["']\{\{/;
/** A YAML key, and the workload value that its template starts with: `password: "{{ workload.db.word }}"`. */
const READS_WORKLOAD = /(?<![\w-])([\w-]+)["']?: *["']\{\{ *workload\.([\w.]+)/g;
/** An API's field, such as `dnsAuthorizations`. */
const CAMEL_CASE = /^[a-z]+[A-Z][a-zA-Z\d]*$/;

/** Where a secret may be spelt out: a line of a file, or a `--set` with its key. */
export interface SecretPlace {
  readonly path: string;
  readonly line?: number | undefined;
}

export function secretPlaceText({ path, line }: SecretPlace): string {
  return line === undefined ? path : `${path}:${line}`;
}

interface Source {
  readonly path: string;
  readonly text: string;
  readonly isSet?: true;
}

/** A key that sounds like a secret's, with the start of its written value. */
interface Suspect extends SecretPlace {
  readonly key: string;
  readonly value: string;
}

/** The first place where a run's files or `--set` values may spell out a secret, even in a step that infra skips. */
export function spelledSecret(
  { files, sets }: { readonly files: readonly Source[]; readonly sets: readonly string[] },
  playbook: Playbook,
  tokens: ReadonlySet<string>,
): SecretPlace | null {
  const ofSets = sets.map((set): Source => ({ path: `--set ${set.split('=', 1)[0]}`, text: set, isSet: true }));
  const withToken = [...files, ...ofSets].find(({ text }) => containsSecret(text, tokens));
  if (withToken !== undefined) {
    const index = withToken.text.split('\n').findIndex((line) => containsSecret(line, tokens));
    return placeIn(withToken, Math.max(index, 0) + 1);
  }
  const suspects = [...files, ...sets.map(asYaml)].flatMap(suspectMembers);
  const suspect = suspects.length === 0 ? undefined : suspects.find(secretAmong(suspects, playbook));
  if (suspect !== undefined) return { path: suspect.path, line: suspect.line };
  return writtenSecret(playbook) ?? setInSkippedSecret(files, ofSets, playbook);
}

/**
 * The passwords in the steps' secrets that no variable of `env` has. They may be written out although their secret names
 * another source, as `db://app:word@{{ env.HOST }}` does.
 */
export function passwordsBeside(env: JsonObject, { steps }: Playbook): readonly string[] {
  const secrets = steps.flatMap((step) => [...(step.secrets?.values() ?? [])]);
  const passwords = secrets.flatMap((secret) => passwordIn(String(secret.outline(NO_SECRET))) ?? []);
  return passwords.filter((password) => !Object.values(env).some((value) => String(value).includes(password)));
}

/** A `--set` that a field such as `password` reads. The loader recognises that secret only in a step that runs. */
function setInSkippedSecret(
  files: readonly Source[],
  sets: readonly Source[],
  { steps }: Playbook,
): SecretPlace | null {
  if (sets.length === 0 || steps.every(({ skip }) => skip === null)) return null;
  const reads = files.flatMap(({ text }) => [...text.matchAll(READS_WORKLOAD)]);
  const secretNames = reads.filter(([, key = '']) => isSecretField(key)).map(([, , name]) => name);
  const set = sets.find(({ text }) => secretNames.includes(text.split('=', 1)[0]));
  return set === undefined ? null : { path: set.path };
}

/** Whether a command may repeat this `--set`, although the run has a secret written out somewhere. */
export function isPublicSet(set: string, playbook: Playbook, tokens: ReadonlySet<string>): boolean {
  const value = set.slice(set.indexOf('=') + 1);
  if (containsSecret(set, tokens) || mayBeCredential(value) || suspectMembers(asYaml(set)).length > 0) return false;
  // Nobody has judged the inputs of a skipped step, which may take this value as its password.
  const isJudged = /^(true|false)$/.test(value) || playbook.steps.every(({ skip }) => skip === null);
  if (isJudged && writtenSecret(playbook) === null) return true;
  // This value may be a secret. It is none if the plan shows the value, and no secret has it.
  const secrets = playbook.steps.flatMap((step) => [...(step.secrets?.values() ?? [])]);
  const isInSecret = secrets.some((secret) => JSON.stringify(secret.reveal() ?? '').includes(value));
  return !isInSecret && [...shownMembers(playbook)].some((text) => text.split(/[^\w.-]/).includes(value));
}

function asYaml(set: string): Source {
  return { path: `--set ${set.split('=', 1)[0]}`, text: set.replace(/^.*?([^.[\]=]+)=/, '$1: '), isSet: true };
}

function placeIn({ path, isSet }: Source, line: number): SecretPlace {
  return isSet ? { path } : { path, line };
}

/** A secret that the loader has recognised. */
function writtenSecret(playbook: Playbook): SecretPlace | null {
  for (const step of [...playbook.steps, ...(playbook.defaults ?? [])]) {
    const [written] = [...(step.secrets ?? [])].find(([, { isWritten }]) => isWritten) ?? [];
    const key = step.auth?.token != null ? 'auth.token' : written && `input.${written}`;
    if (key === undefined) continue;
    const { file, line } = step.positions.get(key) ?? step.source;
    return { path: file, line };
  }
  return null;
}

function suspectMembers(source: Source): readonly Suspect[] {
  const text = source.text.replace(INPUT_DECLARATION, '');
  const found: Suspect[] = [];
  let [line, counted] = [1, 0];
  const isSuspect = once((key) => (isSensitiveKey(key) || isNamedLikeSecret(key)) && !NAMES_ONLY.test(key));
  for (const { 0: whole, 1: key = '', 2: written = '', index } of text.matchAll(MEMBER)) {
    if (!isSuspect(key)) continue;
    const start = index + whole.indexOf(key);
    line += text.slice(counted, start).split('\n').length - 1;
    counted = start;
    const value = written.replace(/^["']|["']$/g, '');
    const isName = NAME_OR_TEMPLATE.test(value) || (value !== '' && isPublicText(value));
    if (!isName) found.push({ ...placeIn(source, line), key, value: value.startsWith('[{') ? '{' : value });
  }
  return found;
}

/**
 * A kind has judged each field of a step's input, by its table: a secret is redacted there, and the plan shows the rest.
 * So a guess from the name counts only for the text that no kind has seen.
 */
function secretAmong(suspects: readonly Suspect[], playbook: Playbook): (suspect: Suspect) => boolean {
  const shown = shownMembers(playbook);
  const judged = judgedKeys(playbook, new Set(suspects.map(({ key }) => key)));
  const isPublicField = (key: string) => CAMEL_CASE.test(key) && !isNamedLikeSecret(key) && shown.has(key);
  return (suspect) => {
    const { key, value } = suspect;
    return !(shown.has(value === '{' ? key : value) || judged.has(keyPlace(suspect, key)) || isPublicField(key));
  };
}

/** Positions and stored files spell a module's folder differently. */
function keyPlace({ path, line }: SecretPlace, key: string): string {
  return `${basename(path)}:${line}:${key}`;
}

/** The places of those `keys` that stand in a step's input, and whose values the plan shows. */
function judgedKeys({ steps }: Playbook, keys: ReadonlySet<string>): ReadonlySet<string> {
  const places = new Set<string>();
  for (const { input, positions } of steps) {
    const inClear = new Set<string>();
    eachLeaf(input, (leaf, path) => {
      if (!isHidden(leaf)) for (const key of path) if (keys.has(key)) inClear.add(key);
    });
    for (const written of inClear.size === 0 ? [] : positions.keys()) {
      const path = written.split('.');
      const key = path.at(-1) ?? '';
      const position = path[0] === 'input' && inClear.has(key) ? positions.keyAt?.(path) : undefined;
      if (position !== undefined) places.add(keyPlace({ path: position.file, line: position.line }, key));
    }
  }
  return places;
}

/** The keys and values that the plan shows anyway, such as `secretKeyRef: { secret: db }`. */
function shownMembers({ steps }: Playbook): ReadonlySet<string> {
  const shown = new Set<string>();
  for (const { input } of steps.filter(({ modifiers }) => modifiers !== undefined))
    eachLeaf(input, (leaf, keys) => {
      if (!isHidden(leaf)) for (const text of [...keys, ...String(leaf).split('/')]) shown.add(text);
    });
  return shown;
}

function passwordIn(text: string): string | undefined {
  return (/:\/\/[^\s:/@]*:(?![$%{<])([^\s/@]+)@/.exec(text) ??
    /[\s;&?]password=([^\s$%{<'"][^\s;&]*)/i.exec(text))?.[1];
}
