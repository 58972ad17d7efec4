import type { Plugin } from 'rolldown';

interface Replacement {
  readonly inPackage: string;
  readonly text: string;
  readonly by: string;
  readonly times: number;
}

/**
 * A plugin that replaces texts in the code of packages. After the last bundle, `requireAll` throws unless each `text`
 * was found exactly `times` times: an upgrade that rewords the code would otherwise undo the replacement in silence.
 */
export function replacing(rules: readonly Replacement[]): { readonly plugin: Plugin; requireAll(): void } {
  // By file, because several bundles may hold one file.
  const tallies = rules.map((rule) => ({ ...rule, matches: new Map<string, number>() }));
  const isIn = (id: string, name: string) =>
    id.replaceAll('\\', '/').split('/node_modules/').at(-1)?.startsWith(`${name}/`);
  const handler = (source: string, id: string) => {
    let code = source;
    for (const { text, by, matches } of tallies.filter(({ inPackage }) => isIn(id, inPackage))) {
      const pieces = code.split(text);
      matches.set(id, pieces.length - 1);
      // The blanks keep every column in place, so the source map stays right.
      code = pieces.join(by.padEnd(text.length));
    }
    return { code, map: null };
  };
  const id = rules.map(({ inPackage }) => new RegExp(`node_modules.${inPackage.replace('/', '.')}[\\\\/]`));
  return {
    plugin: { name: 'replacing', transform: { filter: { id }, handler } },
    requireAll() {
      const wrong = tallies.flatMap(({ inPackage, text, times, matches }) => {
        const found = [...matches.values()].reduce((sum, count) => sum + count, 0);
        return found === times ? [] : `${inPackage} has "${text}" ${found} times, not ${times}`;
      });
      if (wrong.length > 0)
        throw new Error(`A replacement of scripts/build/build.ts no longer matches:\n${wrong.join('\n')}`);
    },
  };
}
