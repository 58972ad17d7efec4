import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'rolldown';

/** `import text from './page.css?raw'` gives the file's text, as in Vite. */
export const rawImports: Plugin = {
  name: 'raw-imports',
  resolveId: {
    filter: { id: /\?raw$/ },
    handler: (source, importer = '') => `\0${join(dirname(importer), source)}`,
  },
  load: {
    filter: { id: /\?raw$/ },
    handler: (id) => ({ code: readFileSync(id.slice(1, -'?raw'.length), 'utf8'), moduleType: 'text' }),
  },
};
