// An environment's ID token names no branch. Where a cloud checks only that subject, GitHub's rule for deployment
// branches alone keeps another branch from signing in.

import { sentence } from '../core/command-hints.ts';
import { causeOf, type Diagnostic, diagnostic, shortList } from '../core/diagnostics.ts';
import { type JsonObject, mapAt, textAt } from '../core/values/value.ts';
import type { ForgeApi } from './api.ts';

/** An error for each environment that does not admit exactly `branch`, and a warning where GitHub does not tell. */
export async function checkEnvironments(
  api: ForgeApi,
  names: readonly string[],
  branch: string,
): Promise<readonly Diagnostic[]> {
  let environments: readonly JsonObject[];
  try {
    // A single environment's 404 would not tell a missing one from one that the token may not see.
    environments = await api.listUnder('environments', '/environments');
  } catch (error) {
    return [unchecked(names, branch, causeOf(error))];
  }
  const hint = `In the repository's Settings > Environments, give it "Selected branches and tags" with the branch ${branch} as its only rule. Then run the job again.`;
  const found: Diagnostic[] = [];
  for (const name of names) {
    // GitHub ignores the case of these names.
    const environment = environments.find((one) => textAt(one, 'name').toLowerCase() === name.toLowerCase());
    try {
      const gap = await gapIn(api, environment, branch);
      if (gap !== null) found.push(diagnostic('ENVIRONMENT_OPEN', `The GitHub environment ${name} ${gap}.`, { hint }));
    } catch (error) {
      found.push(unchecked([name], branch, causeOf(error)));
    }
  }
  return found;
}

async function gapIn(api: ForgeApi, environment: JsonObject | undefined, branch: string): Promise<string | null> {
  if (environment === undefined) return 'does not exist, so a job of any branch can create and use it';
  const policy = mapAt(environment, 'deployment_branch_policy');
  if (policy['protected_branches'] === true)
    return 'admits each protected branch, and every branch while none has a protection rule';
  if (policy['custom_branch_policies'] !== true) return 'admits every branch';
  const path = `/environments/${encodeURIComponent(textAt(environment, 'name'))}/deployment-branch-policies`;
  const rules = await api.listUnder('branch_policies', path);
  if (rules.length === 0) return 'has no rule for its branches';
  // Older servers have rules for branches only, and give no type.
  const admitted = rules.map((rule) => `the ${textAt(rule, 'type') || 'branch'} ${textAt(rule, 'name')}`);
  const others = admitted.filter((rule) => rule !== `the branch ${branch}`);
  return others.length === 0 ? null : `admits ${shortList(others)}`;
}

function unchecked(names: readonly string[], branch: string, why: Diagnostic): Diagnostic {
  const lead = `The job can't tell whether only ${branch} may use ${names.join(', ')}.`;
  return diagnostic('ENVIRONMENT_UNCHECKED', sentence`${lead} ${why.detail}`, { hint: why.hint });
}
