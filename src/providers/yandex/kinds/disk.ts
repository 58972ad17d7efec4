import * as z from 'zod/mini';
import { isUnknown, type JsonObject, textAt, type ValueObject } from '../../../core/values/value.ts';
import { booleanField, choiceField, numberField, problem, textField } from '../../kit/inputs.ts';
import { added, DESCRIPTION, defineKind, ZONE } from '../define-kind.ts';
import { idRule, slugRule } from '../inputs/formats.ts';
import { PUBLIC_IMAGES } from '../inputs/images.ts';
import { computeName } from '../inputs/names.ts';
import { checkDiskStep, STEPPED_TYPES } from '../inputs/platforms.ts';
import { settingAt } from '../inputs/watched-settings.ts';
import type { Words } from '../kind-types.ts';
import { base, GIB, id, int, listOf, statusOf, word } from '../yc/response-schemas.ts';

const ATTACHED = { detail: 'It is attached to a machine: delete the machine first.', isUse: true };
const TYPES = ['network-ssd', 'network-hdd', ...STEPPED_TYPES];
const STATUSES = ['CREATING', 'READY', 'ERROR', 'DELETING'];
const USUAL_BLOCK = 4;

const row = z.object({
  ...base,
  zone_id: word,
  type_id: z.optional(word),
  size: int,
  block_size: z._default(int, USUAL_BLOCK * 1024),
  status: z.optional(word),
  source_image_id: z.optional(id),
  source_snapshot_id: z.optional(id),
  instance_ids: listOf(id),
});

export const disk = defineKind({
  kind: 'disk',
  service: 'compute',
  noun: 'disk',
  plural: 'disks',
  data: 'protected',
  roles: { read: 'auditor', prefixes: ['compute'] },
  order: { inventory: 2, import: 5, delete: 2 },
  fields: [
    ZONE,
    { input: choiceField('type', TYPES), knownIds: TYPES, change: 'replace', flag: '--type' },
    {
      input: numberField('size_gib', { required: true, min: 1, max: 8192 }),
      change: 'grow',
      flag: (size) => ['--size', `${size}G`],
    },
    // No plan checks that the disk is large enough for its image.
    { input: textField('image_id', { rule: idRule }), change: 'replace', flag: '--source-image-id' },
    { input: textField('image_family', { rule: slugRule }), change: 'create only', flag: familyFlags },
    { input: textField('image_folder_id', { rule: slugRule }), change: 'create only' },
    // A blank disk must be declared as such, so that a forgotten image is an error.
    added({ input: booleanField('blank'), change: 'replace' }),
    added(DESCRIPTION),
    added({ input: textField('snapshot_id', { rule: idRule }), change: 'replace', flag: '--source-snapshot-id' }),
    added({
      input: numberField('block_size_kib', { min: USUAL_BLOCK, max: 128 }),
      change: 'replace',
      usual: USUAL_BLOCK,
      flag: (size) => ['--block-size', `${size}K`],
    }),
  ],
  effects: [
    {
      sort: 'boot',
      fields: ['size_gib'],
      consequence: 'grows the disk, but not yet its file system',
      hint: "A boot disk's file system grows when its machine restarts. Grow any other inside the machine.",
    },
  ],
  naming: { rule: computeName },
  input: {
    hasWideLabels: true,
    hiddenNoun: 'image family',
    check: (values) => [
      ...checkSource(values),
      ...checkBlockSize(values),
      ...checkDiskStep('type', values['type'], values['size_gib']),
    ],
  },
  uses: {
    noUse: { source_image_id: 'history', source_snapshot_id: 'history', instance_ids: 'user' },
    further: ['kms_key'],
  },
  health: { readyStatus: 'READY' },
  traits: { hasLooseProtection: true, isDatabaseOrSecret: false, mayBeUsedUnseen: false },
  watching: { summary: '{size_gib} GB {type}', settings: { placement_policy: settingAt('disk_placement_policy') } },
  row,
  live: (found) => ({
    status: statusOf(found.status, STATUSES),
    zoneId: found.zone_id,
    deletionObstacle: found.instance_ids.length > 0 ? ATTACHED : null,
    fields: {
      zone_id: found.zone_id,
      image_id: found.source_image_id ?? '',
      size_gib: found.size / GIB,
      type: found.type_id ?? '',
      blank: (found.source_image_id ?? found.source_snapshot_id) === undefined,
      description: found.description,
      snapshot_id: found.source_snapshot_id ?? '',
      block_size_kib: found.block_size / 1024,
    },
  }),
});

function familyFlags(family: string, desired: JsonObject): Words {
  const folder = textAt(desired, 'image_folder_id') || PUBLIC_IMAGES;
  return ['--source-image-family', family, '--source-image-folder-id', folder];
}

function checkBlockSize({ block_size_kib: size }: ValueObject) {
  const isOdd = typeof size === 'number' && !Number.isInteger(Math.log2(size));
  return isOdd ? [problem(['block_size_kib'], 'A block has 4, 8, 16, 32, 64 or 128 KiB.')] : [];
}

function checkSource(values: ValueObject) {
  if (!('snapshot_id' in values)) return checkImage(values);
  const other = ['image_id', 'image_family', 'image_folder_id', 'blank'].find((key) => values[key]);
  const detail = `"snapshot_id" and "${other}" are both given.`;
  return other === undefined ? [] : [problem([other], detail, 'INPUT_CONFLICT', 'Keep one of them.')];
}

function checkImage({ image_id: image, image_family: family, image_folder_id: folder, blank }: ValueObject) {
  if (isUnknown(blank)) return [];
  if (blank === true)
    return (image ?? family ?? folder) === undefined
      ? []
      : [problem(['blank'], 'A blank disk has no image.', 'INPUT_CONFLICT', 'Keep one of them.')];
  if (image === undefined && family === undefined)
    return [
      problem(
        [],
        'A disk needs "image_id" or "image_family", or "snapshot_id" or "blank: true".',
        'MISSING_KEY',
        'image_family: ubuntu-2404-lts',
      ),
    ];
  if (image === undefined || (family ?? folder) === undefined) return [];
  const key = family === undefined ? 'image_folder_id' : 'image_family';
  const detail = `"image_id" names one image, so "${key}" can't be set as well.`;
  return [problem([key], detail, 'INPUT_CONFLICT', 'Keep one of them.')];
}
