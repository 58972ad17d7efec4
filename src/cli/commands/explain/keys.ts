// Describes the keys of a playbook, of infra.yaml and of config.yaml, from the tables that check them.
import * as z from 'zod/mini';
import { ENVIRONMENT_KEYS } from '../../../playbook/config/environments.ts';
import { PROJECT_KEYS } from '../../../playbook/config/project.ts';
import { STACK_KEYS } from '../../../playbook/config/stacks.ts';
import { CALLER_KEYS } from '../../../playbook/config/user-config.ts';
import { INPUT_KEYS } from '../../../playbook/modules/input-keys.ts';
import { GUARD } from '../../../playbook/syntax/guard.ts';
import { DEFAULTS_KEYS, LOOP_KEYS, ROOT_KEYS, SHORT_STEP_KEYS, TOOL_KEYS } from '../../../playbook/syntax/keys.ts';
import { ANYTHING, FILESET } from '../../../playbook/syntax/value-types.ts';
import type { ValueType } from '../../../playbook/yaml/key-table.ts';

/** A mapping whose keys infra defines. */
interface Mapping {
  readonly noun: string;
  /** The words that lead to it, as `defaults` does in `defaults.prune`. */
  readonly names: readonly string[];
  /** Null marks a key of NoETL. */
  readonly keys: Readonly<Record<string, { readonly description?: string; readonly expected?: string } | null>>;
}

function keysOfSchema({ schema }: ValueType): Mapping['keys'] {
  return z.toJSONSchema(schema(), { io: 'input', unrepresentable: 'any' }).properties as Mapping['keys'];
}

const MAPPINGS: readonly Mapping[] = [
  { noun: 'a playbook', names: ['playbook'], keys: ROOT_KEYS },
  { noun: 'a step', names: ['step', 'workflow'], keys: SHORT_STEP_KEYS },
  { noun: 'defaults', names: ['defaults'], keys: DEFAULTS_KEYS },
  { noun: "NoETL's tool", names: ['tool'], keys: TOOL_KEYS },
  { noun: "a loop's long form", names: ['loop'], keys: LOOP_KEYS },
  { noun: "an input's declaration", names: ['inputs'], keys: INPUT_KEYS },
  { noun: 'metadata', names: ['metadata'], keys: { name: { description: ROOT_KEYS.metadata.description } } },
  { noun: 'a fileset', names: ['filesets'], keys: keysOfSchema(FILESET) },
  { noun: 'a guard', names: ['guard'], keys: keysOfSchema(GUARD) },
  { noun: 'infra.yaml', names: [], keys: PROJECT_KEYS },
  { noun: 'a stack in infra.yaml', names: ['stacks'], keys: STACK_KEYS },
  { noun: 'an environment in infra.yaml', names: ['environments'], keys: ENVIRONMENT_KEYS },
  { noun: 'config.yaml', names: [], keys: CALLER_KEYS },
];

const NO_EFFECT = 'It belongs to the workflow tool NoETL, and has no effect.';

const namesIn = ({ keys }: Mapping) => Object.keys(keys).filter((name) => keys[name] !== null);

export const KEY_NAMES = MAPPINGS.flatMap(namesIn);

/** Takes `prune` or `defaults.prune`. Null if that is no key. */
export function explainKey(subject: string) {
  const [, parent, key = ''] = /^(?:(\w+)\.)?(\w+)$/.exec(subject) ?? [];
  const meanings = meaningsOf(
    key,
    parent === undefined ? MAPPINGS : MAPPINGS.filter(({ names }) => names.includes(parent)),
  );
  const inner = MAPPINGS.find(({ names }) => names.includes(key));
  if (meanings.length === 0 && subject !== 'playbook') return null;
  const paragraphs = meanings.map(({ places, description, expected }) => {
    const value = expected === null || expected === ANYTHING.expected ? '' : `\n  Value: ${expected}`;
    return `${key}: a key of ${places.join(', or of ')}\n  ${description}${value}`;
  });
  if (inner) paragraphs.push(`The keys of ${inner.noun}:\n  ${namesIn(inner).join(', ')}`);
  return { text: `${paragraphs.join('\n\n')}\n`, keys: { key, meanings, keys: inner ? namesIn(inner) : [] } };
}

/** Names a place where the key has no effect only if it has none anywhere. */
function meaningsOf(key: string, mappings: readonly Mapping[]) {
  const all = mappings.filter(({ keys }) => Object.hasOwn(keys, key));
  const effective = all.filter(({ keys }) => keys[key] !== null);
  const byMeaning = Map.groupBy(
    effective.length > 0 ? effective : all,
    ({ keys }) => keys[key]?.description ?? NO_EFFECT,
  );
  return [...byMeaning].map(([description, owners]) => ({
    // Nearly every key of a step may stand under `tool` too, which only NoETL's users need to know.
    places: owners.filter(({ keys }) => keys !== TOOL_KEYS || owners.length === 1).map(({ noun }) => noun),
    description,
    expected: owners[0]?.keys[key]?.expected ?? null,
  }));
}
