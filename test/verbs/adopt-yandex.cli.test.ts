import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../support/cloud/google.ts';
import { documentOf, driftSchema, verbPlanSchema, verbReportSchema } from '../support/cloud/ownership.ts';
import { copying } from '../support/cloud/shared-set-up.ts';
import { ADDRESSES, EMPTY, FOLDER, openYcCloudInside, type YcCloud } from '../support/cloud/yandex.ts';
import { changesBetween, treeOf } from '../support/safety/tree.ts';

const IMPORT = ['import', '--no-short', '--provider', 'yandex', '--from', FOLDER, '--credential', 'sandbox'];

/** The gateway as somebody made it by hand: without labels, and no log knows it. */
const byHand = copying(async () => {
  const cloud = await openYcCloudInside();
  await cloud.applied();
  rmSync(join(cloud.folder, '.infra'), { recursive: true });
  cloud.fake.change(({ resources }) => {
    for (const kind of Object.values(resources)) for (const each of Object.values(kind)) each.labels = {};
  });
  cloud.fake.clearCommands();
  return cloud;
});

/** Plans an adoption and confirms it; returns both results. */
async function adopt(cloud: YcCloud, file = 'playbook.yaml', ...flags: readonly string[]) {
  const planned = await documentOf(cloud, verbPlanSchema, 'adopt', file, ...flags);
  const digest = planned.document.digest ?? '';
  const done = await documentOf(cloud, verbReportSchema, 'adopt', file, ...flags, '--confirm', digest);
  return { planned, done };
}

async function inSync(cloud: YcCloud, ...argv: readonly string[]): Promise<number> {
  const drift = await documentOf(cloud, driftSchema, 'drift', ...argv);
  expectExit(drift, 0);
  return drift.document.summary.in_sync;
}

function idOf(cloud: YcCloud, kind: 'network' | 'instance' | 'disk'): string {
  return Object.keys(cloud.fake.state().resources[kind])[0] ?? '';
}

const allLabels = (cloud: YcCloud) =>
  Object.values(cloud.fake.state().resources).flatMap((kind) =>
    Object.values(kind).flatMap(({ name, labels }) => (name.startsWith('default-sg-') ? [] : [labels])),
  );

