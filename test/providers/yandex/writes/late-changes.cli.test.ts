// The cloud changes after a run has looked: a lost create lands, or somebody adds to a zone.
import { expect, onTestFinished, test, vi } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { outcomes, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  census,
  declareServices,
  destroy,
  EVERYTHING,
  intercepted,
  only,
  openServices,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const ZONE = only(EVERYTHING, 'net', 'zone');
const withZone = copying(() => openServices(ZONE));

/** Declares a record set, whose create gets no response. It takes effect when `land` is called. */
async function withLostCreate() {
  const cloud = await withZone();
  declareServices(cloud, only(EVERYTHING, 'net', 'zone', 'web'));
  const before = structuredClone(cloud.fake.state().services);
  cloud.fake.addFaults({ match: 'dns zone add-records', action: { kind: 'exit', when: 'after' } });
  expectExit(await cloud.converge(), 7);
  cloud.fake.clearFaults();
  const { services } = structuredClone(cloud.fake.state());
  cloud.fake.change((state) => Object.assign(state, { services: before }));
  return { cloud, land: () => cloud.fake.change((state) => Object.assign(state, { services })) };
}

/** Calls `act` just before each command that has these words, from the `nth` on. */
function before(cloud: YcCloud, words: string, nth: number, act: () => void): YcCloud {
  let seen = 0;
  return intercepted(cloud, (run) => (command, ...rest) => {
    if (command.join(' ').includes(words) && ++seen >= nth) act();
    return run(command, ...rest);
  });
}

async function expectDestroyed(cloud: YcCloud): Promise<void> {
  expectExit(await destroy(cloud), 0);
  expect(census(cloud)).toEqual({});
}

test('recover leaves a recent create open, so the stack owns a record set that appears afterwards', async () => {
  const { cloud, land } = await withLostCreate();
  const recovered = await cloud.recover('--credential', 'sandbox');
  expectExit(recovered, 0);
  expect(recovered.document.resolved).toMatchObject([
    { verdict: 'not_found', hint: expect.stringContaining('counts as unfinished') },
  ]);
  land();
  await cloud.applied();
  await expectDestroyed(cloud);
});

test('recover closes that create once it is five minutes old', async () => {
  const { cloud } = await withLostCreate();
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 5 * 60_000, shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const resolved = async () => (await cloud.recover('--credential', 'sandbox')).document.resolved;
  expect(await resolved()).toMatchObject([{ hint: 'It was not created. You can apply again.' }]);
  expect(await resolved()).toEqual([]);
});

test.each([
  ['the read before', 1, 'noop'],
  ['the command of', 2, 'refused'],
])('a record set that lands just before %s its repeat counts as created', async (_, nth, outcome) => {
  const { cloud, land } = await withLostCreate();
  let reads = 0;
  const counting = before(cloud, 'list-records', 1, () => (reads += 1));
  const { digest } = (await counting.plan()).plan;
  expect(outcomes(await before(cloud, 'list-records', reads + nth, land).apply(digest))).toMatchObject({
    web: outcome,
  });
  await cloud.applied();
  await expectDestroyed(cloud);
});

test("a zone that gets a stranger's record during the destroy is not deleted", async () => {
  const { cloud: other, land } = await withLostCreate();
  land();
  const { parts } = theOne(other, 'dns zone');
  const cloud = await withZone();
  const { id } = theOne(cloud, 'dns zone');
  const fill = () => cloud.fake.change(({ services }) => Object.assign(services['dns zone']?.[id] ?? {}, { parts }));
  const argv = ['destroy', 'playbook.yaml', '--format', 'json'];
  const { digest } = JSON.parse((await cloud.run(argv)).stdout);
  let reads = 0;
  await before(cloud, 'dns zone get', 1, () => (reads += 1)).run(argv);
  const { stdout } = await before(cloud, 'dns zone get', reads + 1, fill).run([...argv, '--confirm', digest]);
  expect(census(cloud)).toMatchObject({ 'dns zone': 1 });
  expect(stdout).toContain('It contains the record set web.shop.internal./A');
});

test('resource_id names the successor of a resource that is gone, but not of one that exists', async () => {
  const cloud = await openServices({ logs: ['logging.group', { name: 'logs' }] });
  const [old, id] = [theOne(cloud, 'logging group'), 'e23successor00000001'];
  const successor = JSON.parse(JSON.stringify(old).replaceAll(old.id, id).replace('"name":"logs"', '"name":"other"'));
  const store = (groups: object) =>
    cloud.fake.change(({ services }) => Object.assign(services, { 'logging group': groups }));
  declareServices(cloud, { logs: ['logging.group', { name: 'logs' }, { resource_id: id }] });
  store({ [old.id]: old, [id]: successor });
  expect(stepAt((await cloud.plan()).plan, 'logs').diagnostics).toMatchObject([
    { code: 'CONFLICT', hint: expect.stringContaining('infra forget') },
  ]);
  store({ [id]: successor });
  await cloud.applied();
  expect((await cloud.json('log', 'owned')).owned).toMatchObject([{ resource_id: id }]);
});

test("a resource_id that names another stack's resource is to be corrected", async () => {
  const cloud = await openServices({ logs: ['logging.group', { name: 'logs' }] });
  const keys = { stack: 'blog', resource_id: theOne(cloud, 'logging group').id };
  declareServices(cloud, { logs: ['logging.group', { name: 'logs' }, keys] });
  expect(stepAt((await cloud.plan()).plan, 'logs').diagnostics[0]?.hint).toContain('Correct resource_id, or remove it');
});
