import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { throwErrors } from '../../../core/diagnostics.ts';
import { policyCatalogues } from '../../../library/wiring/catalogues.ts';
import { loadProjectConfig } from '../../../playbook/config/project.ts';
import { describePolicy, policyLines } from '../../../policy/describe.ts';
import { BASELINE, PolicySources } from '../../../policy/find-policy-files.ts';
import type { Policy } from '../../../policy/policy-file.ts';
import { Targets } from '../../../policy/target-kinds.ts';
import { escapeText } from '../../../views/text.ts';

/** Explains a file, a folder, `infra/baseline`, or a policy by its name. Null if the subject is none of these. */
export async function explainPolicies(cwd: string, subject: string) {
  const sources = new PolicySources(cwd, false);
  const isPath = subject === BASELINE || /\/|\.(ya?ml|json)$/.test(subject) || existsSync(resolve(cwd, subject));
  const found = isPath ? await sources.ofPath(subject) : await policiesNamed(sources, cwd, subject);
  sources.requireValid();
  if (found.length === 0) return null;
  const catalogues = [...(await policyCatalogues(['*'])).values()];
  throwErrors(found.flatMap((policy) => new Targets(policy, catalogues).problems()));
  const policies = found.map((policy) => describePolicy(policy, catalogues));
  const text = policies.map((policy) => `${policyLines(policy).map(escapeText).join('\n')}\n`).join('\n');
  return { text, keys: { policies } };
}

/** Among those of infra.yaml, of all its stacks, and of the baseline. */
async function policiesNamed(sources: PolicySources, cwd: string, name: string): Promise<readonly Policy[]> {
  const { config } = await loadProjectConfig({ cwd, playbook: null, override: null });
  const levels = config ? [config, ...config.stacks.values(), ...config.environments.values()] : [];
  const patterns = levels.flatMap(({ policies }) => policies);
  const all = new Set<Policy>();
  for (const pattern of [...patterns, BASELINE])
    for (const policy of await sources.ofPattern(pattern, config?.folder ?? cwd)) all.add(policy);
  return [...all].filter((policy) => policy.name === name.replace(/^custom\./, ''));
}
