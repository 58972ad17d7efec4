// Says whether a resource that stays has lost something that it names or runs on. It knows only the emulators' state
// and a plan's JSON, so it shares no mistake with the engine.

import type { Diagnostic, PlannedStep } from '@stateless-infra/infra';
import type { WorldState } from '../../../src/emulator/google/world/state.ts';
import type { FakeYcState } from '../../../src/emulator/yc/world/state.ts';
import { googleResources } from './google.ts';
import { mentions, type Resource, type Snapshot } from './resource.ts';
import { type Use, useOf } from './uses.ts';
import { yandexResources } from './yandex.ts';

export interface Loss {
  readonly user: Resource;
  readonly use: Use;
  readonly lost: Resource;
  /** The lost resource, and its containers that the same request removed. */
  readonly removed: readonly Resource[];
}

type Message = Pick<Diagnostic, 'urn' | 'detail'>;

interface ShownStep extends Pick<PlannedStep, 'change' | 'held' | 'urn'> {
  readonly resource_id?: string | null;
  readonly actual?: PlannedStep['actual'];
  readonly diagnostics: readonly Message[];
}

/** The part of a plan's JSON that the judge reads. */
export interface ShownPlan {
  readonly diagnostics: readonly Message[];
  readonly steps: readonly ShownStep[];
}

/** Later changes of the states don't alter a snapshot. `previous` carries Cloud Run's earlier revisions along. */
export function snapshotOf(google: WorldState, yandex: FakeYcState, previous?: Snapshot): Snapshot {
  const resources = [...googleResources(google, previous), ...yandexResources(yandex)];
  return new Map(resources.map((resource) => [resource.key, resource]));
}

/** The judge of one command. */
export class Judge {
  #losses: Loss[] = [];
  readonly #isWanted: (resource: Resource) => boolean;

  /**
   * Contents vanish with their container, and no state says whether they were meant to stay. They count only if
   * `isWanted` says so.
   */
  constructor(isWanted: (resource: Resource) => boolean = () => false) {
    this.#isWanted = isWanted;
  }

  /** Call this for each request of the command, in their order. */
  see(before: Snapshot, after: Snapshot): void {
    if (before === after) return;
    const gone = [...before.values()].filter(({ key }) => !after.has(key));
    if (gone.length === 0) return;
    // A user that the command deletes later does not stay.
    this.#losses = this.#losses.filter(({ user }) => !gone.some(({ key }) => key === user.key));
    for (const lost of gone.filter((one) => !isMootGrant(one, gone))) {
      const removed = [lost, ...gone.filter(({ key }) => lost.containers.includes(key))];
      const isInside = ({ containers }: Resource) => containers.includes(lost.key);
      const contents = [...before.values()].filter(isInside).filter(this.#isWanted);
      const others = [...after.values()].filter((one) => !isInside(one));
      for (const user of [...contents, ...others]) {
        const use = useOf(user, lost, before);
        if (use !== undefined) this.#losses.push({ user, use, lost, removed });
      }
    }
  }

  /** The losses whose users the confirmed plan did not name. A command without a plan names nobody. */
  unannounced(plan: ShownPlan | null): Loss[] {
    return this.#losses.filter((loss) => plan === null || !announces(plan, loss));
  }
}

export function describeLoss({ user, use, lost }: Loss): string {
  return `${user.kind} ${user.words[0]} has lost ${lost.kind} ${lost.words[0]}, which it ${use} (${lost.key})`;
}

/** A grant that goes with its account or its resource is no loss of its own. */
function isMootGrant({ account, containers }: Resource, gone: readonly Resource[]): boolean {
  return account !== undefined && gone.some(({ key, names }) => containers.includes(key) || names.includes(account));
}

function announces({ steps, diagnostics }: ShownPlan, { user, removed }: Loss): boolean {
  const isAboutRemoval = (...texts: unknown[]) => removed.some((one) => isNamed(one, texts.join(' ')));
  const removing = steps.filter((step) => mayRemove(step) && isAboutRemoval(...identityOf(step)));
  const ofPlan = diagnostics.filter(
    ({ urn, detail }) => isAboutRemoval(urn, detail) || removing.some((step) => step.urn === urn),
  );
  return [...removing.flatMap((step) => step.diagnostics), ...ofPlan].some(({ detail }) => isNamed(user, detail));
}

function mayRemove({ change, held }: ShownStep): boolean {
  return held === null && (change === 'delete' || change === 'replace' || change === 'unknown');
}

/** The URN of a Yandex grant or part says nothing of it. */
function identityOf({ urn, resource_id, actual }: ShownStep): unknown[] {
  return [urn, resource_id, actual?.['name'], actual?.['role'], actual?.['subject']];
}

function isNamed({ words, account }: Resource, text: string): boolean {
  return words.some((word) => mentions(text, word)) && (account === undefined || mentions(text, account));
}
