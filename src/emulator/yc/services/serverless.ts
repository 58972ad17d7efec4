import { isList, type JsonObject, objectAt, objectsAt } from '../../json.ts';
import { ClientFailure, invalid, notFound } from '../cli/failures.ts';
import { message } from '../cli/output.ts';
import type { Call, Command } from '../resources/command.ts';
import { parseBytes } from '../resources/disk.ts';
import { byId } from '../resources/lookup.ts';
import { PERSON, rolesOn } from '../world/access.ts';
import { newId } from '../world/ids.ts';
import { partOf, storedOf } from '../world/services.ts';
import type { Row, Stored } from '../world/state.ts';
import {
  applySettings,
  idle,
  limited,
  type Service,
  type Setting,
  serviceCommands,
  stored,
  targetIn,
} from './define.ts';
import { bytes, checkLongName, duration, each, fileAt, idOf } from './flag-values.ts';
import { checkRole } from './grants.ts';
import { ACCOUNT } from './iam.ts';
import { SECRET, versionOf } from './kms-lockbox-certificates.ts';
import { LOG_FLAGS, logOptions } from './logging.ts';
import { answer, isBusy, timeAfter } from './operations.ts';
import { REVISION_OPTIONS, VERSION_OPTIONS } from './serverless-options.ts';

export const CONTAINER: Service = {
  words: 'serverless container',
  noun: 'Container',
  idPrefix: 'bba',
  statuses: ['ACTIVE'],
  hasAddLabels: true,
  hasGrants: true,
  check: checkLongName,
  created(_call, { id, row }) {
    row['url'] = `https://${id}.containers.yandexcloud.net/`;
  },
};

export const FUNCTION: Service = {
  words: 'serverless function',
  longestDescription: 600,
  noun: 'Function',
  idPrefix: 'd4e',
  statuses: ['ACTIVE'],
  hasGrants: true,
  check: checkLongName,
  created(_call, { id, row }) {
    row['http_invoke_url'] = `https://functions.yandexcloud.net/${id}`;
  },
};

const SHARED: Readonly<Record<string, Setting>> = {
  description: { type: 'string', path: 'description' },
  memory: bytes('resources.memory'),
  'execution-timeout': duration('execution_timeout'),
  concurrency: { type: 'int', path: 'concurrency' },
  'service-account-id': idOf(ACCOUNT, 'service_account_id'),
  'network-id': idOf('network', 'connectivity.network_id'),
  secret: { type: 'repeat', path: 'secrets', value: (_, call) => secretsOf(call) },
  ...LOG_FLAGS,
};

/** The deployment's account must be able to read each secret already. */
function secretsOf(call: Call): readonly JsonObject[] {
  return each(call, 'secret', ['id', 'version-id', 'key', 'environment-variable']).map((given) => {
    const secret = stored(SECRET, call.world, given.text('id') ?? '');
    const [version, key] = [versionOf(secret, given.text('version-id')), given.text('key')];
    if (!objectsAt(version, 'entries').some((entry) => entry['key'] === key))
      throw invalid(`The version has no key ${key}`);
    checkRole(call.world, call.flags.text('service-account-id') ?? '', ['lockbox.payloadViewer'], [secret.id]);
    return { id: secret.id, version_id: version['id'], key, environment_variable: given.text('environment-variable') };
  });
}

interface Deployments {
  readonly service: Service;
  readonly words: string;
  readonly verb: string;
  /** The start of the flags that name the parent. */
  readonly parent: string;
  readonly required: readonly string[];
  readonly settings: Readonly<Record<string, Setting>>;
}

const unshown: Setting = { type: 'string', path: 'package', value: () => undefined };

const REVISIONS: Deployments = {
  service: CONTAINER,
  words: 'serverless container revision',
  verb: 'deploy',
  parent: 'container-',
  required: ['image'],
  settings: {
    ...SHARED,
    ...REVISION_OPTIONS,
    image: { type: 'string', path: 'image.image_url' },
    environment: { type: 'stringToString', path: 'image.environment' },
    command: { type: 'list', path: 'image.command.command' },
    args: { type: 'list', path: 'image.args.args' },
    cores: { type: 'int', path: 'resources.cores' },
    'core-fraction': { type: 'int', path: 'resources.core_fraction' },
    'min-instances': {
      type: 'int',
      path: 'provision_policy.min_instances',
      value: (text) => (text === '0' ? undefined : text),
    },
  },
};

const VERSIONS: Deployments = {
  service: FUNCTION,
  words: 'serverless function version',
  verb: 'create',
  parent: 'function-',
  required: ['runtime', 'entrypoint'],
  settings: {
    ...SHARED,
    ...VERSION_OPTIONS,
    runtime: { type: 'string', path: 'runtime' },
    entrypoint: { type: 'string', path: 'entrypoint' },
    environment: { type: 'stringToString', path: 'environment' },
    'source-path': { type: 'string', path: 'image_size', value: (path, call) => String(fileAt(path, call).length) },
    tags: { type: 'list', path: 'tags', value: (_, { flags }) => ['$latest', ...flags.list('tags')] },
    'package-bucket-name': unshown,
    'package-object-name': unshown,
    'package-sha256': unshown,
  },
};

const PULLERS = ['container-registry.images.puller', 'cloud-registry.artifacts.puller', 'editor'];

