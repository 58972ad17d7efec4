import type { Row, Stored } from '../../../src/emulator/yc/world/state.ts';
import { FOLDER, type YcCloud } from '../cloud/yandex.ts';

/** Puts a resource that the fake can't create into its state. `words` are those before `list`. */
export function plant({ fake }: YcCloud, words: string, row: Row & { id: string }, parts: Stored['parts'] = {}): void {
  const { id } = row;
  fake.change(({ services }) => {
    services[words] = { ...services[words], [id]: { id, folderId: FOLDER, row: { folder_id: FOLDER, ...row }, parts } };
  });
}
