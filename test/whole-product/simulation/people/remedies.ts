// Rule 8: once the faults stop, the team does what infra tells it.
import type { Diagnostic, Plan } from '@stateless-infra/infra';
import { pendingStep } from '../oracle/plans.ts';
import { Breach, type Command, diagnosticsOf, errorsOf, openEditsIn, stepsOf } from '../oracle/seen.ts';
import { type Playbook, STACKS } from '../playbooks.ts';
import { followHint, type Team } from './hints.ts';
import { publishAgain } from './needs-edits.ts';
import { endWithoutCommand } from './open-edits.ts';
import { confirmRemovals } from './refused-removals.ts';

const MOST_ROUNDS = 16;
const PRINTED =
  /\binfra ((?:plan|apply|adopt|destroy|forget|recover)\b(?: (?:--[\w-]+|'[^']*'|[\w./-]*[\d/:.][^\s,;)`]*|dev|prod|<\w+>))*)/g;

/** The commands in the hints of a document's errors, kept keys and unresolved requests that have no gap to fill in. */
function printedCommands(command: Command): string[][] {
  const { unresolved = [] } = (command.document ?? {}) as { unresolved?: { hint: string | null }[] };
  const keptKeys = diagnosticsOf(command.document as Plan | null).filter(({ code }) => code === 'KEY_STAYS');
  return commandsIn([...errorsOf(command), ...keptKeys, ...unresolved]);
}

/** The warnings on the users of an old key that a prune keeps. */
function keptKeyUsers({ document }: Command<Plan>): Diagnostic[] {
  const all = diagnosticsOf(document);
  const keptKeys = all.filter(({ code }) => code === 'KEY_STAYS');
  return all.filter(
    ({ code, address }) => code === 'NOT_PRUNED' && keptKeys.some(({ detail }) => detail.includes(`${address} (`)),
  );
}

function commandsIn(hinted: readonly { readonly hint: string | null }[]): string[][] {
  return hinted
    .flatMap(({ hint }) => [...(hint ?? '').matchAll(PRINTED)])
    .map(([, line = '']) =>
      (line.replace(/[.:]$/, '').match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", '')),
    )
    .filter((words) => words.join() !== 'forget' && !words.some((word) => word.startsWith('<')));
}

/** A delete that can't be read is blocked with a warning. */
function blocksOf({ document }: Command): Diagnostic[] {
  return diagnosticsOf(document as Plan | null).filter(
    ({ severity, code }) => severity === 'error' || code === 'BLOCKED',
  );
}

function awaitsOutput(command: Command): boolean {
  return errorsOf(command).some(({ code }) => code === 'OUTPUT_NOT_PUBLISHED');
}

function needsOnePlaybook({ terminal, stack }: Team, named: Team['stack'] | undefined): boolean {
  if (named === undefined || named === stack) return false;
  return terminal.playbooksOf(named).some((one) => terminal.scopeOf(named, one, false).files.length > 0);
}

/** Runs a printed command, and confirms the plan that it shows. */
async function obey(team: Team, words: readonly string[]): Promise<Command> {
  const { terminal, stack, calm } = team;
  const named = STACKS.find((one) => one === words[words.indexOf('--stack') + 1]);
  const command = await terminal.typeExactly<Plan>(named ?? stack, words);
  const { tally } = terminal.oracle.ledger;
  tally.count('printed commands');
  const isExcused = () =>
    (awaitsOutput(command) && tally.excuse('printed commands', 'a command that needs an unpublished output')) ||
    (needsOnePlaybook(team, named) && tally.excuse('printed commands', "a command for another stack's playbooks"));
  if ((command.exitCode === 3 || command.exitCode === 4) && !isExcused())
    throw new Breach(
      8,
      'a printed command does not run as printed',
      `infra ${words.join(' ')}: ${JSON.stringify(diagnosticsOf(command.document)[0])}`,
    );
  const latest = command.document?.digest ? await terminal.confirm(command, calm) : command;
  for (const next of commandsIn(keptKeyUsers(command)))
    if (next[0] === 'forget') await obey({ ...team, stack: named ?? stack }, next);
  return latest;
}

/** A step that only reports keeps its dependants from ever being made, so the team first enforces all again. */
export async function getOn(team: Team): Promise<void> {
  const { terminal, stack } = team;
  const playbooks = terminal.playbooksOf(stack);
  for (const playbook of playbooks) {
    if (playbook.publishing !== undefined) publishAgain({ ...team, playbook });
    for (const { edits } of playbook.resources) edits['reconcile'] = undefined;
    terminal.save(playbook);
  }
  for (const playbook of playbooks) {
    await reachCleanPlan(team, playbook);
    if (terminal.scopeOf(stack, playbook, false).files.length === 0) return;
  }
}

/** A block is no end: the team runs the command that it prints, or makes the edit that it names, and plans again. */
async function reachCleanPlan(team: Team, playbook: Playbook): Promise<void> {
  const { terminal, stack } = team;
  const obeyed = new Set<string>();
  const refused: string[] = [];
  const followed = new Set<string>();
  let errors: Diagnostic[] = [];
  let followUps: string[][] = [];
  let idleRounds = 0;
  for (let round = 0; round < MOST_ROUNDS && idleRounds < 3; round += 1) {
    await terminal.waitMinutes(15);
    team.calm.onWait();
    // A remedy may make the stack's playbooks overlap, or end that.
    const scope = terminal.scopeOf(stack, playbook, false);
    const tell = (line: string) => team.story.tell(line);
    const plan = await confirmRemovals({ ...team, tell }, (...flags) => terminal.plan(scope, ...flags));
    const hasWork = pendingStep(plan.document) !== undefined || Boolean(plan.document?.output_changes?.length);
    if (plan.exitCode === 0 && !hasWork) {
      errors = openEditsIn(diagnosticsOf(plan.document));
      const [warning] = errors;
      if (warning === undefined) return;
      const refusal = await endOpenEdit(team, plan, warning);
      if (refusal !== undefined) await followHint({ ...team, ...scope, plan, error: refusal }, followed);
      continue;
    }
    const latest = plan.document?.digest ? await terminal.confirm(plan, team.calm) : plan;
    errors = [plan, latest].flatMap(blocksOf);
    // An apply that succeeds has settled the requests that the last round's hints were about.
    if (latest.exitCode === 0) followUps = followUps.filter(([verb]) => verb !== 'recover');
    const fresh = [...[plan, latest].flatMap(printedCommands), ...followUps].filter(
      (words) => !obeyed.has(keyOf(words)),
    );
    // Of the commands in one hint, the later ones are for the case that the first does not help.
    for (const words of fresh.slice(0, 1 + (round >> 1) * fresh.length)) {
      if (obeyed.has(keyOf(words))) continue;
      const command = await obey(team, words);
      if (awaitsOutput(command)) continue;
      obeyed.add(keyOf(words));
      followUps = printedCommands(command);
      if (command.exitCode === 5 && words[0] !== 'recover') refused.push(keyOf(words));
      // An unresolved request may have been the reason for a refusal, so the team tries those commands again.
      if (command.exitCode === 0 && words[0] === 'recover') for (const key of refused.splice(0)) obeyed.delete(key);
    }
    const before = followed.size;
    const firsts = errors.filter((error) => errors.find(({ address }) => address === error.address) === error);
    for (const error of firsts) await followHint({ ...team, ...scope, plan, error }, followed);
    idleRounds = fresh.length > 0 || followed.size > before ? 0 : idleRounds + 1;
  }
  const error = errors.find(({ code }) => code !== 'BLOCKED') ?? errors[0];
  throw new Breach(
    8,
    'the printed remedies reach no clean plan',
    `${error?.address} ${error?.code}: ${error?.detail} Hint: ${error?.hint}`,
  );
}

/**
 * Each of the hint's ways must end the warning at the first attempt. But `adopt` refuses a resource that another stack
 * owns too. That error has a remedy of its own, and is returned.
 */
async function endOpenEdit(team: Team, plan: Command<Plan>, warning: Diagnostic): Promise<Diagnostic | undefined> {
  const { terminal, calm } = team;
  terminal.oracle.ledger.tally.count('open edits that the team ended');
  // The edit may be new, or already in the log.
  if (stepsOf(plan.document).some(({ record }) => record !== null) && team.dice.chance(0.5))
    await terminal.confirm(plan, calm);
  for (const words of endWithoutCommand(team, plan, warning) ? [] : commandsIn([warning])) {
    const refusal = errorsOf(await obey(team, words)).find(({ code }) => code === 'NOT_OURS');
    if (refusal !== undefined) return refusal;
  }
  const next = await terminal.plan(plan);
  const isSameEdit = ({ address, detail }: Diagnostic) => address === warning.address && detail === warning.detail;
  if (openEditsIn(diagnosticsOf(next.document)).some(isSameEdit))
    throw new Breach(
      8,
      "an open edit outlasts its hint's remedy",
      `${warning.address} ${warning.detail} Hint: ${warning.hint}`,
    );
  return undefined;
}

/** The order of the playbooks does not matter. */
function keyOf(words: readonly string[]): string {
  return words.toSorted().join(' ');
}
