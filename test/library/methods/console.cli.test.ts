import { describe, expect, test } from 'vitest';
import { runInfra } from '../../support/program/cli-host.ts';
import { evaluate, openPlaybook } from '../../support/scenes/language.ts';

describe('the console', () => {
  test('answers each line of stdin, also after an error', async () => {
    const { folder: cwd } = await openPlaybook({ workload: { a: [1] } });
    const input = "workload.a\r\n\nlipsum(3)\n[1] + 'a'\ndict([1])\n{{ workload.a | length }}";
    const ended = await runInfra(['console', 'playbook.yaml'], { cwd, input });
    expect(ended).toMatchObject({ code: 3, stdout: '[1]\n1\n' });
    expect(ended.stderr).toMatch(/Calls are not accepted.*a list and a string.*dict needs pairs/s);
  });

  test("hides a step's token", async () => {
    const defaults = { auth: { type: 'bearer', token: '{{ workload.t }}' } };
    const cloud = await openPlaybook({ workload: { t: 'a-long-token' }, defaults });
    expect(JSON.stringify(await evaluate(cloud, 'workload'))).not.toContain('a-long-token');
  });
});
