import { expect, it } from 'vitest';
import { openYcCloud } from '../../support/cloud/yandex.ts';

const SECRET = 'a-token-that-must-not-be-printed';

it.each(['child_process', 'net,http', '*'])('with NODE_DEBUG=%s nothing is run', async (sections) => {
  const cloud = await openYcCloud();
  const { code, stdout, stderr } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], {
    NODE_DEBUG: sections,
    YC_IAM_TOKEN: SECRET,
  });
  expect(code).toBe(3);
  expect(cloud.commands).toEqual([]);
  expect(stdout + stderr).not.toContain(SECRET);
});
