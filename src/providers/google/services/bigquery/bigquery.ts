import { valueAt } from '../../../../core/value-paths.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  objectOf,
  textAt,
} from '../../../../core/values/value.ts';
import { admitsIf, allowsEach, guardsUntilDeleted } from '../../../kit/access-widening.ts';
import { expiresAfter, keepsFor, protects } from '../../../kit/dangers.ts';
import { defaultKey } from '../../../kit/edit-effects.ts';
import { pinned, VARIES, ZERO } from '../../definition/field-facts.ts';
import { synonyms } from '../../generic/model/common-rules.ts';
import { type Completion, ignoreCase, refine, type Same, type SharedLists } from '../../generic/model/kind-rules.ts';
import { describeService, lettersAnd } from '../../generic/model/service-rules.ts';
import { fieldGrants } from '../../iam/grants-in-fields.ts';
import { listingAccess } from '../cloudresourcemanager/access-lists.ts';
import {
  accessEffect,
  authorizedIn,
  grantedEntries,
  grantOfEntry,
  guardingAccess,
  HOST,
  iamRole,
} from './dataset-access.ts';
import { setAfterViewCreate, whyColumnsAreRefused, whyReplicaIsRefused, withColumnsInPlace } from './table-requests.ts';
import { doubtOfDialect, whyDialectIsRefused } from './view-dialect.ts';

export const service = describeService('bigquery', {
  product: 'BigQuery',
  pathsIn: ['dataset', 'destination', 'resource'],
  idForms: { datasets: lettersAnd('_', 1024) },
  referredTo: {
    byText: [
      [
        /^(?:bq:\/\/)?([a-z][\w-]+)[.:](\w+)(?:\.([\w-]+))?$/,
        'projects/$1/datasets/$2',
        'projects/$1/datasets/$2/tables/$3',
      ],
    ],
    byMembers: {
      tableId: 'projects/{project}/datasets/{datasetId}/tables/{tableId}',
      routineId: 'projects/{project}/datasets/{datasetId}/routines/{routineId}',
    },
    inCode: { fields: /\.(query|definitionBody)$/, namesIn: tablesInQuery },
  },
  fields: {
    '**.policyTags **.policyTags.names': { absent: ZERO },
    maxTimeTravelHours: { limits: { min: 48, max: 168 } },
    defaultTableExpirationMs: { limits: { min: 3_600_000 } },
    storageBillingModel: { absent: 'LOGICAL', inherited: true },
    '**.fields.mode': { absent: 'NULLABLE', created: VARIES, limits: { values: ['NULLABLE', 'REQUIRED', 'REPEATED'] } },
    'datasetReference tableReference': { outputOnly: true },
    '**.containerRequestConcurrency': { zeroIsDefault: true },
  },
});

const MEMBER_KEYS = ['iamMember', 'userByEmail', 'groupByEmail', 'specialGroup', 'domain'];

const dataset = refine('bigquery.datasets', {
  summary: '{location}',
  shortForm: { placeField: 'location' },
  addresses: (live) => textAt(live, 'id').replace(/:(?=\w+$)/, '.'),
  changes: { knownInDepth: true, fixed: ['location', 'externalDatasetReference'] },
  compare: {
    // An entry names one grantee, so it must not inherit the grantee of the entry that it replaces.
    exact: ['access'],
    same: {
      location: ignoreCase,
      'access.role': (declared, live) => iamRole(String(declared)) === iamRole(String(live)),
      'access.userByEmail': ignoreCase,
      'access.groupByEmail': ignoreCase,
    },
  },
  lists: { sets: ['access'], sharedWithEntries: grantedEntries },
  requests: {
    rewrite: guardingAccess,
  },
  accessEffect,
  effects: [
    {
      sort: 'lasting default',
      fields: ['defaultTableExpirationMs'],
      consequence: 'holds for new tables only: the existing ones still expire as before',
      hint: 'To keep a table, declare expirationTime: null in its step.',
    },
    {
      sort: 'lasting default',
      fields: ['defaultPartitionExpirationMs'],
      consequence: 'holds for new tables only: the partitions of existing ones still expire as before',
      hint: "Declare timePartitioning.expirationMs in each table's step.",
    },
    defaultKey('defaultEncryptionConfiguration'),
    { sort: 'default', fields: ['defaultCollation', 'defaultRoundingMode'] },
  ],
  traits: listingAccess('access', HOST, grantOfEntry),
  dangers: {
    defaultTableExpirationMs: expiresAfter,
    defaultPartitionExpirationMs: expiresAfter,
    'defaultEncryptionConfiguration.kmsKeyName': protects(),
    maxTimeTravelHours: keepsFor,
  },
  grants: (fields) => [
    ...fieldGrants({ lists: ['access'], member: MEMBER_KEYS }, fields),
    ...authorizedIn(fields).map((grant) => ({ ...grant, resource: null, isPublic: false })),
  ],
  order: { otherApis: () => ['bigquerystorage.googleapis.com'] },
  deletion: {
    holdsData: true,
    refused: { contents: ['tables', 'models', 'routines'], option: 'deleteContents', isMereContainer: true },
  },
  replacement: { reservesName: false, contents: ['tables', 'routines', 'models'] },
  fields: {
    location: { absent: 'US' },
    // The creator becomes an owner too.
    access: {
      inherited: true,
      ...pinned([
        { role: 'WRITER', specialGroup: 'projectWriters' },
        { role: 'OWNER', specialGroup: 'projectOwners' },
        { role: 'READER', specialGroup: 'projectReaders' },
      ]),
    },
  },
});

