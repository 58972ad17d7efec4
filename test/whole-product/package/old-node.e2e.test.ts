import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';

test('Node 20 is told which version infra needs', () => {
  const script = "Object.defineProperty(process.versions, 'node', { value: '20.20.0' }); require('./bin/infra.js')";
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], { cwd: ROOT, encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 3, stderr: 'infra needs Node 26 or later; this is Node 20.20.0.\n' });
});
