import { expect, it } from 'vitest';
import { VERBS } from '../../../../src/cli/program.ts';
import { infraInside, runInfra } from '../../../support/program/cli-host.ts';
import { completionFolder, DIGEST } from '../../../support/scenes/completion-folder.ts';

it.each([
  ['plan shop.yaml --target ', ['topics', 'two words']],
  ['plan --exclude to', ['topics']],
  ['plan shop.yaml --target topics\\[', ['topics[dev]', 'topics[prod]']],
  ['plan shop.yaml --target=to', ['--target=topics']],
  ['plan shop.yaml --target = to', ['topics']],
  ['plan broken.yaml --target ', []],
  ['plan missing.yaml --target ', []],
  ['plan --offline ', []],
  ['drift --stack ', ['shop-dev', 'shop-prod', 'logged']],
  ['apply --confirm ', [DIGEST]],
  ['apply --emulator --confirm ', []],
  ['plan --reconcile e', ['enforce']],
  ['init --ci ', ['github', 'gitlab']],
  ['plan --format nd', ['ndjson']],
  ['output shop.yaml ', ['first']],
  ['plan --format m', ['markdown', 'mermaid']],
  ['drift --format m', ['markdown']],
  ['graph --format ', ['dot', 'mermaid', 'json', 'html']],
  ['graph shop.yaml --target to', ['topics']],
  ['log ver', ['verify']],
  ['explain google.datapro', ['google.dataproc.']],
  ['explain google.pubsub.sch', ['google.pubsub.schemas']],
  ['explain DIGEST_ST', ['DIGEST_STALE']],
  ['explain infra/net', ['infra/network']],
  ['inventory --kind fol', ['folder']],
  ['schema playbook --service spa', ['spanner']],
])('completes infra %s', async (line, expected) => {
  const ended = await infraInside(['completion', 'bash', '--', ...line.split(' ')], { cwd: completionFolder() });
  expect(ended).toMatchObject({ code: 0, stderr: '', stdout: expected.map((value) => `${value}\n`).join('') });
});

it.each(['bash', 'zsh', 'fish'])('the script for %s has every verb, and their flags', async (shell) => {
  const { stdout } = await runInfra(['completion', shell]);
  for (const word of [...VERBS.map(([name]) => name), 'detailed-exitcode']) expect(stdout).toContain(word);
});

it('names the nearest shell', async () => {
  expect(await runInfra(['completion', 'bsh'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('did you mean'),
  });
});
