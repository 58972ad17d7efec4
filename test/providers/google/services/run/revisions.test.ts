import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { PINNABLE_REVISIONS, starvedRevision } from '../../../../../src/providers/google/services/run/revisions.ts';

const LATEST = { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST' };
const [OLD, NEW] = [{ revision: 'web-1' }, { revision: 'web-2' }];
const all = (target: JsonObject) => ({ ...target, percent: 100 });
const serving = (...traffic: JsonObject[]) => ({ latestCreatedRevision: 'services/web/revisions/web-2', traffic });

it.each<[JsonObject[], boolean, boolean]>([
  [[all(LATEST)], true, false],
  [[all(NEW)], false, false],
  [[all(NEW)], true, true],
  [[all(OLD)], false, true],
  [[all(LATEST), OLD], false, false],
  [[all(LATEST), { ...OLD, tag: 'former' }], false, true],
])('the traffic %j (a new revision is due: %s) pins an earlier revision: %s', (traffic, isOutdated, pins) => {
  expect(PINNABLE_REVISIONS.pinning?.pinsEarlier({}, serving(...traffic), isOutdated)).toBe(pins);
});

describe('the newest revision', () => {
  const reasonFor = (live: JsonObject, step: { declared?: string[]; changing?: string[] } = {}) =>
    starvedRevision(live, { declared: [], changing: [], next: live, hasOpenRollout: false, ...step });

  it('is reported if somebody has pinned all traffic to another', () => {
    expect(reasonFor(serving(all(OLD)))).toMatchObject({
      kind: 'waiting',
      reason: 'The newest revision, web-2, gets no traffic, because somebody has pinned web-1.',
    });
  });

  it('is reported before it exists if the template changes', () => {
    expect(reasonFor(serving(all(NEW)), { changing: ['template'] })).toMatchObject({
      reason: 'The newest revision gets no traffic, because somebody has pinned web-2.',
    });
  });

  it.each([LATEST, NEW])('is not reported if %j has a share', (target) => {
    expect(reasonFor(serving({ ...OLD, percent: 90 }, { ...target, percent: 10 }))).toBeUndefined();
  });

  it('is not reported if the step declares the traffic', () => {
    expect(reasonFor(serving(all(OLD)), { declared: ['traffic'] })).toBeUndefined();
  });
});
