// Rule 3, judged by the report of a confirmed run.
import type { AppliedStep } from '../../../types/library.d.ts';
import { liveForm, livePath } from '../kinds/kind.ts';
import type { Declared } from '../playbooks.ts';
import { isSame, valueAt } from '../values.ts';
import { type Exchange, labelOf, type Thing, type Things } from '../world/things.ts';
import { isKey } from './keys.ts';
import type { Ledger } from './ledger.ts';
import {
  Breach,
  type Command,
  type Confirmed,
  changesBetween,
  diagnosticsOf,
  isWarnedOf,
  namesOpenIntent,
  stepsOf,
} from './seen.ts';

const WITHOUT_WRITE: readonly string[] = ['noop', 'adopted', 'held', 'skipped'];
const SAYS_LOST = /no answer|not answered|without an answer|lost (its )?answer|answer (was|is) lost/i;

export function judgeReport(ledger: Ledger, run: Confirmed, things: Things, history: readonly Exchange[]): void {
  judgeCodes(run);
  const isUndisturbed = run.exchanges.every(({ by }) => by === 'infra');
  for (const step of stepsOf(run.document)) {
    const isOwn = (thing: Thing) => ledger.isStepOf(thing, step, run.shown.declared);
    const declared = run.shown.declared.find(({ address }) => address === step.address);
    if (declared?.kind.type === null || step.outcome === undefined) continue;
    const present = [...things.values()].filter(isOwn);
    judgeOutcome(step, run, isOwn, history);
    if (!isUndisturbed) continue;
    judgeWorld(ledger, step, run, present);
    const thing =
      present.find(({ key }) => key === step.resource_id) ?? present.find(({ name }) => name === declared?.name);
    if (thing !== undefined && ['changed', 'noop', 'adopted'].includes(step.outcome)) ledger.settle(run, step, thing);
  }
  if (
    run.exitCode === 0 &&
    stepsOf(run.document).some(({ outcome }) => /failed|uncertain|refused|pending/.test(outcome))
  )
    throw new Breach(3, 'a run with a failed step exits with 0', '');
}

function judgeOutcome(
  step: AppliedStep,
  run: Confirmed,
  isOwn: (thing: Thing) => boolean,
  history: readonly Exchange[],
): void {
  const changes = ({ by, before, after }: Exchange) =>
    (by === 'infra' ? changesBetween(before, after) : []).filter(({ thing }) => isOwn(thing));
  // A resumed operation was sent by an earlier run.
  const sent = step.diagnostics.length > 0 || run.exchanges.some(isPoll) ? history : run.exchanges;
  const { name, kind } = run.shown.declared.find(({ address }) => address === step.address) ?? {};
  // The write of a policy names all its members, also those that it leaves as they are.
  const isAbout = ({ isWrite, fate, request }: Exchange) =>
    isWrite && fate === 'answered' && kind?.loop !== 'Google: IAM' && request.includes(name ?? step.resource_id ?? '');
  if (step.outcome === 'changed' && !sent.some((one) => changes(one).length > 0 || isAbout(one)))
    throw new Breach(3, 'a step is called changed, and no write succeeded', step.address);
  const wasMadeOrDeleted = (one: Exchange) =>
    one.fate === 'answered' &&
    changes(one).some(({ before, after, thing }) => !before || (!after && one.after.has(thing.parent ?? '')));
  if (WITHOUT_WRITE.includes(step.outcome) && step.change !== 'create' && run.exchanges.some(wasMadeOrDeleted))
    throw new Breach(3, `a step is called ${step.outcome}, and the run wrote its resource`, step.address);
}

function isPoll({ request }: Exchange): boolean {
  return /\/operations\/|^yc operation /.test(request);
}

/** An apply that names its playbook reads the file as it is now. Its digest may be one that was applied before. */
function appliedSteps({ argv, declared, shown }: Confirmed): readonly Declared[] {
  return argv.some((word) => word.endsWith('.yaml')) ? declared : shown.declared;
}

