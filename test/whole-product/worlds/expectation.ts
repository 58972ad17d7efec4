// What docs/reference/deletion.md promises of the removing run and its retry.
import {
  createsUser,
  destroysUser,
  has,
  isBroken,
  isInOwnStack,
  isUnedited,
  type SmallWorld,
  sharesRun,
} from './table.ts';

/** Of the old resource. With `either`, only the judge decides. */
type Fate = 'goes' | 'stays' | 'either';

interface Expectation {
  readonly fate: Fate;
  readonly because: string;
}

/** The first rule that applies decides. */
const RULES: readonly (readonly [Fate, string, (world: SmallWorld) => boolean])[] = [
  ['stays', 'its stack is needed', destroysNeededStack],
  ['goes', 'a revocation waits for nothing', (world) => has(world, 'no use') && has(world, 'revocation')],
  ['stays', 'removal comes last', failsPhaseOne],
  ['goes', 'nothing uses it', (world) => has(world, 'no use')],
  ['either', 'a replacement is blocked or warns', ({ way }) => way === 'replacement'],
  [
    'either',
    "Yandex's id inputs hold until the next run",
    ({ use, step }) => use === 'yandex-account' && step === 'moving',
  ],
  ['goes', 'its user has moved', ({ step }) => step === 'moving'],
  ['goes', 'its user goes too', (world) => takesUser(world) && world.step === 'unchanged'],
  ['either', 'its user has moved, and is not ready', ({ step }) => step === 'unready'],
  ['either', 'its user is half made', (world) => createsUser(world) && world.step === 'failing'],
  ['stays', 'its user did not go', destroysUser],
  ['either', 'undeclared contents may go with their container', destroysLeftover],
  ['goes', 'a waiver only warns', (world) => isWaived(world) && hasNoOtherHold(world)],
  ['either', 'a waiver meets another rule', isWaived],
];

export function expectationOf(world: SmallWorld): Expectation {
  const [fate, because] = RULES.find(([, , applies]) => applies(world)) ?? ['stays', 'what stays keeps what it uses'];
  return { fate, because };
}

/** A bound user fails in its own removal, which is no part of phase one. */
export function failsPhaseOne(world: SmallWorld): boolean {
  const isAwaited = sharesRun(world) && world.place !== 'other-stack' && world.way !== 'replacement';
  return isAwaited && isBroken(world) && !has(world, 'bound');
}

function destroysNeededStack({ way, place, step }: SmallWorld): boolean {
  return way === 'destroy' && place === 'needing-stack' && step !== 'unchanged';
}

function destroysLeftover(world: SmallWorld): boolean {
  return world.way === 'destroy' && world.use === 'inside' && !isUnedited(world);
}

function takesUser(world: SmallWorld): boolean {
  return destroysUser(world) || (createsUser(world) && isInOwnStack(world));
}

function isWaived(world: SmallWorld): boolean {
  const { way, step } = world;
  const takesRoleOfDeclaredAccount = has(world, 'revocation') && way !== 'destroy';
  const cutsSupplyOfDeclaredUser = has(world, 'supply') && way !== 'destroy';
  const ignoresOtherStacks = way === 'destroy' || way === 'clean-up';
  const passesOtherStack = ignoresOtherStacks && !isInOwnStack(world) && step !== 'protected';
  return way === 'delete-step' || takesRoleOfDeclaredAccount || cutsSupplyOfDeclaredUser || passesOtherStack;
}

/** A rollback has no plan in which to warn, so it may also keep the resource. */
function hasNoOtherHold(world: SmallWorld): boolean {
  const { way, step } = world;
  const isOnlyDeclared = step === 'unchanged' && (isInOwnStack(world) || !has(world, 'supply') || way !== 'prune');
  const isWaivedInFull = way === 'delete-step' ? isUnedited(world) : isOnlyDeclared;
  return isWaivedInFull && way !== 'rollback' && !has(world, 'obstacle');
}
