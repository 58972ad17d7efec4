import { isIPv4, isIPv6 } from 'node:net';
import * as z from 'zod/mini';
import type { Diagnostic } from '../../../core/diagnostics.ts';
import { diagnostic } from '../../../core/diagnostics.ts';
import { listAt, textAt, type ValueObject } from '../../../core/values/value.ts';
import { choiceField, numberField, problem, textField } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { defineChild } from '../children/child.ts';
import { markerOf } from '../children/identity.ts';
import { isSameReference, reference } from '../define-kind.ts';
import { setField, sorted, without } from '../inputs/fields.ts';
import { domainRule, matches, quoted } from '../inputs/formats.ts';
import type { ChildChange, ChildCommands, Inspected, Inspection, LinkedStep, Words } from '../kind-types.ts';
import { isCredential } from '../read/credentials.ts';
import { repeated } from '../yc/flag-values.ts';
import { freeText, int, listOf, word } from '../yc/response-schemas.ts';
import { dnsZone } from './dns-zone.ts';

const TYPES = ['A', 'AAAA', 'ANAME', 'CAA', 'CNAME', 'HTTPS', 'MX', 'NS', 'PTR', 'SRV', 'SVCB', 'TXT'];
/** Their data is one name, which the server ends with a dot. */
const NAME_TYPES = ['ANAME', 'CNAME', 'NS', 'PTR'];
/** Their data has only numbers and names, in which DNS ignores the case. */
const CASELESS_TYPES = [...NAME_TYPES, 'MX', 'SRV'];
/** The form of a value, and an example. Each group is a number of 16 bits. */
const FORMS: Readonly<Record<string, readonly [form: RegExp, example: string]>> = {
  MX: [/^(\d+) +\S+$/, '10 mail.example.com.'],
  SRV: [/^(\d+) +(\d+) +(\d+) +\S+$/, '10 70 8080 host.example.com.'],
  CAA: [/^(\d+) +[a-zA-Z0-9]+ +\S/, '0 issue "ca.example.net"'],
  HTTPS: [/^(\d+) +\S/, '1 . alpn=h2'],
  SVCB: [/^(\d+) +\S/, '1 . alpn=h2'],
};
/** Which word of a value is a host name. */
const HOST_WORD: Readonly<Record<string, number>> = {
  ANAME: 0,
  CNAME: 0,
  NS: 0,
  PTR: 0,
  MX: 1,
  HTTPS: 1,
  SVCB: 1,
  SRV: 3,
};
const PIECE = /"((?:[^"\\]|\\.)*)"/g;

const ADD_DOT = 'Add the dot. It may follow a result, as in "{{ steps.api.resource.domain }}."';

const dataRule = matches(/^[ -~]{1,1024}$/, 'A value of a record has 1 to 1024 printable ASCII characters.', /[ -~]/);

/** The names that the cloud gives to machines, database hosts, its own servers, and the addresses of all these. */
const CLOUDS_OWN_NAME = /(^|\.)((ns|auto|[a-z-]+\d)\.internal|yandexcloud\.net|(in-addr|ip6)\.arpa)\.$/;

export const dnsRecordSet = defineChild(
  {
    kind: 'dns_record_set',
    service: 'dns',
    noun: 'record set',
    plural: 'record sets',
    data: 'none',
    roles: { read: 'dns.viewer', prefixes: ['dns'] },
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
      // `replace-records` keeps the TTL of a set that exists, and no other command sets it.
      { input: numberField('ttl', { min: 0, max: 2_147_483_647 }), change: 'replace' },
      {
        input: setField(textField('data', { rule: dataRule }), { required: true, min: 1, max: 100 }),
        change: 'in place',
      },
    ],
    succession: {
      clashes: [
        {
          reason: 'A name has a CNAME or other records, never both.',
          between: (old, next) => old['dns_zone_id'] === next['dns_zone_id'] && excludeEachOther(old, next),
        },
      ],
    },
    input: { defaults: () => ({ ttl: 600 }), check: checkData },
    results: { outputs: ['name', 'type'] },
    links: { check: besideAlias },
    requests: {
      // The first version whose records have descriptions.
      needsVersion: () => '0.197.0',
    },
  },
  {
    parents: ['dns_zone_id'],
    list: ({ id: zoneId }) => ['dns', 'zone', 'list-records', '--id', zoneId],
    listKey: 'record_sets',
    row: z.object({
      name: z.string(),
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
      isUsualInBuiltInParent: CLOUDS_OWN_NAME.test(name),
      fields: { name, type, ttl, data: sorted(type === 'TXT' ? data.map(joinPieces) : data) },
      // The server deletes a value only if it is given in the server's normalised form.
      outputs: { name, type, stored: data, ...(isKept(description) && { description }) },
    }),
    keyOf: ({ name, type }) => `${name}/${type}`,
    inspect: inDeclaredSpelling,
    changeNotes: async ({ item, changed, successor }) => {
      if (successor !== undefined) return successor['name'] === item.fields['name'] ? [GAP] : [];
      return changed && isCredential(item.description ?? '') ? [DESCRIPTION_LOST] : [];
    },
    addsFirst: 'data',
    isMarked: true,
    isRepeatable: true,
    // An operation does not say which set it changed.
    isWrittenBy: (metadata) => /RecordSets/.test(String(metadata['@type'])),
    inDeletedParent: 'error',
    misfit,
    create: (change) => [adding('add-records', change, listAt(change.desired, 'data'))],
    update,
    remove: (change) => [removing(change, [])],
  },
);

