// The policies of a run: those of `--policy`, of infra.yaml, and of its stacks and their environments.
import { dirname } from 'node:path';
import { mention, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, diagnostic, throwErrors } from '../../core/diagnostics.ts';
import type { Policies } from '../../core/policies/findings.ts';
import { environmentOf } from '../../playbook/config/environments.ts';
import type { Exemption, ProjectConfig } from '../../playbook/config/project.ts';
import { entryOfStack } from '../../playbook/config/stacks.ts';
import { readTime } from '../../playbook/syntax/scalars.ts';
import type { PolicySources } from '../../policy/find-policy-files.ts';
import type { Policy } from '../../policy/policy-file.ts';
import { policyCatalogues } from '../wiring/catalogues.ts';
import type { Configuration } from '../workspace/configuration.ts';
import type { Call } from './call.ts';

export interface OpenedPolicies {
  /** Undefined if the run has none. */
  readonly policies: Policies | undefined;
  readonly notices: readonly Diagnostic[];
}

/** Reads the policies for resources in these stacks. Without any, no CEL is loaded. Throws DiagnosticError. */
export async function openPolicies(
  call: Call,
  config: Configuration,
  names: readonly string[],
): Promise<OpenedPolicies> {
  const { host, flags } = call;
  const { project, rules } = config;
  const layout = project ?? rules;
  const stacks = [...new Set(names)].map((name) => ({ name, environment: layout && environmentOf(layout, name) }));
  const hasPolicies = (one: ProjectConfig | null) =>
    [null, ...stacks].some((stack) => patternsOf(one, stack).length > 0);
  if (flags.policies.length === 0 && !hasPolicies(rules) && !hasPolicies(project))
    return { policies: undefined, notices: [] };

  const [{ PolicySources }, { Judge }, { unknownExemptions }] = await Promise.all([
    import('../../policy/find-policy-files.ts'),
    import('../../policy/judge.ts'),
    import('../../policy/exemptions.ts'),
  ]);
  const sources = new PolicySources(host.cwd, flags.untrusted);
  const ofCaller: Policy[] = [];
  for (const path of flags.policies) ofCaller.push(...(await sources.ofPath(path)));
  const inForce = await readProject(sources, rules, stacks);
  sources.requireValid();
  // Under `--rules-from`, a broken policy must fail now: once it is merged, it would fail the change that mends it.
  const ownSources = project === rules ? sources : new PolicySources(host.cwd, flags.untrusted);
  const proposed = await readProject(ownSources, project, stacks);
  ownSources.requireValid();

  const all = [...ofCaller, ...inForce.all, ...proposed.all];
  const isCurrent = ({ until }: Exemption) =>
    until === null || (readTime(until)?.getTime() ?? Number.NaN) >= host.now();
  const exempt = rules?.exempt ?? [];
  const catalogues = await policyCatalogues(all.flatMap(({ resourceTypes }) => resourceTypes));
  const judge = new Judge({ ofCaller, ...inForce, exemptions: exempt.filter(isCurrent), catalogues });
  const problems = judge.problemsOf(all);
  throwErrors(problems);
  const ended = exempt.filter((one) => !isCurrent(one)).map(endedWarning);
  const unread = [...new Set([sources, ownSources])].flatMap((one) => one.unreadWarnings());
  const unknown = await unknownExemptions(exempt.filter(isCurrent), {
    ofCaller,
    inForce: inForce.all,
    ofEveryStack: () => readEveryStack(new PolicySources(host.cwd, flags.untrusted), rules),
  });
  return { policies: judge, notices: [...problems, ...unread, ...ended, ...unknown] };
}

/** Null if a file is missing or broken: that stops only the runs of its own stack. */
async function readEveryStack(sources: PolicySources, project: ProjectConfig | null) {
  const levels = project === null ? [] : [project, ...project.stacks.values(), ...project.environments.values()];
  const all: Policy[] = [];
  try {
    for (const pattern of new Set(levels.flatMap(({ policies }) => policies)))
      all.push(...(await sources.ofPattern(pattern, dirname(project?.path ?? ''))));
    sources.requireValid();
    return all;
  } catch (error) {
    if (error instanceof DiagnosticError) return null;
    throw error;
  }
}

/** A stack of the run. Its environment's name is the same for both files of a run under `--rules-from`. */
interface RunStack {
  readonly name: string;
  readonly environment: { readonly name: string } | null;
}

/** Null: those of the top level. */
function patternsOf(project: ProjectConfig | null, stack: RunStack | null): readonly string[] {
  if (project === null) return [];
  if (stack === null) return project.policies;
  const levels = [project.environments.get(stack.environment?.name ?? ''), entryOfStack(project.stacks, stack.name)];
  return [...new Set(levels.flatMap((level) => level?.policies ?? []))];
}

async function readProject(sources: PolicySources, project: ProjectConfig | null, stacks: readonly RunStack[]) {
  const read = async (stack: RunStack | null) => {
    const policies: Policy[] = [];
    for (const pattern of patternsOf(project, stack))
      policies.push(...(await sources.ofPattern(pattern, dirname(project?.path ?? ''))));
    return policies;
  };
  const ofProject = await read(null);
  const ofStacks = new Map<string, readonly Policy[]>();
  for (const stack of stacks) ofStacks.set(stack.name, await read(stack));
  return { ofProject, ofStacks, all: [...ofProject, ...[...ofStacks.values()].flat()] };
}

function endedWarning({ policy, urn, until }: Exemption): Diagnostic {
  const detail = sentence`The exemption of ${mention(urn)} from ${policy} ended on ${String(until)}.`;
  return diagnostic('POLICY_UNUSED', detail, { hint: 'Remove it from infra.yaml, or give it a later date.' });
}
