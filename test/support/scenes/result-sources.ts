import type { Stacks } from '../cloud/stacks.ts';
import { LOG, topicNamed } from './needs.ts';

export const rowsOf = ({ cloud }: Stacks) =>
  cloud
    .readText(LOG)
    .trimEnd()
    .split('\n')
    .map((row) => JSON.parse(row));

/** By step of `app`: the short names of the resources in its newest fact's `results_of`. */
export function sources(stacks: Stacks): Record<string, string> {
  const facts = rowsOf(stacks).flatMap((row) => (row.type === 'provider.fact' ? row.provider_fact : []));
  const names = (urns: string[] = []) => urns.map((urn) => urn.replace(/@.*/, '').split(/[/:]/).at(-1)).join(' ');
  return Object.fromEntries(
    facts.filter(({ stack }) => stack === 'app').map((one) => [one.step, names(one.results_of)]),
  );
}

export const nameOf = (step: string) => `{{ steps.${step}.resource.name }}`;
export const labelled = (expression: string) => ({ labels: { peer: `{{ (${expression}) | replace('/', '-') }}` } });
export const user = (step: string, expression: string, keys = {}) => topicNamed(step, step, labelled(expression), keys);

export const SHARED = 'needs.shared.outputs';
export const TOPICS = [topicNamed('red', 'red'), topicNamed('blue', 'blue')];