function judgeWorld(ledger: Ledger, step: AppliedStep, run: Confirmed, present: readonly Thing[]): void {
  const declared = appliedSteps(run).find(({ address }) => address === step.address);
  const wasDeleted = (thing: Thing) =>
    run.things.has(thing.key) &&
    (step.resource_id === null || thing.key.includes(step.resource_id) || !step.urn?.startsWith('yandex'));
  const remains = present.find(wasDeleted);
  if (step.outcome === 'deleted' && remains !== undefined && !sharesLabel(remains, declared))
    throw new Breach(3, 'a resource is called deleted, and exists', labelOf(remains));
  const isEnsured =
    step.outcome === 'changed' || (step.outcome === 'noop' && step.record !== 'release' && !isWarnedOf(step));
  if (declared === undefined || run.argv[0] !== 'apply' || !isEnsured) return;
  const thing = present.find(({ name }) => name === declared.name);
  if (thing === undefined && step.outcome === 'noop' && lagsBehindDelete(ledger, step)) return;
  if (thing === undefined)
    throw new Breach(3, `a step is called ${step.outcome}, and its resource is missing`, step.address);
  for (const dial of declared.kind.dials) {
    const wanted = liveForm(dial, valueAt(declared.step, `input.${dial.input}`));
    if (
      wanted !== undefined &&
      !isCreateOnly(declared.step, dial.input) &&
      !isSame(valueAt(thing.fields, livePath(dial)), wanted)
    )
      throw new Breach(
        3,
        `a step is called ${step.outcome}, and a field is not as declared`,
        `${step.address} ${dial.input}`,
      );
  }
}

/** For a step that calls a missing resource as declared. */
export function lagsBehindDelete(ledger: Ledger, step: Pick<AppliedStep, 'diagnostics'>): boolean {
  return namesOpenIntent(step, 'to delete') && ledger.excuse('a read that lags behind an interrupted delete');
}

/** The keys of one account share a label, and so do the versions of one secret. */
function sharesLabel(thing: Thing, declared: Declared | undefined): boolean {
  return declared?.kind.rotates !== undefined || isKey(thing) || thing.type.endsWith('versions');
}

export function isCreateOnly(step: object, field: string): boolean {
  return (valueAt(step, 'create_only') as string[] | undefined)?.includes(field) === true;
}

/** `history` has all exchanges of the life, because a later command speaks of an earlier one's write. */
export function judgeErrors({ document }: Command, history: readonly Exchange[], wasKilled: boolean): void {
  if (wasKilled || history.some(({ fate }) => fate === 'lost')) return;
  const said = diagnosticsOf(document as never).find(({ summary, detail }) => SAYS_LOST.test(`${summary} ${detail}`));
  if (said !== undefined)
    throw new Breach(3, 'an error that the cloud answered is called a lost answer', `${said.summary} ${said.detail}`);
}

/** A write that `yc` answered with a code ends its step, and the report gives that code. */
function judgeCodes({ exchanges, document }: Confirmed): void {
  const said = JSON.stringify(diagnosticsOf(document));
  const isUncertain = stepsOf(document).some(({ outcome }) => outcome === 'uncertain');
  // The delete of a bucket shows whether its emptying was needed.
  const writes = exchanges.filter(({ isWrite, request }) => isWrite && !request.startsWith('yc storage s3 rm'));
  for (const { fate, answer, request } of isUncertain ? writes : []) {
    const [, code] = /rpc error: code = (\w+)/.exec(answer) ?? [];
    const spelled = code?.replace(/(?<=.)[A-Z]/g, '_$&').toUpperCase();
    if (fate === 'failed' && spelled !== undefined && !said.includes(spelled))
      throw new Breach(3, 'the report does not give the code that yc answered', `${code} to ${request.slice(0, 200)}`);
  }
}
