import { symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { having, openShop, read, SHOP, topic } from '../support/topic-states.ts';

const shop = rewinding(openShop);

const shown = (id: string) => {
  const resource = { ...topic(id), address: `google_pubsub_topic.${id}`, values: { id: `${SHOP}/topics/${id}` } };
  return JSON.stringify({ format_version: '1.0', values: { root_module: { resources: [resource] } } });
};

test('a file, the output of terraform show and stdin count together, in any encoding, and each once', async () => {
  const cloud = await shop();
  writeFileSync(join(cloud.folder, 'shown.json'), Buffer.from(`\uFEFF${shown('b')}\r\n`, 'utf16le'));
  cloud.writeText('a.tfstate', having('a'));
  cloud.writeText('none.json', '{"format_version":"1.0"}');
  expect(await read(cloud, 'a.tfstate shown.json - ./a.tfstate - none.json', having('c'))).toMatchObject({
    states: ['./a.tfstate', 'shown.json', 'stdin', 'none.json'],
    owned: 'abc',
    said: [],
  });
});

test('a folder has each state below it but those in .terraform, and names the copies and empty files', async () => {
  const cloud = await shop();
  const files = {
    'tf/a-backup/old.tfstate': having('a', { lineage: 'one', serial: 9 }),
    'tf/app/terraform.tfstate': having('a', { lineage: 'one', serial: 10 }),
    'tf/app/terraform.tfstate.backup': having('c'),
    'tf/app/.terraform/terraform.tfstate': '{"version":3,"backend":{}}',
    'tf/copy.tfstate': having('a', { lineage: 'one', serial: 10 }),
    'tf/moved/terraform.tfstate': '',
    'elsewhere/terraform.tfstate.d/prod/terraform.tfstate': having('b', { lineage: 'two' }),
  };
  for (const [path, text] of Object.entries(files)) cloud.writeText(path, text);
  symlinkSync('../elsewhere', join(cloud.folder, 'tf/linked'));
  symlinkSync('..', join(cloud.folder, 'tf/app/loop'));
  expect(await read(cloud, 'tf')).toMatchObject({
    states: ['tf/app/terraform.tfstate', 'tf/linked/terraform.tfstate.d/prod/terraform.tfstate'],
    owned: 'ab',
    said: [
      'STATE_SKIPPED: tf/moved/terraform.tfstate has zero bytes.',
      'STATE_SKIPPED: tf/a-backup/old.tfstate is an older copy of tf/app/terraform.tfstate: it has the same lineage, and the serial 9 instead of 10.',
      'STATE_SKIPPED: tf/copy.tfstate is a copy of tf/app/terraform.tfstate.',
    ],
  });
});

test('two different states of one lineage and serial both count', async () => {
  const cloud = await shop();
  for (const id of 'ab') cloud.writeText(`${id}.tfstate`, having(id, { lineage: 'one' }));
  expect(await read(cloud, '.')).toMatchObject({ owned: 'ab', said: [] });
});

describe('what is no state is an error beside a good one, and nothing is searched', () => {
  test.each([
    ['', 'is empty'],
    [having('a').slice(0, -20), 'is not valid JSON'],
    ['{"serial":1,"lineage":"x","encrypted_data":"AAAA","encryption_version":"v0"}', 'is an encrypted state'],
    ['{"format_version":"1.2","planned_values":{}}', 'is a plan, not a state'],
    ['{"format_version":"1.2","configuration":{}}', 'is a plan, not a state'],
    ['{"format_version":"1.0","valid":true}', 'holds no Terraform state'],
    ['{"values":[1]}', 'holds no Terraform state'],
    ['{"format_version":"1.0","values":{"x":1}}', 'holds no Terraform state'],
    ['{"version":4,"backend":{"type":"gcs"}}', 'holds no Terraform state'],
    ['{}', 'is neither a Terraform state nor a plan'],
    ['{"version":3,"backend":{"type":"gcs"}}', 'not of version 4'],
    ['{"version":4,"resources":{"a":1}}', 'is a damaged state'],
    ['{"version":4,"resources":[{"type":"google_folder","instances":"x"}]}', 'is a damaged state'],
    ['{"format_version":"1.0","values":{"root_module":{"child_modules":[1]}}}', 'is a damaged state'],
    ['PK\u0003\u0004\u0000\u0000\u0008', 'is not UTF-8 text'],
  ])('%j %s', async (text, reason) => {
    const cloud = await shop();
    cloud.writeText('good.tfstate', having('a'));
    cloud.writeText('bad.tfstate', text);
    const said = [expect.stringMatching(`^FILE_UNREADABLE: bad.tfstate .*${reason}`)];
    expect(await read(cloud, 'good.tfstate bad.tfstate')).toMatchObject({ code: 3, said });
    expect(cloud.requests).toEqual([]);
  });

  test.each([
    ['gone.tfstate', 'FILE_UNREADABLE: gone.tfstate does not exist.'],
    ['-', 'FILE_UNREADABLE: stdin is empty.'],
    ['code', 'FILE_UNREADABLE: There is no Terraform state in code.'],
    ['moved', 'FILE_UNREADABLE: There is no Terraform state in moved, only zero bytes in moved/terraform.tfstate.'],
    ['large', 'FILE_UNREADABLE: large/big.tfstate is larger than 64 MiB.'],
    ['https://key:secret@host', 'USAGE: --from-terraform reads gs://, s3:// and local files, but not https://.'],
    [
      's3://key:secret@bucket',
      'USAGE: States in a bucket are written s3://bucket/prefix or s3://bucket/object, without a *.',
    ],
  ])('%s', async (source, said) => {
    const cloud = await shop();
    for (const path of ['code/main.tf', 'moved/terraform.tfstate', 'large/big.tfstate']) cloud.writeText(path, '');
    truncateSync(join(cloud.folder, 'large/big.tfstate'), (64 << 20) + 1);
    expect(await read(cloud, source)).toMatchObject({ code: 3, said: [said] });
  });
});
