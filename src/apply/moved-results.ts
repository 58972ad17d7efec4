// A plan gives other steps those results of an updated resource that the update should leave alone. The cloud may move
// one all the same. The update then stands, but nothing that was planned with the old value is written or published.

import { mention, sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../core/diagnostics.ts';
import type { Output, Playbook } from '../core/steps/step.ts';
import { jsonEquals, lazily, type Reference, referencesIn } from '../core/values/value.ts';
import { resultAt, type StepResult } from '../plan/prepare/references.ts';
import { stepsOfOutput } from '../plan/published-outputs.ts';
import type { StepRun } from '../plan/step-run.ts';

export class MovedResults {
  readonly #steps: ReadonlyMap<string, StepRun>;
  /** The results as the plan had them, of each update and of each read that waits for one. */
  readonly #planned = new Map<string, StepResult>();
  /** The references in the published outputs, by the address of their step. */
  readonly #published: () => ReadonlyMap<string, readonly Reference[]>;

  /** Make it before the first write. */
  constructor(steps: ReadonlyMap<string, StepRun>, { publishers = [] }: Playbook) {
    this.#steps = steps;
    for (const [address, { result }] of steps) if (result.stable !== undefined) this.#planned.set(address, result);
    this.#published = lazily(() => {
      const values = publishers.flatMap(({ outputs }) => outputs.map(({ value }) => value));
      return Map.groupBy(referencesIn(values), ({ address }) => address);
    });
  }

  /** The errors for a step that was planned with a value which has moved. Ask once its dependencies have ended. */
  ofStep(run: StepRun): readonly Diagnostic[] {
    if (this.#planned.size === 0) return [];
    // A new key is lost if the steps that store it are refused.
    const storing = run.issuesKey ? (run.item.declaration.storedBy ?? []) : [];
    const users = [run, ...storing.flatMap((address) => this.#steps.get(address) ?? [])];
    const given = users.flatMap(({ item: { step, declaration, dependsOn } }) => {
      if (!dependsOn.some((address) => this.#planned.has(address))) return [];
      const ofSecrets = [...(step.secrets?.values() ?? [])].flatMap(({ refs }) => refs);
      const ofOtherStacks = this.#ofOtherStacks(step.selectedStack, step.dependsOn);
      return [...referencesIn(declaration.desired), ...ofSecrets, ...ofOtherStacks];
    });
    return this.#errors(given, 'This step was planned with the old value, and was not run.');
  }

  /** The same for an output that `stack` publishes. Ask once all steps have ended. */
  ofOutput(stack: string, output: Output): readonly Diagnostic[] {
    if (this.#planned.size === 0 || output.isSecret) return [];
    const given = [...referencesIn(output.value), ...this.#ofOtherStacks(stack, stepsOfOutput(output))];
    const consequence = `The output ${output.name} of stack ${stack} was planned with the old value, and stays as it was.`;
    return this.#errors(given, consequence).map((found) => ({ ...found, source: output.source }));
  }

  /**
   * A stack is loaded with the known values of other stacks' outputs, and keeps only the steps that they came from. So
   * each result that an output takes from such a step counts as given.
   */
  #ofOtherStacks(stack: string | undefined, addresses: readonly string[]): readonly Reference[] {
    return addresses.flatMap((address) => {
      const owner = this.#steps.get(address)?.item.step.selectedStack;
      return owner === undefined || owner === stack ? [] : (this.#published().get(address) ?? []);
    });
  }

  #errors(given: readonly Reference[], consequence: string): readonly Diagnostic[] {
    const moved = given.filter((ref) => this.#hasMoved(ref));
    return [...Map.groupBy(moved, ({ address }) => address)].map(([address, refs]) => {
      // A value may be a secret, so only its path is named.
      const paths = shortList([...new Set(refs.map(({ path }) => path))]);
      const detail = sentence`The cloud has changed ${paths} of ${mention(address)} during this apply. ${consequence}`;
      return diagnostic('STALE', detail, { hint: 'Plan again: the next plan has the new value.' });
    });
  }

  #hasMoved({ address, path, tailOf = path }: Reference): boolean {
    const [given, now] = [resultAt(this.#planned.get(address), tailOf), this.#steps.get(address)?.result];
    return given !== undefined && now?.complete === true && !jsonEquals(given, resultAt(now, tailOf));
  }
}
