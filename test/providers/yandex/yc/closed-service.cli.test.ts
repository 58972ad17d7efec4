// Container Registry has closed, and nobody knows how its list answers now.
import { expect, test } from 'vitest';
import type { FakeYcFaultAction } from '../../../../src/emulator/yc/options.ts';
import { EVERYTHING, only, openServices } from '../../../support/yandex-services/steps.ts';

const LIST = 'container registry list';

test.each<[string, FakeYcFaultAction, number]>([
  [LIST, { kind: 'fail', failure: 'permission_denied' }, 0],
  [LIST, { kind: 'fail', failure: 'unavailable' }, 0],
  [LIST, { kind: 'fail', failure: { code: 'Unimplemented', message: 'unknown service' } }, 0],
  [LIST, { kind: 'exit', stderr: 'ERROR: the service is not available at this endpoint' }, 0],
  [LIST, { kind: 'fail', failure: 'token_invalid' }, 1],
  [LIST, { kind: 'reshape', as: 'garbage' }, 1],
  [LIST, { kind: 'die' }, 1],
  ['iot registry list', { kind: 'fail', failure: 'permission_denied' }, 1],
])('if %s ends with %j, %i deletes of an empty folder are blocked', async (match, action, blocked) => {
  const { folder } = only(EVERYTHING, 'folder');
  const cloud = await openServices(folder ? { folder: [folder[0], folder[1], { protect: false }] } : {});
  cloud.fake.addFaults({ match, action });
  expect((await cloud.json('destroy playbook.yaml')).summary).toMatchObject({ blocked, delete: 1 - blocked });
});
