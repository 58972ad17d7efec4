import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { explains, joinOperations, readEntry } from '../../../../src/providers/google/watching/audit-entries.ts';

const P = 'projects/shop';
const ANN = { principalEmail: 'ann@acme.example' };

/** `call` is the service, the method and the resource's name. */
function entry(call: string, payload: JsonObject = {}, rest: JsonObject = {}): JsonObject {
  const [host, methodName = '', resourceName = ''] = call.split(' ');
  const protoPayload = {
    serviceName: `${host}.googleapis.com`,
    methodName,
    resourceName,
    authenticationInfo: ANN,
    ...payload,
  };
  return {
    protoPayload,
    timestamp: '2026-01-01T00:00:00Z',
    logName: `${P}/logs/cloudaudit.googleapis.com%2Factivity`,
    ...rest,
  };
}

const labels = (given: JsonObject) => ({ resource: { labels: given } });

function changesOf(subject: string, ...entries: JsonObject[]) {
  const [service = '', name = ''] = subject.split(' ');
  const changes = joinOperations(entries.flatMap((one) => readEntry(one, P) ?? []));
  return changes.filter(
    (change) => change.service === service && explains(change, { service, names: [name], loggedUnder: [], home: P }),
  );
}

test.each([
  [`compute ${P}/zones/z/instances/a`, entry('compute v1.compute.instances.stop projects/42/zones/z/instances/a')],
  [
    `run ${P}/locations/r/services/a`,
    entry('run Services.ReplaceService namespaces/shop/services/a', {}, labels({ location: 'r' })),
  ],
  [`container ${P}/locations/z/clusters/a`, entry(`container UpdateCluster ${P}/zones/z/clusters/a`)],
  [`logging ${P}/metrics/nginx/5xx`, entry(`logging UpdateLogMetric ${P}/metrics/nginx%2F5xx`)],
  [`sqladmin ${P}/instances/a`, entry('cloudsql cloudsql.instances.update instances/a')],
  [`sqladmin ${P}/instances/a/databases/d`, entry('cloudsql cloudsql.instances.delete instances/shop:a')],
  [
    `dns ${P}/managedZones/a/rrsets/w./A`,
    entry('dns dns.changes.create managedZones/a', { request: { change: { deletions: [{ name: 'w.', type: 'A' }] } } }),
  ],
  [
    `monitoring ${P}/alertPolicies/7`,
    entry(`monitoring CreateAlertPolicy ${P}`, { response: { name: `${P}/alertPolicies/7` } }),
  ],
  [
    `bigquery ${P}/datasets/a`,
    entry(`bigquery datasetservice.insert ${P}/datasets`, {
      serviceData: { datasetInsertRequest: { resource: { datasetName: { datasetId: 'a' } } } },
    }),
  ],
])('an entry in its own spelling explains %s', (subject, logged) => {
  expect(changesOf(subject, logged)).toHaveLength(1);
});

test.each([
  [
    `pubsub ${P}/topics/a`,
    entry(`pubsub v1.Subscriber.CreateSubscription ${P}/topics/a`, { request: { name: `${P}/subscriptions/s` } }),
  ],
  [`pubsub ${P}/topics/a`, entry(`pubsub UpdateTopic ${P}/topics/ab`)],
  [`pubsub ${P}/topics/a`, entry(`pubsub UpdateTopic ${P}/topics/a`, { status: { code: 7 } })],
  [`pubsub ${P}/topics/a`, entry(`pubsub UpdateTopic ${P}/topics/a`, { request: { validate_only: true } })],
  [
    `pubsub ${P}/topics/a`,
    entry('pubsub UpdateTopic projects/other/topics/a', {}, { logName: 'projects/other/logs/x' }),
  ],
  [`cloudresourcemanager ${P}`, entry(`cloudresourcemanager SetIamPolicy ${P}`)],
  [`sqladmin ${P}/instances/a`, entry(`cloudsql cloudsql.instances.connect ${P}/instances/a`)],
  [`sqladmin ${P}/instances/a`, entry(`cloudsql cloudsql.users.update ${P}/instances/a`, { request: { name: 'u' } })],
  [`dns ${P}/managedZones/a`, entry('dns dns.changes.create managedZones/a')],
  [
    `run ${P}/locations/r/services/a`,
    entry('run Services.ReplaceService namespaces/shop/services/a', {}, labels({ location: 'far' })),
  ],
])('a look-alike does not explain %s (%#)', (subject, logged) => {
  expect(changesOf(subject, logged)).toEqual([]);
});

test("an operation has its first entry's caller, and its last entry's result", () => {
  const [call, subject] = [`container UpdateCluster ${P}/zones/z/clusters/a`, `container ${P}/locations/z/clusters/a`];
  const first = entry(call, {}, { operation: { id: 'o', first: true } });
  const last = (status: JsonObject) =>
    entry(
      call,
      { status, authenticationInfo: {} },
      { operation: { id: 'o', last: true }, timestamp: '2026-01-01T00:05:00Z' },
    );
  expect(changesOf(subject, last({}), first)).toMatchObject([{ caller: { who: 'ann@acme.example' } }]);
  expect(changesOf(subject, last({ code: 8 }), first)).toEqual([]);
});

const ACCOUNT = 'ci@shop.iam.gserviceaccount.com';
const through = (delegate: JsonObject) => ({ principalEmail: ACCOUNT, serviceAccountDelegationInfo: [delegate] });

test.each([
  [through({ firstPartyPrincipal: ANN }), 'ann@acme.example', ACCOUNT],
  [through({ principalSubject: 'principal://pool/subject/job' }), 'principal://pool/subject/job', ACCOUNT],
  [
    through({ firstPartyPrincipal: { principalEmail: 'service-42@compute-system.iam.gserviceaccount.com' } }),
    ACCOUNT,
    null,
  ],
  [{ principalSubject: 'principal://pool/subject/job' }, 'principal://pool/subject/job', null],
])('the caller of %j', (authenticationInfo, who, via) => {
  expect(readEntry(entry('pubsub UpdateTopic t', { authenticationInfo }), P)?.caller).toEqual({ who, via });
});
