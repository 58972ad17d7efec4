import { describe, expect, test } from 'vitest';
import { serve } from '../../providers/google/transport/loopback.ts';
import type { Cloud } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { reportBeside } from '../../support/scenes/terraform-states.ts';
import { having, openShop, read } from '../support/topic-states.ts';

const shop = rewinding(openShop);

async function upload(cloud: Cloud, objects: Record<string, string>): Promise<void> {
  for (const [name, body] of Object.entries(objects)) {
    const url = `${cloud.emulator.url}/upload/storage/v1/b/acme-tfstate/o?uploadType=media&name=${encodeURIComponent(name)}`;
    const response = await fetch(url, { method: 'POST', headers: { authorization: 'Bearer terraform' }, body });
    expect(response.status, await response.text()).toBe(200);
  }
  cloud.resetRequests();
}

describe('in a bucket', () => {
  const OBJECTS = {
    'prod/default.tfstate': having('a'),
    'prod/default.tflock': '{}',
    'prod/net work/default.tfstate': having('b'),
    'prod/.terraform/terraform.tfstate': '{"version":3,"backend":{}}',
    'prod-old/default.tfstate': having('c'),
  };

  test.each([
    ['gs://acme-tfstate', 'abc'],
    ['gs://acme-tfstate/prod', 'ab'],
    ['gs://acme-tfstate/prod/', 'ab'],
    ['gs://acme-tfstate/prod-old/default.tfstate', 'c'],
  ])('%s has %s', async (source, owned) => {
    const cloud = await shop();
    await upload(cloud, OBJECTS);
    expect(await read(cloud, source)).toMatchObject({ owned, said: [] });
    expect(cloud.writes).toEqual([]);
  });

  test('nothing, no bucket and a refusal are errors', async () => {
    const cloud = await shop();
    await upload(cloud, OBJECTS);
    const none = 'FILE_UNREADABLE: There is no Terraform state in gs://acme-tfstate/dev.';
    expect(await read(cloud, 'gs://acme-tfstate/dev')).toMatchObject({ code: 3, said: [none] });
    const noBucket = expect.stringMatching(/^STATES_UNAVAILABLE: .*there is no bucket acme-typo/);
    expect(await read(cloud, 'gs://acme-typo/')).toMatchObject({ code: 6, said: [noBucket] });
    cloud.deny('prod-old');
    const denied = expect.stringMatching(/^STATES_DENIED: .*HTTP 403 when reading prod-old\/default.tfstate/);
    expect(await read(cloud, 'gs://acme-tfstate/')).toMatchObject({ code: 4, said: [denied] });
  });

  test('an object past the limit is refused by name, and is not downloaded', async () => {
    const cloud = await shop();
    const items = [{ name: 'big.tfstate', size: String(65 << 20), timeCreated: '2026-01-01T00:00:00Z' }];
    cloud.emulator.addFault({ path: 'b/acme-tfstate/o', action: { kind: 'respond', status: 200, body: { items } } });
    const said = ['FILE_UNREADABLE: gs://acme-tfstate/big.tfstate is larger than 64 MiB.'];
    expect(await read(cloud, 'gs://acme-tfstate/')).toMatchObject({ code: 3, said });
    expect(JSON.stringify(cloud.requests)).not.toContain('/o/big.tfstate');
  });
});

async function searchIn(objects: Record<string, string>, deniedPrefix?: string) {
  const store = await serve(({ request }) => {
    const { pathname, searchParams } = new URL(request.url);
    const key = decodeURIComponent(pathname).split('/').slice(2).join('/');
    if (key !== '')
      return new Response(objects[key] ?? '<Error><Code>NoSuchKey</Code></Error>', {
        status: key in objects ? 200 : 404,
      });
    if (searchParams.get('prefix') === deniedPrefix)
      return new Response('<Error><Code>AccessDenied</Code></Error>', { status: 403 });
    const items = Object.entries(objects)
      .filter(([name]) => name.startsWith(searchParams.get('prefix') ?? ''))
      .map(
        ([name, { length }]) =>
          `<Contents><Key>${name}</Key><LastModified>2026-01-01T00:00:00Z</LastModified><Size>${length}</Size></Contents>`,
      );
    return new Response(`<ListBucketResult>${items.join('')}</ListBucketResult>`);
  });
  const keys = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key', AWS_ENDPOINT_URL: store.origin };
  const cloud = await shop();
  return (rest: string) => reportBeside(cloud, `orphans --unmanaged --from-terraform s3://states/${rest}`, '', keys);
}

test('below an s3:// prefix, an object of another name counts as skipped, unless it is named or excluded', async () => {
  const search = await searchIn({
    'net/': '',
    'net/a.tfstate': having('a'),
    'shop/b': having('b'),
    'shop/b.tflock': '{}',
  });
  const all = await search('');
  expect(all.not_checked).toContainEqual({
    reason: 'skipped_states',
    count: 1,
    failed: true,
    text: '1 skipped state (s3://states/shop/b)',
  });
  expect(all.diagnostics).toMatchObject([{ code: 'STATE_SKIPPED' }]);
  expect(await search(' --from-terraform s3://states/shop/b')).toMatchObject({ managed: 2, diagnostics: [] });
  expect(await search(' --exclude s3://states/shop/b')).toMatchObject({ managed: 1, diagnostics: [] });
  expect(await search('shop/')).toMatchObject({
    code: 3,
    diagnostics: [{ detail: expect.stringContaining('only s3://states/shop/b') }],
  });
});

test("an s3:// prefix's workspaces count as skipped, unless another source has them", async () => {
  const objects = {
    'shop/a.tfstate': having('a'),
    'env:/prod/shop/a.tfstate': having('b'),
    'env:/prod/shop/a.tfstate.tflock': '{}',
    'env:/prod/shopping/a.tfstate': having('c'),
  };
  const search = await searchIn(objects);
  const text = '1 skipped state (s3://states/env:/prod/shop/a.tfstate)';
  expect((await search('shop')).not_checked).toContainEqual({ reason: 'skipped_states', count: 1, failed: true, text });
  for (const both of [
    'shop --from-terraform s3://states/env:/prod/shop',
    'env:/prod/shop --from-terraform s3://states/shop',
  ])
    expect(await search(both)).toMatchObject({ managed: 2, diagnostics: [] });
  expect(await search('shopping')).toMatchObject({
    code: 3,
    diagnostics: [{ detail: expect.stringContaining('env:/prod/shopping') }],
  });
  const withNarrowKeys = await searchIn(objects, 'env:/');
  expect(await withNarrowKeys('shop')).toMatchObject({ managed: 1, diagnostics: [] });
});
