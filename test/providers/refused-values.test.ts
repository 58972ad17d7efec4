import { expect, test } from 'vitest';
import { memberProblem } from '../../src/providers/google/iam/members.ts';
import { descriptionRule } from '../../src/providers/yandex/inputs/formats.ts';
import { plainName } from '../../src/providers/yandex/inputs/names.ts';
import { word } from '../../src/providers/yandex/yc/answers.ts';
import { linked, stepOf } from './google/support/steps.ts';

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

test.each([
  ['principalSet://iam.googleapis.com/my-pool/attribute.repository/acme/web', true],
  ['principal://iam.googleapis.com/projects/1/my-pool/subject/ci', true],
  ['principalSet://iam.googleapis.com/workforcePools/staff/*', true],
  ['principalSet://iam.googleapis.com/locations/global/workforcePools/staff/*', false],
  ['principal://iam.googleapis.com/projects/-/serviceAccounts/ci@acme-web.iam.gserviceaccount.com', false],
  ['principalSet://cloudresourcemanager.googleapis.com/projects/1/type/ServiceAccount', false],
])('%s is too short: %s', (member, isShort) => {
  expect(memberProblem(member, {})).toEqual(
    isShort ? expect.objectContaining({ detail: expect.stringContaining('full form') }) : null,
  );
});

test('a zone or other word in an answer of yc may not look like a flag', () => {
  expect(['--malformed', 'ru-central1-a'].map((zone) => word.safeParse(zone).success)).toEqual([false, true]);
});
