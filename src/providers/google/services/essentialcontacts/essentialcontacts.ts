import { ignoreCase, refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('essentialcontacts', { product: 'Essential Contacts' });

export const refinement = refine('essentialcontacts.contacts', {
  noun: 'essential contact',
  example: {
    parent: 'organizations/123456789012',
    email: 'security@acme.example',
    languageTag: 'en',
    notificationCategorySubscriptions: ['SECURITY'],
  },
  naming: { foundBy: ['email'] },
  changes: {
    knownInDepth: true,
    // Google ignores an address in an update.
    fixed: ['email'],
  },
  compare: { same: { email: ignoreCase, languageTag: ignoreCase } },
  lists: { sets: ['notificationCategorySubscriptions'] },
});
