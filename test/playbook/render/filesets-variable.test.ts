import { expect, test } from 'vitest';
import { isInUnlisted, traitsOf } from '../../../src/playbook/render/filesets-variable.ts';

const FILESETS = { site: { 'a.html': 'site/a.html', '{{b}}.html': 'site/{{b}}.html' }, unbuilt: {} };

test('names with braces are no templates, and an empty fileset is unlisted', () => {
  expect(traitsOf(FILESETS)).toEqual({ bracedTexts: ['{{b}}.html', 'site/{{b}}.html'], unlisted: ['unbuilt'] });
});

test('any one file may be named in an unlisted fileset, and in no other', () => {
  const paths = [['unbuilt', 'a.js'], ['unbuilt'], ['unbuilt', 'a.js', 'size'], ['site', 'a.js']];
  expect(paths.map((path) => isInUnlisted(FILESETS, path))).toEqual([true, false, false, false]);
});
