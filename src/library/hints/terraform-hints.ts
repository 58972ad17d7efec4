import type { Diagnostic } from '../../core/diagnostics.ts';
import { terraformHint } from '../wiring/catalogues.ts';

/** Names our word wherever a playbook has one of Terraform's. The importer's rules load only for such an error. */
export function withTerraformHints(diagnostics: readonly Diagnostic[]): Promise<readonly Diagnostic[]> {
  return Promise.all(
    diagnostics.map(async (item) => {
      const word = item.inPlaybook?.unknownWord;
      const hint = word === undefined ? null : await terraformHint(word);
      return hint === null ? item : { ...item, hint };
    }),
  );
}
