import { mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { type Plan, summarize } from '../../../src/core/documents/plan.ts';
import { digestOf } from '../../../src/core/values/value.ts';
import type { PlanToShare, SharedPlans } from '../../../src/eventlog/shared/plans.ts';
import { DEFAULT_OPTIONS } from '../../../src/plan/engine-ports.ts';
import { loadPlan, loadSharedPlan, type PlanToStore, savePlan, sharePlan } from '../../../src/plan/store/plan-store.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let folder = '';
beforeEach(() => {
  folder = join(temporaryFolder(), 'plans');
});

const digestInput = { verb: 'apply', target: 'cloud', stacks: ['prod'], steps: [{ address: 'a', change: 'create' }] };
const digest = digestOf(digestInput);
const plan: Plan = {
  format_version: '1.0',
  command: 'plan',
  mode: 'live',
  target: 'cloud',
  digest,
  stack: 'prod',
  stacks: ['prod'],
  playbook: { path: 'p.yaml', name: 'p', sha256: '0'.repeat(64) },
  playbooks: [{ path: 'p.yaml', name: 'p', sha256: '0'.repeat(64) }],
  summary: summarize([]),
  steps: [],
  undeclared: [],
  batches: [],
  diagnostics: [],
};
const FOLDERS = { project: '/x', cwd: '/x/deep' };
const source = { files: [{ path: 'p.yaml' }], sets: ['a=b'], workloads: [{ path: '../w.yaml' }] };
const stored: PlanToStore = {
  verb: 'plan',
  options: { ...DEFAULT_OPTIONS, stack: 'prod' },
  source,
  savedAt: '2026-01-02T03:04:05.000Z',
  plannedBy: '1.2.3',
  plan,
  digestInput,
};
/** Of the shown plan, only the parts that an apply needs are read. */
const read = { ...stored, plan: { digest, steps: [] } };

describe('a stored plan', () => {
  it('round-trips through a file that only its owner can read', async () => {
    savePlan(folder, stored, FOLDERS);
    expect(readdirSync(folder)).toEqual([`${digest}.json`]);
    expect(statSync(join(folder, `${digest}.json`)).mode & 0o777).toBe(0o600);
    expect(await loadPlan(folder, digest, FOLDERS)).toEqual(read);
  });

  it('is replaced by the same plan made again', async () => {
    savePlan(folder, stored, FOLDERS);
    const later = { ...stored, savedAt: '2026-02-02T03:04:05.000Z' };
    savePlan(folder, later, FOLDERS);
    expect(await loadPlan(folder, digest, FOLDERS)).toEqual({ ...read, savedAt: later.savedAt });
  });

  it('of a version that did not know --allow-used-services has it unset', async () => {
    savePlan(folder, stored, FOLDERS);
    const path = join(folder, `${digest}.json`);
    writeFileSync(path, readFileSync(path, 'utf8').replace('"allowUsedServices":false,', ''));
    expect(readFileSync(path, 'utf8')).not.toContain('allowUsedServices');
    expect(await loadPlan(folder, digest, FOLDERS)).toEqual(read);
  });

  it('needs a digest', async () => {
    savePlan(folder, { ...stored, plan: { ...plan, digest: null } }, FOLDERS);
    expect(await loadPlan(folder, digest, FOLDERS)).toBeNull();
  });

  it('that cannot be written gives a workaround', async () => {
    writeFileSync(folder, 'a file in the way');
    expect(() => savePlan(folder, stored, FOLDERS)).toThrow('LOG_WRITE');
  });

  it('leaves no draft if it cannot take its place', () => {
    mkdirSync(join(folder, `${digest}.json`), { recursive: true });
    expect(() => savePlan(folder, stored, FOLDERS)).toThrow('LOG_WRITE');
    expect(readdirSync(folder)).toEqual([`${digest}.json`]);
  });

  it.each<[string, (text: string) => string]>([
    ['nonsense', () => 'nonsense'],
    ['empty', () => ''],
    ['another digest', (text) => text.replaceAll(digest, 'f'.repeat(64))],
    ['other steps than its digest says', (text) => text.replace('"change":"create"', '"change":"delete"')],
    ['a verb that there is not', (text) => text.replace('"verb":"plan"', '"verb":"explode"')],
    ['options that are none', (text) => text.replace('"offline":false', '"offline":"no"')],
  ])('is not trusted with %s', async (_name, change) => {
    savePlan(folder, stored, FOLDERS);
    const path = join(folder, `${digest}.json`);
    writeFileSync(path, change(readFileSync(path, 'utf8')));
    await expect(loadPlan(folder, digest, FOLDERS)).rejects.toThrow('FILE_UNREADABLE');
  });

  it('is never read through a link', async () => {
    savePlan(folder, stored, FOLDERS);
    symlinkSync(join(folder, `${digest}.json`), join(folder, `${'e'.repeat(64)}.json`));
    await expect(loadPlan(folder, 'e'.repeat(64), FOLDERS)).rejects.toThrow('UNSAFE_PATH');
  });
});

describe('a plan with the paths that were typed', () => {
  it.each([
    ['in the project', 'p.yaml', '/x/p.yaml', ['../p.yaml', '../w.yaml']],
    ['in a subfolder', 'p.yaml', '/x/other/p.yaml', ['../other/p.yaml', '../other/w.yaml']],
    ['in the current folder', '../p.yaml', '/x/p.yaml', ['../p.yaml', 'w.yaml']],
    ['in an unknown folder', '../../p.yaml', '/x/p.yaml', ['../p.yaml', '../<workload file>']],
    ['before the project moved', 'p.yaml', '/former/p.yaml', ['../p.yaml', '../w.yaml']],
    ['in a subfolder of another machine', 'p.yaml', 'other/p.yaml', ['../other/p.yaml', '../other/w.yaml']],
  ])('%s leads to its files from the current folder', async (_where, path, fullPath, found) => {
    savePlan(folder, stored, FOLDERS);
    const file = join(folder, `${digest}.json`);
    const typed = { path, full_path: fullPath, text: 'a: b', sets: [], workloads: [{ path: 'w.yaml', text: 'c: d' }] };
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), source: typed }));
    const { files, workloads } = (await loadPlan(folder, digest, FOLDERS))?.source ?? expect.unreachable();
    expect([...files, ...workloads]).toEqual(found.map((one) => ({ path: one })));
  });
});

describe('a shared plan', () => {
  const DAY_MS = 86_400_000;
  const NOW = Date.parse(stored.savedAt) + DAY_MS;

  /** Shares the plan from the checkout /x, and loads it in /y. A newer copy is damaged. */
  async function onAnotherMachine(ageMs: number) {
    const texts = ['{}'];
    const plans = {
      save: async ({ document }: PlanToShare) => texts.push(JSON.stringify(document)),
      copiesOf: () => texts.map((text) => ({ text, ageMs })),
    } as unknown as SharedPlans;
    await sharePlan(plans, stored, FOLDERS, 'plan');
    return await loadSharedPlan(plans, digest, { project: '/y', cwd: '/y' }, NOW);
  }

  it("has its files in the reader's checkout", async () => {
    const here = { ...source, files: [{ path: 'deep/p.yaml' }], workloads: [{ path: 'w.yaml' }] };
    expect(await onAnotherMachine(0)).toEqual({ ...read, source: here });
  });

  it('is as old as the store says, if that is older', async () => {
    expect((await onAnotherMachine(2 * DAY_MS))?.savedAt).toBe('2026-01-01T03:04:05.000Z');
  });
});
