import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('eventarc.triggers', fixed('eventFilters[].value', 'transport.pubsub.topic', 'channel'));
