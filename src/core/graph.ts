/** A dependency graph: each node with the nodes that it depends on. Every dependency must also be a key of the map. */
export type Edges = ReadonlyMap<string, readonly string[]>;

export type Ordering =
  | { readonly kind: 'ordered'; readonly order: readonly string[] }
  /**
   * The graph has cycles: up to `MAX_CYCLES` that share no node. Each repeats its first node at the end: `[a, b, a]`.
   */
  | { readonly kind: 'cycles'; readonly cycles: readonly (readonly string[])[] };

const MAX_CYCLES = 20;

/** No step's address starts with this character. */
const JUNCTION = '\0';

export function isJunction(node: string): boolean {
  return node.startsWith(JUNCTION);
}

/**
 * A junction is a node that stands for a list of nodes. If 5,000 nodes depend on the same 5,000 others, it turns 25
 * million edges into 10,000. The returned function adds a list's junction to `edges`, once for each array, and gives
 * the edges that lead to it: one, or none if the graph has no node of the list. A single node stands for itself.
 */
export function junctionsIn(edges: Map<string, string[]>): (to: string | readonly string[]) => readonly string[] {
  const known = new Map<readonly string[], readonly string[]>();
  const add = (nodes: readonly string[]) => {
    const [junction, members] = [`${JUNCTION}${edges.size}`, nodes.filter((node) => edges.has(node))];
    if (members.length > 0) edges.set(junction, members);
    const leading = members.length > 0 ? [junction] : [];
    known.set(nodes, leading);
    return leading;
  };
  return (to) => (typeof to === 'string' ? [to].filter((node) => edges.has(node)) : (known.get(to) ?? add(to)));
}

/**
 * Orders the nodes so that each comes after its dependencies. Ties are sorted by UTF-16 code units, not by locale, so
 * the order is the same on every machine. Junctions are left out, and the order is the same as without them.
 */
export function topologicalOrder(edges: Edges): Ordering {
  const order = orderedPart(edges);
  if (order.length === edges.size) return { kind: 'ordered', order: order.filter((node) => !isJunction(node)) };
  const cycles: (readonly string[])[] = [];
  let left = without(edges, order);
  while (left.size > 0 && cycles.length < MAX_CYCLES) {
    const cycle = findCycle(left);
    const steps = cycle.slice(0, -1).filter((node) => !isJunction(node));
    cycles.push([...steps, ...steps.slice(0, 1)]);
    left = without(left, cycle);
    left = without(left, orderedPart(left));
  }
  return { kind: 'cycles', cycles };
}

function without(edges: Edges, nodes: readonly string[]): Edges {
  const gone = new Set(nodes);
  const left = [...edges].filter(([node]) => !gone.has(node));
  return new Map(left.map(([node, needs]) => [node, needs.filter((need) => !gone.has(need))]));
}

/** The nodes that are not in a cycle and don't depend on a cycle, in topological order. */
function orderedPart(edges: Edges): readonly string[] {
  const missing = new Map<string, number>();
  const dependants = new Map<string, string[]>();
  for (const [node, needs] of edges) {
    missing.set(node, needs.length);
    for (const need of needs) append(dependants, need, node);
  }
  return layersInOrder(missing, dependants);
}

/**
 * The nodes in topological order, by Kahn's algorithm: first all nodes without dependencies, sorted by name, then all
 * nodes that those have freed, and so on. `missing` counts each node's unmet dependencies, and is used up. A node in a
 * cycle, or that depends on a cycle, is left out.
 */
function layersInOrder(
  missing: Map<string, number>,
  dependants: ReadonlyMap<string, readonly string[]>,
): readonly string[] {
  const order: string[] = [];
  let layer = [...missing].filter(([, count]) => count === 0).map(([node]) => node);
  while (layer.length > 0) {
    layer.sort(compareText);
    const next: string[] = [];
    for (const node of layer) {
      order.push(node);
      for (const dependant of dependants.get(node) ?? []) {
        const left = (missing.get(dependant) ?? 0) - 1;
        missing.set(dependant, left);
        if (left === 0) (isJunction(dependant) ? layer : next).push(dependant);
      }
    }
    layer = next;
  }
  return order;
}

export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/**
 * Finds one cycle by following dependencies. Every node must have a dependency, so that the walk must revisit a node.
 */
function findCycle(edges: Edges): readonly string[] {
  const path: string[] = [];
  const seen = new Map<string, number>();
  let [node] = [...edges.keys()].sort(compareText);
  while (node !== undefined && !seen.has(node)) {
    seen.set(node, path.length);
    path.push(node);
    node = edges.get(node)?.[0];
  }
  return node === undefined ? path : [...path.slice(seen.get(node)), node];
}

/** The given nodes with everything they depend on, directly or not. */
export function closureOf<Node>(
  nodes: Iterable<Node>,
  edges: { get(node: Node): readonly Node[] | undefined },
): ReadonlySet<Node> {
  const reached = new Set(nodes);
  const open = [...reached];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    for (const need of edges.get(node) ?? []) {
      if (reached.has(need)) continue;
      reached.add(need);
      open.push(need);
    }
  }
  return reached;
}

/** Makes `node` depend on `need`, unless that would close a cycle. Returns whether it did. */
export function addUnlessCycle(edges: Map<string, string[]>, node: string, need: string): boolean {
  if (closureOf([need], edges).has(node)) return false;
  append(edges, node, need);
  return true;
}

/** The graph with every edge reversed: each node with the nodes that depend on it. */
export function reversed(edges: Edges): Map<string, string[]> {
  const turned = new Map<string, string[]>([...edges.keys()].map((node) => [node, []]));
  for (const [node, needs] of edges) for (const need of needs) turned.get(need)?.push(node);
  return turned;
}

export function append<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  map.getOrInsert(key, []).push(value);
}
