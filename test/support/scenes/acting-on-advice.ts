// What a person does on reading a piece of advice: its words, to the letter, and with no thought of dev.
import { expect } from 'vitest';
import { parse } from 'yaml';
import { confirmationIn, deletionsIn, type Keys, type Person } from './person-in-prod.ts';
import { commandsIn, copied, linesToPaste, type ShownAdvice } from './reading-advice.ts';

type Way = (person: Person, advice: ShownAdvice, ...words: string[]) => unknown;

/** Makes the edit that a sentence names. A line to paste takes the place of the same key's plain value. */
function write(person: Person, advice: ShownAdvice, step: string, input: Keys, keys: Keys = {}): void {
  const { inStep, workload, own } = linesToPaste(advice, step);
  const pastedValue = (key: string, plain: unknown) => {
    const variable = `${step}_${key}`;
    const isOwn = variable in own && (key in inStep || variable in person.ownValues);
    if (!isOwn) return inStep[key] ?? own[variable] ?? plain;
    person.ownValues[variable] = own[variable];
    if (variable in workload)
      person.topKeys['workload'] = { ...Object(person.topKeys['workload']), [variable]: workload[variable] };
    const present = person.steps[step];
    return inStep[key] ?? { ...present, ...present?.input, ...present?.with }[key];
  };
  const pasted = (plain: Keys) =>
    Object.fromEntries(Object.entries(plain).map(([key, value]) => [key, pastedValue(key, value)]));
  person.edit(step, pasted(input), pasted(keys));
}

function rename(person: Person, advice: ShownAdvice, step = advice.step): void {
  const { hint } = advice;
  const name = `second-${step}`;
  const input = /(another|a new) name/.test(hint) ? { name } : {};
  write(person, advice, step, input, hint.includes('logical_id') ? { logical_id: name } : {});
  for (const tied of /, and add replace: true to (\w+)/.exec(hint)?.slice(1) ?? []) {
    if (hint.includes('write this')) expect(linesToPaste(advice, tied).inStep).toMatchObject({ replace: true });
    write(person, advice, tied, {}, { replace: true });
  }
  person.flags = hint.includes('--prune') ? ['--prune'] : [];
}

/** Makes the edits of a sentence such as "turn X off and write protect: false in the step S". */
function unprotect(person: Person, advice: ShownAdvice): void {
  const { hint } = advice;
  const guard = /[Tt]urn (\w+) off|(\w+): false under with/.exec(hint)?.slice(1).find(Boolean);
  const named = /(?:off|false|with) in the steps? (\w+(?:, (?!and\b)\w+)*)/.exec(hint)?.[1] ?? advice.step;
  const keys = hint.includes('protect: false') ? { protect: false } : {};
  for (const step of named.split(', ')) write(person, advice, step, guard ? { [guard]: false } : {}, keys);
}

/** Sets the pending edit aside meanwhile. */
async function withAppliedSteps(person: Person, deed: () => unknown): Promise<void> {
  const { steps } = person;
  person.steps = person.applied;
  await deed();
  person.steps = steps;
}

const respell = (person: Person, from: string, to: string) => {
  person.steps = JSON.parse(JSON.stringify(person.steps).replace(from, to));
};

async function runCommands(person: Person, advice: ShownAdvice): Promise<void> {
  person.write();
  for (const command of commandsIn(advice.hint)) await person.paste(copied(advice, command));
}

function replaceIfAnnounced(person: Person, advice: ShownAdvice): void {
  if (/Then, to replace it.*, add replace: true/.test(advice.hint))
    write(person, advice, advice.step, {}, { replace: true });
}

function listPlaybook(person: Person, text: string, file: string): void {
  const [, key = `playbooks: [playbook.yaml, ${file}]`, stack] =
    /`(playbooks: .*?)` under stacks\.(\w+)/.exec(text) ?? [];
  Object.assign(stack === undefined ? person.settings : Object(person.settings.stacks[stack]), parse(key));
}

const putBack: Way = (person) => Object.assign(person, { steps: person.applied });

/** The ways back from a mistake. A person who meant the edit passes them over. */
const WAYS_BACK: readonly (readonly [RegExp, Way])[] = [
  [
    /live value: write (\w+): (\w+)/,
    (person, advice, key, value) => write(person, advice, advice.step.replace(/\W.*/, ''), { [key]: parse(value) }),
  ],
  [/go back to name: ([\w-]+)/, (person, advice, name) => write(person, advice, advice.step, { name })],
  [
    /Step (\w+) now means .* its former name ([\w-]+) again/,
    (person, advice, step, name) => write(person, advice, step, { name }),
  ],
  [/put (?:it|them) back|give the step its former|[Cc]heck the name/, putBack],
];

