import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FORGES } from '../../../support/ci/forge.ts';
import { ended, openPull } from '../../../support/ci/pull.ts';
import { edit, succeed } from '../../../support/ci/repository.ts';
import { jobFor } from '../../../support/ci/runner.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

test.each(FORGES)('%s: the plan job fails until each matrix has a new stack of infra.yaml', async (kind) => {
  const { forge, cwd, pull, ci } = await openPull(kind);
  const written = { cwd: temporaryFolder() };
  writeFileSync(join(written.cwd, 'infra.yaml'), 'stacks: { dev: {}, prod: {} }');
  await succeed(`init --ci ${kind}`, written);
  const event = { name: 'pull_request', pull } as const;
  const file = join(written.cwd, jobFor(written.cwd, forge, event).env['INFRA_PIPELINE'] ?? '');
  const plan = () => ci('plan', event, { INFRA_PIPELINE: file });
  writeFileSync(join(cwd, 'infra.yaml'), 'stacks: { dev: {}, prod: {}, "pr-*": {}, try: { ephemeral: true } }');
  expect(await plan()).toMatchObject({ code: 0 });

  edit(cwd, 'infra.yaml', 'dev: {}', 'dev: {}, dev-eu: {}');
  expect(await plan()).toMatchObject(ended(3, 'This matrix lacks dev-eu'));
  expect(await ci('plan')).toMatchObject({ code: 0 });

  const before = readFileSync(file, 'utf8');
  const planWith = (pattern: RegExp, line: string) => {
    writeFileSync(file, before.replace(pattern, `$&\n$1${line}`).replaceAll('\n', '\r\n'));
    return plan();
  };
  expect(await planWith(/( +)- \{ (stack): "prod" \}/gi, '- { $2: dev-eu }')).toMatchObject({ code: 0 });
  expect(await planWith(/( +)- \{ (stack): "prod" \}/gi, '# - { $2: dev-eu }')).toMatchObject({ code: 0 });
  // GitHub's file has a matrix for each job.
  const onlyFirst = await planWith(/( +)- \{ (stack): "prod" \}/i, '- { $2: dev-eu }');
  expect(onlyFirst.code).toBe(kind === 'github' ? 3 : 0);
});
