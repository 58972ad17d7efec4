import { symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { reportBeside, stateOf, stored } from '../../support/scenes/terraform-states.ts';

const SHOP = 'projects/acme-shop';
const TOPICS = ['a', 'b', 'c'];
const topic = (id: string) => stored(`pubsub_topic.${id}`, { id: `${SHOP}/topics/${id}`, name: id });
const having = (ids: string, version = {}) => stateOf([...ids].map(topic), version);
const shown = (id: string) => {
  const resource = { ...topic(id), address: `google_pubsub_topic.${id}`, values: { id: `${SHOP}/topics/${id}` } };
  return JSON.stringify({ format_version: '1.0', values: { root_module: { resources: [resource] } } });
};

const shop = rewinding(async () => {
  const resources = Object.fromEntries(TOPICS.map((id) => [`//pubsub/${SHOP}/topics/${id}`, {}]));
  const projects = [{ projectId: 'acme-shop', number: '4200', parent: ORG }];
  const cloud = await openCloudInside({ seed: { projects, resources } });
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-shop', { name: 'acme-tfstate' }, 'storage');
  return cloud;
});

async function read(cloud: Cloud, sources: string, input = '') {
  const flags = sources.split(' ').map((source) => `--from-terraform ${source}`);
  const report = await reportBeside(cloud, `orphans --unmanaged ${flags.join(' ')}`, input);
  const unmanaged: { name: string }[] = report.unmanaged ?? [];
  return {
    code: report.code,
    states: report.states,
    owned: TOPICS.filter((id) => report.managed > 0 && !unmanaged.some(({ name }) => name.endsWith(`/${id}`))).join(''),
    said: report.diagnostics.map(({ code, detail }: Record<string, string>) => `${code}: ${detail}`),
  };
}

async function upload(cloud: Cloud, objects: Record<string, string>): Promise<void> {
  for (const [name, body] of Object.entries(objects)) {
    const url = `${cloud.emulator.url}/upload/storage/v1/b/acme-tfstate/o?uploadType=media&name=${encodeURIComponent(name)}`;
    const response = await fetch(url, { method: 'POST', headers: { authorization: 'Bearer terraform' }, body });
    expect(response.status, await response.text()).toBe(200);
  }
  cloud.resetRequests();
}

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
    'tf/a-backup/old.tfstate': having('ac', { lineage: 'one', serial: 9 }),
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
    ['PK\u0003\u0004\u0000\u0000\u0008', 'is binary'],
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
    ['s3://key:secret@bucket', 'USAGE: --from-terraform reads gs:// and local files, but not s3://.'],
  ])('%s', async (source, said) => {
    const cloud = await shop();
    for (const path of ['code/main.tf', 'moved/terraform.tfstate', 'large/big.tfstate']) cloud.writeText(path, '');
    truncateSync(join(cloud.folder, 'large/big.tfstate'), (64 << 20) + 1);
    expect(await read(cloud, source)).toMatchObject({ code: 3, said: [said] });
  });
});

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
