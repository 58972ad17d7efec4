import { getEventListeners } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { InfraEvent, OpenOptions, PlanOptions } from '@stateless-infra/infra';
import { describe, expect, it } from 'vitest';
import { InfraError } from '../../src/library/instance/infra-error.ts';
import { openInstance } from '../../src/library/instance.ts';
import { fakeHost, infraInside } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const topic = (name: string, more = {}) => ({
  step: name,
  action: 'google.pubsub.topics.ensure',
  input: { name: `projects/acme-shop/topics/${name}` },
  ...more,
});

const playbookOf = (workflow: readonly object[], more = {}) => ({
  apiVersion: 'infra/v1',
  metadata: { name: 'shop' },
  defaults: { stack: 'prod', reconcile: 'enforce', auth: { type: 'gcp_adc' } },
  workflow,
  ...more,
});

const SHOP = playbookOf([topic('orders'), topic('mails', { depends_on: ['orders'] })], {
  outputs: { orders: '{{ steps.orders.resource.name }}' },
});

async function open(options: OpenOptions = {}) {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'shop.json'), JSON.stringify(SHOP, null, 2));
  const host = fakeHost({ home: cwd, uid: process.getuid?.() ?? 0 });
  return { cwd, host, infra: await openInstance(host, { cwd, emulator: true, ...options }) };
}

async function rejection(call: Promise<unknown>): Promise<InfraError> {
  const error = await call.catch((thrown: unknown) => thrown);
  if (error instanceof InfraError) return error;
  return expect.unreachable(`no InfraError: ${JSON.stringify(error)}`);
}

it('remembers the objects and values of its plans, which the stored plans lack', async () => {
  const { cwd, host, infra } = await open();
  const playbooks = [{ ...SHOP, workload: { unread: '' } }];
  const { digest } = await infra.plan({ playbooks, set: ['unread=hunter2X'] });
  await infra.plan({ playbooks: [playbookOf([topic('later')])] });
  expect(readFileSync(join(cwd, `.infra/emulator/plans/${digest}.json`), 'utf8')).not.toMatch(/apiVersion|hunter/);
  const other = await openInstance(host, { cwd, emulator: true });
  expect((await rejection(other.apply({ confirm: digest }))).diagnostics).toMatchObject([{ code: 'CONFIRM_REQUIRED' }]);
  expect((await infra.apply({ confirm: digest })).summary.changed).toBe(2);
  // An apply that was given the objects can be resumed by its digest.
  await other.apply({ playbooks, set: ['unread=hunter2X'], confirm: digest });
  expect((await other.apply({ confirm: digest })).summary.changed).toBe(0);
});

it('takes a stack through its life, with the documents of --format json, and prints nothing', async () => {
  const { cwd, host, infra } = await open();
  const playbooks = ['shop.json'];
  const printed = async (...argv: readonly string[]) =>
    JSON.parse((await infraInside([...argv, 'shop.json', '--emulator', '--format', 'json'], { cwd })).stdout);

  const plan = await infra.plan({ playbooks });
  expect(plan).toStrictEqual(await printed('plan'));
  expect((await infra.apply({ confirm: plan.digest })).summary.changed).toBe(2);
  for (const verb of ['drift', 'orphans', 'output', 'adopt', 'destroy'] as const) {
    const method: (options: { playbooks: string[] }) => Promise<object> = infra[verb];
    expect(await method({ playbooks }), verb).toStrictEqual(await printed(verb));
  }
  const member = 'user:ann@acme.example';
  expect(await infra.why({ subject: member, playbooks, grants: true })).toStrictEqual(
    await printed('why', member, '--grants'),
  );
  expect((await infra.why({ subject: 'orders' })).history).not.toEqual([]);
  expect(await infra.validate({ playbooks })).toStrictEqual(await printed('validate'));
  expect(await infra.show()).toStrictEqual(
    JSON.parse((await infraInside(['show', '--emulator', '--format', 'json'], { cwd })).stdout),
  );
  expect(await infra.show({ subject: 'orders', playbooks })).toStrictEqual(await printed('show', 'orders'));
  expect((await infra.history({ limit: 1, since: '1h' })).runs).toMatchObject([{ outcome: 'done' }]);
  expect((await infra.output({ playbooks, name: 'orders' })).outputs).toEqual({
    orders: 'projects/acme-shop/topics/orders',
  });
  const { digest } = await infra.destroy({ playbooks });
  expect((await infra.destroy({ playbooks, confirm: digest })).summary.deleted).toBe(2);
  expect(host.written).toEqual({ stdout: '', stderr: '' });
});

