import { expect, test } from 'vitest';
import { titlesIn } from '../../../src/views/model/place-names.ts';

const titleOf = titlesIn({ 'folders/100022106361': 'media', 'projects/200022106362': 'shop' }, () => '');

test.each([
  ['folders/100022106361', ' (media)'],
  ['folders/100022106361/sinks/a', ' (of media)'],
  ['serviceAccount:200022106362@cloudservices.gserviceaccount.com', ' (of shop)'],
  ['principalSet://iam.googleapis.com/projects/200022106362/locations/global/workloadIdentityPools/ci/*', ' (of shop)'],
])("a place's name follows %s", (value, title) => {
  expect(titleOf(value)).toBe(title);
});

test.each([
  '--folder=folders/100022106361',
  'https://acme.example/folders/100022106361',
  'https://web-200022106362.europe-west1.run.app',
  'gs://acme-exports/folders/100022106361/a.csv',
])('%s only contains an id, and gets no name', (value) => {
  expect(titleOf(value)).toBe('');
});
