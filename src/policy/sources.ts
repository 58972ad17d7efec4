// Finds and reads policy files.
import { readFileSync, statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { failure, throwErrors } from '../core/diagnostics.ts';
import { decodeText } from '../core/text/text-encoding.ts';
import { expandGlobs } from '../playbook/files/globs.ts';
import { readTextFile } from '../playbook/files/playbook-files.ts';
import { Findings } from '../playbook/yaml/findings.ts';
import baseline from './baseline.yaml?raw';
import { type Policy, readPolicyFile } from './policy-file.ts';

export const BASELINE = 'infra/baseline';
const MOST_POLICIES = 1000;
const MOST_BYTES = 1024 * 1024;

/** Reads each file once, and all of them within the limits of one run. Its methods throw DiagnosticError. */
export class PolicySources {
  readonly #cwd: string;
  readonly #isUntrusted: boolean;
  readonly #read = new Map<string, readonly Policy[]>();
  readonly #findings = new Findings();
  #bytes = 0;
  #policies = 0;

  constructor(cwd: string, isUntrusted: boolean) {
    this.#cwd = cwd;
    this.#isUntrusted = isUntrusted;
  }

  /** The caller's file or folder. */
  async ofPath(given: string): Promise<readonly Policy[]> {
    if (given === BASELINE) return this.#parse(BASELINE, BASELINE, baseline);
    const path = resolve(this.#cwd, given);
    if (!(await stat(path).catch(() => null))?.isDirectory()) return this.#ofFiles([path]);
    const files = await filesIn(path, '.', (link) => followed(join(path, link)));
    if (files.length === 0) throw failure('POLICY_INVALID', `The folder ${given} has no .yaml, .yml or .json file.`);
    return this.#ofFiles(files.map((file) => join(path, file)));
  }

  /** An entry of `policies` in the infra.yaml of `folder`. */
  async ofPattern(pattern: string, folder: string): Promise<readonly Policy[]> {
    if (pattern === BASELINE) return this.ofPath(pattern);
    const follow = (link: string) => {
      if (!this.#isUntrusted) return followed(join(folder, link));
      throw failure('POLICY_INVALID', `${link} is a symbolic link, and --untrusted follows none.`);
    };
    const named = await expandGlobs(folder, [pattern], follow);
    const files = named.length > 0 ? named : await filesIn(folder, pattern, follow);
    if (files.length > 0) return this.#ofFiles(files.map((file) => join(folder, file)));
    const hint = pattern.startsWith('infra/') ? `infra ships only ${BASELINE}` : 'correct the pattern, or remove it';
    throw failure('POLICY_INVALID', `${JSON.stringify(pattern)} under policies of infra.yaml matches no file.`, hint);
  }

  /** Throws the errors of all files together. */
  requireValid(): void {
    throwErrors(this.#findings.list());
  }

  async #ofFiles(paths: readonly string[]): Promise<readonly Policy[]> {
    const policies: Policy[] = [];
    for (const path of paths) {
      const shown = relative(this.#cwd, path);
      policies.push(...(this.#read.get(path) ?? this.#parse(path, shown, await textOf(path, shown))));
    }
    return policies;
  }

  #parse(key: string, shown: string, text: string): readonly Policy[] {
    const known = this.#read.get(key);
    if (known !== undefined) return known;
    this.#bytes += text.length;
    if (this.#bytes > MOST_BYTES) throw tooLarge(shown);
    const policies = readPolicyFile(text, shown, this.#findings);
    this.#policies += Math.max(policies.length, 1);
    if (this.#policies > MOST_POLICIES)
      throw failure('POLICY_INVALID', `With ${shown}, there are more than 1,000 policies.`);
    this.#read.set(key, policies);
    return policies;
  }
}

/** A library has many small files, and an asynchronous read of each takes longer than its parsing. */
async function textOf(path: string, shown: string): Promise<string> {
  const info = unlessFailed(() => statSync(path));
  if (info !== null && info.size > MOST_BYTES) throw tooLarge(shown);
  const decoded = info?.isFile() ? unlessFailed(() => decodeText(readFileSync(path))) : null;
  // The usual reader takes a shell's pipe, and words every problem.
  return decoded?.kind === 'text' ? decoded.text : (await readTextFile(path, shown)).text;
}

function unlessFailed<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}

/** The policy files in a folder and its subfolders. */
async function filesIn(folder: string, pattern: string, follow: typeof followed): Promise<readonly string[]> {
  return (await expandGlobs(folder, [`${pattern}/**/*`], follow)).filter((file) => /\.(ya?ml|json)$/.test(file));
}

function followed(link: string) {
  return stat(link).catch(() => {
    throw failure('FILE_UNREADABLE', `${link} is a symbolic link that leads nowhere.`);
  });
}

function tooLarge(file: string) {
  return failure('POLICY_INVALID', `With ${file}, the policies are larger than 1 MiB.`);
}
