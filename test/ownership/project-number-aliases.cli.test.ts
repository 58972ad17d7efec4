import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../support/cloud/google.ts';
import {
  BY_ID,
  BY_NUMBER,
  INSIDE,
  inProject,
  NUMBER,
  openedWith,
  PROJECT,
  rowsInside,
  WEB,
  webRow,
} from '../support/cloud/numbered.ts';
import {
  confirmed,
  documentOf,
  driftDocument,
  orphans,
  owned,
  verbPlanSchema,
  verdicts,
} from '../support/cloud/ownership.ts';
import { enable, google, project, type Step } from '../support/cloud/playbooks.ts';

const BY_NUMBER_PROJECT = `google:cloudresourcemanager:project:${NUMBER}`;
const [, , DNS = ''] = BY_ID;
const [, , NUMBERED_DNS = ''] = BY_NUMBER;
/** The project's row keyed by number, and its row without a number. */
const numberRow = { urn: BY_NUMBER_PROJECT, desired: { project_id: NUMBER, parent: ORG }, id: `projects/${NUMBER}` };
const { id: _id, ...namelessRow } = webRow;
const dnsRow = { urn: DNS, desired: { project_id: 'acme-web', service: 'dns.googleapis.com' } };
const protectedInside = () => rowsInside().map((row) => (row.urn === NUMBERED_DNS ? { ...row, protect: true } : row));
const OTHER = project('other', { project_id: 'acme-other', parent: ORG });

const disable = (name: string) =>
  google('off', 'serviceusage.services.disable', { project_id: name, service: 'dns.googleapis.com' });
const remove = (name: string) => google('gone', 'cloudresourcemanager.projects.delete', { project_id: name });
const declareIn = (cloud: Cloud, steps: readonly Step[], stack = 'prod') => cloud.write({ defaults: { stack }, steps });

