import { expect, test } from 'vitest';
import { FOLDER, IMAGE } from '../../../support/cloud/yandex.ts';
import { run } from '../../../support/scenes/terraform.ts';

test("a Yandex disk's description is declared, and holds nothing", async () => {
  const values = { id: 'fhm00000000000000001', folder_id: FOLDER, name: 'boot', zone: 'ru-central1-a', size: 20 };
  const attributes = { ...values, type: 'network-hdd', image_id: IMAGE, description: 'Do not resize' };
  const disk = { mode: 'managed', type: 'yandex_compute_disk', name: 'it', instances: [{ attributes }] };
  const { stdout } = await run(JSON.stringify({ version: 4, resources: [disk] }), '--stack', 'prod');
  expect(stdout).toContain('description: Do not resize');
  expect(stdout).not.toContain('dry_run');
});
