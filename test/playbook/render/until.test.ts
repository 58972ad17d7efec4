import { expect, it } from 'vitest';
import type { Json } from '../../../src/core/values/value.ts';
import { error, steps } from '../support.ts';

const PROJECT = 'cloudresourcemanager.projects.ensure';

const book = (keys: string, action = PROJECT, more = '') => `apiVersion: infra/v1
metadata: { name: test }
workload: { wanted: UP, password: hunter2-hunter2 }
${more}
workflow:
  - { step: other, action: google.cloudresourcemanager.projects.ensure, input: { project_id: acme-other } }
  - { step: one, action: google.${action}, input: { project_id: acme-web }, ${keys} }
`;

async function whyFalse(condition: string, resource: Json) {
  const [, step] = await steps(book(`until: ${JSON.stringify(condition)}`));
  return step?.until?.whyFalse(resource, () => 'UP');
}

it.each<[string, Json, boolean]>([
  ['{{ resource.status.isStable }}', { status: { isStable: true } }, true],
  ['resource.status.isStable', {}, false],
  ['resource.flag', { flag: 'false' }, false],
  ['not resource.reconciling', {}, true],
  ['resource.a or resource.b', { b: 1 }, true],
  ['resource.count > 2', {}, false],
  ['resource.count | default(3) > 2', {}, true],
  ['resource.a or 1 / 0', { a: 1 }, true],
  ['resource.a == workload.unset | default(1)', { a: 1 }, true],
  ['resource.ip is defined', {}, false],
  ['resource.items | length > 0', {}, false],
  ['resource.items[0].state == workload.wanted', { items: [{ state: 'UP' }] }, true],
  ["(resource.items | selectattr('type', 'eq', 'Ready') | first).ok", { items: [] }, false],
  ['resource.state == steps.other.resource.state', { state: 'UP' }, true],
])('%s for %j is %s', async (condition, resource, holds) => {
  expect((await whyFalse(condition, resource)) === null).toBe(holds);
});

it('tells the values that it read, and hides secrets', async () => {
  const resource = { state: 'DOWN', password: 'abc', note: 'not hunter2-hunter2' };
  const condition = "resource.state == 'UP' or resource.password == 'x' or resource.note == workload.password | secret";
  expect(await whyFalse(condition, resource)).not.toMatch(/abc|hunter2/);
  expect(await whyFalse(condition, resource)).toContain('resource.state is "DOWN"');
});

it("does not print another step's result, which may be hidden", async () => {
  const why = await whyFalse('resource.labels[steps.other.resource.state]', { labels: {} });
  expect(why).toMatch(/resource\.labels.* is missing/);
  expect(why).not.toContain('UP');
});

it('fails at once where no later read can help', async () => {
  await expect(whyFalse('resource.up and workload.typo', { up: true })).rejects.toThrow(/typo/);
});

it('runs after the steps that it reads', async () => {
  const [, step] = await steps(book('until: "resource.state == steps.other.resource.state"'));
  expect(step?.dependsOn).toEqual(['other']);
});

it.each([
  [book('until: "{{ resource.a }} == 1"'), /text outside/],
  [book('until: [a]'), /quoted expression/],
  [book('until: "resourse.a"'), /no variable "resourse"/],
  [book('until: "resource.a == workload.typo"'), /typo/],
  [book('until: "range(900000) | length > 0"'), /more than 200000 steps/],
  [book('until: "resource.a and resource.b in range(900000)"'), /more than 200000 steps/],
  [book('until: "resource.a > 1 / 0"'), /zero/],
  [book('until: "resource.a"', 'serviceusage.services.list_enabled'), /takes no "until"/],
  [book('desc: x', PROJECT, 'defaults: { until: resource.a }'), /until/],
])('refuses a mistake: %#', async (text, expected) => {
  expect(await error(text)).toMatch(expected);
});
