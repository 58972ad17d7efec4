import type { Json } from '../../../../core/values/value.ts';
import { runsAs } from '../../../kit/access-widening.ts';
import { stopsAt } from '../../../kit/dangers.ts';
import { given, pinned } from '../../definition/field-facts.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService, lettersAnd, PAGE_SIZE } from '../../generic/model/service-rules.ts';
import { CRON, TIME_ZONE } from '../../generic/model/value-forms.ts';

export const service = describeService('cloudscheduler', {
  product: 'Cloud Scheduler',
  valueForms: { schedule: CRON, timeZone: TIME_ZONE },
  idForms: { jobs: lettersAnd('-_', 500) },
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['jobs'] },
  fields: {
    attemptDeadline: {
      ...pinned(given(({ holder }) => (holder['httpTarget'] ? '180s' : undefined))),
      zeroIsDefault: true,
    },
    timeZone: { absent: 'Etc/UTC' },
    '**.headers.User-Agent': { absent: /^(Google-Cloud-Scheduler$|AppEngine-Google;)/ },
    '**.headers.Content-Type': { absent: 'application/octet-stream' },
  },
});

const withoutFinalSlash = (uri: Json | undefined) => String(uri).replace(/^([^?]*)\/(?=\?|$)/, '$1');
const isSameUri = (ours: Json, live: Json | undefined) => withoutFinalSlash(ours) === withoutFinalSlash(live);

export const refinement = refine('cloudscheduler.jobs', {
  changes: { knownInDepth: true },
  compare: {
    same: {
      'httpTarget.uri': isSameUri,
      // Google ignores the deadline of a job that publishes a message.
      attemptDeadline: (_declared, live, job) => live === undefined && 'pubsubTarget' in job,
    },
  },
  dangers: {
    state: stopsAt('PAUSED'),
    'httpTarget.oauthToken.serviceAccountEmail': runsAs,
    'httpTarget.oidcToken.serviceAccountEmail': runsAs,
  },
  health: { failure: ({ state }) => (state === 'UPDATE_FAILED' || state === 'DISABLED' ? `state is ${state}` : null) },
  update: {
    methods: { state: { PAUSED: 'pause', ENABLED: 'resume' } },
    derived: { 'httpTarget.oidcToken.audience': { from: 'httpTarget.uri', value: (uri) => uri, same: isSameUri } },
  },
});
