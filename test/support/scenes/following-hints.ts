// A person who meets a refusal, and does what its hint says.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { AnyCloud } from '../cloud/any-cloud.ts';
import { YcCloud } from '../cloud/yandex.ts';
import { expectExit } from '../program/cli-process.ts';

export type Keys = Record<string, unknown>;
export type Steps = Record<string, Keys & { input?: Keys }>;

interface Finding {
  readonly code: string;
  readonly severity: string;
  readonly address: string | null;
  readonly hint: string | null;
}

const FOREBODING = ['CONFLICT', 'STILL_OWNED', 'NOT_PRUNED', 'FIXED_FIELD_UNKNOWN', 'KEY_STAYS', 'NO_PLAYBOOK'];
export const CLEAN_UP = 'clean-up.yaml';

export class Person<Cloud extends AnyCloud = AnyCloud> {
  steps: Steps = {};
  applied: Steps = {};
  flags: string[] = [];
  topKeys: Keys = {};
  /** The command that the person wants to get through. */
  line = 'apply playbook.yaml';
  /** The steps whose resources the applies have deleted. */
  deleted: string[] = [];
  readonly #unread: Finding[] = [];
  readonly cloud: Cloud;
  readonly defaults: Keys;

  constructor(cloud: Cloud, defaults: Keys) {
    this.cloud = cloud;
    this.defaults = { ...defaults, stack: 'shop', reconcile: 'enforce' };
  }

  edit(name: string, input: Keys, keys: Keys = {}): void {
    const step = this.steps[name];
    this.steps = { ...this.steps, [name]: { ...step, ...keys, input: { ...step?.input, ...input } } };
  }

  remove(name: string): void {
    this.steps = Object.fromEntries(Object.entries(this.steps).filter(([other]) => other !== name));
  }

  async deploy(steps = this.steps, ...flags: string[]): Promise<void> {
    this.write(steps);
    await this.carryOut('apply playbook.yaml', ...flags);
    this.applied = steps;
  }

  async carryOut(line: string, ...flags: string[]): Promise<void> {
    const report = await this.cloud.confirm(line, ...flags);
    for (const { address, change, held } of report.steps ?? []) {
      const pruned = report.undeclared.find(({ urn }: Keys) => urn === address);
      if (held === null && ['delete', 'replace'].includes(change)) this.deleted.push(pruned?.step ?? address);
    }
  }

  /** The apply's diagnostic of this code is the next refusal. */
  async failToApply(code: string): Promise<void> {
    this.write(this.steps);
    await this.meet(code, this.line, ...this.flags, '--confirm', await this.cloud.digestOf(this.line, ...this.flags));
  }

  /** The same for any command. */
  async meet(code: string, line: string, ...flags: string[]): Promise<void> {
    const { steps = [], diagnostics } = await this.cloud.json(line, ...flags);
    const found: Finding[] = [...steps.flatMap((step: Keys) => step['diagnostics']), ...diagnostics];
    this.#unread.push(...found.filter((one) => one.code === code));
  }

  async start(steps: Steps): Promise<void> {
    this.steps = steps;
    await this.deploy();
  }

  /** Runs a command of a hint as it is printed, and confirms it. */
  async paste(command: string): Promise<void> {
    const [program, ...words] = command.replaceAll("'", '').split(' ');
    if (words[0] === 'recover') expectExit(await this.cloud.run(words), 0);
    else if (program === 'infra') await this.carryOut(words.join(' ').replace(/^plan/, 'apply'));
    else if (this.cloud instanceof YcCloud) await this.cloud.yc(...words.slice(0, words.indexOf('--folder-id')));
  }

  /** The first hint of a step that is blocked or held, of a plan that fails, or of a warning that a write won't happen. */
  async refusal(): Promise<Finding | undefined> {
    if (this.#unread.length > 0) return this.#unread.shift();
    this.write(this.steps);
    const line = this.line.replace(/^apply/, 'plan');
    const { steps = [], diagnostics } = await this.cloud.json(line, ...this.flags);
    const ofSteps = (some: Keys[]) => some.flatMap((step) => step['diagnostics']);
    const stopped = steps.filter(({ change, held }: Keys) => change === 'blocked' || held !== null);
    const warned = [...ofSteps(steps), ...diagnostics].filter(({ code }) => FOREBODING.includes(code));
    const found: Finding[] = steps.length === 0 ? diagnostics : [...ofSteps(stopped), ...warned];
    return found.find(({ code, severity, hint }) => severity !== 'note' && code !== 'ACTION_NEEDED' && hint !== null);
  }

  write(steps: Steps, file = 'playbook.yaml'): void {
    const workflow = Object.entries(steps).map(([step, keys]) => ({ step, ...keys }));
    const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults: this.defaults, workflow };
    this.cloud.writeText(file, JSON.stringify({ ...playbook, ...this.topKeys }));
  }
}

