import { ALL_KINDS } from '../../../core/documents/inventory.ts';
import { missingScope, type Scopes, twoScopes } from '../../scopes.ts';
import { ownerOfUrn } from '../ownership-labels.ts';

/** A scope is a folder, by its id. */
export const yandexScopes: Scopes = {
  recognises: (written) => /^[a-z][a-z0-9]{19}$/.test(written),
  toSearch({ from, folder }, settings) {
    if (from !== null && folder !== null && from !== folder) throw twoScopes();
    const id = from ?? folder ?? settings?.['folder_id'];
    if (typeof id === 'string') return id;
    throw missingScope('--folder <id>, or --stack with stacks.<stack>.settings');
  },
  toDiagnose({ provider, from, folder }, settings) {
    // Without --provider, `doctor` checks every cloud, and --from is meant for the default one.
    const id = folder ?? (provider === null ? null : from) ?? settings?.['folder_id'];
    return typeof id === 'string' ? id : null;
  },
  settingsFor: (scope, settings) => ({ ...settings, folder_id: scope }),
  locate: (name) => ({ name, scope: null, kinds: [ALL_KINDS] }),
  homeOf: ({ urn }) => ownerOfUrn(urn, {})?.folderId,
  importsGrants: false,
};
