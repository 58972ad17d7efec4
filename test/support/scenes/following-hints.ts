// Plays a scene in which a person follows advice about prod, and judges what comes of it.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { claimsOn, type Owned, withOwnProtection } from '../../../src/core/log/fold.ts';
import type { AnyCloud } from '../cloud/any-cloud.ts';
import { expectExit } from '../program/cli-process.ts';
import { actOn } from './acting-on-advice.ts';
import { deletionsIn, type Person, type Screen } from './person-in-prod.ts';
import { type Advice, adviceOn, textOf, wholeText } from './reading-advice.ts';

export const CLEAN_UP = 'clean-up.yaml';

type Deed<Cloud extends AnyCloud> = (person: Person<Cloud>) => unknown;

export interface Scene<Cloud extends AnyCloud = AnyCloud> {
  readonly provoke: Deed<Cloud>;
  /** An edit that was not meant. The first remedy must lose nothing, and leave dev as it was before this edit. */
  readonly mistake?: Deed<Cloud>;
  /** The finding, if the command is a report. Its whole text is then the advice. */
  readonly reports?: RegExp;
  /** Words of the advice, so that the scene stays with its refusal. Null if the edit must need none. */
  readonly says?: string | null;
  /** The words by which the advice announces a second piece. Without them, one must do. */
  readonly announces?: string;
  /** The work in the cloud that the advice asks for. */
  readonly byHand?: Deed<Cloud>;
  readonly deletes?: readonly string[];
}

export async function follow<Cloud extends AnyCloud>(person: Person<Cloud>, scene: Scene<Cloud>): Promise<void> {
  const followed: Advice[] = [];
  try {
    await play(person, scene, followed);
  } catch (error) {
    if (error instanceof Error) error.message += `\nThe advice:\n${followed.map(textOf).join('Then:\n')}`;
    throw error;
  }
}

async function play<Cloud extends AnyCloud>(person: Person<Cloud>, scene: Scene<Cloud>, followed: Advice[]) {
  const { says = '', announces, mistake, reports, deletes = [] } = scene;
  await scene.provoke(person);
  const expectDevUnchanged = await watchDev(person, followed);
  person.afterDeploy = expectDevUnchanged;
  await mistake?.(person);
  const [owned, steps] = [await claimsOf(person, 'prod'), person.steps];
  const first = person.unread?.screen ?? (await person.plan());

  let screen = first;
  let advice = nextAdvice(screen, reports, person.unread?.code);
  while (advice !== undefined) {
    if (followed.length > 0) await expectDevUnchanged();
    followed.push(advice);
    expect(followed.length, 'the pieces of advice').toBeLessThanOrEqual(announces === undefined ? 1 : 2);
    // The run that has printed an unread diagnostic can't be repeated.
    const shown = screen === person.unread?.screen ? screen.stdout + screen.stderr : await person.narrowPlan();
    await actOn(person, { ...advice, shown }, mistake !== undefined);
    await scene.byHand?.(person);
    screen = await person.plan();
    advice = nextAdvice(screen, reports);
  }
  const pieces = [says, announces].filter((words) => typeof words === 'string');
  expect(followed, first.stdout).toHaveLength(pieces.length);
  for (const words of pieces) expect(followed[0]?.hint).toContain(words);

  // The scenes of a clean-up have one orphan, and their hints keep it.
  expect(existsSync(join(person.cloud.folder, CLEAN_UP))).toBe(false);
  if (!person.line.startsWith('orphans')) await person.carryOut(screen);
  await expectDevUnchanged();
  expect(person.deleted.map(({ step }) => step).toSorted()).toEqual(deletes.toSorted());
  const lost = lostOf(owned, await claimsOf(person, 'prod'), person);
  if (mistake === undefined) expectNamed(lost, followed, first, person);
  else expect(lost, 'lost after a mistake').toEqual([]);

  const hasReplaced = screen.steps.some(({ change }) => change === 'replace');
  if (hasReplaced && followed.some(({ hint }) => /(?<!another name.*)for one apply|protection back on/.test(hint)))
    await restore(person, steps, owned);
  if (person.line.startsWith('apply') || reports !== undefined)
    expectExit(await person.look(['plan', '--stack', 'prod', '--detailed-exitcode']), 0);
}

function nextAdvice(screen: Screen, reports?: RegExp, code?: string): Advice | undefined {
  if (reports === undefined) return adviceOn(screen, code);
  return reports.test(screen.stdout) ? wholeText(screen.stdout) : undefined;
}

