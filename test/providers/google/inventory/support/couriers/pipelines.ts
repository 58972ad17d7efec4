// What Composer, Dataproc, Dataflow and Workbench put into a project, after Google's guides, Config Connector's
// recordings and the exports that users have published.
import type { JsonObject } from '../../../../../../src/emulator/json.ts';
import {
  LOCATION,
  link,
  type Maker,
  NETWORK,
  NUMBER,
  PROJECT,
  type Project,
  REGION,
  ZONE,
} from '../lived-in/project.ts';

interface Group {
  readonly name: string;
  readonly scope?: string;
  readonly template?: string;
  readonly machines: readonly string[];
  /** The fields that the template gives each machine. */
  readonly properties: JsonObject;
}

export function managedGroup(project: Project, maker: Maker, group: Group): string {
  const { name, scope = ZONE, template = name, machines, properties } = group;
  const path = `${scope}/instanceGroupManagers/${name}`;
  const metadata = { items: [{ key: 'created-by', value: `projects/${NUMBER}/${path}` }] };
  for (const machine of machines) project.machine('manager', machine, { ...properties, metadata });
  const controller = scope === ZONE ? 'Instance Group Manager' : 'Regional Instance Group Manager';
  return project.compute(maker, path, {
    baseInstanceName: machines[0]?.replace(/-\w+$/, ''),
    targetSize: machines.length,
    status: { isStable: true, versionTarget: { isReached: true } },
    instanceTemplate: project.compute(maker, `global/instanceTemplates/${template}`, {
      properties: { machineType: 'e2-medium', ...properties },
    }),
    instanceGroup: project.compute('manager', `${scope}/instanceGroups/${name}`, {
      description: `This instance group is controlled by ${controller} '${name}'.`,
      size: machines.length,
    }),
  });
}

export function composer(project: Project, day: number): void {
  const [stem, uuid] = ['us-central1-nightly-5be1a7c2', '5be1a7c2-61d0-4f3a-9c55-0e7d2b8a4f19'];
  const labels = {
    'goog-composer-environment': 'nightly',
    'goog-composer-location': 'us-central1',
    'goog-composer-version': 'composer-2-9-7-airflow-2-9-3',
  };
  const cluster = `${LOCATION}/clusters/${stem}-gke`;
  project.add('person', 'composer', `${LOCATION}/environments/nightly`, {
    uuid,
    state: 'RUNNING',
    storageConfig: { bucket: `${stem}-bucket` },
    config: {
      gkeCluster: cluster,
      dagGcsPrefix: `gs://${stem}-bucket/dags`,
      environmentSize: 'ENVIRONMENT_SIZE_SMALL',
      softwareConfig: { imageVersion: 'composer-2.9.7-airflow-2.9.3' },
      webServerNetworkAccessControl: { allowedIpRanges: [{ value: '198.51.100.0/24' }] },
      ...(day > 0 && { dataRetentionConfig: { taskLogsRetentionConfig: { storageMode: 'CLOUD_LOGGING_ONLY' } } }),
    },
  });
  project.bucket('manager', `${stem}-bucket`, { labels });
  const version = `1.31.${day}-gke.1014001`;
  const pool = { name: `pool-${day + 1}`, version, status: 'RUNNING', autoscaling: { autoprovisioned: true } };
  project.addShort('manager', 'container', `${cluster}/nodePools/${pool.name}`, pool);
  project.addShort('manager', 'container', cluster, {
    location: 'us-central1',
    status: 'RUNNING',
    autopilot: { enabled: true },
    resourceLabels: labels,
    currentMasterVersion: version,
    nodePools: [pool],
  });
  for (const rule of ['all', 'vms', 'inkubelet'])
    project.firewall('manager', `gke-${stem}-gke-90af33d1-${rule}`, '10.44.0.0/17', {
      targetTags: [`gke-${stem}-gke-90af33d1-node`],
    });
  project.compute('manager', `${ZONE}/disks/pvc-0c9d41e7-7a52-4b6e-8d13-f2a6c05b9e84`, {
    sizeGb: '2',
    labels: { ...labels, 'goog-gke-volume': '' },
    description:
      '{"kubernetes.io/created-for/pvc/name":"redis-pv","storage.gke.io/created-by":"pd.csi.storage.gke.io"}',
  });
  const deployment = { 'goog-dm': `${stem}-sd` };
  for (const way of ['agent-to-backend', 'backend-to-agent']) {
    const topic = `${PROJECT}/topics/${stem}-composer-${way}-topic-${uuid}`;
    project.add('manager', 'pubsub', topic, { labels: { ...labels, ...deployment } });
    project.add('manager', 'pubsub', `${PROJECT}/subscriptions/${stem}-composer-${way}-sub-${uuid}`, { topic, labels });
  }
  const rollback = `${PROJECT}/topics/${stem}-composer-backend-to-agent-pubsub-rollback-topic-${uuid}`;
  project.add('manager', 'pubsub', rollback, { labels: deployment });
  project.add('manager', 'artifactregistry', `${LOCATION}/repositories/composer-images-${stem}-gke`, {
    format: 'DOCKER',
    labels,
  });
}

