import { type Diagnostic, diagnostic, failure, onePerCause, shortList } from '../core/diagnostics.ts';
import type { Output } from '../core/steps/step.ts';
import { didYouMean } from '../core/text/did-you-mean.ts';
import { isHidden, REDACTED } from '../core/values/redaction-marks.ts';
import { isKnown, type JsonObject, referencesIn } from '../core/values/value.ts';
import { Ownership } from '../ownership/identity/resource-index.ts';
import { liveResults } from '../plan/decide/read-without-planning.ts';
import { prepareWithReads } from '../plan/decide/resolve-identities.ts';
import type { EnginePorts, PlanRequest } from '../plan/engine-ports.ts';
import { resolveOutput } from '../plan/prepare/outputs.ts';

export interface OutputReport {
  /** An output that could not be worked out is null, and has a diagnostic. */
  readonly outputs: JsonObject;
  readonly diagnostics: readonly Diagnostic[];
}

/** `infra output`: reads only the resources that the outputs need. Writes nothing. Throws DiagnosticError. */
export async function readOutputs(
  ports: EnginePorts,
  request: PlanRequest,
  name: string | null,
): Promise<OutputReport> {
  const wanted = choose(request.playbook.outputs ?? [], name);
  const prepared = await prepareWithReads(ports, { ...request, verb: 'plan' });
  const log = await ports.log.read(prepared.target);
  const needed = wanted.flatMap(({ value }) => referencesIn(value).map(({ address }) => address));
  const ownership = new Ownership(ports.catalogues, log.model);
  const { results, failures } = await liveResults({ ports, prepared, ownership }, new Set(needed));
  const diagnostics = [...log.diagnostics, ...onePerCause(failures)];
  const entries = wanted.map((output) => {
    const { value, isSecret, errors } = resolveOutput(output, results);
    diagnostics.push(...errors);
    // A script would take the mark for the value.
    if (name !== null && isSecret && isHidden(value)) diagnostics.push(secretOutput(name));
    if (isKnown(value)) return [output.name, value] as const;
    const awaited = [...new Set(referencesIn(value).map(({ address }) => address))].filter((one) => !results(one));
    // A script that asks for one value can't go on without it.
    const severity = name === null ? 'warning' : 'error';
    if (failures.length === 0) diagnostics.push({ ...notYet(output, awaited), severity });
    return [output.name, null] as const;
  });
  return { outputs: Object.fromEntries(entries), diagnostics };
}

function choose(all: readonly Output[], name: string | null): readonly Output[] {
  if (name === null) return all;
  const found = all.find((output) => output.name === name);
  if (found !== undefined) return [found];
  const names = all.map((output) => output.name);
  const hint = didYouMean(name, names) ?? `outputs: ${shortList(names) || 'none'}`;
  throw failure('USAGE', `The playbook has no output "${name}".`, hint);
}

function notYet({ name, source }: Output, steps: readonly string[]): Diagnostic {
  const detail = `The output "${name}" needs what does not exist yet: ${shortList(steps)}.`;
  return diagnostic('NOT_FOUND', detail, { source, hint: 'apply the playbook first' });
}

function secretOutput(name: string): Diagnostic {
  const detail = `The output "${name}" is a secret (${REDACTED}), and infra prints none.`;
  return diagnostic('SECRET_MISPLACED', detail, {
    hint: "output the secret's name, and read it from the secret manager",
  });
}
