import { readFileSync } from 'node:fs';

const IN_PACKAGE = /^(.*\/node_modules\/(?:@[^/]+\/)?[^/]+)\/(.+)$/;

/**
 * Lists the files of packages that a process would load twice. Each copy has its own classes and constants, so
 * `instanceof` and `===` fail in the build alone. A package's ESM and CommonJS forms of one file are two copies too.
 */
export function secondCopies(moduleIds: readonly string[]): string[] {
  const names = moduleIds.flatMap((id) => {
    const [, folder, file] = IN_PACKAGE.exec(id.replaceAll('\\', '/')) ?? [];
    if (file === undefined || id.startsWith('\0') || file.endsWith('.json')) return [];
    const { name, version } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'));
    const anyForm = file.replace(/\b(lib|dist-)?(esm|es|cjs|commonjs)\//, '$1/').replace(/\.[cm]?js$/, '');
    return `${name}@${version}/${anyForm}`;
  });
  return names.filter((name, index) => names.indexOf(name) !== index);
}
