import { expect } from 'vitest';
import { type Cloud, ORG, openCloudInside, stepAt } from './google.ts';
import { google, type Step } from './playbooks.ts';
import { applySteps, PROJECT } from './resources.ts';

type Fields = Record<string, unknown>;

/** A project on an emulator that refuses what Google refuses. */
export function openStrictProject(): Promise<Cloud> {
  const seed = { projects: [{ projectId: 'acme-logs', parent: ORG }] };
  return openCloudInside({ seed, knobs: { strictWorkloads: true } });
}

/** One applied resource in such a project. Each edit lies over its first input. */
export async function openWorkload(kind: string, name: string, first: Fields, others: readonly Step[] = []) {
  const cloud = await openStrictProject();
  const steps = (fields: Fields, tool: Fields) => [
    ...others,
    google('it', `${kind}.ensure`, { name: `${PROJECT}/${name}`, ...first, ...fields }, tool),
  ];
  await applySteps(cloud, steps({}, {}));
  return {
    cloud,
    async plan(fields: Fields, tool: Fields = {}, ...flags: string[]) {
      cloud.write({ steps: steps(fields, tool), defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
      const { plan } = await cloud.plan(...flags);
      return { ...stepAt(plan, 'it'), digest: plan.digest };
    },
    /** Applies the edit and expects the planned calls. A call is named by its path's last word, else by its verb. */
    async apply(fields: Fields, tool: Fields = {}) {
      const { plan, writes } = await applySteps(cloud, steps(fields, tool));
      const planned = writes.map(({ method, path }) => ({ method, url: expect.stringContaining(path) }));
      expect(stepAt(plan, 'it').would_call).toMatchObject(planned);
      const calls = writes.map(({ method, path }) => (path.endsWith(name) ? method : path.replace(/.*[/:]/, '')));
      return { calls, bodies: writes.map(({ body }) => body), queries: writes.map(({ query }) => query) };
    },
  };
}
