import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { loadOnGoogle } from '../../support/load-on-google.ts';

const DEFAULTS = { project: 'acme-shop', region: 'europe-west1', zone: 'europe-west1-b' };
const job = (keys = {}, input = {}) => google('it', 'run.jobs.ensure', { name: 'a', ...input }, keys);
const READS_ZONE = { labels: { zone: '{{ infra.zone }}' } };

async function keysOf(keys: object, defaults: object = DEFAULTS) {
  return (await loadOnGoogle([job(keys)], defaults)).playbook?.steps[0]?.commonKeys;
}

async function codesOf(step: ReturnType<typeof job>, defaults: object = DEFAULTS) {
  return (await loadOnGoogle([step], defaults)).diagnostics.map(({ code }) => code);
}

test('the nearest key wins, and its template reads the inherited value', async () => {
  expect(await keysOf({})).toEqual(DEFAULTS);
  expect(await keysOf({ project: '{{ infra.project }}-eu' })).toEqual({ ...DEFAULTS, project: 'acme-shop-eu' });
});

test("a key may start with its collection's name", async () => {
  expect(await keysOf({ project: 'projects/acme-host' })).toMatchObject({ project: 'acme-host' });
});

test('labels add up as strings, and one without a value drops the inherited one', async () => {
  const defaults = { ...DEFAULTS, labels: { org: 'acme', team: 'shop', tier: 'far' } };
  expect((await keysOf({ labels: { tier: 1, org: null } }, defaults))?.labels).toEqual({ team: 'shop', tier: '1' });
});

test.each([
  { project: ['acme'] },
  { project: 'acme shop' },
  { region: 'a/b' },
  { labels: ['a'] },
  { labels: { a: {} } },
])('%j is refused', async (keys) => {
  expect(await codesOf(job(keys))).toEqual(['INVALID_VALUE']);
});

test('an inherited zone outside a nearer region is an error only once it is used', async () => {
  expect(await codesOf(job({ region: 'us-east1' }))).toEqual([]);
  expect(await codesOf(job({ region: 'us-east1' }, READS_ZONE))).toEqual(['PLACE_CONFLICT']);
  expect(await codesOf(job({ region: 'europe-west1' }, READS_ZONE))).toEqual([]);
});

test("a default's undefined variable is an error only once the key is used", async () => {
  const defaults = { ...DEFAULTS, zone: '{{ workload.zone }}' };
  expect(await codesOf(job(), defaults)).toEqual([]);
  expect(await codesOf(job({}, READS_ZONE), defaults)).toEqual(['TEMPLATE_UNDEFINED']);
});
