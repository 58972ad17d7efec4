import { expect } from 'vitest';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { heldClock, until } from '../../../support/time-limits.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { topic, topics } from '../support/steps.ts';

const FIRST = 'Sharing the log with a team';
const SEED = { projects: [{ projectId: 'acme-shop', parent: ORG }] };

/** Moves the reader to an emulator with two applied topics. A second emulator has the log's empty bucket. */
async function openShop(reader: Reader) {
  const clock = heldClock();
  const [cloud, store] = [await openCloudInside({ seed: SEED, clock }), await openCloudInside({ seed: SEED })];
  const bucket = { method: 'POST', headers: { authorization: 'Bearer test' }, body: '{ "name": "acme-infra-log" }' };
  expect(await fetch(`${store.emulator.url}/storage/v1/b?project=acme-shop`, bucket)).toMatchObject({ ok: true });
  cloud.declare([], { stack: 'shop', project: 'acme-shop' }, 'shop.yaml');
  reader.moveTo(cloud, (words) => cloud.run(words, { STORAGE_EMULATOR_HOST: store.emulator.url }));
  await reader.apply(topics('orders', 'legacy'));
  return { cloud, clock };
}

followPage('docs/guides/teams.md', {
  [FIRST]: async (reader) => {
    await openShop(reader);
    reader.add(topic('mail'));
    await reader.rest();
    expect(reader.printed).toContain('1 created');
  },
  'Pin one version of `infra`': async (reader) => {
    await reader.next();
    reader.add(topic('orders'));
    // The tests run the source, whose version is not that of any release.
    expect(await reader.type('infra plan shop.yaml # exit 3')).toContain('OTHER_RELEASE');
    const version = (await reader.type('infra --version')).trim();
    reader.write('infra.yaml', reader.read('infra.yaml').replace(/\d+\.\d+\.\d+/, version));
    await reader.apply();
  },
  Locks: async (reader) => {
    const { cloud, clock } = await openShop(reader);
    reader.write('infra.yaml', 'eventlog: gs://acme-infra-log/prod\n');
    reader.add(topic('mail'));
    await reader.type('infra plan shop.yaml');
    cloud.resetRequests();
    cloud.emulator.addFault({ method: 'PUT', path: '/topics/mail', action: { kind: 'delay', delayMs: 1 } });
    const first = reader.type('infra apply --confirm DIGEST');
    await until(() => cloud.writes.length > 0, 'the first apply writes');
    await reader.rest().finally(clock.release);
    await first;
  },
  Backup: (reader) => reader.after(FIRST),
  'If the log is lost': async (reader) => {
    await openShop(reader);
    reader.remove('.infra');
    await reader.rest();
    expect(reader.printed).toContain('1 adopted');
  },
});
