import { ignoreCase, refine } from '../../generic/model/refine.ts';

export const refinement = refine('essentialcontacts.contacts', {
  noun: 'essential contact',
  knownInDepth: true,
  example: {
    parent: 'organizations/123456789012',
    email: 'security@acme.example',
    languageTag: 'en',
    notificationCategorySubscriptions: ['SECURITY'],
  },
  key: ['email'],
  // Google ignores an address in an update.
  fixed: ['email'],
  same: { email: ignoreCase, languageTag: ignoreCase },
  sets: ['notificationCategorySubscriptions'],
});
