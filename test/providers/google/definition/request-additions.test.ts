import { expect, test } from 'vitest';
import { detailText } from '../../../../src/core/diagnostics.ts';
import type { WriteChange } from '../../../../src/core/steps/action-spec.ts';
import { type Additions, additionNotes } from '../../../../src/providers/google/definition/request-additions.ts';
import type { ApiRequest } from '../../../../src/providers/google/transport/client.ts';
import { READ, TOPIC, topicWrite } from '../support/scripted.ts';

const notes = (request: Partial<ApiRequest>, ofKind?: Additions, write = topicWrite('update')) =>
  additionNotes({ ...READ, ...request }, write, ofKind).map((one) => detailText(one).replace('The request also ', ''));

test('an option that no table knows is named, and one that only addresses or guards the request is not', () => {
  expect(notes({ query: { updateMask: 'labels', etag: 'a', requestId: 'b', force: 'true' } })).toEqual([
    expect.stringMatching(/^has force: "?true"?\.$/),
  ]);
});

test("a kind's table words an effect, and its path covers the members inside", () => {
  const added = { 'backup.keep': 3, 'quiet.inner': 1, owner: null };
  const ofKind: Additions = { backup: (live, days) => `which keeps ${live?.['name']} for ${days} days`, quiet: null };
  expect(notes({ added }, ofKind)).toEqual([`has backup.keep: 3, which keeps ${TOPIC} for 3 days.`, 'clears owner.']);
});

test.each<[WriteChange, number]>([
  ['create', 0],
  ['delete', 0],
  ['update', 1],
])("the step's own option is named only if the plan does not list it: %s", (change, count) => {
  const write = topicWrite(change, { desired: { name: TOPIC, '@options': { force: true } } });
  expect(notes({ query: { force: 'true' } }, {}, write)).toHaveLength(count);
});
