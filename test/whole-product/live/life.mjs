import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EDITED, FIRST, outsideChange, PRUNED, service } from './playbooks.mjs';

export const PLAYBOOK = 'service.yaml';
/** The exit code of a drift. */
const DIFFERS = 2;
/** The exit code of a run in which a step failed. */
const PARTLY_DONE = 7;
/** The network, its subnet, its reserved range and its private connection. None of them costs money. */
const OF_NETWORK = /^network\//;

/** The stages of the service's life. A stage throws if `infra` does anything but the expected. */
export class Life {
  /** Whether anything was sent that the clean-up has to undo. */
  hasWritten = false;
  /** The resources that stay after a good destroy, because Google holds them or their users: `{ urn, why, hint }`. */
  held = [];
  #run;
  #commands;
  #firstPlan;

  /**
   * @param {import('./playbooks.mjs').Run & { folder: string }} run
   * @param {import('./commands.mjs').Commands} commands
   */
  constructor(run, commands) {
    this.#run = run;
    this.#commands = commands;
  }

  stages = {
    plan: async () => {
      this.#write(FIRST);
      this.#firstPlan = await this.#infra(['plan', PLAYBOOK, '--preflight']);
      const { name } = this.#run;
      const isNew = ({ change, desired }) => change === 'create' && JSON.stringify(desired).includes(name);
      const others = this.#firstPlan.steps.filter((step) => !isNew(step));
      if (others.length > 0) throw new Error(`the plan has more than the run's new resources: ${listed(others)}`);
    },
    apply: () => this.#apply(this.#firstPlan),
    'clean plan': () => this.#expectClean(),
    edit: async () => {
      this.#write(EDITED);
      await this.#apply(await this.#plan('update', [PLAYBOOK]));
      await this.#expectClean();
    },
    drift: async () => {
      await this.#infra(['drift', PLAYBOOK]);
      writeFileSync(join(this.#run.folder, 'outside.yaml'), outsideChange(this.#run));
      await this.#apply(await this.#plan('update', ['outside.yaml'], 'outside.jsonl'), 'outside.jsonl');
      const { resources } = await this.#infra(['drift', PLAYBOOK], { exits: [DIFFERS] });
      const found = resources.flatMap(({ drift, fields }) => (drift === 'in_sync' ? [] : `${drift} ${fields}`)).join();
      if (found !== 'modified privateIpGoogleAccess') throw new Error(`drift found: ${found}`);
      await this.#apply(await this.#plan('update', [PLAYBOOK]));
      await this.#expectClean();
    },
    prune: async () => {
      this.#write(PRUNED);
      await this.#apply(await this.#plan('delete', [PLAYBOOK, '--prune']));
      await this.#expectClean();
    },
    destroy: async () => {
      const { digest } = await this.#infra(['destroy', PLAYBOOK]);
      const destroyed = await this.#infra(['destroy', PLAYBOOK, '--confirm', digest], { exits: [0, PARTLY_DONE] });
      const undone = destroyed.steps.filter(({ outcome }) => !['deleted', 'absent'].includes(outcome));
      const unexpected = undone.filter((step) => !waitsForGoogle(step));
      if (unexpected.length > 0) throw new Error(`the destroy did not do: ${listed(unexpected)}`);
      const { steps } = await this.#infra(['plan', PLAYBOOK]);
      const left = steps.filter(
        ({ change, address }) => change !== 'create' && !undone.some((one) => one.address === address),
      );
      if (left.length > 0) throw new Error(`a plan still finds: ${listed(left)}`);
      this.held = undone.map((step) => ({ urn: step.urn, why: errorOf(step).detail, hint: errorOf(step).hint }));
      this.hasWritten = false;
    },
  };

  async cleanUp() {
    // The first version declares every resource of the later ones.
    this.#write(FIRST);
    return await destroyAll(this.#commands);
  }

  #write(version) {
    writeFileSync(join(this.#run.folder, PLAYBOOK), service(this.#run, version));
  }

  async #infra(words, { exits = [0], log } = {}) {
    if (this.#commands.interruptedBy !== null) throw new Error('interrupted');
    const { exit, result } = await this.#commands.run(words, log);
    if (exits.includes(exit)) return result;
    throw new Error(this.#commands.interruptedBy ? 'interrupted' : `infra ${words[0]} ended with exit code ${exit}`);
  }

  /** A plan that has exactly one change, of this kind. */
  async #plan(expected, words, log) {
    const plan = await this.#infra(['plan', ...words], { log });
    const changes = plan.steps.filter(({ change }) => change !== 'none');
    if (changes.length === 1 && changes[0].change === expected) return plan;
    throw new Error(`expected one ${expected}, but the plan has: ${listed(changes) || 'nothing'}`);
  }

  async #apply({ digest }, log) {
    this.hasWritten = true;
    await this.#infra(['apply', '--confirm', digest], { log });
  }

  async #expectClean() {
    await this.#infra(['plan', PLAYBOOK, '--detailed-exitcode']);
  }
}

const errorOf = ({ diagnostics }) => diagnostics.find(({ severity }) => severity === 'error');

/** Google holds this part of the network, or the part was blocked by another one. */
function waitsForGoogle(step) {
  const { code, retryable } = errorOf(step) ?? {};
  return OF_NETWORK.test(step.address) && (code === 'BLOCKED' || (code === 'IN_USE' && retryable === true));
}

/** Destroys what the run's stack owns, and returns the URNs that are left; null if that can't be told. */
export async function destroyAll(commands) {
  const { digest } = (await commands.run(['destroy', PLAYBOOK])).result;
  const destroyed = digest ? await commands.run(['destroy', PLAYBOOK, '--confirm', digest]) : null;
  const { owned } = (await commands.run(['log', 'owned'])).result;
  if (owned === undefined || (destroyed?.result.steps === undefined && owned.length === 0)) return null;
  // A create without an answer may have made a resource that the log does not own.
  const undone = (destroyed?.result.steps ?? []).filter(({ outcome }) => !GONE.includes(outcome));
  return [...new Set([...owned, ...undone].map(({ urn, address }) => urn ?? address))];
}

const GONE = ['deleted', 'absent', 'skipped'];

export function listed(steps) {
  return steps.map(({ address, change }) => `${change} ${address}`).join(', ');
}
