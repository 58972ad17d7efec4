// Writes what the importer needs to know of the provider, and a state does not say. See fixtures.mjs for PREFIX.
// SOURCE is GoogleCloudPlatform/magic-modules at ccdb3b28f, of the week of the provider's release.
//   node scripts/tables/terraform/traits.mjs PREFIX SOURCE
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { commandLine, refuseLossIn } from '../inputs.mjs';
import { folded, readSource } from './provider-source.mjs';
import { withSandbox } from './sandbox.mjs';

const USAGE = 'node scripts/tables/terraform/traits.mjs <Terraform prefix> <checkout of magic-modules>';
const FILE = new URL('../../../src/providers/google/terraform/traits.json', import.meta.url);
/** The importer knows these by their names. */
const COMMON = /^(id|name|etag|self_link|effective_\w+|terraform_labels|(creat|updat)\w+_time(stamp)?)$/;
const ON_BY_DEFAULT = /default\w*( value)?( is| to|:)?( set to)? \W?(true|enabled)|(true|enabled)\W? by default/i;

const [prefix, source] = commandLine(USAGE, { least: 2 }).positionals.map((path) => resolve(path));
const factsOf = readSource(source);

const canBeZero = (one) => (one.required || one.optional) && ['bool', 'number'].includes(one.type) && !one.hasZeroFlag;

/** Each gives `true`, or the trait's value as a word. */
const TRAITS = {
  computed: ({ computed, optional, key }) => computed && !optional && !COMMON.test(key),
  mayBeComputed: ({ computed, optional, key, path }) =>
    computed && optional && !COMMON.test(key) && !['project', 'deletion_policy'].includes(path.join()),
  sensitive: ({ sensitive }) => sensitive,
  meantWhenZero: (one) => canBeZero(one) && isMeantWhenZero(one),
  sentWhenZero: (one) => canBeZero(one) && !isMeantWhenZero(one) && isSentWhenZero(one),
  mayKeepZero: (one) => canBeZero(one) && one.isRewritten === true,
  field: (one) => (one.required || one.optional) && isRenamed(one) && one.field,
  mapKey: ({ mapKey }) => mapKey,
  preset: ({ usual, key }) => key !== 'deletion_policy' && /^[\w./-]+$/.test(usual || '') && String(usual),
};

/** An unset attribute would not be zero in a state, or the zero is what Google returns in place of its own default. */
function isMeantWhenZero({ type, required, computed, description, usual, sendsZero, isNested }) {
  if (required || usual || (computed && sendsZero && !isNested)) return true;
  return type === 'bool' && ON_BY_DEFAULT.test(description);
}

/** Within a block the provider can't tell unset from zero either. It looks at the configuration only for a computed attribute. */
function isSentWhenZero({ sendsZero, maySendZero, computed, isNested }) {
  return sendsZero || (maySendZero && isNested && !computed);
}

/** The importer finds the same word, or its plural, by itself. A resource's name has rules of its own. */
function isRenamed({ key, field, isNested }) {
  if (field === undefined || (!isNested && ['id', 'name'].includes(field))) return false;
  return ![folded(key), `${folded(key)}s`].includes(folded(field));
}

function* attributesIn(type, { attributes = {}, block_types: blocks = {} }, outer = []) {
  for (const [key, schema] of Object.entries({ ...attributes, ...blocks })) {
    const path = [...outer, key];
    const own = { key, path, isNested: outer.length > 0, hasZeroFlag: `send_${key}_if_zero` in attributes };
    yield { ...(schema.block ? { optional: true } : schema), ...factsOf(type, path), ...own };
    if (schema.block) yield* attributesIn(type, schema.block, path);
  }
}

/** An attribute is named by its own block alone, because deep paths repeat the same blocks. A value must hold for all of them. */
function wordsOf(trait, attributes) {
  const byName = new Map();
  for (const one of attributes) {
    const name = one.path.slice(-2).join('.');
    byName.set(name, new Set(byName.get(name)).add(trait(one) || false));
  }
  return [...byName].flatMap(([name, values]) => {
    const [value] = values;
    if (values.has(true)) return name;
    return value && values.size === 1 ? `${name}=${value}` : [];
  });
}

const schemas = await withSandbox(prefix, {}, ({ schema }) => Object.entries(schema.resource_schemas));
const types = schemas.map(([type, { block }]) => [type.replace('google_', ''), [...attributesIn(type, block)]]);
const tables = Object.entries(TRAITS).map(([name, trait]) => {
  const rows = types.map(([type, attributes]) => [type, wordsOf(trait, attributes).join(' ')]);
  return [name, Object.fromEntries(rows.filter(([, words]) => words !== ''))];
});
for (const [name] of tables) refuseLossIn(FILE, Object.fromEntries(tables), (all) => all[name]);
writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(tables), null, 2)}\n`);
