import { planSteps } from '../../../support/cloud/outcomes.ts';
import type { Step } from '../../../support/cloud/playbooks.ts';
import { openProject } from '../../../support/cloud/resources.ts';

export async function dependenciesIn(steps: readonly Step[]) {
  const plan = await planSteps(await openProject(), steps);
  return Object.fromEntries(plan.steps.map((step) => [step.address, step.depends_on]));
}
