// The team means its own edits. If one is refused as a mix-up, it takes one of the ways that the hint offers.
import type { Plan } from '@stateless-infra/infra';
import { parse } from 'yaml';
import { isRefused } from '../oracle/mix-ups.ts';
import { Breach, type Command, errorsOf } from '../oracle/seen.ts';
import { PREVIEW } from '../playbooks.ts';
import type { Operating } from './operator.ts';

/** `plan` takes further flags. Each way must end the refusal at the first attempt. */
export async function confirmRemovals(
  { terminal, dice, tell }: Pick<Operating, 'terminal' | 'dice' | 'tell'>,
  plan: (...flags: string[]) => Promise<Command<Plan>>,
): Promise<Command<Plan>> {
  const first = await plan();
  if (!isRefused(first)) return first;
  const refusals = errorsOf(first).filter(({ code }) => code === 'MIX_UP');
  if (first.stack === PREVIEW || first.isOptedOut || first.argv.includes('--prune'))
    throw new Breach(8, 'a plan that is exempt is refused as a mix-up', refusals[0]?.detail ?? '');
  terminal.oracle.ledger.tally.count('refused removals that the team confirmed');
  const usesFlag = dice.chance(0.4);
  for (const { hint } of usesFlag ? [] : refusals) {
    const [, file, block = ''] =
      /add this to (?:the list unprotect in )?(\S+):(?:\nunprotect:)?(.*)/s.exec(hint ?? '') ?? [];
    for (const playbook of terminal.playbooks.filter((one) => one.file === file)) {
      for (const urn of parse(block)) playbook.unprotect.add(urn);
      terminal.save(playbook);
      tell(`the team pastes the entries into ${file}`);
    }
  }
  const next = await plan(...(usesFlag ? ['--prune'] : []));
  if (isRefused(next)) throw new Breach(8, "a refusal outlasts its hint's remedy", errorsOf(next)[0]?.detail ?? '');
  return next;
}
