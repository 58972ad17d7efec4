import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { flat } from '../../../support/cloud/responses.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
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

describe("a secret among a machine's commands, files or users", () => {
  const SECRET = 'x7Kq92mfLp';
  const KEY = `-----BEGIN PRIVATE KEY-----\n${SECRET}\n-----END PRIVATE KEY-----\n`;
  const COMMAND = `runcmd: [docker login --password ${SECRET}]\n`;

  function withFile(cloud: YcCloud, text: string, input: object = {}): void {
    cloud.writeText('init', text);
    declareWorkflow(cloud, machine({ user_data_file: 'init', user_data_sha256: sha256Hex(text), ...input }));
  }

  it.each([
    ['a command', COMMAND],
    ['a list of arguments', `runcmd: [[docker, login, --password, ${SECRET}]]`],
    ['a file', `write_files:\n  - path: /etc/app.env\n    content: |\n      A=1\n      DB_PASSWORD=${SECRET}\n`],
    ['a file in base64', `write_files: [{ path: /etc/tls.key, encoding: b64, content: ${btoa(KEY)} }]`],
    ['a user', `users: [default, { name: ops, plain_text_passwd: ${SECRET} }]`],
  ])('stops a new machine: %s', async (_, text) => {
    const cloud = await openYcCloudInside();
    withFile(cloud, text);
    const { code, stdout } = await cloud.run(['plan', 'playbook.yaml']);
    expect(flat(stdout)).toMatch(/private key under the key in line 1.*Keep it in Lockbox/);
    expect([code, stdout.includes(SECRET)]).toEqual([3, false]);
  });

  it('is not found where the machine reads it from Lockbox, nor in ordinary settings', async () => {
    const cloud = await openYcCloudInside();
    const text = `users: [default, { name: ops, lock_passwd: false, passwd: "$$6$$rounds=4096$$a1B2$$c3D4e5F6" }]
write_files:
  - path: /etc/ssh/sshd_config.d/10.conf
    content: |
      PasswordAuthentication no
  - path: /etc/app.conf
    content: |
      password_encryption = scram-sha-256
      ssl_certificate_key /etc/ssl/private/app.key;
      password_file: /run/secrets/db
      SECRET_ID=\${SECRET_ID}
runcmd:
  - TOKEN=$$(yc iam create-token)
  - 'curl -H "Authorization: Bearer $$TOKEN" https://payload.lockbox.api.cloud.yandex.net/lockbox/v1/secrets/\${SECRET_ID}/payload'
  - DB_PASSWORD=$$(yc lockbox payload get --id \${SECRET_ID} --key password)
  - echo $$TOKEN | docker login --username iam --password-stdin cr.yandex
`;
    withFile(cloud, text, { file_variables: { SECRET_ID: 'e6q0a1b2c3d4e5f6g7h8' } });
    await cloud.applied();
    expect(machineOf(cloud)?.metadata['user-data']).toContain('--id e6q0a1b2c3d4e5f6g7h8');
  });

  it('is no error of a machine that exists, but stops its replacement', async () => {
    const cloud = await openYcCloudInside();
    withFile(cloud, 'runcmd: [date]\n');
    await cloud.applied();
    withFile(cloud, COMMAND);
    expect((await cloud.plan()).stdout).not.toContain('Lockbox');
    const { plan } = await cloud.plan('--replace', 'vm');
    expect(plan.steps.at(-1)).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'INVALID_VALUE' }] });
  });
});
