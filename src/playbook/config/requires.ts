// `requires` of infra.yaml: the releases of infra that may work in this repository.
import type { Diagnostic } from '../../core/diagnostics.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { scalarOf, type TreeNode } from '../yaml/tree.ts';

/** Empty if `version` is in the range that `node` has. */
export async function whyOtherRelease(node: TreeNode, version: string): Promise<readonly Diagnostic[]> {
  const [{ default: validRange }, { default: satisfies }] = await Promise.all([
    import('semver/ranges/valid.js'),
    import('semver/functions/satisfies.js'),
  ]);
  const range = scalarOf(node);
  const findings = new Findings();
  if (typeof range !== 'string' || range.trim() === '' || validRange(range) === null)
    findings.add('CONFIG_INVALID', 'requires must be a semver range in quotes.', node, {
      hint: 'as in requires: ">=0.7"',
    });
  else if (!satisfies(version, range, { includePrerelease: true }))
    findings.add('OTHER_RELEASE', `infra.yaml requires infra ${range}, and this is ${version}.`, node, {
      hint: 'install a release in that range, or change requires',
    });
  return findings.list();
}
