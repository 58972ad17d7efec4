// A person who works on prod, in the repository that `init` writes. Dev reads the same playbook.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { AnyCloud } from '../cloud/any-cloud.ts';
import type { PlanDocument } from '../cloud/contract.ts';
import { yamlText } from '../cloud/playbooks.ts';
import { YcCloud } from '../cloud/yandex.ts';
import { type Ended, expectExit } from '../program/cli-process.ts';

export type Keys = Record<string, unknown>;
export type Steps = Record<string, Keys & { input?: Keys; with?: Keys }>;

/** The variable that gives each stack its project or folder. */
export interface Places {
  readonly variable: string;
  readonly dev: string;
  readonly prod: string;
}

/** What a command has printed, and the same run's JSON. */
export interface Screen extends Ended, Pick<PlanDocument, 'steps' | 'diagnostics' | 'undeclared'> {}

export interface Deletion {
  readonly step: string;
  readonly urn: string;
  readonly losesData: boolean;
}

const REPORT = 'report.json';
const UNWRAPPED = { COLUMNS: '10000' };
const NARROW = { COLUMNS: '60' };

export class Person<Cloud extends AnyCloud = AnyCloud> {
  /** The steps with prod's values. The playbook has a variable for prod's place, and for each value that dev lacks. */
  steps: Steps = {};
  applied: Steps = {};
  flags: string[] = [];
  topKeys: Keys;
  /** The command that the person wants to get through. */
  line = 'apply --stack prod';
  /** Blog is a third stack in prod's place, with its own playbook. */
  stack: 'prod' | 'blog' = 'prod';
  /** Otherwise infra.yaml has blog only while the person works on it, as if it were another repository's. */
  listsBlog = false;
  deleted: Deletion[] = [];
  /** A diagnostic that the person has met outside `line`, and reads first. */
  unread: { readonly code: string; readonly screen: Screen } | undefined;
  /** Runs while the files are as that apply has read them. */
  afterDeploy: (() => Promise<void>) | undefined;
  /** The variables that the person has pasted into prod's file. */
  readonly ownValues: Keys = {};
  readonly cloud: Cloud;
  readonly places: Places;
  readonly defaults: Keys;
  /** infra.yaml. */
  readonly settings: Keys & { stacks: Keys };
  readonly #valuesOfDev = new Map<string, unknown>();

  /** `init` has run in the cloud's folder. The person keeps all that it wrote, but for the steps. */
  constructor(cloud: Cloud, places: Places, defaults: Keys = {}) {
    const playbook = parse(cloud.readText('playbook.yaml'));
    this.cloud = cloud;
    this.places = places;
    this.topKeys = playbook;
    this.defaults = { ...playbook.defaults, ...defaults };
    this.settings = parse(cloud.readText('infra.yaml'));
  }

  /** Edits each value where it stands: in the shared playbook, or in prod's file if it is a variable. */
  edit(name: string, input: Keys, keys: Keys = {}): void {
    const step = this.steps[name];
    const part = step?.['use'] === undefined ? 'input' : 'with';
    this.steps = { ...this.steps, [name]: { ...step, ...keys, [part]: { ...step?.[part], ...input } } };
  }

