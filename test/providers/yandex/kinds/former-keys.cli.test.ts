import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { foldFacts } from '../../../../src/core/log/fold.ts';
import { declareServices, openServices, type Steps } from '../../../support/yandex-services/steps.ts';

const under = (key: string): Steps => ({
  first: ['kms.key', { name: 'first' }],
  second: ['kms.key', { name: 'second' }],
  files: ['storage.bucket', { name: 'files', kms_key_dependency: key }],
});

test("the log has the id of a bucket's former key", async () => {
  const cloud = await openServices(under('first'));
  declareServices(cloud, under('second'));
  await cloud.applied();
  const rows = readFileSync(join(cloud.folder, '.infra/eventlog.jsonl'), 'utf8').trimEnd().split('\n');
  const owned = [...foldFacts(rows.flatMap((row) => JSON.parse(row).provider_fact ?? [])).owned.values()];
  const ofStep = (name: string) => owned.find(({ step }) => step === name);
  expect(ofStep('files')?.formerKeys).toEqual([ofStep('first')?.resourceId]);
});
