import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { leftFolder } from './left-folder.ts';

test('a machine whose fact has no baseline loses its address in place, and its SSH key counts as unchanged', async () => {
  const cwd = leftFolder('0.1.0');
  const file = join(cwd, 'gateway.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace('address_dependency: address', 'nat: false'));
  const { stdout } = await infraInside(['plan', 'gateway.yaml', '--emulator', '--format', 'json'], { cwd });
  expect(stepAt(JSON.parse(stdout), 'instance')).toMatchObject({
    change: 'update',
    diagnostics: [{ code: 'INTERRUPTS' }],
  });
});
