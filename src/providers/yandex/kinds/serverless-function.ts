import * as z from 'zod/mini';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import type { InputFile } from '../../../core/steps/local-files.ts';
import { listAt, sha256Hex, textAt, type ValueObject } from '../../../core/values/value.ts';
import { runsAs } from '../../kit/access-widening.ts';
import { archiveField, problem, textField } from '../../kit/inputs.ts';
import { added, defineKind, descriptionUpTo } from '../define-kind.ts';
import type { PlannedUpdate, Update } from '../inputs/change-modes.ts';
import { fileField, fileFlag, setField, sorted } from '../inputs/fields.ts';
import { digestRule, domainRule, lineRule, matches, wordRule } from '../inputs/formats.ts';
import { clearedTo } from '../inputs/if-removed.ts';
import { LOG_DANGERS } from '../inputs/log-options.ts';
import { longName } from '../inputs/names.ts';
import {
  deploymentsOf,
  LASTING_SECRETS,
  LATEST,
  RUNTIME_DEFAULTS,
  runtimeFields,
  runtimeFlags,
  runtimeRow,
  runtimeValues,
  USED_BY_DEPLOYMENTS,
  variables,
} from '../inputs/serverless.ts';
import { lostByDeployment, otherSettingFlags, otherSettingsOf } from '../inputs/undeclared-deploy-settings.ts';
import type { Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { listArgument } from '../yc/flag-values.ts';
import { base, freeText, int, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { network } from './network.ts';
import { serviceAccount } from './service-account.ts';

const VERSIONS = ['serverless', 'function', 'version'];
/** No response names a version's package, so infra writes it into the version's description. */
const PACKAGE = /^infra (?:package=([^/]+)\/(.+) )?sha256=([0-9a-f]{64})$/;
/** The cloud takes a larger archive only from a bucket. */
const MAX_BYTES = 3.5 * 2 ** 20;
const SOURCE = fileField('source_path', { flag: '--source-path', noun: 'archive', maxBytes: MAX_BYTES });
/** Stands for the checksum in a command that deploys nothing, and so packs no files. */
const UNREAD = '(the files were not read)';
const ANOTHER_DIGEST = 'The archive has another digest than package_sha256.';
const IN_BUCKET = ['package_bucket_name', 'package_object_name'];

/** A longer name might not fit the version's description. */
const objectRule = lineRule('An object name', 100);
const entrypointRule = lineRule('An entry point', 256);

const tagRule = matches(/^[a-z][-_0-9a-z]*$/, '%s is not the tag of a version, such as stable.', /[-_0-9a-z]/);

const versionRows = z.array(
  z.looseObject({
    ...runtimeRow,
    created_at: z.optional(z.string()),
    description: freeText,
    runtime: word,
    entrypoint: freeText,
    tags: listOf(z.string()),
    environment: variables,
    resources: z.object({ memory: int }),
  }),
);

/** A function with its latest version, whose code is a ZIP archive: one that infra packs, a local one, or one in a bucket. */
export const serverlessFunction = defineKind({
  kind: 'serverless_function',
  service: 'serverless',
  noun: 'function',
  plural: 'functions',
  data: 'none',
  roles: { read: 'functions.viewer', prefixes: ['functions'] },
  dangers: { ...LOG_DANGERS, service_account_id: runsAs },
  fields: [
    descriptionUpTo(600),
    { input: textField('runtime', { required: true, rule: wordRule }), change: 'deploy' },
    { input: textField('entrypoint', { required: true, rule: entrypointRule }), change: 'deploy' },
    { input: textField('package_bucket_name', { rule: domainRule }), change: 'deploy', pinsFile: true },
    { input: textField('package_object_name', { rule: objectRule }), change: 'deploy', pinsFile: true },
    { input: textField('package_sha256', { rule: digestRule }), change: 'deploy', pinsFile: true },
    SOURCE,
    { input: archiveField(), change: null },
    ...runtimeFields(serviceAccount, network),
    added({
      input: setField(textField('tags', { rule: tagRule }), { min: 0, max: 100 }),
      change: 'deploy',
      ifRemoved: clearedTo([]),
    }),
  ],
  naming: { rule: longName },
  input: {
    hasWideLabels: true,
    // Recorded, so that a move between a local archive and a bucket is a change.
    defaults: () => ({ ...RUNTIME_DEFAULTS, package_bucket_name: '', package_object_name: '' }),
    check: checkSource,
    checkFiles: checkArchive,
    archive: { sentAs: SOURCE, digestKey: 'package_sha256', read: readPacked },
  },
  results: { outputs: ['url'], examples: ({ id }) => ({ url: `https://functions.yandexcloud.net/${id}` }) },
  uses: { noUse: { function_id: 'own' }, further: USED_BY_DEPLOYMENTS },
  requests: { isSlow: true, replacesLabels: true },
  update: {
    commands: ({ update, changes, ...change }) => (changes('deploy') ? [...update, createVersion(change)] : update),
    notes: versionNotes,
  },
  traits: {
    isOpenedByGrant: true,
    deploys: { variables: ['environment'] },
    restrictedFields: ['environment'],
    lastingUses: `${LASTING_SECRETS} An older version counts while it has a tag: add the tag to "tags", or remove it from that version.`,
  },
  row: z.object({ ...base, status: z.optional(word), http_invoke_url: freeText }),
  live: ({ description, status, http_invoke_url: url }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'DELETING', 'ERROR']),
    outputs: { url },
    fields: { description },
  }),
  details: { words: (functionId) => [...VERSIONS, 'list', '--function-id', functionId], read: latestVersion },
});

