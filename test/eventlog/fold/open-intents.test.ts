import { expect, test } from 'vitest';
import type { OutcomeBody } from '../../../src/eventlog/event-log.ts';
import { startOpenIntents } from '../../../src/eventlog/fold/open-intents.ts';
import { intentRow, outcomeRow } from '../support/facts.ts';

const INTENT = intentRow('a');

function opened() {
  const intents = startOpenIntents();
  intents.intent(1, INTENT, 'cloud');
  return intents;
}

test.each<[readonly (OutcomeBody['status'] | 'fact')[], number]>([
  [['done'], 1],
  [['fact', 'fact'], 1],
  [['pending', 'uncertain'], 1],
  [['done', 'fact'], 0],
  [['fact', 'done'], 0],
  [['failed'], 0],
])('after %j, %i intent is open', (rows, count) => {
  const intents = opened();
  for (const row of rows) {
    if (row === 'fact') intents.fact(INTENT.urn);
    else intents.outcome(outcomeRow(1, row));
  }
  expect(intents.list()).toHaveLength(count);
});

test("another resource's fact and another intent's outcome change nothing", () => {
  const intents = opened();
  intents.fact(intentRow('b').urn);
  intents.outcome(outcomeRow(2, 'failed'));
  expect(intents.list()).toEqual(opened().list());
});

test('an open intent keeps its operations through outcomes that name none, also in a fold that resumes', () => {
  const earlier = opened();
  earlier.outcome(outcomeRow(1, 'pending', 'running'));
  earlier.outcome({ ...outcomeRow(1, 'uncertain', 'named'), answer: 'INTERNAL' });
  const intents = startOpenIntents(earlier.list());
  for (const status of ['pending', 'uncertain'] as const) intents.outcome(outcomeRow(1, status));
  expect(intents.list()).toMatchObject([{ operationName: 'running', namedOperation: 'named', answer: 'INTERNAL' }]);
});
