// Which other stacks read a file that `adopt --write` may edit.
import { expect, it } from 'vitest';
import {
  APART,
  accepted,
  book,
  type Files,
  MODULE,
  TWO,
  topic,
  use,
  VARIABLE,
} from '../../support/scenes/shared-files.ts';

it.each<[string, Files, readonly string[]]>([
  [
    'a literal of a shared module',
    {
      'infra.yaml': APART.replace('live/prod', 'live'),
      'shop.yaml': book(use('./m.yaml')),
      'live.yaml': book(use('./m.yaml')),
      'm.yaml': MODULE,
    },
    ['prod'],
  ],
  [
    'a workload file that is data of another stack',
    {
      'infra.yaml': APART.replace('live/prod', 'live'),
      'shop.yaml': book(topic(VARIABLE)),
      'live.yaml': book(topic('"{{ data.dev.keep }}"'), 'data: { dev: dev.yaml }'),
      'dev.yaml': 'name: dev\nkeep: 86400s',
    },
    ['prod'],
  ],
  [
    'a playbook of a pattern, which needs a --set',
    {
      'infra.yaml': TWO.replace('stacks: {', 'stacks: { "pr-*": { ephemeral: true },'),
      'shop.yaml': book(topic('86400s')),
    },
    ['prod', 'pr-*'],
  ],
])('leaves alone %s, and names the stack', async (_, files, stacks) => {
  const { review, values, edited } = await accepted(files, '--stack=dev');
  expect(values).toMatchObject([{ left_alone: 'shared', shared_with: stacks }]);
  expect(review).toContain(`${stacks.join(', ')} use`);
  expect(edited).toEqual([]);
});

it("a preview shares its workload file with its pattern's other stacks", async () => {
  const config = 'playbooks: [shop.yaml]\nstacks: { "pr-*": { workload: [dev.yaml] } }';
  const files = { 'infra.yaml': config, 'shop.yaml': book(topic(VARIABLE)), 'dev.yaml': 'name: dev\nkeep: 86400s' };
  expect(await accepted(files, '--stack=pr-1')).toMatchObject({ values: [{ shared_with: ['pr-*'] }], edited: [] });
});

it('knows a shared playbook under another path', async () => {
  const files = { 'infra.yaml': TWO, 'shop.yaml': book(topic('86400s')) };
  expect(await accepted(files, './live/../shop.yaml', '--stack=dev')).toMatchObject({
    values: [{ shared_with: ['prod'] }],
    edited: [],
  });
});

it('knows the stacks that the playbooks of infra.yaml name themselves', async () => {
  const own = (name: string) =>
    book(use('./m.yaml'), `workload: { name: ${name} }`).replace('DEFAULTS', `stack: ${name}, DEFAULTS`);
  const files = {
    'infra.yaml': 'playbooks: [a.yaml, b.yaml]',
    'a.yaml': own('dev'),
    'b.yaml': own('prod').replace('shop', 'live'),
    'm.yaml': MODULE,
  };
  expect(await accepted(files, 'a.yaml')).toMatchObject({ values: [{ shared_with: ['prod'] }], edited: [] });
});
