import { hintText } from '../../src/core/command-hints.ts';
import { type Diagnostic, detailText } from '../../src/core/diagnostics.ts';
import type { ActionSpec } from '../../src/core/steps/action-spec.ts';
import type { ActionCatalogue } from '../../src/core/steps/catalogue.ts';
import type { GuardSpec, Step } from '../../src/core/steps/step.ts';
import type { ValueObject } from '../../src/core/values/value.ts';
import type { LoadResult } from '../../src/playbook/load.ts';
import { SERVICE_LISTS } from '../../src/providers/google/services/serviceusage/service.ts';
import { type LoadRequest, loadPlaybook, loadRequest } from '../support/load-request.ts';

function action(name: string, kind: ActionSpec['kind'], inputKeys: readonly string[]): ActionSpec {
  const [provider = '', service = ''] = name.split('.');
  return {
    name,
    provider,
    kind,
    service,
    resourceType: 'thing',
    converge: 'single',
    inputKeys,
    listKeys: SERVICE_LISTS.keys,
  };
}

const GOOGLE = [
  action('google.cloudresourcemanager.folders.list', 'read', ['parent']),
  action('google.cloudresourcemanager.folders.ensure', 'ensure', ['parent', 'display_name', 'organization']),
  action('google.cloudresourcemanager.projects.ensure', 'ensure', [
    'project_id',
    'display_name',
    'parent',
    'labels',
    'count',
    'flag',
    'note',
  ]),
  action('google.cloudbilling.projects.link', 'ensure', ['project_id', 'billing_account']),
  action('google.serviceusage.services.enable', 'ensure', ['project_id', 'services', 'service_name']),
  action('google.serviceusage.services.list_enabled', 'read', ['project_id']),
  action('google.cloudresourcemanager.organizations.iam.ensure_binding', 'ensure', ['organization', 'role', 'member']),
];
const YANDEX = [
  action('yandex.vpc.network.ensure', 'ensure', ['name', 'description']),
  action('yandex.vpc.subnet.ensure', 'ensure', ['name', 'zone_id', 'ipv4_cidr', 'network_dependency']),
];

/** A catalogue that knows names and the list of services, as the loader needs them. */
function catalogue(provider: string, actions: readonly ActionSpec[]): ActionCatalogue {
  return {
    provider,
    findAction: (name, service) => {
      const full = service === null ? name : `${provider}.${service.split('.')[0]}.${name}`;
      return actions.find((known) => known.name === name || known.name === full) ?? null;
    },
    actionNames: () => actions.map((known) => known.name),
    shortForm: null,
    expandInput: (_spec, input) => SERVICE_LISTS.split(input),
  };
}

export const CATALOGUES: ReadonlyMap<string, ActionCatalogue> = new Map([
  ['google', catalogue('google', GOOGLE)],
  ['yandex', catalogue('yandex', YANDEX)],
]);

export function request(text: string, changes: Partial<LoadRequest> = {}): LoadRequest {
  return loadRequest('playbook.yaml', text, CATALOGUES, changes);
}

export function load(text: string, changes: Partial<LoadRequest> = {}): Promise<LoadResult> {
  return loadPlaybook(request(text, changes));
}

/** A playbook from unindented workflow text and a flow-style workload. */
export function playbook(workflow: string, workload = '{}', more = ''): string {
  return `apiVersion: infra/v1\nmetadata: { name: test }\nworkload: ${workload}\n${more}workflow:\n${workflow}`;
}

/** One provider step that ensures a project with the given input in flow style. */
export function projectStep(input: string, name = 'project', more = ''): string {
  return `  - step: ${name}\n    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.projects.ensure, input: ${input}${more} }\n`;
}

/** The steps of a playbook that must load. */
export async function steps(text: string, changes: Partial<LoadRequest> = {}): Promise<readonly Step[]> {
  const result = await load(text, changes);
  if (result.playbook === null) throw new Error(result.diagnostics.map(brief).join('\n'));
  return result.playbook.steps;
}

/** The first step's input; the playbook must load. */
export async function inputOf(text: string, changes: Partial<LoadRequest> = {}): Promise<ValueObject> {
  const [first] = (await steps(text, changes)).filter((step) => step.skip === null);
  if (first === undefined) throw new Error('no step');
  return first.input;
}

export function brief(item: Diagnostic): string {
  const at = item.source === null ? '' : `${item.source.line}:${item.source.column} `;
  return `${at}${item.code}: ${detailText(item)}${item.hint === null ? '' : ` (${hintText(item.hint)})`}`;
}

/** The errors of a playbook that must not load, as `line:column CODE`. */
export async function errors(text: string, changes: Partial<LoadRequest> = {}): Promise<readonly string[]> {
  const result = await load(text, changes);
  if (result.playbook !== null) throw new Error('the playbook loads');
  return result.diagnostics.filter((item) => item.severity === 'error').map(brief);
}

/** The only error's code and text. */
export async function error(text: string, changes: Partial<LoadRequest> = {}): Promise<string> {
  const all = await errors(text, changes);
  if (all.length !== 1 || all[0] === undefined) throw new Error(`not one error but:\n${all.join('\n')}`);
  return all[0];
}

export async function firstStep(text: string): Promise<Step> {
  const [first] = await steps(text);
  if (first === undefined) throw new Error('no step');
  return first;
}

export function withDefaults(defaults: string, step = projectStep('{ project_id: p }')): string {
  return playbook(step, '{ x: 1 }', `defaults: ${defaults}\n`);
}

export const ENSURE = 'action: google.cloudresourcemanager.projects.ensure';

export const NO_GUARD: GuardSpec = {
  requireOrg: null,
  requireOrgDisplayName: null,
  requireBillingAccount: null,
  requireCloudId: null,
  requireFolder: null,
};
