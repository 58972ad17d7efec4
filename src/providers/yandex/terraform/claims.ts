// Which of Yandex's resources a state owns.
import type { ForeignClaims } from '../../../core/documents/inventory.ts';
import { textAt } from '../../../core/values/value.ts';
import type { Instance, TerraformDocument } from '../../kit/terraform/document.ts';
import { objectsIn } from '../../kit/terraform/json.ts';
import { storedIn } from './state.ts';

/** An id is unique in the whole cloud, so the type does not matter. `storedIn` adds boot disks and children. */
export function yandexClaims({ instances, deposed }: TerraformDocument): ForeignClaims {
  const own = [...instances, ...deposed].filter(({ type, isData }) => type.startsWith('yandex_') && !isData);
  const ids = own.flatMap((one) => [
    textAt(one.values, 'id'),
    ...storedIn(one, own).map(({ id }) => id),
    ...inlineChildren(one),
  ]);
  const folders = own.map(folderNamedBy).filter((id) => /^[a-z0-9]+$/.test(id));
  return {
    owned: [],
    names: ids.filter((id) => id !== ''),
    places: [...new Set(folders)].map((id) => ({ scope: id, settings: { folder_id: id } })),
    unidentified: [],
  };
}

/** A folder names itself, so it is searched also while the states have nothing in it. */
export function folderNamedBy({ type, values }: Instance): string {
  return textAt(values, type === 'yandex_resourcemanager_folder' ? 'id' : 'folder_id');
}

/** An older PostgreSQL cluster has its users and databases as blocks. */
function inlineChildren({ type, values }: Instance): readonly string[] {
  if (type !== 'yandex_mdb_postgresql_cluster') return [];
  const blocks = [...objectsIn(values['user']), ...objectsIn(values['database'])];
  return blocks.map((block) => `postgresql_cluster/${textAt(values, 'id')}/${textAt(block, 'name')}`);
}
