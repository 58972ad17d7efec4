import { namedValueAt } from '../../../../core/secrets/env-and-header-values.ts';
import { mayBeCredential } from '../../../../core/secrets/secret-forms.ts';
import { isHeldBack, isSecretLeaf } from '../../../../core/secrets/secret-keys.ts';
import { eachLeaf, fieldKeysIn, mapLeaves } from '../../../../core/value-paths.ts';
import { REDACTED } from '../../../../core/values/redaction-marks.ts';
import { objectOf } from '../../../../core/values/value.ts';
import type { Attributes, TranslatedStep } from '../../definition/terraform-attributes.ts';
import { policyResource } from '../../iam/requests.ts';
import {
  containerOfGrants,
  IAM_TYPE,
  iamSteps,
  isGrantAction,
  type TakeGrant,
} from '../../services/iam/terraform-grants.ts';
import { hasTrait } from '../attribute-traits.ts';
import { grantedName, kindsOf, repeatsName } from '../find-kind-and-name.ts';
import { WRITTEN_TYPES } from '../service-rules.ts';
import { genericStep } from './attributes-to-fields.ts';
import { accounted } from './completeness-check.ts';

/** For a translation that only checks one resource. */
const EVERY_GRANT: TakeGrant = () => true;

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
  return withHidden(step, isHeldBack);
}

/** Leaves the `webhooksIn` the step for a comparison, because another address sends the data to somebody else. */
export function withOnlyWebhooksOpen(step: TranslatedStep): TranslatedStep {
  return withHidden(step, (...place) => isHeldBack(...place) && !isWebhook(...place));
}

function withHidden(step: TranslatedStep, hides: typeof isHeldBack): TranslatedStep {
  if (isGrantAction(step.action)) return step;
  const input = mapLeaves(step.input, (leaf, keys) => (hides(leaf, step.input, keys) ? REDACTED : leaf));
  return { ...step, input: objectOf(input) };
}

const ADDRESS = /^https?:\/\/\S+$/;

/** A variable's address counts only by its form, since a read shows any other live value of a variable. */
const isWebhook: typeof isHeldBack = (leaf, root, keys) =>
  typeof leaf === 'string' &&
  ADDRESS.test(leaf) &&
  (namedValueAt(root, keys) === null ? isHeldBack(leaf, root, keys) : mayBeCredential(leaf)) &&
  !isSecretLeaf(leaf, root, keys);

/** The addresses that no report may show. `path` is null for a variable, which shares its path with all others. */
export function webhooksIn({ input }: TranslatedStep) {
  const found: { readonly text: string; readonly path: string | null }[] = [];
  eachLeaf(input, (leaf, keys) => {
    if (!isWebhook(leaf, input, keys)) return;
    const names = fieldKeysIn(input, keys);
    found.push({ text: String(leaf), path: namedValueAt(input, keys) === null ? names.join('.') : null });
  });
  return found;
}
