import { expect, test } from 'vitest';
import { descriptionRule } from '../../../src/providers/yandex/inputs/formats.ts';
import { plainName } from '../../../src/providers/yandex/inputs/names.ts';
import { linked, stepOf } from '../../providers/google/support/steps.ts';

const parent = 'organizations/1';

test.each([
  ['cloudresourcemanager.folders', { parent, display_name: 'R&D team' }, '"&" (U+0026)'],
  ['cloudresourcemanager.projects', { parent, project_id: 'acme_web' }, '"_"'],
  ['cloudresourcemanager.projects', { parent, project_id: 'acme-web', display_name: 'Web – prod' }, 'U+2013'],
  ['cloudresourcemanager.projects', { parent, project_id: 'acme-web', labels: { v: '1.2' } }, '"."'],
  ['iam.serviceAccounts', { project: 'acme-web', account_id: 'web_runner' }, '"_"'],
  ['iam.roles', { parent, name: 'log-reader' }, '"-"'],
])('%s names the refused character of %j', (kind, input, character) => {
  expect(linked([stepOf('it', `${kind}.ensure`, input)]).diagnostics[0]?.detail).toContain(character);
});

test("Yandex's rules name a refused character, and none where only the length is wrong", () => {
  expect(plainName('web_1')).toContain('"_"');
  expect(descriptionRule()('a\u200bb')).toContain('character U+200B is');
  expect(plainName('a'.repeat(64))).not.toContain('character');
});