describe('an import', () => {
  it('is planned, adopted, in sync, labelled by an apply, and only then destroyed', async () => {
    const cloud = await byHand();
    const before = treeOf(cloud.folder);
    const imported = await cloud.run([...IMPORT, '--stack', 'gateway']);
    expectExit(imported, 0);
    expect(changesBetween(before, treeOf(cloud.folder))).toEqual([]);
    expect(cloud.commands.every((words) => words.endsWith(' list'))).toBe(true);
    // The six basic kinds, and the instance groups that may have made the machine.
    expect(cloud.commands).toHaveLength(7);
    expect(imported.stdout).not.toContain('AAAAC3NzaC1lZDI1NTE5');
    cloud.writeText('imported.yaml', imported.stdout);

    const planned = await cloud.run(['plan', 'imported.yaml', '--format', 'json', '--no-save']);
    expectExit(planned, 0);
    const { summary, steps } = JSON.parse(planned.stdout);
    expect(summary).toMatchObject({ update: 6, create: 0, blocked: 0 });
    for (const { diff, would_call } of steps) {
      expect(Object.keys(diff)).toEqual(['labels']);
      expect(would_call).toHaveLength(1);
      expect(would_call[0].argv.join(' ')).toMatch(/^yc (vpc|compute) \S+ (add-labels|update) --id \S+ --labels /);
      expect(would_call[0].argv.join(' ')).not.toContain('infra-operation');
    }

    const { planned: shown, done } = await adopt(cloud, 'imported.yaml');
    expect(shown.document.summary).toMatchObject({ adopt: 6 });
    expect(shown.document['differs']).toEqual([]);
    expectExit(done, 0);
    expect(done.document.summary).toMatchObject({ adopted: 6 });
    expect(await inSync(cloud, 'imported.yaml')).toBe(6);
    expect(await inSync(cloud)).toBe(6);
    expectExit(await cloud.run(['orphans', 'imported.yaml']), 0);

    const destroy = ['destroy', 'imported.yaml'];
    const early = await documentOf(cloud, verbPlanSchema, ...destroy);
    expect(early.document.summary).toMatchObject({ delete: 0, blocked: 6 });
    expect(codesOf(stepAt(early.document, 'gateway_instance').diagnostics)).toContain('NOT_OURS');
    expectExit(await cloud.run([...destroy, '--confirm', early.document.digest ?? '']), 5);
    expect(cloud.writes).toEqual([]);

    const { digest } = await cloud.json('plan', 'imported.yaml');
    expectExit(await cloud.run(['apply', 'imported.yaml', '--confirm', digest]), 0);
    expect(cloud.writes).toHaveLength(6);
    for (const labels of allLabels(cloud)) {
      expect(labels).toMatchObject({ 'managed-by': 'infra', 'infra-stack': 'gateway' });
      expect(labels).not.toHaveProperty('infra-operation');
    }
    expect(await inSync(cloud, 'imported.yaml')).toBe(6);
    expectExit(await cloud.run(['plan', 'imported.yaml', '--detailed-exitcode']), 0);
    const late = await documentOf(cloud, verbPlanSchema, ...destroy);
    expectExit(await cloud.run([...destroy, '--confirm', late.document.digest ?? '']), 0);
    expect(cloud.counts).toEqual(EMPTY);
  }, 180_000);

  it("of the stack's own resources plans no change, with or without the log", async () => {
    const cloud = await openYcCloudInside();
    await cloud.applied();
    const imported = await cloud.run([...IMPORT, '--stack', 'gateway']);
    expectExit(imported, 0);
    for (const address of ADDRESSES) expect(imported.stdout).toContain(`  - step: ${address}\n`);
    cloud.writeText('playbook.yaml', imported.stdout);
    cloud.fake.clearCommands();
    const { plan } = await cloud.plan('--no-save');
    expect(plan.summary).toMatchObject({ none: 6, update: 0 });
    rmSync(join(cloud.folder, '.infra'), { recursive: true });
    const { planned, done } = await adopt(cloud);
    expect(planned.document.steps.every(({ diff }) => Object.keys(diff).length === 0)).toBe(true);
    expectExit(done, 0);
    expect(await inSync(cloud, 'playbook.yaml')).toBe(6);
    expectExit(await cloud.run(['plan', 'playbook.yaml', '--detailed-exitcode']), 0);
    expect(cloud.writes).toEqual([]);
  }, 120_000);

  it('fails when a kind cannot be read or its list may be truncated', async () => {
    const cloud = await byHand();
    cloud.fake.addFaults({ match: 'vpc address list', action: { kind: 'fail', failure: 'permission_denied' } });
    const before = treeOf(cloud.folder);
    const refused = await cloud.fail(IMPORT);
    expectExit(refused, 4);
    expect(codesOf(refused.failure.diagnostics)).toEqual(['PERMISSION_DENIED']);
    const human = await cloud.run([...IMPORT, '--out', 'imported.yaml']);
    expectExit(human, 4);
    expect(human.stdout).toBe('');
    cloud.fake.clearFaults();
    cloud.fake.change(({ resources }) => {
      const [network] = Object.values(resources.network);
      for (let index = 0; network !== undefined && index < 999; index += 1) {
        const id = `enp${String(index).padStart(17, '0')}`;
        resources.network[id] = { ...network, id, name: `net-${index}` };
      }
    });
    const many = await cloud.fail(IMPORT);
    expectExit(many, 6);
    expect(codesOf(many.failure.diagnostics)).toEqual(['INCOMPLETE_INVENTORY']);
    expect(changesBetween(before, treeOf(cloud.folder))).toEqual([]);
  }, 60_000);

  it("takes the identity from infra.yaml, treats --folder as --from, and refuses Google's flags", async () => {
    const cloud = await byHand();
    cloud.writeText('infra.yaml', 'stack: gateway\ndefaults: { identity: { project: acme, owner: platform } }\n');
    const argv = ['import', '--no-short', '--provider', 'yandex', '--folder', FOLDER, '--credential', 'sandbox'];
    const ended = await cloud.run([...argv, '--format', 'json']);
    expectExit(ended, 0);
    const document = JSON.parse(ended.stdout);
    expect(document).toMatchObject({ command: 'import', provider: 'yandex', scope: FOLDER, steps: 6 });
    expect(document.left_out).toEqual([{ why: expect.any(String), what: [expect.stringContaining('default-sg-')] }]);
    expect(document.playbook).toContain('identity:\n    project: acme\n    owner: platform\n');
    expect(document.playbook).not.toContain('placeholder');
    await cloud.run([...argv, '--out', 'imported.yaml']);
    expect(cloud.readText('imported.yaml')).toBe(document.playbook);
    const refused = await cloud.fail([...argv, '--leave-out', 'user:a@example.com']);
    expectExit(refused, 3);
    expect(codesOf(refused.failure.diagnostics)).toEqual(['USAGE']);
  }, 60_000);
});

