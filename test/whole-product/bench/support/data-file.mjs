import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compare } from './measure.mjs';
import { NO_SLOWER } from './report.mjs';

const BYTES = 30e6;
const ROUNDS = 5;
const PARSE = "JSON.parse(require('node:fs').readFileSync('inventory.json', 'utf8'))";
const PLAYBOOK = `apiVersion: infra/v1
kind: Playbook
metadata: { name: bench }
data: { inventory: inventory.json }
workflow:
  - step: api
    tool:
      kind: provider
      action: google.serviceusage.services.enable
      input: { project_id: "{{ data.inventory.projects[0].id }}", service_name: dns.googleapis.com }
`;

/** A plan that takes one value from a large export. */
export async function dataFile({ folder, cli }) {
  writeFileSync(join(folder, 'playbook.yaml'), PLAYBOOK);
  writeFileSync(join(folder, 'inventory.json'), inventory());
  const plan = [cli, 'plan', 'playbook.yaml', '--offline', '--no-save', '-q'];
  const measured = await compare(plan, ['-e', PARSE], ROUNDS, { cwd: folder });
  const name = 'offline plan with a 30 MB JSON data file';
  return [{ name, unit: 'ms', ...measured, against: 'JSON.parse', atMost: { ...NO_SLOWER, ratio: 10, memory: 400 } }];
}

/** Without indentation, so that the bytes hold as many values as they can. */
function inventory() {
  const count = Math.ceil(BYTES / JSON.stringify(project(100_000)).length);
  return JSON.stringify({ projects: Array.from({ length: count }, (_, index) => project(index)) });
}

function project(index) {
  return {
    id: `acme-project-${String(index).padStart(6, '0')}`,
    number: 700_000_000_000 + index,
    active: index % 7 !== 0,
    labels: { team: `team-${index % 40}`, env: index % 3 === 0 ? 'prod' : 'dev' },
    services: ['dns.googleapis.com', 'run.googleapis.com'],
    budget: { amount: 100.5 + index, currency: 'EUR' },
  };
}
