import { chmodSync, copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { FakeYcFaultAction } from '../../../../src/emulator/yc/options.ts';
import { codesOf, expectExit, type Planned, stepAt } from '../../../support/cloud/google.ts';
import { everythingIn, openYcCloud, openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { startChildLimitWhen } from '../../../support/time-limits.ts';

const SECRET = 'AQVNs3cr3tOfTheVendorxxxxxxxxxxxxxxxxxx';

describe('a secret that the vendor prints', () => {
  it('appears in no output or file', async () => {
    const cloud = await openYcCloud();
    const environment = { YC_IAM_TOKEN: SECRET, YC_TOKEN: SECRET };
    const { plan } = await cloud.inside.plan();
    const stderr = `ERROR: token ${SECRET} is strange\n`;
    cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'exit', stdout: SECRET, stderr } });
    const said: string[] = [];
    for (const argv of [['apply', 'playbook.yaml', '--confirm', plan.digest ?? ''], ['recover']]) {
      const ended = await cloud.run([...argv, '-v', '--format', 'ndjson'], environment);
      said.push(ended.stdout + ended.stderr);
    }
    expect(cloud.writes).toContain('vpc network create');
    expect(said.join('\n')).not.toContain(SECRET);
    expect(everythingIn(cloud.folder)).not.toContain(SECRET);
    for (const { env } of cloud.fake.commands())
      expect(env.filter((name) => name.startsWith('YC_') && name !== 'YC_CLI_INITIALIZATION_SILENCE')).toEqual([]);
  });
});

describe('debug switches in the environment', () => {
  it.each(['execa', 'execa,undici,fetch'])('NODE_DEBUG=%s prints nothing of the vendor', async (sections) => {
    const cloud = await openYcCloud();
    cloud.fake.addFaults({
      match: 'vpc network list',
      action: { kind: 'exit', stdout: `{"token":"${SECRET}"}`, stderr: `ERROR: ${SECRET}\n` },
    });
    const { stdout, stderr, code } = await cloud.run(['plan', 'playbook.yaml', '--target', 'network', '-v'], {
      NODE_DEBUG: sections,
      DEBUG: '*',
      GOOGLE_SDK_NODE_LOGGING: '*',
    });
    expect(code).toBe(6);
    expect(cloud.commands).toContain('vpc network list');
    expect(stdout + stderr).not.toContain(SECRET);
    expect(stderr).not.toContain('network list --limit');
  });
});

describe('a yc that', () => {
  // Only the hang may reach its deadline: on a busy machine the flood takes seconds.
  it.each<[string, FakeYcFaultAction, number, string]>([
    ['hangs and ignores SIGTERM', { kind: 'hang', ignoreSigterm: true, grandchild: true }, 0.75, 'TIMEOUT'],
    ['floods 200 MB', { kind: 'flood', bytes: 200_000_000 }, 60, 'INVALID_RESPONSE'],
  ])('%s: bounded, one clear error', async (_what, action, seconds, code) => {
    const cloud = await openYcCloud();
    cloud.gateway((text) => text.replace('command_timeout: 60', `command_timeout: ${seconds}`));
    cloud.fake.addFaults({ match: 'vpc network list', action });
    const env = startChildLimitWhen(seconds * 1000, () => cloud.commands.includes('vpc network list'));
    const argv = ['plan', 'playbook.yaml', '--target', 'network', '--format', 'json'];
    const started = Date.now();
    const { code: exit, stdout } = await cloud.run(argv, env);
    expect(Date.now() - started).toBeLessThan(20_000);
    const plan: Planned['plan'] = JSON.parse(stdout);
    expect(exit).toBe(6);
    expect(codesOf(stepAt(plan, 'network').diagnostics)).toEqual([code]);
    expect(cloud.commands.filter((words) => words === 'vpc network list')).toHaveLength(1);
  });
});

describe('the executable', () => {
  it('is refused inside the current folder, even where PATH leads to it first', async () => {
    const cloud = await openYcCloudInside();
    mkdirSync(join(cloud.folder, 'node_modules/.bin'), { recursive: true });
    const planted = join(cloud.folder, 'node_modules/.bin/yc');
    copyFileSync(cloud.executable, planted);
    chmodSync(planted, 0o700);
    for (const env of [
      { INFRA_YC: planted },
      { INFRA_YC: '', PATH: `${join(cloud.folder, 'node_modules/.bin')}:/usr/bin` },
    ]) {
      const { code, stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], env);
      expect(code).toBe(5);
      expect(stdout).toContain('UNSAFE_PATH');
    }
    expect(cloud.commands).toEqual([]);
    expectExit(
      await cloud.run(['plan', 'playbook.yaml', '--target', 'network', '--yc', cloud.executable], {
        INFRA_YC: planted,
      }),
      0,
    );
    const apply = await cloud.fail(['apply', 'playbook.yaml', '--confirm', '0'.repeat(64), '--yc', planted]);
    expect(apply.code).toBe(5);
    const missing = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], { INFRA_YC: '', PATH: '/nowhere' });
    expect(missing.stdout).toContain('UNAVAILABLE');
    expect(JSON.parse(missing.stdout).digest).toBeNull();
  });
});
