// An edit for one stack changes no other stack's plan.
import { expect, it } from 'vitest';
import { APART, accepted, book, type Files, TWO, topic, VARIABLE } from '../../support/scenes/shared-files.ts';

it.each<[string, Files, readonly string[]]>([
  ['a literal of a shared playbook', { 'infra.yaml': TWO, 'shop.yaml': book(topic('86400s')) }, ['prod']],
  [
    "a shared playbook's default, if the stack has no workload file of its own",
    {
      'infra.yaml': TWO.replace('[prod.yaml]', '[dev.yaml, prod.yaml]'),
      'shop.yaml': book(topic(VARIABLE), 'workload: { keep: 86400s }'),
    },
    ['prod'],
  ],
  [
    'a value that decides whether a step of another stack runs',
    {
      'infra.yaml': APART.replace('[prod.yaml]', '[dev.yaml, prod.yaml]'),
      'shop.yaml': book(topic(VARIABLE)),
      'live/prod.yaml': book(topic('900s').replace('action:', `when: "{{ workload.keep == '86400s' }}", action:`)),
      'dev.yaml': 'name: dev\nkeep: 86400s',
    },
    ['prod'],
  ],
])('leaves alone %s, and names the stack', async (_, files, stacks) => {
  const { review, values, edited } = await accepted(files, '--stack=dev');
  expect(values).toMatchObject([{ left_alone: 'shared', shared_with: stacks }]);
  expect(review).toContain(`${stacks.join(', ')} use`);
  expect(edited).toEqual([]);
});

it.each<[string, Files, string]>([
  ["the stack's own workload file", { 'dev.yaml': 'name: dev\nkeep: 86400s' }, 'dev.yaml'],
  ['a default that the other stack overrides', { 'prod.yaml': 'name: prod\nkeep: 900s' }, 'shop.yaml'],
  ["the stack's own workload file for a default that both read", {}, 'dev.yaml'],
  [
    "the stack's own workload file for a shared one, which the other stack reads behind a filter",
    {
      'infra.yaml': APART.replaceAll('workload: [', 'workload: [all.yaml, '),
      'live/prod.yaml': book(topic('"{{ workload.keep | lower }}"')),
      'all.yaml': 'keep: 86400s',
    },
    'dev.yaml',
  ],
  [
    "the stack's own workload file for a default that a stack which can't be loaded may read",
    { 'infra.yaml': TWO.replace('stacks: {', 'stacks: { "pr-*": { ephemeral: true },') },
    'dev.yaml',
  ],
])('edits %s', async (_, files, path) => {
  const shared = { 'infra.yaml': TWO, 'shop.yaml': book(topic(VARIABLE), 'workload: { keep: 86400s }') };
  expect(await accepted({ ...shared, ...files }, '--stack=dev')).toMatchObject({
    values: [{ left_alone: null, shared_with: [] }],
    edited: [path],
  });
});
