import { expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../support/cloud/resources.ts';
import { declareAfresh, edited, found, openStrictProjectWith } from '../../../support/scenes/successors.ts';
import { blockedBy } from '../support/edits.ts';

const HOUR = 3_600_000;
const nameOf = (id: string) => `${PROJECT}/global/sslCertificates/${id}`;
const certificate = (id: string, domain = 'shop.acme.example', step = id) =>
  google(step, 'compute.sslCertificates.ensure', { name: nameOf(id), type: 'MANAGED', managed: { domains: [domain] } });
const proxyOf = (sslCertificates: readonly string[], kind = 'targetHttpsProxies') =>
  google('proxy', `compute.${kind}.ensure`, { name: `${PROJECT}/global/${kind}/site`, sslCertificates });
const proxy = (...ids: string[]) => proxyOf(ids.map(nameOf));
const [OLD, NEW] = [certificate('old'), certificate('new')];
const BOTH = `sslCertificates: [${nameOf('old')}, ${nameOf('new')}]`;

/** The steps' certificates are active, and later ones are not until `wait`. */
async function serving(steps: readonly Step[]) {
  let elapsed = 0;
  const cloud = await openStrictProjectWith(steps, () => elapsed);
  const wait = () => {
    elapsed += HOUR;
  };
  wait();
  return { cloud, wait };
}

const plannedProxy = async (cloud: Cloud, steps: readonly Step[]) =>
  stepAt((await declareAfresh(cloud, steps).plan()).plan, 'proxy');

it('blocks the switch until the new certificate is active, and lets the proxy list both meanwhile', async () => {
  const { cloud, wait } = await serving([OLD, proxy('old')]);
  expect(await plannedProxy(cloud, [NEW, proxy('new')])).toMatchObject(blockedBy(BOTH));
  expect(found((await cloud.plan()).plan, 'CERTIFICATE_NOT_ISSUED')).toMatchObject([{ address: 'proxy' }]);
  await cloud.converge();
  expect(cloud.writes.filter((write) => /Proxies|^DELETE/.test(write))).toEqual([]);
  await applySteps(cloud, [OLD, NEW, proxy('old', 'new')]);
  expect(await plannedProxy(cloud, [NEW, proxy('new')])).toMatchObject(blockedBy(BOTH));
  wait();
  expectExit(await cloud.converge('--prune'), 0);
  expect(cloud.writes).toContainEqual(expect.stringMatching(/^DELETE .*sslCertificates\/old/));
});

it.each([
  ['a link that is a result', [NEW, proxyOf(['{{ steps.new.resource.selfLink }}'])]],
  ['a link below the project', [NEW, proxyOf(['global/sslCertificates/new'])]],
  ['another domain', [certificate('new', 'store.acme.example'), proxy('new')]],
  ['the same step', [certificate('new', undefined, 'old'), proxy('new')]],
])('blocks a switch with %s', async (_, steps) => {
  const { cloud } = await serving([OLD, proxy('old')]);
  expect(await plannedProxy(cloud, steps)).toMatchObject(blockedBy(BOTH));
});

it('blocks the switch of an SSL proxy', async () => {
  const ssl = (...ids: string[]) => proxyOf(ids.map(nameOf), 'targetSslProxies');
  const { cloud } = await serving([OLD, ssl('old')]);
  expect(await plannedProxy(cloud, [NEW, ssl('new')])).toMatchObject(blockedBy(BOTH));
});

it('beside a certificate that stays, blocks only the switch of a domain', async () => {
  const api = certificate('api', 'api.acme.example');
  const { cloud } = await serving([api, OLD, proxy('api', 'old')]);
  expect(await plannedProxy(cloud, [api, NEW, proxy('api', 'new')])).toMatchObject(blockedBy('list both'));
  const blog = certificate('blog', 'blog.acme.example');
  expect((await plannedProxy(cloud, [api, blog, proxy('api', 'blog')])).change).toBe('update');
});

it('neither blocks nor warns if the old certificate never served', async () => {
  const { plan } = await (await edited([OLD, proxy('old')], [NEW, proxy('new')])).plan('--prune');
  expect([stepAt(plan, 'proxy').change, found(plan, 'SUCCESSOR_NOT_READY')]).toEqual(['update', []]);
});

it("blocks the switch if the old certificate can't be read", async () => {
  const { cloud } = await serving([OLD, proxy('old')]);
  const action = { kind: 'respond', status: 403, body: {} } as const;
  cloud.emulator.addFault({ method: 'GET', path: 'sslCertificates/old', action });
  expect((await plannedProxy(cloud, [NEW, proxy('new')])).change).toBe('blocked');
});

it("blocks the switch of a certificate map's entry", async () => {
  const at = `${PROJECT}/locations/global`;
  const managed = (id: string) =>
    google(id, 'certificatemanager.certificates.ensure', {
      name: `${at}/certificates/${id}`,
      managed: { domains: ['shop.acme.example'] },
    });
  const entry = (...ids: string[]) => [
    ...ids.map(managed),
    google('map', 'certificatemanager.certificateMaps.ensure', { name: `${at}/certificateMaps/site` }),
    google('proxy', 'certificatemanager.certificateMaps.certificateMapEntries.ensure', {
      name: `${at}/certificateMaps/site/certificateMapEntries/shop`,
      hostname: 'shop.acme.example',
      certificates: ids.map((id) => `${at}/certificates/${id}`),
    }),
  ];
  const { cloud } = await serving(entry('old'));
  const both = `certificates: [${at}/certificates/old, ${at}/certificates/new]`;
  expect(await plannedProxy(cloud, entry('new'))).toMatchObject(blockedBy(both));
  await applySteps(cloud, entry('old', 'new'));
});
