import { expect, it } from 'vitest';
import { GENERIC_KINDS, RULE_BOOK } from '../../../../../src/providers/google/actions.ts';
import { linked, stepOf } from '../../support/steps.ts';

const P = 'projects/acme-shop';
const HERE = `${P}/locations/europe-west1`;
const long = (length: number) => 'a'.repeat(length);

function problemsOf(kind: string, name: string, verb = 'ensure', strictness: 'error' | 'warning' = 'error') {
  const input = { name, ...(kind === 'storage.buckets' && { project: 'acme-shop', location: 'EU' }) };
  return linked([stepOf('it', `${kind}.${verb}`, input)], strictness).diagnostics;
}

it.each([
  [
    'compute.disks',
    `${P}/zones/europe-west1-b/disks`,
    ['d', 'data-1', long(63)],
    ['Data', 'a_b', '1a', 'a-', long(64)],
  ],
  ['compute.networks', `${P}/global/networks`, ['main'], ['main.net']],
  ['compute.firewallPolicies', 'locations/global/firewallPolicies', ['123'], []],
  [
    'storage.buckets',
    'b',
    ['1_a', 'www.shop.example', `${long(63)}.${long(63)}`],
    ['ab', 'Files', '-files', 'goog-files', '192.168.5.4', long(64), `${long(64)}.a`],
  ],
  ['run.services', `${HERE}/services`, [long(49)], ['my_app', long(50)]],
  ['container.clusters', `${HERE}/clusters`, [long(40)], [long(41)]],
  ['sqladmin.instances', `${P}/instances`, ['main-1'], ['main_db']],
  ['pubsub.topics', `${P}/topics`, ['Orders.v1~a+b'], ['1st', 'google', 'a:b']],
  ['bigquery.datasets', `${P}/datasets`, ['_Sales_1'], ['my-data']],
  ['secretmanager.secrets', `${P}/secrets`, ['DB_pass-1'], ['db.pass']],
  ['logging.buckets', `${P}/locations/global/buckets`, ['_Default', 'a.b-c'], ['a+b']],
])('%s takes the names that Google takes', (kind, collection, good, bad) => {
  const isRefused = (id: string) => problemsOf(kind, `${collection}/${id}`).length > 0;
  expect([...good, ...bad].filter(isRefused)).toEqual(bad);
});

it('says where the name is and what it must have, and only warns for another endpoint', () => {
  const name = `${HERE}/services/My_App`;
  expect(problemsOf('run.services', name)).toMatchObject([
    { code: 'INVALID_VALUE', detail: expect.stringMatching(/"My_App".*at most 49 lower-case/), source: { column: 10 } },
  ]);
  expect(problemsOf('run.services', name, 'ensure', 'warning')).toMatchObject([{ code: 'FORMAT_WARNING' }]);
  expect(problemsOf('run.services', name, 'delete')).toEqual([]);
});

it('only warns of a long name that an existing Cloud Run service may have', () => {
  expect(problemsOf('run.services', `${HERE}/services/${long(60)}`)).toMatchObject([{ severity: 'warning' }]);
  expect(problemsOf('run.services', `${HERE}/services/${long(64)}`)).toMatchObject([{ severity: 'error' }]);
});

it('has forms only for kinds that exist', () => {
  const kinds = RULE_BOOK.services.flatMap(({ name, idForms = {} }) =>
    Object.keys(idForms).map((kind) => `${name}.${kind}`),
  );
  expect(kinds.filter((kind) => !kind.endsWith('*') && GENERIC_KINDS.named(kind) === null)).toEqual([]);
});
