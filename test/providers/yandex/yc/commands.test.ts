import { describe, expect, it } from 'vitest';
import { cloudOf, run } from '../support/cloud.ts';
import { network } from '../support/steps.ts';

describe('the gateway', () => {
  it('runs every command with its stdin closed, in a reduced environment', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network()]);
    const commands = cloud.fake.commands();
    expect(commands.length).toBeGreaterThan(1);
    for (const { argv, env, stdin } of commands) {
      expect(argv.slice(-9).join(' ')).toBe(
        '--profile default --folder-id b1gexamplefolder0001 --format json --no-browser --retry 0',
      );
      expect(env).not.toContain('SECRET_TOKEN');
      expect(stdin).toBe('null');
    }
  });
});
