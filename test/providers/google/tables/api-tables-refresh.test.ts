import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ApiTable } from '../../../../src/providers/google/tables/tables.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const THING = { $ref: 'Thing' };
const PATH = 'v1/things/{id}';
const GET = { httpMethod: 'GET', path: PATH, response: THING };
const PATCH = { httpMethod: 'PATCH', path: PATH, request: THING };

const text = (description = '') => ({ type: 'string', description });
const list = (description: string) => ({ type: 'array', items: text(), description });

/** Runs the generator on an API with one collection. `types` has the properties of each schema. */
function generate(types: Record<string, object>, methods: object = {}, proto = ''): ApiTable {
  const [input, out] = [temporaryFolder(), temporaryFolder()];
  const document = {
    name: 'toy',
    version: 'v1',
    rootUrl: 'https://toy.googleapis.com/',
    servicePath: '',
    methods: { get: GET, patch: PATCH, ...methods },
    schemas: Object.fromEntries(Object.entries(types).map(([name, properties]) => [name, { properties }])),
  };
  writeFileSync(join(input, 'toy.v1.json'), JSON.stringify(document));
  mkdirSync(join(input, 'v1'));
  const service = 'service Toy { option (google.api.default_host) = "toy.googleapis.com"; }';
  writeFileSync(join(input, 'v1/toy.proto'), service + proto);
  execFileSync(process.execPath, [
    'scripts/tables/api-tables/refresh.mjs',
    '--documents',
    input,
    '--protos',
    input,
    '--out',
    out,
  ]);
  return JSON.parse(readFileSync(join(out, 'toy.json'), 'utf8')).v1;
}

it('marks a field only where a sentence is about the field itself', () => {
  const fields = [
    ['shape', text('The shape. Immutable.'), 's~!'],
    ['maker', text('This value may not be\nchanged after the toy has been created.'), 's~!'],
    ['woodType', text('The wood type can only be set during creation.'), 's~!'],
    ['batch', text('Once set, this field is not mutable.'), 's~!'],
    ['labels', text('System keys are immutable.'), 's'],
    ['motor', text('This can only be set during creation or while the toy rests.'), 's'],
    ['coats', list('The coats are applied in the order given.'), '[s~>'],
    ['moves', list('The first match wins.'), '[s~>'],
    ['shelves', list('The order is ignored; shelves are tried in order of height.'), '[s'],
    ['tools', list('These are used in order to build it.'), '[s'],
    ['sensitiveQuery', text(), 's~%'],
    ['code', text('This value is sensitive.'), 's~%'],
    ['title', text('This value is case-sensitive.'), 's'],
  ] as const;
  const { types } = generate({ Thing: Object.fromEntries(fields.map(([name, property]) => [name, property])) });
  expect(types['Thing']).toEqual(Object.fromEntries(fields.map(([name, , notation]) => [name, notation])));
});

it('takes oneof groups and presence from the protos, and their marks where a description is missing', () => {
  const number = { type: 'integer' };
  const Thing = {
    plain: number,
    maxAge: number,
    wrapped: number,
    wheels: number,
    legs: number,
    automatic: { $ref: 'Automatic' },
    serial: number,
    described: text('It changes.'),
  };
  const proto = `message Thing {
    option (google.api.resource) = { pattern: "things/{thing}" };
    message Part { optional int32 plain = 1; }
    int32 plain = 1; // optional int32 plain = 1; }
    optional int32 max_age = 2 [(google.api.field_info) = { format: AGE }];
    google.protobuf.Int32Value wrapped = 3;
    oneof drive { int32 wheels = 4; int32 legs = 5; }
    int32 serial = 6 [(google.api.field_behavior) = IMMUTABLE];
    string described = 7 [(google.api.field_behavior) = IMMUTABLE];
  }`;
  expect(generate({ Thing, Automatic: {} }, {}, proto).types['Thing']).toEqual({
    plain: 'i',
    maxAge: 'i~?',
    wrapped: 'i~?',
    wheels: 'i~?1',
    legs: 'i~?1',
    automatic: '#Automatic~?',
    serial: 'i~!',
    described: 's',
  });
});

it('finds the full view, a wrapped update with its list of fields, setters and list methods', () => {
  const post = (name: string, $ref: string, parameters = {}) => ({
    httpMethod: 'POST',
    path: `${PATH}:${name}`,
    request: { $ref },
    parameters,
  });
  const byRank = { rank: { type: 'integer', location: 'query' } };
  const types = {
    Thing: {
      shop: text(),
      displayName: text(),
      model: text(),
      manual: text('Only returned with view=FULL.'),
      rules: { type: 'array', items: { $ref: 'Rule' } },
    },
    Rule: { rank: { type: 'integer' } },
    Model: { model: text(), requestId: text() },
    Update: {
      thing: THING,
      shop: text('Required. The shop.'),
      updateThingMask: { ...text('Only `display_name` and `manual` can be updated.'), format: 'google-fieldmask' },
    },
  };
  const { get, update, own, lists } =
    generate(types, {
      get: { ...GET, parameters: { view: { type: 'string', location: 'query', enum: ['BASIC', 'FULL'] } } },
      patch: { ...PATCH, request: { $ref: 'Update' } },
      upgrade: post('upgrade', 'Model'),
      compare: post('compare', 'Model'),
      addRule: post('addRule', 'Rule'),
      patchRule: post('patchRule', 'Rule', byRank),
      removeRule: post('removeRule', 'Rule', byRank),
    }).collections['things/*'] ?? {};
  expect(get?.always).toEqual({ view: 'FULL' });
  expect(update).toEqual({ wrapper: 'thing', mask: 'updateThingMask', repeats: 'shop', takes: 'displayName manual' });
  expect(own?.[':upgrade']).toEqual({ sets: 'model' });
  expect(own).not.toHaveProperty(':compare');
  expect(lists).toEqual({ rules: { add: 'addRule', patch: 'patchRule', remove: 'removeRule', key: 'rank' } });
});
