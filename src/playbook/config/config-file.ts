import * as z from 'zod/mini';
import { type Diagnostic, diagnosticsOf } from '../../core/diagnostics.ts';
import { Findings } from '../yaml/findings.ts';
import { readYaml } from '../yaml/read.ts';
import { asMap, checkKeys, checkShape, literalValue } from '../yaml/shape.ts';
import { child, type MapNode, type TreeNode } from '../yaml/tree.ts';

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
export class ConfigFile {
  readonly findings = new Findings();
  readonly root: MapNode | null;

  constructor(name: string, keys: readonly string[], path: string, text: string) {
    const isEmpty = text.split('\n').every((line) => /^\s*(#|$)/.test(line));
    this.root = this.map(readYaml(isEmpty ? '{}' : text, path, this.findings), name);
    if (this.root !== null) checkKeys(this.root, keys, name, this.findings, 'CONFIG_INVALID');
  }

  map(node: TreeNode | null, what: string): MapNode | null {
    return asMap(node, what, this.findings, 'CONFIG_INVALID');
  }

  /** Null if the key is missing or not valid. `innerKeys` are suggested for a misspelt key inside the value. */
  setting<T>(key: string, schema: z.ZodMiniType<T>, innerKeys: readonly string[] = [], node = child(this.root, key)) {
    const { findings } = this;
    return node && checkShape(schema, { key, value: literalValue(node), node, findings }, innerKeys, 'CONFIG_INVALID');
  }

  result<Config>(config: Config): ConfigResult<Config> {
    return { config: this.findings.failed ? null : config, diagnostics: this.findings.list() };
  }
}
