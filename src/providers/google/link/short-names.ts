// A short name is completed in the step's own project and place. Other steps never change that, but they can show a slip.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import { isOfSamePlaybook, type Step } from '../../../core/steps/step.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { lastField } from '../../../core/value-paths.ts';
import { textAt } from '../../../core/values/value.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { GENERIC_KINDS } from '../actions.ts';
import type { ShortName } from '../definition/place-keys.ts';
import { hasIdAsName } from '../generic/model/collections.ts';
import { meantPlace } from '../tables/regions.ts';
import type { Draft } from './folder-references.ts';

type Named = Pick<Draft, 'step' | 'spec' | 'desired'> & { readonly shortNames?: readonly ShortName[] | undefined };

/** A name without its project and place: `subnetworks/web`, or `instances/main/users/app`. */
const withoutPlace = (name: string) =>
  name.replace(/^(?:projects\/[^/]+\/)?(?:global\/|(?:regions|zones|locations)\/[^/]+\/)?/, '');

const nameOf = ({ desired }: Named) => textAt(desired, 'name');

/**
 * Refuses each short name that the playbook declares only in another project or place, as with a Shared VPC, and each
 * that is the result of a step whose resource is elsewhere.
 */
export function misplacedShortNames(drafts: readonly Named[]): readonly Diagnostic[] {
  if (!drafts.some(({ shortNames = [] }) => shortNames.length > 0)) return [];
  const declaring = drafts.filter((draft) => draft.spec.kind !== 'delete' && nameOf(draft) !== '');
  const declared: Declared = {
    byAddress: new Map(declaring.map((draft) => [draft.step.address, draft])),
    byId: Map.groupBy(declaring, (draft) => withoutPlace(nameOf(draft))),
  };
  return drafts.flatMap(({ step, shortNames = [] }) =>
    shortNames.flatMap((short) => {
      const found = namesakeElsewhere(step, short, declared);
      return found === null ? [] : placeConflict(step, short, found);
    }),
  );
}

interface Declared {
  readonly byAddress: ReadonlyMap<string, Named>;
  /** By the name without its project and place. */
  readonly byId: ReadonlyMap<string, readonly Named[]>;
}

/** The full name that a short one means, and the step that has the short name somewhere else. */
interface Namesake {
  readonly name: string;
  readonly other: Named;
}

function namesakeElsewhere(step: Step, short: ShortName, { byAddress, byId }: Declared): Namesake | null {
  const source = short.from === undefined ? undefined : byAddress.get(short.from);
  // A result that is a full name is not completed.
  if (source !== undefined && !answersId(source)) return null;
  const name = source === undefined ? short.name : short.name.replace('*', lastId(nameOf(source)));
  const fits = ({ spec, step: own }: Named) => (short.service ?? spec.service) === spec.service && own !== step;
  const namesakes = byId.get(withoutPlace(name))?.filter(fits) ?? [];
  const meant = source !== undefined && namesakes.includes(source) ? [source] : namesakes;
  if (meant.some((one) => nameOf(one) === name)) return null;
  const other = meant.find((one) => one === source || isOfSamePlaybook(step, one.step));
  return other === undefined ? null : { name, other };
}

function placeConflict(step: Step, { path }: ShortName, { name, other }: Namesake): Diagnostic {
  const key = lastField(path);
  const line = key === path.at(-1) ? `${key}: ${nameOf(other)}` : `${nameOf(other)} in ${key}`;
  const detail = `"${path.join('.')}" is a short name, and means ${name}. But step "${other.step.address}" has that name as ${nameOf(other)}.`;
  const hint =
    wrongRegionHint(nameOf(other)) ??
    wrongRegionHint(name) ??
    `write ${line}, or the other full name if you mean that one`;
  return stepDiagnostic(step, { code: 'PLACE_CONFLICT', path, detail, hint });
}

/** The two names may differ only because one has a zone or a typo as its region. */
function wrongRegionHint(name: string): string | null {
  const [, region] = /\/regions\/([\w-]+)\//.exec(name) ?? [];
  const meant = region === undefined ? null : meantPlace(region, 'region');
  return meant && `${region} is not a region: write region: ${meant}`;
}

function answersId({ spec }: Named): boolean {
  return GENERIC_KINDS.byAction(spec.name)?.api.collections().some(hasIdAsName) === true;
}
