import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInfra } from '../program/cli-host.ts';
import { temporaryFolder } from '../temporary-folder.ts';

export const HEAD = 'apiVersion: infra/v1\nmetadata: { name: shop }\n';
export const step = (input: string, action = 'google.pubsub.topics.ensure') =>
  `workflow:\n  - step: one\n    action: ${action}\n    input:${input}\n`;

export function plan(files: Record<string, string>, ...flags: string[]) {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, 'data'));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(cwd, path), text);
  return runInfra(['plan', 'p.yaml', '--offline', ...flags], { cwd });
}
