// Builds the manual as a site with search, in .site/html. With --serve it serves the site on loopback instead.
// With --install it only fetches the site's packages, which a test can't do.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix, sep } from 'node:path';
import { loadSource, root } from '../build/load-source.ts';
import { KIND_EXPORTS, kindIndex, kindPages } from './site/kind-pages.mjs';

const work = join(root, '.site');
const pages = join(work, 'pages');
const read = (path) => readFileSync(join(root, path), 'utf8');

const SOURCES = [
  ...readdirSync(root).filter((name) => name.endsWith('.md')),
  ...readdirSync(join(root, 'docs'), { recursive: true }).map((name) => `docs/${name.replaceAll(sep, '/')}`),
].filter((path) => /\.(md|svg|png)$/.test(path));
/** The search is for those who use infra. It would find these pages for nearly every word. */
const UNSEARCHED = /^(CHANGELOG|CONTRIBUTING|CODE_OF|docs\/(README|architecture|adding-a-kind|decisions|maintainers))/;
const LINK = /(?<!!)\[([^\]]+)\]\((?!\w+:|#)([^)#]+)(#[^)]*)?\)/g;
/** The build keeps all pages in memory, and a heap that grows by steps is collected again and again. */
const LARGE_HEAP = ['--max-semi-space-size=128', '--initial-old-space-size=2048'];

install();
if (process.argv.includes('--install')) process.exit(0);
rmSync(pages, { recursive: true, force: true });
for (const path of SOURCES)
  write(pagePath(path), path.endsWith('.md') ? pageText(path) : readFileSync(join(root, path)));
const manual = SOURCES.filter((path) => path.endsWith('.md') && !UNSEARCHED.test(path)).map(read);
const kinds = kindPages(await loadSource(KIND_EXPORTS), manual);
for (const { kind, text } of kinds) write(`docs/kinds/${kind}.md`, text);
write('docs/kinds/index.md', kindIndex(kinds));
write('.vitepress/sidebar.json', JSON.stringify(sidebar()));
write('.vitepress/config.mjs', read('scripts/docs/site/config.mjs'));
if (process.argv.includes('--serve')) vitepress('dev', '--host', '127.0.0.1');
else {
  vitepress('build');
  console.log(`The site is in ${join(work, 'html')}, for any web server. \`npm run site -- --serve\` shows it here.`);
}

/** Only the first build needs the network. */
function install() {
  const [lock, installed] = ['scripts/docs/site/package-lock.json', '.site/package-lock.json'];
  if (existsSync(join(work, 'node_modules/vitepress')) && read(installed) === read(lock)) return;
  for (const name of ['package.json', 'package-lock.json'])
    cpSync(join(root, 'scripts/docs/site', name), join(work, name));
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: work, stdio: 'inherit' });
}

function vitepress(command, ...flags) {
  const program = join(work, 'node_modules/vitepress/bin/vitepress.js');
  execFileSync(process.execPath, [...LARGE_HEAP, program, command, 'pages', ...flags], { cwd: work, stdio: 'inherit' });
}

function write(path, content) {
  mkdirSync(dirname(join(pages, path)), { recursive: true });
  writeFileSync(join(pages, path), content);
}

function pagePath(path) {
  return path.replace(/README\.md$/, 'index.md');
}

/** A link to a file that is no page, such as a fixture, stays as text. */
function pageText(path) {
  const text = read(path).replace(LINK, (_, words, target, anchor = '') => {
    const isPage = SOURCES.includes(posix.join(posix.dirname(path), target));
    return isPage ? `[${words}](${pagePath(target)}${anchor})` : words;
  });
  return UNSEARCHED.test(path) ? `---\nsearch: false\n---\n\n${text}` : text;
}

/** It follows docs/README.md: a group for each of its lists, or for a heading without one. */
function sidebar() {
  const groups = read('docs/README.md')
    .split('\n## ')
    .slice(1)
    .map((section) => {
      const [heading, ...lines] = section.split('\n');
      const lists = lines.filter((line) => line.startsWith('- '));
      const inner = lists.map((line) => ({ text: /^- (.*?):/.exec(line)[1], collapsed: true, items: itemsIn(line) }));
      return { text: heading, items: lists.length > 0 ? inner : itemsIn(section) };
    });
  groups.find(({ text }) => text === 'Reference').items.unshift({ text: 'Kinds', link: '/docs/kinds/' });
  groups.find(({ text }) => text === 'Commands').items.push(...commandGroups());
  return groups;
}

/** A group for each table of the commands' index. */
function commandGroups() {
  const sections = read('docs/commands/README.md').split('\n## ').slice(1);
  const commandsIn = (section) =>
    [...section.matchAll(LINK)].map(([, words, target]) => ({
      text: words.replaceAll('`', ''),
      link: `/docs/commands/${target}`,
    }));
  return sections
    .map((section) => ({ text: section.split('\n')[0], collapsed: true, items: commandsIn(section) }))
    .filter(({ items }) => items.length > 0);
}

function itemsIn(text) {
  return [...text.matchAll(LINK)]
    .filter(([, , target]) => target.endsWith('.md'))
    .map(([, words, target]) => ({
      text: words.replaceAll('`', '').replace(/^./, (first) => first.toUpperCase()),
      link: `/${pagePath(posix.join('docs', target))}`,
    }));
}
