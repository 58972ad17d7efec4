// A new resource's name is unknown until the apply, but it is certain to differ from that of an older one.

import { ANOTHER_NAME } from '../../core/advised-edits.ts';
import { differencesOf, type LeafDiff } from '../../core/changes/differences.ts';
import { advice } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { nameInUrn } from '../../core/steps/address.ts';
import { lastId } from '../../core/text/last-part.ts';
import { dottedPath, eachLeaf, isRelated, withoutPositions } from '../../core/value-paths.ts';
import { type Json, unknownsIn } from '../../core/values/value.ts';
import type { PlannedStep, StepRun } from '../step-run.ts';

/** The errors for the immutable fields that name another resource now, and would have to take a new one's name. */
export function whyTiedToFormer(run: StepRun): readonly Diagnostic[] {
  return fieldsTakingNewNames(run).map(({ path, source }) => {
    const detail =
      source.former === null
        ? `${path} can't be changed in place, and it would name the new resource of ${source.address}.`
        : `${path} can't be changed in place, and it names the resource of ${source.address}, which gets a new name.`;
    return diagnostic('UNSUPPORTED', detail, {
      hint: advice`Give this resource ${ANOTHER_NAME} too.`,
      replacement: { lead: 'Or' },
    });
  });
}

/** The immutable fields that take the name of a renamed or newly declared resource. They count as edited. */
export function fieldsTakingNewNames(run: StepRun): readonly { path: string; source: PlannedStep }[] {
  const created = run.dependencies.filter(({ change }) => change === 'create');
  if (run.live === null || created.length === 0) return [];
  const fixed = differencesOf(run.live.change).filter(({ changeable }) => changeable === 'no');
  return fixed.flatMap((field) => {
    const source = created.find((one) => takesResultOf(one, field, run) && namesAnother(field.actual, one));
    return source === undefined ? [] : { path: field.path, source };
  });
}

function takesResultOf({ address }: PlannedStep, field: LeafDiff, { desired }: StepRun): boolean {
  return unknownsIn(desired).some(
    ({ path, unknown }) =>
      unknown.refs.some((ref) => ref.address === address && NAMING_RESULT.test(ref.path)) &&
      isRelated(dottedPath(path.split('.')), withoutPositions(field.path)),
  );
}

const NAMING_RESULT = /(^|\.)(name|selfLink|id|email|resource_id)$/;

/** Whether the `live` value is sure not to name the resource that `source` creates. */
function namesAnother(live: Json, { former, urn, ownership, item }: PlannedStep): boolean {
  const texts: string[] = [];
  eachLeaf(live, (leaf) => void texts.push(`/${leaf}`));
  const names = (name: string) => texts.some((text) => text.endsWith(`/${name}`));
  if (former !== null) {
    // A resource that only moves to another place keeps its short name.
    const isShortNameNew = urn !== null && shortName(former.urn) !== shortName(urn);
    return names(isShortNameNew ? shortName(former.urn) : nameInUrn(former.urn));
  }
  // The log still has a resource that somebody deleted by hand. To create it again is no edit.
  if (urn === null || ownership.entryOf(urn) !== null) return false;
  if (!names(shortName(urn))) return true;
  const { resourceType } = item.spec;
  return [...ownership.model.owned.values()].some(
    (one) => one.resourceType === resourceType && names(nameInUrn(one.urn)),
  );
}

function shortName(urn: string): string {
  return lastId(nameInUrn(urn));
}
