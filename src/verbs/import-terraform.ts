import { type Diagnostic, DiagnosticError, diagnosticsOf, failure, isError } from '../core/diagnostics.ts';
import { closureOf, type Edges } from '../core/graph.ts';
import type { Translation, TranslationStep, Translator } from '../core/inventory.ts';
import { isUnknown, type Reference, unknownOf, type Value, type ValueObject } from '../core/value.ts';
import type { Catalogues } from '../ownership/identity.ts';
import { DEFAULT_OPTIONS } from '../plan/ports.ts';
import { type Prepared, prepare } from '../plan/prepare.ts';
import { loadPlaybooks } from '../playbook/load.ts';
import { RESERVED_NAMES } from '../playbook/template/names.ts';
import { writePlaybook } from '../playbook/write-playbook.ts';
import { type ImportResult, leftOutLines, sectionsOf } from './import.ts';
import { nameSteps } from './import-names.ts';

export interface TerraformImport {
  readonly provider: string;
  readonly path: string;
  readonly translate: Translator;
  readonly catalogues: Catalogues;
  readonly defaults: ValueObject;
}

/** Step names by key. */
type Names = ReadonlyMap<string, string>;

/** Writes the playbook of a Terraform state or plan. Steps that fail the checks of `infra plan` are listed instead. */
export async function importTerraform(request: TerraformImport): Promise<ImportResult> {
  const invalid = new Map<string, string>();
  for (;;) {
    const translation = request.translate(invalid);
    const { steps, leftOut } = translation;
    if (steps.length === 0) throw nothingIn(request.path, translation);
    const names = nameSteps(
      steps.map(({ key, names }) => ({ key, names: names.filter((name) => !RESERVED_NAMES.has(name.toLowerCase())) })),
    );
    const draft = playbookText(request, translation, names, new Map());
    const checked = await check(draft, request.catalogues);
    if ('steps' in checked) {
      const text = playbookText(request, translation, names, missingOrder(steps, names, checked));
      return { provider: request.provider, scope: request.path, text, steps: steps.length, leftOut, warnings: [] };
    }
    const before = invalid.size;
    const starts = draft.split('\n').flatMap((line, index) => (line.startsWith('  - step:') ? index + 1 : []));
    for (const { source, detail, code, urn } of checked.filter(isError)) {
      const step = steps[starts.findLastIndex((line) => line <= (source?.line ?? 0))];
      if (step === undefined || code === 'YAML_LIMIT') throw new DiagnosticError(checked);
      invalid.set(step.key, code === 'DUPLICATE_URN' ? `another step already declares ${urn}` : detail);
    }
    if (invalid.size === before) throw new DiagnosticError(checked);
  }
}

async function check(text: string, catalogues: Catalogues): Promise<Prepared | readonly Diagnostic[]> {
  const files = [{ path: 'playbook', fullPath: 'playbook', text, data: {} }];
  const [loaded] = await loadPlaybooks({ files, sets: [], workloads: [] }, { catalogues });
  const { playbook = null, diagnostics = [] } = loaded ?? {};
  try {
    return playbook === null ? diagnostics : prepare({ catalogues }, playbook, DEFAULT_OPTIONS, 'plan');
  } catch (error) {
    return diagnosticsOf(error);
  }
}

/** Terraform's dependencies that infra does not find by itself, and that close no cycle. By step key. */
function missingOrder(steps: readonly TranslationStep[], names: Names, prepared: Prepared): Map<string, string[]> {
  const nameOf = (address: string) => prepared.steps.get(address)?.step.name ?? address;
  const edges = new Map([...names.values()].map((name): [string, string[]] => [name, []]));
  for (const { step, dependsOn, after } of prepared.steps.values())
    edges.get(step.name)?.push(...[...dependsOn, ...after].map(nameOf));
  const missing = new Map<string, string[]>();
  for (const { key, after } of steps) {
    const name = names.get(key) ?? key;
    for (const group of after.map((keys) => keys.flatMap((other) => names.get(other) ?? []))) {
      const earlier = closureOf([name], edges);
      // A state names the block, even where the resource uses only one of its instances.
      if (group.some((other) => earlier.has(other))) continue;
      const added = group.filter((other) => !closureOf([other], edges).has(name));
      edges.get(name)?.push(...added);
      missing.set(key, [...(missing.get(key) ?? []), ...added]);
    }
  }
  return missing;
}

function playbookText(request: TerraformImport, translation: Translation, names: Names, order: Edges): string {
  const { path, defaults } = request;
  const { source, steps, leftOut } = translation;
  const sections = sectionsOf(steps, ({ key, origin, tool }) => {
    const step = { comment: [], step: names.get(key) ?? key, desc: origin, tool: withStepNames(tool, names) };
    const dependsOn = order.get(key) ?? [];
    return dependsOn.length === 0 ? step : { ...step, dependsOn };
  });
  const comment = [
    `The resources of a Terraform ${source}. The desc of each step is its Terraform address.`,
    '',
    'To compare it with the cloud, and to record that the stack owns the existing resources:',
    '  infra plan <this file>',
    '  infra adopt <this file>, and again with --confirm <digest>',
    ...leftOut.flatMap((one) => leftOutLines(one)),
  ];
  const words = path.replace(/^.*[/\\]|\.json$/g, '').match(/[A-Za-z0-9]+/g) ?? [];
  return writePlaybook({ comment, name: ['terraform', ...words].join('-'), defaults, sections });
}

function withStepNames(values: ValueObject, names: Names): ValueObject {
  const renamedPart = (part: string | Reference) =>
    typeof part === 'string' ? part : { ...part, address: names.get(part.address) ?? '' };
  const renamed = (value: Value): Value => {
    if (Array.isArray(value)) return value.map(renamed);
    if (typeof value !== 'object' || value === null) return value;
    if (!isUnknown(value)) return withStepNames(value as ValueObject, names);
    return unknownOf((value.parts ?? []).map(renamedPart));
  };
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, renamed(value)]));
}

function nothingIn(path: string, { leftOut }: Translation): DiagnosticError {
  const reasons = leftOut.map(({ why, what }) => ` Left out: ${why}: ${what.join('; ')}.`).join('');
  const hint = reasons === '' ? 'run terraform show -json in the folder and workspace that have the state' : null;
  return failure('INVALID_VALUE', `${path} has no resource that a playbook could declare.${reasons}`, hint);
}
