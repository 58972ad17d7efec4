// Each row of the table of checks meets its trouble at each of its moments: once as it is, and once taken out.
import { expect, onTestFinished, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import type { PolicyFinding } from '../../../src/core/policies/findings.ts';
import type { Step } from '../../../src/core/steps/step.ts';
import type { Moment } from '../../../src/plan/checks/check-type.ts';
import { CHECKS } from '../../../src/plan/checks/table.ts';
import { memoryCatalogue } from '../../support/in-memory/catalogue.ts';
import { boxFact } from '../../support/in-memory/house.ts';
import {
  box,
  boxUrn,
  dropBox,
  ORG_GUARD,
  playbookOf,
  readBox,
  ref,
  type StepMaker,
  shelf,
} from '../../support/in-memory/playbooks.ts';
import { Scene } from './scene.ts';

interface Case {
  readonly row: string;
  readonly at: readonly Moment[];
  readonly says: RegExp;
  /** Sets the trouble up, and returns the steps that meet it. The stack has applied the box `it`. */
  steps(scene: Scene): readonly StepMaker[] | Promise<readonly StepMaker[]>;
}

const ALWAYS = ['plan', 'exec', 'beforeWrite'] as const;
const WHEN_PLANNED = ['plan', 'exec'] as const;
const OBSTACLE = diagnostic('CONFLICT', 'Something is in the way.');
const BY_OBSTACLE = /stopped: Something is in the way/;
const FAILED_RUN = { kind: 'failed', reason: 'Its run has failed.', isOfExecution: true } as const;
const UPDATE = box('it', { title: 'new' });
const DELETE = dropBox('it');

function meetingObstacle(step: StepMaker): Case['steps'] {
  return (scene) => {
    scene.meet(() => Object.assign(scene.assessment, { obstacles: [OBSTACLE] }));
    return [step];
  };
}

function claimOfTheirs({ cloud, log }: Scene): readonly StepMaker[] {
  cloud.addBox('theirs');
  log.remember(boxFact('theirs', { stack: 'other' }));
  return [box('theirs')];
}

/** Only the result of a create shows that the shelf is another stack's. */
function lateNameOfTheirs({ log }: Scene): readonly StepMaker[] {
  const desired = { parent: 'organizations/1', title: 'folders/102' };
  const urn = `mem:store:shelf:${desired.parent}/${desired.title}`;
  log.remember(boxFact('', { urn, resource_type: 'shelf', stack: 'other', desired }));
  return [box('new'), shelf('late', { title: ref('new', 'resource.id') })];
}

function inPreview(steps: Case['steps']): Case['steps'] {
  return (scene) => {
    scene.options = { stack: 'preview' };
    scene.playbook = { ephemeralStack: 'preview' };
    return steps(scene);
  };
}

function underExclusive(steps: Case['steps']): Case['steps'] {
  return (scene) => {
    scene.settings = { exclusive: true };
    return steps(scene);
  };
}

const CASES: readonly Case[] = [
  {
    row: 'earlyReads',
    at: ['beforeWrite'],
    says: /stopped: read now returns another value/,
    steps: () => {
      const answered = { title: 'old' };
      const earlyReads = { addresses: ['read'], written: { title: ref('read', 'resource.title') }, answered };
      return [
        UPDATE,
        readBox('read', 'it', { dependsOn: ['it'] }),
        box('user', answered, { earlyReads, dependsOn: ['read'] }),
      ];
    },
  },
  {
    row: 'guard',
    at: ['beforeWrite'],
    says: /stopped: .* does not lie under organizations\/1/,
    steps: () => [
      box('outer', { parent: 'organizations/2' }),
      box('inner', { parent: ref('outer', 'resource.name') }, { guard: ORG_GUARD }),
    ],
  },
  {
    row: 'guardOfLive',
    at: ALWAYS,
    says: /stopped: Red is forbidden/,
    steps: (scene) => {
      const problem = { path: ['color'], code: 'GUARD', detail: 'Red is forbidden.' } as const;
      scene.catalogue = {
        guard: {
          ...memoryCatalogue.guard,
          check: (_guard, _declaration, values) => (values['color'] === 'red' ? [problem] : []),
        },
      };
      scene.meet(() => scene.cloud.changeBox('it', { color: 'red' }));
      return [dropBox('it', { guard: ORG_GUARD })];
    },
  },
  { row: 'create', at: ALWAYS, says: BY_OBSTACLE, steps: meetingObstacle(box('new')) },
  { row: 'update', at: ALWAYS, says: BY_OBSTACLE, steps: meetingObstacle(UPDATE) },
  { row: 'delete', at: WHEN_PLANNED, says: BY_OBSTACLE, steps: meetingObstacle(DELETE) },
  {
    row: 'delete',
    at: ['beforeWrite'],
    says: BY_OBSTACLE,
    steps: (scene) => {
      // An obstacle that the plan has not even warned of would make the step stale anyway.
      scene.assessment = { obstacles: [{ ...OBSTACLE, severity: 'warning' }] };
      return meetingObstacle(DELETE)(scene);
    },
  },
  {
    row: 'ignoredFiles',
    at: WHEN_PLANNED,
    says: /stopped: key.pem would be uploaded/,
    steps: () => {
      const file = { ignored: [{ name: 'key.pem', by: 'git', hint: 'Leave it out.' }] } as unknown as Step['file'];
      return [box('new', {}, { file })];
    },
  },
  {
    row: 'ownExecution',
    at: ALWAYS,
    says: /stopped: Its run has failed/,
    steps: (scene) => {
      scene.meet(() => Object.assign(scene.seen, { readiness: FAILED_RUN }));
      return [UPDATE];
    },
  },
  {
    row: 'replacement',
    at: ['plan'],
    says: BY_OBSTACLE,
    steps: (scene) => {
      scene.options = { replaces: ['it'] };
      scene.cloud.blockers.set('it', OBSTACLE);
      return [box('it')];
    },
  },
  {
    row: 'otherOwner',
    at: WHEN_PLANNED,
    says: /stopped: .* owns it, so this one does not delete it/,
    steps: () => [dropBox('it', { stack: 'other' })],
  },
  {
    row: 'openOperation',
    at: WHEN_PLANNED,
    says: /stopped: .* the step has changed since/,
    steps: async (scene) => {
      scene.cloud.mishap(boxUrn('it'), { kind: 'pending', operation: 'operations/1' });
      await scene.applied(playbookOf([UPDATE]));
      return [box('it', { title: 'newer' })];
    },
  },
  {
    row: 'onlyFound',
    at: ['plan'],
    says: /stopped: .* nothing shows that it made the live resource/,
    steps: async (scene) => {
      scene.cloud.boxes.delete('it');
      scene.cloud.mishap(boxUrn('it'), { kind: 'lose', applied: false });
      await scene.applied(playbookOf([UPDATE]));
      scene.cloud.addBox('it', { id: 'folders/101', title: 'made by hand' });
      scene.options = { prune: true };
      return [box('new')];
    },
  },
  {
    row: 'logGap',
    at: WHEN_PLANNED,
    says: /stopped: .* part of the event log is unreadable/,
    steps: ({ log }) => {
      const read = log.read.bind(log);
      const gap = { ...diagnostic('LOG_TORN', 'Line 2 is no row.'), unread: { hidesFacts: true } } as const;
      log.read = async (target) => ({ ...(await read(target)), diagnostics: [gap] });
      return [DELETE];
    },
  },
  {
    row: 'failedExecution',
    at: ['plan'],
    says: /stopped: it depends on it, which is blocked/,
    steps: (scene) => {
      scene.seen = { readiness: FAILED_RUN };
      return [box('it'), box('new', {}, { dependsOn: ['it'] })];
    },
  },
  {
    row: 'unmovedDependency',
    at: ['plan'],
    says: /it needs theirs, which still has the labels of stack "other"/,
    steps: (scene) => {
      claimOfTheirs(scene);
      scene.catalogue = {
        labels: {
          marks: {},
          identityOf: (_type, values) => JSON.stringify(values),
          markedNeedsOf: () => ['theirs'],
          areApart: () => true,
          settingsOf: () => ({}),
          unmarkingOf: () => null,
        },
      };
      scene.catalogue.link = (...given) => {
        const linked = memoryCatalogue.link(...given);
        for (const one of linked.declarations.values())
          if (one.address === 'theirs') Object.assign(one, { movedId: 'theirs' });
        return linked;
      };
      return [box('theirs', { title: 'new' }, { reconcile: 'report' }), box('new', {}, { dependsOn: ['theirs'] })];
    },
  },
  {
    row: 'shiftedLoop',
    at: WHEN_PLANNED,
    says: /It was list\[0\] at the last apply/,
    steps: (scene) => {
      scene.log.remember(boxFact('first', { step: 'list[0]' }));
      scene.catalogue = {
        labels: {
          marks: {},
          identityOf: () => 'the same',
          areApart: () => false,
          settingsOf: () => ({}),
          unmarkingOf: () => null,
        },
        link: (...given) => {
          const linked = memoryCatalogue.link(...given);
          for (const one of linked.declarations.values()) Object.assign(one, { options: { is_positional: true } });
          return linked;
        },
      };
      return [box('list[1]', { name: 'second' })];
    },
  },
  {
    row: 'newKey',
    at: WHEN_PLANNED,
    says: /stopped: .* no step stores it/,
    steps: (scene) => {
      scene.catalogue.link = (...given) => {
        const linked = memoryCatalogue.link(...given);
        for (const one of linked.declarations.values())
          Object.assign(one, { action: { ...one.action, secrets: { issued: 'secret' } } });
        return linked;
      };
      return [box('key')];
    },
  },
  {
    row: 'oldKey',
    at: WHEN_PLANNED,
    says: /goes on: The old key first stays, because user may still use it/,
    steps: (scene) => {
      scene.catalogue = { traitsOf: (type) => ({ ...memoryCatalogue.traitsOf(type), isKey: true }) };
      scene.seen = { rotation: { makesKey: true, oldKeys: ['first'] } };
      scene.cloud.addBox('user');
      return [UPDATE, box('user', { title: ref('it', 'resource.id') }, { reconcile: 'report' })];
    },
  },
  {
    row: 'ephemeral',
    at: WHEN_PLANNED,
    says: /stopped: .* an ephemeral stack never/,
    steps: inPreview(claimOfTheirs),
  },
  {
    row: 'ephemeral',
    at: ['beforeWrite'],
    says: /stopped: .* an ephemeral stack never/,
    steps: inPreview(lateNameOfTheirs),
  },
  {
    row: 'exclusive',
    at: WHEN_PLANNED,
    says: /stopped: .*belongs to stack "other"/,
    steps: underExclusive(claimOfTheirs),
  },
  {
    row: 'exclusive',
    at: ['beforeWrite'],
    says: /stopped: .*belongs to stack "other"/,
    steps: underExclusive(lateNameOfTheirs),
  },
  {
    row: 'logStorage',
    at: WHEN_PLANNED,
    says: /stopped: .* would delete the event log/,
    steps: ({ log }) => {
      Object.assign(log, { isStoredIn: async ({ urn }: { urn: string }) => urn === boxUrn('it') });
      return [DELETE];
    },
  },
  {
    row: 'declaredData',
    at: ['plan'],
    says: /stopped: it would also delete data that is still declared by inner/,
    steps: () => {
      const { traitsOf, containersOf } = memoryCatalogue;
      Object.assign(memoryCatalogue, {
        traitsOf: (type: string) => ({ ...traitsOf(type), endsWithContainer: true, isStoredData: true }),
        containersOf: (_type: string, urn: string) => (urn === boxUrn('inner') ? [boxUrn('it')] : []),
      });
      onTestFinished(() => void Object.assign(memoryCatalogue, { traitsOf, containersOf }));
      return [DELETE, box('inner')];
    },
  },
  {
    row: 'occupants',
    at: WHEN_PLANNED,
    says: /stopped: .* while it contains a letter/,
    steps: (scene) => {
      scene.assessment = {
        occupants: [{ relation: 'contents', name: 'a letter', id: null, urn: null, remedy: 'Take it out.' }],
      };
      return [DELETE];
    },
  },
  {
    row: 'stoppedContainer',
    at: ['plan'],
    says: BY_OBSTACLE,
    steps: (scene) => {
      scene.catalogue = {
        updates: {
          ...memoryCatalogue.updates,
          stoppedBy: () => (_own, container) => (container['title'] === 'stopped' ? OBSTACLE : null),
        },
      };
      return [box('it', { title: 'stopped' }), shelf('inside', { parent: 'by-name/it' })];
    },
  },
  {
    row: 'otherPlaybooks',
    at: WHEN_PLANNED,
    says: /stopped: The playbook "org" applied/,
    steps: (scene) => {
      scene.catalogue = {
        labels: {
          marks: {},
          identityOf: (_type, values) => String(values['title']),
          areApart: () => false,
          settingsOf: () => ({}),
          unmarkingOf: () => null,
        },
      };
      scene.playbook = { name: 'another' };
      return [UPDATE];
    },
  },
  {
    row: 'lockout',
    at: ['exec'],
    says: BY_OBSTACLE,
    steps: (scene) => {
      scene.catalogue = { access: { ...memoryCatalogue.access, affectsAccess: () => true } };
      scene.session = { reviewAccess: async ({ writes }) => writes.map(({ address }) => ({ address, why: OBSTACLE })) };
      return [UPDATE];
    },
  },
  {
    row: 'policies',
    at: ['beforeWrite'],
    says: /stopped: .*No new titles/,
    steps: (scene) => {
      const rule = {
        policy: 'titles',
        description: 'No new titles.',
        place: 'policy.yaml:1',
        why: null,
        remedy: null,
        exempted: null,
      };
      const findings = (verdict: PolicyFinding['verdict']): PolicyFinding[] => [
        { ...rule, severity: 'error', verdict },
      ];
      scene.settings = {
        policies: {
          judgeInTurns: async () => findings('deferred'),
          judge: () => findings('violated'),
          marksOf: () => ({}),
        },
      };
      return [UPDATE];
    },
  },
];

const AT_EACH_MOMENT = CASES.flatMap((one) => one.at.map((moment) => ({ ...one, moment })));

function takeOut(row: string, moment: Moment): void {
  const check = CHECKS[row];
  if (check === undefined) throw new RangeError(`The table has no row ${row}`);
  const { waived } = check;
  Object.assign(check, { waived: { ...waived, [moment]: 'A test has taken it out.' } });
  onTestFinished(() => void Object.assign(check, { waived }));
}

test.each(AT_EACH_MOMENT)('only the row $row notices its trouble at $moment', async ({ row, moment, says, steps }) => {
  const play = async () => {
    const scene = new Scene(moment);
    await scene.applied(playbookOf([box('it')]));
    return scene.play(await steps(scene));
  };
  expect(await play()).toMatch(says);
  takeOut(row, moment);
  expect(await play()).not.toMatch(says);
});

test('each row has a case for each moment that it does not waive', () => {
  const held = Object.entries(CHECKS).flatMap(([row, { waived }]) =>
    ALWAYS.filter((moment) => waived?.[moment] === undefined).map((moment) => `${row} at ${moment}`),
  );
  expect(AT_EACH_MOMENT.map(({ row, moment }) => `${row} at ${moment}`).sort()).toEqual(held.sort());
});

test("a read's warning in the same words does not take the place of the error that blocks a step", async () => {
  const scene = new Scene('plan');
  await scene.applied(playbookOf([box('it')]));
  scene.assessment = { obstacles: [OBSTACLE] };
  scene.seen = { warnings: [{ ...OBSTACLE, severity: 'warning' }] };
  const { plan } = await scene.plan(playbookOf([UPDATE]));
  expect(plan.steps).toMatchObject([{ change: 'blocked', diagnostics: [{ severity: 'error' }] }]);
});
