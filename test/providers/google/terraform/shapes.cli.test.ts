import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../support/scenes/terraform.ts';

// Types whose name or attributes have another shape than their kind in Google's API.

const P = `projects/${project}`;
const FLOW = `${P}/locations/global/agents/a/flows/f`;
const CASES = [{ condition: 'true', caseContent: [{ message: { text: { text: ['Hello'] } } }] }];

test.each<[string, string, object, object]>([
  ['compute_region_network_firewall_policy', `${P}/regions/us-east1/firewallPolicies/x`, { name: 'x' }, {}],
  [
    'compute_instance_settings',
    `${P}/zones/us-east1-b/instanceSettings`,
    { metadata: [{ items: { team: 'web' } }] },
    { metadata: { items: { team: 'web' } } },
  ],
  [
    'compute_autoscaler',
    `${P}/zones/us-east1-b/autoscalers/x`,
    { autoscaling_policy: [{ stabilization_period: 300 }] },
    { autoscalingPolicy: { stabilizationPeriodSec: 300 } },
  ],
  [
    'container_analysis_note',
    `${P}/notes/x`,
    { attestation_authority: [{ hint: [{ human_readable_name: 'QA' }] }] },
    { attestation: { hint: { humanReadableName: 'QA' } } },
  ],
  [
    'notebooks_instance',
    `${P}/locations/us-east1-b/instances/x`,
    { machine_type: 'e2-medium', desired_state: 'ACTIVE', create_time: '2026-01-01T00:00:00Z' },
    { machineType: 'e2-medium' },
  ],
  [
    'dialogflow_cx_flow',
    FLOW,
    { event_handlers: [{ trigger_fulfillment: [{ conditional_cases: [{ cases: JSON.stringify(CASES) }] }] }] },
    { eventHandlers: [{ triggerFulfillment: { conditionalCases: [{ cases: CASES }] } }] },
  ],
  [
    'bigquery_table',
    `${P}/datasets/d/tables/x`,
    { external_data_configuration: [{ autodetect: false, source_uris: ['gs://logs/*'] }] },
    { externalDataConfiguration: { sourceUris: ['gs://logs/*'] } },
  ],
])('a %s comes over whole', async (type, id, values, fields) => {
  const { inputs, held, partial } = await translate(state(resource(`${type}.x`, { id, project, ...values })));
  expect([inputs['x'], held, partial]).toEqual([{ name: id, ...fields }, [], []]);
});

test.each([
  ['0s', []],
  ['60s', ['x']],
])("a Dataproc cluster's graceful_decommission_timeout of %s holds %j", async (timeout, held) => {
  const values = { project, region: 'us-east1', name: 'x', graceful_decommission_timeout: timeout };
  expect(await translate(state(resource('dataproc_cluster.x', values)))).toMatchObject({ held, inputs: { x: {} } });
});

test('a Dataproc cluster gets none of the blocks that the provider stores without a value', async () => {
  const group = (num_instances: number) => [{ num_instances, disk_config: [{}], instance_flexibility_policy: [{}] }];
  const cluster_config = [{ master_config: group(1), worker_config: group(0), preemptible_worker_config: group(0) }];
  const values = { project, region: 'us-east1', name: 'x', cluster_config };
  const { inputs, held } = await translate(state(resource('dataproc_cluster.x', values)));
  expect([inputs['x']?.['config'], held]).toEqual([{ masterConfig: { numInstances: 1 } }, []]);
});

test('the CSV options that the provider sends only if they are true are not written as false', async () => {
  const csv_options = [{ quote: '"', allow_jagged_rows: false, allow_quoted_newlines: true }];
  const source = { source_format: 'CSV', source_uris: ['gs://acme-files/a.csv'], csv_options };
  const values = { project, dataset_id: 'sales', table_id: 'raw', external_data_configuration: [source] };
  const { inputs, held } = await translate(state(resource('bigquery_table.raw', values)));
  expect([Object(inputs['raw']?.['externalDataConfiguration']).csvOptions, held]).toEqual([
    { quote: '"', allowQuotedNewlines: true },
    [],
  ]);
});
