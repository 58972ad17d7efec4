// Judges whether a release is in effect. It reads the clouds' own state, and imports nothing from `src`.
import type { ApplyReport } from '../../../types/library.d.ts';
import { Breach } from '../oracle/seen.ts';
import { valueAt } from '../values.ts';
import type { World } from '../world/world.ts';
import { GATE, JOB, type Release, type Step, stepsOf } from './playbook.ts';

const NAMING_CODES = ['NOT_READY', 'ACTION_NEEDED', 'FAILED_STATE'];

export function thingNamed(world: World, name: string) {
  return [...world.things().values()].find(
    (thing) => thing.name === name && !/\/(executions|revisions)\//.test(thing.key),
  );
}

/** Why a step is not in effect. Null if it is. */
export function obstacleOf(world: World, { version }: Release, { step, input }: Step): string | null {
  const thing = thingNamed(world, step);
  if (thing === undefined) return 'missing';
  if ('labels' in input && valueAt(thing.fields, 'labels.version') !== `v${version}`) return 'outdated';
  if (step === GATE) return valueAt(thing.fields, 'labels.open') === 'yes' ? null : 'closed';
  const decisive = step === JOB ? world.things().get(`${thing.key}/executions/${JOB}-v${version}`) : thing;
  if (decisive === undefined) return 'never run';
  const { failedCount, status, terminalCondition } = decisive.fields;
  if (failedCount || status === 'ERROR' || valueAt(terminalCondition, 'state') === 'CONDITION_FAILED') return 'failed';
  return world.cloudOf(decisive).isInProgress(decisive) ? 'in progress' : null;
}

/** Returns the obstacles that the report has named. Throws Breach. */
export function judgeSuccess(world: World, release: Release, report: ApplyReport): string[] {
  return stepsOf(release).flatMap((step) => {
    const obstacle = obstacleOf(world, release, step);
    if (obstacle === null) return [];
    const { diagnostics = [] } = report.steps.find(({ address }) => address === step.step) ?? {};
    if (diagnostics.some(({ code }) => NAMING_CODES.includes(code))) return obstacle;
    throw new Breach(3, 'exit 0 passes over a step that is not in effect', `${step.step}: ${obstacle}`);
  });
}

/** Asked while a write is on its way. Undefined if its step needs no other, and null if those are in effect. */
export function judgeWrite(world: World, release: Release, request: string): Breach | null | undefined {
  const steps = stepsOf(release);
  const isWritten = ({ step }: Step) => [step, thingNamed(world, step)?.key ?? step].some((id) => request.includes(id));
  const written = steps.find((step) => step.depends_on !== undefined && isWritten(step));
  if (written === undefined) return undefined;
  for (const needed of steps.filter(({ step }) => written.depends_on?.includes(step))) {
    const obstacle = obstacleOf(world, release, needed);
    if (obstacle !== null)
      return new Breach(
        3,
        'a step went ahead of one that it needs',
        `${written.step}, while ${needed.step}: ${obstacle}`,
      );
  }
  return null;
}