describe('a project that is owned by its number and declared by its id', () => {
  const rows = [{ ...numberRow, protect: false }, ...rowsInside()];

  it('is not an orphan, nor are its contents; drift shows each once', async () => {
    const cloud = await openedWith(rows);
    const left = await orphans(cloud, 'playbook.yaml', '--plan-destroy', 'removal.yaml');
    expectExit(left, 0);
    expect(left.document.orphans).toEqual([]);
    expect(() => cloud.readText('removal.yaml')).toThrow();
    const seen = await driftDocument(cloud, 'playbook.yaml');
    expectExit(seen, 0);
    expect(Object.keys(verdicts(seen))).toEqual([BY_NUMBER[0], BY_NUMBER_PROJECT, ...BY_NUMBER.slice(1)]);
  });

  it('is recorded under the id with all its contents', async () => {
    const cloud = await openedWith(rows);
    const { plan } = await cloud.plan();
    expect(plan.steps.map(({ change, record }) => `${change} ${record}`)).toEqual(Array(4).fill('none rename'));
    expectExit(await cloud.apply(plan.digest), 0);
    expect((await owned(cloud)).document.owned.map(({ urn }) => urn)).toEqual([...BY_ID, PROJECT].sort());
  });

  it('is destroyed as one resource', async () => {
    const cloud = await openedWith(rows);
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 0);
    expect(cloud.writes).toEqual([expect.stringMatching(/^DELETE \/v3\/projects\//)]);
    expect((await owned(cloud)).document.owned).toEqual([]);
  });
});

describe('protection where no fact pairs number and id', () => {
  it('keeps the project that contains a protected resource', async () => {
    const cloud = await openedWith([namelessRow, ...protectedInside()]);
    declareIn(cloud, [WEB]);
    const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
    expectExit(done, 2);
    expect(cloud.writes).toEqual([]);
    declareIn(cloud, [OTHER]);
    const left = await orphans(cloud, 'playbook.yaml', '--plan-destroy', 'removal.yaml');
    expect(left.document.orphans.map(({ urn }) => urn)).toContain(PROJECT);
    expect(() => cloud.readText('removal.yaml')).toThrow();
  });

  it('keeps a project owned by number when its contents are protected under its id', async () => {
    const cloud = await openedWith([
      { ...numberRow, protect: false },
      { ...dnsRow, protect: true },
    ]);
    declareIn(cloud, [OTHER]);
    await orphans(cloud, 'playbook.yaml', '--plan-destroy', 'removal.yaml');
    expect(() => cloud.readText('removal.yaml')).toThrow();
  });

  it('holds an explicit deletion, and blocks it when number and id cannot be matched', async () => {
    const cloud = await openedWith(protectedInside());
    declareIn(cloud, [disable('acme-web')]);
    expect(stepAt((await cloud.plan()).plan, 'off').held).toBe('protected');
    cloud.deny(`/v3/projects/${NUMBER}`);
    expect(stepAt((await cloud.plan()).plan, 'off').held).toBe('protected');
    cloud.deny('/v3/projects/acme-web');
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'off')).toMatchObject({ change: 'blocked' });
    expect(stepAt(plan, 'off').diagnostics).toMatchObject([
      { code: 'BLOCKED', detail: expect.stringContaining(NUMBERED_DNS), hint: expect.stringContaining('infra forget') },
    ]);
    expectExit(await cloud.apply(plan.digest), 5);
    expect(cloud.writes).toEqual([]);
  });

  it('makes orphans fail when the project may contain the protected resource', async () => {
    const cloud = await openedWith([namelessRow, ...protectedInside()]);
    declareIn(cloud, [OTHER]);
    cloud.deny(`/v3/projects/${NUMBER}`);
    cloud.deny('/v3/projects/acme-web');
    const failed = await cloud.fail(['orphans', 'playbook.yaml', '--plan-destroy', 'removal.yaml']);
    expectExit(failed, 5);
    expect(failed.failure.diagnostics).toMatchObject([{ code: 'BLOCKED', urn: PROJECT }]);
  });

  it('follows the newest fact under any alias', async () => {
    const both = (first: boolean, second: boolean) => [
      webRow,
      { ...(rowsInside()[2] ?? dnsRow), protect: first },
      { ...dnsRow, protect: second },
    ];
    for (const [first, second, held] of [
      [true, false, null],
      [false, true, 'protected'],
    ] as const) {
      const cloud = await openedWith(both(first, second));
      declareIn(cloud, INSIDE.slice(1, 2));
      const { document } = await documentOf(cloud, verbPlanSchema, 'destroy', 'playbook.yaml');
      expect(stepAt(document, 'dns').held).toBe(held);
    }
  });
});

describe('one resource that two stacks own under two names', () => {
  it.each(['acme-web', NUMBER])("is neither stack's orphan, and is reported to both: %s", async (name) => {
    const [, , urn = ''] = inProject(name);
    const theirs = { urn, desired: { project_id: name, service: 'dns.googleapis.com' }, stack: 'net' };
    const cloud = await openedWith([webRow, theirs]);
    await cloud.applied();
    declareIn(cloud, [OTHER], 'net');
    const left = await orphans(cloud, 'playbook.yaml', '--plan-destroy', 'removal.yaml');
    expectExit(left, 0);
    expect(left.document).toMatchObject({ orphans: [], conflicts: [{ stacks: ['net', 'prod'] }] });
    expect(left.document.aliases).toEqual(
      name === NUMBER ? [{ resource_id: 'acme-web/dns.googleapis.com', urns: [NUMBERED_DNS, DNS] }] : [],
    );
    expect(() => cloud.readText('removal.yaml')).toThrow();
  });
});