const DESCRIPTION_LOST = diagnostic(
  'SETTINGS_LOST',
  'The update loses the live description, which looks like a secret and must not become an argument of yc.',
);

const GAP = diagnostic(
  'INTERRUPTS',
  "The record set is deleted first, so its name does not resolve until the new one is created. A resolver that asks in between remembers that for as long as the zone's SOA record allows.",
  { hint: 'Apply at a time when that does no harm.' },
);

/** Whether an update sends this live description again. */
function isKept(description: string): boolean {
  return description !== '' && !markerOf({ description }) && !isCredential(description);
}

function checkData(values: ValueObject) {
  const [type, data] = [textAt(values, 'type'), listAt(values, 'data')];
  const texts = data.filter((value) => typeof value === 'string');
  if (type === 'CNAME' && data.length > 1) return [problem(['data'], 'A CNAME has one value.')];
  if (type === 'TXT' && texts.some((text) => text.startsWith('"')))
    return [problem(['data'], 'Write a TXT value without its quotes: infra adds them.')];
  const url = texts.map((text) => text.split(/ +/)[HOST_WORD[type] ?? -1] ?? '').find(isLikeUrl);
  if (url !== undefined) {
    const hint = 'Leave out the scheme, port and path. A gateway has its host name in the result "domain".';
    return [problem(['data'], `${quoted(url)} is no host name.`, 'INVALID_VALUE', hint)];
  }
  if (NAME_TYPES.includes(type) && texts.some((text) => !/^\S*\.$/.test(text)))
    return [
      problem(['data'], `The value of a ${type} record is a full name that ends with a dot.`, 'INVALID_VALUE', ADD_DOT),
    ];
  const [form, example] = FORMS[type] ?? [];
  const malformed =
    form &&
    texts.find(
      (text) =>
        !form
          .exec(text)
          ?.slice(1)
          .every((number) => Number(number) < 2 ** 16),
    );
  if (malformed !== undefined)
    return [problem(['data'], `${quoted(malformed)} is no value of the type ${type}, such as ${example}`)];
  const isAddress = { A: isIPv4, AAAA: isPlainIPv6 }[type];
  const wrong = isAddress && texts.find((text) => !isAddress(text));
  if (wrong !== undefined)
    return [problem(['data'], `${quoted(wrong)} is no address for a record of the type ${type}.`)];
  const meanings = texts.map((text) => meaningOf(type, text));
  const twice = texts.find((_, at) => meanings.indexOf(meanings[at] ?? '') < at);
  return twice === undefined ? [] : [problem(['data'], `${quoted(twice)} is another form of a value before it.`)];
}