it('destroys what left the playbook under the option `prune`', async () => {
  const { infra } = await open();
  await infra.apply({ playbooks: [SHOP], confirm: (await infra.plan({ playbooks: [SHOP] })).digest });
  const options = { playbooks: [playbookOf([topic('orders')])], prune: true };
  const { digest, undeclared } = await infra.destroy(options);
  expect(undeclared).toHaveLength(1);
  expect((await infra.destroy({ ...options, confirm: digest })).summary.deleted).toBe(2);
});

it('gives onEvent the events of --format ndjson', async () => {
  const { cwd, infra } = await open();
  const events: InfraEvent[] = [];
  await infra.plan({ playbooks: ['shop.json'], failFast: true, onEvent: (event) => events.push(event) });
  const { stdout } = await infraInside(['plan', 'shop.json', '--emulator', '--fail-fast', '--format', 'ndjson'], {
    cwd,
  });
  const lines = stdout.trim().split('\n');
  expect(events).toEqual(lines.map((line) => ({ ...JSON.parse(line), '@timestamp': expect.any(String) })));
});

describe('a playbook that is an object', () => {
  it('has the digest of its file, and its stored plan applies without a warning', async () => {
    const { infra } = await open();
    const ofFile = await infra.plan({ playbooks: ['shop.json'], save: false });
    const { digest } = await infra.plan({ playbooks: [SHOP] });
    expect(digest).toBe(ofFile.digest);
    expect(await infra.apply({ confirm: digest })).toMatchObject({ summary: { changed: 2 }, diagnostics: [] });
  });

  it('finds its data files from cwd, and stands beside a path', async () => {
    const { cwd, infra } = await open();
    mkdirSync(join(cwd, 'data'));
    writeFileSync(join(cwd, 'data/team.yaml'), 'name: web\n');
    const step = topic('team', { input: { name: 'projects/acme-shop/topics/{{ data.team.name }}' } });
    const team = playbookOf([step], { metadata: { name: 'team' }, data: { team: 'data/team.yaml' } });
    const { digest, steps } = await infra.plan({ playbooks: [team, 'shop.json'] });
    expect(steps.map(({ urn }) => urn).join()).toContain('topics/web');
    expect(await infra.apply({ confirm: digest })).toMatchObject({ summary: { changed: 3 }, diagnostics: [] });
  });

  const circle: Record<string, unknown> = {};
  circle['again'] = circle;
  it.each([
    [new Map(), 'playbooks[0].workload.x is not a JSON value'],
    [Promise.resolve('forgot to await'), 'playbooks[0].workload.x is not a JSON value'],
    [[Number.NaN], 'playbooks[0].workload.x[0] is not a JSON value'],
    [[undefined], 'playbooks[0].workload.x[0] is not a JSON value'],
    [circle, 'playbooks[0].workload.x.again contains itself'],
  ])('is refused with %o', async (x, detail) => {
    const { infra } = await open();
    expect((await rejection(infra.plan({ playbooks: [{ ...SHOP, workload: { x } }] }))).message).toContain(detail);
  });
});

