// The order among the deletes of a plan. A step brings the order that its playbook or its provider states. The log adds
// the rest: contents go before their container, and a user before the resource that it uses.
import { addUnlessCycle, append, type Edges } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { Related } from '../../ownership/protection/deletion-candidates.ts';
import { Containment } from '../../ownership/uses/containment.ts';
import { RUNS_ON } from '../../ownership/uses/use-graph.ts';
import { graphOf } from '../graph/edges.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { withSoftDependencies } from '../prepare/soft-dependencies.ts';

/** A candidate that is deleted, by its own step or with its container. */
interface Going {
  readonly owned: Owned;
  readonly item: PreparedStep;
  readonly isDeclared: boolean;
}

/** Adds to the delete steps the dependencies that the log asks for. Their sequence stays as it is. */
export function orderDeletes(steps: readonly PreparedStep[], deletion: Related): readonly PreparedStep[] {
  const order = new LogOrder(steps, deletion);
  // A destroy's firm order is its playbook's, which the log must not turn into a cycle. Other ways have only the log's.
  const firm = deletion.way === 'destroy' ? steps : order.withFirmDependencies();
  return [order.byDependencies(), order.byNeeds()].reduce(
    (ordered, first) => withSoftDependencies(ordered, ({ step }) => first.get(step.address) ?? []),
    withSoftDependencies(firm, (item) => order.statedSoftly(item)),
  );
}

class LogOrder {
  readonly #steps: ReadonlyMap<string, PreparedStep>;
  readonly #deletion: Related;
  readonly #containment: Containment;
  readonly #going: readonly Going[];
  readonly #byKey: ReadonlyMap<ResourceKey, Going>;
  /** The resources of `#going` that no container takes along. */
  readonly #sent: readonly Going[];

  constructor(steps: readonly PreparedStep[], deletion: Related) {
    const { ownership, candidates, way } = deletion;
    this.#steps = new Map(steps.map((item) => [item.step.address, item]));
    this.#deletion = deletion;
    this.#containment = new Containment(ownership);
    this.#going = candidates.flatMap(({ name, owned, step }) => {
      const item = this.#steps.get(name);
      const verdict = item?.verdict?.kind;
      const goes = verdict === undefined || verdict === 'within' || (verdict === 'gone' && way !== 'destroy');
      return item !== undefined && goes ? [{ owned, item, isDeclared: step !== undefined }] : [];
    });
    this.#byKey = new Map(this.#going.map((one) => [ownership.keyOf(one.owned.urn), one]));
    this.#sent = this.#going.filter(({ item }) => item.verdict?.kind !== 'within');
  }

  /** Makes each delete depend on those of its contents, and on those of its users unless that would form a cycle. */
  withFirmDependencies(): readonly PreparedStep[] {
    const { ownership, leaving = [], graph } = this.#deletion;
    const contents = new Map<string, string[]>();
    const addContents = (key: ResourceKey, address: string) => {
      const ancestors = this.#containment.ancestorsOf(key).filter((one) => !this.#containment.isMutual(key, one));
      for (const outer of this.#sentAmong(ancestors)) append(contents, outer, address);
    };
    for (const { owned, item } of this.#sent) addContents(ownership.keyOf(owned.urn), item.step.address);
    for (const [key, { name }] of leaving) addContents(key, name);
    const steps = new Map(
      [...this.#steps].map(([address, item]) => [address, dependingOn(item, contents.get(address))]),
    );

    const edges = graphOf([...steps.values()]);
    for (const { owned, item } of this.#sent) {
      const user = item.step.address;
      for (const address of this.#sentAmong(graph.usedBy(owned, ['reference']))) {
        const used = steps.get(address);
        if (used === undefined || used.dependsOn.includes(user) || used.declaration.softDependsOn?.includes(user))
          continue;
        if (!addUnlessCycle(edges, address, user)) continue;
        steps.set(address, { ...used, dependsOn: [...used.dependsOn, user].sort() });
      }
    }
    return [...steps.values()];
  }

  /** The soft dependencies of the step's declaration. Those of an undeclared resource count only among sent deletes. */
  statedSoftly({ isPruned, step, declaration: { softDependsOn = [] } }: PreparedStep): readonly string[] {
    if (this.#deletion.way === 'destroy' || !isPruned) return softDependsOn;
    const isSent = (address: string) => this.#steps.get(address)?.verdict?.kind !== 'within';
    return isSent(step.address) ? softDependsOn.filter(isSent) : [];
  }

  /**
   * For each step, those of its direct contents and of the resources whose facts record a dependency on it. A step may
   * name its container by an id, which only the log ties to the container's step.
   */
  byDependencies(): Edges {
    const addresses = new Map(this.#sent.map(({ owned, item }) => [owned.urn, item.step.address]));
    const dependants = this.#containment.dependantsAmong(this.#sent.map(({ owned }) => owned));
    const stepsOf = (urns: readonly string[] = []) => urns.flatMap((urn) => addresses.get(urn) ?? []);
    return new Map([...addresses].map(([urn, address]) => [address, stepsOf(dependants.get(urn))]));
  }

  /**
   * For each step, those of the resources that lie in it, use it or need it, where no playbook declares both. A
   * container stands for the contents that it takes along.
   */
  byNeeds(): Edges {
    const { ownership, graph, way } = this.#deletion;
    const first = new Map<string, string[]>();
    // The other ways have ordered their sent deletes firmly, and wait-for-users.ts adds their needs.
    const users = this.#going.filter(({ item }) => way === 'destroy' || item.verdict?.kind === 'within');
    if (users.length === 0 || this.#going.every(({ isDeclared }) => isDeclared)) return first;
    for (const { owned, item, isDeclared } of users) {
      const keys = [
        ...this.#containment.ancestorsOf(ownership.keyOf(owned.urn)),
        ...graph.usedBy(owned, [...RUNS_ON, 'dependency']),
      ];
      for (const used of keys.flatMap((key) => this.#byKey.get(key) ?? []))
        if (!isDeclared || !used.isDeclared) append(first, senderOf(used.item), senderOf(item));
    }
    return first;
  }

  #sentAmong(keys: readonly ResourceKey[]): readonly string[] {
    const items = keys.flatMap((key) => this.#byKey.get(key)?.item ?? []);
    return items.flatMap(({ verdict, step }) => (verdict?.kind === 'within' ? [] : step.address));
  }
}

function senderOf({ step, verdict }: PreparedStep): string {
  return verdict?.kind === 'within' ? verdict.container : step.address;
}

function dependingOn(item: PreparedStep, addresses: readonly string[] | undefined): PreparedStep {
  if (addresses === undefined) return item;
  const first = new Set([...item.dependsOn, ...addresses]);
  return { ...item, dependsOn: [...first].sort(), after: item.after.filter((address) => !first.has(address)) };
}
