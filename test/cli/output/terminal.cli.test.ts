import { copyFileSync } from 'node:fs';
import xterm from '@xterm/headless';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { listenForInterrupts } from '../../../src/cli/host/signals.ts';
import { openProgress } from '../../../src/cli/output/progress.ts';
import { runCli, VERBS } from '../../../src/cli/program.ts';
import { Activity } from '../../../src/views/human/activity.ts';
import { displayWidth, wrap } from '../../../src/views/text.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { fakeHost, runInfra } from '../../support/program/cli-host.ts';
import { environment } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { heldClock } from '../../support/time-limits.ts';
import { planStep } from '../../views/support/plans.ts';

/** A host whose stdout and stderr are one real terminal emulator. */
function terminal(cwd: string, env: NodeJS.ProcessEnv, cols = 80, rows = 24) {
  const screen = new xterm.Terminal({ cols, rows, convertEol: true, allowProposedApi: true });
  const stream = { isTTY: true, columns: cols, rows, write: (text: string) => screen.write(text) };
  const host = { ...fakeHost({ cwd, home: cwd, env, tty: true, answers: ['yes'] }), stdout: stream, stderr: stream };
  const text = async () => {
    await new Promise<void>((resolve) => screen.write('', resolve));
    const { active } = screen.buffer;
    const lines = Array.from({ length: active.length }, (_, row) => active.getLine(row)?.translateToString(true));
    return lines.join('\n').trimEnd();
  };
  return { host, text };
}

/** An apply of three quick topics and `slow` ones, which Google answers only after `release`. */
async function slowApply(slow: number, rows = 24, ...flags: string[]) {
  const clock = heldClock();
  const cloud = await openProject(0, clock);
  const ids = ['one', 'two', 'three', ...Array.from({ length: slow }, (_, index) => `slow${index}`)];
  cloud.write({ steps: ids.map((id) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` })) });
  const { digest } = (await cloud.plan()).plan;
  cloud.emulator.addFault({ method: 'PUT', path: 'topics/slow', action: { kind: 'delay', delayMs: 1 } });
  const { host, text } = terminal(cloud.folder, environment(cloud.folder, cloud.env()), 60, rows);
  const ended = runCli(['apply', '--confirm', digest ?? '', '--parallelism', '20', ...flags], host);
  return { ended, text, release: clock.release };
}

const SOON = { timeout: 30_000, interval: 10 };

describe('progress on a terminal', () => {
  it('shows the running step with its time and the total, and each finished step once', async () => {
    const { ended, text, release } = await slowApply(1);
    await expect.poll(text, SOON).toMatch(/ {4}slow0 {2}creating, \d+ s\n. applying \(3\/4\), \d+ s$/);
    release();
    expect(await ended).toBe(0);
    const screen = await text();
    for (const id of ['one', 'two', 'three', 'slow0'])
      expect(screen.match(new RegExp(`\\+ ${id}\\b`, 'g'))).toHaveLength(1);
    expect(screen).not.toMatch(/creating|applying|planning/);
    expect(screen.match(/^Apply /gm)).toHaveLength(1);
    expect(screen.indexOf('Apply ')).toBeLessThan(screen.search(/\+ \w+ +created/));
    expect(screen).toContain('Result: 4 created.');
  });

  it('gives the parts of a step one row, while they run and once all have ended', async () => {
    const clock = heldClock();
    const cloud = await openProject(0, clock);
    const loop = ['quick', 'slow0', 'slow1'];
    cloud.write({
      steps: [google('topics', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/{{ item }}` }, {}, { loop })],
    });
    const { digest } = (await cloud.plan()).plan;
    cloud.emulator.addFault({ method: 'PUT', path: 'topics/slow', action: { kind: 'delay', delayMs: 1 } });
    const { host, text } = terminal(cloud.folder, environment(cloud.folder, cloud.env()));
    const ended = runCli(['apply', '--confirm', digest ?? ''], host);
    await expect.poll(text, SOON).toMatch(/ {4}topics {2}creating 2 Pub\/Sub topics, \d+ s\n. applying \(1\/3\)/);
    expect(await text()).not.toContain('created');
    clock.release();
    expect(await ended).toBe(0);
    const rows = (await text()).match(/^ {2}\+ .*/gm);
    expect(rows).toEqual([
      expect.stringMatching(/^ {2}\+ topics {2}created {2}3 Pub\/Sub topics.*: quick, slow0, slow1/),
    ]);
  });

  it('keeps its live lines within a low window', async () => {
    const { ended, text, release } = await slowApply(9, 6);
    await expect.poll(text, SOON).toMatch(/… and \d more\n. applying \(3\/12\)/);
    release();
    await ended;
    expect(await text()).not.toMatch(/creating|more/);
  });

  it('lists the finished steps in the report under --quiet', async () => {
    const { ended, text } = await slowApply(0, 24, '--quiet');
    await ended;
    expect((await text()).match(/ {2}created {2}/g)).toHaveLength(3);
  });
});

