import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';

it('a plan without yc says how to get one, not that an auth is missing', async () => {
  const cloud = await openYcCloudInside();
  rmSync(cloud.executable);
  const ended = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], { INFRA_YC: '', PATH: '' });
  const { diagnostics } = JSON.parse(ended.stdout) as { diagnostics: readonly { code: string; hint: string | null }[] };
  const undecided = diagnostics.find(({ code }) => code === 'UNDECIDED');
  expect(undecided?.hint).toContain('Install the Yandex Cloud CLI');
  expect(undecided?.hint).not.toContain('auth');
  const offline = await cloud.run(['plan', 'playbook.yaml', '--offline']);
  expect(offline.stdout + offline.stderr).toContain('Leave out --offline.');
  expect(offline.stdout + offline.stderr).not.toContain('Give the step');
});
