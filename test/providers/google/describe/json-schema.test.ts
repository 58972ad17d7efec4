import { expect, test } from 'vitest';
import { closedObject, ref } from '../../../../src/core/values/json-schema.ts';
import { lazily } from '../../../../src/core/values/value.ts';
import { googleSchema } from '../../../../src/providers/google/describe/json-schema.ts';

const schema = lazily(() => googleSchema(['tpu.googleapis.com']));
const inputOf = (action: string) => schema().actions.find(({ name }) => name === `google.${action}`)?.input;
const fieldsOf = (kind: string) => Object(schema().definitions[`google.${kind}`])['properties'];

test("a kind's actions share one input, but a list takes only its place", () => {
  for (const verb of ['ensure', 'delete', 'describe'])
    expect(inputOf(`pubsub.topics.${verb}`)).toEqual(ref('google.pubsub.topics'));
  expect(inputOf('pubsub.topics.list')).toHaveProperty('properties.parent');
  expect(inputOf('pubsub.topics.list')).not.toHaveProperty('properties.labels');
});

test("an input is closed, and has the API's writable fields with their types", () => {
  expect(schema().definitions['google.compute.firewalls']).toHaveProperty(
    'additionalProperties',
    closedObject({})['additionalProperties'],
  );
  const fields = fieldsOf('compute.firewalls');
  expect(fields).not.toHaveProperty('creationTimestamp');
  expect(fields).toMatchObject({
    priority: { anyOf: [ref('integer')] },
    targetTags: { anyOf: [ref('texts')] },
    disabled: ref('boolean'),
  });
  expect(JSON.stringify(fields.direction)).toMatch(/"enum":\[[^\]]*"INGRESS"/);
});

test('an input says which key gives its default, and which short names it takes', () => {
  expect(fieldsOf('compute.firewalls')).toMatchObject({
    project: { description: 'Default: the key `project`.' },
    network: { description: expect.stringContaining('Takes a short name of') },
  });
});

test("a written kind has its own inputs, and a grant's lists", () => {
  expect(inputOf('iam.bindings.ensure')).toMatchObject({
    properties: { resource: {}, roles: { anyOf: expect.any(Array) } },
  });
});

test('a kind without rules is described only if its service is asked for', () => {
  expect(inputOf('tpu.queuedResources.ensure')).toBeDefined();
  expect(inputOf('dataproc.workflowTemplates.ensure')).toBeUndefined();
  expect(() => googleSchema(['spaner'])).toThrow('Google has no service "spaner"');
});

test.each([
  ['google.dataproc.workflowTemplates.ensure', true],
  ['google.pubsub.topcs.ensure', false],
  ['google.pubsub.topics.create', false],
  ['google.pubsup.topics.ensure', false],
])('whether the undescribed action %s is accepted', (action, isAccepted) => {
  expect(schema().otherActions.some((pattern) => new RegExp(pattern).test(action))).toBe(isAccepted);
});
