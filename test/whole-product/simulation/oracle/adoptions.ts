// Rules 3 and 4, judged after `adopt`.
import type { ApplyReport, DriftReport, Plan, PlannedStep } from '@stateless-infra/infra';
import { liveForm, livePath } from '../kinds/kind.ts';
import type { Declared } from '../playbooks.ts';
import { isSame, valueAt } from '../values.ts';
import type { Applied } from './ledger.ts';
import { Breach, type Command, declaredLabel, namesOpenIntent, stepsOf } from './seen.ts';

type Adoption = Command<Plan | ApplyReport>;

interface WrittenValue {
  readonly address: string;
  readonly path: string;
  readonly left_alone: string | null;
}

/** A review counts the values of an interrupted write as recorded, but only a confirmed run records them. */
function adoptedSteps({ document, argv }: Adoption): PlannedStep[] {
  const steps = stepsOf<PlannedStep>(document).filter(
    (step) => argv.includes('--confirm') || !namesOpenIntent(step, ''),
  );
  return steps.filter(
    ({ change, held, present }) => present === true && held === null && (change === 'adopt' || change === 'none'),
  );
}

/** The log has the live values of each declared field. */
export function judgeAdopted(adoption: Adoption, { document }: Command<DriftReport>): void {
  const urns = adoptedSteps(adoption).map(({ urn }) => urn);
  const drifted = document?.resources?.find(({ urn, fields }) => urns.includes(urn) && fields.length > 0);
  if (drifted !== undefined)
    throw new Breach(3, 'a resource has drift after its adoption', `${drifted.urn} ${JSON.stringify(drifted.diff)}`);
}

/** No value that the report calls written differs in the next plan, nor does a block around it. */
export function judgeWritten(adoption: Adoption, { document }: Command<Plan>): void {
  const values = (valueAt(adoption.document, 'write.values') ?? []) as WrittenValue[];
  for (const { address, path } of values.filter(({ left_alone }) => left_alone === null)) {
    const step = stepsOf(document).find((one) => one.address === address && one.change === 'update');
    if (step !== undefined && step.unknown.length === 0 && differsAt(step, path))
      throw new Breach(3, 'a value differs after adopt --write', `${address} ${path}`);
  }
}

/** A kind without leaves shows a whole map, in which another key may differ. */
function differsAt({ leaves, diff }: PlannedStep, path: string): boolean {
  if (leaves.length > 0) return leaves.some((leaf) => `${path}.`.startsWith(`${leaf.path}.`));
  const [field = '', ...keys] = path.split('.');
  const [desired, actual] = ['desired', 'actual'].map((side) => valueAt(diff[field], [side, ...keys].join('.')));
  return !isSame(desired, actual);
}

/** `adopt --write` accepts drift. A declared value that was never applied is no drift, so it stays. */
export function judgeAcceptedValues(
  before: readonly Declared[],
  after: readonly Declared[],
  appliedOf: (label: string) => Applied | undefined,
): void {
  for (const [index, one] of before.entries()) {
    const applied = appliedOf(declaredLabel(one));
    for (const field of applied === undefined ? [] : one.kind.mutableFields) {
      const { input } = field;
      const [recorded, edited, written] = [applied, one, after[index]].map((each) =>
        valueAt(each?.step, `input.${input}`),
      );
      // The ledger has the value of an output, and the playbook its template.
      if (String(edited).includes('{{ needs.')) continue;
      // An adoption records the live value, whatever the step declared then.
      const wasLive = isSame(liveForm(field, edited), valueAt(applied?.thing.fields, livePath(field)));
      if (!isSame(recorded, edited) && !wasLive && !isSame(edited, written))
        throw new Breach(
          4,
          'adopt --write has dropped an edit that was never applied',
          `${one.address} ${input}: ${edited} → ${written}`,
        );
    }
  }
}
