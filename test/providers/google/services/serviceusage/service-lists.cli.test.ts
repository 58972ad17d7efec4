import { expect, test } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject } from '../../../../support/cloud/resources.ts';

test('a short name in services means the full one', async () => {
  const cloud = await openProject();
  const digestOf = (...services: string[]) => {
    cloud.declare([google('apis', 'serviceusage.services.enable', { project_id: 'acme-logs', services })]);
    return cloud.digestOf('apply playbook.yaml');
  };
  expect(await digestOf('run', 'iam', 'iam.googleapis.com')).toBe(
    await digestOf('run.googleapis.com', 'iam.googleapis.com'),
  );
});
