import { expect, test } from 'vitest';
import { ensure, openDraft, topic } from '../../support/scenes/drafts.ts';
import { errorsIn } from '../../support/scenes/language.ts';

const ALL = topic('all', 'name: "{{ item }}"', 'loop: [web, ops]');
const NESTED = topic(
  'all',
  'name: "{{ iter.a }}{{ iter.b }}"',
  'loop: [{ in: [web], iterator: a }, { in: [1, 2], iterator: b }]',
);
const NAMES = "map(attribute='resource.name') | join(',')";
const reader = (expression: string) =>
  ensure('reader', 'iam.serviceAccounts', `name: reader-one, description: "of {{ ${expression} }}"`);

test.each([ALL, NESTED])(
  "a list's filter on a loop is an error in an input, and its hint applies: %#",
  async (looped) => {
    const errors = await errorsIn(await openDraft([looped, reader(`steps.all | ${NAMES}`)]));
    expect(errors).toMatch(/^\S+ TEMPLATE_INVALID .*$/);
    const edit = /`(.*)`/.exec(errors)?.[1];
    await (await openDraft([looped, reader(`steps.all ${edit} | ${NAMES}`)])).applied();
  },
);

test("it is also an error on the way through a module's input", async () => {
  const cloud = await openDraft([ALL, `step: m, use: ./m.yaml, with: { text: "{{ steps.all | ${NAMES} }}" }`]);
  cloud.writeText(
    'm.yaml',
    `apiVersion: infra/v1\nmetadata: { name: m }\ninputs: { text: { type: string } }\nworkflow: [{ ${reader('workload.text')} }]`,
  );
  expect(await errorsIn(cloud)).toContain('| values');
});

test('in an output it is one warning, before and after the apply', async () => {
  const cloud = await openDraft([ALL], `outputs: { names: "{{ steps.all | ${NAMES} }}" }`);
  const warnings = [{ severity: 'warning', hint: expect.stringContaining('| values') }];
  expect((await cloud.plan()).plan.diagnostics).toMatchObject(warnings);
  await cloud.applied();
  expect((await cloud.plan()).plan.diagnostics).toMatchObject(warnings);
});

test.each<readonly [string, number]>([
  ...['length', 'list', 'items', 'dict2items', 'tojson', 'combine({})'].map(
    (filter) => [`steps.all | ${filter} | hash(8)`, 0] as const,
  ),
  [`steps.all.web.resource.name | upper if true else steps.all | ${NAMES}`, 0],
  [`'a' if steps.all.web.resource.name else steps.all | ${NAMES}`, 1],
])('%s applies, with %i warnings', async (expression, count) => {
  const cloud = await openDraft([ALL, reader(expression)]);
  expect((await cloud.plan()).plan.diagnostics.filter(({ severity }) => severity === 'warning')).toHaveLength(count);
  await cloud.applied();
});

test('a field that the listed results never have is one error', async () => {
  const errors = await errorsIn(await openDraft([ALL, reader("steps.all | values | map(attribute='name') | join")]));
  expect(errors).toMatch(/^.*did you mean "resource.name"\?$/);
});
