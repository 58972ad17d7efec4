import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { liveSteps, project, resource } from '../../../support/scenes/terraform.ts';
import { translateOne } from '../support/terraform.ts';

// A state has each form of a setting that Google returns, and a create refuses two together.

const name = `projects/${project}/locations/europe-west1/clusters/main`;
const CLUSTER = { id: name, project, location: 'europe-west1', name: 'main' };
const [LOGS, METRICS] = ['logging.googleapis.com/kubernetes', 'monitoring.googleapis.com/kubernetes'];
const SERVICES = { logging_service: LOGS, monitoring_service: METRICS };
const CONFIG = { logging_config: [{ enable_components: ['WORKLOADS'] }] };
const loggingConfig = { componentConfig: { enableComponents: ['WORKLOADS'] } };

test.each<[string, JsonObject, JsonObject]>([
  ['the logging config, not the services', { ...SERVICES, ...CONFIG }, { loggingConfig }],
  ['services that stand alone', SERVICES, { loggingService: LOGS, monitoringService: METRICS }],
  [
    'the services, if only they turn something off',
    { ...CONFIG, monitoring_service: 'none', monitoring_config: [{ managed_prometheus: [{ enabled: false }] }] },
    { monitoringService: 'none' },
  ],
  [
    'one form of a range',
    { ip_allocation_policy: [{ cluster_secondary_range_name: 'pods', cluster_ipv4_cidr_block: '10.0.0.0/14' }] },
    { ipAllocationPolicy: { clusterSecondaryRangeName: 'pods', useIpAliases: true } },
  ],
  [
    "none of Autopilot's settings",
    { enable_autopilot: true, enable_shielded_nodes: true },
    { autopilot: { enabled: true } },
  ],
])("a state's cluster gets %s", async (_, values, fields) => {
  const { inputs, held } = await translateOne('container_cluster', { ...CLUSTER, ...values });
  expect([inputs['it'], held]).toEqual([{ name, controlPlaneEndpointsConfig: expect.anything(), ...fields }, []]);
});

test('a live import of a state has the logging config, not the service', async () => {
  const stored = resource('container_cluster.main', { ...CLUSTER, logging_service: LOGS, ...CONFIG });
  const [step] = await liveSteps([stored], { name: 'main', loggingService: LOGS, loggingConfig });
  expect(step?.tool['input']).toMatchObject({ loggingConfig });
  expect(step?.tool['input']).not.toHaveProperty('loggingService');
  expect(String(step?.lacks)).not.toContain('logging');
});

test("a state's Spanner instance gets its capacity in one unit", async () => {
  const values = { id: `${project}/main`, name: 'main', num_nodes: 1, processing_units: 1000 };
  const { inputs } = await translateOne('spanner_instance', values);
  expect(inputs['it']).toEqual({ name: `projects/${project}/instances/main`, nodeCount: 1 });
});
