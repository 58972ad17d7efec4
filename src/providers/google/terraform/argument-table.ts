// Reads arguments.json, which scripts/tables/terraform/arguments.mjs writes. Each type here is without its `google_` prefix.
import { once } from '../../../core/values/value.ts';
import { type Argument, parseArguments } from '../../kit/terraform/arguments.ts';
import PROVIDER from './arguments.json' with { type: 'json' };

export const ARGUMENTS: ReadonlyMap<string, string> = new Map(Object.entries(PROVIDER.arguments));
export const BLOCKS: ReadonlyMap<string, string> = new Map(Object.entries(PROVIDER.blocks));
const DEFINITIONS: ReadonlyMap<string, string> = new Map(Object.entries(PROVIDER.definition));

export const argumentsOf = once((type: string): readonly Argument[] => parseArguments(ARGUMENTS.get(type) ?? ''));

export function definitionOf(type: string) {
  const [service = '', source = ''] = DEFINITIONS.get(type)?.split(' ') ?? [];
  return { service, source };
}

/** Whether magic-modules generates the type's code. Other types are written in Go. */
export function isGenerated(type: string): boolean {
  const { source } = definitionOf(type);
  return source !== '' && !source.endsWith('.go');
}
