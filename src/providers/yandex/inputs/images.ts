import { textAt, type ValueObject } from '../../../core/values/value.ts';

export const PUBLIC_IMAGES = 'standard-images';

/** Empty unless a disk's step names a family of Yandex's public images. */
export function publicFamilyOf(values: ValueObject): string {
  return (values['image_folder_id'] ?? PUBLIC_IMAGES) === PUBLIC_IMAGES ? textAt(values, 'image_family') : '';
}
