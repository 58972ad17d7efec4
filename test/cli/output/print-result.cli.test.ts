import { expect, it } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';

it.each(['explain USAGE', 'emulator reset'])('%s --format ndjson prints one event on one line', async (line) => {
  const { stdout } = await infraInside(`${line} --format ndjson`.split(' '));
  expect(stdout.trimEnd().split('\n')).toHaveLength(1);
  expect(JSON.parse(stdout)).toMatchObject({ type: 'summary', '@level': 'info', format_version: '1.0' });
});
