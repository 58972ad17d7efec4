import { expect, test } from 'vitest';
import { openAny, refused, status } from '../support.ts';

const openProjects = async () => (await openAny())('compute', 'compute/v1/projects');

test('only a host takes service projects, and it stays one until they have left', async () => {
  const projects = await openProjects();
  const service = { xpnResource: { id: 'acme-app', type: 'PROJECT' } };
  expect(await projects('POST acme-web/enableXpnResource', service)).toEqual(refused('not a shared VPC host'));
  await projects('POST acme-web/enableXpnHost');
  await projects('POST acme-web/enableXpnResource', service);
  expect(await projects('GET acme-web/getXpnResources')).toEqual({ resources: [service.xpnResource] });
  expect(await projects('POST acme-web/disableXpnHost')).toEqual(refused('still has service projects'));
  await projects('POST acme-web/disableXpnResource', service);
  await projects('POST acme-web/disableXpnHost');
  expect((await projects('GET acme-web')).xpnProjectStatus).not.toBe('HOST');
});

test("a write of the project's metadata needs the current fingerprint", async () => {
  const projects = await openProjects();
  const { fingerprint } = (await projects('GET acme-web')).commonInstanceMetadata;
  const items = [{ key: 'team', value: 'web' }];
  await projects('POST acme-web/setCommonInstanceMetadata', { fingerprint, items });
  expect(await projects('POST acme-web/setCommonInstanceMetadata', { fingerprint, items: [] })).toEqual(status(412));
  expect((await projects('GET acme-web')).commonInstanceMetadata.items).toEqual(items);
});
