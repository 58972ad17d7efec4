// The checks of a write, in order. Each holds in a plan, under `exec` and just before the write, unless its row waives
// that moment and says why. The rules that keep a resource from deletion have their own table: ownership/protection/deletion-waivers.ts.

import { reviewAccess } from '../access-review.ts';
import { whyAfterFailedExecution, whyStopped } from '../decide/dependencies.ts';
import { whyKeyIsUnsafe } from '../decide/issued-keys.ts';
import { judgeOldKeys } from '../decide/key-users.ts';
import { changedEarlyRead } from '../decide/unknown-results.ts';
import { whyBeforeMove } from '../declared/moved-between-stacks.ts';
import { judgeByOtherPlaybooks } from '../declared/takeover-guard.ts';
import { judgeOccupants } from '../deletion/blocking-contents.ts';
import { whyTakesDeclaredData } from '../deletion/declared-contents.ts';
import { whyTakesLogAlong } from '../deletion/held-deletes.ts';
import { refusedByLogGap } from '../deletion/incomplete-log.ts';
import { whyTouchesOtherStack } from '../ephemeral.ts';
import { StepGraph } from '../graph/step-graph.ts';
import { whyOnlyFound, whyOtherOperation } from '../intents/messages.ts';
import { forbiddenWrite } from '../policies.ts';
import { checkGuardOffline } from '../prepare/prepare.ts';
import { whyNotExclusive } from '../stack-isolation.ts';
import { type AnyCheck, asWarnings, check } from './check-type.ts';
import { whySendsIgnoredFiles } from './ignored-uploads.ts';
import { judgeCreate, judgeDelete, judgeUpdate, liveOutsideGuard, whyHidesFailure } from './live-checks.ts';
import { whyOfOtherStack } from './other-owners.ts';
import { whyNotReplaced } from './replacement.ts';
import { whyLoopShifted } from './shifted-loop.ts';

const WRITES = ['create', 'update', 'delete'] as const;

const BY_THE_LOG = {
  beforeWrite: "The intent's append judges the rows that other runs have added: apply/concurrent-runs.ts.",
};
const BY_THE_PLAN = {
  beforeWrite: 'It rests on the playbooks and on the other steps, which the apply has just planned.',
};

