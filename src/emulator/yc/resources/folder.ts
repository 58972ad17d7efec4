import { ClientFailure, denied, invalid, LookupFailure, notFound } from '../cli/failures.ts';
import { message } from '../cli/output.ts';
import type { Folder } from '../options.ts';
import { isWellFormed } from '../world/ids.ts';
import { type Call, type Command, TARGET } from './command.ts';

export const getFolder: Command = {
  words: 'resource-manager folder get',
  flags: TARGET,
  run(call) {
    const { id, cloudId, createdAt, name, status, forbidden } = findFolder(call);
    if (forbidden) throw denied();
    return { output: message({ id, cloud_id: cloudId, created_at: createdAt, name, status }) };
  },
};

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
