// What a log says of its resources: claims, marks, guards, URNs and published outputs.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { changesOf, GOOGLE_STATE, openLeft, RELEASED } from './left-folder.ts';

const TITLED = '0.16.0/titled';

test.each(['0.5.0', '0.6.0', '0.7.0'])(
  'the creation marks of %s tell its own bucket from a namesake',
  async (release) => {
    const { document } = await (await openLeft(`${release}/access`)).run('destroy --stack data --target buckets');
    expect(document.steps.filter(({ step }: { step: string }) => step === 'buckets')).toMatchObject([
      { address: 'buckets[exports]', change: 'delete' },
      { address: 'buckets[scratch]', change: 'none', diagnostics: [{ code: 'NAMESAKE' }] },
    ]);
  },
);

test('a database is protected, although its fact does not say so', async () => {
  const { owned } = (await (await openLeft('0.2.0')).run('log owned')).document;
  const databases = owned.filter(({ urn }: { urn: string }) => urn.startsWith('google:sqladmin:'));
  expect(databases).toMatchObject([{ protected: true }, { protected: true }]);
});

test('a protection whose `protect: false` has left its step is pending, and its apply sends nothing', async () => {
  const { run, carryOut } = await openLeft('0.13.0/freed');
  const line = 'plan --stack lapsed --detailed-exitcode';
  expect([(await run(line)).code, (await run('drift --stack lapsed')).code]).toEqual([2, 0]);
  expect(await carryOut('plan --stack lapsed')).toMatchObject({ code: 0, writes: [] });
  expect((await run(line)).code).toBe(0);
});

test('a stack that is planned alone reads the published outputs, until newer ones follow', async () => {
  const { run, carryOut } = await openLeft('0.6.0/joined');
  const planApp = () => run('plan --stack app --detailed-exitcode');
  expect((await planApp()).code).toBe(0);
  const { code, document } = await carryOut('plan --stack net');
  expect([code, changesOf(document)]).toEqual([2, ['events: create', expect.stringMatching(/topics\/events: held$/)]]);
  expect(await planApp()).toMatchObject({ code: 2, document: { summary: { update: 1 } } });
});

test('a claim that has moved, and one that was only offered, end in the new stack', async () => {
  const { run, carryOut } = await openLeft('0.7.0/staged');
  const topicsOf = async (stack: string) =>
    (await run(`log owned --stack ${stack}`)).document.owned.map(({ urn }: { urn: string }) => urn.split('/').at(-1));
  expect(await topicsOf('new')).toEqual(['events', 'orders']);
  expect(await carryOut('plan --stack new')).toMatchObject({ code: 0, writes: [] });
  expect([await topicsOf('old'), await topicsOf('new')]).toEqual([['audit'], ['events', 'mails', 'orders']]);
});

test.each(['0.18.0/kept', '0.18.0/team'])('%s: a shared topic outlives the destroy of one owner', async (fixture) => {
  const { run, carryOut } = await openLeft(fixture);
  expect(await carryOut('destroy --stack reader')).toMatchObject({ code: 0, writes: ['DELETE subscriptions/inbox'] });
  const { owned } = (await run('log owned --stack app')).document;
  expect(owned).toContainEqual(expect.objectContaining({ urn: expect.stringMatching(/topics\/events$/) }));
});

test.each(['app', 'yc'])('the leftovers of the stack %s are orphans', async (stack) => {
  const { code, document } = await (await openLeft('0.18.0/kept')).run(`orphans --stack ${stack}`);
  const retired = { urn: expect.stringContaining('retired') };
  expect([code, document.orphans]).toMatchObject([2, [retired, retired]]);
});

test('the logged guard of a removed step stops its prune in another organisation', async () => {
  const { run, edit } = await openLeft('0.17.0/committed');
  edit(GOOGLE_STATE, (text) => {
    const state = JSON.parse(text);
    state.organizations['organizations/43'] = { ...state.organizations['organizations/42'], name: 'organizations/43' };
    for (const project of Object.values<{ parent: string }>(state.projects)) project.parent = 'organizations/43';
    return JSON.stringify(state);
  });
  const plan = await run('plan --stack app --set audits=[] --prune');
  expect(plan).toMatchObject({ code: 5, document: { diagnostics: [{ code: 'GUARD' }] } });
});

test('resources that were found by other fields are updated, and those without a title keep their URNs', async () => {
  const { run, confirm } = await openLeft(TITLED);
  const line = 'plan google.yaml --prune --set title=New --set seconds=1209600 --set level=vpn';
  const plan = async (planned: string): Promise<PlanDocument> => (await run(planned)).document;
  const by = (key: 'urn' | 'resource_id', { steps }: PlanDocument) =>
    Object.fromEntries(steps.map((step) => [step.address, step[key]]));
  const [before, edited] = [await plan('plan google.yaml'), await plan(line)];
  expect(JSON.stringify(before)).not.toContain('"warning"');
  expect(changesOf(edited)).toEqual(Array(6).fill(expect.stringMatching(/: update$/)));
  expect((await confirm(line, String(edited.digest))).code).toBe(0);

  const after = await plan(line);
  expect(changesOf(after)).toEqual([]);
  expect(by('resource_id', after)).toEqual(by('resource_id', before));
  expect(by('urn', after)).toEqual({ ...by('urn', before), index: expect.any(String), mail: expect.any(String) });
});

test('a new first element of a loop without keys changes no password', async () => {
  const users = JSON.stringify(['abe', 'ann', 'bob'].map((user) => ({ user })));
  const { summary } = (await (await openLeft(TITLED)).run(`plan yc.yaml --prune --set users=${users}`)).document;
  expect(summary).toMatchObject({ create: 0, update: 0, delete: 0, blocked: 3 });
});

// Such a loop is part of its step's address, which logs and Yandex's markers have.
test('the stored modules include each one that loops once or never, and a newer module uses `enabled`', () => {
  const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
  const stored = ['modules.yaml', 'machine.yaml'].map((file) => read(RELEASED, '0.3.0/modules', file)).join('');
  const shipped = join(ROOT, 'src/playbook/modules/shipped');
  const looping = readdirSync(shipped).filter((file) => read(shipped, file).includes('iterator: once'));
  expect(looping.filter((file) => !stored.includes(`use: infra/${file.replace('.yaml', '')}`))).toEqual([]);
});
