// A short name is completed in the step's own project and place. Other steps never change that, but they can show a slip.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import { groupBy } from '../../../core/graph.ts';
import { isOfSamePlaybook } from '../../../core/steps/step.ts';
import { textAt } from '../../../core/values/value.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import type { ShortName } from '../definition/place-keys.ts';
import type { Draft } from './places.ts';

type Named = Pick<Draft, 'step' | 'spec' | 'desired'> & { readonly shortNames?: readonly ShortName[] | undefined };

/** A name without its project and place: `subnetworks/web`, or `instances/main/users/app`. */
const withoutPlace = (name: string) =>
  name.replace(/^(?:projects\/[^/]+\/)?(?:global\/|(?:regions|zones|locations)\/[^/]+\/)?/, '');

/** Refuses each short name that the playbook declares only in another project or place, as with a Shared VPC. */
export function misplacedShortNames(drafts: readonly Named[]): readonly Diagnostic[] {
  if (!drafts.some(({ shortNames = [] }) => shortNames.length > 0)) return [];
  const nameOf = ({ desired }: Named) => textAt(desired, 'name');
  const declaring = drafts.filter((draft) => draft.spec.kind !== 'delete' && nameOf(draft) !== '');
  const byName = groupBy(declaring, nameOf);
  const byId = groupBy(declaring, (draft) => withoutPlace(nameOf(draft)));
  return drafts.flatMap(({ step, shortNames = [] }) =>
    shortNames.flatMap(({ path, name, service }) => {
      const fits = (other: Named) => (service ?? other.spec.service) === other.spec.service && other.step !== step;
      if (byName.get(name)?.some(fits)) return [];
      const namesakes = byId
        .get(withoutPlace(name))
        ?.filter((other) => fits(other) && isOfSamePlaybook(step, other.step));
      const [other] = namesakes ?? [];
      if (other === undefined) return [];
      const key = path.findLast((one) => !/^\d+$/.test(one));
      const detail = `"${path.join('.')}" means ${name}, but the playbook declares that name only as ${nameOf(other)}, in step "${other.step.address}".`;
      const hint = `write ${key}: ${nameOf(other)}, or the other full name if you mean that one`;
      return stepDiagnostic(step, { code: 'PLACE_CONFLICT', path, detail, hint });
    }),
  );
}
