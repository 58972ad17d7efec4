import { expect, test } from 'vitest';
import { CommandResult } from '../../../../src/providers/command-runner.ts';
import { readTrees } from '../../../../src/providers/yandex/yc/command-versions.ts';
import type { Yc } from '../../../../src/providers/yandex/yc/reads.ts';

test("a service's default tree has moved only if its help says so", async () => {
  const helps: Readonly<Record<string, object>> = {
    compute: { stderr: 'Command tree v1 is the default.' },
    vpc: { stdout: 'Command tree v0 is the default.' },
    dns: { exitCode: 1 },
  };
  const run = async ([service = '']: readonly string[]) =>
    new CommandResult({ end: 'exited', exitCode: 0, stdout: '', stderr: '', elapsedMs: 0, ...helps[service] });
  expect(await readTrees({ runner: { run }, profile: 'p', settings: {} } as unknown as Yc)).toEqual({
    expected: expect.arrayContaining(['iam', 'vpc']),
    moved: ['compute'],
    unread: ['dns'],
  });
});
