// The hints that take a search. This folder is loaded only after a template has failed.

import { advice, type Hint, inlineYaml } from '../../../core/command-hints.ts';
import { mayHoldSecret } from '../../../core/secrets/line-may-hold-secret.ts';
import { pointerFor } from '../../../core/terraform-habit-hints.ts';
import { textOf } from '../../../core/text/source-text.ts';
import { positionOf } from '../../yaml/tree.ts';
import { type Mistake, unlessFailing } from '../expression.ts';
import { inOurSyntax } from './foreign-syntax.ts';
import { hintForPath } from './meant-paths.ts';
import type { TemplateSite } from './template-site.ts';

/** Nobody pastes a longer one, and rewriting is quadratic. */
const LONGEST_EXPRESSION = 300;

const KEY_OR_STRING = /(\w\[|attribute=)?(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")/gs;
const PASSWORD = /\brandom_(?:password|string)\b|\blookup\(\s*['"][\w.]*password['"]/;
const LOOKUP_PLUGIN = /\b(?:lookup|query|q)\(\s*['"](?:ansible\.builtin\.)?(\w+)['"]/;
const GENERATE = "give a secret version's step the input `generate: { length: 32 }`, and read steps.<step>.value";

/** Null if the error's own hint is the best that is known. */
export function hintFor(mistake: Mistake, site: TemplateSite): Hint | null {
  if ('path' in mistake) return unlessFailing(() => hintForPath(mistake.name, mistake.path, site)) ?? null;
  const { expression } = mistake;
  if (PASSWORD.test(expression)) return GENERATE;
  const forPlugin = hintForLookup(expression);
  if (forPlugin !== undefined) return forPlugin;
  const mended = expression.length > LONGEST_EXPRESSION ? null : inOurSyntax(expression);
  if (mended === null) return /\s\?\s.*:/.test(expression) ? 'write `A if CONDITION else B`' : null;
  return advice`write ${inlineYaml(`{{ ${withoutSecrets(mended, expression, site)} }}`)}`;
}

/** Ansible reads files with `lookup`, and a playbook names them under a key. */
function hintForLookup(expression: string): Hint | undefined {
  const [, plugin = ''] = LOOKUP_PLUGIN.exec(expression) ?? [];
  const readsData = plugin === 'file' && /\|\s*from_(?:yaml|json)\b/.test(expression);
  return pointerFor('function', readsData ? 'yamldecode' : plugin);
}

/** A string in the template of a password may be that password. */
function withoutSecrets(mended: string, written: string, { place, message }: TemplateSite): string {
  const source = positionOf(place);
  const isShown = message.includes(written.trim()) || !mayHoldSecret(textOf(source) ?? '', source.line, true);
  if (isShown) return mended;
  return mended.replace(KEY_OR_STRING, (text, key) => (key || !/\w/.test(text) ? text : "'...'"));
}