const MAX_NESTING = 15;
/** The columns of a table, those of its records, and so on. */
const COLUMN_LISTS = Array.from({ length: MAX_NESTING + 1 }, (_, depth) => `schema.fields${'.fields'.repeat(depth)}`);

function atEveryDepth<T>(rulesFor: (columns: string) => Record<string, T>): Record<string, T> {
  return Object.assign({}, ...COLUMN_LISTS.map(rulesFor));
}

/** BigQuery returns one canonical name for each column type. */
const TYPES = new Map([
  ['INT64', 'INTEGER'],
  ['FLOAT64', 'FLOAT'],
  ['BOOL', 'BOOLEAN'],
  ['STRUCT', 'RECORD'],
  ['DECIMAL', 'NUMERIC'],
  ['BIGDECIMAL', 'BIGNUMERIC'],
]);

function typeOf(type: Json | undefined): string {
  const name = String(type).toUpperCase();
  return TYPES.get(name) ?? name;
}

function modeOf(mode: Json | undefined): string {
  return String(mode || 'NULLABLE').toUpperCase();
}

/** An update can't drop a column, or add one that the existing rows would have to fill. */
function onlyAddsColumns(declared: Json, live: Json | undefined): boolean {
  const nameOf = (column: Json) => textAt(objectOf(column), 'name').toLowerCase();
  const wanted = new Set(listOf(declared).map(nameOf));
  const existing = new Set(listOf(live).map(nameOf));
  const added = listOf(declared).filter((column) => !existing.has(nameOf(column)));
  const addsRequired = existing.size > 0 && added.some((column) => modeOf(objectOf(column)['mode']) === 'REQUIRED');
  return !addsRequired && [...existing].every((name) => wanted.has(name));
}

function relaxesMode(declared: Json, live: Json | undefined): boolean {
  return modeOf(declared) === 'NULLABLE' && modeOf(live) === 'REQUIRED';
}

function storesNoRows(table: JsonObject): boolean {
  return isJsonObject(table['view']) || isJsonObject(table['externalDataConfiguration']);
}

/** The columns of a view or an external table change freely. */
function ifRowsAreStored(canReach: (declared: Json, live: Json | undefined) => boolean) {
  return (declared: Json, live: Json | undefined, table: JsonObject) => storesNoRows(table) || canReach(declared, live);
}

