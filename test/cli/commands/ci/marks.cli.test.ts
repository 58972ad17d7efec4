// What the marks of a plan's comment cover, and when a comment has none.
import { expect, test } from 'vitest';
import { playbook } from '../../../support/ci/company.ts';
import { add, type Branch, openTeam, put, swap } from '../../../support/ci/team.ts';

const START = { 'cart.yaml': playbook('cart'), 'pay.yaml': playbook('pay') };
const RELEASE = swap('cart.yaml', 'release: v1', 'release: v2');
const HOTFIX = swap('pay.yaml', 'release: v1', 'release: v2');
const GITHUB_LIMIT = 65_536;

const commentOf = ({ pull }: Branch) => pull.comments[0]?.body ?? '';
const marksOf = (branch: Branch) => /^<!-- infra marks: (.*) -->$/m.exec(commentOf(branch))?.[1];

function topics(count: number) {
  const labels = `labels: { team: payments, tier: production, note: ${'n'.repeat(60)} }`;
  const input = `name: "events-of-the-shop-{{ item }}", messageRetentionDuration: "{{ 600 + item }}s", ${labels}`;
  return add(
    'pay.yaml',
    `  - { step: many, loop: "{{ range(${count}) }}", action: google.pubsub.topics.ensure, input: { ${input} } }\n`,
  );
}

test('the comment for 400 changes fits, and its job applies a rest', { timeout: 120_000 }, async () => {
  const { merging, passing } = await openTeam(START);
  const [first, second] = [await merging(RELEASE), await merging(topics(400))];
  expect(Buffer.byteLength(commentOf(second))).toBeLessThan(GITHUB_LIMIT);
  await passing(first);
  expect(await passing(second)).toHaveLength(400);
});

test('the comment for 3,000 changes fits, and says that it approves only its digest', {
  timeout: 240_000,
}, async () => {
  const { merging, passing, apply } = await openTeam(START);
  const [first, second] = [await merging(RELEASE), await merging(topics(3000))];
  expect(Buffer.byteLength(commentOf(second))).toBeLessThan(GITHUB_LIMIT);
  expect(commentOf(second)).toContain('its job applies it only whole');
  await passing(first);
  expect(await apply(second)).toMatchObject({ code: 5, writes: [] });
});

const service = (value: string) =>
  add(
    'pay.yaml',
    `  - step: app
    action: google.run.services.ensure
    input:
      name: projects/acme-shop/locations/europe-west1/services/app
      template: { containers: [{ image: shop/app, env: [{ name: ${value} }] }] }\n`,
  );
const variables = (word: string) => swap('pay.yaml', 'workflow:', `workload:\n  db_password: ${word}\nworkflow:`);

test.each<[string, (word: string) => { edits: ReturnType<typeof add>[]; words?: string }]>([
  ['a variable of the job', () => ({ edits: [service('DB_PASSWORD, value: "{{ env.DB_PASSWORD }}"')] })],
  ['a value that its name makes secret', (word) => ({ edits: [service(`DB_PASSWORD, value: ${word}`)] })],
  ["a URL's password", (word) => ({ edits: [service(`DB, value: "postgres://app:${word}@db/shop"`)] })],
  [
    "a playbook's variable inside a URL",
    (word) => ({ edits: [variables(word), service('DB, value: "postgres://app:{{ workload.db_password }}@db/shop"')] }),
  ],
  [
    '--set',
    (word) => ({
      edits: [variables('none'), service('DB_PASSWORD, value: "{{ workload.db_password }}"')],
      words: `--stack pay --set db_password=${word}`,
    }),
  ],
])('two plans that differ only in a secret have the same marks: %s', async (_, given) => {
  const { open, env, options } = await openTeam(START);
  const found = [];
  for (const word of ['first-made-up', 'other-invented-word']) {
    const { edits, words = options.words } = given(word);
    [env['DB_PASSWORD'], options.words] = [word, words];
    found.push(marksOf(await open(...edits)));
  }
  expect(found).toEqual([expect.stringMatching(/^.{35}$/), found[0]]);
});

test("the host beside a URL's password counts among the files", async () => {
  const url = (host: string) => `postgres://app:made-up@${host}/shop`;
  const { merging, open, merge, apply } = await openTeam(service(`DB, value: "${url('old')}"`)(START));
  await merging(swap('pay.yaml', url('old'), url('new')));
  const branch = await open(RELEASE);
  await merging(swap('pay.yaml', url('new'), url('old')));
  expect(await apply(merge(branch))).toMatchObject({ code: 5, writes: [] });
});

const UNTRACKED = {
  'a variables file': [
    put('made.yaml', 'word: one\n'),
    swap('infra.yaml', '[pay.yaml]', '[pay.yaml], workload: [made.yaml]'),
  ],
  'a data file': [
    put('made.yaml', 'word: one\n'),
    swap('pay.yaml', 'workflow:', 'data: { made: made.yaml }\nworkflow:'),
  ],
  'a module': [
    put(
      'made.yaml',
      playbook('made')
        .replace(/defaults.*\n/, '')
        .replace('{{ infra.stack }}', 'made'),
    ),
    add('pay.yaml', '  - { step: made, use: ./made.yaml }\n'),
  ],
};

test.each(Object.entries(UNTRACKED))('a plan gets no marks if git does not track %s', async (_, edits) => {
  const { merging, passing, apply } = await openTeam({ ...START, '.gitignore': 'made.yaml\n' });
  const [first, second] = [await merging(RELEASE), await merging(HOTFIX, ...edits)];
  expect(marksOf(second)).toBe('');
  expect(second.planned).toContain('Git does not track made.yaml');
  await passing(first);
  expect(await apply(second)).toMatchObject({ code: 5, writes: [] });
  expect(second.pull.comments[1]?.body).toContain('git does not track one of its files');
  await passing(await merging(put('README.md', 'More.')));
  expect(await passing(second)).toEqual([]);
});

test('an upload that a build makes, and a module from npm, need not be tracked', async () => {
  const { merging, passing } = await openTeam({ ...START, '.gitignore': 'made.txt\nnode_modules\n' });
  const steps = `  - { step: site, action: google.storage.buckets.ensure, input: { name: acme-site, location: EU } }
  - { step: page, action: google.storage.buckets.objects.ensure, input: { bucket: acme-site, name: made.txt, file: made.txt } }
  - { step: queue, use: queues/queue.yaml }\n`;
  const module = playbook('queue')
    .replace(/defaults.*\n/, '')
    .replace('{{ infra.stack }}', 'queue');
  const first = await merging(RELEASE);
  const second = await merging(
    add('pay.yaml', steps),
    put('made.txt', 'Built.'),
    put('node_modules/queues/package.json', '{ "name": "queues", "version": "1.0.0" }'),
    put('node_modules/queues/queue.yaml', module),
  );
  await passing(first);
  expect(await passing(second)).toHaveLength(3);
});

test("a playbook's text can't stand in for the marks", async () => {
  const { open, merge, apply, merging, passing } = await openTeam(START);
  const first = await merging(RELEASE);
  const branch = await open(HOTFIX);
  const comment = branch.pull.comments[0] ?? expect.unreachable();
  const line = `<!-- infra marks: ${marksOf(branch)} -->`;
  comment.body = comment.body.replace(line, `${line}\n\n<!-- infra marks:  -->`);
  await passing(first);
  expect(await apply(merge(branch))).toMatchObject({ code: 5, writes: [] });
});
