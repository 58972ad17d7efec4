import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const cwd = temporaryFolder();
const explain = (subject: string) => infraInside(['explain', subject], { cwd });

test.each([
  ['infra', /^infra\/network$/m],
  ['infra/network', /^infra\/network\n.*Inputs:.*Outputs:.*Steps:/s],
  ['dependency', /^dependency\n.*\n {2}Remedy:/],
  ['google_pubsub_topic', /^action: google\.pubsub\.topics\.ensure$/m],
  ['pubsub.topics', /^google\.pubsub\.topics\n/],
])('tells from the word %s what sort of subject it is', async (subject, text) => {
  expect(await explain(subject)).toMatchObject({ code: 0, stdout: expect.stringMatching(text) });
});

test("explains a module of one's own by its path", async () => {
  const inputs = 'inputs: { name: { type: string }, size: { type: integer, default: 3 } }';
  const workflow = 'workflow: [{ step: topic, action: google.pubsub.topics.ensure, input: {} }]';
  writeFileSync(join(cwd, 'm.yaml'), `apiVersion: infra/v1\nmetadata: { name: m }\n${inputs}\n${workflow}\n`);
  expect((await explain('m.yaml')).stdout).toMatch(
    /name \(string, required\).*size \(integer, default 3\).*topic: google\.pubsub\.topics\.ensure/s,
  );
});

test.each(['random_id', 'random_id.suffix', 'null_resource', 'github_repository_webhook'])(
  'leads from %s, a type of another provider, to the manual',
  async (type) => {
    const { code, stderr } = await explain(type);
    expect([code, stderr.replace(/\s+/g, '')]).toEqual([3, expect.stringContaining('terraform-equivalents.md')]);
  },
);

test('still corrects a misspelt code in lower case', async () => {
  expect((await explain('field_movd')).stderr).toContain('FIELD_MOVED');
});
