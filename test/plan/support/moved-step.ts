import { expect } from 'vitest';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { topicNamed } from '../../support/scenes/needs.ts';

export const JOBS = topicNamed('jobs', 'jobs');
export const REST = topicNamed('rest', 'rest');
export const DECLARED = 'declared by stack "new" (step jobs)';

export function list({ cloud }: Stacks, entry = 'new: { playbooks: [new.yaml] }', top = ''): void {
  cloud.writeText('infra.yaml', `${top}\nstacks:\n  old: { playbooks: [old.yaml] }\n  ${entry}\n`);
}

/** The stack `old` has applied the steps, and only `new` has them now. */
export async function afterMoving(steps: readonly object[] = [JOBS]): Promise<Stacks> {
  const stacks = await openStacks();
  list(stacks);
  stacks.writeWorkflow([REST, ...steps], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.writeWorkflow([REST], {}, 'old.yaml');
  stacks.writeWorkflow(steps, {}, 'new.yaml');
  return stacks;
}

export interface Report {
  readonly steps?: readonly (Report & { readonly held: string | null })[];
  readonly diagnostics: readonly { readonly code: string; readonly hint: string | null }[];
}

/** `held` has the reason for each resource that is held, or offered to the other stack. */
export async function prune(stacks: Stacks, flags = '--stack old') {
  const plan = await stacks.cloud.json(`plan --prune ${flags}`);
  expect(plan.digest, JSON.stringify(plan)).toEqual(expect.any(String));
  const { steps = [], diagnostics }: Report = plan;
  const offered = (step: Report) => /it is (.*), whose next plan/.exec(JSON.stringify(step.diagnostics))?.[1];
  const held = steps.flatMap((step) => step.held ?? offered(step)?.replaceAll('\\', '') ?? []);
  return { deletes: plan.summary.delete, held, warnings: diagnostics.map(({ code }) => code) };
}

export const HELD = { deletes: 0, held: [DECLARED], warnings: [] };
export const PRUNED = { deletes: 1, held: [], warnings: [] };

export async function expectSettled(stacks: Stacks): Promise<void> {
  for (const stack of ['old', 'new']) {
    expect(await prune(stacks, `--stack ${stack}`)).toEqual({ deletes: 0, held: [], warnings: [] });
    expect((await stacks.runFlat(`plan --stack ${stack} --prune --detailed-exitcode`)).code).toBe(0);
  }
}
