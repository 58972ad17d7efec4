// Keeps the secrets of Terraform's states out of what is read from the cloud beside them.

import { type Advice, rewordSecretSafe } from '../../core/command-hints.ts';
import type { DraftedScope } from '../../core/documents/inventory.ts';
import { keysToHide, withShownKeys } from '../../core/secrets/instance-keys.ts';
import { textHider } from '../../core/secrets/text-hider.ts';
import { REDACTED } from '../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, mapMembers } from '../../core/values/value.ts';

const SHORTEST = 4;

/** The keys whose values are the report's own words or the user's paths, which a secret may equal by chance. */
const OWN_WORDS = new Set('code severity reason kind command verb tool state states price'.split(' '));
/** Below these keys, all is the cloud's or the state's. */
const VALUES = new Set(['desired', 'actual', 'condition', 'labels']);
/** A secret may span two of their parts. */
const SENTENCES = new Set(['detail', 'hint']);

/**
 * Returns a function that hides the secrets in a text. One that is a key of `for_each` is filtered as any URL is, so
 * its host stays.
 */
export function secretHider(secrets: readonly string[]): (text: string) => string {
  const others = secrets.filter((secret) => !keysToHide(secret).includes(secret));
  const hide = copyHider(others);
  return others.length === secrets.length ? hide : (text) => withShownKeys(hide(text));
}

/**
 * Returns a function that hides each copy of a secret. A short one is part of many words by chance, so it is hidden
 * only as a whole text, a name's segment, or in quotes.
 */
function copyHider(secrets: readonly string[]): (text: string) => string {
  const hide = textHider(secrets, SHORTEST);
  const short = [...new Set(secrets)].filter(({ length }) => length > 0 && length < SHORTEST);
  if (short.length === 0) return hide;
  const any = short.map(RegExp.escape).join('|');
  const alone = new RegExp(String.raw`^(${any})(?=$|[/@])|(?<=[/:@'"])(${any})(?![\w-])`, 'g');
  return (text) => hide(text).replace(alone, REDACTED);
}

/** For `Ignores.shown`, in a report that has no paths: a pasted entry has a name without its secrets. */
export function shownNames(secrets: readonly string[]) {
  return { name: secretHider(secrets), path: (_urn: string, path: string) => path };
}

/** Hides the copies of secrets in a value of the cloud or of a state, and in its keys. */
export function withoutCopies(value: Json, hide: (text: string) => string): Json {
  if (typeof value === 'string') return hide(value);
  if (Array.isArray(value)) return value.map((item: Json) => withoutCopies(item, hide));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [hide(key), withoutCopies(item, hide)]));
}

/**
 * Hides the secrets in each text of the report. The conversion has hidden them only where the state has them: the cloud
 * may have a copy anywhere, and a range or a member is compared even if it is sensitive. Drift entries have a table of
 * their own, in `drift/shown-entry.ts`.
 */
export function withoutStateSecrets<Report>(report: Report, secrets: readonly string[]): Report {
  if (secrets.length === 0) return report;
  const hide = secretHider(secrets);
  const walk = (value: unknown, key = ''): unknown => {
    if (OWN_WORDS.has(key)) return value;
    if (VALUES.has(key) || typeof value !== 'object' || value === null) return withoutCopies(value as Json, hide);
    if (Array.isArray(value)) {
      const items = value.map((item) => walk(item));
      return SENTENCES.has(key) ? rewordSecretSafe(value, hide, items as Advice) : items;
    }
    return mapMembers({ ...value }, walk);
  };
  return walk(report) as Report;
}

/** Leaves out each step with a copy of a secret: a playbook is stored, and an apply would send a placeholder. */
export function draftsWithoutSecrets(found: DraftedScope, all: readonly string[]): DraftedScope {
  // The user has typed the scope.
  const secrets = all.filter((secret) => !found.scope.includes(secret));
  if (secrets.length === 0) return found;
  const hide = textHider(secrets, SHORTEST);
  const hasCopy = (text: string) => hide(text) !== text;
  const held = new Set(found.steps.filter((step) => hasCopy(JSON.stringify(step))));
  const what = [...held].map(({ key }) => key.replace(/^[\w.]+:/, ''));
  const leftOut = held.size === 0 ? found.leftOut : [...found.leftOut, { why: HAS_COPY, what }];
  return {
    ...found,
    ...withoutStateSecrets({ leftOut, remarks: found.remarks }, secrets),
    steps: found.steps.filter((step) => !held.has(step)),
  };
}

const HAS_COPY = "resources with a copy of a secret of Terraform's states";
