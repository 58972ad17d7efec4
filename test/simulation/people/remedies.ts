// Rule 8: once the faults stop, the team does what infra tells it.
import type { AppliedStep, ApplyReport, Plan } from '../../../types/library.d.ts';
import type { Stack } from '../playbooks.ts';
import { pendingStep } from '../referee/plans.ts';
import { Breach, type Command, diagnosticsOf, stepsOf } from '../referee/seen.ts';
import type { Terminal } from './terminal.ts';

const MOST_ROUNDS = 8;
/** Some details end with their remedy, and have no hint. */
const REMEDY = /: (change|keep|set) /;
const PRINTED =
  /\binfra ((?:plan|apply|adopt|destroy|forget|recover)\b(?: (?:--[\w-]+|'[^']*'|[\w./-]*[\d/:.][^\s,;)`]*|dev|prod|<\w+>))*)/g;

/** The commands in the hints of a document's errors and unresolved requests that have no gap to fill in. */
function printedCommands(command: Command): string[][] {
  const errors = diagnosticsOf(command.document as Plan | null).filter(({ severity }) => severity === 'error');
  const { unresolved = [] } = (command.document ?? {}) as { unresolved?: { hint: string | null }[] };
  return [...errors, ...unresolved]
    .flatMap(({ hint }) => [...(hint ?? '').matchAll(PRINTED)])
    .map(([, line = '']) =>
      (line.replace(/[.:]$/, '').match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", '')),
    )
    .filter((words) => !words.some((word) => word.startsWith('<')));
}

/** Runs a printed command, and confirms the plan that it shows. */
async function obey(terminal: Terminal, stack: Stack, words: readonly string[]): Promise<Command> {
  const command = await terminal.typeExactly<Plan>(stack, words);
  if (command.exitCode === 3 || command.exitCode === 4)
    throw new Breach(
      8,
      'a printed command does not run as printed',
      `infra ${words.join(' ')}: ${JSON.stringify(diagnosticsOf(command.document)[0])}`,
    );
  return command.document?.digest ? await terminal.confirm(command) : command;
}

export async function getOn(terminal: Terminal, stack: Stack): Promise<void> {
  const obeyed = new Set<string>();
  let latest: Command | undefined;
  let followUps: string[][] = [];
  for (let round = 0; round < MOST_ROUNDS; round += 1) {
    terminal.waitMinutes(15);
    const plan = await terminal.plan(stack);
    if (plan.exitCode === 0 && pendingStep(plan.document) === undefined) return;
    latest = plan.document?.digest ? await terminal.confirm(plan) : plan;
    const fresh = [...[plan, latest].flatMap(printedCommands), ...followUps].filter(
      (words) => !obeyed.has(words.join(' ')),
    );
    if (fresh.length === 0 && isBlockWithRemedy(plan, latest)) return;
    // Of the commands in one hint, the later ones are for the case that the first does not help.
    for (const words of fresh.slice(0, 1 + (round >> 1) * fresh.length)) {
      if (obeyed.has(words.join(' '))) continue;
      obeyed.add(words.join(' '));
      followUps = printedCommands(await obey(terminal, stack, words));
    }
  }
  const [error] = diagnosticsOf(latest?.document as Plan).filter(({ severity }) => severity === 'error');
  throw new Breach(
    8,
    'the printed commands reach no clean plan',
    `${error?.address} ${error?.code}: ${error?.detail} Hint: ${error?.hint}`,
  );
}

/** The plan itself names what only a person can decide, such as a fixed field or a policy, and no other write fails. */
function isBlockWithRemedy(plan: Command<Plan>, applied: Command): boolean {
  const errors = diagnosticsOf(plan.document).filter(({ severity }) => severity === 'error');
  const hasWayOut = ({ diagnostics }: AppliedStep) =>
    diagnostics.some(({ hint }) => hint?.includes('If the cloud refuses'));
  const failed = stepsOf(applied.document as ApplyReport | null).filter(({ outcome }) =>
    /failed|uncertain|pending/.test(outcome),
  );
  const awaitsRecovery = errors.some(({ hint }) => hint?.includes('infra recover'));
  const namesRemedy = failed.length > 0 || errors.some(({ hint, detail }) => hint !== null || REMEDY.test(detail));
  return failed.every(hasWayOut) && !awaitsRecovery && namesRemedy;
}
