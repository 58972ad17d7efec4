import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { parseStep } from '../../../../src/providers/google/generic/input/parse.ts';
import { createWrite, getRequest } from '../../../../src/providers/google/generic/model/requests.ts';
import { Resource } from '../../../../src/providers/google/generic/model/resource.ts';
import { policyMethods } from '../../../../src/providers/google/iam/methods.ts';
import { fill } from '../../../../src/providers/google/tables/names.ts';
import { serviceNames } from '../../../../src/providers/google/tables/tables.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

it('keeps the tables under 700 kB gzipped', () => {
  const sizes = serviceNames().map(
    (service) => gzipSync(readFileSync(`src/providers/google/tables/api-tables/${service}.json`)).length,
  );
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(700_000);
});

it('resolves a name in every collection, and each create that can carry the name does', () => {
  const kinds = serviceNames().flatMap((service) => GENERIC_KINDS.kindsOf(service));
  const faulty = kinds.flatMap((kind) => {
    const api = GENERIC_KINDS.named(kind)?.api;
    if (api === undefined) return [kind];
    return api.collections().flatMap(({ pattern, version }) => {
      const name = fill(pattern.replace(/^\*\/\*/, 'projects/*').replace(/\*$/, 'the-id'), [...'abcdefghij']);
      const resource = Resource.find(api, { name, '@version': version });
      if (resource === null || !/^[\w.-]+\.googleapis\.com$/.test(getRequest(resource, name).service))
        return [`${kind} ${name}`];
      const carries = Object.keys(resource.collection.create?.carries ?? {}).length > 0;
      return carries && !JSON.stringify(createWrite(resource).build({ name, body: {} })).includes('the-id')
        ? [`${kind} ${name}`]
        : [];
    });
  });
  expect(kinds.length).toBeGreaterThan(1500);
  expect(faulty).toEqual([]);
});

it('accepts the example of each refinement', () => {
  const problems = GENERIC_KINDS.refinements.flatMap(({ kind, example }) => {
    if (example === undefined) return [];
    const api = GENERIC_KINDS.named(kind)?.api;
    return api === undefined
      ? [kind]
      : parseStep(api, 'ensure', { input: example }).problems.map(({ detail }) => `${kind}: ${detail}`);
  });
  expect(problems).toEqual([]);
});

it.each([
  ['pubsub', 'projects/p/topics/t', 'GET v1/projects/p/topics/t:getIamPolicy POST'],
  ['storage', 'b/x', 'GET storage/v1/b/x/iam PUT'],
  [
    'compute',
    'projects/p/regions/r/subnetworks/s',
    'GET compute/v1/projects/p/regions/r/subnetworks/s/getIamPolicy POST',
  ],
  ['compute', 'projects/p/global/routes/r', null],
])('knows the policy methods of %s %s', (service, name, expected) => {
  const found = policyMethods(service, name);
  expect(found && `${found.get.method} ${found.get.path} ${found.set.method}`).toBe(expected);
});

it('prints the fields that a refresh changes', () => {
  const [documents, out] = [temporaryFolder(), temporaryFolder()];
  writeFileSync(join(documents, 'toy.proto'), '');
  const refresh = (properties: object) => {
    const get = { httpMethod: 'GET', path: 'v1/things/{id}', response: { $ref: 'Thing' } };
    const methods = { get, patch: { ...get, httpMethod: 'PATCH', request: get.response } };
    const document = {
      name: 'toy',
      version: 'v1',
      rootUrl: 'https://toy.googleapis.com/',
      servicePath: '',
      methods,
      schemas: { Thing: { properties } },
    };
    writeFileSync(join(documents, 'toy.v1.json'), JSON.stringify(document));
    return execFileSync(
      process.execPath,
      ['scripts/tables/api-tables/refresh.mjs', '--documents', documents, '--protos', documents, '--out', out],
      {
        encoding: 'utf8',
      },
    );
  };
  expect(refresh({ size: { type: 'integer' }, colour: { type: 'string' } })).toBe('+ toy\n');
  expect(refresh({ size: { type: 'integer', description: 'Optional. Immutable. The size.' } })).toBe(
    '~ toy v1 types Thing size: "i" -> "i~!" (now fixed)\n- toy v1 types Thing colour\n',
  );
});
