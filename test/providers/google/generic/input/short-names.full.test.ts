import { expect, it } from 'vitest';
import { ACTIONS, GENERIC_KINDS, RULE_BOOK } from '../../../../../src/providers/google/actions.ts';
import { googleCatalogue } from '../../../../../src/providers/google/catalogue.ts';
import { mayOmitName } from '../../../../../src/providers/google/generic/model/collections.ts';
import { Field } from '../../../../../src/providers/google/generic/model/field.ts';
import { namingOf } from '../../../../../src/providers/google/generic/model/name-templates.ts';
import { references as table } from '../../../../../src/providers/google/services/references.ts';
import { resultsAsIds } from '../../../../../src/providers/google/services/results-as-ids.ts';
import { serviceNames } from '../../../../../src/providers/google/tables/tables.ts';
import { linked, stepOf } from '../../support/steps.ts';

const KEYS = { project: 'acme-shop', region: 'europe-west1', zone: 'europe-west1-b' };

const NO_WORD = 'its path has an id of its own without a word before it, so no input can be named after that id';
const OWN_INPUTS =
  'its inputs are not named after its path; test/providers/google/generic/input/short-forms.cli.test.ts has them';
const TOP_LEVEL = 'a step without `parent` has always meant the collection at the top of its API';
/** The kinds that the paths and the keys alone don't complete, and why. */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  'aiplatform.batchPredictionJobs': TOP_LEVEL,
  'aiplatform.datasets': TOP_LEVEL,
  'airquality.mapTypes.heatmapTiles': NO_WORD,
  'compute.networks.peerings': OWN_INPUTS,
  'content.pubsubnotificationsettings': NO_WORD,
  'dns.managedZones.rrsets': OWN_INPUTS,
  'jobs.companies': TOP_LEVEL,
  'pollen.mapTypes.heatmapTiles': NO_WORD,
  'remotebuildexecution.actionResults': NO_WORD,
  'sqladmin.instances.drReplicas': OWN_INPUTS,
};

const singular = (word: string) =>
  ({ b: 'bucket', o: 'object' })[word] ?? word.replace(/ies$/, 'y').replace(/(?<=ss|x|sh|tch)es$|(?<!s)s$/, '');

/** A resource of this pattern, as a person would write it at length and in short. */
function formsOf(kind: string, pattern: string, hasName: boolean) {
  const words = pattern.replace(/^\*\/\*/, 'projects/*').split('/');
  const short: Record<string, string> = {};
  const placeAt = /^(projects|folders|organizations|billingAccounts)$/.test(words[0] ?? '') ? 3 : 1;
  const location = GENERIC_KINDS.named(kind)?.api.rules.shortForm.location ?? 'region';
  const places = { regions: KEYS.region, zones: KEYS.zone, locations: { ...KEYS, global: 'global' }[location] };
  const segments = words.map((word, at) => {
    const collection = words[at - 1] ?? '';
    if (word !== '*') return word;
    const isOwn = hasName && at === words.length - 1;
    if (!isOwn && at === 1 && collection === 'projects') return KEYS.project;
    if (!isOwn && at === placeAt && collection in places) return places[collection as keyof typeof places];
    const id = isOwn ? 'orders-web' : `holder-${at}`;
    short[isOwn ? 'name' : singular(collection)] = id;
    return kind.startsWith('iam.') && collection === 'serviceAccounts' ? `${id}@acme-shop.iam.gserviceaccount.com` : id;
  });
  // Where the path has no word for a parent's id, the step gives its whole parent.
  const hasBareId = words.some((word, at) => word === '*' && (words[at - 1] ?? '*') === '*');
  const parent = segments.slice(0, -2).join('/');
  return {
    long: segments.join('/'),
    short: hasBareId && hasName && words.at(-2) !== '*' ? { parent, name: 'orders-web' } : short,
  };
}

