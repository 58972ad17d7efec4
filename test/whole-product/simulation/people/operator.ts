// The team runs infra for one of its stacks.

import type { DriftReport, Plan } from '@stateless-infra/infra';
import type { Dice } from '../dice.ts';
import type { Kind } from '../kinds/kind.ts';
import { judgeAcceptedValues } from '../oracle/adoptions.ts';
import { judgeReverted, judgeRevertPlan } from '../oracle/reverts.ts';
import { type Command, type Confirmed, type Scope, stepsOf, wasAlone } from '../oracle/seen.ts';
import { addressOf, BASE, LASTING, overlap, type Playbook, PREVIEW, STACKS } from '../playbooks.ts';
import { type FaultInjection, NO_FAULTS } from '../world/scheduler.ts';
import { breakingOff } from './fault-injection.ts';
import { confirmRemovals } from './refused-removals.ts';
import type { Terminal } from './terminal.ts';

export interface Operating extends Scope {
  readonly dice: Dice;
  readonly playbook: Playbook;
  readonly terminal: Terminal;
  readonly cast: readonly Kind[];
  /** The flags with which the team applies its removals. Most teams need none. */
  readonly pruneFlags: readonly string[];
  nextNumber(): number;
  /** The plans that wait for their apply. */
  readonly reviewed: Command<Plan>[];
  tell(line: string): void;
  /** Lets somebody act after the plan was shown, and returns the troubles of its run. */
  faultsFor(plan: Command<Plan> | null, isOnlyCommand?: boolean): FaultInjection;
}

/** Returns the last confirmed run, if the plan had any work. */
async function carryOut(operating: Operating, shown: Command<Plan>): Promise<Confirmed | undefined> {
  const { dice, terminal, stack } = operating;
  const hasWork =
    Boolean(shown.document?.output_changes?.length) ||
    stepsOf(shown.document).some(({ change, record }) => record !== null || !/none|blocked|skipped/.test(change));
  // A destroy without work still says, by its exit code, whether anything stays.
  if (!shown.document?.digest || !(hasWork || shown.argv[0] === 'destroy')) return undefined;
  const faults = operating.faultsFor(shown);
  const isStored = dice.chance(0.3);
  const confirm = async () => {
    const run = await terminal.confirm(shown, faults, isStored);
    if (run.exitCode === 0 || run.exitCode === 5) return run;
    if (await cleanUpAtOnce(operating, run)) return run;
    // A killed or failed run resumes under its digest.
    return dice.chance(0.5) ? await terminal.confirm(shown, operating.faultsFor(null), isStored) : run;
  };
  const isWatched = shown.argv.includes('--write') || (dice.chance(0.05) && shown.parts === undefined);
  return await (isWatched ? terminal.oracle.judgeNeighbours(stack, confirm) : confirm());
}

/** A pipeline whose apply broke off may roll it back, or destroy the stack while a request is still on its way. */
async function cleanUpAtOnce(operating: Operating, { argv, exitCode, exchanges }: Confirmed): Promise<boolean> {
  const { dice, terminal } = operating;
  if (argv[0] !== 'apply') return false;
  const hasCreated = exchanges.some(({ request }) => /^yc .* create /.test(request));
  if (hasCreated && (exitCode === null || exitCode === 7) && dice.chance(0.4)) await recover(operating, '--rollback');
  else if (terminal.stragglers.length > 0 && dice.chance(0.4))
    await destroy({ ...operating, faultsFor: () => NO_FAULTS });
  else return false;
  return true;
}

function applying(flags: (operating: Operating) => string[] | undefined) {
  return async (operating: Operating) => {
    const chosen = flags(operating);
    if (chosen === undefined) return;
    const plan = (...more: string[]) => operating.terminal.plan(operating, ...chosen, ...more);
    await carryOut(operating, await confirmRemovals(operating, plan));
  };
}

function confirming(verb: string, flags: (operating: Operating) => string[] | undefined) {
  return async (operating: Operating) => {
    const { terminal, stack, files } = operating;
    const chosen = flags(operating);
    if (chosen !== undefined)
      await carryOut(operating, await terminal.type<Plan>(stack, [verb, ...files, '--stack', stack, ...chosen]));
  };
}

function aimed(flag: string, { dice, playbook }: Operating): string[] | undefined {
  const resource = dice.maybe(playbook.resources);
  return resource && [flag, addressOf(resource)];
}

const sometimes = ({ dice }: Operating, chance: number, ...flags: string[]) => (dice.chance(chance) ? flags : []);
const found = (operating: Operating) => sometimes(operating, 0.3, '--include-found');

async function adopt(operating: Operating, ...flags: string[]): Promise<void> {
  const { terminal, stack, files } = operating;
  const start = terminal.exchanges.length;
  const shown = await terminal.type<Plan>(stack, ['adopt', ...files, '--stack', stack, ...flags]);
  const run = await carryOut(operating, shown);
  const isAlone = terminal.exchanges.slice(start).every(({ by }) => by === 'infra');
  if (terminal.oracle.ledger.tally.canJudge(isAlone && !run?.overlapped.length))
    await terminal.oracle.judgeAdoption(run ?? shown);
}

async function adoptWrite(operating: Operating): Promise<void> {
  const { terminal, stack } = operating;
  const declared = () => terminal.playbooksOf(stack).flatMap((one) => one.declaredIn(stack));
  const before = declared();
  const applied = new Map(terminal.oracle.ledger.applied);
  // Nobody edits the files while `infra` does.
  const faultsFor: Operating['faultsFor'] = (plan) => operating.faultsFor(plan, true);
  await adopt({ ...operating, faultsFor }, '--write');
  judgeAcceptedValues(before, declared(), (label) => applied.get(`${stack} ${label}`));
}

