import { type Cloud, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google, type Step } from '../../../../support/cloud/playbooks.ts';

export type Input = Record<string, unknown>;

/** A playbook of one step, which is named `it`. */
export const ensure = (kind: string, input: Input, tool: Input = {}) => [google('it', `${kind}.ensure`, input, tool)];
export const ensureNamed = (kind: string, name: string, fields: object, tool = {}) => [
  google('it', `${kind}.ensure`, { name, ...fields }, tool),
];

/** A project on an emulator that refuses what Google refuses. */
export const openStrict = () =>
  openCloudInside({
    operationPolls: 1,
    knobs: { strictWorkloads: true },
    seed: {
      organizations: [{ id: '123456789012', displayName: 'acme.example' }],
      projects: [{ projectId: 'acme-logs', parent: ORG }],
    },
  });

/** Confirms a destroy, or returns its plan's result if that is not clean. */
export async function tryDestroy(cloud: Cloud) {
  const planned = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  const { digest } = JSON.parse(planned.stdout);
  return planned.code === 0 ? cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]) : planned;
}

/** The names of the plan's dangers, and then the printed plan on one line. */
export async function dangersOf(cloud: Cloud, steps: readonly Step[]) {
  cloud.write({ steps, defaults: { stack: 'prod' } });
  const { plan } = await cloud.plan('--out', 'markdown=plan.md');
  return `[${stepAt(plan, 'it').dangers}] ${cloud.readText('plan.md').replaceAll('&#64;', '@').replace(/\s+/g, ' ')}`;
}
