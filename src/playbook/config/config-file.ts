import * as z from 'zod/mini';
import { type Diagnostic, diagnosticsOf } from '../../core/diagnostics.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import type { TypesOf } from '../yaml/key-table.ts';
import { asMap, checkKeys, checkShape, literalValue } from '../yaml/parse-with-schema.ts';
import { readYaml } from '../yaml/read.ts';
import { child, type MapNode, type TreeNode } from '../yaml/tree.ts';
import { rootMap } from '../yaml/wrong-files.ts';

export interface ConfigResult<Config> {
  /** Null if a diagnostic is an error. */
  readonly config: Config | null;
  readonly diagnostics: readonly Diagnostic[];
}

export function unreadableConfig(error: unknown): ConfigResult<never> {
  return { config: null, diagnostics: diagnosticsOf(error) };
}

// Schemas are built when a file needs them: building them all slows every start.
export const someText = () => z.string().check(z.minLength(1));
export const textThat = (holds: (text: string) => boolean, rule: string) => z.string().check(z.refine(holds, rule));

/** A parsed configuration file. One of only blank lines and comments is an empty configuration. */
export class ConfigFile<Values> {
  readonly findings = new Findings();
  readonly root: MapNode | null;
  readonly #keys: TypesOf<Values>;

  constructor(name: string, keys: TypesOf<Values>, path: string, text: string) {
    this.#keys = keys;
    const isEmpty = text.split('\n').every((line) => /^\s*(#|$)/.test(line));
    const tree = readYaml(isEmpty ? '{}' : text, path, this.findings);
    this.root = rootMap(tree, { what: name, code: 'CONFIG_INVALID', keys: Object.keys(keys) }, this.findings);
    if (this.root !== null) checkKeys(this.root, Object.keys(keys), name, this.findings, 'CONFIG_INVALID');
  }

  map(node: TreeNode | null, what: string): MapNode | null {
    return asMap(node, what, this.findings, 'CONFIG_INVALID');
  }

  /** Null if the key is missing or not valid. */
  setting<Name extends keyof Values & string>(key: Name): Values[Name] | null {
    const node = child(this.root, key);
    return node && this.check(this.#keys[key].schema(), key, node);
  }

  check<T>(schema: z.ZodMiniType<T>, key: string, node: TreeNode): T | null {
    return checkShape(schema, { key, value: literalValue(node), node, findings: this.findings }, 'CONFIG_INVALID');
  }

  result<Config>(config: Config): ConfigResult<Config> {
    return { config: this.findings.failed ? null : config, diagnostics: this.findings.list() };
  }
}
