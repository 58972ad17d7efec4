// A new project has no billing account. Google says so only when it refuses the first paid API or resource.

import { advice, type Hint, linesToPaste } from '../../../core/command-hints.ts';
import { withoutKeys } from '../../../core/steps/address.ts';
import { withLikely } from '../../../core/values/declared-results.ts';
import { textAt, type ValueObject } from '../../../core/values/value.ts';
import type { DeclaredStep, UnlinkedProject } from '../../preflight.ts';
import { actionNamed } from '../actions.ts';
import { isNumber } from '../transport/failure-details.ts';
import { isKnownName } from './places.ts';
import { preflightRulesOf } from './service-rules.ts';

interface Placed extends DeclaredStep {
  readonly stage: string;
  /** Null if it is not known yet. */
  readonly project: string | null;
  readonly isPaid: boolean;
}

export function unlinkedProjects(declared: readonly DeclaredStep[]): readonly UnlinkedProject[] {
  const steps = declared.flatMap(placed);
  const linked = new Set(steps.filter(({ stage }) => stage === 'billing').map(({ project }) => project));
  // Such a link may be that of any project.
  if ([...linked].some((project) => project === null || isNumber(project))) return [];
  const byProject = Map.groupBy(steps, ({ project }) => project);
  const unlinked = steps.filter(({ stage, project }) => stage === 'creation' && project && !linked.has(project));
  const isNameFree = unlinked.length === 1 && !declared.some(({ step }) => step.name === 'billing');
  return unlinked.map((own) => {
    const inside = byProject.get(own.project) ?? [];
    const id = own.project ?? '';
    return {
      id,
      address: own.declaration.address,
      steps: new Set(inside.map(({ declaration }) => declaration.address)),
      paidSteps: inside.filter(({ isPaid }) => isPaid).map(({ declaration }) => declaration.address),
      hint: moduleInput(own) ?? linkStep(isNameFree ? 'billing' : `billing_${id.replace(/\W/g, '_')}`, own),
    };
  });
}

function placed({ declaration, step }: DeclaredStep): readonly Placed[] {
  const order = actionNamed(declaration.action.name)?.resource?.order;
  if (order === undefined || declaration.action.kind !== 'ensure') return [];
  const desired = withLikely(declaration.desired) as ValueObject;
  const { stage, api = '' } = order;
  const project = order.project?.(desired) ?? '';
  const { needsBilling = false, billsResources = needsBilling } = preflightRulesOf(
    stage === 'apis' ? textAt(desired, 'service') : api,
  );
  const isPaid = stage === 'apis' ? needsBilling : stage === 'resource' && billsResources;
  return [{ declaration, step, stage, isPaid, project: project && isKnownName(project, { desired }) ? project : null }];
}

/** `infra/project` has a link of its own. No other shipped module creates a project. */
function moduleInput({ step: { module } }: Placed): Hint | undefined {
  if (!module?.isShipped) return undefined;
  return `Add billing_account under with in the step ${withoutKeys(module.address)}, with your billing account's id.`;
}

function linkStep(name: string, project: Placed): Hint {
  const account = project.step.guard?.requireBillingAccount;
  const keys = [...projectInput(project), `billing_account: ${account ?? 'XXXXXX-XXXXXX-XXXXXX'}`];
  const input = keys.length === 1 ? [`  input: { ${keys[0]} }`] : ['  input:', ...keys.map((key) => `    ${key}`)];
  const lines = [`- step: ${name}`, '  action: google.cloudbilling.projects.link', ...input];
  return advice`Add this step${account ? '' : ", with your billing account's id"}:${linesToPaste(lines)}`;
}

/** Other stacks may read the same playbook, so the id is written out only for a project of a loop or a module. */
function projectInput({ step, project }: Placed): readonly string[] {
  if (step.commonKeys?.project === project) return [];
  const isPlain = step.address.replace(/^[\w-]+:/, '') === step.name && /^\w+$/.test(step.name);
  return [`project_id: ${isPlain ? `"{{ steps.${step.name}.resource.projectId }}"` : project}`];
}