describe('both names owned by one stack', () => {
  const rows = [webRow, ...rowsInside(), dnsRow];

  it('become one with the next apply, and are shown once', async () => {
    const cloud = await openedWith(rows);
    const seen = await driftDocument(cloud, 'playbook.yaml');
    expect(Object.keys(verdicts(seen)).filter((urn) => urn.includes('dns'))).toEqual([DNS]);
    const { plan } = await cloud.plan();
    expect(stepAt(plan, 'dns')).toMatchObject({ change: 'none', record: 'rename' });
    expectExit(await cloud.apply(plan.digest), 0);
    expect((await owned(cloud)).document.owned.map(({ urn }) => urn)).toEqual([...BY_ID, PROJECT].sort());
    expect(stepAt((await cloud.plan()).plan, 'dns').record).toBeNull();
  });

  it('are released together', async () => {
    const cloud = await openedWith(rows);
    declareIn(cloud, INSIDE.slice(1, 2));
    expectExit((await confirmed(cloud, 'destroy', 'playbook.yaml')).done, 2);
    const left = (await owned(cloud)).document.owned.map(({ urn }) => urn);
    expect(left.filter((urn) => urn.includes('dns'))).toEqual([]);
  });
});

describe('two steps about one resource under two names', () => {
  const pairs: readonly (readonly [string, readonly Step[]])[] = [
    ['a service', [enable('dns', { project_id: 'acme-web', service: 'dns.googleapis.com' }), disable(NUMBER)]],
    ['a project', [WEB, remove(NUMBER)]],
  ];
  it.each(pairs)('are refused, by the log and by the cloud: %s', async (_, steps) => {
    const [first, second] = steps.map(({ step }) => step);
    for (const [rows, flags] of [
      [[webRow], ['--offline']],
      [[], []],
    ] as const) {
      const cloud = await openedWith(rows);
      declareIn(cloud, steps);
      const failed = await cloud.fail(['plan', 'playbook.yaml', ...flags]);
      expectExit(failed, 3);
      expect(failed.failure.diagnostics).toMatchObject([
        { code: 'DUPLICATE_URN', detail: expect.stringMatching(new RegExp(`${first} at .*${second} at `)) },
      ]);
    }
  });
});

describe('either name', () => {
  it('works as a target of drift, orphans and forget', async () => {
    const cloud = await openedWith([webRow, ...rowsInside()]);
    for (const urn of [DNS, NUMBERED_DNS]) {
      expect(Object.keys(verdicts(await driftDocument(cloud, 'playbook.yaml', '--target', urn)))).toEqual([
        NUMBERED_DNS,
      ]);
      expect(verdicts(await driftDocument(cloud, 'playbook.yaml', '--exclude', urn))).not.toHaveProperty(NUMBERED_DNS);
    }
    declareIn(cloud, [OTHER]);
    for (const urn of [DNS, NUMBERED_DNS]) {
      const one = await orphans(cloud, 'playbook.yaml', '--target', urn);
      expect(one.document.orphans.map((orphan) => orphan.urn)).toEqual([NUMBERED_DNS]);
    }
    const forget = ['forget', DNS, '--endpoint', cloud.emulator.url];
    const shown = JSON.parse((await cloud.run([...forget, '--format', 'json'])).stdout);
    expectExit(await cloud.run([...forget, '--confirm', shown.digest]), 0);
    expect((await owned(cloud)).document.owned.map(({ urn }) => urn)).not.toContain(NUMBERED_DNS);
    expectExit(await cloud.run([...forget, '--confirm', shown.digest]), 0);
  });
});

it('a project is deleted by its number', async () => {
  const cloud = await openedWith([webRow]);
  declareIn(cloud, [remove(NUMBER)]);
  await cloud.applied();
  expect((await owned(cloud)).document.owned).toEqual([]);
});

it("holds the prune of a resource that another stack's older fact has under the project's number", async () => {
  const cloud = await openedWith([...rowsInside('net'), dnsRow]);
  declareIn(cloud, [OTHER]);
  cloud.writeText('infra.yaml', 'stacks:\n  prod: { playbooks: [playbook.yaml] }\n');
  expect(stepAt((await cloud.plan('--prune')).plan, DNS).held).toBe('it may be declared or owned under another name');
});
