// Writes which of Terraform's Google types import a resource by its name, from the provider's source.
// PROVIDER is hashicorp/terraform-provider-google at the tag of the version that fixtures.mjs names.
//   node scripts/tables/terraform/import-ids.mjs PROVIDER
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSource } from '../../build/load-source.ts';
import { commandLine, namesIn, refuseLossIn } from '../inputs.mjs';

const WANTED = 'checkout of terraform-provider-google';
const TABLE = new URL('../../../src/providers/google/terraform/import-ids.json', import.meta.url);

const [checkout] = commandLine(`node scripts/tables/terraform/import-ids.mjs <${WANTED}>`, { least: 1 }).positionals;
const services = join(checkout, 'google/services');
const rows = namesIn(services, /resource_\w+(?<!_test)\.go$/, `a ${WANTED}`, { recursive: true }).flatMap((file) => {
  const source = readFileSync(join(services, file), 'utf8');
  const types = [...source.matchAll(/Name: +"google_(\w+)"/g)].map(([, type]) => type);
  return types.length === 1 && source.includes('Importer:') ? [[types[0], formsIn(source)]] : [];
});
const { collectionsOf } = await loadSource(
  "export { collectionsOf } from './src/providers/google/terraform/explain/api-counterparts.ts';",
);
const table = Object.fromEntries(rows.sort(([a], [b]) => (a < b ? -1 : 1)).flatMap(withoutKnownForms));
refuseLossIn(TABLE, table);
writeFileSync(TABLE, `${JSON.stringify(table, null, 2)}\n`);

/** The API tables have the forms of a type's names already. */
function withoutKnownForms([type, forms]) {
  const patterns = collectionsOf(type).map(({ collection }) => collection.pattern);
  const takesAll = patterns.every((pattern) => forms.includes(pattern));
  return patterns.length === 0 ? [] : [[type, takesAll || forms.join(' ')]];
}

/** The forms that may be names in Google's API. `*` is one segment, and `**` is several. */
function formsIn(source) {
  const [, list = ''] = /ParseImportId\(\s*\[\]string\{(.*?)\},\s*d/s.exec(source) ?? [];
  const forms = [...list.matchAll(/"\^?(.*?)\$?"/g)].map(([, expression]) =>
    expression.replace(/\(\?P<\w+>\.\+\)/g, '**').replace(/\(\?P<\w+>\[\^\/\]\+\)/g, '*'),
  );
  // Beside other forms, one without a word is a short form, which a whole name may fit by chance.
  return forms.join() === '**' ? forms : forms.filter((form) => /^[\w/*-]+$/.test(form) && /\w/.test(form));
}