/** The form that a short step has unless its input says otherwise: a project's, and global before zonal before regional. */
function usualOf<T extends { pattern: string }>(collections: readonly T[]): T | undefined {
  const rank = ({ pattern }: T) =>
    (/^(projects|\*)\//.test(pattern) ? 0 : 10) +
    ['locations', 'zones', 'regions'].findIndex((word) => new RegExp(`^([\\w*]+/\\*/)?${word}/\\*/`).test(pattern));
  return collections.toSorted((a, b) => rank(a) - rank(b))[0];
}

/** What a plan makes of the step: its URN and requests, or its errors. */
function planned(action: string, input: Record<string, string>, commonKeys = {}) {
  const step = stepOf('it', action, input, { commonKeys });
  const { declarations, diagnostics } = linked([step], 'warning');
  const declaration = declarations.get('it');
  if (declaration === undefined) return { errors: diagnostics.map(({ detail }) => detail) };
  const { urn, desired } = declaration;
  const requests = action.endsWith('.ensure')
    ? googleCatalogue.requests({ declaration, desired, change: 'create', observation: null }, step)
    : googleCatalogue.readRequests(declaration, desired, step);
  return { urn, requests };
}

const FIELDS: Readonly<Record<string, Record<string, string>>> = {
  'bigquery.datasets': { location: 'EU' },
  'sqladmin.instances': { region: KEYS.region },
  'storage.buckets': { project: KEYS.project, location: 'EU' },
};

it('every kind has the same URN and requests in the short and the long form', () => {
  const different = new Set<string>();
  let compared = 0;
  for (const kind of serviceNames().flatMap((service) => GENERIC_KINDS.kindsOf(service))) {
    const definition = GENERIC_KINDS.named(kind);
    const own = definition?.api.collections().filter((one) => `${one.service}.${one.kind}` === kind) ?? [];
    const collection = usualOf(own);
    if (collection === undefined) continue;
    const verbs = definition?.actions.map(({ name }) => name.replace(/.*\./, '')) ?? [];
    const named = formsOf(kind, collection.pattern, collection.pattern.endsWith('*'));
    const isNamedByGoogle = mayOmitName(collection) && collection.create?.carries === undefined;
    const parent = formsOf(kind, collection.parentPattern, false);
    const title = Field.of(collection).writableKeys.includes('displayName') ? { displayName: 'Orders' } : {};
    const forms = [
      { verb: verbs.includes('ensure') ? 'ensure' : 'describe', long: { name: named.long }, short: named.short },
      ...(isNamedByGoogle && parent.long !== '' && 'displayName' in title
        ? [{ verb: 'ensure', long: { parent: parent.long, ...title }, short: { ...parent.short, ...title } }]
        : []),
    ];
    for (const { verb, long, short } of forms) {
      const fields = FIELDS[kind] ?? {};
      const expected = planned(`${kind}.${verb}`, { ...fields, ...long });
      const actual = planned(`${kind}.${verb}`, { ...fields, ...short }, KEYS);
      if (JSON.stringify(actual) !== JSON.stringify(expected)) different.add(kind);
      else if ('urn' in actual) compared += 1;
    }
  }
  expect([...different].sort()).toEqual(Object.keys(EXCEPTIONS).sort());
  expect(compared).toBeGreaterThan(2000);
});

it('the tables of short forms and references name only kinds and fields that exist', () => {
  const kindOf = (name: string) => GENERIC_KINDS.named(name)?.api;
  const withForms = RULE_BOOK.refinements.flatMap(({ kind, shortForm }) =>
    Object.keys(shortForm).length > 0 ? kind : [],
  );
  const wrong = [...new Set([...withForms, ...resultsAsIds, ...Object.keys(table.byKind)])].flatMap((name) => {
    const [references, labels] = [table.byKind[name]?.() ?? {}, RULE_BOOK.ofKind(name).shortForm.labels];
    const kind = kindOf(name);
    const inputs = [...ACTIONS.values()].find(({ spec }) => spec.resourceType === name && spec.kind === 'ensure')?.spec
      .inputKeys;
    if (inputs !== undefined)
      return Object.keys(references).filter((path) => !inputs.includes(path.replace(/\..*/, '')));
    if (kind === undefined) return serviceNames().includes(name) ? [] : [name];
    const typesAt = (path: string) =>
      kind.collections().map((one) =>
        path
          .replaceAll('.*', '')
          .split('.')
          .reduce((field, key) => field.innermost.at(key), Field.of(one)),
      );
    // The API tables have no type for these.
    const isUntyped = (field: Field) => field.hasOwnMethod || (field.isOutputOnly && field.isDeclarable);
    const isText = (path: string) => typesAt(path).some((field) => field.innermost.type === 'text' || isUntyped(field));
    const isNamed = (target: string, isCompleted: boolean) => {
      const other = kindOf(target);
      return target.includes('/') || (other !== undefined && (!isCompleted || namingOf(other).ofNames.length > 0));
    };
    return [
      ...[...Object.keys(references), ...(labels ? [labels] : [])].filter((path) => !isText(path)),
      ...Object.values(references).flatMap(({ to, bareId }) =>
        to.filter((target) => !isNamed(target, bareId === 'completed')),
      ),
    ].map((one) => `${name}: ${one}`);
  });
  expect(wrong).toEqual([]);
});
