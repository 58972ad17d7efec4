import { expect, it } from 'vitest';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { insteadOfReplacement } from '../../../../../src/providers/google/generic/deletion/obstacles.ts';
import { Resource } from '../../../../../src/providers/google/generic/model/resource.ts';
import { merging } from '../../support/merging.ts';

it.each([
  ['an immutable field', 'pubsub.subscriptions', 'filter', true, "filter can't be changed in place"],
  ['a field that another tool changes', 'spanner.instances', 'config', false, 'no method for this change of config'],
])('refuses the change of %s', async (_, kind, field, needsReplacement, detail) => {
  const { change } = (await merging(kind, { [field]: 'new' }, { [field]: 'old' })).seen;
  expect(change.refusals).toMatchObject([{ code: 'UNSUPPORTED', detail: expect.stringContaining(detail) }]);
  expect(change.fixed).toEqual(needsReplacement ? [field] : []);
});

it.each([
  ['pubsub.topics', 'topics/a', undefined],
  ['iam.roles', 'roles/a', expect.stringContaining('Google keeps the name of a deleted resource')],
  [
    'cloudquotas.quotaPreferences',
    'locations/global/quotaPreferences/a',
    expect.stringMatching(/can't delete.*another name/),
  ],
  ['logging.sinks', 'sinks/_Default', "Google can't delete this resource, so it can't be replaced."],
])('says whether %s %s can be replaced', (kind, name, advice) => {
  const api = GENERIC_KINDS.named(kind)?.api;
  const resource = api && Resource.find(api, { name: `projects/p/${name}` });
  if (resource == null) throw new Error(`no resource ${name}`);
  expect(insteadOfReplacement(resource)).toEqual(advice);
});
