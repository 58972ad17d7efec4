import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { WHY } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { Resource } from '../../../../../src/providers/google/generic/model/resource.ts';
import { importedFields } from '../../../../../src/providers/google/inventory/generic-steps.ts';
import { meansFalse } from '../../../../../src/providers/google/terraform/convert/server-chosen-values.ts';
import { project } from '../../../../support/scenes/terraform.ts';
import { translateOne } from '../../support/terraform.ts';

const location = 'europe-west1';

function imported(kind: string, live: JsonObject, type = '') {
  const collection = GENERIC_KINDS.named(kind)?.api.collections()[0];
  if (collection === undefined) throw new Error(`no kind ${kind}`);
  const list = new Resource(collection, { name: collection.pattern.replaceAll('*', 'p') });
  return importedFields(kind, live, list, meansFalse(type));
}

test.each<[string, JsonObject, JsonObject]>([
  [
    'sqladmin.instances',
    { state: 'RUNNABLE', settings: { tier: 't', settingsVersion: '3' } },
    { settings: { tier: 't' } },
  ],
  ['tpu.nodes', { health: 'HEALTHY', metadata: { health: 'mine' } }, { metadata: { health: 'mine' } }],
  ['dataproc.batches', { labels: { team: 'a', 'goog-dataproc-batch-uuid': 'u' } }, { labels: { team: 'a' } }],
  ['container.clusters', { maintenancePolicy: { resourceVersion: 'e3b0' }, conditions: [{ message: 'm' }] }, {}],
  ['monitoring.notificationChannels', { type: 'sms', mutationRecords: [{ mutatedBy: 'a' }] }, { type: 'sms' }],
  ['composer.environments', { state: 'RUNNING' }, {}],
  ['cloudscheduler.jobs', { state: 'PAUSED' }, { state: 'PAUSED' }],
])('an import of %s leaves out what Google alone sets', (kind, live, fields) => {
  expect(imported(kind, live)).toEqual(fields);
});

test('a live false stays where a new resource would get true', () => {
  const cdnPolicy = { cacheKeyPolicy: { includeHost: false } };
  const live = { enableCDN: false, cdnPolicy };
  expect(imported('compute.backendServices', live, 'compute_backend_service')).toEqual({ cdnPolicy });
});

test("a state's health and generated labels are not declared, and hold no step", async () => {
  const labels = { team: 'data', 'goog-dataproc-cluster-uuid': 'u' };
  const { inputs, held } = await translateOne('tpu_v2_vm', {
    id: `projects/${project}/locations/${location}-b/nodes/x`,
    zone: `${location}-b`,
    health: 'TIMEOUT',
    labels,
  });
  expect([inputs['it'], held]).toEqual([{ name: expect.any(String), labels: { team: 'data' } }, []]);
});

test("a zero that Google tells from no value holds its step, as a state can't say whether it was set", async () => {
  const pool = {
    network_config: [{ enable_private_nodes: false, pod_range: 'pods' }],
    node_config: [{ flex_start: false }],
  };
  const { held, leftOut } = await translateOne('container_node_pool', { location, cluster: 'main', ...pool });
  expect(held).toEqual(['it']);
  expect(leftOut[WHY.zero]).toEqual(['google_container_node_pool.it: network_config.enable_private_nodes']);
});

test.each([
  [
    'cloud_run_v2_service',
    { scaling: [{ scaling_mode: 'MANUAL', manual_instance_count: 0 }] },
    '"manualInstanceCount":0',
  ],
  [
    'alloydb_cluster',
    { name: null, cluster_id: 'x', automated_backup_policy: [{ enabled: false, location }] },
    '"enabled":false',
  ],
])('a state of %s keeps the zero of %j', async (type, values, written) => {
  const { inputs, held } = await translateOne(type, { location, ...values });
  expect([JSON.stringify(inputs['it']), held]).toEqual([expect.stringContaining(written), []]);
});
