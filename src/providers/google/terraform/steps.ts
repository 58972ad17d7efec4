import { IAM_TYPE, iamSteps } from '../services/iam/terraform-grants.ts';
import type { Attributes, TranslatedStep } from './attributes.ts';
import { genericStep } from './fields.ts';
import { WRITTEN_TYPES } from './types.ts';

export function isGeneric(type: string): boolean {
  return !WRITTEN_TYPES.has(type) && !IAM_TYPE.test(type);
}

/** The steps of one resource. Notes in `attributes` what they leave out, and throws Untranslatable. */
export function stepsOf(type: string, attributes: Attributes, grants: Set<string>): TranslatedStep[] {
  if (IAM_TYPE.test(type)) return iamSteps(type, attributes, grants);
  return WRITTEN_TYPES.get(type)?.steps(attributes) ?? [genericStep(type, attributes)];
}
