import { expect, it } from 'vitest';
import { merging } from '../../support/merging.ts';

it.each([
  ['an immutable field', 'pubsub.subscriptions', 'filter', true, "filter can't be changed in place"],
  ['a field that another tool changes', 'spanner.instances', 'config', false, 'no method for this change of config'],
])('refuses the change of %s', async (_, kind, field, needsReplacement, detail) => {
  const { change } = (await merging(kind, { [field]: 'new' }, { [field]: 'old' })).seen;
  expect(change.refusals).toMatchObject([{ code: 'UNSUPPORTED', detail: expect.stringContaining(detail) }]);
  expect(change.fixed).toEqual(needsReplacement ? [field] : []);
});
