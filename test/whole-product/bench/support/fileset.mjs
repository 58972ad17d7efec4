import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { round, run } from './measure.mjs';
import { seedOfProjects } from './playbooks.mjs';

const FILES = 5000;
const FILE_BYTES = 20_000;

const playbookAt = (origin) => `apiVersion: infra/v1
metadata: { name: site }
filesets: { site: { folder: public } }
defaults:
  stack: bench
  reconcile: enforce
  endpoint: ${origin}
  auth: { type: bearer, token_env: INFRA_BENCH_TOKEN }
workflow:
  - step: bucket
    action: google.storage.buckets.ensure
    input: { project: bench-project, name: bench-site, location: US }
  - step: page
    loop: { in: "{{ filesets.site }}", iterator: f }
    action: google.storage.buckets.objects.ensure
    input: { bucket: bench-site, name: "{{ iter.f.key }}", file: "{{ iter.f.value }}" }
`;

/** The memory and the requests of a plan for a site whose files are all uploaded. */
export async function fileset({ folder, cli, isOther }) {
  if (isOther) return [];
  for (let index = 0; index < FILES; index += 1) {
    const section = join(folder, 'public', `section-${index % 50}`);
    mkdirSync(section, { recursive: true });
    writeFileSync(join(section, `page-${index}.html`), Buffer.alloc(FILE_BYTES, `<p>Page ${index}</p>`));
  }
  return await withEmulator({ folder }, seedOfProjects(['bench-project']), 0, async ({ origin, requests, env }) => {
    writeFileSync(join(folder, 'site.yaml'), playbookAt(origin));
    const infra = (...args) => run([cli, ...args, 'site.yaml', '-q'], { cwd: folder, env });
    await infra('apply', '--confirm', JSON.parse((await infra('plan', '--format', 'json')).stdout).digest);
    await requests();
    // A plan with changes would end with exit code 2.
    const { ms, memory } = await infra('plan', '--detailed-exitcode');
    return [
      {
        name: 'plan of 5,000 unchanged files of 20 kB',
        value: (await requests()).total,
        unit: 'requests',
        memory,
        atMost: { value: 20, memory: 300 },
        note: `${round(ms / 1000, 1)} s`,
      },
    ];
  });
}
