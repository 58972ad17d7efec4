// Writes what the importer needs of the provider's schema, and a state does not say. See fixtures.mjs for PREFIX.
//   node scripts/terraform/traits.mjs PREFIX
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { withSandbox } from './sandbox.mjs';

const FILE = new URL('../../src/providers/google/terraform/traits.json', import.meta.url);
/** The importer knows these by their names. */
const COMMON = /^(id|name|etag|self_link|effective_\w+|terraform_labels|(creat|updat)\w+_time(stamp)?)$/;
const ON_BY_DEFAULT = /default\w*( value)?( is| to|:)?( set to)? \W?(true|enabled)|(true|enabled)\W? by default/i;

const TRAITS = {
  computed: ({ computed, optional }, key) => computed && !optional && !COMMON.test(key),
  sensitive: ({ sensitive }) => sensitive,
  meantWhenZero: ({ type, required, description }) =>
    required ? type === 'bool' || type === 'number' : type === 'bool' && ON_BY_DEFAULT.test(description),
};

/** An attribute is named by its own block alone, because deep paths repeat the same blocks. */
function namesWith(hasTrait, { attributes = {}, block_types: blocks = {} }, prefix = '') {
  const own = Object.keys(attributes).filter((key) => hasTrait(attributes[key], key));
  const inner = Object.entries(blocks).flatMap(([key, { block }]) => namesWith(hasTrait, block, `${key}.`));
  return [...new Set([...own.map((key) => prefix + key), ...inner])];
}

const types = await withSandbox(resolve(process.argv[2]), {}, ({ schema }) => Object.entries(schema.resource_schemas));
const tables = Object.entries(TRAITS).map(([trait, hasTrait]) => {
  const rows = types.map(([type, { block }]) => [type.replace('google_', ''), namesWith(hasTrait, block).join(' ')]);
  return [trait, Object.fromEntries(rows.filter(([, names]) => names !== ''))];
});
writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(tables), null, 2)}\n`);
