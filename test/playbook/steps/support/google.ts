import { googleCatalogue } from '../../../../src/providers/google/catalogue.ts';
import { type Step, yamlText } from '../../../support/cloud/playbooks.ts';
import { load } from '../../support.ts';

/** Loads steps of Google's own kinds. */
export function loadOnGoogle(workflow: readonly Step[], defaults: object = {}) {
  const text = yamlText({ apiVersion: 'infra/v1', metadata: { name: 'test' }, defaults, workflow });
  return load(text, { catalogues: new Map([['google', googleCatalogue]]) });
}
