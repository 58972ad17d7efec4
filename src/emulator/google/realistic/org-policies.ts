import { type JsonObject, objectAt, objectsAt, stringsAt } from '../../json.ts';
import type { StoreRequest } from '../store/request.ts';
import { ApiError, errorInfo } from '../wire/errors.ts';
import type { Answer, HttpRequest } from '../wire/http.ts';
import type { World } from '../world/world.ts';
import { isLagging, LAG, startLag } from './delays.ts';

/** The organisation policies that are in force on a project, folder or organisation. */
export class PoliciesInForce {
  readonly #world: World;
  readonly #lineage: readonly string[];

  constructor(world: World, container: string) {
    this.#world = world;
    // The store names a project by its id.
    this.#lineage = world.lineage(container).map((name) => {
      const project = world.projectNamed(name);
      return project === undefined ? name : `projects/${project.projectId}`;
    });
  }

  /** The nearest policy counts, with those that it inherits. Rules with a condition are ignored. */
  #rules(constraint: string): readonly JsonObject[] {
    const rules: JsonObject[] = [];
    for (const name of this.#lineage) {
      const spec = objectAt(this.#world.state.resources[`//orgpolicy/${name}/policies/${constraint}`] ?? {}, 'spec');
      if (spec === undefined) continue;
      rules.push(...objectsAt(spec, 'rules').filter(({ condition }) => condition === undefined));
      if (spec['inheritFromParent'] !== true) break;
    }
    return rules;
  }

  enforces(constraint: string): boolean {
    return this.#rules(constraint)[0]?.['enforce'] === true;
  }

  /** `matches` says whether a listed value covers the resource. A denial wins. */
  allows(constraint: string, matches: (listed: string) => boolean): boolean {
    const rules = this.#rules(constraint);
    const listed = (field: string) =>
      rules.flatMap((rule) => stringsAt(objectAt(rule, 'values') ?? {}, field)).map((one) => one.replace(/^is:/, ''));
    if (rules.some(({ denyAll }) => denyAll === true) || listed('deniedValues').some(matches)) return false;
    const allowed = listed('allowedValues');
    return rules.some(({ allowAll }) => allowAll === true) || allowed.length === 0 || allowed.some(matches);
  }

  /** The enforced custom constraints, by id. */
  custom(): readonly (readonly [string, JsonObject])[] {
    const prefix = `//orgpolicy/${this.#lineage.at(-1)}/customConstraints/`;
    return this.#world
      .resourcesStartingWith(prefix)
      .map(([key, constraint]) => [key.slice(prefix.length), constraint] as const)
      .filter(([id]) => this.enforces(id));
  }
}

const POLICY_PATH = /(?:^|\/)((?:organizations|folders|projects)\/[^/]+)\/policies(?:\/|$)/;
const WRITE_SECONDS = 1;
const VERBS: Readonly<Record<string, string>> = { POST: 'Creating', DELETE: 'Deleting' };

/** A parent's policies take one write at a time. */
export function takeTurnAtPolicies({ world, service, method, name }: StoreRequest): void {
  const parent = service === 'orgpolicy' && method !== 'GET' ? POLICY_PATH.exec(name)?.[1] : undefined;
  if (parent === undefined) return;
  if (isLagging(world, LAG.orgPolicies(parent))) {
    const text = `${VERBS[method] ?? 'Updating'} policy failed. Please retry the request.`;
    throw new ApiError('ABORTED', text, [errorInfo('CONCURRENT_POLICY_CHANGES', 'orgpolicy.googleapis.com', {})]);
  }
  startLag(world, LAG.orgPolicies(parent), WRITE_SECONDS);
}

/** The response to a policy's write comes when the parent is free again. A timer may fire early, hence the margin. */
export function answerDelayMs(world: World, { method, path }: HttpRequest, { status }: Answer): number {
  const tookTurn = world.knobs.realistic && method !== 'GET' && status !== 409 && POLICY_PATH.test(path);
  return tookTurn ? WRITE_SECONDS * 1000 + 10 : 0;
}
