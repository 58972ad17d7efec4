// Finds the values in which a second environment differs from the imported one.

import type { LongStep, Words } from '../../../core/documents/short-form.ts';
import { expression } from '../../../core/documents/terraform-import.ts';
import { isSecretField } from '../../../core/secrets/secret-words.ts';
import {
  isMap,
  isUnknown,
  mapAt,
  textAt,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { containsRange } from '../../kit/access-narrowing.ts';
import { BUCKETS } from '../services/storage/terraform.ts';
import { regionOf } from '../tables/names.ts';
import { DERIVED_DOMAINS } from '../terraform/service-rules.ts';
import { BEFORE_PROJECT, type Mention, PROJECT_KEY, type Variable } from './mentions.ts';
import type { Outside } from './outside-values.ts';
import { isLookup } from './project-lookups.ts';
import { hasWord, stayingProjects, withStayingNames } from './staying-names.ts';
import { inputOf, isGrant, kindOf } from './step-accessors.ts';

interface Text {
  readonly text: string;
  readonly key: string;
}

/** An old project's id may start with a domain. */
const PROJECT_ID = '(?:[a-z0-9.-]+:)?[a-z][a-z0-9-]{4,28}[a-z0-9]';
const PROJECT_IN_NAME = new RegExp(`\\bprojects/(${PROJECT_ID})(?![\\w.:-])(?!/global/images/)`, 'g');
const PROJECT_OF_OTHERS = new RegExp(`(?:\\bprojects/|@|\\.pkg\\.dev/|gcr\\.io/)(${PROJECT_ID})(?=/|\\.iam\\b)`, 'g');
/** The hosts and addresses that Google derives from a project or a region. */
const DOMAINS = [
  'gserviceaccount.com',
  'appspot.com',
  'id.goog',
  'cloud.goog',
  'firebaseapp.com',
  'web.app',
  'run.app',
  'internal',
  ...DERIVED_DOMAINS,
];
/** As a PostgreSQL user, a service account's address ends in `.iam`. */
const GOOGLES_DOMAIN = new RegExp(`^[\\w.@-]*\\.(${DOMAINS.map(RegExp.escape).join('|')}|iam(?![.-]))\\b`);
/** Fields in which dots separate a project, a dataset and a table. */
const HAS_TABLES = /query|table|definitionBody/i;

const NUMBER =
  /(?:\bprojects\/|-(?=\d+\.[\w-]+\.run\.app))(\d{6,})\b|(?<![\w-])(?:service-|bq-)?(\d{6,})(?:-compute)?@[\w.-]+\.gserviceaccount\.com/g;
/** Such a URL has a hash in place of its project and region. */
const HASHED_URL = /(https:\/\/[\w-]+\.a\.run\.app)\b/g;
export const REGION =
  '(?:africa|asia|australia|europe|me|(?:north|south)america|us)-(?:central|(?:north|south)?(?:east|west)?)\\d+';
const REGION_IN_NAME = new RegExp(`(?:^|\\b(?:regions|zones|locations)/)(${REGION})(?:-[a-z])?(?=/|$)`, 'gi');
const ZONE_IN_NAME = new RegExp(`(?:^|\\b(?:zones|locations)/)(${REGION}-[a-z])(?=/|$)`, 'g');
const MULTI_REGION = /^(us|eu|europe|asia)$/i;

export interface Environment {
  /** The variables of the stack's files. */
  readonly ofStack: ValueObject;
  readonly words: Words;
  readonly outside: Outside;
}

/** The variables of these steps, and the ids of other people's projects, inside which no variable is meant. */
export function environmentOf(
  steps: readonly LongStep[],
  { ofStack, words, outside }: Environment,
): { variables: Variable[]; others: string[] } {
  const texts = steps.flatMap(({ tool }) =>
    textsOf({ input: tool['input'] ?? null, options: tool['options'] ?? null }),
  );
  const resources = steps.filter((step) => !isLookup(step));
  const given = new Set(resources.flatMap((step) => Object.values(step.given ?? {})));
  const found = (pattern: RegExp) => matchesIn(texts, pattern);
  const text = outside.isPart ? texts.map((one) => one.text).join('\n') : '';
  const own = ownProjects(resources);
  const staying = stayingProjects(outside.staying, own, text);
  const lookedUp = steps.filter(isLookup).map(({ tool }) => textAt(inputOf(tool), 'project_id'));
  const projects = projectsOf(resources, [...found(PROJECT_IN_NAME), ...lookedUp, ...staying.keys()]).map((one) => ({
    ...one,
    isForeign: own.length > 0 && !own.includes(one.value),
    requiredFor: staying.has(one.value) ? `the project of ${staying.get(one.value)}` : undefined,
  }));
  const ids = new Set(projects.map(({ value }) => value));
  const described = steps.filter(isLookup).flatMap((step) => Object.values(step.given ?? {}));
  const numbers = [...new Set([...found(NUMBER), ...described])].filter((number) => !given.has(number));
  const folders = found(/\bfolders\/(\d+)\b/g).filter((number) => !given.has(`folders/${number}`));
  const follows = (name: string, isBucket: boolean) =>
    isBucket
      ? own.some((id) => hasProjectId(name, id)) || [...words.values()].some((word) => hasWord(name, word))
      : outside.projects.has(matchesIn([{ text: name, key: '' }], NUMBER)[0] ?? '') && name.includes('@');
  const ofSteps = [
    ...projects,
    // A number that has a `describe` step needs its variable only where no result can stand.
    ...numbered('project_number', numbers, () => true).map((one) =>
      outside.isPart ? { ...one, requiredFor: "a project's number" } : one,
    ),
    ...placesOf(texts, ids, ofStack),
    ...bucketsOf(steps, [...ids]),
    ...numbered('service_url', found(HASHED_URL), () => true),
    ...numbered(
      'ip',
      addressesOutsideRanges(texts),
      ({ before, after }) => !/\d\.$/.test(before) && !/^\.\d/.test(after),
    ),
    ...numbered('folder', folders, ({ before, key }) => before.endsWith('folders/') || key === 'folder'),
    ...numbered('organization', found(/\borganizations\/(\d{6,})\b/g), () => true),
    ...numbered('billing_account', found(/(?:^|billingAccounts\/)((?:[\dA-F]{6}-){2}[\dA-F]{6})\b/g), () => true),
  ];
  const variables = withStayingNames(ofSteps, outside.staying, { text, follows }).map((one) => ({
    ...one,
    name: freeName(one.name, one.value, ofStack),
  }));
  // An id that is one plain word may mean something else, and only a word of `--set` could be found in such an id.
  const known = words.size === 0 ? [] : outside.projectIds.filter((id) => id.includes('-'));
  return { variables, others: [...found(PROJECT_OF_OTHERS), ...known].filter((id) => !ids.has(id)) };
}

/**
 * A name to which the stack's files give no other value: that would point the steps at other resources. No other
 * variable's name has two underscores in a row.
 */
export function freeName(name: string, value: string, ofStack: ValueObject): string {
  const isFree = !Object.hasOwn(ofStack, name) || String(ofStack[name]) === value;
  return isFree ? name : freeName(`${name}__imported`, value, ofStack);
}

function textsOf(value: Value, key = ''): Text[] {
  if (isUnknown(value)) return (value.parts ?? []).flatMap((text) => (typeof text === 'string' ? { text, key } : []));
  if (Array.isArray(value)) return value.flatMap((item: Value) => textsOf(item, key));
  if (isMap(value)) return Object.entries(value).flatMap(([inner, member]) => textsOf(member, inner));
  return typeof value === 'string' ? [{ text: value, key }] : [];
}

/** The distinct matches, the most frequent first. */
function matchesIn(texts: readonly Text[], pattern: RegExp): string[] {
  return byFrequency(texts.flatMap(({ text }) => [...text.matchAll(pattern)].map(([, a, b]) => a ?? b ?? '')));
}

/** The distinct values, the most frequent one first. */
export function byFrequency(values: readonly string[]): string[] {
  return [...Map.groupBy(values, (value) => value)].sort(([, a], [, b]) => b.length - a.length).map(([value]) => value);
}

/** `region`, `region_2`: a name that told the value would be wrong in the next environment. */
function numbered(name: string, values: readonly string[], isMeant: Variable['isMeant']): Variable[] {
  return values.map((value, index) => ({
    name: index === 0 ? name : `${name}_${index + 1}`,
    value,
    word: /^\d+$|^[\dA-F-]+$/.test(value) ? '' : value,
    isMeant,
  }));
}

/** `project_web` and `project_data` for `acme-web` and `acme-data`. `main` has the name alone. */
function named(
  name: string,
  values: readonly string[],
  main: string | undefined,
  isMeant: (value: string) => Variable['isMeant'],
) {
  const all = values.map((value) => value.split(/[^a-z0-9]+/));
  const shared = (at: number) => new Set(all.map((words) => words.at(at))).size === 1;
  const shortest = all.reduce((least, { length }) => Math.min(least, length), Infinity);
  let [start, end] = [0, 0];
  while (start < shortest && shared(start)) start++;
  while (start + end < shortest && shared(-end - 1)) end++;
  const taken = new Set<string>();
  return values.map((value, index): Variable => {
    const words = all[index] ?? [];
    const word = value === main ? '' : words.slice(start, words.length - end).join('_');
    const wanted = word === '' ? name : `${name}_${word}`;
    const isFree = !taken.has(wanted) && !isSecretField(wanted) && !/^(number(_\d+)?|\d+)$/.test(word);
    taken.add(wanted);
    return { name: isFree ? wanted : `${name}_${index + 1}`, value, word, isMeant: isMeant(value) };
  });
}

/** The projects that hold the steps' resources. */
function homesOf(steps: readonly LongStep[]): string[] {
  const homes = steps.flatMap(({ tool }) => {
    const [input, options] = [inputOf(tool), mapAt(tool, 'options')];
    const names = ['name', 'parent', 'resource', 'secret', 'network'].map((key) => textAt(input, key));
    const ids = [textAt(input, 'project_id'), textAt(input, 'project'), textAt(options, 'project')];
    const texts = [...ids.map((id) => `projects/${id}`), ...names].map((text) => ({ text, key: '' }));
    return texts.flatMap((text) => matchesIn([text], PROJECT_IN_NAME)).slice(0, 1);
  });
  return byFrequency(homes);
}

/** A grant may well be on a resource of somebody else's project. So grants count only if there is no other step. */
function ownProjects(steps: readonly LongStep[]): string[] {
  const homes = homesOf(steps.filter(({ tool }) => !isGrant(tool)));
  return homes.length > 0 ? homes : homesOf(steps).slice(0, 1);
}

/** The projects that hold the steps' resources, and then those that the steps only use. */
function projectsOf(steps: readonly LongStep[], inNames: readonly string[]): Variable[] {
  const own = homesOf(steps);
  return named('project', [...new Set([...own, ...inNames])], own.length === 1 ? own[0] : undefined, meansProject);
}

/** A project may be named like a team, a service or the company's domain. Those must not change with it. */
function meansProject(id: string): Variable['isMeant'] {
  return (mention) => {
    const { before, after, key } = mention;
    if (BEFORE_PROJECT.test(before) && !/^[\w-]/.test(after)) return true;
    if (before === '' && after === '' && PROJECT_KEY.test(key)) return true;
    const isWord = /^[a-z]+$/.test(id);
    if (isWord) return !/[\w.-]$/.test(before) && /^(@appspot)?\./.test(after) && GOOGLES_DOMAIN.test(after);
    return !isInAddress(mention) && !/\broles\/[\w.]*$/.test(before);
  };
}

/** Whether it is part of an email address or a host name that is not Google's. */
function isInAddress({ before, after, key }: Mention): boolean {
  if (GOOGLES_DOMAIN.test(after) || HAS_TABLES.test(key) || BUCKETS.before.test(before.replace(/[\w.-]+$/, '')))
    return false;
  return /^[\w-]*[.@][A-Za-z]/.test(after) || /@[\w.-]*$/.test(before);
}

function placesOf(texts: readonly Text[], projects: ReadonlySet<string>, ofStack: ValueObject): Variable[] {
  const isMeant = (mention: Mention) => {
    const [, registry] = /^-\w+\.pkg\.dev\/([^/]+)/.exec(mention.after) ?? [];
    return registry === undefined ? !isInAddress(mention) : projects.has(registry);
  };
  const lowerCase = matchesIn(texts, REGION_IN_NAME).map((region) => region.toLowerCase());
  const regions = numbered('region', [...new Set(lowerCase)], isMeant);
  // Not every region has a zone with the same letter.
  const zones = numbered('zone', matchesIn(texts, ZONE_IN_NAME), isMeant).map((zone) => {
    const region = regions.find(({ value }) => value === regionOf(zone.value));
    const name = region && freeName(region.name, region.value, ofStack);
    return { ...zone, definition: unknownOf([expression(`workload.${name}`), zone.value.slice(-2)]) };
  });
  const wide = texts.flatMap(({ text, key }) =>
    key === 'location' ? text : (/\blocations\/(\w+)\//.exec(text)?.[1] ?? []),
  );
  const locations = numbered(
    'location',
    byFrequency(wide.filter((text) => MULTI_REGION.test(text))),
    ({ before, after, key }) =>
      before === '' && after === '' ? key === 'location' : before.endsWith('locations/') && /^(\/|$)/.test(after),
  );
  return [...regions, ...zones, ...locations];
}

/** Another environment has the steps' own ranges again. A subnet that no step declares may have another range there. */
function addressesOutsideRanges(texts: readonly Text[]): string[] {
  const at = (field: string) => byFrequency(texts.filter(({ key }) => key === field).map(({ text }) => text));
  const ranges = at('ipCidrRange');
  return at('networkIP').filter((address) => !ranges.some((range) => containsRange(range, `${address}/32`)));
}

/** No two buckets in the world have the same name. One that has its project's id needs no variable of its own. */
function bucketsOf(steps: readonly LongStep[], projects: readonly string[]): Variable[] {
  const names = steps
    .filter(({ tool }) => kindOf(tool) === BUCKETS.kind)
    .map(({ tool }) => textAt(inputOf(tool), 'name').replace(/^b\//, ''));
  const fixed = names.filter((name) => name !== '' && !projects.some((id) => hasProjectId(name, id)));
  return named(
    'bucket',
    fixed,
    fixed.length === 1 ? fixed[0] : undefined,
    () =>
      ({ before, after, key }) =>
        before === '' && after === ''
          ? /bucket|^value$/i.test(key)
          : BUCKETS.before.test(before) && !/^[\w.-]/.test(after),
  );
}

function hasProjectId(bucket: string, id: string): boolean {
  return (
    bucket.includes(id) &&
    /[^a-z]/.test(id) &&
    new RegExp(`(^|[^a-z0-9])${id}[\\w-]*$`).test(bucket) &&
    !/^[a-z0-9]/.test(bucket.split(id)[1] ?? '')
  );
}
