// Lists the folders that `filesets` names. Only ignore files are opened here, and no list is stored with a plan:
// `apply` lists again, so that a new file makes the digest stale.

import { dirname, isAbsolute, join, posix, resolve, sep } from 'node:path';
import { type Hint, sentence } from '../../core/command-hints.ts';
import { type Code, diagnosticsOf, shortList } from '../../core/diagnostics.ts';
import type { AllowedFolder, IgnoredFile } from '../../core/steps/local-files.ts';
import type { Filesets } from '../render/filesets-variable.ts';
import { FILESET, type FilesetSpec } from '../syntax/value-types.ts';
import type { WrittenPlaybook } from '../syntax/workflow.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { checkShape, literalValue } from '../yaml/parse-with-schema.ts';
import { nodeAt } from '../yaml/tree.ts';
import { confinement, realPathOf, refuseHidden } from './allowed-paths.ts';
import { Walk } from './fileset-walk.ts';
import { CREATE_IT, type FilesetFolder, hasIgnoreFile, type Ignores, readIgnoreFile } from './ignore-files.ts';
import { type GitQuestions, ignoredUploads } from './ignored-uploads.ts';
import { isMisread, matchesInShell } from './path-patterns.ts';
import { exists } from './read-recorder.ts';

export interface FilesetAccess {
  readonly allowedFolders: readonly AllowedFolder[];
  readonly isUntrusted: boolean;
  /** False for a command that uploads and prunes nothing, and so works without the folders. */
  readonly needsFilesets: boolean;
  /** Set only if the run may upload the files, and so looks for those that git ignores. */
  readonly git?: GitQuestions | undefined;
  /** Receives those files, by their absolute paths. A plan judges the steps that have them. */
  readonly ignored: Map<string, IgnoredFile>;
}

interface Owner {
  /** The playbook that is run. */
  readonly playbook: { readonly fullPath: string };
  /** From that playbook's folder, if the filesets are a module's. */
  readonly modulePath?: string;
  readonly findings: Findings;
}

/** Reports each fileset that is not valid, or that the command needs and can't have. */
export async function listFilesets(
  written: WrittenPlaybook,
  owner: Owner,
  access: FilesetAccess,
): Promise<Filesets | undefined> {
  if (written.filesets === null) return undefined;
  const { findings, modulePath } = owner;
  const ownFolder = modulePath === undefined ? '.' : dirname(modulePath);
  const home = resolve(realPathOf(dirname(owner.playbook.fullPath)), ownFolder);
  const confine = confinement(home, access.allowedFolders, modulePath === undefined ? 'playbook' : 'module');
  const check = (path: string) => {
    confine(path);
    if (access.isUntrusted) refuseHidden(path, home);
  };
  // A module's own paths start at its folder. `/./` keeps a fileset's path from being equal to one of those.
  const hasModules = modulePath !== undefined || written.steps.some(({ tool }) => tool.kind === 'module');
  const pathOf = (folder: string, key: string) => {
    const start = (isAbsolute(folder) ? folder : join(ownFolder, folder)).split(sep).join('/');
    return hasModules ? `${start.replace(/\/$/, '')}/./${key}` : posix.join(start, key);
  };
  const filesets = new Map<string, Filesets[string]>();
  for (const { key: name, value: node } of written.filesets.entries.values()) {
    const what = `filesets.${name}`;
    filesets.set(name, {});
    const spec = checkShape(FILESET.schema(), { key: what, value: literalValue(node), node, findings });
    if (spec === null) continue;
    const report: Listing['report'] = (code, key, detail, hint) => {
      if (access.needsFilesets) findings.add(code, sentence`${what}: ${detail}`, nodeAt(node, [key]), { hint });
    };
    const fullPathOf = (key: string) => resolve(dirname(owner.playbook.fullPath), pathOf(spec.folder, key));
    const keys = await keysOf({ ...access, spec, home, folder: spec.folder, check, report, fullPathOf });
    filesets.set(name, Object.fromEntries(keys.map((key) => [key, pathOf(spec.folder, key)])));
  }
  return Object.fromEntries(filesets);
}

