// Finds the live holders of what a step claims, such as a domain. The plan orders the handovers inside a stack.
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { ExclusiveUses } from '../../../core/steps/exclusive-uses.ts';
import { display, displayObject, type JsonObject, unknownsIn } from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { kindOf } from '../actions.ts';
import { without } from '../inputs/fields.ts';
import type { Live } from '../live-resource.ts';
import { withAbandonedHolder } from '../machine/address-reads.ts';
import { isStrangers } from '../ownership-labels.ts';
import { listInStack } from '../read/related-folders.ts';
import type { Reads } from '../yc/reads.ts';

interface Claims {
  readonly exclusiveUses: ExclusiveUses;
  /** The error for a holder that no step of the stack can make give way. */
  readonly blocker: Diagnostic | undefined;
}

/** Null for a kind that claims nothing. `live` is null for a create, and `own` then the id of a replaced resource. */
export async function readClaims(
  target: Target,
  live: Live | null,
  reads: Reads,
  own = live?.id,
): Promise<Claims | null> {
  const definition = kindOf(target.declaration.action.resourceType);
  const { noun } = definition;
  const { claims } = definition.links;
  if (claims === undefined) return null;
  const desired = displayObject(target.desired);
  const unknown = unknownsIn(target.desired).map((one) => String(display(one.unknown)));
  const known = (values: JsonObject) => claims(values).filter((what) => !unknown.some((text) => what.includes(text)));
  const [declared, held] = [known(desired), live === null ? [] : claims(live.fields)];
  const added = without(declared, held);
  const listed = added.length === 0 ? [] : await listInStack(definition, reads, target);
  const others = live === null ? await withAbandonedHolder(listed, target, own, reads) : listed;
  const wanted = added.map((what) => {
    const rival = others.find(({ id, fields }) => id !== own && claims(fields).includes(what));
    const holder = rival ? { id: rival.id, text: `The ${noun} ${rival.name} (${rival.id}) has ${what}` } : null;
    return { what, holder, isStrangers: rival !== undefined && isStrangers(rival, target) };
  });
  const taken = wanted.find((one) => one.isStrangers);
  return {
    exclusiveUses: { declared, wanted, released: without(held, known({ ...live?.fields, ...desired })) },
    blocker:
      taken &&
      diagnostic('CONFLICT', `${taken.holder?.text}, and only one ${noun} can.`, {
        hint: `Delete that ${noun}, free ${taken.what} there, or change this step.`,
      }),
  };
}
