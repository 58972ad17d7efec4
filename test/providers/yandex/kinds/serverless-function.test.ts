import { expect, test } from 'vitest';
import type { InputFile } from '../../../../src/core/steps/local-files.ts';
import { sha256Hex, type ValueObject } from '../../../../src/core/values/value.ts';
import { serverlessFunction } from '../../../../src/providers/yandex/kinds/serverless-function.ts';

const DIGEST = sha256Hex('code');
const PINNED = { package_sha256: DIGEST };
const IN_BUCKET = { package_bucket_name: 'files', package_object_name: 'job.zip' };

test.each<[ValueObject, string[]]>([
  [{ archive: {} }, []],
  [{ source_path: 'job.zip', ...PINNED }, []],
  [{ ...IN_BUCKET, ...PINNED }, []],
  [{ package_bucket_name: 'files', ...PINNED }, ['MISSING_KEY']],
  [IN_BUCKET, ['MISSING_KEY']],
  [{ archive: {}, source_path: 'job.zip' }, ['INPUT_CONFLICT']],
  [{ archive: {}, ...IN_BUCKET }, ['INPUT_CONFLICT']],
  [{ source_path: 'job', ...PINNED }, ['INVALID_VALUE']],
])('the code %j has the problems %j', (values, codes) => {
  expect(serverlessFunction.input.check?.(values).map(({ code }) => code)).toEqual(codes);
});

test('a local archive must have the declared checksum', () => {
  const problemsOf = (code: string) =>
    serverlessFunction.input.checkFiles?.(new Map([['source_path', Buffer.from(code)]]), PINNED);
  expect([problemsOf('code'), problemsOf('other')]).toMatchObject([[], [{ path: ['package_sha256'] }]]);
});

test('a packed archive gives the checksum, and has at most 3.5 MiB', () => {
  const read = (size: number, values = {}) =>
    serverlessFunction.input.archive?.read({ size, sha256: DIGEST } as InputFile, values);
  expect(read(3.5 * 2 ** 20)).toEqual({ values: PINNED, problems: [] });
  expect(read(3.5 * 2 ** 20 + 1)?.problems).toMatchObject([{ path: ['archive'] }]);
  expect(read(1, { package_sha256: sha256Hex('other') })?.problems).toMatchObject([{ path: ['package_sha256'] }]);
});
