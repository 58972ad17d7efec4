// Whoever removes a public site expects it to go offline. A protection keeps it, together with what opens it.

import { editWords, RELEASE, wordSharing } from '../../core/advised-edits.ts';
import { mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { objectOf } from '../../core/values/value.ts';
import type { Deletion } from '../../ownership/protection/deletion-candidates.ts';
import { isProtected, protectionOf } from '../../ownership/protection/protection.ts';
import { enclosing } from '../../ownership/uses/containment.ts';
import { publicGrantsIn } from '../../ownership/uses/use-graph.ts';
import { type Advising, placeRelease, stepOfOwned } from '../advice/place-edits.ts';

/**
 * Warns of each grant or field that leaves a kept resource open to everybody, by the last applied values. `outcomes`
 * has the kind of each candidate's outcome, by the candidate's name.
 */
export function whatStaysPublic(
  catalogues: Catalogues,
  context: Advising,
  { ownership, candidates, leaving }: Deletion,
  outcomes: ReadonlyMap<string, { readonly kind: string }>,
): readonly Diagnostic[] {
  const keyOf = ({ urn }: Owned) => ownership.keyOf(urn);
  const fates = new Map(candidates.map(({ owned, name }) => [keyOf(owned), outcomes.get(name)?.kind]));
  const isKept = (owned: Owned) => fates.get(keyOf(owned)) === 'keep';
  const kept = candidates.map(({ owned }) => owned).filter(isKept);
  if (kept.length === 0) return [];

  const isGrant = (owned: Owned) => ownership.hasTrait(owned, 'isGrant');
  const isLeftAlone = (owned: Owned) =>
    fates.has(keyOf(owned)) ? fates.get(keyOf(owned)) === 'release' : !leaving?.has(keyOf(owned));
  const grantsOnKept = [...ownership.model.owned.values()]
    .filter((owned) => isGrant(owned) && isLeftAlone(owned) && publicGrantsIn(catalogues, owned).length > 0)
    .filter((grant) => enclosing(ownership, grant).slice(0, 1).some(isKept));
  return [...kept, ...grantsOnKept].flatMap((owned) =>
    isGrant(owned) ? openByGrant(catalogues, context, owned) : openByFields(catalogues, owned),
  );
}

/** Warns of a public grant that stays. The hint has a delete step, which removes it whatever else keeps it. */
function openByGrant(catalogues: Catalogues, context: Advising, owned: Owned): readonly Diagnostic[] {
  const { provider, resourceType, urn, lastDesired, stack } = owned;
  return publicGrantsIn(catalogues, owned).map(({ member, role, resource }) => {
    const detail = sentence`${resource ?? mention(urn)} stays public: ${member} keeps ${role}.`;
    const removal = catalogues.get(provider)?.removalOf(resourceType, urn, lastDesired);
    if (removal == null) return diagnostic('STAYS_PUBLIC', detail, { urn, hint: 'Remove the grant by hand.' });
    const step = JSON.stringify({ step: 'close', action: removal.action, ...removal.tool, input: removal.input });
    const first = isProtected(protectionOf(context.ownership, owned))
      ? sentence`first apply ${editWords(RELEASE)} to the grant.${wordSharing(placeRelease(context, stepOfOwned(context, owned)))} Then `
      : '';
    const hint = sentence`To close it, ${first}apply this step in place of the grant's, in stack ${stack}: ${step}`;
    return diagnostic('STAYS_PUBLIC', detail, { urn, hint });
  });
}

function openByFields(catalogues: Catalogues, owned: Owned): readonly Diagnostic[] {
  const { provider, resourceType, urn, lastDesired } = owned;
  const dangers = catalogues.get(provider)?.dangersOf(resourceType, {}, objectOf(lastDesired)) ?? [];
  const byValue = dangers
    .filter(({ kind, isRelative }) => kind === 'public-access' && !isRelative)
    .map(({ path, text }) => ({ text, edit: `with a value of ${path} that keeps the public out` }));
  const byList = publicGrantsIn(catalogues, owned).map(({ member, role }) => ({
    text: `${member} keeps ${role}`,
    edit: `with an access list that lacks ${member}`,
  }));
  return [...byValue, ...byList].map(({ text, edit }) =>
    diagnostic('STAYS_PUBLIC', sentence`${mention(urn)} stays public: ${text}.`, {
      urn,
      hint: `To close it, declare it ${edit}, and apply that. It is not enough to leave the field out.`,
    }),
  );
}