type Way = (
  person: Person,
  found: { readonly words: readonly string[]; readonly step: string; readonly hint: string },
) => unknown;

const respell = (person: Person, from: string, to = '') => {
  person.steps = JSON.parse(JSON.stringify(person.steps).replace(from, to));
};

async function runCommands(person: Person, hint: string): Promise<void> {
  person.write(person.steps);
  const commands = /\b(?:infra (?:forget|adopt|plan)|yc) .+?(?=[`)]|, then | and then |$)/g;
  for (const [command] of hint.matchAll(commands)) await person.paste(command);
}

/** The reactions to a hint's words. The first that a hint has counts. */
const WAYS: readonly (readonly [RegExp, Way])[] = [
  [
    /`(infra recover.*?)`, (?:then destroy with --prune|and the next plan deletes it)/,
    (person, { words: [command = ''] }) => {
      person.flags = ['--prune'];
      return person.paste(command);
    },
  ],
  [
    /declare the old grant in its place, and apply with --prune/,
    (person) => Object.assign(person, { steps: person.applied, flags: ['--prune'] }),
  ],
  [
    /Apply this plan, and then the next one/,
    async (person, { hint }) => {
      const { cloud, line, flags } = person;
      const { summary } = await cloud.json(line, ...flags, '--confirm', await cloud.digestOf(line, ...flags));
      expect(summary.deleted).toBe(0);
      await runCommands(person, hint);
    },
  ],
  [
    /^To get a new .*, give it another name/,
    (person, { step, hint }) => {
      person.edit(step, { name: 'second' }, hint.includes('logical_id') ? { logical_id: 'second' } : {});
      if (hint.includes('--prune')) person.flags.push('--prune');
    },
  ],
  [
    /another name and logical_id to each step that moves to ([\w-]+)/,
    (person, { words: [zone] }) => {
      for (const [name, { input }] of Object.entries(person.steps))
        if (input?.['zone_id'] === zone && person.applied[name]?.input?.['zone_id'] !== zone)
          person.edit(name, { name: `${name}-2` }, { logical_id: `${name}-2` });
      person.flags.push('--prune');
    },
  ],
  [
    /plan with (--(?:replace|take-over) \w+(?: --include-found)?)/,
    (person, { words }) => person.flags.push(...String(words[0]).split(' ')),
  ],
  [/(--take-over) (\w+) deletes it from here/, (person, { words }) => person.flags.push(...words)],
  [/(?:[Ww]ith|plan with) --prune, (?:the old resource is|which deletes it)/, (person) => person.flags.push('--prune')],
  [
    /the step's "revision"/,
    (person, { step }) => {
      person.edit(step, {}, { revision: 2 });
      person.flags = [];
    },
  ],
  [
    /A new one needs another name/,
    (person, { step }) => {
      person.edit(step, { name: 'second' });
      person.flags = [];
    },
  ],
  [
    /take the step out and use --prune/,
    (person, { step }) => {
      person.remove(step);
      person.flags = ['--prune'];
    },
  ],
  [
    /Move the step first, with its former values/,
    async (person, { hint }) => {
      const { steps } = person;
      person.steps = person.applied;
      await runCommands(person, hint);
      person.steps = steps;
    },
  ],
  [/Apply that update first, or in the same plan/, (person) => Object.assign(person, { flags: ['--prune'] })],
  [
    /Send all traffic to the latest revision/,
    (person) => {
      person.edit('app', { traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }] });
      return person.deploy();
    },
  ],
  [
    /Point \S+ elsewhere.*(infra forget .*)/,
    (person, { step, hint, words: [command = ''] }) => {
      if (hint.includes('remove its step')) person.remove(step);
      return person.paste(command);
    },
  ],
  [
    /Apply with (--take-over .*) first/,
    (person, { words }) => person.deploy(person.applied, ...String(words[0]).split(' ')),
  ],
  [
    /apply protect: false first|Apply protect: false to|Turn (\w+) off.*protect: false/,
    async (person, { step, hint, words: [guard] }) => {
      const [off, live] = [guard ? { [guard]: false } : {}, person.applied[step]];
      person.edit(step, off, { protect: false });
      await person.deploy({
        ...person.applied,
        [step]: { ...live, protect: false, input: { ...live?.input, ...off } },
      });
      if (hint.includes('Only then can replace: true')) person.edit(step, {}, { replace: true });
    },
  ],
  [
    /another "?(?:name|logical_id).*(?:--|no )prune|Give this one a new name/,
    (person, { step, hint }) => {
      person.edit(
        step,
        /(another "?|a new )name/.test(hint) ? { name: 'second' } : {},
        hint.includes('logical_id') ? { logical_id: 'second' } : {},
      );
      person.flags = ['--prune'];
    },
  ],
  [
    /list its URN under unprotect/,
    (person, { step, hint }) => {
      person.topKeys = { ...person.topKeys, unprotect: [step] };
      if (hint.includes('--include-found')) person.flags.push('--include-found');
    },
  ],
  [
    /Step (\w+) now means another resource.*in a new step/,
    (person, { words: [step = ''], hint }) => {
      const old = { ...person.applied[step], protect: false, ...(hint.includes('logical_id') && { logical_id: step }) };
      return person.deploy({ ...person.steps, old });
    },
  ],
  [
    /\binfra (?:forget|adopt|plan) /,
    async (person, { step, hint }) => {
      if (hint.includes('with protect: false')) person.edit(step, {}, { protect: false });
      if (hint.includes('Remove its delete step')) person.remove(step);
      if (hint.includes('Apply its step with size: 0'))
        await person.deploy({ it: { ...person.applied['it'], input: { ...person.applied['it']?.input, size: 0 } } });
      if (hint.includes('Give the resource another name')) {
        person.edit(step, { name: 'second' }, hint.includes('logical_id') ? { logical_id: 'second' } : {});
        await person.deploy();
      }
      await runCommands(person, hint);
    },
  ],
  [/allow_restart: true/, (person, { step }) => person.edit(step, {}, { allow_restart: true })],
  [/call it (secret_(\w+))/, (person, { words: [to, from = ''] }) => respell(person, from, to)],
  [/did you mean "(resource\.(\w+))"/, (person, { words: [to, from] }) => respell(person, `.${from} `, `.${to} `)],
];

export interface Scene<Cloud extends AnyCloud = AnyCloud> {
  /** Words of the first hint, so that the scene stays with its refusal. */
  readonly says?: string;
  readonly provoke: (person: Person<Cloud>) => Promise<unknown>;
  /** The work in the cloud, if a hint says to move contents or users. */
  readonly move?: (person: Person<Cloud>) => unknown;
  readonly hints: number;
  readonly deletes?: readonly string[];
}

export async function follow<Cloud extends AnyCloud>(
  person: Person<Cloud>,
  { provoke, move, hints, says = '', deletes = [] }: Scene<Cloud>,
): Promise<void> {
  await provoke(person);
  const followed: string[] = [];
  for (let found = await person.refusal(); found !== undefined; found = await person.refusal()) {
    const hint = found.hint ?? '';
    followed.push(hint);
    expect(followed[0]).toContain(says);
    const [pattern, way] = WAYS.find(([words]) => words.test(hint)) ?? [];
    if (way === undefined || followed.length > 2) throw new Error(`These hints lead nowhere:\n${followed.join('\n')}`);
    await way(person, { words: pattern?.exec(hint)?.slice(1) ?? [], step: found.address ?? '', hint });
    if (/move the \w+ to it/.test(hint)) {
      await person.deploy();
      await move?.(person);
    }
  }
  expect(followed, followed.join('\n')).toHaveLength(hints);
  // The scenes of `orphans` have one orphan, and their hints keep it.
  if (person.line.startsWith('orphans')) expect(existsSync(join(person.cloud.folder, CLEAN_UP))).toBe(false);
  else await person.carryOut(person.line, ...person.flags);
  expect(person.deleted.toSorted()).toEqual(deletes.toSorted());
  if (person.line.startsWith('apply')) expectExit(await person.cloud.plan('--detailed-exitcode'), 0);
}
