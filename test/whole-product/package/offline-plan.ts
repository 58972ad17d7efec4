import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plan } from '@stateless-infra/infra';
import { infra } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

export const HEAD = `apiVersion: infra/v1
metadata: { name: cases }
defaults: { stack: cases, reconcile: enforce, auth: { type: gcp_adc } }
`;

const CONFIG = { '.config/infra/config.yaml': 'expose_env: [PASSWORD]\npublic_env: [CI]' };
const env = { CI: 'yes', PASSWORD: 'canary-7f3a9c' };

/** Runs the built program in a new folder with these files. */
export function runWith(files: Readonly<Record<string, string>>, ...argv: readonly string[]) {
  const cwd = temporaryFolder();
  for (const [name, text] of Object.entries({ ...CONFIG, ...files })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text, { mode: 0o600 });
  }
  return infra(argv, { cwd, env });
}

/** The plan of `cases.yaml`. After an error it has only diagnostics. */
export async function offlinePlan(files: Readonly<Record<string, string>>, ...flags: readonly string[]): Promise<Plan> {
  return JSON.parse((await runWith(files, 'plan', 'cases.yaml', '--offline', '--format', 'json', ...flags)).stdout);
}
