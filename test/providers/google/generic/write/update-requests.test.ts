import { expect, it } from 'vitest';
import { applied, merging } from '../../support/merging.ts';

it('sends and masks only the changed fields, each with the live values that the step does not manage', async () => {
  const live = { labels: { team: 'old', theirs: 'x' }, messageRetentionDuration: '600s' };
  const { sent } = await merging('pubsub.topics', { ...live, labels: { team: 'new' } }, live);
  expect(sent.map(({ body }) => body)).toEqual([
    { topic: { labels: { team: 'new', theirs: 'x' } }, updateMask: 'labels' },
  ]);
});

it("sends a kind's own updates before the rest, and its last updates after it", async () => {
  const { sent } = await merging('logging.buckets', { locked: true, description: 'a', analyticsEnabled: true }, {});
  expect(sent.map(({ query, body }) => [query?.['updateMask'], body])).toEqual([
    ['analyticsEnabled', { analyticsEnabled: true }],
    ['description', { description: 'a' }],
    ['locked', { locked: true }],
  ]);
});

const ranges = (...names: string[]) => ({
  secondaryIpRanges: names.map((rangeName) => ({ rangeName, ipCidrRange: `10.${rangeName.charCodeAt(0)}.0.0/24` })),
});

it.each([
  [
    ['a', 'c'],
    [['a'], ['a', 'c']],
  ],
  [['a'], [['a']]],
  [['a', 'b', 'c'], [['a', 'b', 'c']]],
])('removes elements in a request of their own only if others come: a and b to %j', async (names, requests) => {
  const live = ranges('a', 'b');
  const { sent } = await merging('compute.subnetworks', ranges(...names), live, applied(live));
  expect(sent.map(({ body }) => body)).toEqual(requests.map((kept) => ranges(...kept)));
});

it("makes a bucket's update depend on the metageneration that was read", async () => {
  const { sent } = await merging('storage.buckets', { labels: { team: 'shop' } }, { metageneration: '7' });
  expect(sent).toMatchObject([{ query: { ifMetagenerationMatch: '7' } }]);
});
