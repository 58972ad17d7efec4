import { type Diagnostic, diagnosticsOf } from '../../core/diagnostics.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { DEFAULT_OPTIONS } from '../../plan/engine-ports.ts';
import { type Prepared, prepare } from '../../plan/prepare/prepare.ts';
import { loadPlaybooks } from '../../playbook/load.ts';

/** The checks of `infra plan` that need no cloud. */
export async function check(text: string, catalogues: Catalogues): Promise<Prepared | readonly Diagnostic[]> {
  const files = [{ path: 'playbook', fullPath: 'playbook', text, data: {} }];
  const [loaded] = await loadPlaybooks({ files, sets: [], workloads: [] }, { catalogues, needsSecrets: false });
  const { playbook = null, diagnostics = [] } = loaded ?? {};
  try {
    return playbook === null ? diagnostics : prepare({ catalogues }, playbook, DEFAULT_OPTIONS, 'plan');
  } catch (error) {
    return diagnosticsOf(error);
  }
}
