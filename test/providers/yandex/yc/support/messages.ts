// The messages of Yandex's Node SDK. It ships no .proto files, so they are read from the code generated from those.
// None of that code runs.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

export type Scalar = 'string' | 'bytes' | 'boolean' | 'int64' | 'number' | 'timestamp' | 'duration' | 'anything';

export type ProtoType =
  | { readonly is: Scalar }
  | { readonly is: 'enum'; readonly values: readonly string[] }
  | { readonly is: 'list' | 'map'; readonly of: ProtoType }
  | {
      readonly is: 'message';
      readonly name: string;
      /** As in the protos, without `yandex.cloud.`. */
      readonly fullName: string;
      readonly fields: () => ReadonlyMap<string, ProtoType>;
      /** The name that `yc` prints for a key of `fields`. A number in it may lack its underscore. */
      readonly nameOf: (key: string) => string;
    };

const SDK = fileURLToPath(new URL('../../../../../node_modules/@yandex-cloud/nodejs-sdk/dist', import.meta.url));
if (!existsSync(SDK)) throw new Error("This test reads Yandex's SDK. Fetch it with: npm run yandex-sdk");

const SCALARS: Readonly<Record<string, Scalar>> = {
  string: 'string',
  boolean: 'boolean',
  Buffer: 'bytes',
  Uint8Array: 'bytes',
  Date: 'timestamp',
  Duration: 'duration',
  Any: 'anything',
  any: 'anything',
};

/** The SDK has `postgresqlConfig17` where `yc` has `postgresql_config_17`, so only letters and digits count. */
export function fieldKey(name: string): string {
  return name.replaceAll('_', '').toLowerCase();
}

/** Takes a name such as `vpc/v1/network.Network`. Throws if the SDK lacks it. */
export function messageNamed(name: string): ProtoType {
  const [file = '', message = ''] = name.split('.');
  return declaredType(join(SDK, 'generated/yandex/cloud', file), message);
}

/** Takes the `@type` of an `Any`. Null if its package has no such message. */
export function messageOfType(url: string): ProtoType | null {
  const names = url.replace(/^.*\//, '').split('.');
  const [folder, message] = [join(SDK, 'generated', ...names.slice(0, -1)), names.at(-1) ?? ''];
  const file = readdirSync(folder).find(
    (name) => name.endsWith('.d.ts') && sourceOf(join(folder, name)).includes(`export interface ${message} {`),
  );
  return file === undefined ? null : declaredType(join(folder, file.replace('.d.ts', '')), message);
}

const sources = new Map<string, string>();

function sourceOf(path: string): string {
  const text = sources.get(path) ?? readFileSync(path, 'utf8').replace(/\/\*\*[\s\S]*?\*\//g, '');
  sources.set(path, text);
  return text;
}

function blockAfter(text: string, start: string): string | undefined {
  const at = text.indexOf(start);
  return at < 0 ? undefined : text.slice(at + start.length, text.indexOf('\n}', at));
}

function declaredType(module: string, name: string): ProtoType {
  const declarations = sourceOf(`${module}.d.ts`);
  const values = blockAfter(declarations, `export declare enum ${name} {`)?.match(/\w+(?= = \d)/g);
  if (values) return { is: 'enum', values };
  const body = blockAfter(declarations, `export interface ${name} {`);
  if (body !== undefined) {
    let fields: ReadonlyMap<string, ProtoType> | undefined;
    const scope = relative(join(SDK, 'generated/yandex/cloud'), dirname(module));
    const fullName = `${scope}.${name}`.replace(/[/_]/g, '.');
    const nameOf = (key: string) =>
      (new RegExp(`^\\s*(${key})\\??:`, 'im').exec(body)?.[1] ?? key).replace(/[A-Z]/g, '_$&').toLowerCase();
    return { is: 'message', name, fullName, nameOf, fields: () => (fields ??= fieldsIn(body, module, name)) };
  }
  for (const [, names = '', from = ''] of declarations.matchAll(/^import \{ (.*) \} from '(.*)';/gm)) {
    const imported = names.split(', ').find((one) => one.split(' as ').at(-1) === name);
    if (imported !== undefined) return declaredType(join(dirname(module), from), imported.split(' as ')[0] ?? name);
  }
  throw new TypeError(`${module} has no type ${name}`);
}

function fieldsIn(body: string, module: string, message: string): ReadonlyMap<string, ProtoType> {
  const lines = body.replace(/\{\s*\[key: \w+\]: ([^;]+);\s*\}/g, 'Map<$1>').replaceAll(' | undefined', '');
  const typeOf = (text: string, field: string): ProtoType => {
    if (text.endsWith('[]')) return { is: 'list', of: typeOf(text.slice(0, -2), field) };
    if (text.startsWith('Map<')) return { is: 'map', of: typeOf(text.slice(4, -1), field) };
    if (text === 'number') return { is: isWide(module, message, field) ? 'int64' : 'number' };
    const scalar = SCALARS[text];
    return scalar === undefined ? declaredType(module, text) : { is: scalar };
  };
  const declared = [...lines.matchAll(/^\s*(\w+)\??: (.+);$/gm)];
  return new Map(declared.map(([, field = '', text = '']) => [fieldKey(field), typeOf(text, field)]));
}

/** Only the encoder tells a 64-bit number, which JSON has as text, from a narrower one. */
function isWide(module: string, message: string, field: string): boolean {
  const codec = blockAfter(sourceOf(`${module}.js`), `\nexports.${message} = {`) ?? '';
  return new RegExp(
    `message\\.${field} = longToNumber|message\\.${field}\\.push\\(longToNumber|Int64Value\\.encode\\(\\{ value: message\\.${field} \\}`,
  ).test(codec);
}
