import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { declareWorkflow, openConverged } from '../../../support/scenes/yandex.ts';
import { KEYS, machine, machineOf } from '../support/basic-kinds.ts';

describe('user data', () => {
  async function created(text: string, input: object = {}) {
    const cloud = await openYcCloudInside();
    cloud.writeText('init', text);
    declareWorkflow(cloud, machine({ user_data_file: 'init', user_data_sha256: sha256Hex(text), ...input }));
    const { plan, stdout } = await cloud.plan();
    expectExit(await cloud.apply(plan.digest), 0);
    return { stdout, sent: machineOf(cloud)?.metadata['user-data'] ?? '' };
  }
  const withKeys = { ssh_public_key: null, ssh_public_keys: KEYS };

  it.each(['packages: [git]\n', '\uFEFF#cloud-config\r\npackages: [git]\r\n'])(
    '%j arrives with its header',
    async (text) => {
      expect((await created(text)).sent).toBe('#cloud-config\npackages: [git]\n');
    },
  );

  it('warns where ssh_public_key or ssh_username would not work', async () => {
    const { stdout } = await created('users: [{ name: ops }]', { ssh_username: 'ann' });
    expect(stdout).toContain('nobody can log in');
    expect(stdout).toContain('ssh_username does not create ann');
    expect((await created('users: [default, { name: ops }]')).stdout).not.toContain('SSH_LOGIN');
  });

  it('gains the user of ssh_public_keys, and keeps its own values as written', async () => {
    const own =
      'ssh_pwauth: no\npackages:\nwrite_files:\n  - permissions: 0644\n    content: |\n      a: b\nusers:\n  - name: ops\n';
    const { sent } = await created(own, { ...withKeys, ssh_username: 'ann' });
    expect(sent).toContain(own);
    expect(parse(sent).users).toMatchObject([{ name: 'ops' }, { name: 'ann', ssh_authorized_keys: KEYS }]);
  });

  it("merges its ssh_authorized_keys with the step's, which no other user gains", async () => {
    const own = ['ssh-rsa AAAA', KEYS[0]];
    const text = `ssh_authorized_keys: &keys ${JSON.stringify(own)}\nusers: [{ name: ops, ssh_authorized_keys: *keys }]`;
    expect(parse((await created(text, withKeys)).sent)).toEqual({
      ssh_authorized_keys: [...own, KEYS[1]],
      users: [{ name: 'ops', ssh_authorized_keys: own }, 'default'],
    });
  });

  it('is written for ssh_public_keys alone', async () => {
    const cloud = await openConverged(machine(withKeys));
    expect(parse(machineOf(cloud)?.metadata['user-data'] ?? '')).toEqual({
      users: ['default'],
      ssh_authorized_keys: KEYS,
    });
  });
});
