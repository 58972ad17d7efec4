import { readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { type Plan, summarize } from '../../../src/core/documents/plan.ts';
import type { AuthSpec, Playbook } from '../../../src/core/steps/step.ts';
import { BLANK_STEP } from '../../../src/core/steps/step.ts';
import { digestOf } from '../../../src/core/values/value.ts';
import type { PlanToShare, SharedPlans } from '../../../src/eventlog/shared/plans.ts';
import { DEFAULT_OPTIONS } from '../../../src/plan/engine-ports.ts';
import { loadPlan, loadSharedPlan, type StoredPlan, savePlan, sharePlan } from '../../../src/plan/store/plan-store.ts';
import { type PlanSource, storableSource } from '../../../src/playbook/files/playbook-files.ts';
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
const sourceWith = (text: string | null): PlanSource => ({
  files: [{ path: 'p.yaml', fullPath: '/x/p.yaml', text }],
  sets: ['a=b'],
  workloads: [],
});
const source = sourceWith('metadata: {}\n');
const stored: StoredPlan = {
  verb: 'plan',
  options: { ...DEFAULT_OPTIONS, stack: 'prod' },
  source,
  savedAt: '2026-01-02T03:04:05.000Z',
  plannedBy: '1.2.3',
  plan,
  digestInput,
};

describe('a stored plan', () => {
  it('round-trips through a file that only its owner can read', async () => {
    savePlan(folder, stored);
    expect(readdirSync(folder)).toEqual([`${digest}.json`]);
    expect(statSync(join(folder, `${digest}.json`)).mode & 0o777).toBe(0o600);
    expect(await loadPlan(folder, digest)).toEqual(stored);
  });

  it('is replaced by the same plan made again', async () => {
    savePlan(folder, stored);
    const later = { ...stored, savedAt: '2026-02-02T03:04:05.000Z' };
    savePlan(folder, later);
    expect(await loadPlan(folder, digest)).toEqual(later);
  });

  it('of a version that did not know --allow-used-services has it unset', async () => {
    savePlan(folder, stored);
    const path = join(folder, `${digest}.json`);
    writeFileSync(path, readFileSync(path, 'utf8').replace('"allowUsedServices":false,', ''));
    expect(readFileSync(path, 'utf8')).not.toContain('allowUsedServices');
    expect(await loadPlan(folder, digest)).toEqual(stored);
  });

  it('needs a digest', async () => {
    savePlan(folder, { ...stored, plan: { ...plan, digest: null } });
    expect(await loadPlan(folder, digest)).toBeNull();
  });

  it('that cannot be written gives a workaround', async () => {
    writeFileSync(folder, 'a file in the way');
    expect(() => savePlan(folder, stored)).toThrow('LOG_WRITE');
  });

  it.each<[string, (text: string) => string]>([
    ['nonsense', () => 'nonsense'],
    ['empty', () => ''],
    ['another digest', (text) => text.replaceAll(digest, 'f'.repeat(64))],
    ['other steps than its digest says', (text) => text.replace('"change":"create"', '"change":"delete"')],
    ['a verb that there is not', (text) => text.replace('"verb":"plan"', '"verb":"explode"')],
    ['options that are none', (text) => text.replace('"offline":false', '"offline":"no"')],
  ])('is not trusted with %s', async (_name, change) => {
    savePlan(folder, stored);
    const path = join(folder, `${digest}.json`);
    writeFileSync(path, change(readFileSync(path, 'utf8')));
    await expect(loadPlan(folder, digest)).rejects.toThrow('FILE_UNREADABLE');
  });

  it('is never read through a link', async () => {
    savePlan(folder, stored);
    symlinkSync(join(folder, `${digest}.json`), join(folder, `${'e'.repeat(64)}.json`));
    await expect(loadPlan(folder, 'e'.repeat(64))).rejects.toThrow('UNSAFE_PATH');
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
    await sharePlan(plans, '/x', stored, 'plan');
    return await loadSharedPlan(plans, '/y', digest, NOW);
  }

  it("has its files in the reader's checkout", async () => {
    const files = source.files.map((file) => ({ ...file, fullPath: '/y/p.yaml' }));
    expect(await onAnotherMachine(0)).toEqual({ ...stored, source: { ...source, files } });
  });

  it('is as old as the store says, if that is older', async () => {
    expect((await onAnotherMachine(2 * DAY_MS))?.savedAt).toBe('2026-01-01T03:04:05.000Z');
  });
});

describe('the source of a plan', () => {
  const playbook = (auth: AuthSpec | null): Playbook => ({
    path: 'p.yaml',
    name: 'p',
    sha256: '',
    steps: [
      {
        ...BLANK_STEP,
        address: 's',
        name: 's',
        provider: '',
        action: '',
        input: {},
        source: { file: 'p.yaml', line: 1, column: 1 },
        auth,
      },
    ],
  });
  const auth: AuthSpec = { type: 'bearer', credential: null, scopes: [], token: null, tokenEnv: 'INFRA_TOKEN' };

  it('is kept where nothing in it is secret', () => {
    const text = 'auth: { type: bearer, token_env: INFRA_TOKEN, credential: admin }\nnext: "{{ workload.password }}"\n';
    expect(storableSource(sourceWith(text), playbook(auth), new Set(['0123456789']))).toEqual(sourceWith(text));
  });

  /** A secret that the loader knows may come from a `--set` whose value no plan shows. */
  const SHOWN_SETS: Record<string, string> = { 'a step with a token': 'a=...', 'a secret in a --set': 'db.secret=...' };

  it.each([
    ['a step with a token', source, { ...auth, token: 'abc' }],
    ['a token in a step of another kind', sourceWith('headers:\n  Authorization: Bearer abc\n'), null],
    ['a token in one line', sourceWith('auth: {type: bearer, "token": abc}'), null],
    [
      'a password in the workload file',
      { ...source, workloads: [{ path: 'w.yaml', text: 'db_password: hunter2\n' }] },
      null,
    ],
    ['a token of the caller in a comment', sourceWith('# 0123456789\n'), auth],
    ['a secret in a --set', { ...source, sets: ['db.secret=hunter2'] }, null],
  ])('is left out with %s', (name, given, used) => {
    expect(storableSource(given, playbook(used), new Set(['0123456789']))).toEqual({
      ...sourceWith(null),
      secretAt: expect.objectContaining({ path: expect.any(String) }),
      sets: [SHOWN_SETS[name] ?? 'a=b'],
      workloads: given.workloads.map(({ path }) => ({ path, text: null })),
    });
  });
});
