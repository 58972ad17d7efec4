// A grant's member may be a result of another step. The plan must still show what kind of principal gets the role.
import type { ActionSpec } from '../../../core/steps/action-spec.ts';
import {
  display,
  isUnknown,
  leadingType,
  type Reference,
  textAt,
  type Unknown,
  type Value,
} from '../../../core/values/value.ts';
import { formatProblem, type LinkProblem, notStatic } from '../../kit/inputs.ts';
import { memberProblem } from '../iam/members.ts';
import { limitsOf } from '../services/cloudresourcemanager/binding.ts';
import type { Draft } from './folder-references.ts';

type Drafts = (address: string) => Pick<Draft, 'spec'> | undefined;

/** The results whose form is known. Each has a sample value, to check the member before the apply. */
const SAMPLES: ReadonlyMap<string, string> = new Map([
  ['resource.projectNumber', '123456789012'],
  ['resource.name', 'projects/123456789012/locations/global/workloadIdentityPools/example'],
  ['resource.email', 'agent@example.iam.gserviceaccount.com'],
  ['resource.member', 'serviceAccount:agent@example.iam.gserviceaccount.com'],
  ['resource.persistenceIamIdentity', 'serviceAccount:agent@example.iam.gserviceaccount.com'],
  ['resource.writerIdentity', 'serviceAccount:agent@example.iam.gserviceaccount.com'],
]);
/** The services whose `email` is a service account's. */
const ACCOUNT_SERVICES = ['iam', 'serviceusage'];
/** The types that every policy takes. */
const USUAL_TYPE = /^(user|serviceAccount|group|domain|principal|principalSet|principalHierarchy):$/;

/** Whether a member may stay unknown in the plan: it can't turn out to be `allUsers`, and the step removes no grant. */
export function memberMayWait({ kind }: ActionSpec, member: Value): boolean {
  if (!isUnknown(member) || kind !== 'ensure') return false;
  const shown = String(display(member));
  return leadingType(shown) !== '' || (member.template === null && member.refs.every((ref) => hasSample(ref, shown)));
}

/** Among `name` results, only that of an identity pool has a known form inside a member. */
function hasSample({ path }: Reference, member: string): boolean {
  return SAMPLES.has(path) && (path !== 'resource.name' || member.startsWith('principal'));
}

/** Checks a member that is a result, as far as its text allows. */
export function lateMemberProblems({ spec, desired }: Draft, draftAt: Drafts): readonly LinkProblem[] {
  const { member } = desired;
  if (spec.isGrant !== true || !isUnknown(member)) return [];
  const shown = String(display(member));
  if (!memberMayWait(spec, member)) {
    // The plan may know these results. If it does not, it blocks the step.
    const mayBeKnown = (ref: Reference) =>
      draftAt(ref.address)?.spec.kind === 'read' || (spec.kind === 'ensure' && hasSample(ref, shown));
    if (member.refs.every(mayBeKnown)) return [];
    return [spec.kind === 'ensure' ? UNTYPED : notStatic('member', ['member'])];
  }
  const sample = sampleOf(member, shown, draftAt);
  if (sample === null && USUAL_TYPE.test(leadingType(shown))) return [];
  const wrong = memberProblem(sample ?? shown, limitsOf(textAt(desired, 'resource')));
  return wrong === null ? [] : [formatProblem(['member'], wrong)];
}

const UNTYPED: LinkProblem = {
  ...notStatic('member', ['member']),
  detail: 'The type of "member" must be known before anything runs, so a result can only follow it.',
  hint: 'Start with the type, as in serviceAccount:{{ steps.db.resource.serviceAccountEmailAddress }}.',
};

/** Null unless the form of each result is known. */
function sampleOf({ parts, refs }: Unknown, shown: string, draftAt: Drafts): string | null {
  const isOtherAddress = ({ address, path }: Reference) =>
    path === 'resource.email' && !ACCOUNT_SERVICES.includes(draftAt(address)?.spec.service ?? 'iam');
  const hasKnownForm = (ref: Reference) => hasSample(ref, shown) && !(isOtherAddress(ref) && leadingType(shown) !== '');
  if (parts === null || !refs.every(hasKnownForm)) return null;
  return parts.map((part) => (typeof part === 'string' ? part : SAMPLES.get(part.path))).join('');
}
