import { nonEmpty } from '../../json.ts';
import { ClientFailure, denied, invalid, LookupFailure, notFound, RpcFailure } from '../cli/failures.ts';
import type { FlagTypes } from '../cli/flags.ts';
import { message } from '../cli/output.ts';
import type { Folder } from '../options.ts';
import { limited } from '../services/define.ts';
import { grantCommands } from '../services/grants.ts';
import { answer, operationsCommand } from '../services/operations.ts';
import { isWellFormed, newId } from '../world/ids.ts';
import { type Call, type Command, TARGET } from './command.ts';

const GROUP = 'resource-manager folder';
const CLOUD = 'resource-manager cloud';
const COMMON: FlagTypes = { description: 'string', labels: 'map', async: 'bool' };

export const folderCommands: readonly Command[] = [
  { words: `${GROUP} get`, flags: TARGET, run: (call) => ({ output: viewOf(allowedFolder(call)) }) },
  {
    words: `${GROUP} list`,
    flags: { limit: 'int' },
    columns: ['id', 'name', 'status'],
    run: (call) => ({ output: limited(call, inCloud(call)).map(viewOf) }),
  },
  change('create', { name: 'string', ...COMMON }, create),
  change('update', { ...TARGET, 'new-name': 'string', ...COMMON }, (call) => set(call, allowedFolder(call))),
  // It stays, with its contents, until the delay is over.
  change('delete', { ...TARGET, 'delete-after': 'string', async: 'bool' }, (call) =>
    Object.assign(allowedFolder(call), { status: 'PENDING_DELETION' }),
  ),
  operationsCommand(GROUP, (call) => allowedFolder(call).id),
  ...grantCommands(GROUP, (call) => allowedFolder(call).id),
  operationsCommand(CLOUD, cloudIdOf),
  ...grantCommands(CLOUD, cloudIdOf),
];

/** The fake knows a cloud only as that of a folder. */
function cloudIdOf({ world, flags, operands }: Call): string {
  const id = flags.text('id') ?? operands[0] ?? '';
  if (!Object.values(world.state.folders).some(({ cloudId }) => cloudId === id))
    throw notFound(`Cloud ${id} not found`);
  if (!world.caller.mayUse(id)) throw denied();
  return id;
}

function change(verb: string, flags: FlagTypes, apply: (call: Call) => Folder): Command {
  const words = `${GROUP} ${verb}`;
  return {
    words,
    flags,
    isChange: true,
    run: (call) =>
      answer(call, words, () => {
        const folder = apply(call);
        return { id: folder.id, response: viewOf(folder) };
      }),
  };
}

function viewOf({ id, cloudId, createdAt, name, description, labels = {}, status }: Folder) {
  return message({ id, cloud_id: cloudId, created_at: createdAt, name, description, labels: nonEmpty(labels), status });
}

function inCloud({ world, flags }: Call): readonly Folder[] {
  if (!flags.has('cloud-id')) throw new ClientFailure('cloud id is not specified');
  return Object.values(world.state.folders).filter(({ cloudId }) => cloudId === flags.text('cloud-id'));
}

function create(call: Call): Folder {
  const { world, flags } = call;
  const [name = '', cloudId = ''] = [flags.text('name'), flags.text('cloud-id')];
  if (!world.caller.mayUse(cloudId)) throw denied();
  if (inCloud(call).some((other) => other.name === name))
    throw new RpcFailure('AlreadyExists', `Folder with name ${name} already exists`);
  const folder: Folder = {
    id: newId('b1g'),
    cloudId,
    createdAt: world.now(),
    name,
    status: 'ACTIVE',
    forbidden: false,
  };
  world.state.folders[folder.id] = folder;
  return set(call, folder);
}

function set({ flags }: Call, folder: Folder): Folder {
  folder.name = flags.text('new-name') ?? folder.name;
  folder.description = flags.text('description') ?? folder.description;
  folder.labels = flags.map('labels') ?? folder.labels;
  return folder;
}

function allowedFolder(call: Call): Folder {
  const folder = findFolder(call);
  if (call.world.isForbidden(folder.id)) throw denied();
  return folder;
}

function findFolder({ world, flags, operands }: Call): Folder {
  const id = flags.text('id');
  const text = id ?? flags.text('name') ?? operands[0];
  if (text === undefined) throw new ClientFailure('folder id or name must be specified');
  const folders = Object.values(world.state.folders);
  const found = folders.find((folder) => folder.id === text || (id === undefined && folder.name === text));
  if (found !== undefined) return found;
  if (id !== undefined && !isWellFormed(text)) throw invalid(`invalid folder id '${text}'`);
  if (isWellFormed(text)) throw notFound(`Folder with id ${text} not found`);
  throw new LookupFailure(`folder with id or name "${text}" not found`);
}
