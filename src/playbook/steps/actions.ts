import { CLOUD_NAMES } from '../../core/cloud-names.ts';
import { advice, finished } from '../../core/command-hints.ts';
import type { Code } from '../../core/diagnostics.ts';
import { terraformTypeOf } from '../../core/documents/terraform-equivalents.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import type { ActionCatalogue, Catalogues } from '../../core/steps/catalogue.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import type { Renderer } from '../render/render.ts';
import { TOOL_KEYS, takesKey } from '../syntax/keys.ts';
import { readValue } from '../yaml/key-table.ts';
import { child, type MapNode, type TreeNode } from '../yaml/tree.ts';
import { unknownActionHint } from './action-hints.ts';

export interface ChosenAction {
  readonly catalogue: ActionCatalogue;
  readonly action: ActionSpec;
}

/** Includes the providers that are not implemented. */
const providerNames = () => [...CLOUD_NAMES, 'aws', 'azure'];
const PROVIDERS_HINT = `providers: ${CLOUD_NAMES.join(', ')}`;
const ACTION_HINT = 'action: google.cloudresourcemanager.projects.ensure, for example';

/** Finds the action that a tool or the defaults name. Null: an error was reported. */
export function chooseAction(
  tool: MapNode,
  address: string,
  { defaults, catalogues }: { readonly defaults: MapNode | null; readonly catalogues: Catalogues<ActionCatalogue> },
  renderer: Renderer,
): ChosenAction | null {
  const { findings } = renderer;
  const what = `The tool of step "${address}"`;
  const setting = (key: string) => child(tool, key) ?? child(defaults, key);
  const [node, serviceNode] = [setting('action'), setting('service')];
  if (node === null) return findings.missing(what, 'action', tool, ACTION_HINT);
  const name = staticText(node, 'action', renderer);
  const service = serviceNode && staticText(serviceNode, 'service', renderer);
  if (name === null || (serviceNode !== null && service === null)) return null;
  const type = terraformTypeOf(name);
  if (type !== null) {
    const detail = `"${name}" is written like a type of Terraform, and is no action.`;
    const hint = advice`\`${finished(`infra explain ${type}`)}\` names the action`;
    return findings.add('UNKNOWN_ACTION', detail, node, { address, hint, inPlaybook: { unknownWord: { type } } });
  }

  // The tool's own provider wins over the action's prefix, then come the defaults, then the service.
  const prefix = providerNames().find((known) => known === name.split('.', 1)[0]);
  const providerNode = prefix === undefined ? setting('provider') : child(tool, 'provider');
  const implied = prefix ?? (service?.endsWith('.googleapis.com') ? 'google' : null);
  if (providerNode === null && implied === null) return findings.missing(what, 'provider', tool, PROVIDERS_HINT);
  const provider = providerNode === null ? implied : staticText(providerNode, 'provider', renderer);
  if (provider === null) return null;
  const catalogue = catalogues.get(provider);
  if (catalogue === undefined) {
    const [code, detail, hint] = providerProblem(provider, catalogues);
    return findings.add(code, detail, providerNode ?? node, { address, hint });
  }

  // A cloud without runtimes ignores a default one.
  if (takesKey(provider, 'runtime') && !checkRuntime(setting('runtime'), renderer)) return null;
  const action = catalogue.findAction(name, service);
  if (action !== null) return { catalogue, action };
  const detail = `${provider} has no action "${name}"${service === null ? '' : ` with service ${service}`}.`;
  return findings.add('UNKNOWN_ACTION', detail, node, { address, ...unknownActionHint(name, service, catalogue) });
}

function staticText(node: TreeNode, key: string, renderer: Renderer): string | null {
  const value = renderer.static(node, key);
  if (value === undefined) return null;
  return typeof value === 'string' && value !== '' ? value : renderer.findings.mustBe(key, 'a string', node);
}

function providerProblem(
  name: string,
  catalogues: Catalogues<ActionCatalogue>,
): readonly [Code, detail: string, hint: string] {
  if (!providerNames().includes(name))
    return ['UNKNOWN_PROVIDER', `There is no provider "${name}".`, didYouMean(name, providerNames()) ?? PROVIDERS_HINT];
  const hint = `providers: ${[...catalogues.keys()].join(', ')}`;
  return ['PROVIDER_NOT_IMPLEMENTED', `The provider "${name}" is not implemented.`, hint];
}

function checkRuntime(node: TreeNode | null, renderer: Renderer): boolean {
  const value = node && renderer.static(node, 'runtime');
  if (node === null) return true;
  const { findings } = renderer;
  return value !== undefined && readValue(TOOL_KEYS.runtime, { key: 'runtime', value, node, findings }) !== null;
}
