import { expect, test } from 'vitest';
import { complaintsOf, emulatedFolder } from '../../support/cloud/emulated-life.ts';
import { OUTPUTS, openNeeds, published, topicNamed, writeBase } from '../../support/scenes/needs.ts';

const HOOK = 'madeup9f8e7d';
const HEADER = 'apiVersion: infra/v1\nmetadata: { name: shop }\n';
const FORMATS = ['human', 'markdown', 'html', 'github', 'sarif', 'junit', 'dot', 'mermaid'];

const marked = (value: string, mark = true) => `{{ {'value': '${value}', 'sensitive': ${mark}} }}`;

function withOutput(output: string) {
  const folder = emulatedFolder({ HOOK });
  folder.write(`${HEADER}outputs:\n  pager: ${output}\n`);
  return folder;
}

test.each([
  `{ value: ${HOOK}, sensitive: true }`,
  `{ value: ${HOOK}, secret: true }`,
  `{ value: [${HOOK}], sensitive: "{{ 1 < 2 }}" }`,
])('%s is refused, and not quoted', async (output) => {
  const { code, stdout, stderr } = await withOutput(output).run('plan', '--format', 'json');
  expect([code, stdout]).toEqual([3, expect.stringMatching(/OUTPUT_SHAPE.*JSON, stored plans, the log/s)]);
  expect(stdout + stderr).not.toContain(HOOK);
});

test('only scripts get the value of a marked map that a template makes', async () => {
  const { run } = withOutput(`"${marked(HOOK)}"`);
  for (const format of FORMATS) {
    const { code, stdout, stderr } = await run('plan', '-v', '--format', format);
    expect([code, stdout + stderr], format).toEqual([0, expect.not.stringContaining(HOOK)]);
  }
  expect((await run('plan', '--format', 'json')).stdout).toContain(HOOK);
  const { stdout: table } = await run('output');
  expect(table).toContain(HOOK);
  expect(table).not.toContain('OUTPUT_SHAPE');
});

test('the advised line hides the value from scripts too, and ends the refusal', async () => {
  const { stdout } = await withOutput('{ value: "{{ env.HOOK }}", sensitive: true }').run('plan', '--format', 'json');
  const [, advised = ''] = /`pager: (.*\| secret.*)`/.exec(JSON.parse(stdout).diagnostics[0].hint) ?? [];
  expect(advised).toContain('env.HOOK');
  const plan = await withOutput(advised).plan();
  expect([complaintsOf(plan), JSON.stringify(plan)]).toEqual([[], expect.not.stringContaining(HOOK)]);
});

test.each([
  [`{ value: ${HOOK}, description: The hook, sensitive: false }`, 1],
  [`{ value: ${HOOK}, unit: url }`, 0],
])('%s is shown, with %i warnings', async (output, warnings) => {
  const { run, plan } = withOutput(output);
  expect(complaintsOf(await plan())).toHaveLength(warnings);
  expect((await run('plan', '-v')).stdout).toContain(`"${HOOK}"`);
});

test("a module's output warns once, and a marked map stays hidden where the caller passes it on", async () => {
  const { write, run, plan } = emulatedFolder();
  write(`${HEADER}outputs: { pager: "${marked(HOOK)}", port: { value: 80 } }`, 'm.yaml');
  write(
    `${HEADER}workflow: [{ step: a, use: ./m.yaml }, { step: b, use: ./m.yaml }]\noutputs: { all: "{{ steps.a.outputs }}" }`,
  );
  expect(complaintsOf(await plan())).toHaveLength(1);
  expect(JSON.stringify(await run('plan', '-v'))).not.toContain(HOOK);
});

test('infra output and a stack that reads a marked output get the whole map', async () => {
  const stacks = await openNeeds();
  const pager = { value: HOOK, sensitive: true };
  writeBase(stacks, { ...OUTPUTS, pager: marked(HOOK) });
  const labels = {
    hook: '{{ needs.shared.outputs.pager.value }}',
    mark: '{{ needs.shared.outputs.pager.sensitive | string | lower }}',
  };
  stacks.writeWorkflow([topicNamed('alerts', 'alerts', { labels })]);
  await stacks.confirmFlat('apply --stack base');
  expect((await stacks.cloud.json('output --stack base')).outputs.pager).toEqual(pager);
  expect(JSON.parse((await stacks.cloud.run(['output', '--stack', 'base', 'pager'])).stdout)).toEqual(pager);
  await stacks.confirmFlat('apply --stack app');
  expect(await stacks.cloud.outOfBand('GET', '/v1/projects/acme-dev/topics/alerts')).toMatchObject({
    labels: { hook: HOOK, mark: 'true' },
  });
});

test('a published value is hidden when it is marked, changed, found stale and withdrawn', async () => {
  const stacks = await openNeeds('base');
  const declare = (value: string, sensitive = true) =>
    writeBase(stacks, { ...OUTPUTS, pager: marked(value, sensitive) });
  async function expectHidden(line: string) {
    const { output } = await stacks.runFlat(line);
    expect(output).toContain('redacted');
    expect(output).not.toContain(HOOK);
  }
  const applying = async () => `apply --stack base --confirm ${(await stacks.cloud.json('plan --stack base')).digest}`;

  declare(HOOK, false);
  await stacks.confirmFlat('apply --stack base');
  declare(HOOK);
  await expectHidden('plan --stack base');
  await expectHidden(await applying());
  expect(published(stacks)).toMatchObject({ pager: { value: HOOK, sensitive: true } });

  declare(`${HOOK}2`);
  const stale = await applying();
  declare(`${HOOK}3`);
  await expectHidden(stale);
  writeBase(stacks, OUTPUTS);
  await expectHidden('plan --stack base');
});