  /** Edits prod alone: each value becomes a variable, and dev's file keeps the present one. */
  vary(name: string, input: Keys, keys: Keys = {}): void {
    const step = this.steps[name];
    const present: Keys = { ...step, ...step?.input, ...step?.with };
    for (const key of Object.keys({ ...input, ...keys }))
      if (!this.#valuesOfDev.has(`${name}_${key}`)) this.#valuesOfDev.set(`${name}_${key}`, present[key]);
    this.edit(name, input, keys);
  }

  remove(name: string): void {
    this.steps = Object.fromEntries(Object.entries(this.steps).filter(([other]) => other !== name));
  }

  /** Applies the steps in dev and in prod. */
  async start(steps: Steps, stacks = 'dev,prod'): Promise<void> {
    Object.assign(this, { steps, applied: steps });
    this.write();
    await this.cloud.confirm('apply --stacks', stacks);
  }

  async deploy(steps = this.steps, ...flags: string[]): Promise<void> {
    this.write(steps);
    await this.carryOut(await this.look(['plan', '--stack', this.stack, ...flags]));
    this.applied = steps;
    await this.afterDeploy?.();
  }

  /** Runs `line` as far as it changes nothing. */
  async plan(): Promise<Screen> {
    this.write();
    return await this.look(this.#planWords());
  }

  /** The same run in a narrow terminal. A continued command is joined, as a shell does. */
  async narrowPlan(): Promise<string> {
    const { stdout, stderr } = await this.cloud.run([...this.#planWords(), '-q'], NARROW);
    return `${stdout}${stderr}`.replace(/ \\\n */g, ' ');
  }

  #planWords(): readonly string[] {
    return [...this.line.replace(/^apply/, 'plan').split(' '), ...this.flags];
  }

  async look(words: readonly string[]): Promise<Screen> {
    const file = join(this.cloud.folder, REPORT);
    const ended = await this.cloud.run([...words, '-q', '--out', `json=${REPORT}`], UNWRAPPED);
    const report = existsSync(file) ? JSON.parse(this.cloud.readText(REPORT)) : {};
    rmSync(file, { force: true });
    return { steps: [], diagnostics: [], undeclared: [], ...report, ...ended };
  }

  /** Pastes the command that a plan ends with. A plan without one must have nothing to do. */
  async carryOut(plan: Screen): Promise<Screen> {
    const command = confirmationIn(plan);
    const done = command === undefined ? plan : await this.look(command);
    expectExit(done, 0);
    if (command !== undefined) this.deleted.push(...deletionsIn(plan));
    return done;
  }

  /** The apply's diagnostic of this code is the next advice. */
  async failToApply(code: string): Promise<void> {
    await this.meet(code, confirmationIn(await this.plan()) ?? []);
  }

  /** The same for any command. */
  async meet(code: string, words: readonly string[]): Promise<void> {
    this.unread = { code, screen: await this.look(words) };
  }

  /** Runs a command as it is printed, and confirms it. */
  async paste(command: string): Promise<void> {
    const [line = '', file] = command.split(' > ');
    const words = wordsOf(line);
    if (line.startsWith('yc ') && this.cloud instanceof YcCloud) {
      const folder = words.indexOf('--folder-id');
      await this.cloud.yc(...(folder < 0 ? words : words.toSpliced(folder, 2)));
      return;
    }
    const isPlain = /^infra (unlock|import)/.test(line);
    const ended = isPlain ? await this.cloud.run(words, UNWRAPPED) : await this.carryOut(await this.look(words));
    expectExit(ended, 0);
    if (file !== undefined) this.cloud.writeText(file, ended.stdout);
  }

  write(steps = this.steps): void {
    const hasBlog = this.listsBlog || this.stack === 'blog';
    const blog = { playbooks: ['blog.yaml'], workload: ['envs/prod.yaml'] };
    const stacks = { ...(hasBlog && { blog }), ...this.settings.stacks };
    this.cloud.writeText('infra.yaml', yamlText({ ...this.settings, stacks }));
    const playbook = { ...this.topKeys, defaults: this.defaults };
    if (this.stack === 'prod') this.#writeShared(playbook, steps);
    else {
      const workflow = Object.entries(steps).map(([step, keys]) => ({ step, ...keys }));
      this.cloud.writeText('blog.yaml', yamlText({ ...playbook, metadata: { name: 'blog' }, workflow }));
    }
  }

  #writeShared(playbook: Keys, steps: Steps): void {
    const { variable, dev, prod } = this.places;
    const [ofDev, ofProd]: [Keys, Keys] = [{ [variable]: dev }, { [variable]: prod }];
    const placed = (value: unknown, place: string) => JSON.parse(JSON.stringify(value).replaceAll(prod, place));
    const withVariables = (step: string, keys: Keys): Keys => {
      const entries = Object.entries(keys).map(([key, value]) => {
        const name = `${step}_${key}`;
        if (key === 'input' || key === 'with') return [key, withVariables(step, Object(value))];
        if (!this.#valuesOfDev.has(name)) return [key, value];
        [ofDev[name], ofProd[name]] = [this.#valuesOfDev.get(name), value];
        const isOptional = ofDev[name] === undefined || value === undefined;
        return [key, `{{ workload.${name}${isOptional ? ' | default(omit)' : ''} }}`];
      });
      return Object.fromEntries(entries);
    };
    const literal = Object.entries(steps).map(([step, keys]) => ({ step, ...withVariables(step, keys) }));
    const workflow = placed(literal, `{{ workload.${variable} }}`);
    this.cloud.writeText('playbook.yaml', yamlText({ ...playbook, workflow }));
    this.cloud.writeText('envs/dev.yaml', yamlText(placed(ofDev, dev)));
    this.cloud.writeText('envs/prod.yaml', yamlText({ ...ofProd, ...this.ownValues }));
  }
}

const wordsOf = (command: string) => command.replaceAll("'", '').split(' ').slice(1);

export function confirmationIn({ stdout }: Screen): readonly string[] | undefined {
  const [command] = /infra \w+ .*--confirm \w+.*/.exec(stdout) ?? [];
  return command === undefined ? undefined : wordsOf(command);
}

export function deletionsIn({ steps, undeclared }: Screen): readonly Deletion[] {
  return steps
    .filter(({ change, held }) => held === null && ['delete', 'replace'].includes(change))
    .map(({ address, urn, dangers }) => ({
      step: undeclared.find((pruned) => pruned.urn === address)?.step ?? address,
      urn: urn ?? address,
      losesData: dangers.includes('data-loss'),
    }));
}
