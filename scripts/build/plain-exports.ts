import type { Plugin } from 'rolldown';

const GETTER =
  /^Object\.defineProperty\(exports, (['"][\w$]+['"]), \{\s*enumerable: true,\s*get: function ?\(\) \{\s*return ([\w$]+);\s*\}\s*\}\);/gm;
const CONSTANT = /^(?:const|(?:async )?function\*?) ([\w$]+)/gm;

/**
 * rolldown gives each export of a shared chunk a getter, in case its value changes. Constants and functions need none,
 * and V8 would load over a thousand of them at each start. The exports end a chunk, so its source map stays right.
 */
export const plainExports: Plugin = {
  name: 'plain-exports',
  renderChunk(code) {
    const constants = new Set(Array.from(code.matchAll(CONSTANT), ([, name]) => name));
    const plain = (getter: string, key: string, name: string) =>
      constants.has(name) ? `exports[${key}] = ${name};` : getter;
    return { code: code.replace(GETTER, plain), map: null };
  },
};
