import { expect } from 'vitest';
import type { PlanDocument } from '../../../../support/cloud/contract.ts';
import { complaintsOf, nameWarningsOf } from '../../../../support/cloud/emulated-life.ts';
import { type Cloud, expectExit } from '../../../../support/cloud/google.ts';
import { yamlText } from '../../../../support/cloud/playbooks.ts';

export const STRICT = { strictResources: true, strictWorkloads: true };

type Site = Pick<Cloud, 'run' | 'plan'>;

export function writePlaybook(cloud: Cloud, parts: { readonly defaults?: object; readonly workflow: object }): void {
  const defaults = { stack: 'shop', ...parts.defaults, ...cloud.defaults, poll: { interval_ms: 1 } };
  cloud.writeText(
    'playbook.yaml',
    yamlText({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, ...parts, defaults }),
  );
}

/** Applies the stored plan, and expects the next one to be clean. Gives the changes by address. */
export async function change(site: Site) {
  const planned = await site.plan('--prune');
  expectExit(planned, 0);
  expect(nameWarningsOf(planned.plan)).toEqual([]);
  expect(complaintsOf(planned.plan).filter((one) => one.startsWith('DOUBTFUL_VALUE'))).toEqual([]);
  expectExit(await site.run(['apply', '-q', '--confirm', planned.plan.digest ?? '']), 0);
  expectExit(await site.run(['plan', 'playbook.yaml', '--prune', '--detailed-exitcode']), 0);
  const changing = planned.plan.steps.filter(({ change }) => ['create', 'update', 'delete'].includes(change));
  return Object.fromEntries(changing.map(({ address, change }) => [address, change]));
}

export async function planDestroy(site: Site): Promise<Pick<PlanDocument, 'steps' | 'digest' | 'summary'>> {
  return JSON.parse((await site.run(['destroy', 'playbook.yaml', '--format', 'json'])).stdout);
}

export async function destroy(site: Site): Promise<void> {
  const { digest, summary } = await planDestroy(site);
  expect(summary).toMatchObject({ held: 0, blocked: 0 });
  expectExit(await site.run(['destroy', 'playbook.yaml', '-q', '--confirm', digest ?? '']), 0);
}

/** The live resource whose name ends so. */
export function live(cloud: Cloud, ending: string) {
  return Object.entries(cloud.state.resources).find(([name]) => name.endsWith(ending))?.[1];
}
