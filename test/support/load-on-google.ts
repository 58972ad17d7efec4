import { googleCatalogue } from '../../src/providers/google/catalogue.ts';
import { type Step, yamlText } from './cloud/playbooks.ts';
import { loadPlaybook, loadRequest } from './load-request.ts';

/** Loads steps of Google's own kinds. */
export function loadOnGoogle(workflow: readonly Step[], defaults: object = {}) {
  const text = yamlText({ apiVersion: 'infra/v1', metadata: { name: 'test' }, defaults, workflow });
  return loadPlaybook(loadRequest('playbook.yaml', text, new Map([['google', googleCatalogue]])));
}
