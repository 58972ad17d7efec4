import { expect, test } from 'vitest';
import { type Hold, reasonText, shownHold } from '../../../src/core/steps/hold-reasons.ts';
import { type Phrase, phrase } from '../../../src/core/steps/reason-phrases.ts';

const retained = (why: Phrase): Hold => ({ reason: 'retained', why });

test('a reason has its fixed words or its own phrase, and a step that is skipped for a hold names that hold', () => {
  expect(reasonText({ reason: 'report' })).toBe('reconcile is report');
  expect(reasonText({ reason: 'condition', why: phrase('when_is_false') })).toBe('its `when` is false');
  expect(reasonText({ reason: 'held', hold: retained(phrase('kept_with', 'db')) })).toBe('held: kept with db');
});

test('an ensure step without members is not told that it is no ensure step', () => {
  expect(reasonText({ reason: 'not_adoptable', namesNobody: false })).toBe('adopt takes ensure steps only');
  expect(reasonText({ reason: 'not_adoptable', namesNobody: true })).toBe('it names no member, so it has no grant');
});

test('a shown hold has its phrase in words, and names the resource that keeps it', () => {
  const shown = shownHold({ reason: 'retained', why: phrase('kept_with', 'db'), isProtected: true });
  expect(shown).toEqual({ reason: 'retained', text: 'kept with db', keeper: 'db', isProtected: true });
  expect(reasonText(shown)).toBe('kept with db');
  expect(shownHold({ reason: 'dry_run' })).toEqual({ reason: 'dry_run' });
});

test("only a hold for a group's old machines awaits a rollout", () => {
  const until = (state: Phrase) => shownHold(retained(phrase('needed_by', phrase('user_until_update', 'web', state))));
  expect(until(phrase('update_not_rolled_out'))).toHaveProperty('awaitsRollout', true);
  expect(until(phrase('update_blocked'))).not.toHaveProperty('awaitsRollout');
});
