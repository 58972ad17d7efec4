import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith } from '../../support/cloud/resources.ts';

test.each([
  ['bigquery.datasets', { defaultTableExpirationMs: '604800000' }, 'still expire'],
  ['bigquery.datasets', { defaultPartitionExpirationMs: '604800000' }, 'still expire'],
  ['storage.buckets', { defaultEventBasedHold: true }, 'keep their holds'],
  [
    'storage.buckets',
    { encryption: { defaultKmsKeyName: 'projects/acme-logs/locations/eu/keyRings/a/cryptoKeys/b' } },
    'former key',
  ],
])('%s: the end of %j is warned of, and its start is not', async (kind, fields, words) => {
  const defaults = { project: 'acme-logs', dropped_fields: 'clear' };
  const steps = (more = {}) => [google('sales', `${kind}.ensure`, { name: 'sales', location: 'EU', ...more })];
  const cloud = await openProjectWith(steps(), defaults);
  expect(JSON.stringify((await applySteps(cloud, steps(fields), defaults)).plan)).not.toContain('NOT_IN_EFFECT');
  // A dropped key stays.
  cloud.declare(steps('encryption' in fields ? { encryption: null } : {}), defaults);
  expect((await cloud.plan()).stdout).toContain(words);
});
