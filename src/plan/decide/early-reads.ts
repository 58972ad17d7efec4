// Sends a read step before planning if its answer identifies another step's resource, such as a looked-up project id in
// a bucket's name. The answer is written into the other step's input, so that linking, ownership, ordering and the
// digest treat it like a literal.
import { DiagnosticError } from '../../core/diagnostics.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import type { Playbook, Step } from '../../core/steps/step.ts';
import { isKnown, type Value, type ValueObject } from '../../core/values/value.ts';
import { Ownership } from '../../ownership/identity.ts';
import { type CloudAccess, readSessions } from '../../ownership/readers.ts';
import type { EnginePorts, PlanRequest } from '../ports.ts';
import { type Prepared, prepare, withKeysOf } from '../prepare/prepare.ts';
import { resolveReferences, type StepResult } from '../prepare/references.ts';
import { accessOfSteps, LiveSteps } from './live-steps.ts';

type Access = Omit<CloudAccess, 'catalogues'> & { readonly catalogues: Catalogues };

/**
 * Like `prepare`, but also sends each read step whose answer says which resource another step means, such as a
 * looked-up project id in a bucket's name. The result has those answers written into the steps' inputs. Offline it
 * sends nothing. Throws DiagnosticError.
 */
export async function prepareWithReads(
  ports: EnginePorts,
  { playbook, options, verb }: PlanRequest,
): Promise<Prepared> {
  const prepared = prepare(ports, playbook, options, verb);
  if (readsToMake(prepared).length === 0) return prepared;
  const { model } = await ports.log.read(prepared.target);
  const access = { ...accessOfSteps(ports), catalogues: ports.catalogues };
  return await readEarly(access, new Ownership(ports.catalogues, model), prepared);
}

/**
 * Sends each read step whose answer says which resource another step means, such as a looked-up project id in a
 * bucket's name. Returns the playbook with those answers written into the steps' inputs. This is for verbs such as
 * `drift`, which read the cloud but make no plan.
 */
export async function withEarlyReads(
  access: Access & Pick<Prepared, 'options'>,
  ownership: Ownership,
  playbook: Playbook,
): Promise<Playbook> {
  const isRead = ({ provider, action }: Step) =>
    access.catalogues.get(provider)?.findAction(action, null)?.kind === 'read';
  if (!playbook.steps.some(isRead)) return playbook;
  const options = { ...access.options, targets: [], excludes: [] };
  return (await readEarly(access, ownership, prepare(access, playbook, options, 'plan'))).playbook;
}

/**
 * The addresses of the read steps to send before planning, because their answers say which resources other steps mean.
 * Held reads are left out, and offline the list is empty. Reads for steps that `--target` leaves out count too, because
 * a prune must know which resources those steps declare.
 */
function readsToMake({ declared, options }: Prepared): readonly string[] {
  if (options.offline) return [];
  const awaited = new Set([...declared.values()].flatMap(({ awaitedReads = [] }) => awaitedReads));
  return [...awaited].filter((address) => declared.get(address)?.held === null);
}

/**
 * Sends the read steps whose answers say which resources other steps mean, writes the answers into those steps' inputs,
 * and prepares the playbook again. A step whose read fails keeps its reference; the planner then repeats that read and
 * reports the error.
 */
async function readEarly(access: Access, ownership: Ownership, prepared: Prepared): Promise<Prepared> {
  const { playbook, declared, options, verb } = prepared;
  const live = new LiveSteps({
    access,
    ownership,
    prepared: withKeysOf(ownership, prepared),
    sessionOf: readSessions(),
  });
  await Promise.all(readsToMake(prepared).map((address) => live.readReferred(address)));
  const steps = playbook.steps.map((step) => {
    const addresses = declared.get(step.address)?.awaitedReads ?? [];
    const isNew = addresses.some((address) => !step.earlyReads?.addresses.includes(address));
    const isAnswered = isNew && addresses.every((address) => live.results.has(address));
    return isAnswered ? withAnswers(step, new Map([...live.results].filter(([one]) => addresses.includes(one)))) : step;
  });
  if (steps.every((step, index) => step === playbook.steps[index])) return prepared;
  // Repeat, because a step that has just got its identity may supply the input of a further identifying read.
  return await readEarly(access, ownership, prepare(access, { ...playbook, steps }, options, verb));
}

function withAnswers(step: Step, answers: ReadonlyMap<string, StepResult>): Step {
  const { inputWithReferences: _, earlyReads, ...rest } = step;
  const resolve = (value: Value) => resolveReferences(step, value, (address) => answers.get(address)) as ValueObject;
  const addresses = [...(earlyReads?.addresses ?? []), ...answers.keys()];
  try {
    const input = resolve(step.input);
    return {
      ...rest,
      input,
      ...(step.modifiers && !isKnown(step.modifiers) && { modifiers: resolve(step.modifiers) }),
      earlyReads: { addresses, written: earlyReads?.written ?? step.input, answered: input },
    };
  } catch (error) {
    if (error instanceof DiagnosticError) return step;
    throw error;
  }
}
