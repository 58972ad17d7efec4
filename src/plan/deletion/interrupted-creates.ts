import type { OpenIntent } from '../../eventlog/event-log.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import type { Planning } from '../context.ts';
import { readAsDeclared } from '../decide/read-without-planning.ts';
import { doneBeforeEdit, settleIntent } from '../intents/resolve-intent.ts';
import { searchWrite } from '../intents/trace-operation.ts';
import { type Settlement, StepRun } from '../step-run.ts';

/**
 * Finds out what became of the interrupted creates and updates of the playbook's ensure steps, because a create may
 * have made a resource that `destroy` must delete too. Held steps are left out. Returns each conclusion by step
 * address, and records nothing.
 */
export async function resolveInterruptedCreates(planning: Planning): Promise<ReadonlyMap<string, Settlement>> {
  const { prepared, ownership, openIntents } = planning;
  const resources = new StepResources(ownership, prepared.declared);
  const resolve = async (run: StepRun, open: OpenIntent): Promise<Settlement> => {
    const opened = await planning.open(run.item);
    if (opened.kind === 'unusable') return { open, verdict: 'unresolved', facts: [] };
    const search = await searchWrite(open, opened.provider, run);
    const read = async () => (await readAsDeclared(planning, run.address)).seen;
    const seen = search.seen ?? (search.finding === null ? await read() : ({ kind: 'absent' } as const));
    const settlement = settleIntent(run, open, { ...search, seen });
    run.provider = opened.provider;
    return (await doneBeforeEdit(run, settlement, ownership)) ?? settlement;
  };
  const settling = [...prepared.steps].flatMap(([address, item]) => {
    if (item.spec.kind !== 'ensure' || item.held !== null) return [];
    const open = openIntents.get(resources.urnOf(item) ?? '');
    if (open === undefined || open.intent.operation === 'delete') return [];
    return [resolve(new StepRun(item, ownership), open).then((settlement) => [address, settlement] as const)];
  });
  return new Map(await Promise.all(settling));
}
