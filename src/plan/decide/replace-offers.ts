// Providers and checks offer `--replace` for what no update can do, without knowing the log. Where the log would refuse
// that replacement, the way past the refusal takes the offer's place. This sends no request.

import { distinctHints, type Hint, hintOf, hintText, joinHints, reword } from '../../core/advice.ts';
import type { Diagnostic } from '../../core/diagnostics.ts';
import { knownRefusals } from '../checks/replacement.ts';
import type { PlanContext } from '../context.ts';
import type { StepRun } from '../step-run.ts';
import { improveHints } from './decision.ts';
import { ownedToReplace, wantsReplacement } from './replacement.ts';

const FLAG = '--replace';

export async function withdrawRefusedOffers(context: PlanContext, run: StepRun): Promise<void> {
  const hasOffer = ({ hint }: Diagnostic) => hint?.includes(FLAG) === true;
  if (run.kind !== 'ensure' || run.live === null || !run.diagnostics.some(hasOffer)) return;
  if (wantsReplacement(context, run)) return;
  const ways = await waysPastRefusals(context, run);
  if (ways.length === 0) return;
  const told = ways.map(hintText).join(' ');
  improveHints(run, (found) => {
    if (!hasOffer(found)) return null;
    const rest = reword(hintOf(found) ?? '', (text) => withoutOffer(text, told));
    return joinHints(rest === '' ? ways : [rest, ...ways], ' ');
  });
}

async function waysPastRefusals(context: PlanContext, run: StepRun): Promise<readonly Hint[]> {
  if (run.live?.insteadOfReplacement !== undefined) return [run.live.insteadOfReplacement];
  const owned = await ownedToReplace(context, run);
  const refusals = 'why' in owned ? [owned.why] : await knownRefusals(context, run, owned);
  const ways = distinctHints(refusals.map(hintOf).filter((hint) => hint !== null));
  return ways.length === 0 ? [] : ["As it is, it can't be replaced.", ...ways];
}

/** An offer is a sentence, or the end of one after ", or" or ", then". Sentences that `told` repeats go too. */
function withoutOffer(text: string, told: string): string {
  const sentences = text.split(/(?<=\.) /).flatMap((sentence) => {
    if (!sentence.includes(FLAG)) return sentence.endsWith('.') && told.includes(sentence) ? [] : sentence;
    const [, start] = /^(.*), (?:or|then) /.exec(sentence.slice(0, sentence.indexOf(FLAG))) ?? [];
    return start === undefined ? [] : `${start}.`;
  });
  return sentences.join(' ');
}