describe('options', () => {
  it('are the flags, and a call replaces the defaults of openInfra', async () => {
    const { cwd, infra } = await open({ stack: 'one' });
    const playbooks = [{ ...SHOP, defaults: { reconcile: 'enforce', auth: { type: 'gcp_adc' } } }];
    expect(await infra.plan({ playbooks, noSave: true, target: 'orders' })).toMatchObject({
      stacks: ['one'],
      summary: { create: 1 },
    });
    expect((await infra.plan({ playbooks, save: false, stack: 'two' })).stacks).toEqual(['two']);
    expect(existsSync(join(cwd, '.infra/emulator/plans'))).toBe(false);
    const { digest } = await infra.plan({ playbooks });
    expect((await infra.apply({ confirm: digest })).stacks).toEqual(['one']);
  });

  it('an empty list replaces the default, too', async () => {
    const { infra } = await open({ workload: 'missing.yaml' });
    expect((await infra.plan({ playbooks: [SHOP], workload: [] })).summary.create).toBe(2);
  });

  it("output's name is never taken for a playbook", async () => {
    const { cwd, infra } = await open();
    expect((await rejection(infra.output({ name: 'orders' }))).message).toMatch(/No playbook is given/);
    writeFileSync(join(cwd, 'infra.yaml'), 'playbooks: [shop.json]\nstacks: { prod: {} }\n');
    mkdirSync(join(cwd, 'orders'));
    await infra.apply({ confirm: (await infra.plan({ stack: 'prod' })).digest });
    expect(Object.keys((await infra.output({ stack: 'prod', name: 'orders' })).outputs)).toEqual(['orders']);
  });

  it.each([
    [{ targets: ['orders'] }, /plan has no option targets.*did you mean.*target/i],
    [{ format: 'json' }, /prints nothing/],
    [{ prune: 'false' }, /prune must be true or false/],
    [{ prune: true, noPrune: true }, /contradicts/],
    [{ timeout: 5000 }, /timeout must be a string/],
    [{ timeout: 'soon' }, /Write a duration/],
    [{ parallelism: 0 }, /from 1 to 1000/],
    [{ reconcile: 'always' }, /one of report, enforce, adopt/],
    [{ target: [null] }, /array of strings/],
    [{ target: [] }, /target is empty/],
    [{ step: [] }, /step is empty/],
    [{ playbooks: 'shop.json' }, /must be an array/],
    [{ playbooks: [] }, /No playbook is given/],
    [{ signal: new AbortController() }, /must be an AbortSignal/],
    [{ eventlog: '-' }, /stdin/],
  ])('%o is a usage error', async (options, message) => {
    const { infra } = await open();
    const error = await rejection(infra.plan({ playbooks: ['shop.json'], ...options } as PlanOptions));
    expect(error).toMatchObject({ exitCode: 3, diagnostics: [{ code: 'USAGE' }] });
    expect(error.message).toMatch(message);
  });

  it.each([{ cwd: '/no/such/folder' }, { endpoint: 'http://127.0.0.1:1' }])('openInfra refuses %o', async (options) => {
    expect((await rejection(open(options as OpenOptions))).exitCode).toBe(3);
  });

  it('refuses to confirm a plan without a digest, instead of planning again', async () => {
    const { infra } = await open();
    const error = await rejection(infra.destroy({ playbooks: [SHOP], confirm: null }));
    expect(error.diagnostics).toMatchObject([{ code: 'CONFIRM_REQUIRED' }]);
  });
});

it("holds to infra.yaml's policies and to the option `policy`, also with a stored plan", async () => {
  const { cwd, infra } = await open();
  const playbooks = ['shop.json'];
  const rule = { resourceTypes: ['google.pubsub.topics'], condition: "step.address == 'mails'", actionType: 'DENY' };
  writeFileSync(join(cwd, 'rule.json'), JSON.stringify({ name: 'no-mails', ...rule }));
  writeFileSync(join(cwd, 'keep.json'), JSON.stringify({ name: 'keep', ...rule, methodTypes: ['DELETE'] }));
  const violated = [{ code: 'POLICY_VIOLATED', address: 'mails' }];

  const { digest } = await infra.plan({ playbooks });
  const judged = await infra.plan({ playbooks, policy: 'rule.json' });
  expect(judged.steps.flatMap(({ diagnostics }) => diagnostics)).toMatchObject(violated);
  const refused = await rejection(infra.apply({ confirm: digest, policy: 'rule.json' }));
  expect(refused).toMatchObject({ exitCode: 5, diagnostics: violated });
  expect((await infra.apply({ confirm: digest })).summary.changed).toBe(2);

  writeFileSync(join(cwd, 'infra.yaml'), 'policies: [rule.json, keep.json]\n');
  expect((await infra.drift({ playbooks })).violations).toMatchObject([{ policy: 'no-mails' }]);
  const removal = await infra.destroy({ playbooks });
  expect((await rejection(infra.destroy({ playbooks, confirm: removal.digest }))).diagnostics).toMatchObject(violated);
});

