import { describeEdits, swapped } from '../support/verdicts.ts';

describeEdits('essentialcontacts.contacts', [
  ['email', 'ann@acme.example', 'Ann@Acme.example', 'same'],
  ['email', 'ann@acme.example', 'bob@acme.example', 'fixed'],
  ['languageTag', 'en-GB', 'en-gb', 'same'],
  ['languageTag', 'en-GB', 'de', 'update'],
  swapped('notificationCategorySubscriptions', 'SECURITY', 'BILLING', 'same'),
]);
