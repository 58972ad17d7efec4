// The outputs of the needed stack: as its playbook declares them, and as the log has them.
import { isYandex } from './kinds/catalogue.ts';
import { hasLabels } from './kinds/kind.ts';
import { isHub, outputTemplate } from './kinds/roles.ts';
import type { Declared } from './playbooks.ts';
import { type Fields, setAt, valueAt } from './values.ts';

/** What the team has decided about the outputs. The rest follows from the steps. */
export interface Publishing {
  /** An output that no step decides. */
  team: string;
  hasOutputs: boolean;
}

export interface Output {
  readonly name: string;
  readonly template: string;
  /** The step whose result it is, and the path in that resource. Without it, the template is the value. */
  readonly from?: { readonly declared: Declared; readonly path: string };
}

/** The label that carries values from one stack to another. */
export const TIER = 'labels.tier';
/** The value of an output whose resource lacks the label. */
export const NO_TIER = 'none';

/** The dependants read `team`, and the newest hub's `source` and `tier`. Each other labelled step has an output too. */
export function outputsOf({ team, hasOutputs }: Publishing, steps: readonly Declared[]): Output[] {
  if (!hasOutputs) return [];
  const hub = steps.findLast(({ kind }) => isHub(kind));
  const isPlain = ({ address, step }: Declared) => address === step['step'];
  const tiers = steps
    .filter((one) => isPlain(one) && hasLabels(one.kind) && (one === hub || tierOf(one) !== undefined))
    .map((one) => resultOf(one === hub ? 'tier' : `tier_${one.address.replace(/\D/g, '')}`, one, TIER));
  const source = hub === undefined ? [] : [resultOf('source', hub, isYandex(hub.kind) ? 'id' : 'name')];
  return [{ name: 'team', template: team }, ...source, ...tiers];
}

function resultOf(name: string, declared: Declared, path: string): Output {
  const fallback = path === TIER ? ` | default('${NO_TIER}')` : '';
  return { name, template: `{{ steps.${declared.address}.resource.${path}${fallback} }}`, from: { declared, path } };
}

export function tierOf({ step }: Declared): unknown {
  return valueAt(step, `input.${TIER}`);
}

/** The values that `--all` passes on, as far as the playbook alone decides them. */
export function declaredValues(outputs: readonly Output[]): Fields {
  const declaredValue = ({ template, from }: Output) => {
    if (from === undefined) return template;
    const { step } = from.declared;
    return step['reconcile'] === 'report' ? undefined : valueAt(step, `input.${from.path}`);
  };
  return Object.fromEntries(outputs.map((output) => [output.name, declaredValue(output)]));
}

/** The step with each output's value in place of its template. An unknown value leaves the field undeclared. */
export function withValues(declared: Declared, values: Fields): Declared {
  const step = structuredClone(declared.step);
  const reads: string[] = [];
  for (const path of [TIER, 'topic', 'network_id']) {
    const name = ['team', 'tier', 'source'].find((one) => valueAt(step, `input.${path}`) === outputTemplate(one));
    if (name === undefined) continue;
    setAt(step, `input.${path}`, values[name]);
    reads.push(path);
  }
  return { ...declared, step, reads };
}

/** The outputs in the newest whole row that publishes any. */
export function publishedIn(log: string): Fields {
  const isWhole = (line: string) => /"hash":"\w{64}"}$/.test(line);
  const row = log.split('\n').findLast((line) => line.includes('"type":"stack.outputs"') && isWhole(line));
  return row === undefined ? {} : JSON.parse(row).outputs;
}
