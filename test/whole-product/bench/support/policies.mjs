import { existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { compare } from './measure.mjs';

const STEPS = 1000;
const ROUNDS = 7;

/** The library of `npm run conformance`, which is not in the repository: ../shared/policies, or INFRA_BENCH_POLICIES. */
export async function policies({ checkout, folder, cli, isOther }) {
  const library = resolve(process.env.INFRA_BENCH_POLICIES ?? join(checkout, '../shared/policies'));
  if (isOther) return [];
  if (!existsSync(library)) {
    console.error(`There is no ${library}, so policies are not measured.`);
    return [];
  }
  const steps = Array.from({ length: STEPS }, (_, index) => {
    const [action, input] = KINDS[index % KINDS.length](`acme-project-${index % 7}`, index);
    return `  - step: step_${index}\n    action: google.${action}\n    input: ${JSON.stringify(input)}\n`;
  });
  const head = 'apiVersion: infra/v1\nmetadata: { name: bench }\ndefaults: { stack: bench, reconcile: enforce }';
  writeFileSync(join(folder, 'mixed.yaml'), `${head}\nworkflow:\n${steps.join('')}`);
  const plan = [cli, 'plan', 'mixed.yaml', '--offline', '--no-save', '--format', 'json', '-q'];
  const measured = await compare([...plan, '--policy', library], plan, ROUNDS, { cwd: folder, expect: [0, 5] });
  const name = `offline plan, ${STEPS} mixed steps, with Google's policy library`;
  return [{ name, unit: 'ms', ...measured, against: 'the same plan without policies' }];
}

const REGION = 'europe-west1';

/** Six of the ten have policies, and the two with the most are among them. */
const KINDS = [
  (project, index) => [
    'storage.buckets.ensure',
    { project, name: `acme-${index}-sin`, location: 'EU', versioning: { enabled: true } },
  ],
  (project, index) => [
    'compute.firewalls.ensure',
    {
      project,
      name: `allow-custom-${index}`,
      description: 'From the office',
      network: 'main',
      sourceRanges: [`10.${index % 256}.0.0/16`],
      allowed: [{ IPProtocol: 'tcp', ports: [String(8000 + index)] }],
      logConfig: { enable: true },
    },
  ],
  (project, index) => [
    'sqladmin.instances.ensure',
    {
      name: `projects/${project}/instances/db-${index}`,
      region: REGION,
      databaseVersion: 'POSTGRES_15',
      settings: {
        tier: 'db-custom-2-7680',
        availabilityType: 'REGIONAL',
        backupConfiguration: { enabled: true, pointInTimeRecoveryEnabled: true },
        ipConfiguration: { ipv4Enabled: false, sslMode: 'ENCRYPTED_ONLY' },
      },
    },
  ],
  (project, index) => [
    'compute.subnetworks.ensure',
    {
      project,
      region: REGION,
      name: `net-${index}`,
      network: 'main',
      ipCidrRange: `10.${(index / 10) | 0}.0.0/24`,
      privateIpGoogleAccess: true,
    },
  ],
  (project, index) => ['compute.networks.ensure', { project, name: `vpc-dev-${index}`, autoCreateSubnetworks: false }],
  (project, index) => [
    'cloudresourcemanager.projects.iam.ensure_binding',
    { project_id: project, role: 'roles/logging.viewer', member: `group:team-${index}@acme.example` },
  ],
  (project, index) => ['pubsub.topics.ensure', { project, name: `topic-${index}` }],
  (project, index) => ['iam.serviceAccounts.ensure', { project, account_id: `robot-${index}` }],
  (project, index) => [
    'bigquery.datasets.ensure',
    { name: `projects/${project}/datasets/data_${index}`, location: 'EU' },
  ],
  (project, index) => [
    'serviceusage.services.enable',
    { project_id: project, service_name: `api${index}.googleapis.com` },
  ],
];
