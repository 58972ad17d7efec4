// Stacks that share files, of which `adopt --write` edits one.
import { type Cloud, expectExit, ORG, openCloudInside } from '../cloud/google.ts';

const PROJECT = { projectId: 'acme-shop', parent: ORG };
export const TWO = 'playbooks: [shop.yaml]\nstacks: { dev: { workload: [dev.yaml] }, prod: { workload: [prod.yaml] } }';
export const APART =
  'stacks: { dev: { playbooks: [shop.yaml], workload: [dev.yaml] }, prod: { playbooks: [live/prod.yaml], workload: [prod.yaml] } }';
export const VARIABLE = '"{{ workload.keep }}"';

export function topic(keep: string): string {
  const name = 'name: "projects/acme-shop/topics/{{ workload.name }}"';
  return `{ step: topic, action: google.pubsub.topics.ensure, input: { ${name}, messageRetentionDuration: ${keep} } }`;
}

/** `DEFAULTS` stands for the defaults that lead to the test's cloud. */
export function book(step: string, top = ''): string {
  return `apiVersion: infra/v1\nmetadata: { name: shop }\ndefaults: { DEFAULTS }\n${top}\nworkflow: [${step}]\n`;
}

export const MODULE = `apiVersion: infra/v1\nmetadata: { name: m }\ninputs: { name: { type: string } }\nworkflow: [${topic('86400s')}]\n`;
export const use = (path: string) => `{ step: m, use: ${path}, with: { name: "{{ workload.name }}" } }`;

export type Files = Readonly<Record<string, string>>;

/** Applies the run, lets its topic drift, and confirms `adopt --write`. */
export async function accepted(files: Files, ...run: string[]) {
  const cloud: Cloud = await openCloudInside({ seed: { projects: [PROJECT] } });
  const all = Object.entries({ 'dev.yaml': 'name: dev', 'prod.yaml': 'name: prod', ...files });
  const defaults = JSON.stringify(cloud.defaults).slice(1, -1);
  for (const [path, text] of all) cloud.writeText(path, text.replace('DEFAULTS', defaults));
  const jsonOfRun = async (...argv: string[]) =>
    JSON.parse((await cloud.run([...argv, ...run, '--format=json'])).stdout);
  expectExit(await cloud.run(['apply', ...run, '--confirm', (await jsonOfRun('plan')).digest]), 0);
  const change = { topic: { messageRetentionDuration: '600s' }, updateMask: 'messageRetentionDuration' };
  await cloud.outOfBand('PATCH', '/v1/projects/acme-shop/topics/dev', change);
  const review = (await cloud.run(['adopt', '--write', ...run])).stdout;
  const { write } = await jsonOfRun('adopt', '--write', '--confirm', (await jsonOfRun('adopt', '--write')).digest);
  return {
    review,
    values: write.values,
    edited: all.flatMap(([path]) => (cloud.readText(path).includes('600s') ? path : [])),
  };
}