it.each([
  ['after a question', 0],
  ['with --confirm', 0],
  ['after a failure', 1],
])('an apply %s names its stack, and lists the dangers again %i times', async (way, times) => {
  const cloud = await openProject();
  cloud.declare([
    google('orders', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` }),
    grant('ann', { project_id: 'acme-logs', role: 'roles/browser', member: 'user:ann@acme.example' }),
  ]);
  if (way === 'after a failure')
    cloud.emulator.addFault({
      method: 'PUT',
      path: 'topics/orders',
      action: { kind: 'respond', status: 400, body: {} },
    });
  const flags = way === 'with --confirm' ? ['--confirm', await cloud.digestOf('plan')] : [];
  const { host, text } = terminal(cloud.folder, environment(cloud.folder, cloud.env()), 120);
  await runCli(['apply', 'playbook.yaml', ...flags], host);
  const [, report = ''] = (await text()).split(/^Apply of stack prod .*$/m);
  expect(report).toContain('Result:');
  expect(report.split('Roles gained')).toHaveLength(times + 1);
  expect(host.questions).toEqual(flags.length > 0 ? [] : [expect.stringContaining('This changes stack prod.')]);
});

it('prints a heartbeat with the running steps where there is no terminal, less and less often', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const host = fakeHost();
  const progress = await openProgress({ host, flags: { logFormat: 'pretty' } } as never, 'apply', false);
  for (const address of ['db', 'app']) progress.show({ type: 'step_planned', step: planStep({ address }) });
  progress.show({ type: 'step_start', address: 'db', action: 'a', change: 'create', urn: null });
  vi.advanceTimersByTime(420_000);
  progress.stop();
  vi.advanceTimersByTime(420_000);
  expect(host.written.stderr).not.toContain('\u001b');
  const times = ['10 s', '30 s', '1 min 10 s', '2 min 30 s', '4 min 30 s', '6 min 30 s'];
  expect(host.written.stderr.match(/.*still running.*/g)).toEqual(
    times.map((time) => `applying (0/2), still running after ${time}: db (${time})`),
  );
});

it('does not count the wait at the prompt as time of the apply', () => {
  const activity = new Activity('apply', 0);
  activity.observe({ type: 'step_planned', step: planStep({ address: 'db' }) }, 0);
  activity.observe({ type: 'step_start', address: 'db', action: 'a', change: 'create', urn: null }, 600_000);
  expect(activity.heartbeat(605_000)).toBe('applying (0/1), still running after 5 s: db (5 s)');
});

it('keeps a time together with its unit', () => {
  expect(wrap('created: topic, 852 ms', 19)).toEqual(['created: topic,', '852 ms']);
});

it('starts the answer to Ctrl-C on a line of its own, and fits it to the window', async () => {
  const { host, text } = terminal(temporaryFolder(), {}, 60);
  let interrupt = (_signal: 'SIGINT') => {};
  const onSignal = (listener: typeof interrupt) => {
    interrupt = listener;
    return () => {};
  };
  listenForInterrupts({ ...host, onSignal }, true);
  host.stderr.write('^C');
  interrupt('SIGINT');
  expect(await text()).toBe('^C\nInterrupted: nothing new starts. Interrupt again to give up\n    on the run.');
});

describe.each([60, 80, 140])('in %i columns', (columns) => {
  const env = { COLUMNS: String(columns) };
  /** A name, a digest and a command's argument are never broken, but stand alone. */
  const tooWide = (text: string) =>
    text.split('\n').filter((line) => displayWidth(line) > columns && !/^ *\S+$/.test(line));

  it('every help fits', async () => {
    for (const argv of [[], ...VERBS.map(([name]) => [name])])
      expect(tooWide((await runInfra([...argv, '--help'], { env })).stdout)).toEqual([]);
  });

  it('plans, reports and errors fit, and lose no character', async () => {
    const cwd = temporaryFolder();
    copyFileSync('fixtures/playbooks/small-service/playbook.yaml', `${cwd}/shop.yaml`);
    // In a narrow window, a step's position stands before its resource's name.
    const position = /\(shop\.yaml:\d+:\d+\)/g;
    const bare = (text: string) => text.replace(position, '').replace(/ \\\n|\s/g, '') + text.match(position);
    const commands = [
      ['plan', 'shop.yaml', '--emulator', '-v'],
      ['plan', 'shop.yaml', '--offline', '--target', 'x'.repeat(200)],
      ['apply', 'shop.yaml', '--emulator', '--confirm', 'a'.repeat(64)],
      ['explain', 'google.run.services'],
      ['explain', 'DIGEST_STALE'],
    ];
    for (const argv of commands) {
      const narrow = await runInfra(argv, { cwd, home: cwd, env });
      const [prose = ''] = narrow.stdout.split('Example, to paste');
      expect(tooWide(prose + narrow.stderr)).toEqual([]);
      const whole = await runInfra(argv, { cwd, home: cwd });
      expect(bare(narrow.stdout + narrow.stderr)).toBe(bare(whole.stdout + whole.stderr));
    }
  });
});

it('groups the verbs in the help by what people do', async () => {
  const { stdout } = await runInfra(['--help']);
  expect(stdout).toMatch(/^Make a change:\n {2}plan .*\n {2}apply /m);
  expect(stdout).not.toContain('Commands:');
});
