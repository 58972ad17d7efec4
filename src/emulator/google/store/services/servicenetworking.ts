import { type Json, type JsonObject, nonEmpty, objectAt, objectsAt, stringAt, stringsAt } from '../../../json.ts';
import { isLagging, LAG } from '../../realistic/delays.ts';
import { checkAgent, checkFirstConnection } from '../../realistic/service-agents.ts';
import { invalidArgument, OperationFailure, precondition } from '../../wire/errors.ts';
import { answerWrite } from '../operations.ts';
import { type Host, idOf, type StoreRequest, stored, storedBelow, storeKey, withNumber } from '../request.ts';
import { read } from '../resources.ts';

const STILL_USED = {
  code: 9,
  message:
    'Failed to delete connection; Producer services (e.g. CloudSQL, Cloud Memstore, etc.) are still using this connection.',
};

/** A request about the connection between one network and one service. */
class Connection {
  readonly #request: StoreRequest;
  /** The same request, aimed at the network. */
  readonly #network: StoreRequest;
  readonly #service: string;
  readonly #peering: string;
  readonly #name: string;

  constructor(request: StoreRequest) {
    const { query, body, world } = request;
    const given = query['network'] ?? stringAt(body, 'network') ?? stringAt(body, 'consumerNetwork') ?? '';
    const [, number = '', path] = /^projects\/(\d+)(\/global\/networks\/[^/]+)$/.exec(given) ?? [];
    const project = world.findProject(number);
    if (project === undefined) throw invalidArgument(`The network '${given}' does not begin with a project's number.`);
    this.#request = request;
    this.#network = { ...request, service: 'compute', name: `projects/${project.projectId}${path}` };
    this.#service = request.name.split('/')[1] ?? '';
    this.#peering = this.#service.replaceAll('.', '-');
    this.#name = `${this.#network.name}/connections/${this.#peering}`;
  }

  /** The connection ends with its peering. */
  get #live(): JsonObject | undefined {
    const isPeered = objectsAt(read(this.#network), 'peerings').some(({ name }) => name === this.#peering);
    return isPeered ? stored(this.#request, this.#name) : undefined;
  }

  answer(): Json {
    const { method, id } = this.#request;
    if (method === 'GET' && this.#service === '-') return { connections: nonEmpty(this.#ofAllServices()) };
    const live = this.#live;
    if (method === 'GET') return live === undefined ? {} : { connections: [live] };
    if (id !== undefined && live === undefined) throw precondition([], 'The network has no such connection.');
    return method === 'POST' && id !== undefined ? this.#delete() : this.#write();
  }

  #ofAllServices(): readonly JsonObject[] {
    return objectsAt(read(this.#network), 'peerings')
      .map(({ name }) => stored(this.#request, `${this.#network.name}/connections/${name}`))
      .filter((connection) => connection !== undefined);
  }

  #write(): Json {
    const { body, query, world } = this.#request;
    const ranges = stringsAt(body, 'reservedPeeringRanges');
    const addressOf = (range: string) =>
      stored(this.#network, this.#network.name.replace(/networks\/[^/]+$/, `addresses/${range}`));
    const unknown = ranges.find((range) => addressOf(range)?.['purpose'] !== 'VPC_PEERING');
    if (unknown !== undefined) throw precondition([], `Allocated IP range '${unknown}' not found in network.`);
    const removed = stringsAt(this.#live ?? {}, 'reservedPeeringRanges').filter((range) => !ranges.includes(range));
    if (removed.length > 0 && query['force'] !== 'true')
      throw precondition([], `Removing the ranges ${removed.join(', ')} takes an update with the force flag.`);
    return answerWrite(this.#request, 'c', () => {
      checkAgent(body, this.#request, idOf(this.#network, 'projects'));
      checkFirstConnection(this.#request, idOf(this.#network, 'projects'));
      const network = withNumber(world, this.#network.name);
      const connection = {
        network,
        reservedPeeringRanges: ranges,
        peering: this.#peering,
        service: `services/${this.#service}`,
      };
      world.put('resources', storeKey(this.#request, this.#name), connection);
      this.#setPeering([{ name: this.#peering, state: 'ACTIVE', exchangeSubnetRoutes: true }]);
      return connection;
    });
  }

  #delete(): Json {
    if (this.#isInUse()) throw precondition([], 'Producer services are still using this connection.');
    return answerWrite(this.#request, 'd', () => {
      if (isLagging(this.#request.world, LAG.held(this.#network.name))) throw new OperationFailure(STILL_USED);
      this.#request.world.remove('resources', storeKey(this.#request, this.#name));
      this.#setPeering([]);
      return {};
    });
  }

  #isInUse(): boolean {
    const instancesOf = (service: string) =>
      storedBelow({ ...this.#request, service }, 'projects/').map(([, one]) => one);
    const networks = [
      ...instancesOf('sqladmin').map(
        (one) => objectAt(objectAt(one, 'settings') ?? {}, 'ipConfiguration')?.['privateNetwork'],
      ),
      ...instancesOf('redis')
        .filter(({ connectMode }) => connectMode === 'PRIVATE_SERVICE_ACCESS')
        .map(({ authorizedNetwork }) => authorizedNetwork),
    ];
    return networks.some((network) => String(network).endsWith(this.#network.name));
  }

  #setPeering(own: readonly JsonObject[]): void {
    const network = read(this.#network);
    const others = objectsAt(network, 'peerings').filter(({ name }) => name !== this.#peering);
    this.#request.world.put('resources', storeKey(this.#network), {
      ...network,
      peerings: nonEmpty([...others, ...own]),
    });
  }
}

export const SERVICE_NETWORKING: Host = {
  operations: 'cud',
  collections: { connections: { intercept: (request) => new Connection(request).answer() } },
};
