// What the scripts share that write files of the repository.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../build/load-source.ts';

/** Empty if there is no such file. */
export function current(path) {
  return existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '';
}

/**
 * Writes the texts that differ, by path. Under --check it only names them, and the npm script that writes them.
 * `lasting` gives the part that counts.
 */
export function keepCurrent(script, texts, lasting = (text) => text) {
  const stale = Object.keys(texts).filter((path) => lasting(current(path)) !== lasting(texts[path]));
  if (!process.argv.includes('--check')) {
    for (const path of stale) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), texts[path]);
    }
  } else if (stale.length > 0) {
    console.error(`Not current: ${stale.join(', ')}. Run \`npm run ${script}\` and commit.`);
    process.exitCode = 1;
  }
}

/** Replaces each part of a page that a `generated` comment names. */
export function fillParts(page, textOf) {
  return page.replace(
    /(<!-- generated: (\w+) -->\n)[\s\S]*?(<!-- end -->)/g,
    (_, start, name, end) => `${start}\n${textOf(name)}\n\n${end}`,
  );
}

export function quoted(words) {
  return [...new Set(words)].map((word) => `\`${word}\``).join(', ');
}

export function table(head, rows) {
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
