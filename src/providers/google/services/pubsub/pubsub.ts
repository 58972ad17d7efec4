import { amountOf } from '../../../kit/access-narrowing.ts';
import { runsAs } from '../../../kit/access-widening.ts';
import { expiresAfter, keepsFor, keepsWith, protects } from '../../../kit/dangers.ts';
import { NEVER, ZERO } from '../../definition/field-facts.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService, type IdForm, PAGE_SIZE } from '../../generic/model/service-rules.ts';
import { SAVED_COPY } from '../saved-copies.ts';

const ID: IdForm = {
  pattern: /^(?!goog)[A-Za-z][\w.~+%-]{0,254}$/,
  words: 'at most 255 letters, digits and the signs - _ . ~ + %, start with a letter and not start with "goog"',
};

export const service = describeService('pubsub', {
  product: 'Pub/Sub',
  idForms: { topics: ID, subscriptions: ID },
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['subscriptions', 'topics'] },
});

const topic = refine('pubsub.topics', {
  loses: {
    words: 'the messages that it retains',
    isIn: ({ messageRetentionDuration = null }) => amountOf(messageRetentionDuration) > 0,
  },
  traits: { queuesMessages: true },
  example: { project: 'acme-logs', name: 'audit', messageRetentionDuration: '86400s' },
  changes: { knownInDepth: true },
  lists: { sets: ['messageStoragePolicy.allowedPersistenceRegions'] },
  create: { refusesDuplicate: true, answersAsRead: true },
  deletion: { breaks: 'Its subscriptions stop for good, even if you create the topic again.' },
  dangers: { kmsKeyName: protects(), messageRetentionDuration: keepsFor },
  fields: { messageRetentionDuration: { absent: ZERO } },
});

const subscription = refine('pubsub.subscriptions', {
  summary: 'of {topic:id}',
  loses: 'the messages that it has not delivered',
  traits: { mayBeUsedUnseen: true, queuesMessages: true },
  coversMethods: { modifyPushConfig: 'pushConfig' },
  example: { project: 'acme-logs', name: 'siem', topic: 'projects/acme-logs/topics/audit', expirationPolicy: {} },
  changes: { knownInDepth: true, fixed: ['topic', 'filter', 'enableMessageOrdering'] },
  compare: {
    // An empty policy means "never expires", and Google's default is 31 days.
    exact: ['expirationPolicy'],
    // Google does not return the default version.
    same: { 'pushConfig.attributes.x-goog-version': (declared, live = 'v1') => declared === live },
  },
  choices: { alternatives: [['pushConfig', 'bigqueryConfig', 'bigtableConfig', 'cloudStorageConfig']] },
  update: {
    // Otherwise Pub/Sub checks the table as its own agent, and not as the subscription's service account.
    alsoMasked: () => ['bigqueryConfig'],
    derived: {
      'pushConfig.oidcToken.audience': { from: 'pushConfig.pushEndpoint', value: (url) => url, isNeverStored: true },
    },
  },
  dangers: {
    'expirationPolicy.ttl': expiresAfter,
    'pushConfig.oidcToken.serviceAccountEmail': runsAs,
    messageRetentionDuration: keepsFor,
    retainAckedMessages: keepsWith(),
  },
  fields: {
    'pushConfig pushConfig.pubsubWrapper cloudStorageConfig.textConfig': { absent: ZERO },
    ackDeadlineSeconds: { limits: { min: 10, max: 600 } },
    retryPolicy: { absent: NEVER },
    // A policy without a `ttl` never expires.
    expirationPolicy: { absent: NEVER, created: { ttl: '2678400s' } },
  },
});

export const refinement = [
  topic,
  subscription,
  refine('pubsub.snapshots', { ...SAVED_COPY, fields: { expireTime: { outputOnly: true } } }),
];
