import { containsSecret, isSensitiveKey, REDACTED } from '../../core/secrets/redaction.ts';
import { eachLeaf } from '../../core/secrets/secret.ts';
import { isNamedLikeSecret, isPublicText } from '../../core/secrets/secret-places.ts';
import { type Playbook, playbooksIn } from '../../core/steps/step.ts';

/** A YAML key whose value is not a template, and the start of that value. */
const MEMBER = /(?:^|[\s{,])["']?([A-Za-z_][\w-]*)["']?\s*:(?=[ \t]*(?!["']?\{\{)(\{|[^\s,}#][^\s,}]{0,300}))/gm;
/** The start of `password: { type: string }`. The loader knows whether such an input has a written default. */
const INPUT_DECLARATION = /:[ \t]*(?=\{[^{}]{0,300}\btype: (?:string|number|integer|boolean|array|object)\b)/g;
/** These keys hold the name or location of a secret, not its value. */
const NAMES_ONLY = /^credentials?$|_(?:env|file|name|id)$/;

/** Whether a run's files or `--set` values may spell out a secret, even in a step that infra skips. */
export function maySpellSecret(
  { texts, sets }: { readonly texts: readonly string[]; readonly sets: readonly string[] },
  playbook: Playbook,
  tokens: ReadonlySet<string>,
): boolean {
  if (playbooksIn(playbook).some(({ hasWrittenSecret }) => hasWrittenSecret)) return true;
  if ([...texts, ...sets].some((text) => containsSecret(text, tokens))) return true;
  if ([...playbook.steps, ...(playbook.defaults ?? [])].some(({ auth }) => auth?.token != null)) return true;
  const setsAsYaml = sets.map((set) => set.replace(/^.*?([^.[\]=]+)=/, '$1: '));
  const suspects = [...texts, ...setsAsYaml].flatMap(suspectMembers);
  if (suspects.length === 0) return false;
  const shown = shownMembers(playbook);
  return suspects.some(({ key, value }) => !shown.has(value === '{' ? key : value));
}

function suspectMembers(text: string) {
  const found: { key: string; value: string }[] = [];
  for (const [, key = '', written = ''] of text.replace(INPUT_DECLARATION, '').matchAll(MEMBER)) {
    if (!(isSensitiveKey(key) || isNamedLikeSecret(key)) || NAMES_ONLY.test(key)) continue;
    const value = written.replace(/^["']|["']$/g, '');
    const isName = value.startsWith('projects/') || (value !== '' && isPublicText(value));
    if (!isName) found.push({ key, value: value.startsWith('[{') ? '{' : value });
  }
  return found;
}

/** The keys and values that the plan shows anyway, such as `secretKeyRef: { secret: db }`. */
function shownMembers({ steps }: Playbook): ReadonlySet<string> {
  const shown = new Set<string>();
  for (const { input } of steps.filter(({ modifiers }) => modifiers !== undefined))
    eachLeaf(input, (leaf, keys) => {
      if (leaf !== REDACTED) for (const text of [...keys, ...String(leaf).split('/')]) shown.add(text);
    });
  return shown;
}