async function forget(operating: Operating): Promise<void> {
  const { dice, terminal, stack } = operating;
  const urn = dice.maybe([...terminal.oracle.ledger.applied.values()].filter((one) => one.stack === stack))?.urn;
  if (urn === undefined) return;
  const shown = await terminal.type<Plan>(stack, ['forget', urn, '--stack', stack]);
  if (shown.document?.digest) await terminal.confirm(shown);
}

async function drift(operating: Operating): Promise<void> {
  const { terminal, stack, files } = operating;
  const words = ['drift', ...files, '--stack', stack, '--strict', ...sometimes(operating, 0.4, '--grants')];
  terminal.oracle.judgeDrift(await terminal.type<DriftReport>(stack, words));
}

/** The report of `drift` is the oracle's witness of the fields that a revert may touch. */
async function revert(operating: Operating): Promise<void> {
  const { terminal, stack, files, dice } = operating;
  const report = await terminal.ask<DriftReport>(stack, 'drift', ...files, '--stack', stack);
  const target = dice.chance(0.2) ? (aimed('--target', operating) ?? []) : [];
  const shown = await terminal.plan(
    operating,
    '--revert',
    ...target,
    ...sometimes(operating, 0.2, ...operating.pruneFlags),
  );
  judgeRevertPlan(terminal.oracle.ledger, shown, report);
  const run = await carryOut(operating, shown);
  if (run?.exitCode === 0 && terminal.oracle.ledger.tally.canJudge(wasAlone(run)))
    judgeReverted(run, await terminal.ask<DriftReport>(stack, 'drift', ...files, '--stack', stack));
}

/** The apply is killed or fails at a write, and nobody resumes it. */
async function breakOff(operating: Operating): Promise<void> {
  const { terminal, dice, tell } = operating;
  const shown = await terminal.plan(operating);
  if (shown.document?.digest) await terminal.confirm(shown, breakingOff(dice, tell));
}

async function applyLater(operating: Operating): Promise<void> {
  const { dice, reviewed } = operating;
  const [shown] = reviewed.splice(dice.below(reviewed.length), 1);
  if (shown !== undefined)
    await carryOut(
      {
        ...operating,
        stack: shown.stack,
        files: shown.files,
        playbook: operating.terminal.playbooksOf(shown.stack)[0] ?? operating.playbook,
      },
      shown,
    );
}

/** Without a playbook, a preview is destroyed from the log. */
const destroy = confirming('destroy', (operating) => [
  ...(operating.stack === PREVIEW && operating.files.length === 0
    ? sometimes(operating, 0.3, ...operating.terminal.playbooksOf(PREVIEW).map(({ file }) => file))
    : []),
  ...found(operating),
  ...sometimes(operating, 0.4, '--prune'),
  ...(operating.dice.chance(0.15) ? (aimed('--target', operating) ?? []) : []),
]);

async function recover(operating: Operating, ...flags: string[]): Promise<void> {
  const { terminal, stack, files } = operating;
  await terminal.type(stack, ['recover', ...files, '--stack', stack, ...flags], operating.faultsFor(null));
  await terminal.oracle.judgeMemory(stack);
}

/** The oracle can't tell which stack of one run has written a resource that both have ever declared. */
function canRunTogether({ terminal }: Operating): boolean {
  const playbooks = LASTING.map((stack) => terminal.playbooksOf(stack));
  const [first = [], second = []] = playbooks.map((own) =>
    own.flatMap(({ resources, removed }) => [...resources, ...removed]).map(({ number }) => number),
  );
  return !playbooks.some(overlap) && !first.some((number) => second.includes(number));
}

/** A run that has deferred a stack is mostly followed by the next plan. */
async function applyAll(operating: Operating): Promise<void> {
  const { terminal, dice } = operating;
  const flags = sometimes(operating, 0.6, ...operating.pruneFlags);
  if (!canRunTogether(operating)) return await applying(() => flags)(operating);
  const plan = (...more: string[]) => terminal.planAll(...flags, ...more);
  const round = async () => carryOut(operating, await confirmRemovals(operating, plan));
  if ((await round())?.document?.deferred?.length && dice.chance(0.7)) await round();
}

async function destroyAll(operating: Operating): Promise<void> {
  if (!canRunTogether(operating)) return await destroy(operating);
  await carryOut(operating, await operating.terminal.type<Plan>(BASE, ['destroy', '--all', '--prune']));
}

export const COMMANDS = {
  'apply all': applyAll,
  'destroy all': destroyAll,
  'take down': confirming('destroy', () => ['--prune', '--include-found']),
  apply: applying(() => []),
  'broken apply': breakOff,
  prune: applying((operating) => [...operating.pruneFlags, ...found(operating)]),
  target: applying((operating) => aimed('--target', operating)),
  replace: applying((operating) => aimed('--replace', operating)?.concat(found(operating))),
  revert,
  async review({ terminal, stack, files, reviewed, dice, pruneFlags }) {
    const plan = await terminal.plan({ stack, files }, ...(dice.chance(0.4) ? pruneFlags : []));
    if (stepsOf(plan.document).some(({ change }) => change !== 'none')) reviewed.push(plan);
  },
  'apply later': applyLater,
  adopt: (operating) => adopt(operating),
  'adopt --write': adoptWrite,
  'take over': confirming('adopt', ({ dice, stack }) => [
    '--take-over',
    dice.pick(STACKS.filter((other) => other !== stack)),
  ]),
  forget,
  drift,
  destroy,
  recover: (operating) => recover(operating, ...sometimes(operating, 0.4, '--rollback')),
} satisfies Record<string, (operating: Operating) => Promise<void>>;
