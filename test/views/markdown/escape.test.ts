import { expect, test } from 'vitest';
import { code, plain } from '../../../src/views/markdown/escape.ts';

/** The text that a reader would copy from the rendered page: tags removed and entities decoded. */
function copied(markdown: string): string {
  return markdown
    .replaceAll(/<[^>]*>/g, '')
    .replaceAll(/&#(\d+);/g, (_, number: string) => String.fromCodePoint(Number(number)));
}

const URNS = [
  'google:iam:binding:projects/acme-web-dev/roles/viewer/user:ann@acme.example',
  'google:iam:binding:organizations/1/roles/owner/principal://iam.googleapis.com/locations/global/workforcePools/p/subject/a@b',
  'google:cloudresourcemanager:folder:organizations/1/R&D_www.acme.example',
  'yandex:vpc:network:b1g/acme/a*b|c/https://acme.example',
];

test.each(URNS)('a URN copied from the rendered page is unchanged: %s', (urn) => {
  expect(copied(code(urn))).toBe(urn);
});

test('an email address in a sentence copies unchanged, and triggers no @mention', () => {
  expect(copied(plain(`give up ${URNS[0]}`))).toBe(`give up ${URNS[0]}`);
  expect(copied(plain('@acme/owners'))).not.toContain('@acme');
  expect(copied(plain('to (@team)'))).not.toContain('@team');
});
