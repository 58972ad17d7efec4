import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infra, ROOT } from '../../support/cli-process.ts';
import { expectExit } from '../../support/e2e/cloud.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('the built program applies the service on the built fake in one run, with nothing set', {
  timeout: 120_000,
}, async () => {
  const cwd = temporaryFolder();
  copyFileSync(join(ROOT, 'fixtures/playbooks/yandex-service/playbook.yaml'), join(cwd, 'playbook.yaml'));
  const run = (...argv: readonly string[]) => infra([...argv, '--emulator', '--format', 'json'], { cwd });
  const { digest } = JSON.parse((await run('plan', 'playbook.yaml')).stdout);
  const applied = await run('apply', '--confirm', digest);
  expectExit(applied, 0);
  expect(JSON.parse(applied.stdout).summary).toMatchObject({ changed: 19 });
});