/** The name of a reverse zone may have a slash, as in `0/25.2.0.192.in-addr.arpa.`. */
function isLikeUrl(host: string): boolean {
  return /[:?#]/.test(host) || (host.includes('/') && !/\.arpa\.?$/i.test(host));
}

function misfit({ zone }: ValueObject, { name, type }: ValueObject): string | null {
  if (typeof zone !== 'string' || typeof name !== 'string') return null;
  if (!`.${name}`.endsWith(`.${zone}`) && zone !== '.')
    return `The name ${name} is not in the zone ${zone}; write the full name, such as ${name.split('.')[0]}.${zone}`;
  return name === zone && type === 'CNAME' ? `A CNAME can't have the zone's own name ${zone} Use an ANAME.` : null;
}

/** A name that has a CNAME has no other records. */
function excludeEachOther(one: ValueObject, other: ValueObject): boolean {
  return one['name'] === other['name'] && (one['type'] === 'CNAME') !== (other['type'] === 'CNAME');
}

function besideAlias(sets: readonly LinkedStep[]): readonly Diagnostic[] {
  const known = sets.filter(({ values }) => textAt(values, 'name') !== '' && textAt(values, 'type') !== '');
  const byName = Map.groupBy(known, ({ values }) => textAt(values, 'name'));
  return known.flatMap((alias) => {
    const isInTheWay = (set: LinkedStep) =>
      excludeEachOther(alias.values, set.values) && isSameReference(alias, 'dns_zone_id', set, 'dns_zone_id');
    const other = alias.values['type'] === 'CNAME' ? byName.get(textAt(alias.values, 'name'))?.find(isInTheWay) : null;
    const detail = `A name with a CNAME has no other records, but ${other?.step.address} has the same name.`;
    return other ? [stepDiagnostic(alias.step, problem(['type'], detail, 'INPUT_CONFLICT', 'type: ANAME'))] : [];
  });
}

function isPlainIPv6(text: string): boolean {
  return isIPv6(text) && !text.includes('%');
}

/** Normalises a record's value. The cloud stores `2001:db8::1` as `2001:db8:0:0:0:0:0:1`. */
function meaningOf(type: unknown, value: string): string {
  if (type === 'AAAA' && isPlainIPv6(value)) return new URL(`http://[${value}]`).hostname;
  return CASELESS_TYPES.includes(String(type)) ? value.toLowerCase().replace(/ +/g, ' ') : value;
}

function inDeclaredSpelling({ item, desired, applied }: Inspection): Inspected {
  const { type } = item.fields;
  const declared = [...listAt(applied, 'data'), ...listAt(desired, 'data')].map(String);
  const spellings = new Map(declared.map((value) => [meaningOf(type, value), value]));
  const data = listAt(item.fields, 'data')
    .map(String)
    .map((value) => spellings.get(meaningOf(type, value)) ?? value);
  return { ...item, fields: { ...item.fields, data: sorted(data) } };
}

/** A long string comes back in quoted pieces. */
function joinPieces(text: string): string {
  if (!text.startsWith('"')) return text;
  return [...text.matchAll(PIECE)].map(([, piece = '']) => piece.replace(/\\(.)/g, '$1')).join('');
}

/** Adds before it deletes, so that the name always resolves. */
function update(change: ChildChange): ChildCommands {
  const [wanted, live] = [listAt(change.desired, 'data'), listAt(change.actual, 'data')];
  if (!('data' in change.changed)) return [];
  if (wanted.length === 1) return [adding('replace-records', change, wanted)];
  const added = without(wanted, live);
  return [
    ...(added.length === 0 ? [] : [adding('add-records', change, added)]),
    ...(without(live, wanted).length === 0 ? [] : [removing(change, wanted)]),
  ];
}

function adding(verb: string, { parent, desired, resource, marker }: ChildChange, values: readonly unknown[]): Words {
  const { name, ttl, type } = desired;
  const spelled = (value: unknown) => (type === 'TXT' ? `"${String(value).replace(/["\\]/g, '\\$&')}"` : value);
  const records = repeated('--record', values, (value) => `${name} ${ttl} ${type} ${spelled(value)}`);
  // Only a create needs the marker, so an update keeps a description that somebody else has written.
  const description = textAt(resource, 'description') || marker;
  return ['dns', 'zone', verb, '--id', parent.id, ...records, '--description', description];
}

function removing({ parent, actual, resource }: ChildChange, kept: readonly unknown[]): Words {
  const { name, ttl, type } = actual;
  const meanings = kept.map((value) => meaningOf(type, String(value)));
  const stays = (value: string) => meanings.includes(type === 'TXT' ? joinPieces(value) : meaningOf(type, value));
  const values = listAt(resource, 'stored')
    .map(String)
    .filter((value) => !stays(value));
  return [
    'dns',
    'zone',
    'delete-records',
    '--id',
    parent.id,
    ...repeated('--record', values, (value) => `${name} ${ttl} ${type} ${value}`),
  ];
}
