// A destroy from the log takes no step from a playbook. It still needs auth, endpoint and guard, which no fact may give.
import { advice, infra } from '../../core/command-hints.ts';
import { failure } from '../../core/diagnostics.ts';
import type { Playbook, Step } from '../../core/steps/step.ts';
import { jsonEquals } from '../../core/values/value.ts';
import { orderOfStacks } from '../../playbook/config/stacks.ts';
import { objectPath } from '../../playbook/files/playbook-files.ts';
import { hasSeveralStacks } from '../flags.ts';
import type { Call } from '../run/call.ts';
import { authorityOf } from '../workspace/built-in-credentials.ts';
import { type Configuration, readConfiguration } from '../workspace/configuration.ts';
import { checkUnusedConfigs } from '../workspace/unused-configs.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { loadWhatLoads } from './load-one-stack.ts';
import { openSource, optionsOf } from './open.ts';
import { isInLog } from './resolve-stack-flag.ts';

/** Gets the defaults of infra.yaml and the guards. Its one step only routes. */
const EMPTY =
  'apiVersion: infra/v1\nmetadata: { name: stack }\ndefaults: { reconcile: enforce }\nworkflow: [{ step: end }]\n';

/** A playbook without steps for the selected stack, whose `defaults` have the access to each provider. */
export async function openStackFromLog(call: Call, config: Configuration): Promise<LoadedPlaybook> {
  await checkUnusedConfigs(call, config, []);
  await call.catalogues.loadAll();
  const path = objectPath(0);
  const source = { files: [{ path, fullPath: config.file ?? path, text: EMPTY }], sets: [], workloads: [] };
  const options = optionsOf(call.flags, config);
  const empty = await openSource({ ...call, flags: { ...call.flags, stack: null } }, { config, source, options });
  const fallbacks = empty.playbook.defaults ?? [];
  const candidates = [...lendingSteps(await loadWhatLoads(call, config, options.stack)), ...fallbacks];
  const neighbours = call.flags.retired ? await stepsOfListedStacks(call, config) : [];
  const lenders = fallbacks.map((fallback): Step => {
    const own = candidates.filter(({ provider }) => provider === fallback.provider);
    const lender = own.find(({ auth }) => auth !== null) ?? {
      ...(own[0] ?? fallback),
      ...commonAccess(neighbours, fallback),
    };
    const { auth, settings } = authorityOf(call, empty).authOf(options.stack ?? '', lender.provider, lender);
    const isOwnAuth = own.some((one) => one.auth !== null);
    return {
      ...lender,
      auth: isOwnAuth ? lender.auth : auth,
      settings,
      stack: options.stack,
      reconcile: 'enforce',
      dryRun: null,
    };
  });
  const playbook: Playbook = { ...empty.playbook, path: 'infra.yaml', steps: [], defaults: lenders, isFromLog: true };
  return { ...empty, playbook, typedSource: { ...source, files: [] } };
}

/** The stack of `destroy --retired`. Throws DiagnosticError unless it has left infra.yaml, and the log knows it. */
export async function openRetiredStack(call: Call): Promise<LoadedPlaybook> {
  const { flags, playbooks } = call;
  const { stack } = flags;
  if (stack === null || playbooks.length > 0 || hasSeveralStacks(flags)) {
    const detail = '--retired destroys one stack from the log, so it takes --stack and no playbook.';
    throw failure('USAGE', detail, 'give --stack NAME, and leave the playbooks out');
  }
  const config = await readConfiguration(call);
  if (config.selected !== null || config.stack === stack) {
    const detail = `infra.yaml still has the stack ${stack}, so it is not retired.`;
    throw failure('USAGE', detail, 'leave --retired out, or remove the stack from infra.yaml first');
  }
  if (!(await isInLog(call, config, stack))) {
    const detail = `The event log does not know a stack ${JSON.stringify(stack)}.`;
    throw failure('STACK_NOT_NAMED', detail, advice`${infra('log owned')} lists the stacks`);
  }
  return openStackFromLog(call, config);
}

function lendingSteps(loaded: readonly LoadedPlaybook[]): readonly Step[] {
  const playbooks = loaded.map(({ playbook }) => playbook);
  const steps = playbooks.flatMap(({ steps }) => steps.filter(({ skip }) => skip === null));
  return [...steps, ...playbooks.flatMap(({ defaults = [] }) => defaults)];
}

async function stepsOfListedStacks(call: Call, config: Configuration): Promise<readonly Step[]> {
  const stacks = orderOfStacks(config.project?.stacks ?? new Map());
  return lendingSteps((await Promise.all(stacks.map((stack) => loadWhatLoads(call, config, stack)))).flat());
}

/** A retired stack's playbooks may be gone. It then borrows from the other stacks, but only if they all agree. */
function commonAccess(steps: readonly Step[], { provider }: Step): Partial<Step> {
  const [first, ...others] = steps
    .filter((step) => step.provider === provider && step.auth !== null)
    .map(({ auth, endpoint }) => ({ auth, endpoint }));
  return first !== undefined && others.every((one) => jsonEquals(one, first)) ? first : {};
}
