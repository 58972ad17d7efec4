import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { BARE_CLIENT, compare, run } from './measure.mjs';
import { ORG, organisation, organisationSeed } from './playbooks.mjs';
import { NO_SLOWER } from './report.mjs';

const LATENCY_MS = 50;
const AT_ONCE = '50';
const ROUNDS = 5;
export const FOLDERS = Array.from({ length: 10 }, (_, index) => `unit-${index}`);
export const PROJECTS_EACH = 50;
export const SERVICES = ['dns', 'run', 'logging', 'monitoring', 'pubsub'].map((name) => `${name}.googleapis.com`);

/** A plan of 500 projects with five services each that has nothing to do, at 50 ms a call. */
export function livePlan({ folder, cli, isOther }) {
  const seed = organisationSeed(FOLDERS, PROJECTS_EACH, SERVICES);
  return withEmulator({ folder }, seed, LATENCY_MS, async ({ origin, requests, env }) => {
    writeFileSync(join(folder, 'organisation.yaml'), organisation(origin, FOLDERS, PROJECTS_EACH, SERVICES));
    const plan = [cli, 'plan', 'organisation.yaml', '--no-save', '-q', '--parallelism', AT_ONCE];
    const options = { cwd: folder, env };
    await run(plan, options);
    const { paths } = await requests();
    writeFileSync(join(folder, 'paths.json'), JSON.stringify(paths.map((path) => ({ path }))));
    const timed = {
      name: 'live plan of 500 projects x 5 services, 50 at once',
      ...(await compare(plan, [BARE_CLIENT, origin, 'paths.json', AT_ONCE], ROUNDS, options)),
      unit: 'ms',
      against: 'a bare client',
      atMost: NO_SLOWER,
      note: `${paths.length} requests`,
    };
    if (isOther) return [timed];
    await requests();
    await run([...plan, '--guard-org', ORG], options);
    const { total } = await requests();
    return [timed, { name: 'the same under a guard', value: total, unit: 'requests', atMost: { value: 525 } }];
  });
}
