// A run knows its whole stack: the playbooks that it was given, and the others that infra.yaml lists. Those others are
// loaded only when a question can't be answered without them. They declare, and send nothing.

import { FIX_OR_UNLIST } from '../../core/advised-listings.ts';
import { sentence } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, diagnostic, isError } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import { claimsOn, type Owned } from '../../core/log/fold.ts';
import { phrase } from '../../core/steps/reason-phrases.ts';
import { type Playbook, playbooksIn } from '../../core/steps/step.ts';
import { lazily, onceWeakly } from '../../core/values/value.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import type { Resolved } from '../../ownership/identity/step-matcher.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import type { Staying } from '../../ownership/protection/deletion-candidates.ts';
import type { EnginePorts } from '../engine-ports.ts';
import type { Prepared } from '../prepare/prepare.ts';
import { Declarations, type Declarer, type Linking, linkedSteps, stacksOfPlaybooks } from './in-playbook.ts';

export type StackPorts = Pick<EnginePorts, 'catalogues' | 'otherPlaybooks' | 'listedStacks' | 'listings'>;

export interface GivenPlaybooks extends Linking {
  /** The steps that the run plans, by address. If missing, those are all that no condition skips. */
  readonly steps?: ReadonlyMap<string, unknown>;
  /** The resource that each step's read found, by step address. A step that was not read has no entry. */
  readonly resolved?: ReadonlyMap<string, Resolved>;
  /** The URNs of the entries without a cloud id that the steps' reads have shown to be of their resources. */
  readonly placed?: ReadonlySet<string>;
}

/** Some claims, split by whether a playbook of the stack still declares their resources. */
interface Partition {
  /** The claims that a given playbook declares. Those that only another playbook declares are in neither list. */
  readonly declared: readonly Owned[];
  readonly undeclared: readonly Owned[];
  /** The URNs of all declarations that were looked at. */
  readonly urns: readonly string[];
  /** The errors of the playbooks that were needed, and do not load. */
  readonly errors: readonly Diagnostic[];
}

/** All that the playbooks of a run's stacks declare. */
export class StackDeclarations {
  readonly #ports: StackPorts;
  readonly #ownership: Ownership;
  readonly #run: GivenPlaybooks;

  constructor(ports: StackPorts, ownership: Ownership, run: GivenPlaybooks) {
    this.#ports = ports;
    this.#ownership = ownership;
    this.#run = run;
  }

