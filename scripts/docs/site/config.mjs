// VitePress's configuration. scripts/docs/site.mjs copies it beside the pages, and writes the sidebar.
import { readFileSync } from 'node:fs';

const sidebar = JSON.parse(readFileSync(new URL('./sidebar.json', import.meta.url), 'utf8'));

/** As GitHub makes it, so that a link works on both. */
function slugify(heading) {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

/** A playbook's `{{ … }}` is no expression for Vue. */
function keepTemplates(markdown) {
  const { rules } = markdown.renderer;
  for (const name of ['code_inline', 'text']) {
    const render = rules[name];
    rules[name] = (...parts) => {
      const html = render(...parts);
      return html.includes('{{') ? `<span v-pre>${html}</span>` : html;
    };
  }
}

/**
 * Drops the words that every page has, and the endings by which "delete" and "deletion" differ. VitePress sends this
 * function's text to the browser, so it can use nothing from outside.
 */
function processTerm(term) {
  const word = term.toLowerCase();
  if (/^(an?|and|are|can|do|does|for|from|how|i|in|is|it|my|of|on|or|that|the|to|what|with)$/.test(word)) return null;
  return word.includes('_') ? word : word.replace(/(?<=\w{4})(ing|ions?|ed|es|e|s)$/, '');
}

export default {
  title: 'infra',
  description: 'Declarative infrastructure without a state file',
  outDir: '../html',
  // Without it, each page would repeat the whole sidebar in its head.
  metaChunk: true,
  // The index of the search is one file, which loads with the first search.
  vite: { build: { chunkSizeWarningLimit: 4000 } },
  markdown: { anchor: { slugify }, attrs: { disable: true }, config: keepTemplates },
  themeConfig: {
    sidebar,
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          // The index has `DIGEST_STALE` whole and in parts. A query has it only whole.
          options: {
            processTerm,
            tokenize: (text) => text.match(/\w+/g)?.flatMap((word) => [...new Set([word, ...word.split('_')])]) ?? [],
          },
          searchOptions: {
            tokenize: (text) => text.match(/\w+/g) ?? [],
            fuzzy: 0.1,
            prefix: true,
            boost: { title: 4, titles: 2, text: 1 },
            boostDocument: (id) => {
              // A grant's list of types has the name of nearly every service.
              if (id.endsWith('#types-in-terraform')) return 0.01;
              // A guide says how to do a task, so it stands before a table that merely has the word.
              return /\/(guides|cookbook|concepts|tutorial|ci)\b/.test(id) ? 1.5 : 1;
            },
          },
        },
      },
    },
  },
};