const ONE_NETWORK = (text: string) => text.slice(0, text.indexOf('  - step: subnet'));

const withId = (text: string, id: string) => text.replace('      input: {', `      resource_id: ${id}\n      input: {`);

describe('an adoption in place', () => {
  it('owns an unlabelled resource by exact name and kind; only an enforced plan labels it', async () => {
    const cloud = await byHand();
    const { planned, done } = await adopt(cloud);
    expectExit(planned, 0);
    expect(planned.document.summary).toMatchObject({ adopt: 6 });
    expectExit(done, 0);
    expect(done.document.summary).toMatchObject({ adopted: 6 });
    expect(cloud.writes).toEqual([]);
    expect(await inSync(cloud, 'playbook.yaml')).toBe(6);
    await cloud.applied();
    expect(cloud.writes).toHaveLength(6);
    for (const labels of allLabels(cloud)) expect(labels).not.toHaveProperty('infra-operation');
    expect(await inSync(cloud, 'playbook.yaml')).toBe(6);
  }, 120_000);

  it('by resource_id finds a resource with another name, and accepts that name', async () => {
    const cloud = await byHand();
    const id = idOf(cloud, 'network');
    const renamed = (text: string) => ONE_NETWORK(text).replace('gateway-network', 'mine');
    cloud.gateway(renamed);
    expectExit(await cloud.run(['adopt', 'playbook.yaml']), 5);
    cloud.gateway((text) => withId(renamed(text), id));
    const { planned, done } = await adopt(cloud);
    expect(stepAt(planned.document, 'network')).toMatchObject({
      change: 'adopt',
      resource_id: id,
      diff: { name: { desired: 'mine', actual: 'gateway-network' } },
    });
    expect(planned.document['differs']).toEqual([expect.objectContaining({ address: 'network', field: 'name' })]);
    expectExit(done, 0);
    expect(await inSync(cloud, 'playbook.yaml')).toBe(1);
    expect(cloud.writes).toEqual([]);
  }, 60_000);

  it("does not match a disk that has the network's name", async () => {
    const cloud = await byHand();
    cloud.gateway((text) => ONE_NETWORK(text).replace('gateway-network', 'gateway-disk'));
    const refused = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml');
    expect(codesOf(stepAt(refused.document, 'network').diagnostics)).toEqual(['ADOPT_ABSENT']);
    const id = idOf(cloud, 'disk');
    cloud.gateway((text) => withId(ONE_NETWORK(text), id));
    const missing = await documentOf(cloud, verbPlanSchema, 'adopt', 'playbook.yaml');
    expect(stepAt(missing.document, 'network')).toMatchObject({ change: 'blocked' });
    expect(cloud.writes).toEqual([]);
  }, 60_000);
});

describe("another stack's resource", () => {
  it('is refused if its labels name the owner, whichever stack is given', async () => {
    const cloud = await openYcCloudInside();
    await cloud.applied();
    rmSync(join(cloud.folder, '.infra'), { recursive: true });
    cloud.gateway((text) => text.replace('stack: gateway', 'stack: other'));
    const before = allLabels(cloud);
    for (const flags of [[], ['--take-over', 'gateway']]) {
      const { planned, done } = await adopt(cloud, 'playbook.yaml', ...flags);
      expect(planned.document.summary).toMatchObject({ adopt: 0, blocked: 6 });
      expect(codesOf(stepAt(planned.document, 'network').diagnostics)).toEqual(['CONFLICT']);
      expectExit(done, 5);
    }
    expect(allLabels(cloud)).toEqual(before);
  }, 120_000);

  it('is refused if the log names the owner, unless that stack is given', async () => {
    const cloud = await byHand();
    expectExit((await adopt(cloud)).done, 0);
    cloud.gateway((text) => text.replace('stack: gateway', 'stack: other'));
    const { planned, done } = await adopt(cloud);
    expect(planned.document.summary).toMatchObject({ adopt: 0, blocked: 6 });
    expect(codesOf(stepAt(planned.document, 'network').diagnostics)).toEqual(['NOT_OURS']);
    expectExit(done, 5);
    const taken = await adopt(cloud, 'playbook.yaml', '--take-over', 'gateway');
    expectExit(taken.done, 0);
    expect(await inSync(cloud, 'playbook.yaml', '--stack', 'other')).toBe(6);
    const owned = await cloud.json('log', 'owned');
    expect(owned.owned.map(({ stack }: { stack: string }) => stack)).toEqual(ADDRESSES.map(() => 'other'));
    expect(cloud.writes).toEqual([]);
  }, 120_000);
});
