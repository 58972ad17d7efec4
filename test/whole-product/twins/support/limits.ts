// The only ways in which a twin may differ from its original. The manual states each.
import { withoutKeys } from './originals.ts';
import type { Reference, Route } from './routes.ts';
import { isOf } from './sites.ts';

export interface Difference {
  readonly route: Route;
  readonly command: string;
  /** What only the twin says. */
  readonly lines: readonly string[];
}

export interface Limit {
  readonly page: string;
  readonly sentence: string;
  excuses(reference: Reference, difference: Difference): boolean;
}

/** The plan of the create refuses the reference's step, because it can't tell which resource that means. */
function isRefused({ address }: Reference, { command, lines }: Difference): boolean {
  const refused = lines.flatMap((line) => /^(.*) says (STATIC_REQUIRED|TEMPLATE_DECIDES)$/.exec(line)?.[1] ?? []);
  return command === 'the plan of the create' && refused.some((one) => isOf(address, one));
}

/** By the start of an action, the inputs that identify a resource other than by a generic name. */
const IDENTIFYING: Readonly<Record<string, readonly string[]>> = {
  'yandex.': ['name'],
  'google.iam.bindings.': ['resource'],
  'google.cloudresourcemanager.projects.iam.': ['project_id'],
  'google.cloudbilling.projects.': ['project_id'],
  'google.serviceusage.services.': ['project_id'],
  'google.secretmanager.secrets.versions.': ['secret'],
  'google.monitoring.alertPolicies.': ['displayName'],
};

function identifies({ action, keys }: Reference): boolean {
  // A module names its resources after this input.
  if (action === undefined) return keys.join('.') === 'with.name';
  const [, inputs = []] = Object.entries(IDENTIFYING).find(([start]) => action.startsWith(start)) ?? [];
  return inputs.includes(keys.slice(1).join('.'));
}

export const LIMITS: Readonly<Record<string, Limit>> = {
  'a late value that identifies a resource': {
    page: 'docs/reference/values.md',
    sentence:
      'The name of a Google folder or a Yandex resource can contain a result only if it comes from a `describe` step',
    excuses: (reference, difference) => identifies(reference) && isRefused(reference, difference),
  },
  'a filter in a generic name': {
    page: 'docs/reference/values.md',
    sentence: 'If the result goes through a filter, apply its step first.',
    excuses: (reference, difference) =>
      reference.keys.length === 2 && reference.text.includes(' | ') && isRefused(reference, difference),
  },
  'a secret in a loop': {
    page: 'docs/reference/errors.md',
    sentence: "a place that plans or other processes can see: a resource's name, a condition, a loop,",
    excuses: ({ paths }, { route, lines }) =>
      route === 'loop' && paths.includes('value') && lines.includes('the run says SECRET_MISPLACED'),
  },
  'a kept resource that keeps its source': {
    page: 'docs/reference/deletion.md',
    sentence: 'A step also uses each resource whose step it read a value from.',
    excuses: ({ sources, isNewUse }, { command, lines }) =>
      isNewUse &&
      command.endsWith('with protection') &&
      sources.some((source) => lines.map(withoutKeys).includes(`${source} is held`)),
  },
};
