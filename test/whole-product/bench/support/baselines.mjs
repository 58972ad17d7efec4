import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { round, run } from './measure.mjs';
import { resourcesIn, seedOfProjects } from './playbooks.mjs';

const PROJECTS = Array.from({ length: 20 }, (_, index) => `bench-project-${index}`);
const EACH = 25;
/** Google fills in undeclared fields of most of these. */
const KINDS = {
  'pubsub.topics': { name: 'projects/$project/topics/$id' },
  'storage.buckets': { name: '$id', project: '$project', location: 'US' },
  'secretmanager.secrets': { name: 'projects/$project/secrets/$id', replication: { automatic: {} } },
  'compute.firewalls': {
    name: 'projects/$project/global/firewalls/$id',
    allowed: [{ IPProtocol: 'tcp' }],
    sourceTags: ['web'],
  },
};
const RESOURCES = PROJECTS.length * EACH * Object.keys(KINDS).length;

/** The cost of watching undeclared fields: in drift's requests, and in the size of the log. */
export async function baselines(bench) {
  return [await driftRequests(bench), ...(bench.isOther ? [] : [await logGrowth(bench)])];
}

async function driftRequests({ folder, cli }) {
  return await withEmulator({ folder }, seedOfProjects(PROJECTS), 0, async ({ origin, requests, env }) => {
    writeFileSync(join(folder, 'resources.yaml'), resourcesIn(origin, PROJECTS, EACH, KINDS));
    const infra = async (...args) => {
      const { ms, stdout } = await run([cli, ...args, 'resources.yaml', '--format', 'json', '-q'], {
        cwd: folder,
        env,
      });
      return { ms, result: JSON.parse(stdout), sent: (await requests()).total };
    };
    await infra('apply', '--confirm', (await infra('plan')).result.digest);
    const { ms, result, sent } = await infra('drift');
    if (result.summary.in_sync !== RESOURCES || result.summary.no_baseline > 0)
      throw new Error(`drift found ${JSON.stringify(result.summary)}`);
    return {
      name: 'drift of 2,000 resources with undeclared fields',
      value: sent,
      unit: 'requests',
      atMost: { ofOther: 1 },
      note: `${round(ms / 1000, 1)} s`,
    };
  });
}

async function logGrowth({ folder, cli, checkout }) {
  copyFileSync(join(checkout, 'fixtures/playbooks/web-service/playbook.yaml'), join(folder, 'service.yaml'));
  const infra = (...args) =>
    run([cli, ...args, 'service.yaml', '--emulator', '--format', 'json', '-q'], { cwd: folder });
  await infra('apply', '--confirm', JSON.parse((await infra('plan')).stdout).digest);
  const rows = readFileSync(join(folder, '.infra/emulator/eventlog.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const without = JSON.stringify(rows, (key, value) => (key === 'baseline' ? undefined : value));
  return {
    name: "the service fixture's log, against the same log without baselines",
    value: round((100 * JSON.stringify(rows).length) / without.length, 0),
    unit: '%',
    atMost: { value: 150 },
  };
}