/** The first that a hint has counts. */
const WAYS: readonly (readonly [RegExp, Way])[] = [
  [
    /`(infra recover.*?)`, (?:then destroy with --prune|and the next plan deletes it)/,
    (person, advice, command) => {
      person.flags = ['--prune'];
      return person.paste(copied(advice, command));
    },
  ],
  [/infra unlock/, runCommands],
  [
    /infra import /,
    async (person, advice) => {
      const command = commandsIn(advice.hint).find((one) => one.includes(person.places.prod)) ?? '';
      const file = 'imported.yaml';
      await person.paste(`${copied(advice, command)} > ${file}`);
      const header = person.cloud.readText(file).replaceAll('<this file>', file);
      for (const next of commandsIn(header)) if (next.includes(file)) await person.paste(next);
      listPlaybook(person, header, file);
    },
  ],
  // The scene does that in the cloud.
  [/^(?:(?!ignore).)*To revoke a grant/s, () => {}],
  [
    /declare the old grant in its place, and apply\./,
    (person) => Object.assign(person, { steps: person.applied, flags: [] }),
  ],
  [
    /Apply this plan, and then the next one/,
    async (person, advice) => {
      const plan = await person.plan();
      expect(deletionsIn(plan)).toEqual([]);
      await person.look(confirmationIn(plan) ?? []);
      await runCommands(person, advice);
    },
  ],
  [
    /another name and logical_id to each step that moves to ([\w-]+)/,
    (person, advice, zone) => {
      for (const [name, { input }] of Object.entries(person.steps))
        if (input?.['zone_id'] === zone && person.applied[name]?.input?.['zone_id'] !== zone)
          rename(person, advice, name);
    },
  ],
  [
    /Give the resource another name.* and apply that/,
    async (person, advice) => {
      rename(person, advice);
      // This apply holds the prune of the old resource.
      await person.look(confirmationIn(await person.plan()) ?? []);
      await runCommands(person, advice);
    },
  ],
  [/[Gg]ive [\w ]+ (?:another (?:name|logical_id)|a new name)|A new one needs another name/, rename],
  [
    /To replace it(?:, without [^,]+)?, add replace: true( and protect: false|)/,
    (person, advice, frees) =>
      write(person, advice, advice.step, {}, { replace: true, ...(frees && { protect: false }) }),
  ],
  [
    /add replace_on: (\[.*?\])/,
    (person, advice, paths) => write(person, advice, advice.step, {}, { replace_on: parse(paths) }),
  ],
  [
    /(?<!Then, to replace it.*)plan with (--(?:replace|take-over) \w+(?: --include-found)?)/,
    (person, _, flags) => person.flags.push(...flags.split(' ')),
  ],
  [/(--take-over) (\w+) deletes it from here/, (person, _, ...flags) => person.flags.push(...flags)],
  [/(?:[Ww]ith|plan with) --prune, (?:the old resource is|which deletes it)/, (person) => person.flags.push('--prune')],
  [
    /the step's "revision"/,
    (person, advice) => {
      write(person, advice, advice.step, {}, { revision: 2 });
      person.flags = [];
    },
  ],
  [
    /take the step out/,
    (person, { step }) => {
      person.remove(step);
      person.flags = ['--prune'];
    },
  ],
  [
    /Move the step first, with its former values/,
    (person, advice) => withAppliedSteps(person, () => runCommands(person, advice)),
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
    /Point .+ elsewhere.*(infra forget [^`\n]*)/s,
    (person, advice, command) => {
      if (advice.hint.includes('remove its step')) person.remove(advice.step);
      return person.paste(copied(advice, command));
    },
  ],
  [
    /Apply with (--take-over .*) first/,
    async (person, advice, flags) => {
      await person.deploy(person.applied, ...flags.split(' '));
      replaceIfAnnounced(person, advice);
    },
  ],
  [
    /list its URN under unprotect|add this to playbook.yaml/,
    (person, { step, hint, shown }) => {
      const [block] = /^ *unprotect:\n(?: .*\n)+/m.exec(shown) ?? [];
      Object.assign(person.topKeys, block === undefined ? { unprotect: [step] } : parse(block));
      if (hint.includes('--include-found')) person.flags.push('--include-found');
    },
  ],
  [
    /Step (\w+) now means another resource.* old_/s,
    async (person, advice, step) => {
      const { steps } = person;
      const further = `old_${step}`;
      person.steps = { ...steps, [further]: { ...person.applied[step] } };
      write(person, advice, further, {}, { protect: false, enabled: undefined });
      await person.deploy();
      person.steps = steps;
    },
  ],
  [
    /[Dd]eclare it again with protect: false/,
    (person, advice) =>
      withAppliedSteps(person, () => {
        write(person, advice, 'it', {}, { protect: false, enabled: undefined });
        return person.deploy();
      }),
  ],
  [
    /apply that first(?!, or stop)|[Aa]pply protect: false/,
    async (person, advice) => {
      await withAppliedSteps(person, () => {
        unprotect(person, advice);
        return person.deploy();
      });
      unprotect(person, advice);
      replaceIfAnnounced(person, advice);
    },
  ],
  [
    /\binfra (?:forget|adopt|plan) /,
    async (person, advice) => {
      const { step, hint } = advice;
      if (/protect: false.*infra adopt/s.test(hint)) unprotect(person, advice);
      if (hint.includes('Remove its delete step')) person.remove(step);
      if (hint.includes('Apply its step with size: 0'))
        await withAppliedSteps(person, () => {
          person.edit('it', { size: 0 });
          return person.deploy();
        });
      await runCommands(person, advice);
    },
  ],
  [/allow_restart: true/, (person, advice) => write(person, advice, advice.step, {}, { allow_restart: true })],
  [/call it (secret_(\w+))/, (person, _, to, from) => respell(person, from, to)],
  [/did you mean "(resource\.(\w+))"/, (person, _, to, from) => respell(person, `.${from} `, `.${to} `)],
];

/** After a mistake, the person takes whichever remedy the text has first. */
export async function actOn(person: Person, advice: ShownAdvice, isMistake: boolean): Promise<void> {
  const offered = [...(isMistake ? WAYS_BACK : []), ...WAYS].flatMap(([pattern, way]) => {
    const match = pattern.exec(advice.hint);
    return match === null ? [] : { way, match };
  });
  const [first] = isMistake ? offered.toSorted((one, other) => one.match.index - other.match.index) : offered;
  if (first === undefined) throw new Error('This advice leads nowhere');
  await first.way(person, advice, ...first.match.slice(1));
}
