// A provider can link a step only if it knows the inputs that identify the resource. If a read step supplies such an
// input, the step gets a stand-in: a placeholder declaration, until decide/resolve-identities.ts has written the read's result
// into the step.
import type { Diagnostic } from '../../core/diagnostics.ts';
import type { ActionSpec, Declaration } from '../../core/steps/action-spec.ts';
import type { Catalogues, ProviderCatalogue } from '../../core/steps/catalogue.ts';
import { isUnreadAddress } from '../../core/steps/needed-outputs.ts';
import type { Step } from '../../core/steps/step.ts';
import {
  displayObject,
  jsonEquals,
  type Reference,
  referencesIn,
  undecidedIn,
  unknownsIn,
  type ValueObject,
} from '../../core/values/value.ts';
import { positionOf } from './references.ts';

/**
 * Matches the inputs that name a local file. No read step may supply them, or the cloud could choose which local file
 * is uploaded.
 */
const LOCAL_FILE = /[._]file$|\.source_path$|^input\.archive(?:$|[.[])/;

export function isRefusedResult({ code }: Diagnostic): boolean {
  return code === 'STATIC_REQUIRED';
}

/**
 * Finds the steps that must wait for read steps before they can be planned, such as a step whose `parent` is a folder
 * that a read step looks up. Such a step has `STATIC_REQUIRED` errors among `diagnostics`, and each refused input
 * refers to read steps only and names no local file. Returns the addresses of those read steps, by the address of the
 * waiting step.
 */
export function awaitedReads(
  catalogues: Catalogues,
  steps: readonly Step[],
  diagnostics: readonly Diagnostic[],
): ReadonlyMap<string, readonly string[]> {
  const refusals = Map.groupBy(diagnostics.filter(isRefusedResult), ({ address }) => address);
  if (refusals.size === 0) return new Map();
  const reads = addressesOfReads(steps, catalogues);
  const readsAt = (step: Step, { source }: Diagnostic) => {
    const all = unknownsIn({ input: step.input, ...step.modifiers });
    const refused = all.filter(({ path }) => jsonEquals(positionOf(step, path), source));
    // If no input is at the error's position, consider all unknown inputs: the provider may report an input under
    // another name than the playbook's.
    return (refused.length > 0 ? refused : all)
      .filter(
        ({ path, unknown }) =>
          !LOCAL_FILE.test(path) && unknown.refs.every(({ address }) => reads.has(address) || isUnreadAddress(address)),
      )
      .flatMap(({ unknown }) => unknown.refs.map(({ address }) => address));
  };
  const awaited = new Map<string, readonly string[]>();
  for (const step of steps) {
    const each = refusals.get(step.address)?.map((refusal) => readsAt(step, refusal));
    if (each?.every((addresses) => addresses.length > 0)) awaited.set(step.address, [...new Set(each.flat())]);
  }
  return awaited;
}

/**
 * Builds a placeholder declaration for a step whose resource can't be identified until a read step has a result. Its
 * `desired` is the step's raw input. It is returned with a copy of the `real` catalogue that neither checks that input
 * nor makes requests from it. `linked` is the partial declaration, if the provider could make one.
 */
export function standIn(step: Step, action: ActionSpec, real: ProviderCatalogue, linked: Declaration | undefined) {
  const { address, input } = step;
  const fields = real.declarationOf(action.resourceType, '', {})?.fields ?? {};
  const blank = { address, action, urn: null, options: {}, fields, dependsOn: [], needs: [], batchKey: null };
  const declaration: Declaration = { ...blank, ...linked, desired: input };
  const catalogue: ProviderCatalogue = {
    ...real,
    urnOf: ({ urn }) => urn,
    lateValues: {
      ...real.lateValues,
      validate: () => [],
      complete: (_, desired) => desired,
      defer: (_, desired) => desired,
    },
    guard: { ...real.guard, check: () => [], placesOf: () => [] },
    requests: () => [],
    readRequests: () => [],
  };
  return { declaration, catalogue };
}

/**
 * The fields of `desired` that identify the resource and may not wait, with the unknown results that they are made of.
 */
export function lateIdentities(
  { catalogue, declaration }: { readonly catalogue: ProviderCatalogue; readonly declaration: Declaration },
  desired: ValueObject,
  isLate: (ref: Reference) => boolean,
): readonly { readonly field: string; readonly late: readonly Reference[] }[] {
  return Object.entries(desired).flatMap(([field, value]) => {
    const late = referencesIn(value).filter(isLate);
    if (
      late.length === 0 ||
      (catalogue.lateValues.mayWait(declaration, field, value) ?? undecidedIn(value).length === 0)
    )
      return [];
    return catalogue.urnOf(declaration, { ...displayObject(desired), [field]: value }) === null ? { field, late } : [];
  });
}

export function addressesOfReads(steps: readonly Step[], catalogues: Catalogues): ReadonlySet<string> {
  const isRead = ({ provider, action }: Step) => catalogues.get(provider)?.findAction(action, null)?.kind === 'read';
  return new Set(steps.filter(isRead).map(({ address }) => address));
}
