import type { DriftEntry } from '../../core/documents/reports.ts';
import { ignoredOf } from '../../plan/ignore-entries.ts';
import type { DriftRequest } from './request.ts';

/** A field or an output that was last written with a result which has changed since. */
export interface StaleResult {
  /** The resource that has the field, or that gives the output its value. Without one, an `outputUrn`. */
  readonly urn: string;
  readonly stack: string;
  readonly path: string;
  readonly why: string;
}

/** `unread` names a field or an output of which the run can't tell. */
export type Staleness = StaleResult | { readonly unread: string };

const OUTPUT = 'infra:stacks:output:';

/** Names an output in a report, if no owned resource can stand for it. */
export function outputUrn(stack: string, name: string): string {
  return `${OUTPUT}${stack}/${name}`;
}

/** The report's entries for the stale outputs that have no resource. */
export function outputEntries(request: DriftRequest, stale: readonly StaleResult[]): readonly DriftEntry[] {
  const ofOutputs = stale.filter(({ urn }) => urn.startsWith(OUTPUT));
  return ofOutputs.map(({ urn, stack, path, why }) => ({
    urn,
    stack,
    drift: 'modified',
    fields: [],
    diff: {},
    desired: null,
    actual: null,
    why,
    hasStaleResult: true,
    ...ignoredOf(request, urn, 'modified', [path]),
    unmanaged_fields: [],
    purge_time: null,
  }));
}
