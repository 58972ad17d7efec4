import { expect, test } from 'vitest';
import { fakeYc, IMAGE, ZONE } from '../support.ts';

test.each([
  [['--size', '5', '--source-image-id', IMAGE], 'Disk size must be at least 8589934592'],
  [['--source-image-id', 'fd800000000000000000'], 'NotFound desc = Image fd800000000000000000 not found'],
  [['--source-image-id', 'ubuntu'], "invalid image id 'ubuntu'"],
  [['--source-image-family', 'nope', '--source-image-folder-id', 'standard-images'], 'image with family "nope"'],
  [['--type', 'floppy'], 'Disk type floppy'],
  [['--type', 'network-ssd-nonreplicated', '--size', '100'], 'multiple of 93 GB'],
  [['--size', '30T'], 'Value must be in the range'],
  [['--size', 'big'], 'invalid size "big"'],
  [['--zone', 'ru-central1-c'], 'zone_id'],
  [['--name', 'Boot'], 'InvalidArgument'],
])('A disk with %j is refused', async (flags, text) => {
  const { quick } = await fakeYc();
  const { stderr, exitCode } = await quick(`compute disk create --zone ${ZONE}`, ...flags);
  expect(exitCode).toBe(1);
  expect(stderr).toContain(text);
});

test('A disk grows, and does not shrink', async () => {
  const { quick } = await fakeYc();
  const family = '--source-image-family ubuntu-2404-lts --source-image-folder-id standard-images';
  await quick(`compute disk create --name d --zone ${ZONE} --size 20G ${family}`);
  expect((await quick('compute disk update d --size 30 --labels a=1')).json).toMatchObject({
    size: '32212254720',
    source_image_id: IMAGE,
    labels: { a: '1' },
  });
  expect((await quick('compute disk update d --size 20')).stderr).toContain('can not be decreased');
});
