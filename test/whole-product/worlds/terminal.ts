import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Diagnostic, Plan } from '@stateless-infra/infra';
import { describeLoss, Judge, type ShownPlan, snapshotOf } from '../judge/judge.ts';
import type { Resource, Snapshot } from '../judge/resource.ts';
import { Dice } from '../simulation/dice.ts';
import { Machine } from '../simulation/world/machine.ts';
import { NO_FAULTS, type Trouble } from '../simulation/world/scheduler.ts';
import type { CloudRequest } from '../simulation/world/things.ts';
import { World } from '../simulation/world/world.ts';

const RESULT = 'result.json';
const LOG = '.infra/eventlog.jsonl';

export interface Command {
  readonly words: readonly string[];
  readonly exitCode: number | null;
  /** Its JSON. A report has the same keys as a plan, as far as they are read here. */
  readonly document: Partial<Plan>;
  /** The plan that it confirmed. */
  readonly shown?: Command | undefined;
}

export interface Problem {
  /** Fixed words, by which failures are counted. */
  readonly sort: string;
  readonly detail: string;
}

/** A checkout and both clouds, inside this process. The judge watches each command that is typed here. */
export class Terminal {
  readonly clouds = new World(new Dice(0));
  readonly story: string[] = [];
  readonly problems: Problem[] = [];
  /** The keys of all resources that a request has removed. */
  readonly removed = new Set<string>();
  /** Every resource that there ever was, as it was first seen. */
  readonly known = new Map<string, Resource>();
  snapshot: Snapshot = new Map();
  troubleOf: (write: string) => Trouble | undefined = () => undefined;
  afterWrite: () => void = () => undefined;
  isWanted: (resource: Resource) => boolean = () => false;
  /** By key: a value that stands for the resource, although no state shows that. */
  readonly aliases = new Map<string, string>();
  readonly #machine = new Machine(this.clouds);
  readonly #restoreDate = this.clouds.takeOverDate();
  readonly #files = new Map<string, string>();
  readonly #seed: number;
  readonly #tellsOutput: boolean;

  /** The seed orders parallel requests. */
  constructor(seed: number, tellsOutput: boolean) {
    this.#seed = seed;
    this.#tellsOutput = tellsOutput;
  }

  fail(sort: string, detail: string): void {
    this.problems.push({ sort, detail });
    this.story.push(`!!! ${sort}: ${detail}`);
  }

  save(texts: Readonly<Record<string, string>>): void {
    for (const [file, text] of Object.entries(texts).filter(([name, one]) => this.#files.get(name) !== one)) {
      this.#files.set(file, text);
      this.#machine.write(file, text);
      this.story.push(`--- ${file}\n${text}`);
    }
  }

  hasFile(file: string): boolean {
    return existsSync(join(this.#machine.folder, file));
  }

  removeFile(file: string): void {
    rmSync(join(this.#machine.folder, file), { force: true });
  }

  /** Types a command, and confirms the plan that it shows, if any. */
  async carryOut(words: readonly string[]): Promise<Command> {
    const shown = await this.type(words);
    const { digest } = shown.document;
    if (!digest) return shown;
    const [verb = '', ...rest] = words;
    return await this.type([verb === 'plan' ? 'apply' : verb, ...rest, '--confirm', digest], shown);
  }

  async type(words: readonly string[], shown?: Command): Promise<Command> {
    const judge = new Judge(this.isWanted);
    let hasWritten = false;
    const judgeLastRequest = () => {
      if (!hasWritten) return;
      judge.see(this.snapshot, this.look());
      this.afterWrite();
    };
    const troubleOf = ({ isWrite, text }: CloudRequest<unknown>) => {
      judgeLastRequest();
      hasWritten = isWrite;
      const trouble = isWrite ? this.troubleOf(text) : undefined;
      if (isWrite) this.story.push(`  > ${text.slice(0, 150)}${trouble ? ` (${trouble})` : ''}`);
      return trouble;
    };
    this.story.push(`$ infra ${words.join(' ')}`);
    const command = { words, shown, ...(await this.#run(words, troubleOf)) };
    judgeLastRequest();
    for (const loss of judge.unannounced(announcementOf(command))) this.fail('a silent loss', describeLoss(loss));
    if (command.exitCode === 1) this.fail('a crash', `infra ${words.join(' ')}`);
    return command;
  }

  async #run(words: readonly string[], troubleOf: (typeof NO_FAULTS)['troubleOf']) {
    const machine = this.#machine;
    const access = words.includes('--yc') ? [] : ['--yc', machine.yc];
    const output = this.#tellsOutput ? ['--out', `json=${RESULT}`] : ['--format', 'json'];
    if (this.#tellsOutput) machine.write(RESULT, '');
    const argv = [...words, ...access, ...output, '--quiet'];
    const { exitCode, stdout, stderr } = await machine.run(argv, new Dice(this.#seed), { ...NO_FAULTS, troubleOf });
    if (this.#tellsOutput) this.story.push(`${stdout}${stderr}[exit ${exitCode}]\n`);
    const document: Command['document'] = JSON.parse((this.#tellsOutput ? machine.read(RESULT) : stdout) || '{}');
    return { exitCode, document };
  }

  /** Takes a new snapshot. */
  look(): Snapshot {
    const now = new Map(snapshotOf(this.clouds.google.state, this.clouds.yandex.state, this.snapshot));
    for (const key of this.snapshot.keys()) if (!now.has(key)) this.removed.add(key);
    for (const [key, resource] of now) {
      const alias = this.aliases.get(key);
      if (alias !== undefined) now.set(key, { ...resource, names: [...resource.names, alias] });
      if (!this.known.has(key)) this.known.set(key, resource);
    }
    this.snapshot = now;
    return now;
  }

  /** Returns a function that gives another terminal the present clouds, time and log. */
  savepoint(): (other: Terminal) => void {
    const { google, yandex, now } = this.clouds;
    const states = JSON.stringify([google.state, yandex.state]);
    const log = this.#machine.read(LOG);
    return (other) => {
      const [ofGoogle, ofYandex] = JSON.parse(states);
      Object.assign(other.clouds.google.state, ofGoogle);
      Object.assign(other.clouds.yandex.state, ofYandex);
      other.clouds.now = now;
      mkdirSync(join(other.#machine.folder, '.infra'), { recursive: true });
      other.#machine.write(LOG, log);
      other.look();
    };
  }

  close(): void {
    this.#restoreDate();
    this.#machine.close();
  }
}

/** No plan shows a rollback, so the report of `recover` may name the users. */
function announcementOf({ words, document, shown }: Command): ShownPlan {
  const { steps = [], diagnostics = [] } = words[0] === 'recover' ? document : (shown?.document ?? {});
  return { steps, diagnostics };
}

/** Those of the command, and of the plan that it confirmed. */
export function diagnosticsOf({ document, shown }: Command): Diagnostic[] {
  const ofSteps = (document.steps ?? []).flatMap(({ diagnostics }) => diagnostics ?? []);
  return [...(document.diagnostics ?? []), ...ofSteps, ...(shown ? diagnosticsOf(shown) : [])];
}
