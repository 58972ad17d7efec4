import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../program/cli-process.ts';

const FOLDER = join(ROOT, 'docs/cookbook');
/** The environment variables that the recipes read. */
export const VARIABLES = { STRIPE_KEY: 'the-first-key' };
export const RECIPES = readdirSync(FOLDER).flatMap((page) =>
  readFileSync(join(FOLDER, page), 'utf8')
    .split(/^## /m)
    .slice(1)
    .map((section) => ({
      page,
      task: section.split('\n')[0],
      text: /^```yaml\n(.*?)^```/ms.exec(section)?.[1] ?? '',
      // A further file of a recipe follows its name and a colon.
      files: [...section.matchAll(/`([\w/]*\.\w+)`:\n\n```\w+\n(.*?)^```/gms)].map(([, name = '', text = '']) => ({
        name,
        text,
      })),
    })),
);
