import { describe, expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { grant } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import {
  ANN,
  access,
  type Binding,
  BO,
  BROWSER,
  byHand,
  EDITOR,
  EVE,
  live,
  one,
  urnOf,
} from '../../support/scenes/authority.ts';

const emptyProject = rewinding(() => openProject());

const until = (year: number) => ({ title: 'until', expression: `request.time < timestamp('${year}-01-01T00:00:00Z')` });

describe('a new grant', () => {
  test.each<[string, Binding, object | null, readonly string[]]>([
    ['gains nothing by adding a condition', [BROWSER, ANN], until(2040), []],
    ['gains nothing by an earlier end', [BROWSER, ANN, until(2050)], until(2040), []],
    ['gains its role by a later end', [BROWSER, ANN, until(2040)], until(2050), ['role-gained']],
    ['gains its role by dropping a condition', [BROWSER, ANN, until(2040)], null, ['role-gained']],
    ["gains its role beside another member's grant", [BROWSER, BO], until(2040), ['role-gained']],
    ['gains its role beside another role', [EDITOR, ANN], until(2040), ['role-gained']],
  ])('%s', async (_, held, condition, dangers) => {
    const cloud = await emptyProject();
    await byHand(cloud, [held]);
    cloud.declare([grant('ann', { project_id: 'acme-logs', role: BROWSER, member: ANN, condition })]);
    expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'create', dangers }]);
  });
});

async function withStrays() {
  const cloud = await emptyProject();
  await byHand(cloud, [
    [EDITOR, BO],
    [EDITOR, EVE],
  ]);
  cloud.declare([access({ [EDITOR]: [] })]);
  return cloud;
}

describe("a removal's address", () => {
  test('spares that grant under --exclude, and the plan says what it left out', async () => {
    const cloud = await withStrays();
    const exclude = ['--exclude', urnOf(EDITOR, BO)];
    await cloud.applied(...exclude);
    expect(live(cloud)).toEqual([`${EDITOR} ${BO}`]);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', ...exclude]);
    expect(stdout).toContain('1 step (--target or --exclude)');
  });

  test('is refused under --exclude if it is misspelt', async () => {
    const cloud = await withStrays();
    const ended = await cloud.run(['plan', 'playbook.yaml', '--exclude', urnOf(EDITOR, 'user:b0@acme.example')]);
    expectExit(ended, 3);
    expect(ended.stderr).toContain('UNKNOWN_STEP');
  });

  test('is refused under --target, with the flags that select it', async () => {
    const cloud = await withStrays();
    const ended = await cloud.run(['plan', 'playbook.yaml', '--target', urnOf(EDITOR, BO)]);
    expectExit(ended, 3);
    expect(ended.stderr).toMatch(/Target its authoritative step \(access\).*--exclude/s);
  });
});

describe('a step that names nobody', () => {
  test('does not count as already declared while its members are removed', async () => {
    const cloud = await withStrays();
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '-v']);
    expect(stdout).toContain('2 to delete; 1 with no member to add.');
    const applied = await cloud.run([
      'apply',
      'playbook.yaml',
      '-v',
      '--confirm',
      `${(await cloud.plan()).plan.digest}`,
    ]);
    expect(applied.stdout).toContain('Result: 2 deleted, 1 with no member to add.');
    expect(stdout + applied.stdout + applied.stderr).not.toContain('unchanged');
  });

  test.each(['destroy', 'adopt'])('is skipped by %s because it has no grant', async (verb) => {
    const { stdout } = await (await withStrays()).run([verb, 'playbook.yaml', '--format', 'json']);
    expect(stdout).toContain('it names no member, so it has no grant');
  });
});

test('two stacks with one grant are told that it stays for the other', async () => {
  const cloud = await emptyProject();
  for (const stack of ['prod', 'dev']) {
    cloud.declare([one('ann', BROWSER, ANN)], { stack });
    await cloud.applied();
  }
  for (const verb of ['plan', 'drift']) {
    const { stdout } = await cloud.run([verb, 'playbook.yaml', '--format', 'json']);
    expect(stdout).toContain('The grant stays until no stack manages it.');
    expect(stdout).not.toContain('undo');
  }
});

test('why says what it needs to follow a renamed step', async () => {
  const cloud = await emptyProject();
  cloud.declare([one('ann', BROWSER, ANN)]);
  await cloud.applied();
  expect((await cloud.run(['why', 'renamed'])).stdout).toMatch(/renamed\s+step.*infra\.yaml/s);
  expect((await cloud.run(['why', urnOf(BROWSER, BO)])).stdout).not.toContain('infra.yaml');
});

test("the log follows a step's authoritative, and the plan shows that as a record", async () => {
  const cloud = await emptyProject();
  const recorded = () => cloud.rows.findLast(({ type }) => type === 'provider.fact')?.['provider_fact'];
  cloud.declare([access({ [BROWSER]: [ANN] }, null)]);
  await cloud.applied();
  expect(recorded()).not.toHaveProperty('authoritative');

  cloud.declare([access({ [BROWSER]: [ANN] }, 'roles')]);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none', record: 'protect' }]);
  await cloud.applied();
  expect(recorded()).toMatchObject({ authoritative: 'roles', urn: urnOf(BROWSER, ANN) });
  const rows = cloud.rows.length;
  await cloud.applied();
  expect(cloud.rows).toHaveLength(rows);

  cloud.declare([access({ [BROWSER]: [ANN] }, null)]);
  await cloud.applied();
  expect(recorded()).not.toHaveProperty('authoritative');
});
