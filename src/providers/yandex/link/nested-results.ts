// Checks the results that a step takes inside an object, such as the secret and the version of a variable.
import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { isMap, listAt, referencesIn, textAt, type Value, type ValueObject } from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { ALL_KINDS } from '../actions.ts';
import { otherKind, type StepFinder } from './cross-step-checks.ts';
import type { ResourceDraft } from './drafts.ts';

const NESTED_IDS = ALL_KINDS.flatMap((kind) =>
  kind.links.namedIn === undefined ? [] : { ...kind.links.namedIn, kind },
);

export function checkNestedResults(ensures: readonly ResourceDraft[], find: StepFinder): readonly Diagnostic[] {
  const writers = ensures.filter(({ definition }) => definition.child?.entryKeys !== undefined);
  return ensures.flatMap((draft) => {
    const wrong = idsOfOtherKinds(draft, find);
    if (wrong.length > 0) return wrong;
    const variables = listAt(draft.values, 'lockbox_variables').filter(isMap);
    return variables.flatMap((variable) => checkVariable(draft, variable, writers, find));
  });
}

function idsOfOtherKinds({ step, values }: ResourceDraft, find: StepFinder): readonly Diagnostic[] {
  return NESTED_IDS.flatMap(({ input, key, kind }) => {
    const holders: readonly Value[] = [values[input] ?? null, ...listAt(values, input)];
    return holders.filter(isMap).flatMap((holder) => {
      const used = find(holder[key]);
      const detail = used && otherKind({ used, key: `${input}.${key}`, kind });
      return detail ? stepDiagnostic(step, problem([input], detail)) : [];
    });
  });
}

/** `writers` are the steps that add versions to secrets. */
function checkVariable(
  { step }: ResourceDraft,
  variable: ValueObject,
  writers: readonly ResourceDraft[],
  find: StepFinder,
): readonly Diagnostic[] {
  const secretOf = ({ needs, values }: ResourceDraft) => needs.get('lockbox_id') ?? find(values['lockbox_id']);
  if (!('version_id' in variable)) {
    const isOfSecret = (one: ResourceDraft) =>
      typeof variable['id'] === 'string'
        ? one.values['lockbox_id'] === variable['id']
        : referencesIn(variable['id'] ?? null).some(({ address }) =>
            [one, secretOf(one)].some((named) => named?.step.address === address),
          );
    const source = writers.find((one) => isOfSecret(one) && entriesOf(one).includes(textAt(variable, 'key')));
    return source === undefined ? [] : [stepDiagnostic(step, unpinned(source))];
  }
  const [version, ...more] = referencesIn(variable['version_id'] ?? null);
  const writer = writers.find((one) => one.step.address === version?.address && more.length === 0);
  const [named, written] = [find(variable['id']), writer && secretOf(writer)];
  if (named === undefined || writer === undefined || written === undefined) return [];
  const report = (detail: string, hint?: string) =>
    stepDiagnostic(step, problem(['lockbox_variables'], detail, 'INVALID_VALUE', hint));
  // Two steps may name one secret on purpose.
  if (named.owner.logicalId !== written.owner.logicalId)
    return [
      report(`${writer.step.address} adds its version to ${written.step.address}, not to ${named.step.address}.`),
    ];

  // A version copies the entries of the one before it, which somebody may have added by hand.
  const entries = writers.filter((one) => (secretOf(one) ?? named) === named || one === writer).flatMap(entriesOf);
  const key = textAt(variable, 'key');
  if (key === '' || entries.includes(key)) return [];
  const detail = `No step writes the entry "${key}" into ${named.step.address}. The deployment fails if the secret lacks it.`;
  return [{ ...report(detail, `The steps write ${entries.join(', ')}.`), severity: 'warning' }];
}

function entriesOf({ definition, values }: ResourceDraft): readonly string[] {
  return definition.child?.entryKeys?.(values) ?? [];
}

/** A rotation would not reach the deployment, which would keep the old password, or a key that is deleted. */
function unpinned({ step: { address } }: ResourceDraft): InputProblem {
  const detail = `${address} writes this entry, so the variable needs that step's version: else no rotation deploys the new value.`;
  return problem(['lockbox_variables'], detail, 'MISSING_KEY', versionLine(address));
}

export function versionLine(address: string): string {
  return `version_id: "{{ steps.${address}.resource.version_id }}"`;
}
