// Warns of values that were probably meant otherwise, such as the region `europe-west-1`. Google may accept them.
import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { Step } from '../../../core/steps/step.ts';
import { eachLeaf, type Keys } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { isUnknown, once, type Value, type ValueObject } from '../../../core/values/value.ts';
import { sourceOf } from '../../kit/linking.ts';
import { RULE_BOOK } from '../actions.ts';
import type { Slip } from '../generic/model/value-forms.ts';
import { meantPlace, type PlaceSort } from '../tables/regions.ts';
import type { Draft } from './folder-references.ts';

interface Found extends Slip {
  /** The wrong value, or the wrong piece of a name. */
  readonly text: string;
  readonly keys: Keys;
}

/** One warning for each slip, at the first step that has it: one line of `defaults` may reach a thousand steps. */
export function typoWarnings(drafts: readonly Draft[]): readonly Diagnostic[] {
  const byDetail = new Map<string, { slip: Found; step: Step; addresses: Set<string> }>();
  for (const draft of drafts)
    visitTexts(draft.desired, [], (text, keys) => {
      const slip = slipIn(text, keys, draft);
      if (slip === null) return;
      const first = byDetail.getOrInsertComputed(slip.detail, () => ({ slip, step: draft.step, addresses: new Set() }));
      first.addresses.add(draft.address);
    });
  return [...byDetail.values()].map(({ slip, step, addresses }) => {
    const others = [...addresses].slice(1);
    const detail = others.length === 0 ? slip.detail : `${slip.detail} It is also in ${shortList(others)}.`;
    return diagnostic('DOUBTFUL_VALUE', detail, {
      address: step.address,
      source: placeOf(slip, step),
      inPlaybook: { path: ['input', ...slip.keys] },
      hint: slip.hint,
    });
  });
}

/** `keys` has no list positions. All visits share that array, because a plan may have a million values. */
function visitTexts(value: Value, keys: string[], visit: (text: string, keys: Keys) => void): void {
  if (typeof value === 'string') visit(value, keys);
  else if (typeof value !== 'object' || value === null) return;
  else if (Array.isArray(value)) for (const item of value) visitTexts(item, keys, visit);
  else if (isUnknown(value))
    visit(value.parts?.map((part) => (typeof part === 'string' ? part : UNKNOWN_PART)).join('') ?? '', keys);
  else
    for (const key in value) {
      keys.push(key);
      visitTexts((value as ValueObject)[key] ?? null, keys, visit);
      keys.pop();
    }
}

const UNKNOWN_PART = '\0';
const PLACE_IN_NAME = /(?:^|projects\/[^/]+\/)(region|zone|location)s\/([\w-]+)(?:\/|$)/;
const PLACE_FIELD = /(?:^(?:region|zone|location)|Region|Zone|Location)(?:s|Id|Ids|Uri)?$/;
/** Amazon's regions do look like `us-east-1`. */
const OTHER_CLOUD = /^aws|azure|s3/i;

const sortOfField = once((key): PlaceSort | null => {
  if (key === 'region' || key === 'zone') return key;
  return PLACE_FIELD.test(key) ? 'location' : null;
});

/** A resource's own location must be a region if the step's `region` gave it, unless its kind may be zonal. */
function sortInName([, sort, place]: RegExpExecArray, keys: Keys, { spec, step }: Draft): PlaceSort {
  if (sort !== 'location' || place !== (step.input['region'] ?? step.commonKeys?.region)) return sort as PlaceSort;
  const { location, mayBeZonal } = RULE_BOOK.ofKind(spec.resourceType).shortForm;
  return /^(name|parent)$/.test(keys.join('.')) && location !== 'zone' && !mayBeZonal ? 'region' : sort;
}

function slipIn(text: string, keys: Keys, draft: Draft): Found | null {
  const { spec } = draft;
  if (text === '' || isHidden(text)) return null;
  const { valueForms, otherPlaces } = RULE_BOOK.ofService(spec.service);
  const key = String(keys.at(-1));
  const isField = () => spec.fieldMarks?.keysAt?.(keys.slice(0, -1))?.includes(key) === true;
  const ofMember = valueForms?.[`${keys.at(-2)}.${key}`];
  const form = ofMember ?? (valueForms && Object.hasOwn(valueForms, key) ? valueForms[key] : undefined);
  if (form !== undefined) {
    const slip = text.includes(UNKNOWN_PART) ? null : form(text);
    return slip && (ofMember || isField()) ? { ...slip, text, keys: [...keys] } : null;
  }
  const inName = text.includes('s/') ? PLACE_IN_NAME.exec(text) : null;
  const [sort, place] = inName === null ? [sortOfField(key), text] : [sortInName(inName, keys, draft), inName[2] ?? ''];
  const meant = sort === null ? null : meantPlace(place, sort);
  if (meant === null || otherPlaces?.includes(place)) return null;
  if (inName === null && (!isField() || keys.some((one) => OTHER_CLOUD.test(String(one))))) return null;
  const detail = `${JSON.stringify(place)} is not a ${/\d$/.test(meant) ? 'region' : 'zone'} that infra knows.`;
  return { detail, hint: `did you mean "${meant}"?`, text: place, keys: [...keys] };
}

/** A piece of a name may be written in another input than `name`, or in a key of the step. */
function placeOf({ text, keys }: Found, step: Step) {
  const paths: Keys[] = [];
  eachLeaf(step.input, (leaf, path) => {
    if (String(leaf).includes(text)) paths.push(path);
  });
  const path = paths.find(([top]) => top === keys[0]) ?? paths[0];
  const ofKey =
    path === undefined ? step.positions.get(text === step.commonKeys?.region ? 'region' : 'zone') : undefined;
  return ofKey ?? sourceOf(step, ['input', ...(path ?? keys)]);
}
