import { describe, expect, it } from 'vitest';
import { ENSURE, error, firstStep, load, playbook } from '../support.ts';

function tool(keys: string, stepKeys = ''): string {
  return playbook(
    `  - step: p\n${stepKeys}    tool: { kind: provider, ${ENSURE}, ${keys} }\n`,
    '{ yes_: true, text: "No", n: 5, e: "" }',
  );
}

describe('dry_run', () => {
  it.each<[string, boolean]>([
    ['true', true],
    ['false', false],
    ['"TRUE"', true],
    ['"False"', false],
    ['1', true],
    ['0', false],
    ['"1"', true],
    ['yes', true],
    ['NO', false],
    ['', true],
    ['null', true],
    ['""', true],
    ['"  "', true],
    ['"{{ workload.yes_ }}"', true],
    ['"{{ workload.text }}"', false],
    ['"{{ workload.e }}"', true],
    ['"{{ workload.n != 5 }}"', false],
  ])('%s is %s', async (written, expected) => {
    expect((await firstStep(tool(`dry_run: ${written}`))).dryRun).toBe(expected);
  });

  it.each(['perhaps', '2', 'on', 'off', '[true]', '{ a: 1 }', '1.0', '"{{ workload.n }}"'])(
    '%s is an error',
    async (written) => {
      expect(await error(tool(`dry_run: ${written}`))).toContain('INVALID_VALUE: dry_run must be a boolean or one of');
    },
  );

  it('is null where it is not written', async () => {
    expect((await firstStep(tool('stack: a'))).dryRun).toBeNull();
  });
});

describe("the tool's keys", () => {
  it('are read with their types', async () => {
    const step = await firstStep(
      tool(
        'provider: google, runtime: rust-sdk, reconcile: adopt, stack: 12, protect: true, confirm: abc, known_desired: { a: 1 }, poll: { max_attempts: 3 }, timeout: 90',
      ),
    );
    expect(step).toMatchObject({
      provider: 'google',
      action: 'google.cloudresourcemanager.projects.ensure',
      reconcile: 'adopt',
      stack: '12',
      protect: true,
      confirm: 'abc',
      knownDesired: { a: 1 },
      poll: { maxAttempts: 3 },
      timeoutMs: 90_000,
      guard: null,
      auth: null,
      endpoint: null,
    });
  });

  it.each<[string, number]>([
    ['500ms', 500],
    ['30s', 30_000],
    ['"5 m"', 300_000],
    ['1h', 3_600_000],
    ['0.5', 500],
  ])('timeout %s is %d ms', async (written, expected) => {
    expect((await firstStep(tool(`timeout: ${written}`))).timeoutMs).toBe(expected);
    expect((await firstStep(tool('stack: a', `    timeout: ${written}\n`))).timeoutMs).toBe(expected);
  });

  it.each([
    ['timeout: 0', 'timeout must be a duration'],
    ['timeout: 3d', 'timeout must be a duration'],
    ['timeout: 48h', 'timeout must be a duration'],
    ['reconcile: enforced', 'did you mean "enforce"?'],
    ['reconcile: [report]', 'reconcile must be report, enforce or adopt, not a list'],
    ['protect: maybe', 'protect must be true or false'],
    ['protect: ', 'protect must be true or false, not nothing'],
    ['stack: [a]', 'stack must be a string'],
    ['stack: "a\\nb"', 'stack must be a string of one line'],
    ['poll: 3', 'poll'],
    ['poll: { max_attempts: 0 }', 'poll.max_attempts'],
    ['poll: { max_wait_secs: "1" }', 'poll.max_wait_secs'],
    ['poll: { max_attempt: 3 }', 'UNKNOWN_KEY: poll has no key "max_attempt". (did you mean "max_attempts"?)'],
    ['runtime: grpc', 'runtime must be rest or rust-sdk'],
    [
      'reconcil: report',
      'UNKNOWN_KEY: The tool of step "p" (google) has no key "reconcil". (did you mean "reconcile"?)',
    ],
    ['settings: {}', 'UNKNOWN_KEY: The tool of step "p" (google) has no key "settings"'],
    ['input: [a]', 'input of step "p" must be a mapping'],
    ['input: "{{ workload.n }}"', 'input of step "p" must be a mapping'],
    [
      'input: { project_idd: x }',
      'UNKNOWN_KEY: The input of google.cloudresourcemanager.projects.ensure has no key "project_idd". (did you mean "project_id"?)',
    ],
  ])('%s is an error', async (keys, expected) => {
    const found = await error(tool(keys));
    expect(found).toContain(expected);
    expect(found).toMatch(/^6:\d+ /);
  });

  it('of NoETL are accepted with a note', async () => {
    const { playbook: loaded, diagnostics } = await load(
      tool(
        'name: a, retry: 1, args: {}, output: x, spec: { policy: { rules: [] } }, set: {}',
        '    args: {}\n    set: {}\n    vars: {}\n    retry: 2\n',
      ),
    );
    expect(loaded).not.toBeNull();
    expect(diagnostics.map((item) => `${item.code} ${item.severity}`)).toEqual(Array(10).fill('KEY_IGNORED note'));
  });

  it('under exec an unknown input is a note, but a likely typo is an error', async () => {
    const { playbook: loaded, diagnostics } = await load(tool('input: { owner_team: x }'), { executionId: 1 });
    expect(loaded).not.toBeNull();
    expect(diagnostics.map((item) => `${item.code} ${item.severity}`)).toEqual(['KEY_IGNORED note']);
    expect(await error(tool('input: { project_idd: x }'), { executionId: 1 })).toContain('did you mean "project_id"?');
    expect(await error(tool('input: { owner_team: x }'))).toContain('UNKNOWN_KEY');
  });

  it('an input may come from workload as a whole', async () => {
    const text = playbook(
      `  - step: p\n    tool: { kind: provider, ${ENSURE}, input: "{{ workload.input }}" }\n`,
      '{ input: { project_id: a } }',
    );
    expect((await firstStep(text)).input).toEqual({ project_id: 'a' });
    expect(await error(text.replace('project_id: a', 'project_idd: a'))).toContain('UNKNOWN_KEY');
  });
});