/** The cluster scales, and each night's serverless batch stays in the list. */
export function dataproc(project: Project, day: number): void {
  const labels = {
    'goog-dataproc-cluster-name': 'routes',
    'goog-dataproc-cluster-uuid': 'c41f8e02-3b7d-4a96-b1e5-77d09a2c6f38',
    'goog-dataproc-location': 'us-central1',
  };
  const configBucket = `dataproc-staging-us-central1-${NUMBER}-k2vqhx7a`;
  const tempBucket = `dataproc-temp-us-central1-${NUMBER}-p9wzme4c`;
  const group = 'dataproc-goog-reserved-auto-secondary-hq4tzkcvw7mna';
  const machines = day > 0 ? ['routes-sw-b7xk', 'routes-sw-m2qd'] : ['routes-sw-r5tn'];
  const policyUri = `${PROJECT}/${REGION}/autoscalingPolicies/bursts`;
  project.add('person', 'dataproc', policyUri, { id: 'bursts', workerConfig: { minInstances: 2, maxInstances: 2 } });
  project.add('person', 'dataproc', `${PROJECT}/${REGION}/clusters/routes`, {
    name: undefined,
    clusterName: 'routes',
    labels,
    status: { state: 'RUNNING' },
    config: {
      configBucket,
      tempBucket,
      autoscalingConfig: { policyUri },
      gceClusterConfig: { networkUri: NETWORK, zoneUri: link(ZONE), internalIpOnly: true },
      masterConfig: { numInstances: 1, instanceNames: ['routes-m'] },
      secondaryWorkerConfig: {
        numInstances: machines.length,
        instanceNames: machines,
        managedGroupConfig: { instanceGroupManagerName: group, instanceTemplateName: `${group}-drv` },
      },
    },
  });
  for (const bucket of [configBucket, tempBucket]) project.bucket('manager', bucket);
  project.machine('manager', 'routes-m', { labels });
  const template = `${group}-drv`;
  managedGroup(project, 'manager', { name: group, scope: REGION, template, machines, properties: { labels } });
  project.add('manager', 'dataproc', `${LOCATION}/batches/eta-model-${day}`, { state: 'SUCCEEDED' });
}

/** A scheduled job, so each day has other workers. */
export function dataflow(project: Project, day: number): void {
  const job = `2026-03-0${day + 1}_02_00_11-735190246881357902${day}`;
  const harness = `positions-to-bq-030${day + 1}0200-x4fe-harness`;
  const labels = { dataflow_job_id: job, dataflow_job_name: 'positions-to-bq' };
  project.add('manager', 'dataflow', `${LOCATION}/jobs/${job}`, { id: job, currentState: 'JOB_STATE_RUNNING' });
  managedGroup(project, 'manager', {
    name: `dataflow-${harness}`,
    machines: [`${harness}-9hzw`],
    properties: { labels, description: `Created for Dataflow job: ${job}`, tags: { items: ['dataflow'] } },
  });
  project.compute('manager', `${ZONE}/disks/${harness}-disk-0`, {
    sizeGb: '400',
    description: `Data disk created for Dataflow job: ${job}`,
  });
  project.bucket('manager', `dataflow-staging-us-central1-${NUMBER}`);
  project.add('manager', 'pubsub', `${PROJECT}/subscriptions/positions.subscription-1560372948812037465${day}`, {
    topic: `${PROJECT}/topics/positions`,
  });
}

/** Stops by itself when it is idle. */
export function workbench(project: Project, day: number): void {
  project.add('person', 'notebooks', `${PROJECT}/locations/us-central1-a/instances/forecasts`, {
    state: day > 0 ? 'STOPPED' : 'ACTIVE',
    gceSetup: { machineType: 'e2-standard-4', metadata: { 'idle-timeout-seconds': '10800' } },
  });
  project.add('manager', 'aiplatform', `${LOCATION}/pipelineJobs/forecast-2026030${day + 1}`);
  project.machine('manager', 'forecasts', {
    status: day > 0 ? 'TERMINATED' : 'RUNNING',
    labels: { 'notebooks-product': 'workbench-instances', 'resource-name': 'forecasts' },
    tags: { items: ['deeplearning-vm', 'notebook-instance'] },
  });
}
