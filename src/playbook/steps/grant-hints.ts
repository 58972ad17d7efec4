// Other tools have a type of grant for each kind of resource. An action that is named so gets the whole step to paste.
import { advice, type Hint, linesToPaste } from '../../core/command-hints.ts';
import type { GuessTables } from '../../core/steps/action-tables.ts';
import { AUTHORITATIVE } from '../../core/steps/authoritative-grants.ts';
import { type JsonObject, objectOf, omit } from '../../core/values/value.ts';
import { flowText } from '../edit/splice-yaml.ts';
import { literalValue } from '../yaml/parse-with-schema.ts';
import { child, scalarOf } from '../yaml/tree.ts';
import type { UnknownAction } from './actions.ts';
import { meantKinds, withoutLast } from './meant-kinds.ts';

const NOUN = '(?:members?|bindings?|grants?|polic(?:y|ies)|policy[-_]?bindings?)';
const WORDS = [
  `(?:(?:add|set)[-_]?)?iam(?:[-_.]?${NOUN})?`,
  '(?:access|role)[-_]?bindings?',
  String.raw`(?<=\.)(?:bindings?|grants?)`,
];
const ENDING = `(?:ensure|create|add|set|grant|(delete|remove))(?:[-_]?${NOUN})?`;
const GRANT = new RegExp(`^(.+?)[-_.]?(?:${WORDS.join('|')})(?:\\.${ENDING})?$`, 'i');
/** A template that is one result: the step's name, and the keys of its loop. */
const REFERENCE = /^\{\{ *steps(?:\.|\[['"])([\w-]+)(?:['"]\])?([^ {}]*?)\.resource[\w.]* *\}\}$/;

/** Null if the action names no grant. */
export function grantHint(fullName: string, unknown: UnknownAction, tables: GuessTables): Hint | null {
  const [, holder, removal] = GRANT.exec(fullName) ?? [];
  if (holder === undefined) return null;
  const written = objectOf(objectOf(literalValue(unknown.tool))['input']);
  const kindOf = (guess: string) => meantKinds(guess, unknown.catalogue, tables).kinds[0] ?? null;
  // An organisation is no type of Terraform, but its grants are.
  const ofGrants = kindOf(`${holder}_iam_member`)?.match(/^(.+)\.iam$/)?.[1];
  const kind = kindOf(holder) ?? ofGrants ?? null;
  const steps = namedSteps(written, unknown).filter(({ action }) => kindOf(withoutLast(action)) === kind);
  const grant = tables.grantOn(
    { kind, result: kind !== null && steps.length === 1 ? steps[0]?.result : undefined },
    written,
  );
  if (typeof grant === 'string') return grant;
  const authoritative = written[AUTHORITATIVE] ?? tables.actionOfType(withoutLast(fullName) || fullName)?.authoritative;
  const input = { ...grant.input, ...(authoritative !== undefined && { [AUTHORITATIVE]: authoritative }) };
  const lines = [
    `action: ${grant.kind}.${removal === undefined ? 'ensure' : 'delete'}`,
    'input:',
    ...Object.entries(input).map(([key, value]) => `  ${key}: ${flowText(value, false)}`),
  ];
  const lead = [grant.remark, 'Write the grant like this:'].filter(Boolean).join(' ');
  return advice`${lead}${linesToPaste(lines)}`;
}

/** The steps that the input names, by a result or by their resource's name. */
function namedSteps(written: JsonObject, { siblings }: UnknownAction) {
  const values = Object.values(omit(written, ['role', 'roles', 'member', 'members', 'subject', 'project'])).map(String);
  const references = values.map((value) => REFERENCE.exec(value));
  return siblings().flatMap(({ name, node, tool }) => {
    if (tool.kind !== 'provider') return [];
    const resourceName = scalarOf(child(child(tool.node, 'input'), 'name'));
    const reference = references.find((match) => match?.[1] === name);
    if (!reference && (node.entries.has('loop') || !values.some((value) => value === resourceName))) return [];
    const result = `steps${name.includes('-') ? `['${name}']` : `.${name}`}${reference?.[2] ?? ''}.resource`;
    return { result, action: String(scalarOf(child(tool.node, 'action'))) };
  });
}