interface Listing extends FilesetFolder, FilesetAccess {
  readonly spec: FilesetSpec;
  readonly fullPathOf: (key: string) => string;
  readonly report: (code: Code, key: keyof FilesetSpec, detail: Hint, hint: Hint | null) => void;
}

/** Empty after an error. */
async function keysOf(listing: Listing): Promise<readonly string[]> {
  const { spec, isUntrusted, report } = listing;
  try {
    listing.check(spec.folder);
    const ignores = await namedIgnores(listing);
    const walk = new Walk(spec, listing, ignores);
    const keys = walk.keys();
    checkPatterns(walk.names, keys, listing);
    if (ignores === null && !isUntrusted) await noteIgnoredFiles(keys, listing);
    return keys;
  } catch (error) {
    for (const problem of diagnosticsOf(error)) report('FILESET_UNREADABLE', 'folder', problem.detail, problem.hint);
    return [];
  }
}

async function namedIgnores(listing: Listing): Promise<Ignores | null> {
  const { ignore_file: path, folder } = listing.spec;
  // The walk reports a missing folder, which is the cause of a missing file in it.
  if (path === undefined || !exists(resolve(listing.home, folder))) return null;
  if (listing.isUntrusted) {
    const detail = `${path} is not opened for an untrusted playbook, so it leaves no file out.`;
    listing.report('FILE_NOT_READ', 'ignore_file', detail, null);
    return null;
  }
  if (listing.spec.missing_ignore_file === 'warn' && !hasIgnoreFile(path, listing)) {
    listing.report('IGNORED_FILES', 'ignore_file', `${path} does not exist, so it leaves no file out.`, CREATE_IT);
    return null;
  }
  const warn = (detail: string, hint: string) => listing.report('PATTERN_UNSUPPORTED', 'ignore_file', detail, hint);
  return await readIgnoreFile(path, listing, warn);
}

function checkPatterns(
  names: readonly string[],
  keys: readonly string[],
  { spec, report, isUntrusted }: Listing,
): void {
  for (const key of ['include', 'exclude'] as const)
    for (const glob of spec[key]?.filter((one) => isMisread(one, names)) ?? []) {
      const detail = `${JSON.stringify(glob)} ${key}s nothing, because only *, ? and ** are wildcards.`;
      const hint = 'write one pattern for each alternative';
      // Node's matcher has no budget, so it gets no pattern of an untrusted playbook.
      const meant = key === 'exclude' && !isUntrusted ? keys.filter((one) => matchesInShell(one, glob)) : [];
      if (meant.length === 0) report('PATTERN_UNSUPPORTED', key, detail, hint);
      else report('INVALID_VALUE', key, `${detail} So ${shortList(meant)} would be uploaded.`, hint);
    }
}

async function noteIgnoredFiles(keys: readonly string[], listing: Listing): Promise<void> {
  const { git } = listing;
  if (git === undefined) return;
  const ofGcloud = await unnamedIgnores('.gcloudignore', listing);
  const found = await ignoredUploads({ ...listing, keys, git, ofGcloud });
  for (const [key, file] of found) listing.ignored.set(listing.fullPathOf(key), file);
}

/** The playbook has not asked for this file, so a broken one only warns. */
async function unnamedIgnores(name: string, listing: Listing): Promise<Ignores | null> {
  try {
    return hasIgnoreFile(name, listing) ? await readIgnoreFile(name, listing) : null;
  } catch (error) {
    for (const problem of diagnosticsOf(error)) {
      const detail = sentence`Its files were not checked against ${join(listing.folder, name)}. ${problem.detail}`;
      listing.report('IGNORED_FILES', 'folder', detail, problem.hint);
    }
    return null;
  }
}
