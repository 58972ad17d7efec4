import { link, type Maker, NETWORK, PROJECT, type Project, REGION, ZONE } from './project.ts';

const HEALTH_CHECKERS = '35.191.0.0/16';

/** Each day GKE upgrades the cluster, replaces its nodes, and adds one. */
export function addCluster(project: Project, day: number, id: string, maker: Maker, resourceLabels = {}): void {
  const name = `${PROJECT}/locations/us-central1-a/clusters/${id}`;
  const selfLink = `https://container.googleapis.com/v1/${PROJECT}/${ZONE}/clusters/${id}`;
  const version = `1.33.${day}-gke.1200`;
  const labels = { 'goog-gke-node': '', 'goog-k8s-cluster-name': id, ...resourceLabels };
  const base = `gke-${id}-default-pool-d68e4aaf`;
  const template = `${REGION}/instanceTemplates/gke-${id}-default-pool-0b3bdb9${day}`;
  const instanceTemplate = project.compute('manager', template, { properties: { labels } });
  const group = project.compute('manager', `${ZONE}/instanceGroupManagers/${base}-grp`, { instanceTemplate });
  project.compute('manager', `${ZONE}/instanceGroups/${base}-grp`, {
    description: `This instance group is controlled by Instance Group Manager '${base}-grp'.`,
  });
  const metadata = { items: [{ key: 'created-by', value: group }] };
  for (let node = 0; node < 2 + day; node++)
    project.machine('manager', `${base}-x${day}k${node}`, { labels, metadata });
  const config = { machineType: 'e2-medium', diskSizeGb: 100, imageType: 'COS_CONTAINERD', serviceAccount: 'default' };
  project.addShort(maker, 'container', name, {
    selfLink,
    resourceLabels,
    location: 'us-central1-a',
    status: 'RUNNING',
    network: 'default',
    subnetwork: 'default',
    nodeConfig: config,
    initialClusterVersion: '1.31.1-gke.900',
    currentMasterVersion: version,
    currentNodeVersion: version,
    currentNodeCount: 2 + day,
    instanceGroupUrls: [group],
    releaseChannel: { channel: 'REGULAR' },
    legacyAbac: {},
    shieldedNodes: { enabled: true },
    maintenancePolicy: { resourceVersion: `e3b0c44${day}` },
    ...(day > 0 && { podAutoscaling: { hpaProfile: 'PERFORMANCE' }, fieldOfNextYear: { enabled: true } }),
  });
  project.addShort(maker, 'container', `${name}/nodePools/default-pool`, {
    selfLink: `${selfLink}/nodePools/default-pool`,
    status: 'RUNNING',
    version,
    config: { ...config, ...(day > 0 && { resourceLabels: { 'goog-gke-node-pool-provisioning-model': 'on-demand' } }) },
    initialNodeCount: 2,
    instanceGroupUrls: [group],
    autoscaling: { enabled: true, minNodeCount: 1, maxNodeCount: 10 },
    management: { autoUpgrade: true, autoRepair: true },
  });
  const targetTags = [`gke-${id}-f26e689e-node`];
  for (const rule of ['all', 'vms', 'inkubelet'])
    project.firewall('manager', `gke-${id}-f26e689e-${rule}`, '10.112.0.0/14', { targetTags });
  const denied = [{ IPProtocol: 'tcp', ports: ['10255'] }];
  project.firewall('manager', `gke-${id}-f26e689e-exkubelet`, '0.0.0.0/0', { targetTags, denied });
  for (const collection of ['addresses', 'forwardingRules'])
    project.compute('manager', `${REGION}/${collection}/gke-${id}-f26e689e-931df847-pe`, { network: NETWORK });
}

export function addVolume(project: Project, index: number): void {
  project.compute('manager', `${ZONE}/disks/pvc-3f0c2a1e-77b1-4c55-9d0e-${String(index).padStart(12, '0')}`, {
    sizeGb: '10',
    status: 'READY',
    labels: { 'goog-gke-volume': '', 'goog-k8s-cluster-name': 'apps' },
    description: `{"kubernetes.io/created-for/pvc/name":"data-${index}","storage.gke.io/created-by":"pd.csi.storage.gke.io"}`,
  });
}

/** A Service of the type LoadBalancer. */
export function addService(project: Project): void {
  const id = 'a348c658682ae8701d3e9d21f1918724';
  const description = '{"kubernetes.io/service-name":"default/gateway"}';
  const target = project.compute('manager', `${REGION}/targetPools/${id}`, { description });
  project.compute('manager', `${REGION}/forwardingRules/${id}`, { description, target, IPAddress: '203.0.113.30' });
  project.compute('manager', 'global/httpHealthChecks/k8s-086980d560943668-node', { port: 10256 });
  project.firewall('manager', `k8s-fw-${id}`, '0.0.0.0/0', { description });
  project.firewall('manager', 'k8s-086980d560943668-node-http-hc', HEALTH_CHECKERS, {
    description: '{"kubernetes.io/cluster-id":"086980d560943668"}',
  });
}

export function addIngress(project: Project): void {
  const [front, back] = ['h2bx7q1m-default-shop-9k3wz0aa', 'k8s1-086980d5-default-shop-80-5a1c77e0'];
  const description = '{"kubernetes.io/ingress-name": "default/shop"}';
  project.compute('manager', `${ZONE}/networkEndpointGroups/${back}`, {
    description: '{"cluster-uid":"0c1f","namespace":"default","service-name":"shop","port":"80"}',
  });
  project.compute('manager', `global/healthChecks/${back}`, { type: 'HTTP' });
  project.compute('manager', `global/backendServices/${back}`, { healthChecks: [link(`global/healthChecks/${back}`)] });
  const urlMap = project.compute('manager', `global/urlMaps/k8s2-um-${front}`);
  project.compute('manager', 'global/sslCertificates/mcrt-6e0d1b52-1f0a-4c0e-8a55-0d7c3b9e2f41', { type: 'MANAGED' });
  const target = project.compute('manager', `global/targetHttpsProxies/k8s2-ts-${front}`, { description, urlMap });
  project.compute('manager', `global/addresses/k8s2-fr-${front}`, { address: '203.0.113.31' });
  project.compute('manager', `global/forwardingRules/k8s2-fs-${front}`, { description, target });
  project.firewall('manager', 'k8s-fw-l7--086980d560943668', HEALTH_CHECKERS, { description: 'GCE L7 firewall rule' });
}
