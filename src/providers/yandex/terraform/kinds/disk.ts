import { inBytes, named, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_compute_disk',
  row: ({ type = null, size, image_id: image = null, snapshot_id: snapshot = null }) => ({
    type_id: type,
    size: inBytes(size),
    source_image_id: image,
    source_snapshot_id: snapshot,
  }),
  undeclarable: ['kms_key_id', 'disk_placement_policy.0.disk_placement_group_id'],
  converted: { ...named('image_id', 'snapshot_id', 'type'), block_size_kib: 'block_size' },
  unconverted: { placement_policy: 'disk_placement_policy' },
};
