import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseAst } from 'rolldown/parseAst';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** One import or re-export as it is written. */
export interface ImportSite {
  /** `src/engine/plan.ts:3`. */
  readonly place: string;
  readonly file: string;
  /** The file it leads to, else the package or `node:` name as written. */
  readonly target: string;
  readonly reExport: boolean;
  readonly isTypeOnly: boolean;
}

export interface SourceFile {
  /** From the root, with slashes. */
  readonly path: string;
  readonly imports: readonly ImportSite[];
  readonly defaultExports: readonly string[];
  /** Its strings, regular expressions and object keys. */
  readonly texts: readonly string[];
  /** `process.env`, `console.log`, each as `<place> <name>`. */
  readonly ambient: readonly { readonly place: string; readonly name: string }[];
}

/** Every TypeScript file below src, from the root and with slashes. */
export const SOURCE_PATHS: readonly string[] = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => ['src', ...name.split(sep)].join('/'))
  .sort();

export function read(path: string): string {
  return readFileSync(join(ROOT, path), 'utf8');
}

let parsed: readonly SourceFile[] | undefined;

/** Parsing takes seconds in each worker that asks, so a rule about imports belongs in imports.test.ts. */
export function sourceFiles(): readonly SourceFile[] {
  parsed ??= SOURCE_PATHS.map(parse);
  return parsed;
}

function parse(path: string): SourceFile {
  const text = read(path);
  const imports: ImportSite[] = [];
  const defaultExports: string[] = [];
  const ambient: { place: string; name: string }[] = [];
  const texts: string[] = [];
  const placeOf = (node: Node) => `${path}:${text.slice(0, node.start).split('\n').length}`;
  const add = (node: Node, reExport: boolean): void => {
    if (typeof node.source?.value !== 'string') return;
    const isTypeOnly = node.importKind === 'type' || node.type === 'TSImportType';
    imports.push({ place: placeOf(node), file: path, target: targetOf(path, node.source.value), reExport, isTypeOnly });
  };
  const visit = (node: Node): void => {
    if (node.type === 'ImportDeclaration' || node.type === 'ImportExpression' || node.type === 'TSImportType')
      add(node, false);
    if (node.type === 'ExportNamedDeclaration' || node.type === 'ExportAllDeclaration') add(node, true);
    if (node.type === 'ExportDefaultDeclaration') defaultExports.push(placeOf(node));
    if (node.type === 'ExportSpecifier' && node.exported?.name === 'default') defaultExports.push(placeOf(node));
    if (['Literal', 'TemplateElement'].includes(node.type)) texts.push(text.slice(node.start, node.end));
    if (node.type === 'Property' && node.key?.name !== undefined) texts.push(`'${node.key.name}'`);
    const owner = node.type === 'MemberExpression' && node.object?.type === 'Identifier' ? node.object.name : undefined;
    if (owner === 'process' || owner === 'console')
      ambient.push({ place: placeOf(node), name: `${owner}.${node.property?.name}` });
    for (const value of Object.values(node)) visitNodesIn(value);
  };
  const visitNodesIn = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(visitNodesIn);
    else if (isNode(value)) visit(value);
  };
  visit(parseAst(text, { lang: 'ts', astType: 'ts' }) as unknown as Node);
  return { path, imports, defaultExports, texts, ambient };
}

/** What is looked at of a node of the syntax tree, whatever its type. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly importKind?: string;
  readonly key?: Node;
  readonly name?: string;
  readonly source?: { readonly value: unknown } | null;
  readonly exported?: Node;
  readonly object?: Node;
  readonly property?: Node;
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value;
}

function targetOf(path: string, specifier: string): string {
  if (!specifier.startsWith('.')) return specifier;
  return relative(ROOT, resolve(ROOT, dirname(path), specifier))
    .split(sep)
    .join('/');
}
