import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { round, run } from './measure.mjs';
import { withSlowCloud } from './slow-cloud.mjs';

const CLOUD = { latencyMs: 50, operationMs: 2000 };
const PROJECTS = 30;
const STEPS_EACH = 100;
const STEPS = PROJECTS * STEPS_EACH;

/** A first apply of 3,000 resources, each created by an operation. */
export function slowApply({ folder, cli }) {
  return withSlowCloud(CLOUD, async ({ origin, env, traffic }) => {
    writeFileSync(join(folder, 'meshes.yaml'), meshes(origin));
    const infra = (...args) => run([cli, ...args, 'meshes.yaml', '--format', 'json', '-q'], { cwd: folder, env });
    const { digest } = JSON.parse((await infra('plan')).stdout);
    traffic();
    const { ms, stdout } = await infra('apply', '--confirm', digest);
    const { changed } = JSON.parse(stdout).summary;
    if (changed !== STEPS) throw new Error(`${changed} of ${STEPS} steps were applied`);
    const { requests, mostWritesAtOnce } = traffic();
    return [
      {
        name: 'apply of 3,000 steps, 50 ms a call, operations of 2 s',
        value: round(ms / 1000, 1),
        unit: 's',
        note: `${requests} requests; at most ${mostWritesAtOnce} creates and polls at once`,
      },
    ];
  });
}

function meshes(origin) {
  const names = Array.from(
    { length: STEPS },
    (_, index) => `projects/bench-${index % PROJECTS}/locations/global/meshes/mesh-${index}`,
  );
  return `apiVersion: noetl.io/v2
kind: Playbook
metadata: { name: meshes }
workload: { names: [${names.join(', ')}] }
defaults:
  stack: bench
  reconcile: enforce
  endpoint: ${origin}
  auth: { type: bearer, token_env: INFRA_BENCH_TOKEN }
workflow:
  - step: meshes
    loop: { in: "{{ workload.names }}", iterator: name }
    tool: { kind: provider, provider: google, action: google.networkservices.meshes.ensure, input: { name: "{{ iter.name }}", description: bench } }
`;
}
