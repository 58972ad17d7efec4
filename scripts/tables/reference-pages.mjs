// Writes the table of the kinds' pages in Google's REST reference. See docs/maintainers/api-tables.md.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSource } from '../build/load-source.ts';
import { documentNames, readDocument } from './discovery-documents.mjs';
import { commandLine, namesIn, refuseLossIn } from './inputs.mjs';
import { generatedResources } from './terraform/provider-source.mjs';

const USAGE = 'node scripts/tables/reference-pages.mjs <folder of discovery documents> <checkout of magic-modules>';
const TABLE = new URL('../../src/providers/google/tables/reference-pages.json', import.meta.url);

/** The provider's definitions have no link for these services, or an outdated one. Dialogflow has two references. */
const ROOTS = {
  container: 'https://cloud.google.com/kubernetes-engine/docs/reference/rest',
  dialogflow: null,
  dns: 'https://cloud.google.com/dns/docs/reference/rest',
  serviceusage: 'https://cloud.google.com/service-usage/docs/reference/rest',
  sqladmin: 'https://cloud.google.com/sql/docs/postgres/admin-api/rest',
  storage: 'https://cloud.google.com/storage/docs/json_api',
};

const [documents, checkout] = commandLine(USAGE, { least: 2 }).positionals;
const files = documentNames(documents);
namesIn(join(checkout, 'mmv1/products'), /^compute$/, 'a checkout of GoogleCloudPlatform/magic-modules');
const { tableOf, usualPage, versionsOf } = await loadSource(`
  export { tableOf, versionsOf } from './src/providers/google/tables/tables.ts';
  export { usualPage } from './src/providers/google/describe/reference-pages.ts';
`);

const rows = Object.entries({ ...linkedRoots(), ...ROOTS })
  .filter(([service, root]) => root !== null && versionsOf(service).length > 0)
  .sort(([a], [b]) => (a < b ? -1 : 1))
  .map(([service, root]) => [service, { root, pages: unusualPages(service) }]);
refuseLossIn(TABLE, Object.fromEntries(rows));
writeFileSync(TABLE, `{\n${rows.map((row) => row.map((part) => JSON.stringify(part)).join(':')).join(',\n')}\n}\n`);
console.log(`${rows.length} services have a reference.`);

/** For each service, the start that most of its definitions' links have. */
function linkedRoots() {
  const links = [...generatedResources(checkout)].flatMap(({ service, resource }) => {
    const root = /^https:.*\/rest(?=\/?$|\/v\d)/.exec(resource.references?.api ?? '')?.[0];
    return root ? { service, root: root.replace('//docs.cloud.', '//cloud.') } : [];
  });
  const rarestFirst = [...Map.groupBy(links, ({ service, root }) => `${service} ${root}`).values()].sort(
    (a, b) => a.length - b.length,
  );
  return Object.fromEntries(rarestFirst.map(([{ service, root }]) => [service, root]));
}

/** Where the versions disagree, the default version decides. */
function unusualPages(service) {
  const versions = versionsOf(service).filter((version) => files.includes(`${service}.${version}.json`));
  const pages = versions.toReversed().flatMap((version) => {
    const document = readDocument(documents, `${service}.${version}.json`);
    const byPath = new Map(pagesIn(document, document.servicePath ?? ''));
    const { prefix, collections } = tableOf(service, version);
    const pageAt = (path) => byPath.get(prefix + path) ?? byPath.get(prefix + path.replace(/\/\*+$/, ''));
    return Object.keys(collections).flatMap((path) => (pageAt(path) ? [[path, pageAt(path)]] : []));
  });
  return Object.fromEntries([...new Map(pages)].filter(([path, page]) => page !== usualPage(path)));
}

/** Each method's path, with the dotted name of the resource that has the method. */
function* pagesIn({ methods = {}, resources = {} }, servicePath, names = []) {
  for (const { flatPath, path } of Object.values(methods))
    yield [servicePath + (flatPath ?? path).replace(/\{[^}]*\}/g, '*'), names.join('.')];
  for (const [name, inner] of Object.entries(resources)) yield* pagesIn(inner, servicePath, [...names, name]);
}
