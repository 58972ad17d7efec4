import { mapLeaves } from '../../../core/paths.ts';
import { isHeldBack } from '../../../core/secrets/credential-texts.ts';
import { REDACTED } from '../../../core/values/hidden.ts';
import { objectOf } from '../../../core/values/value.ts';
import type { Attributes, TranslatedStep } from '../definition/terraform-attributes.ts';
import { policyResource } from '../iam/requests.ts';
import { type Claim, containerOfGrants, IAM_TYPE, iamSteps, isGrantAction } from '../services/iam/terraform-grants.ts';
import { accounted } from './accounting.ts';
import { genericStep } from './fields.ts';
import { grantedName, kindsOf, repeatsName } from './locate.ts';
import { hasTrait } from './traits.ts';
import { WRITTEN_TYPES } from './types.ts';

/** For a translation that only checks one resource. */
const EVERY_GRANT: Claim = () => true;

export function isGeneric(type: string): boolean {
  return !WRITTEN_TYPES.has(type) && !IAM_TYPE.test(type);
}

/** The steps of one resource. Records in `attributes` what they leave out. Throws Untranslatable. */
export function stepsOf(type: string, attributes: Attributes, claim = EVERY_GRANT): readonly TranslatedStep[] {
  const translate = (one: Attributes) => {
    const steps = draftsOf(type, one);
    one.omitRest(
      (key) =>
        hasTrait('computed', type, [key]) ||
        steps.some(({ input }) => repeatsName(key, one.values[key] ?? null, input)),
      (key) => hasTrait('meantWhenZero', type, [key]),
    );
    return steps;
  };
  const steps = accounted(type, attributes, translate);
  // A grant that an earlier resource has declared is accounted for, and gets no second step.
  return IAM_TYPE.test(type) ? draftsOf(type, attributes, claim) : steps;
}

export function draftsOf(type: string, attributes: Attributes, claim = EVERY_GRANT): TranslatedStep[] {
  const [, holder] = IAM_TYPE.exec(type) ?? [];
  if (holder !== undefined) return iamSteps(type, grantedResource(holder, attributes), attributes, claim);
  return WRITTEN_TYPES.get(type)?.steps(attributes) ?? [genericStep(type, attributes)];
}

/** The name of the resource whose policy the type `<holder>_iam_*` writes. */
export function grantedResource(holder: string, attributes: Attributes): string {
  const container = containerOfGrants(holder);
  if (container !== undefined) return attributes.fill(container.name);
  const name = grantedName(holder, attributes);
  return policyResource(`//${kindsOf(holder)[0]?.service}.googleapis.com/${name}`);
}

/** The comparison takes a hidden value for unchanged, and hides the live one in its place. */
export function withSecretsHidden(step: TranslatedStep): TranslatedStep {
  if (isGrantAction(step.action)) return step;
  const input = mapLeaves(step.input, (leaf, keys) => (isHeldBack(leaf, step.input, keys) ? REDACTED : leaf));
  return { ...step, input: objectOf(input) };
}
