import { objectOf, omit } from '../../../../core/values/value.ts';
import { actionNamed, GENERIC_KINDS } from '../../actions.ts';
import {
  type Attribute,
  type Attributes,
  isEmpty,
  switchRole,
  type TranslatedStep,
  WHY,
} from '../../definition/terraform-attributes.ts';
import { hasTrait } from '../attribute-traits.ts';

// Terraform's own switches, such as `force_destroy`, have no field in Google's API. Each is at its default, is
// translated, or is reported as lost.

type Carry = (step: TranslatedStep) => TranslatedStep;

const withTool =
  (keys: object): Carry =>
  (step) => ({ ...step, tool: { ...step.tool, ...keys } });

const withOption =
  (option: string): Carry =>
  (step) =>
    withTool({ options: { ...objectOf(step.tool?.['options']), [option]: true } })(step);

const PROTECTED = withTool({ protect: true });
const AS_IT_IS: Carry = (step) => step;

/** By `attribute=value`, or by `type attribute=value`. */
const CARRIED: ReadonlyMap<string, Carry> = new Map([
  ['deletion_protection=true', PROTECTED],
  ['deletion_protection=PROTECTED', PROTECTED],
  ['deletion_protection=false', (step) => withTool({ protect: step.tool?.['protect'] ?? false })(step)],
  ['deletion_policy=PREVENT', PROTECTED],
  ['deletion_policy=ABANDON', PROTECTED],
  ['disable_on_destroy=false', PROTECTED],
  ['disable_on_destroy=true', AS_IT_IS],
  ['skip_delete=true', PROTECTED],
  ['keep_on_destroy=true', PROTECTED],
  ['allow_stopping_for_update=true', withTool({ allow_restart: true })],
  ['container_cluster remove_default_node_pool=true', withOption('removeDefaultNodePool')],
  ['bigquery_dataset delete_contents_on_destroy=true', withOption('deleteContents')],
  [
    'send_secondary_ip_range_if_empty=true',
    (step) => ({ ...step, input: { ...step.input, secondaryIpRanges: step.input['secondaryIpRanges'] ?? [] } }),
  ],
]);

/** These make Terraform delete a resource with its contents. */
const FORCES = ['force_destroy=true', 'force_delete=true', 'deletion_policy=FORCE'];

/** Without these switches a write is only more careful, so losing one blocks no step. */
const ONLY_BOLDER = /^(force_(destroy|delete|update)|disable_dependent_services|delete_\w+_on_destroy)=true$/;

/** Many APIs have the option `force` on their delete. */
function forcing(setting: string, step?: Partial<TranslatedStep>): Carry | undefined {
  if (!FORCES.includes(setting)) return undefined;
  const hasForce = collectionsOf(step?.action).some((one) => one.delete?.options?.['force'] !== undefined);
  return hasForce ? withOption('force') : undefined;
}

export function collectionsOf(action = '') {
  return GENERIC_KINDS.named(action.replace(/\.ensure$/, ''))?.api.collections() ?? [];
}

const GUARD = 'deletionProtection';

/** Where the API has a field of this name, `deletion_protection` is that field too, and a comparison needs it. */
function comparedGuard(attributes: Attributes, step?: TranslatedStep): Carry {
  const value = attributes.values['deletion_protection'];
  if (!attributes.isForComparison || typeof value === 'object' || value === undefined) return AS_IT_IS;
  if (!collectionsOf(step?.action).some(({ rules }) => rules.deletion.guard === GUARD)) return AS_IT_IS;
  if (value === true || value === 'PROTECTED') return (main) => ({ ...main, input: { ...main.input, [GUARD]: true } });
  attributes.note(GUARD, 'zero');
  return AS_IT_IS;
}

/** The step's keys that the values of a switch become. */
export function keysOfSwitch(type: string, key: string, action = ''): readonly string[] {
  const isForce = FORCES.some((one) => one.startsWith(`${key}=`) && forcing(one, { action }) !== undefined);
  const steps = [...CARRIED]
    .filter(([setting]) => setting.replace(`${type} `, '').startsWith(`${key}=`))
    .map(([, carry]) => carry({ action: '', input: {} }));
  const keys = steps.flatMap(({ input, tool: { options, ...tool } = {} }) => [
    ...Object.keys(tool),
    ...Object.keys(objectOf(options)).map((option) => `options.${option}`),
    ...Object.keys(input).map((field) => `input.${field}`),
  ]);
  return [...new Set([...keys, ...(isForce ? ['options.force'] : [])])];
}

/** For these, `false` is always intended, and never just what a state stores for an unset attribute. */
const MEANT_WHEN_FALSE = ['auto_create_network', 'unique_writer_identity', 'disable_on_destroy'];
const USUAL = [
  'auto_create_network=true',
  'unique_writer_identity=true',
  'deletion_policy=DELETE',
  'deletion_policy=DEFAULT',
  'deletion_protection=UNPROTECTED',
  'graceful_decommission_timeout=0s',
];

function isUsual(type: string, key: string, value: Attribute): boolean {
  if (value === false) return !MEANT_WHEN_FALSE.includes(key) && !hasTrait('meantWhenZero', type, [key]);
  return isEmpty(value) || USUAL.includes(`${key}=${value}`);
}

/**
 * Translates the resource's switches into its main step. A switch without a counterpart holds the step. A live import
 * reads a resource on which the switch has had its effect, so there it is only reported.
 */
export function withSwitches(
  type: string,
  steps: readonly TranslatedStep[],
  attributes: Attributes,
  isLive: boolean,
): readonly TranslatedStep[] {
  const carries = [comparedGuard(attributes, steps[0])];
  for (const [key, value] of Object.entries(attributes.values)) {
    if (switchRole(key) !== 'effect' || isUsual(type, key, value)) continue;
    const setting = typeof value === 'object' ? key : `${key}=${value}`;
    const carry = CARRIED.get(`${type} ${setting}`) ?? CARRIED.get(setting) ?? forcing(setting, steps[0]);
    const shown = setting.replace('=', ' = ');
    const note = `Left as it is: Terraform's ${shown}, which has no counterpart.`;
    if (carry !== undefined) carries.push(carry);
    else if (isLive || ONLY_BOLDER.test(setting))
      carries.push((step) => ({ ...step, lacks: [...(step.lacks ?? []), note] }));
    else attributes.omit(WHY.noSwitch, key, shown);
  }
  return steps.map((step, index) =>
    index === 0 ? withoutNeedlessGuard(carries.reduce((one, carry) => carry(one), step)) : step,
  );
}

/** A kind that is protected by default needs no `protect: true`, which would also keep a prune from revoking its grants. */
function withoutNeedlessGuard(step: TranslatedStep): TranslatedStep {
  if (step.tool?.['protect'] !== true) return step;
  const { protectedByDefault } = actionNamed(`google.${step.action}`)?.resource?.traits ?? {};
  return protectedByDefault ? { ...step, tool: omit(step.tool, ['protect']) } : step;
}
