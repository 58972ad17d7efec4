// Writes the names of Terraform's types and of their arguments, in the notation of src/providers/kit/terraform/arguments.ts.
// `infra explain` asks the importer what each name becomes.
// SCHEMA has the output of `terraform providers schema -json`, for the provider that fixtures.mjs names.
// SOURCE is the checkout of magic-modules of docs/maintainers/provider-facts.md.
// YANDEX is yandex-cloud/terraform-provider-yandex at b52b1df5.
//   node scripts/tables/terraform/arguments.mjs SCHEMA SOURCE YANDEX
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { commandLine, jsonIn, namesIn, refuseLossIn } from '../inputs.mjs';
import { folded, generatedResources, handwrittenResources } from './provider-source.mjs';

const USAGE =
  'node scripts/tables/terraform/arguments.mjs <schema.json> <checkout of magic-modules> <checkout of terraform-provider-yandex>';
const GOOGLE = new URL('../../../src/providers/google/terraform/arguments.json', import.meta.url);
const YANDEX = new URL('../../../src/providers/yandex/terraform/arguments.json', import.meta.url);
/** Every type has these, and neither is a value of the resource. */
const OF_EVERY_TYPE = ['id', 'timeouts'];

const [schemaFile, source, yandex] = commandLine(USAGE, { least: 3 }).positionals;
const [ofGoogle, ofYandex] = [googleTypes(), yandexTypes()];
// JSON drops the types that have no value in a part.
for (const part of Object.keys(ofGoogle))
  refuseLossIn(GOOGLE, JSON.parse(JSON.stringify(ofGoogle)), (all) => all[part]);
refuseLossIn(YANDEX, ofYandex);
write(GOOGLE, ofGoogle);
write(YANDEX, ofYandex);

function write(file, json) {
  writeFileSync(file, `${JSON.stringify(json, null, 2)}\n`);
}

/** `all` has `{ name, sign }` for an attribute, and `{ name, members }` for a block. */
function notation(all, isNested = false) {
  return all
    .filter(({ name }) => isNested || !OF_EVERY_TYPE.includes(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, sign, members }) => (members ? `${name}(${notation(members, true)})` : name + sign))
    .join(' ');
}

function signOf(type) {
  return { number: '#', bool: '?', list: '*', set: '*', map: '=' }[type.toLowerCase()] ?? '';
}

function googleTypes() {
  const schemasOf = (json) => Object.values(json.provider_schemas ?? {})[0]?.resource_schemas;
  const isGoogles = (json) => schemasOf(json)?.google_project !== undefined;
  const schemas = schemasOf(
    jsonIn(schemaFile, isGoogles, "the output of `terraform providers schema -json` for Google's provider"),
  );
  const defined = new Map([...definitionsIn(source)].map((one) => [folded(one.type), one]));
  // The schema lacks the types of the beta provider.
  const released = Object.entries(schemas).map(([type, { block }]) => [
    folded(type),
    { ...defined.get(folded(type)), type, members: argumentsOfBlock(block) },
  ]);
  const all = [...new Map([...defined, ...released]).values()].sort((a, b) => (a.type < b.type ? -1 : 1));
  const rows = (rowOf) => Object.fromEntries(all.map((one) => [one.type.replace('google_', ''), rowOf(one)]));
  return {
    definition: rows(({ definition }) => definition),
    arguments: rows(({ members }) => notation(members)),
    blocks: rows(({ blocks }) => blocks || undefined),
  };
}

/** `definition` has the type's API, and its source as the provider's facts name it under `from`. */
function* definitionsIn(checkout) {
  for (const { type, service, file, product, resource } of generatedResources(checkout)) {
    const properties = [resource.parameters, resource.properties, resource.virtual_fields].flatMap((all) => all ?? []);
    const hasProject = `${resource.base_url} ${resource.create_url}`.includes('{{project}}');
    yield {
      type: resource.legacy_name
        ? type
        : `google_${snakeCase(product.legacy_name ?? product.name)}_${snakeCase(resource.name)}`,
      definition: `${service} ${file.replace(/\.yaml$/, '')}`,
      members: argumentsOfProperties(hasProject ? [...properties, { name: 'project', type: 'String' }] : properties),
    };
  }
  for (const { folder, file, meta } of handwrittenResources(checkout)) {
    const service = meta.api_service_name?.split('.')[0];
    if (!file || !service) continue;
    const paths = (meta.fields ?? []).map(({ field, api_field: apiField }) => field ?? snakeCase(apiField));
    yield {
      type: meta.resource,
      definition: `${service} ${basename(folder)}/${file.replace(/\.tmpl$/, '')}`,
      blocks: renamedBlocks(meta.fields ?? []),
      members: [...new Set(paths.map((path) => path.split('.')[0]))].map((name) => ({ name, sign: '' })),
    };
  }
}

