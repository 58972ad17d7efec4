// Flags that a command uses, but that a playbook or a stored plan leaves without effect.

import { type Diagnostic, diagnostic, failure } from '../../core/diagnostics.ts';
import type { ActionSpec } from '../../core/steps/action-spec.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { isOfNoetl, type Playbook, type Step } from '../../core/steps/step.ts';
import { isTargeted } from '../../ownership/identity/target-selection.ts';
import { stacksOfPlaybooks } from '../../plan/declared/in-playbook.ts';
import type { VerbOptions } from '../../plan/engine-ports.ts';
import { reconcileOf } from '../../plan/prepare/link-steps.ts';
import type { Flags } from '../flags.ts';
import type { Call } from '../run/call.ts';
import { withoutEffect } from '../unused-flags.ts';
import { stackNames } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';

type Loaded = Pick<LoadedPlaybook, 'playbook' | 'options'>;
type Configured = Loaded & Pick<LoadedPlaybook, 'config'>;

/** Throws DiagnosticError if a destroy would delete in other stacks than the one that was typed. */
export function overruledByPlaybook(call: Call, loaded: Configured): readonly Diagnostic[] {
  const stack = call.command === 'destroy' ? checkDestroyedStacks(call, loaded) : unusedStack(call.flags, loaded);
  return [...stack, ...unusedReconcile(call, loaded), ...unusedPermissions(call, loaded)];
}

export function overruledByStoredPlan(flags: Flags, planned: VerbOptions): readonly Diagnostic[] {
  const names = (['allowSelfLockout', 'takeOver', 'includeFound', 'revert'] as const).filter(
    (name) => String(flags[name]) !== String(planned[name]),
  );
  const hint = 'plan again with that flag, and confirm the new digest';
  return withoutEffect(flags, names, 'on a stored plan that was made without it').map((found) => ({ ...found, hint }));
}

const STACK_HINT = "the playbook's own stack: wins over the flag; remove it from the playbook, or leave the flag out";

/** Where infra.yaml has `stacks`, `refuseOtherStacks` is stricter. NoETL's playbooks follow NoETL's rule for the flag. */
function mustMatchFlag({ playbook, config }: Configured): boolean {
  return stackNames(config).length === 0 && !isOfNoetl([playbook], { playbook: null });
}

function unusedStack({ stack }: Flags, { playbook, options }: Loaded): readonly Diagnostic[] {
  if (stack === null) return [];
  const stacks = [...stacksOfPlaybooks([playbook], options)];
  if (stacks.includes(stack)) return [];
  const detail = `--stack ${stack} has no effect: no step is in that stack. The steps are in ${stacks.join(', ')}.`;
  return [diagnostic('FLAG_UNUSED', detail, { hint: STACK_HINT })];
}

function checkDestroyedStacks({ flags: { stack }, catalogues }: Call, loaded: Configured): readonly Diagnostic[] {
  if (stack === null) return [];
  const { playbook, options } = loaded;
  const steps = stepsOfKind(catalogues, playbook, 'ensure');
  const declaring = steps.map((step) => step.stack ?? stack);
  const stacks = options.prune ? stacksOfPlaybooks([playbook], options) : new Set(declaring);
  const others = [...stacks].filter((name) => name !== stack).join(', ');
  if (others === '') return [];
  if (!stacks.has(stack)) {
    const detail = `--stack ${stack}: no step declares a resource of that stack, and destroy would delete those of ${others}. Nothing was sent.`;
    throw failure('USAGE', detail, STACK_HINT);
  }
  const detail = `--stack ${stack} does not limit destroy: the playbook also has steps of ${others}.`;
  const strays = new Set(
    steps.filter((step) => (step.stack ?? stack) !== stack).map(({ address }) => withoutKeys(address)),
  );
  if (strays.size > 0 && !isTargeted(options) && mustMatchFlag(loaded)) {
    const excludes = [...strays].map((address) => `--exclude ${address}`).join(' ');
    const hint = `To keep their resources, add ${excludes}. To delete them too, name the steps with --target.`;
    throw failure('STEP_IN_OTHER_STACK', `${detail} Nothing was sent.`, hint);
  }
  return [diagnostic('FLAG_UNUSED', detail, { hint: 'select steps with --target or --exclude' })];
}

function unusedReconcile({ flags, command, catalogues }: Call, { playbook, options }: Loaded): readonly Diagnostic[] {
  if (flags.reconcile === null) return [];
  if (command === 'adopt')
    return flags.reconcile === 'enforce'
      ? withoutEffect(flags, ['reconcile'], 'on infra adopt, unless it is report')
      : [];
  const modes = stepsOfKind(catalogues, playbook, 'ensure').map((step) => reconcileOf(step, options));
  if (modes.length === 0 || modes.includes(flags.reconcile)) return [];
  return withoutEffect(flags, ['reconcile'], 'here: the playbook sets another mode for every step');
}

/** These flags only permit a delete or a take-over. */
function unusedPermissions({ flags, command, catalogues }: Call, { playbook, options }: Loaded): readonly Diagnostic[] {
  if (command !== 'plan' && command !== 'apply') return [];
  if (options.prune ?? playbook.prune) return [];
  const mayReplace = flags.replaces.length > 0 || playbook.steps.some(({ replace }) => replace);
  const found = mayReplace ? [] : withoutEffect(flags, ['includeFound'], 'without --prune');
  if (flags.takeOver.length === 0) return found;
  if (stepsOfKind(catalogues, playbook, 'ensure').length + stepsOfKind(catalogues, playbook, 'delete').length > 0)
    return found;
  return [...found, ...withoutEffect(flags, ['takeOver'], 'here: no step ensures or deletes')];
}

function stepsOfKind(catalogues: Catalogues, { steps }: Playbook, kind: ActionSpec['kind']): readonly Step[] {
  return steps.filter(
    ({ skip, provider, action }) => skip === null && catalogues.get(provider)?.findAction(action, null)?.kind === kind,
  );
}
