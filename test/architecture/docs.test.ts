import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { marked } from 'marked';
import { expect, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const FILES = ['docs', 'fixtures', 'scripts', 'src', 'test'].flatMap(filesBelow);
const PAGES = new Map(
  [...readdirSync(ROOT), ...FILES].filter((path) => path.endsWith('.md')).map((path) => [path, readPage(path)]),
);

const FULL_PATH = /(?<![\w./-])(?:docs|fixtures|scripts|src|test)\/[\w./<>*-]*/g;
/** A source file that is named by the end of its path, such as `generic/locks.ts`. */
const PATH_END = /^[\w/-]+\.(?:ts|mjs)$/;
/** Placeholders, a user's own script, and the files that the page on adding a Google kind has its reader write. */
const EXAMPLE = /[<*]|^scripts\/startup\.sh$|\/pubsub-schema\./;

function filesBelow(folder: string): string[] {
  const names = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' });
  return names.map((name) => [folder, ...name.split(sep)].join('/'));
}

function readPage(path: string) {
  const links: string[] = [];
  const anchors: string[] = [];
  const code: string[] = [];
  marked.walkTokens(marked.lexer(readFileSync(join(ROOT, path), 'utf8')), (token) => {
    if (token.type === 'link' || token.type === 'image') links.push(token.href);
    if (token.type === 'heading') anchors.push(anchorOf(token.text));
    if (token.type === 'codespan' || token.type === 'code') code.push(token.text);
  });
  return { links, anchors, code };
}

/** As GitHub makes it. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

function leadsSomewhere(page: string, link: string): boolean {
  const [file = '', anchor] = link.split('#');
  const target = file === '' ? page : join(dirname(page), file).split(sep).join('/');
  if (anchor === undefined) return existsSync(join(ROOT, target));
  return PAGES.get(target)?.anchors.includes(anchor) === true;
}

test('every relative link of the Markdown files leads to a file and a heading', () => {
  const broken = [...PAGES].flatMap(([page, { links }]) =>
    links.filter((link) => !/^\w+:/.test(link) && !leadsSomewhere(page, link)).map((link) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

test('every path of the repository that a Markdown file names exists', () => {
  const missing = [...PAGES].flatMap(([page, { code }]) => {
    const paths = code.flatMap((text) => text.match(FULL_PATH) ?? []).filter((path) => !existsSync(join(ROOT, path)));
    const ends = code.filter((text) => PATH_END.test(text) && !FILES.some((file) => `/${file}`.endsWith(`/${text}`)));
    return [...new Set([...paths, ...ends])].filter((path) => !EXAMPLE.test(path)).map((path) => `${page}: ${path}`);
  });
  expect(missing).toEqual([]);
});

/** A page, with its anchor or its quoted heading: `docs/ci.md#limits`, or `"Limits" in docs/ci.md`. */
const POINTER = /(?:"([^"\n]+)" in )?(?<![\w./-])(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g;

test('every page and heading of the manual that the source names exists', () => {
  const sources = FILES.filter((path) => /^src\/.*\.(?:ts|ya?ml)$/.test(path));
  const pointers = sources.flatMap((source) =>
    [...readFileSync(join(ROOT, source), 'utf8').matchAll(POINTER)].map(([, heading, page = '', anchor]) => ({
      source,
      link: [page, heading === undefined ? (anchor ?? []) : anchorOf(heading)].flat().join('#'),
    })),
  );
  expect(pointers.map(({ link }) => link)).toContain('docs/guides/teams.md#postgresql');
  expect(pointers.filter(({ link }) => !leadsSomewhere('README.md', link))).toEqual([]);
});
