import { expect, it } from 'vitest';
import { migrateFact } from '../../../../../src/eventlog/migrations/migrate.ts';
import { factOf } from '../../../../eventlog/support/facts.ts';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { applied, merging } from '../../support/merging.ts';

const ZONE = `${PROJECT}/managedZones/acme`;
const SPF = 'v=spf1 include:mail.example -all';
const CUT = '"v=spf1" "include:mail.example" "-all"';
const steps = (fields: object, type = 'TXT') => [
  google('zone', 'dns.managedZones.ensure', { name: ZONE, dnsName: 'acme.example.' }),
  google('it', 'dns.managedZones.rrsets.ensure', { name: `${ZONE}/rrsets/acme.example./${type}`, ttl: 300, ...fields }),
];

async function record(cloud: Cloud, type: string, change?: object) {
  const headers = { authorization: 'Bearer other', 'content-type': 'application/json' };
  const answer = await fetch(`${cloud.emulator.url}/dns/v1/${ZONE}/rrsets/acme.example./${type}`, {
    headers: { ...headers, 'x-forwarded-host': 'dns.googleapis.com' },
    ...(change && { method: 'PATCH', body: JSON.stringify(change) }),
  });
  return JSON.parse(await answer.text());
}

it.each([
  ['TXT', SPF, `"${SPF}"`],
  ['SPF', SPF, `"${SPF}"`],
  ['TXT', '"one string" "another"', '"one string" "another"'],
  ['TXT', '"one""two"', '"one" "two"'],
  ['TXT', 'say "hi" \\ there\t', '"say \\"hi\\" \\\\ there\\009"'],
  ['TXT', `k=rsa; ${'a'.repeat(300)}`, `"k=rsa; ${'a'.repeat(248)}" "${'a'.repeat(52)}"`],
  ['TXT', 'é'.repeat(128), `"${'é'.repeat(127)}" "é"`],
  ['MX', '10 mail.example.', '10 mail.example.'],
])('%s %j arrives whole, and nothing is learned', async (type, declared, stored) => {
  const cloud = await openProject();
  await applySteps(cloud, steps({ rrdatas: [declared] }, type));
  await applySteps(cloud, steps({ rrdatas: [declared], ttl: 60 }, type));
  expect((await record(cloud, type)).rrdatas).toEqual([stored]);
  expect(JSON.stringify(cloud.rows)).not.toContain('spellings');
});

it('quotes the values of a routing policy', async () => {
  const cloud = await openProject();
  await applySteps(cloud, steps({ routingPolicy: { wrr: { items: [{ weight: 1, rrdatas: [SPF] }] } } }));
  expect((await record(cloud, 'TXT')).routingPolicy.wrr.items[0].rrdatas).toEqual([`"${SPF}"`]);
});

it('mends a record that was cut at its blanks', async () => {
  const cloud = await openProject();
  await applySteps(cloud, steps({ rrdatas: [SPF] }));
  expect((await record(cloud, 'TXT', { rrdatas: [SPF] })).rrdatas).toEqual([CUT]);
  await applySteps(cloud, steps({ rrdatas: [SPF] }));
  expect((await record(cloud, 'TXT')).rrdatas).toEqual([`"${SPF}"`]);
});

it('ignores the pair that release 0.3.0 learned for such a record', async () => {
  const declared = { rrdatas: [SPF] };
  const stored = factOf('a', { memory: { spellings: [{ path: 'rrdatas', sent: SPF, answered: CUT }] } });
  const past = applied(declared, { memory: migrateFact(stored, '0.3.0').memory });
  const { changes, memory } = await merging('dns.managedZones.rrsets', declared, { rrdatas: [CUT] }, past);
  expect({ changes, memory }).toEqual({ changes: { rrdatas: [[CUT], [SPF]] }, memory: {} });
});

it("takes Google's escapes for the bytes that they stand for", async () => {
  const { leaves } = await merging(
    'dns.managedZones.rrsets',
    { rrdatas: ['é; a'] },
    { rrdatas: ['"\\195\\169\\; a"'] },
  );
  expect(leaves).toEqual([]);
});

it('fails a write whose answer means something else', async () => {
  const cloud = await openProject();
  const name = `${PROJECT}/topics/audit`;
  const topic = google('it', 'pubsub.topics.ensure', { name, kmsKeyName: 'our key' });
  cloud.write({ steps: [topic], defaults: { stack: 'prod', poll: { interval_ms: 1, max_attempts: 2 } } });
  const { digest } = (await cloud.plan()).plan;
  const action = { kind: 'respond', status: 200, body: { name, kmsKeyName: 'our' } } as const;
  cloud.emulator.addFault({ method: 'GET', path: name, nth: 2, times: 100, action });
  const ended = await cloud.apply(digest);
  expect(codesOf(stepAt(ended.report, 'it').diagnostics)).toContain('VALUE_NOT_KEPT');
  expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']), 2);
});
