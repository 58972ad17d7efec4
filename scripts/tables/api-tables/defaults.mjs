// Writes tables/documented-defaults.json: the defaults that Google's descriptions state without a condition.
//   node scripts/tables/api-tables/defaults.mjs <folder of discovery documents>
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { documentNames, readDocument } from '../discovery-documents.mjs';
import { commandLine, refuseLossIn } from '../inputs.mjs';
import { shortTypeName, Types } from './fields.mjs';
import { statedDefault } from './stated-default.mjs';

const USAGE = 'node scripts/tables/api-tables/defaults.mjs <folder of discovery documents>';
const GOOGLE = new URL('../../../src/providers/google/', import.meta.url);
const OUT = new URL('tables/documented-defaults.json', GOOGLE);
const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

/** Other wordings, each rewritten to one that `statedDefault` reads. */
const WORDINGS = [
  [/^(Optional|Immutable)\. /, ''],
  [/\bDefault(?: value)?: /g, 'Default is '],
  [/\b(?:default value|default) (?:for this field |of this field )?(?:is set to|is|will be)\b/gi, 'default is'],
  [
    /(?<=\bIf (?:not (?:specified|set|provided)|unspecified|unset), )the (?:[a-z]+ ){1,3}(?=(?:will )?defaults? to)/g,
    '',
  ],
  [/\bThis (?:field |value )?(?:is (?:optional|not required) and )?defaults to\b/g, 'Defaults to'],
  [/,? (?:if|when) (?:not (?:specified|set|provided)|unspecified|unset|omitted)(?=\.(?: |$)|$)/g, ''],
  [
    /\bIf (?:this (?:field |value )?is )?(?:not (?:specified|set|provided)|unspecified|unset), (?:it is assumed to be (\S+)|(\S+) (?:is|will be) (?:used|assumed)\.)/g,
    (_, assumed, used) => `Default is ${assumed ?? `${used}.`}`,
  ],
  [/(?<=(?:efault is|efaults to) \d+)(?:s| seconds?)(?=\.(?: |$)|$)/g, ' seconds'],
];

/** Recorded responses have another default than the description. */
const CONTRADICTED = [
  'BasicYarnAutoscalingConfig.scaleDownMinWorkerFraction',
  'BasicYarnAutoscalingConfig.scaleUpMinWorkerFraction',
  'HiveMetastoreConfig.endpointProtocol',
  'ObservabilityInstanceConfig.queryPlansPerMinute',
];

const STANDS_FOR =
  /(?:default(?:s|ed)? (?:to|as)(?: using)?|default(?: is|:)|(?:same|treated|considered) as|equivalent to) `?(\w+)`?(?: mode| only)?\.?$/i;

/** The value that an enum's `*_UNSPECIFIED` stands for, if its description names no other and no condition. */
function meantByUnspecified({ enum: values = [], enumDescriptions = [] }) {
  const text = (enumDescriptions[values.findIndex((one) => one.endsWith('_UNSPECIFIED'))] ?? '').replace(/\s+/g, ' ');
  const named = values.filter((one) => !one.endsWith('_UNSPECIFIED') && text.split(/\W+/).includes(one));
  const [, meant] = STANDS_FOR.exec(text) ?? [];
  return named.length === 1 && named[0] === meant && !/\b(otherwise|unless|for|currently)\b/i.test(text)
    ? meant
    : undefined;
}

/** The stated default, if it is a value of a field with this notation. */
function defaultOf(name, property, notation) {
  const { description = '' } = property;
  const [type, flags = ''] = notation.split('~');
  const text = WORDINGS.reduce((so, [wording, usual]) => so.replace(wording, usual), description.replace(/\s+/g, ' '));
  // A member of a `oneof` means something by being there.
  const stated = statedDefault(text) ?? (/\d/.test(flags) ? undefined : meantByUnspecified(property));
  if (stated === undefined || flags.includes('*')) return undefined;
  const isInSeconds = text.includes(`${stated} seconds`);
  if (type === 'D') return isInSeconds ? `${stated}s` : /^\d+s$/.exec(stated)?.[0];
  if (isInSeconds && !/Sec(ond)?s?$/.test(name)) return undefined;
  if ('ild'.includes(type)) return /^[\d.]+$/.test(stated) ? Number(stated) : undefined;
  // Without presence, Google reads no value as `false`, whatever the description says.
  if (type === 'b') return { false: false, true: flags.includes('?') || undefined }[stated.toLowerCase()];
  if (type.startsWith('=')) return type.slice(1).split('|').includes(stated) ? stated : undefined;
  return type === 's' && !isInSeconds ? stated : undefined;
}

function defaultsIn(document, packed) {
  return Object.entries(new Types(document).schemas).flatMap(([id, { properties = {} }]) => {
    const type = id in packed ? id : shortTypeName(id);
    return Object.entries(properties).flatMap(([name, property]) => {
      const value = defaultOf(name, property, packed[type]?.[name] ?? '-');
      return value === undefined || CONTRADICTED.includes(`${type}.${name}`) ? [] : [[`${type}.${name}`, value]];
    });
  });
}

const [folder] = commandLine(USAGE, { least: 1 }).positionals;
const documents = documentNames(folder);
const rows = readdirSync(new URL('tables/api-tables', GOOGLE))
  .sort()
  .flatMap((file) => {
    const [[version, { types }]] = Object.entries(readJson(new URL(`tables/api-tables/${file}`, GOOGLE)));
    const api = file.replace(/json$/, version);
    const name = `${api}.json`;
    const defaults = documents.includes(name) ? defaultsIn(readDocument(folder, name), types ?? {}) : [];
    return defaults.length === 0 ? [] : [[api, Object.fromEntries(defaults)]];
  });
refuseLossIn(OUT, Object.fromEntries(rows));
const lines = rows.map(([api, defaults]) => `"${api}":${JSON.stringify(defaults)}`);
writeFileSync(OUT, `{\n${lines.join(',\n')}\n}\n`);
