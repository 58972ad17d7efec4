import { stackPrefix } from './address.ts';
import { type Playbook, playbooksIn, type Step } from './step.ts';

/** The playbooks of one stack, loaded with `<stack>:` before each address. */
interface StackPlaybook {
  readonly stack: string;
  readonly playbook: Playbook;
}

/**
 * Joins the playbooks of several stacks into one, for `--all` and `--stacks`. Needed stacks must come first. Each step
 * then names its stack itself, and each output starts with `<stack>:`.
 */
export function joinStacks(stacks: readonly [StackPlaybook, ...StackPlaybook[]]): Playbook {
  const steps: Step[] = [];
  const parts = stacks.flatMap(({ stack, playbook: whole }) => {
    const inStack = (step: Step, index = step.index): Step => {
      const playbook = step.playbook ?? whole.name;
      const declares = step.declares?.map((one) => ({ ...inStack(one), playbook }));
      return { ...step, index, stack, selectedStack: stack, playbook, ...(declares && { declares }) };
    };
    const own = whole.steps.map((step, offset) => inStack(step, steps.length + offset));
    for (const step of own) steps.push(step);
    return playbooksIn(whole).map((part) => ({
      ...part,
      selectedStack: stack,
      steps: own.filter(({ playbook }) => playbook === part.name),
      defaults: (part.defaults ?? []).map((step) => ({ ...inStack(step), playbook: part.name })),
    }));
  });
  const { path, name, sha256 } = stacks[0].playbook;
  return {
    path,
    name,
    sha256,
    steps,
    outputs: stacks.flatMap(({ stack, playbook: { outputs = [] } }) =>
      outputs.map((output) => ({ ...output, name: stackPrefix(stack) + output.name })),
    ),
    publishers: stacks.flatMap(({ playbook }) => playbook.publishers ?? []),
    dependants: stacks.flatMap(({ playbook }) => playbook.dependants ?? []),
    prune: parts.some(({ prune }) => prune),
    defaults: parts.flatMap(({ defaults }) => defaults),
    parts,
    selectedStacks: new Set(stacks.map(({ stack }) => stack)),
  };
}
