import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { infraInside } from '../program/cli-host.ts';

export function tree(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
    .sort();
}

export async function planned(cwd: string, ...flags: readonly string[]): Promise<string> {
  const { code, stdout } = await infraInside(['plan', 'p.yaml', '--emulator', '--format', 'json', ...flags], { cwd });
  expect(code).toBe(0);
  return JSON.parse(stdout).digest;
}
