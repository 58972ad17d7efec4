import { expect, test } from 'vitest';
import { Attributes } from '../../../../src/providers/google/definition/terraform-attributes.ts';
import {
  addedToBy,
  inEachContainer,
  keyedBy,
  within,
  withoutUsual,
} from '../../../../src/providers/google/definition/terraform-rules.ts';
import type { Instance } from '../../../../src/providers/kit/terraform/document.ts';

test("each container gets a type, whose parent is filled from that container's attribute", () => {
  const types = inEachContainer((word, parent) => ({ [word]: within('logging.sinks', parent) }));
  const attributes = new Attributes({ org_id: '9', folder: 'folders/7', project: 'p', billing_account: '0A' });
  expect(Object.values(types).map(({ input }) => attributes.fill(String(input?.['parent'])))).toEqual([
    'organizations/9',
    'folders/7',
    'projects/p',
    'billingAccounts/0A',
  ]);
});

test('a field is shared if the state has a resource that adds to it, and a data source adds nothing', () => {
  const shared = (type: string, isData: boolean) =>
    addedToBy(/_rule$/, 'rules')({} as Instance, [{ type, isData } as Instance]);
  expect([shared('a_rule', false), shared('a_rule', true), shared('other', false)]).toEqual([['rules'], [], []]);
});

test('only the usual value is dropped', () => {
  expect([{ mode: 'AUTO' }, { mode: 'OFF' }].map(withoutUsual('mode', 'AUTO'))).toEqual([
    { mode: null },
    { mode: 'OFF' },
  ]);
});

test("a block's key becomes its id", () => {
  expect(keyedBy('zone', [{ zone: 'a', size: 1 }])).toEqual([{ id: 'a', size: 1 }]);
});
