// Follows the examples of a page of the manual, as its reader would. ../README.md says what each kind of block means.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { inGroups } from '../../../../src/cli/flag-groups.ts';
import { VERBS } from '../../../../src/cli/program.ts';
import { runInfra } from '../../../support/program/cli-host.ts';
import { environment, ROOT } from '../../../support/program/cli-process.ts';
import { digestIn, sideOf } from '../../../support/program/quoted-output.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { withoutStep, withPart } from './playbook-text.ts';
import { expectShown } from './shown.ts';

interface Block {
  readonly language: string;
  readonly text: string;
}

type Scene = (reader: Reader) => unknown;
type Run = (words: string[]) => Promise<{ code: number | null; stdout: string; stderr: string }>;

/** The user's configuration, in the reader's folder. */
export const CONFIG = '.config/infra/config.yaml';
/** The log of the built-in emulator. */
export const LOG = '.infra/emulator/eventlog.jsonl';

/** The scene of a section that needs no preparation, and has no `console` block to make it a test. */
export const asItStands: Scene = () => {};

/** The playbook that a page's steps go into, until the page or its test writes another. */
const SHOP = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: shop, project: acme-shop, region: europe-west1, reconcile: enforce, auth: { type: gcp_adc } }
workflow: []
`;

const GIT_USER = ['-c', 'user.name=Ann', '-c', 'user.email=ann@acme.example'];
const PROGRESS = /^[⠀-⣿] .*\n/gm;

/** Makes a test of each section that has a scene or a `console` block. The scene runs first, and then the blocks left. */
export function followPage(path: string, scenes: Readonly<Record<string, Scene>> = {}): void {
  const sections = sectionsOf(path);
  const withOutput = [...sections].filter(([, blocks]) => blocks.some(({ language }) => language === 'console'));
  const headings = new Set([...Object.keys(scenes), ...withOutput.map(([heading]) => heading)]);

  async function follow(heading: string, reader: Reader): Promise<void> {
    const later = reader.blocks;
    reader.blocks = [...(sections.get(heading) ?? expect.unreachable(`${path} has no section "${heading}"`))];
    await scenes[heading]?.(reader);
    await reader.rest();
    reader.blocks = later;
  }

  test.each([...headings])(`${path}: %s`, async (heading) => {
    const reader: Reader = new Reader((earlier) => follow(earlier, reader));
    await follow(heading, reader);
    await reader.validateEdits();
    expect.hasAssertions();
  });
}

/** A reader who has all blocks of a page before them. For a page that tells one story, in a test of your own. */
export function wholePage(path: string): Reader {
  const reader = new Reader(() => expect.unreachable('the whole page is played in order'));
  reader.blocks = [...sectionsOf(path).values()].flat();
  return reader;
}

/** Plays the rest of a section without help from the reader's `--emulator`. Nothing may then be left to apply. */
export async function expectToWorkAsTyped(reader: Reader): Promise<void> {
  reader.addsEmulatorFlag = false;
  await reader.rest();
  await reader.type(`infra plan ${reader.playbook} --emulator --detailed-exitcode`);
}

export function sectionsOf(path: string): Map<string, Block[]> {
  const sections = new Map<string, Block[]>();
  let blocks: Block[] = [];
  marked.walkTokens(marked.lexer(readFileSync(join(ROOT, path), 'utf8')), (token) => {
    if (token.type === 'heading') blocks = sections.getOrInsert(token.text, []);
    if (token.type === 'code') blocks.push({ language: token.lang ?? '', text: `${token.text}\n` });
  });
  return sections;
}

export class Reader {
  folder = temporaryFolder();
  /** The file that steps and diffs go into. */
  playbook = 'shop.yaml';
  env: Record<string, string> = {};
  now = () => Date.now();
  /** Turn it off where the page promises that its commands need no cloud as they stand. */
  addsEmulatorFlag = true;
  /** What the last block's commands have printed. A `text` block quotes it. */
  printed = '';
  /** The blocks of the section that are still to play. */
  blocks: Block[] = [];
  /** Plays an earlier section, with its scene, in this folder. */
  readonly after: (heading: string) => Promise<void>;
  #digest = '';
  #hasUnreadEdits = false;

  constructor(after: Reader['after']) {
    this.after = after;
  }

  /** Runs a command on the built-in emulator, at a terminal whose user answers yes. A scene may put another here. */
  run: Run = async (words) => {
    const { folder, now } = this;
    const env = environment(folder, { NO_COLOR: '1', ...this.env });
    const terminal = { tty: true, answers: ['yes'], cwd: folder, home: folder, env, now };
    const addsFlag = this.addsEmulatorFlag && (await needsEmulatorFlag(words));
    return runInfra(addsFlag ? words.toSpliced(1, 0, '--emulator') : words, terminal);
  };

  /** Goes on in the folder of a cloud that the scene controls, and runs the commands there. */
  moveTo(cloud: { readonly folder: string; run: Run }, run: Run = (words) => cloud.run(words)): void {
    this.folder = cloud.folder;
    this.run = run;
  }

  read(name = this.playbook): string {
    const path = join(this.folder, name);
    return name === this.playbook && !existsSync(path) ? SHOP : readFileSync(path, 'utf8');
  }

  write(name: string, text: string): void {
    mkdirSync(dirname(join(this.folder, name)), { recursive: true });
    writeFileSync(join(this.folder, name), text, { mode: 0o600 });
    if (text.includes('apiVersion: infra/v1') && /^workflow:/m.test(text) && !/^kind: Module/m.test(text))
      this.playbook = name;
  }

  remove(...names: string[]): void {
    for (const name of names) rmSync(join(this.folder, name), { recursive: true });
  }

  edit(before: string, after: string, name = this.playbook): void {
    expect(this.read(name)).toContain(before);
    writeFileSync(
      join(this.folder, name),
      this.read(name).replace(before, () => after),
    );
  }

  /** Puts steps or top-level keys into the playbook. A step takes the place of the one that has its name. */
  add(yaml: string): void {
    this.write(this.playbook, withPart(this.read(), yaml));
    this.#hasUnreadEdits = true;
  }

  removeStep(name: string): void {
    this.write(this.playbook, withoutStep(this.read(), name));
  }

  /** Plans the playbook, and returns the report on one line. */
  async plan(): Promise<string> {
    return (await this.type(`infra plan ${this.playbook}`)).replace(/\s+/g, ' ');
  }

  /** Adds the steps, if any, and applies the playbook. */
  async apply(steps?: string): Promise<void> {
    if (steps !== undefined) this.add(steps);
    await this.plan();
    await this.type('infra apply --confirm DIGEST');
  }

  /** Runs a line of the page. It must exit with 0, or with the code of its comment: `# exit 2`. */
  async type(line: string): Promise<string> {
    const [, command = '', comment = ''] = /^(.*?)(?: +# (.*))?$/s.exec(line) ?? [];
    const typed = command.replace(/\bDIGEST\b/, this.#digest).match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? [];
    const [program, ...words] = typed.map((word) => word.replace(/(['"])(.*?)\1/g, '$2'));
    if (program === 'git') return this.#git(words);
    expect(program).toBe('infra');
    const { code, stdout, stderr } = await this.run(words);
    const output = stdout + stripVTControlCharacters(stderr).replace(PROGRESS, '');
    expect(code, `${line}\n${output}`).toBe(Number(/\bexits? (\d+)/.exec(comment)?.[1] ?? 0));
    this.#digest = digestIn(stdout) || this.#digest;
    this.#hasUnreadEdits = false;
    return output;
  }

  /** Takes the next block without playing it, and returns its text. */
  take(): string {
    return (this.blocks.shift() ?? expect.unreachable('the section has no further block')).text;
  }

  async next(): Promise<void> {
    const language = this.blocks[0]?.language;
    const text = this.take();
    const name = /^# (\S+\.\w+)\n/.exec(text)?.[1];
    if (language === 'console') await this.#session(text);
    else if (language === 'sh') await this.#script(text);
    else if (language === 'text') expectShown(this.printed, text);
    else if (language === 'diff') this.#patch(text.replace(/^# \S+\n/, ''), name);
    else if (name !== undefined) this.#save(name, text);
    else if (language === 'yaml') this.add(text);
    else expect.unreachable(`the scene must take() this block:\n${text}`);
  }

  async rest(): Promise<void> {
    while (this.blocks.length > 0) await this.next();
  }

  /** An example that no command has read must at least be valid. */
  async validateEdits(): Promise<void> {
    if (this.#hasUnreadEdits) await this.type(`infra validate ${this.playbook}`);
  }

  #git(words: string[]): string {
    const env = environment(this.folder, { GIT_CONFIG_NOSYSTEM: '1' });
    return execFileSync('git', [...GIT_USER, ...words], { cwd: this.folder, env, encoding: 'utf8', stdio: 'pipe' });
  }

  #save(name: string, text: string): void {
    this.write(name, text);
    this.#hasUnreadEdits ||= name === this.playbook;
  }

  async #session(text: string): Promise<void> {
    this.printed = '';
    for (const part of text.replaceAll('\\\n', '').split(/^\$ /m).slice(1)) {
      const [line = '', ...quote] = part.trimEnd().split('\n');
      const output = await this.type(line);
      if (quote.some((one) => one !== '…')) expectShown(output, quote.join('\n'));
      this.printed += output;
    }
  }

  async #script(text: string): Promise<void> {
    this.printed = '';
    const lines = text.replaceAll('\\\n', '').split('\n');
    for (const line of lines.filter((one) => /^[^#]/.test(one))) this.printed += await this.type(line);
  }

  /** A diff may show its lines at any indentation. */
  #patch(diff: string, name = this.playbook): void {
    const [before, after] = [sideOf(diff, '+'), sideOf(diff, '-')];
    const indented = (text: string, depth: number) => text.replace(/^(?=.)/gm, ' '.repeat(depth));
    const depth = [0, 2, 4, 6, 8, 10].find((one) => `\n${this.read(name)}`.includes(`\n${indented(before, one)}`)) ?? 0;
    this.edit(indented(before, depth), indented(after, depth), name);
    this.#hasUnreadEdits = true;
  }
}

async function needsEmulatorFlag([verb, ...words]: string[]): Promise<boolean> {
  if (['--emulator', '--offline', '--replay'].some((flag) => words.includes(flag))) return false;
  const loaded = await VERBS.find(([name]) => name === verb)?.[2]();
  return inGroups(loaded?.command.flags ?? []).some(({ flag }) => flag.syntax === '--emulator');
}
