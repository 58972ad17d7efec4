import { CLOUD_NAMES } from '../../core/cloud-names.ts';
import type { Hint } from '../../core/command-hints.ts';
import type { Code } from '../../core/diagnostics.ts';
import { terraformTypeOf, type UnknownWord } from '../../core/documents/terraform-equivalents.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import type { ActionCatalogue, Catalogues } from '../../core/steps/catalogue.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import type { Renderer } from '../render/render.ts';
import { TOOL_KEYS, takesKey } from '../syntax/keys.ts';
import type { WrittenStep } from '../syntax/workflow.ts';
import { readValue } from '../yaml/key-table.ts';
import { child, type MapNode, type TreeNode } from '../yaml/tree.ts';

export interface ChosenAction {
  readonly catalogue: ActionCatalogue;
  readonly action: ActionSpec;
  /** Set if the written action is unknown, which was reported. The step is built only to find its other errors. */
  readonly guess?: ActionGuess;
}

export interface UnknownAction {
  readonly name: string;
  readonly service: string | null;
  readonly catalogue: ActionCatalogue;
  readonly tool: MapNode;
  /** The steps of its playbook or module. */
  readonly siblings: () => readonly WrittenStep[];
}

export interface ActionGuess {
  readonly hint: Hint;
  readonly unknownWord?: UnknownWord;
  /** Set if only this action can be meant. */
  readonly action?: string | undefined;
  /** The hint also adds a region or zone to the input. */
  readonly needsPlace?: boolean | undefined;
}

/** Guessing needs tables that load slowly. So a first rendering notes the clouds, and only a second one guesses. */
export interface ActionGuesser {
  readonly providers: Set<string>;
  guess: ((unknown: UnknownAction) => ActionGuess) | null;
}

interface ActionContext {
  readonly defaults: MapNode | null;
  readonly catalogues: Catalogues<ActionCatalogue>;
  readonly guesser: ActionGuesser;
  readonly results: { readonly own: ReadonlyMap<string, { readonly written: WrittenStep }> };
}

/** Includes the providers that are not implemented. */
const providerNames = () => [...CLOUD_NAMES, 'aws', 'azure'];
const PROVIDERS_HINT = `providers: ${CLOUD_NAMES.join(', ')}`;
const ACTION_HINT = 'action: google.cloudresourcemanager.projects.ensure, for example';

/** Finds the action that a tool or the defaults name. Null: an error was reported. */
export function chooseAction(
  tool: MapNode,
  address: string,
  { defaults, catalogues, guesser, results }: ActionContext,
  renderer: Renderer,
): ChosenAction | null {
  const { findings } = renderer;
  const what = `The tool of step "${address}"`;
  const setting = (key: string) => child(tool, key) ?? child(defaults, key);
  const [node, serviceNode] = [setting('action'), setting('service')];
  if (node === null) return findings.missing(what, 'action', tool, ACTION_HINT, address);
  const name = staticText(node, 'action', renderer);
  const service = serviceNode && staticText(serviceNode, 'service', renderer);
  if (name === null || (serviceNode !== null && service === null)) return null;
  const refuse = (detail: string, catalogue: ActionCatalogue): ChosenAction | null => {
    guesser.providers.add(catalogue.provider);
    const siblings = () => [...results.own.values()].map(({ written }) => written);
    const guess = guesser.guess?.({ name, service, catalogue, tool, siblings });
    const { hint = null, unknownWord } = guess ?? {};
    findings.add('UNKNOWN_ACTION', detail, node, {
      address,
      hint,
      ...(unknownWord && { inPlaybook: { unknownWord } }),
    });
    const action = guess?.action === undefined ? null : catalogue.findAction(guess.action, null);
    return guess && action ? { catalogue, action, guess } : null;
  };
  const cloudOfType = terraformTypeOf(name)?.split('_', 1)[0];

  // The tool's own provider wins over the action's prefix, then come the defaults, then the service.
  const prefix = cloudOfType ?? providerNames().find((known) => known === name.split('.', 1)[0]);
  const providerNode = prefix === undefined ? setting('provider') : child(tool, 'provider');
  const implied = prefix ?? (service?.endsWith('.googleapis.com') ? 'google' : null);
  if (providerNode === null && implied === null)
    return findings.missing(what, 'provider', tool, cloudHint(name, catalogues), address);
  const provider = providerNode === null ? implied : staticText(providerNode, 'provider', renderer);
  if (provider === null) return null;
  const catalogue = catalogues.get(provider);
  if (catalogue === undefined) {
    const [code, detail, hint] = providerProblem(provider, catalogues);
    return findings.add(code, detail, providerNode ?? node, { address, hint });
  }

  if (cloudOfType) return refuse(`"${name}" is written like a type of Terraform, and is no action.`, catalogue);

  // A cloud without runtimes ignores a default one.
  if (takesKey(provider, 'runtime') && !checkRuntime(setting('runtime'), renderer)) return null;
  const action = catalogue.findAction(name, service);
  if (action !== null) return { catalogue, action };
  const detail = `${provider} has no action "${name}"${service === null ? '' : ` with service ${service}`}.`;
  return refuse(detail, catalogue);
}

/** The action may lack its cloud's name, or start with another name for the cloud. */
function cloudHint(name: string, catalogues: Catalogues<ActionCatalogue>): string {
  const [meant] = [...catalogues].flatMap(([provider, catalogue]) =>
    [name, name.replace(/^[^.]*\./, '')].flatMap((rest) => catalogue.findAction(`${provider}.${rest}`, null) ?? []),
  );
  return meant ? `write action: ${meant.name}` : `start the action with its cloud; ${PROVIDERS_HINT}`;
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