function checkRevision({ flags, world }: Call, { folderId }: Stored): void {
  const cores = flags.number('cores') ?? 1;
  if (cores > 1 && parseBytes(flags.text('memory') ?? '128M') < cores * 2 ** 31)
    throw invalid(`Not enough memory for ${cores} cores`);
  if (flags.text('runtime') === 'task' && (flags.number('concurrency') ?? 1) > 1)
    throw invalid('Concurrency must be 1 in the task runtime');
  const [, registryId = ''] = (flags.text('image') ?? '').split('/');
  if (world.knobs.services?.privateImages)
    checkRole(world, flags.text('service-account-id') ?? '', PULLERS, [folderId, registryId]);
}

function deploy({ service, parent, settings }: Deployments, call: Call) {
  const owner = idle(call.world, targetIn(service, call, parent));
  if (service === FUNCTION && call.flags.has('source-path') === call.flags.has('package-object-name'))
    throw new ClientFailure('exactly one of --source-path and a package must be specified');
  if (service === CONTAINER) checkRevision(call, owner);
  if (Buffer.byteLength(Object.entries(call.flags.stringToString('environment')).flat().join('')) > 4096)
    throw invalid('The environment is larger than 4 KB');
  if (call.flags.has('network-id') && call.world.knobs.services?.holdsNetworks)
    byId(call, 'network', call.flags.text('network-id')).isHeld = true;
  const earlier = partOf(owner, 'deployments');
  const row: Row = {
    ...(call.world.knobs.services?.deployInherits ? earlier.at(-1) : {}),
    id: newId(service.idPrefix),
    created_at: timeAfter(earlier),
    status: 'ACTIVE',
    resources: { memory: String(128 * 2 ** 20) },
    execution_timeout: '3s',
    tags: service === FUNCTION ? ['$latest'] : undefined,
  };
  applySettings(call, row, Object.entries(settings));
  row['log_options'] = logOptions(objectAt(row, 'log_options'), call);
  owner.parts['deployments'] = [...earlier.map((old) => withoutTags(old, tagsOf(row))), row];
  return { stored: owner, response: message(row) };
}

function tagsOf({ tags }: Row): readonly string[] {
  return isList(tags) ? tags.map(String) : [];
}

/** A tag stays on its version until another version gets it, and that version can be called by it. */
function withoutTags(older: Row, lost: readonly string[]): Row {
  const tags = tagsOf(older).filter((tag) => !lost.includes(tag));
  return tags.length === 0 ? { ...older, status: 'OBSOLETE', tags: undefined } : { ...older, tags };
}

function removeTag({ flags, world }: Call) {
  const [id, tag] = [flags.text('id'), flags.text('tag') ?? ''];
  for (const owner of storedOf(world.state, FUNCTION.words)) {
    const versions = partOf(owner, 'deployments');
    const at = versions.findIndex((version) => version['id'] === id);
    if (at < 0) continue;
    const untagged = withoutTags(versions[at] ?? {}, [tag]);
    versions[at] = untagged;
    return { stored: owner, response: message(untagged) };
  }
  throw notFound(`Version ${id} not found`);
}

function seesVariables({ world: { caller, state } }: Call, { folderId }: Stored): boolean {
  return (
    caller === PERSON || rolesOn(state, caller.id, folderId).some((role) => /^(functions\.)?(editor|admin)$/.test(role))
  );
}

/** Newest first. While a deployment runs, its predecessor still serves. */
function listed({ service, words, verb }: Deployments, call: Call, owner: Stored): readonly JsonObject[] {
  const { world } = call;
  const isRunning =
    isBusy(world, owner) && world.state.operations[owner.operation ?? '']?.description === `${words} ${verb}`;
  const hidden = service === FUNCTION && !seesVariables(call, owner) && { environment: undefined };
  const rows = partOf(owner, 'deployments')
    .map((row) => ({ ...row, ...hidden }))
    .reverse();
  return limited(call, rows).map((row, index) =>
    message(isRunning && index < 2 ? { ...row, status: ['CREATING', 'ACTIVE'][index] } : row),
  );
}

function deploymentCommands(deployments: Deployments): readonly Command[] {
  const { service, words, verb, parent, required, settings } = deployments;
  const ofParent = { [`${parent}id`]: 'string', [`${parent}name`]: 'string' } as const;
  return [
    {
      words: `${words} list`,
      flags: { ...ofParent, limit: 'int' },
      columns: ['id', 'status'],
      run: (call) => ({ output: listed(deployments, call, targetIn(service, call, parent)) }),
    },
    {
      words: `${words} ${verb}`,
      flags: {
        ...ofParent,
        ...Object.fromEntries(Object.entries(settings).map(([flag, { type }]) => [flag, type])),
        async: 'bool',
      },
      required,
      isChange: true,
      run: (call) => answer(call, `${words} ${verb}`, () => deploy(deployments, call)),
    },
  ];
}

export const serverlessCommands: readonly Command[] = [
  ...[CONTAINER, FUNCTION].flatMap(serviceCommands),
  ...[REVISIONS, VERSIONS].flatMap(deploymentCommands),
  {
    words: `${VERSIONS.words} remove-tag`,
    flags: { id: 'string', tag: 'string' },
    required: ['id', 'tag'],
    isChange: true,
    run: (call) => answer(call, `${VERSIONS.words} remove-tag`, () => removeTag(call)),
  },
];
