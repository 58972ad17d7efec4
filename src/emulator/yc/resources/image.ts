import { ClientFailure, invalid, invalidField, LookupFailure, notFound } from '../cli/failures.ts';
import { message } from '../cli/output.ts';
import type { Image } from '../options.ts';
import { isWellFormed } from '../world/ids.ts';
import { storedOf } from '../world/services.ts';
import { newImage } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { type Call, type Command, folderOf, TARGET } from './command.ts';

/** Public families need no seed. */
const PUBLIC_FAMILY =
  /^(ubuntu|debian|centos|almalinux|rocky|fedora|opensuse|container-optimized-image|nat-instance|lamp|lemp)(-|$)/;

export const getImage: Command = {
  words: 'compute image get',
  flags: TARGET,
  run(call) {
    const asked = call.flags.text('id') ?? call.operands[0];
    const own = storedOf(call.world.state, 'compute image').find((one) => one.id === asked);
    if (own !== undefined) return { output: own.row };
    const { id, folderId, createdAt, name, family, minDiskGib } = findImage(call);
    const identity = { id, folder_id: folderId, created_at: createdAt, name, family };
    const sizes = { storage_size: String(2 * 2 ** 30), min_disk_size: String(minDiskGib * 2 ** 30) };
    return { output: message({ ...identity, ...sizes, status: 'READY', os: { type: 'LINUX' } }) };
  },
};

function findImage(call: Call): Image {
  const { world, flags, operands } = call;
  const id = flags.text('id');
  const text = id ?? flags.text('name') ?? operands[0];
  if (text === undefined) throw new ClientFailure('image id or name must be specified');
  const byId = world.image(text);
  if (byId !== undefined) return byId;
  if (id !== undefined && !isWellFormed(text)) throw invalid(`invalid image id '${text}'`);
  if (isWellFormed(text)) throw notFound(`Image ${text} not found`);
  return imageIn(world, folderOf(call), 'name', text);
}

/** The image that the flags of `disk create` name, if any. */
export function sourceImage({ world, flags }: Call): Image | undefined {
  const [id, name, family] = ['id', 'name', 'family'].map((key) => flags.text(`source-image-${key}`));
  const folderId = flags.text('source-image-folder-id') ?? flags.text('folder-id');
  if (id !== undefined) return imageById(world, id);
  const fallback = folderId === 'standard-images' ? publicImage(family ?? '') : undefined;
  if (name !== undefined) return imageIn(world, folderId, 'name', name, fallback);
  return family === undefined ? undefined : imageIn(world, folderId, 'family', family, fallback);
}

function imageIn(world: World, folderId: string | undefined, by: keyof Image, value: string, fallback?: Image): Image {
  const images = Object.values(world.state.images);
  const found = images.find((image) => image.folderId === folderId && image[by] === value) ?? fallback;
  if (found === undefined) throw new LookupFailure(`image with ${by} "${value}" not found`);
  return found;
}

function publicImage(family: string): Image | undefined {
  const id = `fd8${family.replace(/[^a-z0-9]/g, '')}`.padEnd(20, '0').slice(0, 20);
  return PUBLIC_FAMILY.test(family) ? newImage({ id, name: family, family }) : undefined;
}

export function imageById(world: World, id: string): Image {
  if (!isWellFormed(id)) throw invalidField('image_id', `invalid image id '${id}'`);
  const image = world.image(id);
  if (image === undefined) throw notFound(`Image ${id} not found`);
  return image;
}
