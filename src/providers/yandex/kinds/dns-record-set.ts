import * as z from 'zod/mini';
import { listAt, textAt, type ValueObject } from '../../../core/values/value.ts';
import { choiceField, numberField, problem, textField } from '../../kit/inputs.ts';
import { defineChild } from '../children/child.ts';
import { repeated, setField, sorted, without } from '../inputs/fields.ts';
import { domainRule, matches } from '../inputs/formats.ts';
import { reference } from '../kind.ts';
import type { ChildChange, ChildCommands, Words } from '../model.ts';
import { freeText, int, listOf, word } from '../yc/answers.ts';
import { dnsZone } from './dns-zone.ts';

const TYPES = ['A', 'AAAA', 'ANAME', 'CAA', 'CNAME', 'HTTPS', 'MX', 'NS', 'PTR', 'SRV', 'SVCB', 'TXT'];
/** Their data is one name, which the server ends with a dot. */
const NAME_TYPES = ['ANAME', 'CNAME', 'NS', 'PTR'];
const PIECE = /"((?:[^"\\]|\\.)*)"/g;

const dataRule = matches(/^[ -~]{1,1024}$/, 'A value of a record has 1 to 1024 printable ASCII characters.', /[ -~]/);

export const dnsRecordSet = defineChild(
  {
    kind: 'dns_record_set',
    service: 'dns',
    noun: 'record set',
    plural: 'record sets',
    outputs: ['name', 'type'],
    // The first version whose records have descriptions.
    needsVersion: () => '0.197.0',
    fields: [
      reference('dns_zone', dnsZone, 'replace', { required: true }),
      {
        input: textField('name', {
          required: true,
          rule: domainRule,
          normalize: (name) => name.toLowerCase().replace(/\.?$/, '.'),
        }),
        change: 'replace',
      },
      {
        input: choiceField('type', TYPES, { required: true, normalize: (type) => type.toUpperCase() }),
        change: 'replace',
      },
      { input: numberField('ttl', { min: 0, max: 2_147_483_647 }), change: 'in place' },
      {
        input: setField(textField('data', { rule: dataRule }), { required: true, min: 1, max: 100 }),
        change: 'in place',
      },
    ],
    defaults: () => ({ ttl: 600 }),
    check: checkData,
  },
  {
    parents: ['dns_zone_id'],
    list: ({ id: zoneId }) => ['dns', 'zone', 'list-records', '--id', zoneId],
    listKey: 'record_sets',
    row: z.object({
      name: z.string().check(z.regex(/^[^\s-]\S{0,254}$/)),
      type: word,
      ttl: z._default(int, 0),
      data: listOf(z.string()),
      description: freeText,
    }),
    item: ({ name, type, ttl, data, description }) => ({
      key: `${name}/${type}`,
      description,
      isBuiltIn:
        type === 'SOA' ||
        (type === 'NS' && data.every((server) => /^ns[\w.]*\.yandex(cloud)?\.net\.$|^ns\.internal\.$/.test(server))),
      fields: { name, type, ttl, data: sorted(type === 'TXT' ? data.map(joinPieces) : data) },
      // The server deletes a value only in its own spelling.
      outputs: { name, type, stored: data },
    }),
    keyOf: ({ name, type }) => `${name}/${type}`,
    isMarked: true,
    isRepeatable: true,
    // An operation does not say which set it changed.
    isWrittenBy: (metadata) => /RecordSets/.test(String(metadata['@type'])),
    inDeletedParent: 'error',
    misfit: ({ zone }, { name }) =>
      `.${name}`.endsWith(`.${zone}`) || zone === '.'
        ? null
        : `The name ${name} is not in the zone ${zone}; write the full name.`,
    // The API replaces the whole set, but the reference of `yc` says that it keeps the TTL.
    ifKept: { ttl: 'If this yc keeps the TTL of a set, plan with --replace, which deletes the set and adds it again.' },
    create: (change) => [adding('add-records', change, listAt(change.desired, 'data'))],
    update,
    remove: (change) => [removing(change, [])],
  },
);

function checkData(values: ValueObject) {
  const [type, data] = [textAt(values, 'type'), listAt(values, 'data')];
  const texts = data.filter((value) => typeof value === 'string');
  if (type === 'CNAME' && data.length > 1) return [problem(['data'], 'A CNAME has one value.')];
  if (type === 'TXT' && texts.some((text) => text.startsWith('"')))
    return [problem(['data'], 'Write a TXT value without its quotes: infra adds them.')];
  if (NAME_TYPES.includes(type) && texts.some((text) => !text.endsWith('.')))
    return [problem(['data'], `The value of a ${type} record is a full name that ends with a dot.`)];
  return [];
}

/** A long text comes back in quoted pieces. */
function joinPieces(text: string): string {
  if (!text.startsWith('"')) return text;
  return [...text.matchAll(PIECE)].map(([, piece = '']) => piece.replace(/\\(.)/g, '$1')).join('');
}

/** Adds before it deletes, so that the name always resolves. Only a new TTL relies on `replace-records` for several values. */
function update(change: ChildChange): ChildCommands {
  const [wanted, live] = [listAt(change.desired, 'data'), listAt(change.actual, 'data')];
  const hasNewTtl = 'ttl' in change.changed;
  if (!hasNewTtl && !('data' in change.changed)) return [];
  if (hasNewTtl || wanted.length === 1) return [adding('replace-records', change, wanted)];
  const added = without(wanted, live);
  return [
    ...(added.length === 0 ? [] : [adding('add-records', change, added)]),
    ...(without(live, wanted).length === 0 ? [] : [removing(change, wanted)]),
  ];
}

function adding(verb: string, { parent, desired, marker }: ChildChange, values: readonly unknown[]): Words {
  const { name, ttl, type } = desired;
  const spelled = (value: unknown) => (type === 'TXT' ? `"${String(value).replace(/["\\]/g, '\\$&')}"` : value);
  const records = repeated('--record', values, (value) => `${name} ${ttl} ${type} ${spelled(value)}`);
  return ['dns', 'zone', verb, '--id', parent.id, ...records, '--description', marker];
}

function removing({ parent, actual, resource }: ChildChange, kept: readonly unknown[]): Words {
  const { name, ttl, type } = actual;
  const isKept = (value: string) => kept.includes(type === 'TXT' ? joinPieces(value) : value);
  const values = listAt(resource, 'stored')
    .map(String)
    .filter((value) => !isKept(value));
  return [
    'dns',
    'zone',
    'delete-records',
    '--id',
    parent.id,
    ...repeated('--record', values, (value) => `${name} ${ttl} ${type} ${value}`),
  ];
}
