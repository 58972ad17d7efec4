import type { Json } from '../../json.ts';
import type { Principal, RpcStatus } from '../options.ts';
import type { World } from '../world/world.ts';
import { invalidArgument } from './errors.ts';
import type { Decoded, MessageShape, Query } from './request-decoder.ts';

/** One version of a gRPC service. */
export interface Api {
  readonly service: 'cloudresourcemanager' | 'cloudbilling' | 'serviceusage';
  readonly version: 'v1' | 'v2' | 'v3';
  /** The full gRPC name, which the details of a 401 show. */
  readonly rpcService: string;
}

/** One decoded request, as a handler gets it. */
export interface Call<Body = unknown> {
  readonly world: World;
  readonly principal: Principal;
  readonly api: Api;
  /** The URL named the service by a prefix, such as `/crm`. */
  readonly hasPrefix: boolean;
  /** The first resource in the path: `projects/a` in `/v1/projects/a/services/b`. */
  readonly name: string;
  /** `a` in that path. Empty if the path has no id. */
  readonly id: string;
  /** `b` in that path. */
  readonly childId: string;
  readonly query: Query;
  readonly body: Body;
  /** An injected fault: the operation of this write ends with this error. */
  readonly lroError: RpcStatus | undefined;
}

interface Accepts<Body> {
  readonly query?: readonly (keyof Query)[];
  readonly body?: Body;
  /** The request field that the HTTP body maps to. Messages about unknown fields name it. */
  readonly bodyField?: string;
}

export interface Route {
  readonly rpc: string;
  /** `POST folders/{id}:move`. A variable spans one segment. */
  readonly template: `${'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'} ${string}`;
  readonly handle: (call: Call) => Json;
  readonly accepts: Accepts<MessageShape>;
}

export interface ApiRoutes {
  readonly api: Api;
  readonly routes: readonly Route[];
}

/** Ties the type of a handler's body to the shape that decodes it. */
export function route<const Body extends MessageShape = Record<never, never>>(
  rpc: string,
  template: Route['template'],
  handle: (call: Call<NoInfer<Decoded<Body>>>) => Json,
  accepts: Accepts<Body> = {},
): Route {
  return { rpc, template, handle: handle as Route['handle'], accepts };
}

type RouteMatch = Pick<Call, 'api' | 'name' | 'id' | 'childId'> & { readonly route: Route };
type Router = (method: string, path: string, service: Api['service'] | undefined) => RouteMatch | undefined;

export function createRouter(apis: readonly ApiRoutes[]): Router {
  const compiled = apis.flatMap(({ api, routes }) =>
    routes.map((route) => {
      const [method, path = ''] = route.template.split(' ');
      const pattern = new RegExp(`^/${api.version}/${path.replace(/\{\w+\}/g, '([^/]+?)')}$`);
      return { api, route, method, pattern, verb: verbOf(path), collection: path.split('/')[0] };
    }),
  );
  const verbs = new Set(compiled.map(({ verb }) => verb));

  return (askedMethod, path, service) => {
    // Old project ids contain a colon too, so a suffix is a verb only if some route has it.
    const suffix = verbOf(path);
    const askedVerb = verbs.has(suffix) ? suffix : undefined;
    for (const { api, route, method, pattern, verb, collection } of compiled) {
      if (method !== askedMethod || verb !== askedVerb || (service !== undefined && service !== api.service)) continue;
      const match = pattern.exec(path);
      if (match === null) continue;
      const [id = '', childId = ''] = match.slice(1).map(decodeSegment);
      return { api, route, name: `${collection}/${id}`, id, childId };
    }
    return undefined;
  };
}

/** The custom verb that ends a path such as `/v3/folders/1:move`. */
function verbOf(path: string): string | undefined {
  return /:([a-zA-Z]+)$/.exec(path)?.[1];
}

export function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    throw invalidArgument();
  }
}
