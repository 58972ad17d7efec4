// Finds the file that `use` names. Nothing is downloaded.

import { dirname, join, relative, resolve } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { isInside } from '../../core/file-paths.ts';
import type { AllowedFolder } from '../../core/steps/local-files.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { confinement, realPathOf } from '../files/allowed-paths.ts';
import { type ModuleFile, readNonEmptyFile } from '../files/playbook-files.ts';
import { exists, readRecorder } from '../files/read-recorder.ts';
import { shippedNames, shippedText } from './shipped-modules.ts';

const SHIPPED = /^infra\/([^./]*)$/;
const RELATIVE = /^\.\.?\//;
const IN_PACKAGE = /^((?:@[\w-][\w.-]*\/)?[\w-][\w.-]*)\/(.+)$/;
const ENDING = /\.(?:ya?ml|json)$/;
const FORMS = 'write ./modules/queue.yaml, "@acme/modules/queue.yaml" or infra/<name>';

export interface Search {
  /** The folder of the playbook that is run. */
  readonly root: string;
  /** The module that has the `use`; null for that playbook. */
  readonly from: ModuleFile | null;
  readonly allowedFolders: readonly AllowedFolder[];
  readonly isUntrusted: boolean;
}

/** Throws DiagnosticError. */
export async function readModuleFile(use: string, search: Search): Promise<ModuleFile> {
  const shipped = SHIPPED.exec(use)?.[1];
  if (shipped !== undefined) return { path: use, home: null, text: readShipped(shipped) };
  if (!ENDING.test(use)) throw failure('INVALID_VALUE', `${use} is not a .yaml, .yml or .json file.`, FORMS);
  const root = realPathOf(search.root);
  const folder = resolve(root, dirname(search.from?.path ?? '.'));
  const { home, path } = RELATIVE.test(use)
    ? { home: resolve(root, search.from?.home ?? '.'), path: resolve(folder, use) }
    : findInPackage(use, folder, { ...search, root });
  const confine = confinement(home, search.allowedFolders, home === root ? 'playbook' : 'package');
  confine(relative(home, path));
  const { text } = await readNonEmptyFile(path, use);
  return { path: relative(root, realPathOf(path)), home: relative(root, home), text };
}

function readShipped(name: string): string {
  const text = shippedText(name);
  if (text !== null) return text;
  const all = shippedNames().map((one) => `infra/${one}`);
  const hint = didYouMean(`infra/${name}`, all) ?? `modules: ${all.join(', ')}`;
  throw failure('INVALID_VALUE', `No module infra/${name} ships with infra.`, hint);
}

/** Looks where Node does: in `node_modules` of the folder and of each folder above it. */
function findInPackage(use: string, start: string, { root, allowedFolders, isUntrusted }: Search) {
  const [, name, file] = IN_PACKAGE.exec(use) ?? [];
  if (name === undefined || file === undefined)
    throw failure('INVALID_VALUE', `${use} starts with neither ./, ../ nor a package's name.`, FORMS);
  for (const folder of foldersUpFrom(start)) {
    const home = readRecorder.getStore()?.packageHome(folder, name) ?? join(folder, 'node_modules', name);
    if (isUntrusted) {
      // An untrusted playbook must not learn what is installed elsewhere.
      if (![{ path: root }, ...allowedFolders].some(({ path }) => path === home || isInside(home, path))) continue;
      confinement(root, allowedFolders)(relative(root, home));
    }
    if (exists(home)) return { home, path: join(home, file) };
  }
  const where = isUntrusted ? " inside the playbook's folder or --allow-path, as --untrusted demands" : '';
  const hint = `for a file of your own, write ./${use}; for a package, run npm install ${name}`;
  throw failure('FILE_UNREADABLE', `${use}: no package ${name} is in a node_modules folder${where}.`, hint);
}

function foldersUpFrom(folder: string): readonly string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...foldersUpFrom(dirname(folder))];
}
