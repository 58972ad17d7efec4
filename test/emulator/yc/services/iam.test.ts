import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FOLDER } from '../support.ts';
import { openFake } from './support.ts';

test("a key's private part is only in the create's response or file", async () => {
  const { done, folder } = await openFake();
  const [ofAccount, file] = ['--service-account-name deploy', join(folder, 'key.json')];
  await done('iam service-account create --name deploy');
  const { secret, access_key } = await done(`iam access-key create ${ofAccount}`);
  expect(secret).toMatch(/^YC/);
  expect(await done(`iam access-key list ${ofAccount}`)).toEqual([access_key]);
  const shown = [await done(`iam key create ${ofAccount} --output`, file), await done(`iam key list ${ofAccount}`)];
  expect(JSON.stringify(shown)).not.toContain('PRIVATE KEY');
  expect(readFileSync(file, 'utf8')).toContain('PRIVATE KEY');
});

test("an account's grants go with it", async () => {
  const { done } = await openFake();
  const grants = () => done(`resource-manager folder list-access-bindings --id ${FOLDER}`);
  const { id } = await done('iam service-account create --name deploy');
  await done(`resource-manager folder add-access-binding --id ${FOLDER} --role viewer --subject serviceAccount:${id}`);
  expect(await grants()).toHaveLength(1);
  await done('iam service-account delete --name deploy');
  expect(await grants()).toEqual([]);
});
