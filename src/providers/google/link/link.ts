import type { Declaration, FormatStrictness, LinkResult } from '../../../core/resource.ts';
import type { Step } from '../../../core/step.ts';
import { isMap, textAt, type ValueObject } from '../../../core/value.ts';
import { draftAll } from '../../kit/linking.ts';
import { displayPath } from '../hierarchy/folder-path.ts';
import { type Draft, draftOf, linkDiagnostic } from './drafts.ts';
import { orderOf } from './order.ts';
import { declaredTree, Places, placeKey } from './places.ts';

/** Reads the inputs of all steps and ties them together: places, URNs, order. */
export function link(
  steps: readonly Step[],
  strictness: (step: Step) => FormatStrictness,
  isDry?: (step: Step) => boolean,
): LinkResult {
  const { drafts: parsed, diagnostics } = draftAll('google', steps, (step) => draftOf(step, strictness(step)));
  const byAddress = new Map(parsed.map((draft) => [draft.address, draft]));
  const drafts = parsed.map((draft) => {
    const desired = draft.resource?.linkSteps?.(draft.desired, (address) => byAddress.get(address));
    return desired === undefined ? draft : { ...draft, desired };
  });
  const places = new Places(drafts);
  for (const draft of drafts) {
    const problem = places.of(draft)?.problem ?? null;
    if (problem !== null)
      diagnostics.push(linkDiagnostic(problem, draft.step, isDry?.(draft.step) ? 'warning' : 'error'));
  }
  return { declarations: declare(drafts, places), diagnostics };
}

function declare(drafts: readonly Draft[], places: Places): ReadonlyMap<string, Declaration> {
  const order = orderOf(drafts, places);
  const urns = new Urns(places);
  const declarations = new Map<string, Declaration>();
  for (const draft of drafts) {
    const { address, resource, spec, step } = draft;
    const desired = desiredOf(draft, places);
    const dependsOn = order.dependsOn(address);
    declarations.set(address, {
      address,
      action: spec,
      urn: urns.of(draft),
      desired,
      options: optionsOf(draft, places),
      fields: draft.fields,
      dependsOn: step.dependsOn.length === 0 ? dependsOn : dependsOn.filter((other) => !step.dependsOn.includes(other)),
      needs: order.needs(address),
      batchKey: spec.kind === 'read' ? null : (resource?.batchKey?.(desired) ?? null),
    });
  }
  return declarations;
}

function desiredOf(draft: Draft, places: Places): ValueObject {
  const key = placeKey(draft);
  const place = places.of(draft);
  return key === null || place === null ? draft.desired : { ...draft.desired, [key]: place.value };
}

/** Adds the organisation in which a path of display names is looked up. */
function optionsOf(draft: Draft, places: Places): ValueObject {
  const key = placeKey(draft);
  const was = draft.options['was'];
  const paths = [key === null ? '' : textAt(desiredOf(draft, places), key), isMap(was) ? textAt(was, 'parent') : ''];
  const tree = paths.some((path) => displayPath(path) !== null) ? declaredTree(draft) : null;
  return tree === null ? draft.options : { ...draft.options, organization: tree };
}

/** A folder inside another declared folder extends that folder's URN, so no id is needed. */
class Urns {
  private readonly places: Places;
  private readonly known = new Map<Draft, string | null>();

  constructor(places: Places) {
    this.places = places;
  }

  of(draft: Draft): string | null {
    const known = this.known.get(draft);
    if (known !== undefined) return known;
    this.known.set(draft, null);
    const urn = this.make(draft);
    this.known.set(draft, urn);
    return urn;
  }

  private make(draft: Draft): string | null {
    if (draft.spec.kind === 'read' || draft.resource === null) return null;
    const place = this.places.of(draft);
    const within = place?.container ?? place?.leaving ?? null;
    const { nesting } = draft.resource;
    if (nesting === undefined || within === null) return draft.resource.urn(desiredOf(draft, this.places));
    const outer = this.of(within);
    return outer === null ? null : nesting.urnInside(outer, draft.desired);
  }
}
