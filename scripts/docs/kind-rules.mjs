// The manual's tables of effects and bounds, from the rules by which a plan warns and refuses.
import { toJSONSchema } from 'zod/mini';
import { quoted, table } from './generated-files.mjs';

export const KIND_RULE_EXPORTS = `
export { effectTraits } from './src/providers/kit/edit-effects.ts';
export { inputsOf } from './src/providers/yandex/define-kind.ts';
export { explain as explainGoogle } from './src/providers/google/describe/explain.ts';
`;

/** The effects of which no plan warns. */
const HARMLESS = ['revision', 'default'];
const STOPS = 'stops and starts the machine, and needs `allow_restart: true`';

/** The tables, by the names of the pages' generated parts. */
export function kindRuleTables(code) {
  const google = code.explainGoogle('google').facts.known_in_depth.flatMap((action) => {
    const name = action.replace(/^google\./, '');
    const rules = code.GENERIC_KINDS.named(name)?.api.rules;
    return rules === undefined ? [] : [{ name, effects: rules.effects, needsStop: rules.changes.needsStop }];
  });
  const yandex = code.YANDEX_KINDS.map((kind) => ({
    name: code.kindName(kind).replace(/^yandex\./, ''),
    effects: kind.effects,
    needsStop: kind.fields.filter(({ change }) => change === 'restart').map(({ input }) => input.key),
    inputs: code.inputsOf(kind),
  }));
  return {
    GOOGLE_EFFECTS: effectsTable(code, google),
    YANDEX_EFFECTS: effectsTable(code, yandex),
    YANDEX_BOUNDS: boundsTable(yandex),
  };
}

function effectsTable({ effectTraits }, kinds) {
  const wordsOf = ({ sort, fields, consequence, holdsFor }) => {
    const [trait] = effectTraits([{ sort, fields }], fields[0]);
    return `${consequence ?? trait.replace('a change ', '')}${holdsFor === undefined ? '' : '†'}`;
  };
  const rows = kinds.flatMap(({ name, effects = [], needsStop = [] }) => {
    const fieldsByWords = new Map(needsStop.length === 0 ? [] : [[STOPS, needsStop]]);
    for (const effect of effects.filter(({ sort }) => !HARMLESS.includes(sort))) {
      const words = wordsOf(effect);
      fieldsByWords.set(words, [...(fieldsByWords.get(words) ?? []), ...effect.fields]);
    }
    return [...fieldsByWords].map(([words, fields]) => [quoted([name]), quoted(fields), words]);
  });
  return `${table(['kind', 'a change of', 'effect'], rows)}\n\n† Only for some values or settings. The plan warns if yours are among them.`;
}

function boundsTable(kinds) {
  const rows = kinds.flatMap(({ name, inputs }) => {
    const schemas = inputs.flatMap((input) => schemasIn(input, input.key));
    const ranges = (least, most) =>
      schemas
        .filter(({ schema }) => schema[most] < Number.MAX_SAFE_INTEGER)
        .map(({ path, schema }) => `${quoted([path])} ${schema[least] ?? 0} to ${schema[most]}`)
        .join('; ');
    const cells = [ranges('minimum', 'maximum'), ranges('minItems', 'maxItems')];
    return cells.some(Boolean) ? [[quoted([name]), ...cells]] : [];
  });
  return table(['kind', 'range of a number', 'length of a list'], rows);
}

/** The JSON Schemas of an input and of everything inside it. */
function schemasIn(input, path) {
  if (input.members !== undefined) return input.members.flatMap((member) => schemasIn(member, `${path}.${member.key}`));
  const schema = toJSONSchema(input.schema(), { unrepresentable: 'any' });
  return [{ path, schema }, ...(input.item === undefined ? [] : schemasIn(input.item, path))];
}
