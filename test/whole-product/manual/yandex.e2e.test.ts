import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { openYcCloudInside, outcomes } from '../../support/cloud/yandex.ts';

it('the first example of docs/reference/yandex.md creates its machine', async () => {
  const cloud = await openYcCloudInside();
  cloud.writeText(
    'playbook.yaml',
    /```yaml\n(.*?)```/s.exec(readFileSync('docs/reference/yandex.md', 'utf8'))?.[1] ?? '',
  );
  const applied = await cloud.converge();
  expectExit(applied, 0);
  expect(outcomes(applied)['machine']).toBe('changed');
});
