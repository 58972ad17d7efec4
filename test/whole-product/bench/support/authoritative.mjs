import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { round, run } from './measure.mjs';
import { seedOfProjects } from './playbooks.mjs';

const POLICIES = 200;
const LATENCY_MS = 50;
const PROJECTS = Array.from({ length: POLICIES }, (_, index) => `bench-project-${index}`);
export const FORMER = { 'roles/browser': ['group:staff@example.com', 'user:leaver@example.com'] };
export const WANTED = { 'roles/browser': ['group:staff@example.com', 'user:joiner@example.com'], 'roles/editor': [] };

/** A plan of 200 authoritative policies, each with a grant that stays, one to add and one to remove, at 50 ms a call. */
export function authoritative({ folder, cli }) {
  return withEmulator({ folder }, seedOfProjects(PROJECTS), LATENCY_MS, async ({ origin, requests, env }) => {
    const infra = (...words) => run([cli, ...words, 'access.yaml', '--format', 'json', '-q'], { cwd: folder, env });
    const planOf = async (members) => {
      writeFileSync(join(folder, 'access.yaml'), playbook(origin, members, PROJECTS));
      await requests();
      const { ms, stdout } = await infra('plan');
      return { ms, ...JSON.parse(stdout), ...(await requests()) };
    };
    await infra('apply', '--confirm', (await planOf(FORMER)).digest);
    const { ms, summary, reads, paths, digest } = await planOf(WANTED);
    if (summary.delete !== POLICIES || new Set(paths).size !== POLICIES)
      throw new Error(`the plan has ${summary.delete} removals, and read ${new Set(paths).size} policies`);
    await infra('apply', '--confirm', digest);
    const { writes } = await requests();
    const note = `${summary.create} to add, ${summary.delete} to remove`;
    return [
      { name: `plan of ${POLICIES} authoritative policies`, value: round(ms, 0), unit: 'ms', note },
      { name: 'its reads', value: reads, unit: 'requests', atMost: { value: POLICIES } },
      { name: 'the writes of its apply', value: writes, unit: 'requests', atMost: { value: POLICIES } },
    ];
  });
}

export function playbook(endpoint, members, projects) {
  const auth = { type: 'bearer', token_env: 'INFRA_BENCH_TOKEN' };
  const access = {
    step: 'access',
    loop: { in: projects, iterator: 'project' },
    action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
    input: { project_id: '{{ iter.project }}', authoritative: 'policy', members },
  };
  const defaults = { stack: 'bench', reconcile: 'enforce', endpoint, auth };
  return JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'access' }, defaults, workflow: [access] });
}
