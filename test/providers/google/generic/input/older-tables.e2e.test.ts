// Real fields and values are taken out of the tables, as if Google had added them since.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { memberAt, withValue } from '../../../../../src/core/value-paths.ts';
import { type Json, type JsonObject, omit } from '../../../../../src/core/values/value.ts';
import { Cloud, expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { infra, preloading, type RunsInfra } from '../../../../support/program/cli-process.ts';
import { READER } from '../../../../support/scenes/terraform-states.ts';

const OLDER_TABLES = preloading(new URL('../support/older-tables.cjs', import.meta.url));
const olderInfra: RunsInfra = (argv, options) => infra(argv, { ...options, env: { ...options?.env, ...OLDER_TABLES } });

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

const NEWER: [kind: string, place: string, byImport: 'written' | 'named', one: Json, other: Json][] = [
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
];

test.each(Object.entries(BASES))(
  'newer fields of %s are created, edited, watched, imported and cleared',
  async (kind, base) => {
    const cloud = new Cloud((await openProject()).emulator, olderInfra);
    cloud.writeText('.config/infra/config.yaml', READER);
    const run = (line: string) =>
      cloud.run([...line.split(' '), '--credential', 'reader', '--endpoint', cloud.emulator.url]);
    const rows = NEWER.filter(([own]) => own === kind).map(([, place, byImport, one, other]) => ({
      keys: place.split('.'),
      path: place.replace('.0', ''),
      byImport,
      one,
      other,
      none: null,
    }));
    const inputWith = (side: 'one' | 'other' | 'none') =>
      rows.reduce<JsonObject>((input, row) => withValue(input, row.keys, row[side]), base);
    const isBucket = kind === 'storage.buckets';
    const call = (method: string, body?: object) =>
      cloud.outOfBand(method, `${isBucket ? '/storage' : ''}/v1/${base.name}`, body, isBucket ? 'storage' : 'pubsub');
    const applyWith = async (side: 'one' | 'other' | 'none') => {
      const unchecked = rows.map(({ path }) => path);
      await applySteps(cloud, [google('it', `${kind}.ensure`, inputWith(side), { unchecked })], { stack: 'app' });
      const live: Json = Object(await call('GET'));
      expect(rows.map(({ keys }) => memberAt(live, keys) ?? null)).toEqual(rows.map((row) => row[side]));
    };
    await applyWith('one');
    await applyWith('other');
    rmSync(join(cloud.folder, 'playbook.yaml'));
    expectExit(await run('drift --stack app'), 0);

    const fields = omit(inputWith('one'), ['name', 'project']);
    await call('PATCH', isBucket ? fields : { topic: fields, updateMask: Object.keys(fields).join() });
    const drifted = await run('drift --stack app');
    expectExit(drifted, 2);
    for (const { keys } of rows) expect(drifted.stdout).toContain(keys.at(-1));

    expectExit(await run(`import --no-short --from ${PROJECT} --kind ${kind} --stack app --out found.yaml`), 0);
    for (const { path, byImport } of rows)
      expect(cloud.readText('found.yaml')).toContain(byImport === 'written' ? `- ${path}` : `Left as it is: ${path}`);
    expect((await cloud.planOf('found.yaml')).plan.steps).toMatchObject([{ change: 'none' }]);
    await applyWith('none');
  },
);
