// Real fields and values are taken out of the tables, as if Google had added them since.
import { expect, test, vi } from 'vitest';
import { withValue } from '../../../../../src/core/value-paths.ts';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import type * as Tables from '../../../../../src/providers/google/tables/tables.ts';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { beside } from '../../../../support/scenes/terraform-states.ts';

vi.mock('../../../../../src/providers/google/tables/tables.ts', async (original) => {
  const tables = await original<typeof Tables>();
  const fields =
    /"(sizeAboveBytes|matchesSuffix|maxAgeSeconds|notFoundPage|logging|messageRetentionDuration|allowedPersistenceRegions|functionName|firstRevisionId)":"/g;
  const tableOf = (service: string, version: string) => {
    const table = tables.tableOf(service, version);
    const types = JSON.stringify(table.types).replace(fields, '"former_$1":"').replaceAll('|JSON|BINARY', '|TEXT');
    return { ...table, types: JSON.parse(types) };
  };
  return { ...tables, tableOf };
});

const BASES = {
  'storage.buckets': {
    name: 'b/acme-files',
    project: 'acme-logs',
    location: 'EU',
    lifecycle: { rule: [{ action: { type: 'Delete' }, condition: { age: 30 } }] },
    cors: [{ origin: ['https://acme.example'] }],
    website: { mainPageSuffix: 'index.html' },
  },
  'pubsub.topics': {
    name: `${PROJECT}/topics/audit`,
    schemaSettings: { schema: 'projects/elsewhere/schemas/event' },
    messageTransforms: [{ javascriptUdf: { code: 'code' } }],
  },
} satisfies Record<string, JsonObject>;

test.each<[keyof typeof BASES, string, 'written' | 'named', Json, Json]>([
  ['storage.buckets', 'lifecycle.rule.0.condition.sizeAboveBytes', 'written', '900', '800'],
  ['storage.buckets', 'lifecycle.rule.0.condition.matchesSuffix', 'written', ['.a'], ['.b']],
  ['storage.buckets', 'cors.0.maxAgeSeconds', 'written', 60, 90],
  ['storage.buckets', 'website.notFoundPage', 'named', 'a.html', 'b.html'],
  ['storage.buckets', 'logging', 'named', { logBucket: 'logs-a' }, { logBucket: 'logs-b' }],
  ['pubsub.topics', 'messageRetentionDuration', 'named', '600s', '900s'],
  ['pubsub.topics', 'messageStoragePolicy.allowedPersistenceRegions', 'named', ['us-east1'], ['us-west1']],
  ['pubsub.topics', 'messageTransforms.0.javascriptUdf.functionName', 'written', 'a', 'b'],
  ['pubsub.topics', 'schemaSettings.firstRevisionId', 'named', 'a', 'b'],
  ['pubsub.topics', 'schemaSettings.encoding', 'written', 'JSON', 'BINARY'],
])('%s: %s is created, edited, found as drift, %s by an import, and cleared', async (kind, place, how, one, other) => {
  const cloud = await openProject();
  const [keys, path] = [place.split('.'), place.replace('.0', '')];
  const applyWith = async (value: Json) => {
    const step = google('it', `${kind}.ensure`, withValue(BASES[kind], keys, value), { unchecked: [path] });
    const { writes } = await applySteps(cloud, [step], { stack: 'app' });
    expect(writes).toHaveLength(1);
  };
  await applyWith(one);
  await applyWith(other);
  expectExit(await beside(cloud, 'drift --stack app'), 0);

  const { name, project: _project, ...fields } = withValue(BASES[kind], keys, one);
  if (kind === 'storage.buckets') await cloud.outOfBand('PATCH', `/storage/v1/${name}`, fields, 'storage');
  else await cloud.outOfBand('PATCH', `/v1/${name}`, { topic: fields, updateMask: keys[0] }, 'pubsub');
  expectExit(await beside(cloud, 'drift --stack app'), 2);

  expectExit(await beside(cloud, `import --from ${PROJECT} --kind ${kind} --stack app --out found.yaml`), 0);
  expect(cloud.readText('found.yaml')).toContain(how === 'written' ? `unchecked: [${path}]` : `Left as it is: ${path}`);
  expect((await cloud.planOf('found.yaml')).plan.steps).toMatchObject([{ change: 'none' }]);
  await applyWith(null);
});
