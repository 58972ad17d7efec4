// Runs one way of deleting on a Google cloud that has playbook.yaml applied.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Cloud, expectExit } from '../cloud/google.ts';
import type { Step } from '../cloud/playbooks.ts';

export const WAYS = ['destroy', 'destroy --prune', 'prune', 'clean-up'] as const;

export function declareOrNothing(cloud: Cloud, steps: readonly Step[], defaults = {}): void {
  cloud.write({
    steps: [...steps, { step: 'end' }],
    defaults: { stack: 'prod', poll: { interval_ms: 1 }, ...defaults },
  });
}

/** Plans and confirms. `said` is the plan as JSON, and `sent` has the last word of each write's path. */
export async function confirmRemoval(cloud: Cloud, verb: 'apply' | 'destroy', ...argv: readonly string[]) {
  const planned = await cloud.run([verb === 'apply' ? 'plan' : verb, ...argv, '--format', 'json']);
  expectExit(planned, 0);
  cloud.resetRequests();
  await cloud.run([verb, ...argv, '--confirm', JSON.parse(planned.stdout).digest]);
  return { said: planned.stdout, sent: cloud.writes.map((write) => write.replace(/.*\//, '')) };
}

/** Every way but `destroy` first leaves only the `staying` steps in the playbook. */
export async function remove(cloud: Cloud, way: (typeof WAYS)[number], staying: readonly Step[] = []) {
  if (way === 'destroy') return await confirmRemoval(cloud, 'destroy', 'playbook.yaml');
  declareOrNothing(cloud, staying);
  if (way !== 'clean-up')
    return await confirmRemoval(cloud, way === 'prune' ? 'apply' : 'destroy', 'playbook.yaml', '--prune');
  const orphans = ['orphans', 'playbook.yaml', '--stack', 'prod', '--plan-destroy', 'clean.yaml', '--format', 'json'];
  const { stdout: said } = await cloud.run(orphans);
  const isWritten = existsSync(join(cloud.folder, 'clean.yaml'));
  return { said, sent: isWritten ? (await confirmRemoval(cloud, 'apply', 'clean.yaml')).sent : [] };
}

export async function applyOnly(cloud: Cloud, step: Step, defaults = {}) {
  declareOrNothing(cloud, [step], defaults);
  return await confirmRemoval(cloud, 'apply', 'playbook.yaml');
}
