import { expect, test } from 'vitest';
import { openFake } from './support.ts';

test('a key gets a new algorithm only by a rotation, and an update without the period ends its rotations', async () => {
  const { done } = await openFake();
  expect(await done('kms symmetric-key create --name main --rotation-period 24h')).toHaveProperty('rotation_period');
  const updated = await done('kms symmetric-key update --name main --default-algorithm aes-256');
  expect([updated.rotation_period, updated.primary_version.algorithm]).toEqual([undefined, 'AES_128']);
  expect((await done('kms symmetric-key rotate --name main')).primary_version.algorithm).toBe('AES_256');
});

test("a secret's new version keeps the entries that it leaves out, and drops one that has only a key", async () => {
  const { done, refusal } = await openFake();
  const entry = (key: string, text_value: string) => ({ key, text_value });
  const add = (...entries: object[]) =>
    done('lockbox secret add-version --name app --payload', JSON.stringify(entries));
  await done('lockbox secret create --name app');
  await add(entry('a', 'one'), entry('b', 'two'));
  const { id } = await add({ key: 'b' }, entry('c', 'hunter2'));
  expect((await done('lockbox payload get --name app')).entries).toEqual([entry('a', 'one'), entry('c', 'hunter2')]);
  expect(JSON.stringify(await done('lockbox secret get --name app'))).not.toContain('hunter2');
  await done(`lockbox secret schedule-version-destruction --name app --version-id ${id}`);
  expect(await refusal('lockbox payload get --name app')).toContain('not active');
});

test('a wildcard certificate needs the DNS challenge', async () => {
  const { done, refusal } = await openFake();
  const request = 'certificate-manager certificate request --name web --domains *.acme.example --challenge';
  expect(await refusal(`${request} http`)).toContain('DNS challenge');
  expect(await done(`${request} dns`)).toMatchObject({ status: 'VALIDATING' });
});
