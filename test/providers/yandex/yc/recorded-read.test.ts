import { expect, test } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { tapedRead } from '../../../../src/providers/yandex/yc/recorded-read.ts';

const readOf = (line: string) => tapedRead(line.split(' '), 'b1g', async () => ({ gone: true }));

test("a recording has no value of metadata, of variables or of a container's command line", () => {
  const bodyWith = (text: string) => ({
    name: 'web',
    metadata: { 'user-data': text },
    image: { environment: { MODE: text }, command: [text], args: [text] },
  });
  expect(readOf('compute instance get').hide(bodyWith('plain'), () => false)).toEqual(bodyWith(REDACTED));
});

test('an operation keeps its own metadata, but not that of its response', () => {
  const bodyWith = (text: string) => [{ metadata: { instance_id: 'fhm1' }, response: { metadata: { key: text } } }];
  expect(readOf('compute instance list-operations').hide(bodyWith('plain'), () => false)).toEqual(bodyWith(REDACTED));
});

test('a read is told by its folder too, and one that was not recorded fails', () => {
  const read = readOf('vpc network list');
  expect(read.request).toEqual({ service: 'yc', argv: ['vpc', 'network', 'list'], folder_id: 'b1g' });
  expect(read.unanswered(diagnostic('NOT_RECORDED', ''))).toMatchObject({ failure: { code: 'NOT_RECORDED' } });
  const answers = [{ body: [] }, { gone: true }, { gone: false }, { failure: { code: 'MADE_UP', detail: '' } }];
  expect(answers.map((one) => read.shape.safeParse(one).success)).toEqual([true, true, false, false]);
});
