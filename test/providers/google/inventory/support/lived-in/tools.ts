// The work of a team's own tools: deploy pipelines, Firebase's command line, external-dns, an ACME client and dbt.
import { ID, LOCATION, type Maker, NUMBER, PROJECT, Project } from './project.ts';

export function addTools(project: Project, day: number): void {
  for (const addPart of [addPipelines, addFirebase, addPreviews, addDbt]) addPart(project, day);
}

/** A project with one tool's work alone. */
export function withPart(addPart: (project: Project, day: number) => void, day: number): Project {
  const project = new Project();
  addPart(project, day);
  return project;
}

function codeOf(name: string, day: number) {
  const [bucket, generation] = [`gcf-v2-sources-${NUMBER}-us-central1`, `179000000000000${day}`];
  const storageSource = { bucket, object: `${name}/function-source.zip`, generation };
  return { runtime: 'nodejs22', entryPoint: name, source: { storageSource } };
}

/** Each day has a deploy of each. */
export function addPipelines(project: Project, day: number): void {
  const sha = String(day).repeat(40);
  const containers = (name: string) => [{ image: `us-central1-docker.pkg.dev/${ID}/apps/${name}:${sha}` }];
  const labels = { 'managed-by': 'github-actions', 'commit-sha': sha };
  project.add('person', 'run', `${LOCATION}/services/storefront`, {
    labels,
    ingress: 'INGRESS_TRAFFIC_INTERNAL_ONLY',
    client: 'gcloud',
    clientVersion: `54${day}.0.0`,
    template: { labels, revision: `storefront-0000${day}-kux`, containers: containers('storefront') },
    buildConfig: { sourceLocation: `gs://run-sources-${ID}-us-central1/${sha}.zip`, imageUri: `storefront:${sha}` },
  });
  const released = { 'managed-by': 'google-cloud-deploy', 'delivery-pipeline-id': 'cart', 'release-id': `r-${day}` };
  project.add('person', 'run', `${LOCATION}/services/cart`, {
    labels: released,
    template: { labels: released, containers: containers('cart') },
    latestReadyRevision: `${LOCATION}/services/cart/revisions/cart-r${day}`,
    latestCreatedRevision: `${LOCATION}/services/cart/revisions/cart-r${day}`,
    traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: `cart-r${day}`, percent: 100 }],
  });
  project.add('person', 'run', `${LOCATION}/jobs/migrate`, {
    labels: { 'gcb-trigger-id': '5d0e7c1a', 'gcb-build-id': `0ab71ef${day}`, 'commit-sha': sha },
    template: { template: { containers: containers('migrate') } },
  });
  project.add('person', 'cloudfunctions', `${LOCATION}/functions/invoice`, {
    environment: 'GEN_2',
    state: 'ACTIVE',
    labels,
    buildConfig: codeOf('invoice', day),
  });
}

/** The team adds a function during the week. */
export function addFirebase(project: Project, day: number): void {
  for (const name of day === 0 ? ['welcome'] : ['welcome', 'farewell'])
    project.add('manager', 'cloudfunctions', `${LOCATION}/functions/${name}`, {
      environment: 'GEN_2',
      state: 'ACTIVE',
      labels: { 'deployment-tool': 'cli-firebase', 'firebase-functions-hash': String(day).repeat(40) },
      buildConfig: codeOf(name, day),
    });
}

export const HERITAGE = '"heritage=external-dns,external-dns/owner=apps,external-dns/resource=ingress/preview/web"';

export function addRecord(project: Project, maker: Maker, host: string, type: string, ...rrdatas: string[]): void {
  const name = `${host}.acme.example.`;
  project.add(maker, 'dns', `${PROJECT}/managedZones/acme/rrsets/${name}/${type}`, { name, type, ttl: 300, rrdatas });
}

/** Each day has another pull request, with a host and a certificate. */
function addPreviews(project: Project, day: number): void {
  addRecord(project, 'manager', `pr-${day}`, 'A', '203.0.113.9');
  for (const host of [`pr-${day}`, `a-pr-${day}`]) addRecord(project, 'manager', host, 'TXT', HERITAGE);
  addRecord(project, 'manager', `_acme-challenge.pr-${day}`, 'TXT', `"token-${day}"`);
}

/** The models gain columns, and a new one appears. */
export function addDbt(project: Project, day: number): void {
  const [dataset, datasetReference] = [`${PROJECT}/datasets/marts`, { projectId: ID, datasetId: 'marts' }];
  const access = [{ role: 'OWNER', specialGroup: 'projectOwners' }];
  project.add('person', 'bigquery', dataset, { name: undefined, datasetReference, location: 'US', access });
  for (const tableId of day === 0 ? ['orders', 'customers'] : ['orders', 'customers', 'refunds'])
    project.add('data', 'bigquery', `${dataset}/tables/${tableId}`, {
      name: undefined,
      tableReference: { ...datasetReference, tableId },
      type: 'TABLE',
      schema: { fields: [`added_${day}`, 'id'].map((name) => ({ name, type: 'STRING' })) },
    });
}
