import { advice, onRealCloud } from '../../../../core/command-hints.ts';
import { textAt } from '../../../../core/values/value.ts';
import { refine, usualPermissions } from '../../generic/model/kind-rules.ts';

const key = refine('cloudresourcemanager.tagKeys', {
  example: { parent: 'organizations/123456789012', shortName: 'environment' },
  naming: { foundBy: ['parent', 'shortName'] },
  changes: { knownInDepth: true, fixed: ['parent', 'shortName', 'purpose', 'purposeData'] },
  import: { listedIn: ['organizations/*', 'projects/*'] },
  deletion: { refused: { contents: [{ kind: 'cloudresourcemanager.tagValues' }] } },
  lock: { per: 'parent' },
  permissions: usualPermissions('resourcemanager.tagKeys'),
});

const value = refine('cloudresourcemanager.tagValues', {
  example: { parent: 'tagKeys/281474976710001', shortName: 'prod' },
  naming: { foundBy: ['parent', 'shortName'] },
  changes: { knownInDepth: true, fixed: ['parent', 'shortName'] },
  import: { listedIn: ['tagKeys/*'] },
  deletion: {
    refused: {
      contents: ['tagHolds'],
      // Bindings are listed only by the resource that they are on.
      unlistedUsers: (name) => {
        const search = onRealCloud(
          `gcloud asset search-all-resources --scope=organizations/ID --query='tagValueIds:${name}'`,
        );
        return advice`Delete its tag bindings first; a deleted resource keeps them until it is purged. Find them with: ${search}`;
      },
    },
  },
  lock: { per: 'parent', with: 'tagKeys' },
  permissions: usualPermissions('resourcemanager.tagValues'),
});

const binding = refine('cloudresourcemanager.tagBindings', {
  example: { parent: '//cloudresourcemanager.googleapis.com/folders/1001', tagValue: 'tagValues/281474976710002' },
  naming: { foundBy: ['parent', 'tagValue', 'tagValueNamespacedName'] },
  create: {
    refusal: ({ tagValue }) =>
      /^(?!tagValues\/)[\w.:-]+\/[^/]+\/[^/]+$/.test(String(tagValue))
        ? { detail: 'Google takes only tagValues/ID as tagValue.', hint: `Write tagValueNamespacedName: ${tagValue}` }
        : null,
  },
  changes: { knownInDepth: true },
  requests: {
    // The bindings of a regional or zonal resource are on that location's host.
    rewrite: (request, desired) => {
      const location = /\/(?:locations|regions|zones)\/(?!global\/)([a-z\d-]+)\//.exec(textAt(desired, 'parent'))?.[1];
      return location === undefined
        ? request
        : { ...request, service: `${location}-cloudresourcemanager.googleapis.com` };
    },
  },
  import: { listedByFullName: true },
  lock: { per: 'parent', with: 'tagKeys' },
  permissions: {
    ...usualPermissions('resourcemanager.tagValueBindings'),
    update: [],
    read: ['resourcemanager.hierarchyNodes.listTagBindings'],
  },
  fields: { tagValueNamespacedName: { notImported: (binding) => 'tagValue' in binding, moved: { by: 'tagValue' } } },
});

export const refinement = [key, value, binding];