export const CHECKS: Readonly<Record<string, AnyCheck>> = {
  earlyReads: check({
    on: WRITES,
    waived: { plan: 'The plan has just made those reads.', exec: 'Each read runs once, before the step.' },
    judge: ({ item }, { results }) => [changedEarlyRead(item, results) ?? []].flat(),
  }),
  guard: check({
    on: WRITES,
    waived: {
      plan: 'The guard covers reads too. plan/guard.ts checks all places at once, and refuses the whole plan.',
      exec: 'The guard covers reads too, so `guardStep` checks each step, whatever it does.',
    },
    judge: (run, { checkLatePlaces }) => {
      const offline = checkGuardOffline(run.item, run.desired);
      return offline.length > 0 ? offline : checkLatePlaces(run);
    },
  }),

  // The cloud would refuse the write, or the write would do harm there.
  guardOfLive: check({ on: ['delete'], stage: 'read', judge: liveOutsideGuard }),
  create: check({ on: ['create'], stage: 'read', judge: judgeCreate }),
  update: check({ on: ['update'], stage: 'read', judge: judgeUpdate }),
  delete: check({ on: ['delete'], stage: 'read', judge: judgeDelete }),
  ownExecution: check({ on: ['update'], stage: 'read', judge: whyHidesFailure }),
  ignoredFiles: check({ on: ['create', 'update'], waived: BY_THE_PLAN, judge: whySendsIgnoredFiles }),
  replacement: check({
    on: ['replace'],
    waived: { ...BY_THE_PLAN, exec: 'It never replaces a resource.' },
    judge: whyNotReplaced,
  }),

  // The log speaks against the write.
  otherOwner: check({
    on: ['delete'],
    waived: BY_THE_LOG,
    judge: (run, { prepared }) => whyOfOtherStack(run, prepared.options.takeOver),
  }),
  openOperation: check({ on: [...WRITES, 'claim'], waived: BY_THE_LOG, judge: whyOtherOperation }),
  onlyFound: check({
    on: ['delete'],
    waived: { ...BY_THE_LOG, exec: 'It never prunes a resource.' },
    judge: (run, { prepared }) => whyOnlyFound(run, prepared.options.includeFound),
  }),
  logGap: check({
    on: ['delete'],
    waived: BY_THE_LOG,
    judge: ({ held }, { logGap }) => (held === null && logGap !== null ? [refusedByLogGap(logGap)] : []),
  }),

  // The write would harm another step or stack.
  shiftedLoop: check({ on: ['claim'], waived: BY_THE_PLAN, judge: whyLoopShifted }),
  failedExecution: check({
    on: WRITES,
    waived: {
      exec: 'It starts no step whose dependency has failed.',
      beforeWrite: 'The walker starts no step whose dependency has failed.',
    },
    judge: whyAfterFailedExecution,
  }),
  unmovedDependency: check({
    on: ['create'],
    waived: { ...BY_THE_PLAN, exec: "It shows no plan, and the provider's writer refuses the create." },
    judge: whyBeforeMove,
  }),
  newKey: check({
    on: ['create', 'update'],
    waived: { beforeWrite: 'apply/issue-key.ts makes a key only together with the steps that store it.' },
    judge: (run, { prepared }) => whyKeyIsUnsafe(prepared, run),
  }),
  oldKey: check({ on: ['update', 'delete'], waived: BY_THE_PLAN, judge: judgeOldKeys }),
  ephemeral: check({ on: ['delete', 'claim'], judge: whyTouchesOtherStack }),
  exclusive: check({ on: ['delete', 'claim'], judge: whyNotExclusive }),
  logStorage: check({
    on: ['delete'],
    waived: { beforeWrite: 'The log does not move during a run.' },
    judge: (run, { ports }) => whyTakesLogAlong(run, ports.log),
  }),
  declaredData: check({
    on: ['delete'],
    waived: {
      ...BY_THE_PLAN,
      exec: 'Its steps run in order, so a script may delete what it has made, or make it anew.',
    },
    judge: whyTakesDeclaredData,
  }),
  occupants: check({
    on: ['delete'],
    waived: {
      beforeWrite: 'A list may still show what this run has deleted, and the cloud itself refuses the delete.',
    },
    judge: judgeOccupants,
  }),
  stoppedContainer: check({
    on: WRITES,
    waived: { ...BY_THE_PLAN, exec: 'The earlier steps have run, so the read meets the stopped container.' },
    judge: (run, context) => whyStopped(context, run),
  }),
  otherPlaybooks: check({
    on: ['claim'],
    waived: BY_THE_PLAN,
    judge: async (run, context) => {
      const found = await judgeByOtherPlaybooks(context, run);
      return run.item.held === null ? found : asWarnings(found);
    },
  }),
  lockout: check({
    on: WRITES,
    waived: {
      plan: 'Another step may give the access that this one ends, so `refuseLockouts` judges all writes together.',
      beforeWrite: "The provider's writer judges the policy that it is about to send.",
    },
    judge: async (run, context) => {
      const { revisions } = await reviewAccess(context, new StepGraph([run]));
      return revisions.flatMap((one) => one.diagnostics);
    },
  }),

  policies: check({
    on: WRITES,
    stage: 'request',
    waived: {
      plan: 'A violation refuses the whole plan, so `announce` judges a step once its decision is final.',
      exec: 'A write is judged when it is sent, and a held step after the last line.',
    },
    judge: (run, { ports }) => forbiddenWrite(ports.policies, run),
  }),
};
