// What `infra explain` tells a user about a step's kind.
import { once } from '../../../../src/core/values/value.ts';
import { runInfra } from '../../../support/program/cli-host.ts';

export interface Kind {
  readonly fields: readonly { readonly name: string; readonly traits: readonly string[] }[];
  readonly actions: readonly string[];
  /** Such as `project + region + router + name`. */
  readonly short_inputs: readonly string[];
  readonly short_references: readonly string[];
}

export const kindOf = once(async (action: string): Promise<Kind> => {
  const { stdout } = await runInfra(['explain', action.replace(/\.ensure$/, ''), '--format', 'json']);
  return { fields: [], actions: [], short_inputs: [], short_references: [], ...JSON.parse(stdout) };
});

export function hasField({ fields }: Kind, name: string): boolean {
  return fields.some((field) => field.name === name);
}

export function changesInPlace({ fields }: Kind, name: string): boolean {
  return fields.some((field) => field.name === name && !/fixed|immutable|replac|refuse/.test(field.traits.join()));
}
