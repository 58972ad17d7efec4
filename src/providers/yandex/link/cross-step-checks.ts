// Checks a step against the declared values of other steps, so that no apply creates one and then fails on the other.
import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { contains, overlaps } from '../../../core/values/cidr.ts';
import {
  displayObject,
  isMap,
  isUnknown,
  listAt,
  textAt,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { fieldKey, withArticle } from '../define-kind.ts';
import { ipv4Network } from '../inputs/formats.ts';
import type { KindDefinition } from '../kind-types.ts';
import type { ResourceDraft } from './drafts.ts';

/** The ensure step whose id this value is, as in `{{ steps.net.resource.id }}`. */
export type StepFinder = (id: Value | undefined) => ResourceDraft | undefined;

export function stepFinder(ensures: readonly ResourceDraft[]): StepFinder {
  const byAddress = new Map(ensures.map((draft) => [draft.step.address, draft]));
  return (id) => {
    const [ref, ...more] = (id !== undefined && isUnknown(id) && id.parts) || [];
    return typeof ref === 'object' && ref.path === 'resource.id' && more.length === 0
      ? byAddress.get(ref.address)
      : undefined;
  };
}

/** A step that another one names, by its address or by its id. */
interface Use {
  readonly used: ResourceDraft;
  /** The input that names it. */
  readonly key: string;
  /** The kind that the input needs. */
  readonly kind: KindDefinition;
  /** The step's values, or the item of a list that names it. */
  readonly holder: ValueObject;
}

function usesOf(draft: ResourceDraft, values: ValueObject, find: StepFinder): readonly Use[] {
  const { definition } = draft;
  const use = (key: string, kind: KindDefinition, used: ResourceDraft | undefined, holder = values) =>
    used ? [{ used, key, kind, holder }] : [];
  const ofFields = definition.dependencies.flatMap(({ input, field, kind }) => {
    const lists = definition.fields.filter(({ isListOf }) => isListOf === field).map(fieldKey);
    return [
      ...use(input, kind, draft.needs.get(field)),
      ...use(field, kind, find(draft.values[field])),
      ...lists.flatMap((key) => listAt(draft.values, key).flatMap((id) => use(key, kind, find(id)))),
    ];
  });
  if (definition.peers === undefined) return ofFields;
  const { list, input, field, kind = definition } = definition.peers;
  const ofItems = listAt(draft.values, list)
    .filter(isMap)
    .flatMap((item) => use(list, kind, draft.peers.get(textAt(item, input)) ?? find(item[field]), item));
  return [...ofFields, ...ofItems];
}

/** `values` are the step's own, or those with examples for the results that it waits for. */
export function misfitsOf(draft: ResourceDraft, values: ValueObject, find: StepFinder): readonly InputProblem[] {
  const uses = usesOf(draft, values, find);
  const ofEach = uses.flatMap((use) => {
    const detail =
      otherKind(use) ??
      misplacement(draft, { name: use.used.step.address, values: use.used.values }, use.holder) ??
      draft.definition.links.misfitWith?.(use.used, use.holder) ??
      null;
    return detail === null ? [] : problem([use.key], detail);
  });
  return [...ofEach, ...misfitInParent(draft, values, uses), ...severalNetworks(draft, uses, find)];
}

export function otherKind({ used, key, kind }: Omit<Use, 'holder'>): string | null {
  if (used.definition === kind) return null;
  return `"${key}" needs the id of ${withArticle(kind)}, but ${used.step.address} ensures ${withArticle(used.definition)}.`;
}

/** Why a resource can't use `used`: that lies in another zone, or its range lacks the address. */
export function misplacement(
  { definition, values }: Pick<ResourceDraft, 'definition' | 'values'>,
  used: { readonly name: string; readonly values: ValueObject },
  holder: Use['holder'],
): string | null {
  const [own, other] = [textAt(holder, 'zone_id') || textAt(values, 'zone_id'), textAt(used.values, 'zone_id')];
  if (own !== '' && other !== '' && own !== other)
    return `The ${definition.noun} is in ${own}, but ${used.name} is in ${other}.`;
  const [address, range] = [textAt(holder, 'ipv4_address'), textAt(used.values, 'ipv4_cidr')];
  const [inner, outer] = [ipv4Network(`${address}/32`), ipv4Network(range)];
  return inner && outer && !contains(outer, inner) ? `${address} is not in ${range}, the range of ${used.name}.` : null;
}

function misfitInParent({ definition: { child } }: ResourceDraft, values: ValueObject, uses: readonly Use[]) {
  const [parent] = uses;
  const detail = parent && child?.misfit?.(parent.used.values, values);
  return detail ? [problem(['name'], detail)] : [];
}

/** The network as a step's address or as a literal id. Only two of the same sort can be compared. */
function networkOf({ needs, values }: ResourceDraft, find: StepFinder) {
  const network = needs.get('network_id') ?? find(values['network_id']);
  return { name: network?.step.address ?? textAt(values, 'network_id'), isStep: network !== undefined };
}

function severalNetworks(draft: ResourceDraft, uses: readonly Use[], find: StepFinder): readonly InputProblem[] {
  if (!draft.definition.links.isInOneNetwork) return [];
  const placed = [{ used: draft, key: '' }, ...uses]
    .map(({ used, key }) => ({ key, address: used.step.address, ...networkOf(used, find) }))
    .filter(({ name }) => name !== '');
  return placed.flatMap((one) => {
    const first = placed.find(({ isStep }) => isStep === one.isStep) ?? one;
    const detail = `${first.address} is in the network ${first.name}, but ${one.address} is in ${one.name}.`;
    return first.name === one.name ? [] : problem([one.key], detail);
  });
}

export function checkNeighbours(
  ensures: readonly ResourceDraft[],
  desiredOf: (draft: ResourceDraft) => ValueObject,
  find: StepFinder,
): readonly Diagnostic[] {
  const misfits = ensures.flatMap((draft) =>
    misfitsOf(draft, draft.values, find).map((one) => stepDiagnostic(draft.step, one)),
  );
  const creates = ensures.filter(({ step }) => !step.dryRun && step.reconcile !== 'report');
  return [...misfits, ...overlappingRanges(ensures, find), ...rivals(creates, desiredOf)];
}

export const CLUSTER_RANGE_KEYS = ['cluster_ipv4_range', 'service_ipv4_range'];
const RANGE_KEYS = ['ipv4_cidr', ...CLUSTER_RANGE_KEYS];

/** Sorted by first address, a range can only overlap the last accepted range of its network. */
function overlappingRanges(ensures: readonly ResourceDraft[], find: StepFinder): readonly Diagnostic[] {
  const ranges = ensures.flatMap((draft) =>
    RANGE_KEYS.flatMap((key) => {
      const text = textAt(draft.values, key);
      const [cidr, network] = [ipv4Network(text), networkOf(draft, find).name];
      return cidr === null || network === ''
        ? []
        : [{ step: draft.step, id: draft.owner.logicalId, key, text, cidr, network }];
    }),
  );
  ranges.sort((a, b) => Number(a.cidr.first - b.cidr.first) || a.cidr.prefix - b.cidr.prefix);
  const last = new Map<string, (typeof ranges)[number]>();
  return ranges.flatMap((range) => {
    const other = last.get(range.network);
    // The cloud reserves a cluster's ranges by subnets, which an import declares too.
    const isReservation =
      other?.text === range.text && [other.key, range.key].filter((key) => key === 'ipv4_cidr').length === 1;
    // Two steps may name one subnet on purpose.
    const isSame = other?.text === range.text && other.id === range.id && range.step.logicalId !== null;
    if (other === undefined || isReservation || isSame || !overlaps(other.cidr, range.cidr)) {
      last.set(range.network, range);
      return [];
    }
    const detail = `${range.text} overlaps ${other.text} of ${other.step.address}; both are in the network ${range.network}.`;
    return stepDiagnostic(range.step, problem([range.key], detail));
  });
}

/** Two steps that want what only one resource can have, such as a disk or a queue. */
function rivals(creates: readonly ResourceDraft[], desiredOf: (draft: ResourceDraft) => ValueObject) {
  const claims = creates.flatMap((draft) =>
    (draft.definition.links.claims?.(displayObject(desiredOf(draft))) ?? []).map((what) => ({ draft, what })),
  );
  return [...Map.groupBy(claims, ({ what }) => what).values()].flatMap(([first, ...others]) =>
    others
      .filter(({ draft }) => draft.owner.logicalId !== first?.draft.owner.logicalId)
      .map(({ draft, what }) => {
        const detail = `${first?.draft.step.address} and ${draft.step.address} both use ${what}, and only one ${draft.definition.noun} can.`;
        return stepDiagnostic(draft.step, problem([], detail, 'INPUT_CONFLICT', 'Change one of them.'));
      }),
  );
}