/** `block=field` for each block whose members all lie in one field of another name. */
function renamedBlocks(fields) {
  const nested = fields.filter(({ field, api_field: apiField }) => field?.includes('.') && apiField);
  const blocks = [...new Set(nested.map(({ field }) => field.split('.')[0]))];
  const pairs = blocks.flatMap((block) => {
    const paths = nested.filter(({ field }) => field.startsWith(`${block}.`)).map((one) => one.api_field.split('.'));
    const depth = paths[0].findIndex((key, at) => paths.some((path) => path[at] !== key || path.length === at + 1));
    const holder = paths[0].slice(0, depth).join('.');
    return holder === '' || folded(holder) === folded(block) ? [] : `${block}=${holder}`;
  });
  return pairs.join(' ');
}

function snakeCase(name) {
  return name.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, '_').toLowerCase();
}

function argumentsOfProperties(properties) {
  const types = { Integer: 'number', Double: 'number', Boolean: 'bool', Array: 'list' };
  const settable = properties.filter(({ output, exclude }) => !output && !exclude);
  const all = settable.flatMap(({ name, type = 'String', flatten_object: isFlat, ...property }) => {
    const inner = (property.item_type ?? property.value_type ?? property).properties;
    if (inner)
      return isFlat ? argumentsOfProperties(inner) : { name: snakeCase(name), members: argumentsOfProperties(inner) };
    return { name: snakeCase(name), sign: signOf(type.startsWith('KeyValue') ? 'map' : (types[type] ?? '')) };
  });
  return [...new Map(all.map((one) => [one.name, one])).values()];
}

function argumentsOfBlock({ attributes = {}, block_types: blocks = {} }) {
  const settable = Object.entries(attributes).filter(([, { required, optional }]) => required || optional);
  return [
    ...settable.map(([name, { type, nested_type: nested }]) =>
      nested ? { name, members: argumentsOfBlock(nested) } : argumentOfType(name, type),
    ),
    ...Object.entries(blocks).map(([name, { block }]) => ({ name, members: argumentsOfBlock(block) })),
  ];
}

/** An attribute that is a list of objects is written as blocks. */
function argumentOfType(name, type) {
  const [outer, inner] = [type].flat();
  if (inner?.[0] !== 'object') return { name, sign: signOf(outer) };
  return { name, members: Object.entries(inner[1]).map((member) => argumentOfType(...member)) };
}

function yandexTypes() {
  const folder = join(yandex, 'docs/resources');
  const rows = namesIn(folder, /\.md$/, 'a checkout of yandex-cloud/terraform-provider-yandex').map((file) => [
    `yandex_${basename(file, '.md')}`,
    notation(argumentsOfPage(readFileSync(join(folder, file), 'utf8'))),
  ]);
  return Object.fromEntries(rows);
}

/** A page lists a block's arguments below it, two spaces deeper. */
function argumentsOfPage(page) {
  const levels = [[]];
  const list = page.slice(page.indexOf('## Arguments & Attributes'));
  for (const [, indent, name, type] of list.matchAll(
    /^( *)- `(\w+)` (\[Block\]|\(\w+|\(\*\*Required\*\*\)\(\w+|\(\*Read-Only|\.)/gm,
  )) {
    const depth = indent.length / 2;
    levels[depth + 1] = [];
    if (type.includes('Read-Only')) continue;
    levels[depth].push(
      type === '[Block]' ? { name, members: levels[depth + 1] } : { name, sign: signOf(/\w*$/.exec(type)[0]) },
    );
  }
  return levels[0];
}
