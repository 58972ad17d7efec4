import { expect, test } from 'vitest';
import { LINK, open, openAny, STRICT, status } from '../support.ts';

test('a public family has an image, and its own name is no image', async () => {
  const images = (await openAny())('compute', 'compute/v1/projects/debian-cloud/global/images');
  const image = await images('GET family/debian-12');
  expect(image.selfLink).toContain('/projects/debian-cloud/global/images/debian-12-v');
  expect(await images(`GET ${image.name}`)).toEqual(image);
  expect(await images('GET debian-12')).toEqual(status(404));
  expect(await images(`DELETE ${image.name}`)).toEqual(status(403));
});

test("a project's family has its newest image", async () => {
  const { compute } = await open(STRICT);
  expect(await compute('GET global/images/family/web')).toEqual(status(404));
  for (const name of ['one', 'two']) await compute('POST global/images', { name, family: 'web' });
  expect(await compute('GET global/images/family/web')).toMatchObject({ name: 'two' });
});

test('zones and regions name each other', async () => {
  const { compute } = await open(STRICT);
  const zone = await compute('GET zones/us-west1-a');
  expect(zone).toMatchObject({ name: 'us-west1-a', status: 'UP', region: `${LINK}/regions/us-west1` });
  expect((await compute('GET regions/us-west1')).zones).toContain(zone.selfLink);
  expect((await compute('GET zones')).items).toContainEqual(zone);
  expect(await compute('GET zones/us-west1')).toEqual(status(404));
});