it('rejects a stale digest with the exit code and the differences', async () => {
  const { infra } = await open();
  const { digest } = await infra.plan({ playbooks: [SHOP] });
  const error = await rejection(infra.apply({ playbooks: [playbookOf([topic('orders')])], confirm: digest }));
  expect(error).toMatchObject({ name: 'InfraError', exitCode: 5, diagnostics: [{ code: 'DIGEST_STALE' }] });
  expect(error.differences).toContainEqual(expect.objectContaining({ address: 'mails' }));
});

describe('an aborted signal', () => {
  it('lets an apply finish its running step, start no other, and release its lock', async () => {
    const { infra } = await open();
    const abort = new AbortController();
    const { digest } = await infra.plan({ playbooks: [SHOP] });
    const onEvent = (event: InfraEvent) => event.type === 'fact' && abort.abort();
    const report = await infra.apply({ confirm: digest, signal: abort.signal, onEvent });
    expect(report.summary.changed).toBe(1);
    expect(report.steps[1]).toMatchObject({ outcome: 'skipped', diagnostics: [{ code: 'INTERRUPTED' }] });
    const rest = await infra.plan({ playbooks: [SHOP] });
    expect((await infra.apply({ confirm: rest.digest })).summary).toMatchObject({ changed: 1, noop: 1 });
  });

  it.each(['version', 'plan_start'])('rejects a plan at the event %s', async (type) => {
    const { infra } = await open();
    const abort = new AbortController();
    const onEvent = (event: InfraEvent) => event.type === type && abort.abort();
    const error = await rejection(infra.plan({ playbooks: [SHOP], signal: abort.signal, onEvent }));
    expect(error).toMatchObject({ exitCode: 130, diagnostics: [{ code: 'INTERRUPTED' }] });
  });
});

it("adds no listener to the program's signal, because Node prints a warning from the eleventh on", async () => {
  const { infra } = await open();
  const { signal } = new AbortController();
  const listeners = new Set<number>();
  await infra.plan({
    playbooks: [SHOP],
    signal,
    onEvent: () => listeners.add(getEventListeners(signal, 'abort').length),
  });
  expect([...listeners]).toEqual([0]);
});

it('an onEvent that throws costs one warning, and no write', async () => {
  const { infra } = await open();
  const { digest } = await infra.plan({ playbooks: [SHOP] });
  const onEvent = () => {
    throw new Error('out of paper');
  };
  expect(await infra.apply({ confirm: digest, onEvent })).toMatchObject({
    summary: { changed: 2 },
    diagnostics: [{ code: 'LISTENER_FAILED', severity: 'warning' }],
  });
});

it('two instances run at once, each with its own cloud and log', async () => {
  const converge = async (name: string) => {
    const { infra } = await open();
    const { digest } = await infra.plan({ playbooks: [playbookOf([topic(name)])] });
    await infra.apply({ confirm: digest });
    return (await infra.drift()).resources.map(({ urn, drift }) => `${urn.split('/').at(-1)} ${drift}`);
  };
  expect(await Promise.all([converge('left'), converge('right')])).toEqual([['left in_sync'], ['right in_sync']]);
});

it('close waits for a running call, and refuses the next', async () => {
  const { cwd, infra } = await open();
  const planned = infra.plan({ playbooks: [SHOP] });
  await infra.close();
  expect(readdirSync(join(cwd, '.infra/emulator/plans'))).toEqual([`${(await planned).digest}.json`]);
  expect((await rejection(infra.drift())).message).toContain('after close');
  await infra.close();
});
