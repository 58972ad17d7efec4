import { expect, test } from 'vitest';
import { newSignal } from '../../support/in-memory/signal.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { NET, openConverged, SUB } from '../../support/scenes/yandex.ts';
import { runnerInside } from '../../support/yc-inside.ts';

test('a subnet is read before its network has answered, and no command runs twice', async () => {
  const cloud = await openConverged([NET, SUB]);
  const subnetAsked = newSignal();
  const commands: string[] = [];
  const { code } = await infraInside(['plan', 'playbook.yaml', '--detailed-exitcode'], {
    cwd: cloud.folder,
    env: cloud.env(),
    runnerOf: (program) => ({
      run: async (command, ...more) => {
        const line = command.join(' ');
        commands.push(line);
        if (line.includes('vpc subnet')) subnetAsked.fire();
        if (line.includes('vpc network')) await subnetAsked.reached;
        return runnerInside(program).run(command, ...more);
      },
    }),
  });
  expect(code).toBe(0);
  expect(commands).toContainEqual(expect.stringContaining('vpc network'));
  expect(commands).toEqual([...new Set(commands)]);
});
