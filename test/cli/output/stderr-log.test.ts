import { expect, test } from 'vitest';
import { openStderrLog } from '../../../src/cli/output/stderr-log.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import type { EngineEvent } from '../../../src/core/documents/events.ts';
import { type Flags, flagsFrom } from '../../../src/library/flags.ts';
import { fakeHost } from '../../support/program/cli-host.ts';

const STARTED: EngineEvent = Object({ type: 'step_start', address: 'topic', desired: 'canary' });

async function logged(flags: Partial<Flags>): Promise<string> {
  const host = fakeHost();
  const log = await openStderrLog(
    host,
    flagsFrom((name) => flags[name]),
  );
  log.progress(STARTED, 'topic: creating');
  log.note('A note\u001b.');
  log.diagnostics([diagnostic('OTHER_STACK', 'A warning.'), diagnostic('GUARD', 'An error.')]);
  expect(host.written.stdout).toBe('');
  return host.written.stderr;
}

test('people get progress, escaped notes and diagnostics', async () => {
  const text = await logged({});
  expect(text).toMatch(/^topic: creating\nA note.*A warning\./s);
  expect(text).toContain('An error.');
  expect(text).not.toContain('\u001b');
});

test('machines get a line of JSON each, with its level and only selected fields', async () => {
  const text = await logged({ logFormat: 'json' });
  expect(JSON.parse(`[${text.trim().split('\n')}]`)).toMatchObject([
    { level: 30, type: 'step_start', address: 'topic', msg: 'topic: creating' },
    { level: 30 },
    { level: 40, type: 'diagnostic', code: 'OTHER_STACK' },
    { level: 50, type: 'diagnostic', code: 'GUARD', detail: 'An error.' },
  ]);
  expect(text).not.toContain('canary');
});

test.each([{}, { logFormat: 'json' }] as const)('--quiet leaves only the diagnostics: %j', async (flags) => {
  const text = await logged({ ...flags, quiet: true });
  expect(['creating', 'A note', 'A warning', 'An error'].filter((part) => text.includes(part))).toEqual([
    'A warning',
    'An error',
  ]);
});
