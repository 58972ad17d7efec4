import { expect, test } from 'vitest';
import { openFake } from '../services/support.ts';
import { FOLDER, FORBIDDEN_FOLDER } from '../support.ts';

const GROUP = 'resource-manager folder';

test('a name is unique in its cloud, and a deleted folder stays until its delay is over', async () => {
  const { done, refusal } = await openFake();
  const create = `${GROUP} create --name team --cloud-id ${(await done(`${GROUP} get --id ${FOLDER}`)).cloud_id}`;
  const { id } = await done(create);
  expect(await refusal(create)).toContain('already exists');
  await done(`${GROUP} delete --id ${id}`);
  expect(await done(`${GROUP} get --name team`)).toMatchObject({ id, status: 'PENDING_DELETION' });
});

test.each([
  [`get --id ${FORBIDDEN_FOLDER}`, 'PermissionDenied'],
  ['get --id b1gexamplefolder0009', 'not found'],
  ['get --id sandbox', 'invalid folder id'],
  ['list', 'cloud id is not specified'],
])('%s is refused: %s', async (words, says) => {
  expect(await (await openFake()).refusal(`${GROUP} ${words}`)).toContain(says);
});
