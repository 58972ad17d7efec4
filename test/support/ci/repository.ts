import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { infraInside } from '../program/cli-host.ts';
import type { SpawnOptions } from '../program/cli-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import type { ForgeKind } from './forge.ts';

/** A folder after `infra init --ci`, and the steps that it printed. */
export async function initialised(kind: ForgeKind): Promise<{ cwd: string; printed: string }> {
  const cwd = temporaryFolder();
  const line = `init --ci ${kind} --project acme-shop --parent organizations/42 --repository-id 4711`;
  return { cwd, printed: await succeed(line, { cwd }) };
}

/** Returns stdout. */
export async function succeed(line: string, options: SpawnOptions): Promise<string> {
  const { code, stdout, stderr } = await infraInside(line.split(' '), options);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

export async function planAndApply(words: string, options: SpawnOptions): Promise<void> {
  const { digest } = JSON.parse(await succeed(`plan ${words} --format json`, options));
  await succeed(`apply ${words} --confirm ${digest}`, options);
}

export function edit(cwd: string, file: string, from: string | RegExp, to: string): void {
  const text = readFileSync(join(cwd, file), 'utf8');
  expect(text).toMatch(from);
  writeFileSync(join(cwd, file), text.replace(from, to));
}
