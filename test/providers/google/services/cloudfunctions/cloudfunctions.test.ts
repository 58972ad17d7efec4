import { describeEdits, swapped } from '../support/verdicts.ts';

describeEdits('cloudfunctions.functions', [
  swapped('eventTrigger.eventFilters', { attribute: 'a' }, { attribute: 'b' }, 'same'),
]);
