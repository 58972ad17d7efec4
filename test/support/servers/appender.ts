// Usage: appender NAME BATCHES ROWS. Appends facts to INFRA_EVENTLOG, and prints the last row of each confirmed batch.

import { storeLocation } from '../../../src/eventlog/stores/location.ts';
import { openSharedLog } from '../../../src/library/wiring/shared-log.ts';
import { context, factRow } from '../../eventlog/support/facts.ts';

const [name = '', batches, size] = process.argv.slice(2);
const location = storeLocation(process.env['INFRA_EVENTLOG'] ?? '');
if (location === null) throw new Error('INFRA_EVENTLOG names no shared log');
const host = { env: process.env, user: name, hostname: 'test', now: Date.now };
const log = await openSharedLog({ host, flags: { actor: null, impersonate: null } }, location, { cacheFolder: '.' });
for (let batch = 0; batch < Number(batches); batch += 1) {
  const facts = Array.from({ length: Number(size) }, (_, index) => factRow(`${name}-${batch}-${index}`));
  const last = (await log.append(context(), facts)).at(-1);
  process.stdout.write(`${last?.global_sequence}:${last?.hash}\n`);
}
await log.close();
