import { expect, it } from 'vitest';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';

const DENIED = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'denied' } };

it.each([
  ['/v3/folders', 'folders/10'],
  ['/v3/projects', 'folders/10'],
  ['/v3/projects/acme-web', 'projects/acme-web'],
  ['/v1/projects/acme-web/services', 'folders/10'],
  ['/v1/projects/acme-web/billingInfo', 'folders/10'],
])('a 403 on %s below %s ends inventory and import alike with 4', async (path, scope) => {
  const cloud = await openCloudInside({
    seed: {
      folders: [{ id: '10', displayName: 'shared', parent: ORG }],
      projects: [{ projectId: 'acme-web', parent: 'folders/10' }],
    },
  });
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }\n',
  );
  const reading = ['--from', scope, '--credential', 'reader', '--endpoint', cloud.emulator.url];
  cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status: 403, body: DENIED } });
  const codes = [];
  for (const verb of ['inventory', 'import']) {
    const ended = await cloud.run([verb, ...reading, '--format', 'json']);
    codes.push(ended.code);
  }
  expect(codes).toEqual([4, 4]);
});
