// Secrets that a log has in clear, or without the times of their versions.
import { expect, test } from 'vitest';
import { changedIn, GOOGLE_STATE, LOG, openLeft } from './left-folder.ts';

const RESULTS = '0.16.0/results';
const USERS = { app: ['reader', 'copied', 'service'], 'yc-db': ['reader'] };
const SECRET_SOURCE = /"from":\s*\[\s*"canary|(comes from|secret in \S+:) +"?canary/;

test.each(Object.entries(USERS))(
  'no command prints the secret results that the stack %s logged',
  async (stack, users) => {
    const { run, read } = await openLeft(RESULTS);
    const before = read(LOG);
    expect(before).toMatch(SECRET_SOURCE);
    const { document: plan } = await run(`plan --stack ${stack}`);
    const urns = plan.steps.flatMap(({ address, urn }: Record<string, string>) =>
      users.includes(address ?? '') ? urn : [],
    );
    expect(urns).toHaveLength(users.length);
    const lines = [
      ...['plan', 'destroy', 'drift', 'history'].map((verb) => `${verb} --stack ${stack}`),
      'log show',
      'log owned',
      ...urns.flatMap((urn: string) => [`why ${urn}`, `forget ${urn}`]),
    ];
    for (const line of lines) {
      const printed = JSON.stringify((await run(line)).document);
      expect(printed, line).toMatch(/"urn"/);
      expect(printed, line).not.toMatch(SECRET_SOURCE);
    }
    await run(`apply --confirm ${plan.digest}`);
    const added = read(LOG).slice(before.length);
    expect(added).not.toMatch(SECRET_SOURCE);
    expect(added.match(/"@result"/g)).toHaveLength(users.length);
  },
);

test.each([
  ['seed=another', ['topic', 'reader']],
  ['image=shop:2', ['service']],
])('the first apply with --set %s sends a logged secret result only if it changes', async (set, changed) => {
  const { run, carryOut } = await openLeft(RESULTS);
  const { code, document } = await carryOut(`plan --stack app --set ${set}`);
  expect([code, changedIn(document)]).toEqual([0, changed]);
  expect((await run(`plan --stack app --set ${set} --detailed-exitcode`)).code).toBe(0);
});

test('a secret result that its user had yet to get is sent', async () => {
  const { code, writes } = await (await openLeft('0.17.0/committed')).carryOut('plan --stack app');
  expect([code, writes]).toEqual([0, [expect.stringMatching(/^PUT reports\/users .*"password":"canary-two"/)]]);
});

test('facts without the times of their versions send no password again, and the next apply adds the times', async () => {
  const { carryOut, read } = await openLeft('0.15.0/passwords');
  expect(await carryOut('plan shop.yaml')).toMatchObject({ code: 0, writes: [] });
  expect(read(LOG).match(/"used_versions"/g)).toHaveLength(2);
});

test('such facts still get the version of a recreated secret from a later run', async () => {
  const { carryOut, edit } = await openLeft('0.15.0/passwords');
  const changed = async (flags = '') => changedIn((await carryOut(`plan shop.yaml ${flags}`)).document);
  edit(GOOGLE_STATE, (text) => {
    const state = JSON.parse(text);
    const kept = Object.entries(state.resources).filter(([name]) => !name.includes('/secrets/'));
    return JSON.stringify({ ...state, resources: Object.fromEntries(kept) });
  });
  expect(await changed('--target db/password')).toEqual(['db/secret', 'db/password']);
  expect(await changed()).toEqual(expect.arrayContaining(['db/user', 'app/service']));
  expect(await changed()).toEqual([]);
});

test('a secret of infra/postgres keeps its automatic replication, and only a new one stays in its region', async () => {
  const { run, carryOut } = await openLeft('0.3.0/modules');
  const selection = 'modules.yaml --set dbs=[main,reports]';
  expect((await carryOut(`plan ${selection}`)).code).toBe(0);
  const { owned } = (await run('log owned')).document;
  expect(owned.filter(({ urn }: { urn: string }) => urn.startsWith('google:secretmanager:secrets:'))).toMatchObject([
    { last_desired: { replication: { automatic: {} } } },
    { last_desired: { replication: { userManaged: { replicas: [{ location: 'europe-west1' }] } } } },
  ]);
  expect((await run(`drift ${selection}`)).code).toBe(0);
});