function checkSource(values: ValueObject): readonly InputProblem[] {
  const inBucket = IN_BUCKET.filter((key) => (values[key] ?? '') !== '');
  const [local, otherLocal] = ['archive', 'source_path'].filter((key) => key in values);
  const detail =
    'A function needs either "archive", "source_path", or "package_bucket_name" and "package_object_name".';
  if (local === undefined && inBucket.length < IN_BUCKET.length) return [problem([], detail, 'MISSING_KEY')];
  if (local !== undefined && (otherLocal !== undefined || inBucket.length > 0))
    return [problem([otherLocal ?? local], detail, 'INPUT_CONFLICT', 'Keep one of them.')];
  if (local !== 'archive' && !('package_sha256' in values))
    return [problem([], 'The input "package_sha256" is missing.', 'MISSING_KEY')];
  if (local !== 'source_path') return [];
  const notZip = '"source_path" names a ZIP archive, and ends with .zip. For a folder, use "archive".';
  return textAt(values, 'source_path').endsWith('.zip') ? [] : [problem(['source_path'], notZip)];
}

/** The checksum of the packed files is the function's `package_sha256`. */
function readPacked(archive: InputFile | undefined, { package_sha256: pinned }: ValueObject) {
  const problems: InputProblem[] = [];
  if (archive !== undefined && archive.size > MAX_BYTES) {
    const detail = `The archive has ${(archive.size / 2 ** 20).toFixed(2)} MiB, and the cloud takes at most 3.5 MiB without a bucket.`;
    const hint = 'Leave the dependencies out, because the cloud installs them. Or deploy a package from a bucket.';
    problems.push(problem(['archive'], detail, 'INVALID_VALUE', hint));
  }
  if (archive !== undefined && pinned !== undefined && pinned !== archive.sha256) {
    const hint = 'Remove package_sha256: an archive needs none.';
    problems.push(problem(['package_sha256'], ANOTHER_DIGEST, 'INVALID_VALUE', hint));
  }
  return { values: { package_sha256: archive?.sha256 ?? UNREAD }, problems };
}

function checkArchive(contents: ReadonlyMap<string, Buffer>, desired: ValueObject): readonly InputProblem[] {
  // The result of another step is checked just before the write.
  const digest = textAt(desired, 'package_sha256');
  if (digest === '' || digest === sha256Hex(contents.get('source_path') ?? '')) return [];
  const hint = 'Review the archive, then set package_sha256 to what sha256sum prints for it.';
  return [problem(['package_sha256'], ANOTHER_DIGEST, 'INVALID_VALUE', hint)];
}

function versionNotes({ live: { otherSettings = {} }, changes }: PlannedUpdate): readonly Diagnostic[] {
  if (!changes('deploy')) return [];
  const lost = lostByDeployment(otherSettings);
  if (!('version_description' in otherSettings)) return lost;
  const detail =
    "The new version does not get the live version's description, because infra records the package there.";
  const hint = "To keep that text, put it into the function's description.";
  return [...lost, diagnostic('SETTINGS_LOST', detail, { hint })];
}

function createVersion({
  id: functionId,
  desired,
  otherSettings,
}: Pick<Update, 'id' | 'desired' | 'otherSettings'>): Words {
  const flagsOf = (...keys: readonly string[]) =>
    keys.flatMap((key) => [`--${key.replaceAll('_', '-')}`, String(desired[key])]);
  const { package_bucket_name: bucket, package_object_name: object, package_sha256: digest } = desired;
  const [isLocal, tags] = [bucket === '', listAt(desired, 'tags')];
  return [
    ...[...VERSIONS, 'create', '--function-id', functionId, ...flagsOf('runtime', 'entrypoint')],
    ...(isLocal ? fileFlag(SOURCE) : flagsOf(...IN_BUCKET, 'package_sha256')),
    ...['--description', `infra ${isLocal ? '' : `package=${bucket}/${object} `}sha256=${digest}`],
    ...runtimeFlags(desired),
    ...(tags.length === 0 ? [] : ['--tags', listArgument(tags)]),
    ...otherSettingFlags(desired, otherSettings),
  ];
}

function latestVersion(rows: unknown, folderId: string): Partial<Live> | null {
  const { data } = versionRows.safeParse(rows);
  if (data === undefined) return null;
  const latest = data.find(({ tags, status }) => tags.includes(LATEST) && status === 'ACTIVE');
  const deployed = deploymentsOf(serverlessFunction.uses, rows, data, latest);
  if (latest === undefined) return deployed;
  const [, bucket = '', object = '', digest = ''] = PACKAGE.exec(latest.description) ?? [];
  const fields = {
    ...runtimeValues(latest, latest.resources.memory, latest.environment, folderId),
    runtime: latest.runtime,
    entrypoint: latest.entrypoint,
    package_bucket_name: bucket,
    package_object_name: object,
    package_sha256: digest,
    tags: sorted(latest.tags.filter((tag) => tag !== LATEST)),
  };
  const foreign = digest === '' && latest.description !== '' && { version_description: latest.description };
  return {
    ...deployed,
    fields,
    codeId: latest.id,
    version: {
      id: latest.id,
      createdAt: latest.created_at,
      showsVariables: data.some(({ environment }) => Object.keys(environment).length > 0),
    },
    otherSettings: { ...otherSettingsOf(latest, folderId), ...foreign },
  };
}