/** BigQuery returns a connection's name as `project.location.id`, with the location in lower case. */
const sameConnection = synonyms((name) =>
  name
    .replace(/^projects\/([^/]+)\/locations\/([^/]+)\/connections\//, '$1.$2.')
    .replace(/\.[\w-]+(?=\.[^.]+$)/, (location) => location.toLowerCase()),
);

/** BigQuery appends the partition keys of a hive layout to the table's columns. */
function partitionColumns(table: JsonObject): SharedLists | undefined {
  const hive = objectOf(valueAt(table, 'externalDataConfiguration.hivePartitioningOptions'));
  const keys = [...listOf(hive['fields']), ...(textAt(hive, 'sourceUriPrefix').match(/(?<=\{)\w+/g) ?? [])];
  if (keys.length === 0) return undefined;
  return { 'schema.fields': (column) => keys.includes(textAt(objectOf(column), 'name')) };
}

const table = refine('bigquery.datasets.tables', {
  summary: '{type}, {numBytes:gb} GB',
  create: {
    refusal: (fields) => whyColumnsAreRefused(fields) ?? whyReplicaIsRefused(fields) ?? whyDialectIsRefused(fields),
    doubt: doubtOfDialect,
    setsLater: setAfterViewCreate,
  },
  update: {
    refusal: (next, live) =>
      whyColumnsAreRefused(next) ?? (jsonEquals(next['view'], live['view']) ? null : whyDialectIsRefused(next)),
  },
  lists: { derived: partitionColumns, columns: COLUMN_LISTS },
  requests: {
    additions: { schema: null },
    complete: { update: withColumnsInPlace },
  },
  changes: {
    knownInDepth: true,
    fixed: [
      'timePartitioning.field',
      'rangePartitioning.field',
      'materializedView.query',
      'biglakeConfiguration',
      'tableReplicationInfo',
      ...COLUMN_LISTS.map((columns) => `${columns}.type`),
    ],
    uncertain: ['encryptionConfiguration', 'rangePartitioning', 'timePartitioning.type'],
    canUpdateTo: {
      // Google does not partition a table that exists.
      'timePartitioning.type': (_, __, table) => 'timePartitioning' in table,
      ...atEveryDepth((columns) => ({
        [columns]: ifRowsAreStored(onlyAddsColumns),
        [`${columns}.mode`]: ifRowsAreStored(relaxesMode),
        [`${columns}.type`]: ifRowsAreStored(() => false),
      })),
    },
    changedElsewhere: {
      'schema.fields':
        'An update only adds columns that are not REQUIRED. An ALTER TABLE query can rename a column, or drop it; you then lose its data.',
    },
  },
  compare: {
    same: {
      ...atEveryDepth<Same>((columns) => ({
        [`${columns}.name`]: ignoreCase,
        [`${columns}.type`]: (declared, live) => typeOf(declared) === typeOf(live),
        [`${columns}.mode`]: (declared, live) => modeOf(declared) === modeOf(live),
      })),
      'externalDataConfiguration.connectionId': sameConnection,
      'biglakeConfiguration.connectionId': sameConnection,
    },
    keptByPrune: { 'view.useLegacySql': true },
    // BigQuery returns this field as the table's own schema.
    notReturned: ['externalDataConfiguration.schema'],
  },
  dangers: {
    expirationTime: expiresAfter,
    'timePartitioning.expirationMs': expiresAfter,
    'encryptionConfiguration.kmsKeyName': protects(),
  },
  deletion: { holdsData: true, storesNothing: storesNoRows },
  extend: () => ({ notes: 'A view or an external table stores no rows, and has no default protection.' }),
  fields: { 'view.useLegacySql': pinned(true), 'defaultRoundingMode **.roundingMode': { inherited: true } },
});

/** Without its location, Google finds only a job that ran in the US or the EU. */
const inJobLocation: Completion = (request, { jobReference }) => {
  const location = textAt(objectOf(jobReference), 'location');
  return location === '' ? request : { ...request, query: { location, ...request.query } };
};

const job = refine('bigquery.jobs', {
  requests: {
    additions: { location: null },
    complete: { get: inJobLocation, delete: inJobLocation },
  },
  // The delete removes the record of the job, and leaves its results.
  deletion: { method: { path: 'projects/*/jobs/*/delete', options: { location: 's' } } },
  replacement: { reservesName: true },
});

export const refinement = [
  dataset,
  job,
  table,
  refine('bigquery.datasets.models', {
    dangers: { expirationTime: expiresAfter, 'encryptionConfiguration.kmsKeyName': protects() },
    deletion: { holdsData: true },
  }),
  refine('bigquery.datasets.tables.rowAccessPolicies', {
    // Without `force`, Google refuses to delete a table's last policy.
    requests: {
      additions: { force: "so it goes even if it is the table's last policy" },
      complete: { delete: (request) => ({ ...request, query: { force: 'true', ...request.query } }) },
    },
    dangers: {
      grantees: allowsEach(),
      filterPredicate: [
        admitsIf,
        guardsUntilDeleted('without any such policy, every reader of the table sees all rows'),
      ],
    },
  }),
];

const TABLE_IN_QUERY = /(?<![\w-])(?:([a-z][\w-]+)[.:])?(\w+)\.([\w-]+)/g;

function tablesInQuery(query: string): string[] {
  return [...query.replaceAll('`', '').matchAll(TABLE_IN_QUERY)].flatMap(([, project = '{project}', dataset, id]) =>
    ['tables', 'routines'].map((collection) => `projects/${project}/datasets/${dataset}/${collection}/${id}`),
  );
}
