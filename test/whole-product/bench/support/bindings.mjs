import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { median, round, run } from './measure.mjs';
import { grants, organisationSeed } from './playbooks.mjs';

const GRANTS = 100;
const ROUNDS = 31;

export async function bindings({ folder, cli }) {
  const runs = [];
  for (let index = 0; index < ROUNDS; index += 1)
    runs.push(await applyGrants(mkdtempSync(join(folder, 'grants-')), cli));
  const value = round(median(runs.map(({ ms }) => ms)), 0);
  const name = `apply of ${GRANTS} grants on one policy`;
  const { reads, writes } = runs[0];
  return [
    { name, value, unit: 'ms' },
    { name: 'its reads beside those of its plan', value: reads, unit: 'requests', atMost: { value: 1 } },
    { name: 'its writes', value: writes, unit: 'requests', atMost: { value: 1 } },
  ];
}

async function applyGrants(folder, cli) {
  return await withEmulator({ folder }, organisationSeed([], 0, []), 0, async ({ origin, requests, env }) => {
    const file = join(folder, 'grants.yaml');
    writeFileSync(file, grants(origin, GRANTS));
    const planned = JSON.parse((await run([cli, 'plan', file, '--format', 'json', '-q'], { cwd: folder, env })).stdout);
    const plan = await requests();
    const { ms } = await run([cli, 'apply', file, '--confirm', planned.digest, '-q'], { cwd: folder, env });
    const apply = await requests();
    return { ms, reads: apply.reads - plan.reads, writes: apply.writes };
  });
}
