import { expect, test } from 'vitest';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import {
  Attributes,
  type Block,
  blockOf,
  isEmpty,
  switchRole,
  Untranslatable,
  WHY,
  Withheld,
  whole,
} from '../../../../src/providers/google/definition/terraform-attributes.ts';

const SENSITIVE = new Withheld(WHY.sensitive, 'is sensitive');

test.each<[Block, string]>([
  [{ project: 'p', ring: 'r', name: 'k' }, 'ids'],
  [{ project: 'other', key_ring: 'projects/p/keyRings/r', name: 'k' }, 'a path, which replaces all before it'],
])('a template is filled from attributes (%#)', (values, form) => {
  const attributes = new Attributes(values);
  expect(attributes.fill('projects/{project}/keyRings/{key_ring|ring}/keys/{name}'), form).toBe(
    'projects/p/keyRings/r/keys/k',
  );
  expect(attributes.unused).toEqual([]);
});

test('a needed value that is missing or withheld leaves the resource out', () => {
  for (const name of ['', null, SENSITIVE]) expect(() => new Attributes({ name }).need('name')).toThrow(Untranslatable);
  expect(() => whole([{ inner: SENSITIVE }], 'rule')).toThrow('rule is sensitive');
});

test('a sensitive string is redacted where a variable can take its place, and else reported', () => {
  const attributes = new Attributes({ password: SENSITIVE });
  expect([attributes.secretText('password'), attributes.optional(SENSITIVE, 'note')]).toEqual([REDACTED, '']);
  expect(attributes.omissions).toEqual([{ why: WHY.sensitive, path: 'note', detail: 'note' }]);
});

test('the rest is reported, except what is taken, computed, a switch or empty', () => {
  const quiet = { name: 'a', id: 'b', self_link: 'c', force_destroy: true, state: 'READY', tags: [], off: false };
  const attributes = new Attributes({ ...quiet, colour: 'red', meant: false, token: SENSITIVE });
  attributes.take('name');
  attributes.omitRest(
    (key) => key === 'state',
    (key) => key === 'meant',
  );
  expect(attributes.omissions).toMatchObject([
    { why: WHY.noField, detail: 'colour' },
    { why: WHY.noField, detail: 'meant' },
    { why: WHY.sensitive, detail: 'token' },
  ]);
});

test('a doubt about one element of a list stays', () => {
  const attributes = new Attributes({});
  attributes.note('rules.port', 'unsure');
  attributes.note('rules.port', 'zero');
  expect(attributes.partial).toEqual(['rules.port']);
});

test("an attribute of repeated blocks is configured if one block of a new resource sets it, or each of a stored one's", () => {
  const expressions = { rule: [{ port: { constant_value: 0 } }, {}] };
  const isConfigured = (values: Block) => new Attributes(values, expressions).isConfigured(['rule', 'port']);
  expect([isConfigured({}), isConfigured({ id: 'a' })]).toEqual([true, false]);
});

test("Terraform's switches change what it does, or only how it waits", () => {
  expect(['deletion_protection', 'disable_on_destroy', 'timeouts', 'labels'].map(switchRole)).toEqual([
    'effect',
    'effect',
    'manner',
    null,
  ]);
});

test('an unset attribute is stored in several forms, and a block without attributes as null', () => {
  expect([null, '', 0, false, [], { a: null }].filter((value) => !isEmpty(value))).toEqual([]);
  expect([[null], { a: 0 }, SENSITIVE].filter(isEmpty)).toEqual([]);
  expect([blockOf([null]), blockOf([])]).toEqual([{}, undefined]);
});
