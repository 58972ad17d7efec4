import { expect, test } from 'vitest';
import { titledProse, titledWords, titlesIn } from '../../../src/views/model/place-names.ts';

const PLACES = { 'folders/100022106361': 'media', 'projects/200022106362': 'shop', enp5p9l2jjtg9mcr91dm: 'web' };
const titleOf = titlesIn(PLACES, () => '');

test.each([
  ['folders/100022106361', ' (media)'],
  ['100022106361', ' (media)'],
  ['serviceAccount:enp5p9l2jjtg9mcr91dm', ' (web)'],
  ['dns_zone/enp5p9l2jjtg9mcr91dm/shop.example.com./CNAME', ' (of web)'],
  ['instance/enp5p9l2jjtg9mcr91dm/viewer/system:allUsers', ' (of web)'],
  ['//cloudresourcemanager.googleapis.com/folders/100022106361', ' (media)'],
  ['https://www.googleapis.com/compute/v1/projects/200022106362/global/networks/a', ' (of shop)'],
  ['folders/100022106361/sinks/a', ' (of media)'],
  ['serviceAccount:200022106362@cloudservices.gserviceaccount.com', ' (of shop)'],
  ['principalSet://iam.googleapis.com/projects/200022106362/locations/global/workloadIdentityPools/ci/*', ' (of shop)'],
])("a place's name follows %s", (value, title) => {
  expect(titleOf(value)).toBe(title);
});

test.each([
  '--folder=folders/100022106361',
  'backup-100022106361',
  'see:folders/100022106361',
  'exports/folders/100022106361',
  'folders/100022106361/a.csv',
  'folders/100022106361.',
  'ann+100022106361@acme.example',
  'enp5p9l2jjtg9mcr91dm.cm.yandexcloud.net.',
  'cr.yandex/enp5p9l2jjtg9mcr91dm/app:1',
  'https://storage.googleapis.com/acme-exports/folders/100022106361',
  'https://acme.example/folders/100022106361',
  'https://web-200022106362.europe-west1.run.app',
  'gs://acme-exports/folders/100022106361/a.csv',
])('%s only contains an id, and gets no name', (value) => {
  expect(titleOf(value)).toBe('');
  expect(titledProse(`It has ${value} now.`, PLACES, [value])).toBe(`It has ${value} now.`);
  expect(titledWords([`a=${value}`], String, PLACES, [value])).toBe(`a=${value}`);
});
