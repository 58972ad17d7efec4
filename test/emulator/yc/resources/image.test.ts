import { expect, test } from 'vitest';
import { FOLDER, fakeYc, IMAGE, ZONE } from '../support.ts';

test('An image is found by its id, or by its name in its folder', async () => {
  const { here, quick, control } = await fakeYc();
  expect((await quick('compute image get --id', IMAGE)).json).toMatchObject({
    status: 'READY',
    min_disk_size: '8589934592',
  });
  const named = ['compute', 'image', 'get', 'ubuntu-2404', '--format', 'json', '--folder-id'];
  expect((await here([...named, 'standard-images'])).json['id']).toBe(IMAGE);
  expect((await here([...named, FOLDER])).stderr).toContain('image with name "ubuntu-2404" not found');
  expect((await quick('compute image get fd800000000000000000')).stderr).toContain('NotFound');
  expect((await quick('compute image get --id nope')).stderr).toContain("invalid image id 'nope'");
  expect((await quick('compute image get')).stderr).toContain('image id or name must be specified');
  control.setKnobs({ anyImage: true });
  expect((await quick(`compute disk create --zone ${ZONE} --source-image-id fd800000000000000000`)).exitCode).toBe(0);
});