  /** The declarations of the playbooks that the run was given. */
  readonly given = lazily(() => {
    const { playbooks, resolved } = this.#run;
    const linked = linkedSteps(this.#ports, this.#ownership, this.#run);
    const run = { planned: this.#planned(), resolved };
    return new Declarations(this.#ownership, this.#ports).add(playbooks.flatMap(playbooksIn), linked, run);
  });

  /**
   * The addresses of the steps that count as planned: ordinarily the selected ones. Under `--target URN` all do, so
   * that a blocked step does not keep the resource that its hint says to delete.
   */
  #planned(): ReadonlySet<string> {
    const { playbooks, steps, options } = this.#run;
    const isByUrn = options.targets.some((word) => this.#ownership.entryOf(word) !== null);
    if (steps !== undefined && !isByUrn) return new Set(steps.keys());
    return new Set(
      playbooks.flatMap((one) => one.steps).flatMap(({ skip, address }) => (skip === null ? address : [])),
    );
  }

  /** The declarations, steps and names of the other playbooks, and the errors of those that do not load. */
  readonly others = lazily(async () => {
    const loaded = (await this.#ports.otherPlaybooks?.load()) ?? { playbooks: [], errors: [] };
    const errors = [...loaded.errors];
    const declarations = new Declarations(this.#ownership, this.#ports);
    const steps: LinkedStep[] = [];
    for (const { playbook, stack, others } of loaded.playbooks) {
      try {
        const linking = { playbooks: [playbook], options: { ...this.#run.options, stack } };
        const linked = linkedSteps(this.#ports, this.#ownership, linking);
        declarations.add(others, linked);
        for (const item of linked.values()) if (others.some(({ name }) => name === item.playbook)) steps.push(item);
      } catch (error) {
        if (!(error instanceof DiagnosticError)) throw error;
        errors.push(...error.diagnostics.filter(isError));
      }
    }
    const names = new Set(loaded.playbooks.flatMap(({ others }) => others.map(({ name }) => name)));
    return { declarations, steps, names, errors };
  });

  /** Loads the other playbooks only if the given ones leave a claim undeclared. */
  async partition(claims: readonly Owned[]): Promise<Partition> {
    if (claims.length === 0) return { declared: [], undeclared: [], urns: [], errors: [] };
    const given = this.given();
    const declared = new Set(claims.filter((claim) => given.has(claim) || this.#run.placed?.has(claim.urn)));
    const left = claims.filter((claim) => !declared.has(claim));
    const { declarations, errors = [] } = left.length === 0 ? {} : await this.others();
    return {
      declared: [...declared],
      undeclared: left.filter((claim) => !declarations?.has(claim)),
      urns: [...given.urns, ...(declarations?.urns ?? [])],
      errors,
    };
  }

  /**
   * The steps of the other playbooks that ensure the resource in a stack of this run. If some of those stacks claim the
   * resource, only they count. A step without a stack may be applied in any stack.
   */
  readonly ensurers = lazily(async (): Promise<(urn: string) => readonly Declarer[]> => {
    const { declarations } = await this.others();
    const ofRun = stacksOfPlaybooks(this.#run.playbooks, this.#run.options);
    return (urn) => {
      const claiming = new Set(this.#ownership.ownedAs(urn).flatMap((one) => claimsOn(one).map(({ stack }) => stack)));
      const claimed = [...ofRun].filter((stack) => claiming.has(stack));
      const stacks = claimed.length > 0 ? claimed : [...ofRun];
      const isOfStack = (stack: string | null) =>
        stacks.includes(stack ?? UNSCOPED) || (stack === null && !claiming.has(UNSCOPED));
      return declarations
        .declarersOf(urn)
        .filter(
          ({ item, step, basis }) =>
            item?.spec.kind !== 'delete' && basis !== 'superseded' && isOfStack(item?.stack ?? step.stack),
        );
    };
  });
}

/** The part of `Planning` that says which stack a run is in. */
export interface StackRun {
  readonly ports: StackPorts;
  readonly ownership: Ownership;
  readonly prepared: Pick<Prepared, 'playbook' | 'declared' | 'options'>;
}

const declarationsOf = onceWeakly((ownership: Ownership) =>
  onceWeakly(
    (playbook: Playbook, { ports, prepared: { declared, options } }: StackRun) =>
      new StackDeclarations(ports, ownership, { playbooks: [playbook], declared, options }),
  ),
);

/** The declarations of a run's stacks. All steps of the run share them. */
export function stackOf(run: StackRun): StackDeclarations {
  return declarationsOf(run.ownership)(run.prepared.playbook, run);
}

/**
 * Loads the playbooks that infra.yaml lists and that the run was not given, and says why a resource stays for one of
 * them. A playbook that does not load keeps the resources that a playbook of unknown name has recorded.
 */
export async function declaredElsewhere(run: StackRun): Promise<Staying['elsewhere']> {
  if (run.ports.otherPlaybooks === undefined) return undefined;
  const stack = stackOf(run);
  const [{ names, errors }, ensurersOf] = await Promise.all([stack.others(), stack.ensurers()]);
  const isKnown = (name: string | null) =>
    name === null || names.has(name) || playbooksIn(run.prepared.playbook).some((one) => one.name === name);
  return ({ urn }) => {
    const [declarer] = ensurersOf(urn);
    if (declarer !== undefined) return phrase('declared_by', declarer.playbook.name);
    const claims = errors.length === 0 ? [] : run.ownership.ownedAs(urn);
    const authors = claims.flatMap(({ playbook, formerPlaybooks = [] }) => [playbook, ...formerPlaybooks]);
    return authors.every(isKnown) ? undefined : phrase('maybe_declared');
  };
}

export function invalidPlaybook(error: Diagnostic): Diagnostic {
  const detail = sentence`It may declare resources that are listed as no longer declared. Its first error: ${error.detail}`;
  const hint = FIX_OR_UNLIST;
  return diagnostic('OTHER_PLAYBOOK_INVALID', detail, { source: error.source, hint });
}
