// Finds and reads policy files.
import { closeSync, openSync, readSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { type Diagnostic, diagnostic, failure, throwErrors } from '../core/diagnostics.ts';
import { decodeText } from '../core/text/text-encoding.ts';
import { lazily } from '../core/values/value.ts';
import { expandGlobs } from '../playbook/files/globs.ts';
import { readTextFile } from '../playbook/files/playbook-files.ts';
import { Findings } from '../playbook/yaml/diagnostic-collector.ts';
import baseline from './baseline.yaml?raw';
import { type Policy, readPolicyFile } from './policy-file.ts';

export const BASELINE = 'infra/baseline';
const MOST_POLICIES = 1000;
const MOST_BYTES = 1024 * 1024;
const POLICY_FILE = /\.(ya?ml|json)$/i;
/** Also `eu.yaml.txt`, as some editors save it. */
const LIKE_YAML = /\.ya?ml(\.[^/]*)?$/i;
const LIKE_JSON = /\.json(\.[^/]*)?$/i;

/** Reads each file once, and all of them within the limits of one run. Its methods throw DiagnosticError. */
export class PolicySources {
  readonly #cwd: string;
  readonly #isUntrusted: boolean;
  readonly #read = new Map<string, readonly Policy[]>();
  /** Files that a folder or a pattern left out for their extension alone. */
  readonly #passedOver = new Set<string>();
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
    if (!(await stat(path).catch(() => null))?.isDirectory()) return this.#ofFile(path);
    const files = await this.#filesIn(path, '.', (link) => followed(join(path, link)));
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
    if (named.length > 0) await this.#noteOtherExtensions(folder, pattern);
    const files = named.length > 0 ? named : await this.#filesIn(folder, pattern, follow);
    if (files.length > 0) return this.#ofFiles(files.map((file) => join(folder, file)));
    const hint = pattern.startsWith('infra/') ? `infra ships only ${BASELINE}` : 'correct the pattern, or remove it';
    throw failure('POLICY_INVALID', `${JSON.stringify(pattern)} under policies of infra.yaml matches no file.`, hint);
  }

  /** Throws the errors of all files together. */
  requireValid(): void {
    throwErrors(this.#findings.list());
  }

  /** One for each file that looks like a policy beside those that were read. */
  unreadWarnings(): readonly Diagnostic[] {
    const unread = [...this.#passedOver].filter((path) => !this.#read.has(path));
    return unread.map((path) => {
      const detail = `${relative(this.#cwd, path)} is not read because of its extension, so no policy in it holds.`;
      return diagnostic('POLICY_UNUSED', detail, { hint: 'Rename it like the files beside it, or move it away.' });
    });
  }

  /** The policy files in a folder and its subfolders. */
  async #filesIn(folder: string, pattern: string, follow: typeof followed): Promise<readonly string[]> {
    const files: string[] = [];
    for (const file of await expandGlobs(folder, [`${pattern}/**/*`], follow)) {
      if (POLICY_FILE.test(file)) files.push(file);
      else if (LIKE_YAML.test(file) || LIKE_JSON.test(file)) this.#passedOver.add(join(folder, file));
    }
    return files;
  }

  /** `policies/*.yaml` does not match `policies/eu.yml`. */
  async #noteOtherExtensions(folder: string, pattern: string): Promise<void> {
    const stem = pattern.replace(POLICY_FILE, '');
    if (stem === pattern || !stem.endsWith('*') || stem.endsWith('**')) return;
    const [extension, alike] = [pattern.slice(stem.length), LIKE_JSON.test(pattern) ? LIKE_JSON : LIKE_YAML];
    for (const file of await expandGlobs(folder, [stem]))
      if (!file.endsWith(extension) && alike.test(file)) this.#passedOver.add(join(folder, file));
  }

  async #ofFiles(regularFiles: readonly string[]): Promise<readonly Policy[]> {
    const policies: Policy[] = [];
    for (const path of regularFiles) {
      const text = this.#read.has(path) ? null : smallText(path);
      policies.push(...(text === null ? await this.#ofFile(path) : this.#parse(path, relative(this.#cwd, path), text)));
    }
    return policies;
  }

  async #ofFile(path: string): Promise<readonly Policy[]> {
    const shown = relative(this.#cwd, path);
    return this.#read.get(path) ?? this.#parse(path, shown, await textOf(path, shown));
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

/** Takes a shell's pipe too, and words every problem. */
async function textOf(path: string, shown: string): Promise<string> {
  if (((await stat(path).catch(() => null))?.size ?? 0) > MOST_BYTES) throw tooLarge(shown);
  return (await readTextFile(path, shown)).text;
}

const SMALL_FILE = lazily(() => Buffer.alloc(64 * 1024));

/** A library has many small files, and `textOf` takes longer for one than its parsing. Null leaves the file to it. */
function smallText(regularFile: string): string | null {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(regularFile, 'r');
    const bytes = SMALL_FILE();
    const length = readSync(descriptor, bytes);
    const isWhole = length < bytes.length && readSync(descriptor, bytes, length, 1, null) === 0;
    return isWhole ? decodeText(bytes.subarray(0, length)) : null;
  } catch {
    return null;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function followed(link: string) {
  return stat(link).catch(() => {
    throw failure('FILE_UNREADABLE', `${link} is a symbolic link that leads nowhere.`);
  });
}

function tooLarge(file: string) {
  return failure('POLICY_INVALID', `With ${file}, the policies are larger than 1 MiB.`);
}
