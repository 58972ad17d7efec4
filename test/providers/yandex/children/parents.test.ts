import { expect, test } from 'vitest';
import { kindOf } from '../../../../src/providers/yandex/actions.ts';
import { readParent } from '../../../../src/providers/yandex/children/parents.ts';
import { CLOUD_KIND } from '../../../../src/providers/yandex/cloud-kind.ts';
import type { KindDefinition, Parent } from '../../../../src/providers/yandex/kind-types.ts';
import type { Reads } from '../../../../src/providers/yandex/yc/reads.ts';

/** These reads can give nothing but the step's own folder. */
const READS = {
  yc: { settings: { folderId: 'b1gfolder' } },
  folder: async () => ({ id: 'b1gfolder', cloud_id: 'b1gcloud' }),
} as unknown as Reads;
const read = (kind: KindDefinition, id: string) => readParent({ kind, id } as Parent, READS);

test("the step's own folder and its cloud are parents without a further read", async () => {
  expect(await read(kindOf('resourcemanager_folder'), 'b1gfolder')).toMatchObject({ folderId: 'b1gfolder' });
  expect(await read(CLOUD_KIND, 'b1gcloud')).toMatchObject({ folderId: 'b1gfolder' });
});

test('another cloud is refused', async () => {
  await expect(read(CLOUD_KIND, 'b1gother')).rejects.toThrow('is in the cloud b1gcloud, not in b1gother');
});
