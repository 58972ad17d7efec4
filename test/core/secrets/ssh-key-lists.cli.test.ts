import { describe, expect, test } from 'vitest';
import { openNightsOf } from '../../support/ci/nights.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { changing, expiringKey, sshKey } from '../../support/scenes/project-defaults.ts';
import { machine, openShop, setMetadata } from '../../support/scenes/watching.ts';

const [OPS, CI, ANN, SAM] = [sshKey('ops'), sshKey('ci'), sshKey('ann'), sshKey('sam')];
const OURS = [OPS.line, '# the pipeline', CI.line];
const item = (lines: readonly string[]) => ({ key: 'ssh-keys', value: `${lines.join('\n')}\n` });

describe.each([
  {
    holder: 'a machine',
    step: (lines: readonly string[]) => machine({ metadata: { items: [item(lines)] } }),
    set: (cloud: Cloud, lines: readonly string[]) => setMetadata(cloud, { 'ssh-keys': lines.join('\n') }),
  },
  {
    holder: 'a project',
    step: (lines: readonly string[]) =>
      google('keys', 'compute.projects.metadata.ensure', { project: 'acme-shop', ...item(lines) }),
    set: (cloud: Cloud, lines: readonly string[]) => changing(cloud).metadata({ 'ssh-keys': lines.join('\n') }),
  },
])('the declared SSH keys of $holder', ({ step, set }) => {
  const standing = rewinding(() => openShop([step(OURS)]));
  const planned = async (cloud: Cloud) => (await cloud.json('plan playbook.yaml')).steps[0];

  test('have not changed with their order, a comment or a short login', async () => {
    const cloud = await standing();
    await set(cloud, [expiringKey(5), ...OURS.toReversed().map((line) => line.replace('laptop', 'desk'))]);
    expect(await cloud.drift()).toMatchObject({ code: 0, stdout: expect.stringContaining('1 detail left out') });
    expect(await planned(cloud)).toMatchObject({ change: 'none' });
  });

  test.each([
    ['an added key', [...OURS, ANN.line], true],
    ['a key with a distant expiry', [...OURS, expiringKey(25 * 60)], true],
    ['a known key for another user', [...OURS, OPS.line.replace('ops:', 'root:')], true],
    ['an added key beside other text', [...OURS, 'Canary 1', ANN.line], true],
    ['a removed key', OURS.slice(1), false],
    ['a line that is no key', [...OURS, 'Canary 1'], false],
  ])('have drifted with %s', async (_, lines, isDangerous) => {
    const cloud = await standing();
    await set(cloud, lines);
    const { code, stdout } = await cloud.drift();
    expect([code, stdout.includes('public access')]).toEqual([2, isDangerous]);
    const undo = await planned(cloud);
    expect(undo.dangers.includes('public-access')).toBe(!lines.includes(OPS.line));
    expect(stdout + JSON.stringify(undo)).not.toMatch(/Canary|ann@|eve@/);
    await cloud.applied();
    expect(await cloud.drift()).toMatchObject({ code: 0 });
  });

  test.each(['adopt playbook.yaml', 'adopt playbook.yaml --write'])('stay watched after %s', async (line) => {
    const cloud = await standing();
    await set(cloud, [...OURS, ANN.line]);
    await cloud.confirm(line);
    expect(cloud.readText('playbook.yaml')).not.toContain('SHA256');
    await set(cloud, [ANN.line, expiringKey(5), ...OURS]);
    expect(await cloud.drift()).toMatchObject({ code: 0 });
    expect(await planned(cloud)).toMatchObject({ change: 'update' });
    await set(cloud, [...OURS, SAM.line]);
    expect(await cloud.drift()).toMatchObject({ code: 2, stdout: expect.stringContaining(SAM.fingerprint) });
  });

  test('are not accepted with a line that is no key', async () => {
    const cloud = await standing();
    await set(cloud, [...OURS, 'Canary 1']);
    await cloud.confirm('adopt playbook.yaml --write');
    expect(cloud.readText('.infra/eventlog.jsonl') + cloud.readText('playbook.yaml')).not.toMatch(/redacted|Canary/);
    expect(await cloud.drift()).toMatchObject({ code: 2, stdout: expect.stringContaining('To keep') });
  });

  test('gain and lose a short key that the playbook names', async () => {
    const cloud = await standing();
    const short = expiringKey(60);
    await set(cloud, OURS.toReversed());
    cloud.declare([step([...OURS, short])]);
    expect(await planned(cloud)).toMatchObject({ change: 'update', dangers: ['public-access'] });
    await cloud.applied();
    await set(cloud, [short, ...OURS]);
    cloud.declare([step(OURS)]);
    expect(await planned(cloud)).toMatchObject({ change: 'update', dangers: [] });
  });

  test('are news with each further key, under --known and at night', async () => {
    const cloud = await standing();
    const { night } = await openNightsOf('github', cloud);
    const newsWith = async (...added: string[]) => {
      await set(cloud, [...OURS, ...added]);
      return [(await cloud.drift('--known', 'known.json', '--out', 'known.json')).code, (await night()).told.length];
    };
    await cloud.drift('--out', 'known.json');
    expect(await newsWith(ANN.line)).toEqual([2, 1]);
    expect(await newsWith(expiringKey(5), ANN.line)).toEqual([0, 0]);
    expect(await newsWith(ANN.line, SAM.line)).toEqual([2, 1]);
  });
});

test('an accepted key that the playbook takes over is no edit for replace_on', async () => {
  const declared = (lines: readonly string[]) => {
    const step = machine({ metadata: { items: [item(lines)] } });
    return { ...step, tool: { ...Object(step['tool']), replace_on: ['metadata.items[ssh-keys]'], protect: false } };
  };
  const cloud = await openShop([declared(OURS)]);
  const changeWith = async (lines: readonly string[]) => {
    cloud.declare([declared(lines)]);
    return (await cloud.json('plan playbook.yaml')).steps[0].change;
  };
  await setMetadata(cloud, { 'ssh-keys': [...OURS, ANN.line].join('\n') });
  await cloud.confirm('adopt playbook.yaml');
  await setMetadata(cloud, { 'ssh-keys': [...OURS, ANN.line, SAM.line].join('\n') });
  expect(await changeWith(['# Ann', ANN.line, ...OURS])).toBe('update');
  expect(await changeWith([OPS.line, ANN.line])).toBe('replace');
});
