import { expect, it } from 'vitest';
import { codesOf, expectExit } from '../../../../support/cloud/google.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const [DAY, WEEK] = [{ ttl: '86400s' }, { ttl: '604800s' }];
const DATE = { expireTime: '2099-01-01T00:00:00Z' };
const NAME = `${PROJECT}/secrets/token`;

async function openSecret() {
  const secret = await openWorkload('secretmanager.secrets', 'secrets/token', { replication: { automatic: {} } });
  await secret.apply(DAY);
  const expiry = () => secret.cloud.state.resources[`//secretmanager/${NAME}`]?.['expireTime'];
  expect(expiry()).toBeDefined();
  return { ...secret, expiry };
}

it('keeps reminding of the expiry that a dropped ttl has left, until ttl: null ends it', async () => {
  const { cloud, apply, plan, expiry } = await openSecret();
  const keep = { dropped_fields: 'keep' };
  expect(codesOf((await plan({}, keep)).diagnostics)).toEqual(['FIELD_DROPPED']);
  await cloud.applied();
  expect((await plan({}, keep)).diagnostics).toMatchObject([{ detail: expect.stringContaining(String(expiry())) }]);
  await apply({ ttl: null });
  expect(expiry()).toBeUndefined();
  expectExit(await cloud.drift(), 0);
});

it.each([
  [{ ttl: null }, {}, undefined],
  [{}, {}, undefined],
  [{}, { dropped_fields: 'clear' }, undefined],
  [{ ttl: null, ...DATE }, {}, DATE.expireTime],
  [DATE, { dropped_fields: 'clear' }, DATE.expireTime],
])('after a ttl, %j with %j has the expiry %s', async (fields, tool, expected) => {
  const { cloud, apply, expiry } = await openSecret();
  await apply(fields, tool);
  expect(expiry()).toBe(expected);
  expectExit(await cloud.drift(), 0);
});

it.each([[{}], [{ ttl: null }]])('leaves the expiry alone for %j under create_only', async (fields) => {
  const { plan } = await openSecret();
  expect(await plan(fields, { dropped_fields: 'clear', create_only: ['ttl'] })).toMatchObject({ change: 'none' });
});

it('calls a new or shorter ttl dangerous, but no longer one', async () => {
  const { apply, plan } = await openSecret();
  expect(await plan({ ttl: '60s' })).toMatchObject({ dangers: ['data-expiry'] });
  expect(await plan(WEEK)).toMatchObject({ dangers: [] });
  await apply({ ttl: null });
  expect(await plan(WEEK)).toMatchObject({ dangers: ['data-expiry'] });
});

it("finds no drift after its own ttl, but after somebody else's", async () => {
  const { cloud, apply, plan, expiry } = await openSecret();
  for (const [fields, tool] of [
    [WEEK, {}],
    [WEEK, { revision: 2 }],
    [DATE, {}],
    [DAY, {}],
  ] as const) {
    await apply(fields, tool);
    expectExit(await cloud.drift(), 0);
  }
  await plan({});
  await cloud.applied();
  await apply(WEEK, { dropped_fields: 'clear' });
  expect(expiry()).toBeDefined();
  expectExit(await cloud.drift(), 0);
  await cloud.outOfBand('PATCH', `/v1/${NAME}?updateMask=ttl`, { ttl: '60s' }, 'secretmanager');
  expectExit(await cloud.drift(), 2);
});