/** Notes dev's state, and returns the check that the advice so far has left it alone. */
async function watchDev(person: Person, followed: readonly Advice[]): Promise<() => Promise<void>> {
  person.write();
  const before = await stateOfDev(person);
  expect(before.owned, 'dev is applied').not.toEqual([]);
  return async () => {
    const now = await stateOfDev(person);
    expect(now.owned, "dev's ownership").toEqual(before.owned);
    const text = followed.map(textOf).join('');
    const isSaid = /An edit of .* reaches stack dev too/.test(text);
    const isOfProtectOrName = /protect: false|(another|new|former) (name|logical_id)/.test(text);
    if (!isSaid || isOfProtectOrName) expect(now, "dev's plans").toEqual(before);
  };
}

async function stateOfDev(person: Person) {
  const planOf = async (verb: string, ...flags: string[]) => {
    const screen = await person.look([verb, '--stack', 'dev', ...flags]);
    expect(screen.stdout, `dev's ${verb} fails: ${screen.stderr}`).not.toBe('');
    return screen.steps
      .filter(({ change }) => change !== 'skipped')
      .map(({ address, urn, change, held, record, desired }) => ({ address, urn, change, held, record, desired }));
  };
  // Many scenes empty the small playbook that dev reads too, and a refusal as a mix-up would show no steps.
  const plan = await planOf('plan', '--prune');
  return { plan, destroy: await planOf('destroy'), owned: await claimsOf(person, 'dev') };
}

async function claimsOf({ cloud, defaults }: Person, stack: string): Promise<readonly Owned[]> {
  const { model } = await cloud.log.read(String(defaults['endpoint'] ?? 'cloud'));
  return [...model.owned.values()]
    .flatMap((owned) => claimsOn(withOwnProtection(owned, model)))
    .filter((claim) => claim.stack === stack);
}

function isLessProtected(now: Owned, before: Owned): boolean {
  const rank = ({ protect }: Owned) => [false, undefined, true].indexOf(protect ?? undefined);
  const hasGuard = ({ lastDesired }: Owned) => /deletion_?protection\w*":true/i.test(JSON.stringify(lastDesired));
  return rank(now) < rank(before) || (hasGuard(before) && !hasGuard(now));
}

/** The resources that prod has deleted, replaced, given up, or stopped protecting. */
function lostOf(before: readonly Owned[], after: readonly Owned[], { deleted }: Person): readonly Owned[] {
  return before.filter((claim) => {
    const now = after.find(({ urn }) => urn === claim.urn);
    return now === undefined || isLessProtected(now, claim) || deleted.some(({ urn }) => urn === claim.urn);
  });
}

/** The deletes of the `first` plan are the person's own, and so are the stopped ones of a destroy or a delete step. */
function expectNamed(lost: readonly Owned[], followed: readonly Advice[], first: Screen, person: Person): void {
  const text = followed.map(textOf).join('');
  const asked = [
    ...deletionsIn(first),
    ...first.steps.filter(
      ({ action, address, urn }) =>
        person.line.startsWith('destroy') || (action.endsWith('.delete') && address !== urn),
    ),
  ];
  const isAsked = (urn: string) => asked.some((step) => step.urn === urn);
  const isNamed = ({ urn, step, resourceId }: Owned) =>
    followed.some((advice) => advice.step === step || advice.urn === urn) ||
    [urn, resourceId ?? urn].some((name) => text.includes(name)) ||
    // Some steps' names are English words too.
    new RegExp(
      `(?:(?:the steps?|\\(step|from step|true to|needed by) (?:\\w+, )*|infra forget (?:\\S+ )*?(?:prod:)?)${step}\\b`,
    ).test(text);
  const unnamed = lost.filter((claim) => !isAsked(claim.urn) && !isNamed(claim)).map(({ urn }) => urn);
  expect(unnamed, 'lost, but not named').toEqual([]);
  if (person.deleted.some(({ urn, losesData }) => losesData && !isAsked(urn)))
    expect(text, 'the loss of data').toMatch(/\blose|(its|the) (data|messages)|if it is empty|move the \w+ to it/);
}

/** The former lines must protect the new resource as they did the old one. */
async function restore(person: Person, steps: Person['steps'], before: readonly Owned[]): Promise<void> {
  await person.deploy(steps);
  const after = await claimsOf(person, 'prod');
  const weaker = after.filter((now) => before.some((claim) => claim.urn === now.urn && isLessProtected(now, claim)));
  expect(weaker, 'unprotected after the replacement').toEqual([]);
}
