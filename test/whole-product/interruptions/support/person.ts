import type { ApplyDocument, PlanDocument } from '../../../support/cloud/contract.ts';
import { type Ended, LONG_MS, type Workplace } from './workplace.ts';

type Diagnosed = Partial<Pick<ApplyDocument | PlanDocument, 'diagnostics' | 'steps'>>;
export type Report = Diagnosed & Ended & { readonly outputs?: unknown };

const PLAYBOOK = ['playbook.yaml', '--prune'];
const APPLY_AGAIN = /apply again|same (command|apply) again|apply the same digest|then retry|infra apply .*--confirm/i;
const PLAN_AGAIN = /plan again|infra plan/i;
const RECOVER = /infra recover( (playbook\.yaml|--stack [\w-]+|--rollback|--abandon [^\s`]*[^\s`.,]))*/g;
/** The pause before each further attempt. The first one finds the cloud still at work. */
const PAUSES_MS = [2000, 60_000, LONG_MS, LONG_MS, LONG_MS];

export function diagnosticsOf({ diagnostics = [], steps = [] }: Diagnosed) {
  return [...diagnostics, ...steps.flatMap((step) => step.diagnostics)];
}

export function planIn(place: Workplace) {
  return place.run<PlanDocument>('plan', ...PLAYBOOK);
}

export function applyIn(place: Workplace, digest: string | null): Promise<Report> {
  return place.run('apply', ...PLAYBOOK, '--confirm', digest ?? '');
}

/**
 * Does what `infra` prints until an apply succeeds, and returns that apply's report. `interrupted` is the report of
 * the interrupted apply. A killed one has none, and the manual says to run the same command again. Throws if the
 * advice is not understood, or leads nowhere. `screen` gets each command with its output.
 */
export async function followAdvice(
  place: Workplace,
  reviewed: string | null,
  interrupted: Report | null,
  screen: string[],
): Promise<Report> {
  const shown = <Seen extends Report>(command: string, report: Seen): Seen => {
    screen.push(`$ infra ${command}: exit ${report.code}`, ...(report.code === 0 ? [] : [report.printed]));
    if (diagnosticsOf(report).some(({ code }) => code === 'WRITE_NOT_SENT')) throw new Error('a write was not sent');
    return report;
  };
  let digest = reviewed;
  let last = interrupted && shown('apply', interrupted);
  for (const pause of PAUSES_MS) {
    if (last?.code === 0) return last;
    place.wait(pause);
    const advice = last?.printed.replace(/\s+/g, ' ') ?? 'Apply again.';
    if (![APPLY_AGAIN, PLAN_AGAIN, RECOVER].some((words) => advice.match(words)))
      throw new Error('the advice is not understood');
    for (const words of recoveriesIn(advice, pause)) shown(words.join(' '), await place.run(...words));
    if (!APPLY_AGAIN.test(advice)) {
      const plan = shown('plan', await planIn(place));
      [digest, last] = [plan.digest, plan];
      if (plan.code !== 0) continue;
    }
    last = shown('apply', await applyIn(place, digest));
  }
  if (last?.code !== 0) throw new Error('the advice leads nowhere');
  return last;
}

/** The `recover` commands of the advice. The person keeps what was made, and abandons a request only after a long wait. */
function recoveriesIn(advice: string, waitedMs: number): readonly (readonly string[])[] {
  const commands = new Set(advice.match(RECOVER));
  return [...commands]
    .filter((command) => !command.includes('--rollback') && (waitedMs >= LONG_MS || !command.includes('--abandon')))
    .map((command) => command.split(' ').slice(1));
}
