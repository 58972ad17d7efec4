// Reads from a checkout of GoogleCloudPlatform/magic-modules what the provider's schema does not say about an attribute.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { namesIn } from '../inputs.mjs';

export const folded = (word) => word.replaceAll('_', '').toLowerCase();
const read = (...path) => readFileSync(join(...path), 'utf8');
const foldersIn = (folder) => namesIn(folder, /^[^.]/, 'a checkout of GoogleCloudPlatform/magic-modules');
const NO_YAML = /^(?:[\s-]*|cai_\w+: )\{\{.*\}\}$|!ruby\/\S+/gm;
const QUOTED_VALUE = /^ *\w+:\s+(?:'(?:[^']|'')*'|"(?:[^"\\]|\\[\s\S])*")$/gm;

/**
 * Go's reader takes repeated keys, Ruby's tags, a second document, and quoted lines that are not indented. A template's
 * directives are no YAML.
 */
function readYaml(...path) {
  const text = read(...path).replace(NO_YAML, '');
  const indented = text.replace(QUOTED_VALUE, (member) => member.replaceAll('\n', `\n${/^ */.exec(member)[0]} `));
  const [first] = parseAllDocuments(indented, { uniqueKeys: false });
  if (first?.errors.length > 0) throw first.errors[0];
  return first?.toJS();
}

/**
 * Gives `factsOf(type, path)`. Each fact may be missing:
 * `usual` is the provider's own default, `sendsZero` whether it sends `0` and `false` (`maySendZero`: under some condition),
 * `field` the API's path from the attribute's block, and `mapKey` the attribute that holds a map's keys.
 * `isRewritten`: the provider's own code may change a generated attribute on its way.
 */
export function readSource(checkout) {
  const byType = new Map([...generatedTypes(checkout), ...handwrittenTypes(checkout)]);
  return (type, path) => byType.get(folded(type))?.(path.map(folded)) ?? {};
}

/** The resources that magic-modules generates from YAML. `file` is the definition's place below `products`. */
export function* generatedResources(checkout) {
  const products = join(checkout, 'mmv1/products');
  for (const folder of foldersIn(products)) {
    const product = readYaml(products, folder, 'product.yaml');
    const service = serviceAt(product.versions[0].base_url);
    const files = readdirSync(join(products, folder)).filter((one) => /(?<!^product)\.yaml$/.test(one));
    for (const file of files.sort()) {
      const resource = readYaml(products, folder, file);
      const type = resource.legacy_name ?? `google_${product.legacy_name ?? product.name}${resource.name}`;
      if (!resource.exclude && !resource.exclude_resource)
        yield { file: `${folder}/${file}`, type, service, product, resource };
    }
  }
}

/** A host may have a region before or after the service, and a few services share one host. */
function serviceAt(url) {
  const plain = url.replace(/\.\{\{\w+\}\}\.rep\b/, '').replace(/www\.googleapis\.com\/(\w+)/, '$1.googleapis');
  return /(\w+)\.(rep\.)?googleapis/.exec(plain)?.[1];
}

/** The resources that are written in Go. `code` has the resource's own file and the helpers beside it. */
export function* handwrittenResources(checkout) {
  const services = join(checkout, 'mmv1/third_party/terraform/services');
  for (const service of foldersIn(services)) {
    const folder = join(services, service);
    const files = readdirSync(folder).sort();
    const shared = files.filter((file) => /^(node_config|\w+_helpers)\.go/.test(file));
    for (const file of files.filter((one) => /_meta\.yaml/.test(one))) {
      const own = files.filter((one) => one.startsWith(file.replace(/_meta\..*/, '.go')));
      const code = [...own, ...shared].map((name) => read(folder, name)).join('\n');
      yield { folder, file: own[0], meta: readYaml(folder, file), code };
    }
  }
}

function* generatedTypes(checkout) {
  for (const { type, resource } of generatedResources(checkout)) {
    const encoder = join(checkout, 'mmv1', resource.custom_code?.encoder ?? 'none');
    const properties = [resource.virtual_fields, resource.parameters, resource.properties].flatMap((all) => all ?? []);
    const facts = new Map(propertyFacts(properties, { encoder: existsSync(encoder) ? read(encoder) : '' }));
    yield [folded(type), (path) => facts.get(path.join('.')) ?? {}];
  }
}

/** The provider's own code may rewrite a value on its way. Then nothing is known of what it sends. */
function* propertyFacts(properties, { encoder, path = [], flattened = [], isRewritten = false }) {
  for (const property of properties) {
    const { name, api_name: apiName = name, custom_expand: expand = '' } = property;
    const isOwnCode = isRewritten || expand !== '';
    const isAsGiven = !isOwnCode && !encoder.includes(`"${apiName}"`) && !property.url_param_only;
    const own = [...path, folded(name)];
    const field = [...flattened, apiName];
    const inner = (property.item_type ?? property.value_type ?? property).properties ?? [];
    const place = property.flatten_object ? { path, flattened: field } : { path: own };
    yield* propertyFacts(inner, { encoder, isRewritten: isOwnCode, ...place });
    if (property.flatten_object) continue;
    const facts = {
      // Where the provider hides a difference, a state need not have the default.
      usual: property.diff_suppress_func ? undefined : property.default_value,
      sendsZero: isAsGiven && property.send_empty_value === true,
      field: isAsGiven ? field.join('.') : undefined,
      mapKey: property.key_name,
      isRewritten: !isAsGiven,
    };
    yield [own.join('.'), facts];
  }
}

function* handwrittenTypes(checkout) {
  for (const { meta, code } of handwrittenResources(checkout)) {
    const [defaults, fields] = [new Map(defaultsIn(code)), new Map(fieldsIn(meta))];
    const [always, later] = [/ForceSendFields:(.*)/g, /ForceSendFields = (.*)/g].map((form) => forcedIn(code, form));
    const factsAt = (path) => ({
      usual: defaults.get(path.slice(-2).join('.')),
      sendsZero: always.has(path.at(-1)),
      maySendZero: later.has(path.at(-1)),
      field: fields.get(path.join('.')),
    });
    yield [folded(meta.resource), factsAt];
  }
}

/** Each literal `Default:` of a Go schema, by `block.attribute`. */
function* defaultsIn(code) {
  const open = [];
  for (const line of code.split('\n')) {
    const [, usual] = /^\s*Default:\s+(true|false|[\d.]+),/.exec(line) ?? [];
    if (usual) yield [open.filter(Boolean).slice(-2).join('.'), JSON.parse(usual)];
    const key = /^\s*"(\w+)":/.exec(line)?.[1];
    for (const [brace] of line.replace(/"(\\.|[^"\\])*"|`[^`]*`/g, '').matchAll(/[{}]/g)) {
      if (brace === '{') open.push(key && folded(key));
      else open.pop();
    }
  }
}

function forcedIn(code, pattern) {
  return new Set([...code.matchAll(pattern)].flatMap(([, names]) => names.match(/(?<=")\w+(?=")/g) ?? []).map(folded));
}

/** A type's metadata pairs whole paths. An attribute's field is certain where its block is named as in the API. */
function* fieldsIn({ fields }) {
  for (const { field, api_field: apiField } of fields ?? []) {
    if (!field || !apiField || apiField.includes('*')) continue;
    const [path, keys] = [field.split('.').map(folded), apiField.split('.')];
    const depth = path.length - 1;
    const isSameBlock = path
      .slice(0, depth)
      .every((block, at) => [block, `${block}s`].includes(folded(keys[at] ?? '')));
    if (isSameBlock && keys.length > depth) yield [path.join('.'), keys.slice(depth).join('.')];
  }
}
