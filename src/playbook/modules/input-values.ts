import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { type Rendered, Secret } from '../../core/secrets/secret.ts';
import { EXAMPLE_PLACES, isPlaceKey } from '../../core/steps/common-keys.ts';
import { type Keys, mapLeaves, memberAt, placeText } from '../../core/value-paths.ts';
import { isUnknown, type Value } from '../../core/values/value.ts';
import { type RenderContext, Renderer } from '../render/render.ts';
import type { InputSource, Variables } from '../render/variables.ts';
import { isFromSet } from '../render/workload.ts';
import { markResults, secretOfUnknown, sourceOfResult } from '../secrets/deferred-secrets.ts';
import { unlessFailing } from '../template/expression.ts';
import type { Known } from '../template/known-values.ts';
import { type Passed, PassedError } from '../template/passed-template-text.ts';
import { Missing } from '../template/path-lookup.ts';
import { awaitedBy } from '../template/pending-values.ts';
import { revealed, secretOf, sourcesIn } from '../template/secret-propagation.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { child, nodeAt, positionOf, type TreeNode } from '../yaml/tree.ts';
import { conform, type DeclaredInput, hasSecret, type InputCheck, type InputSpec, placeholderFor } from './inputs.ts';
import { checkedLater, type LateInput, secretCheckedLater } from './late-inputs.ts';
import { conflictsAmong } from './shipped-conflicts.ts';

/** The `with` of a step that uses a module. */
export interface Arguments {
  /** The module as the step names it. */
  readonly use: string;
  /** The step. */
  readonly node: TreeNode;
  readonly names: readonly string[];
  /** By the input that an unknown name was meant to be: that name's error. */
  readonly misspelt: ReadonlyMap<string, Diagnostic>;
  /** Throws TemplateError. */
  read(name: string, isTracing: boolean): Passed;
}

interface InputsOfPlaybook {
  readonly declared: ReadonlyMap<string, DeclaredInput> | null;
  /** Holds the defaults, and what the command line gives. */
  readonly workload: TreeNode;
  /** Null for a playbook that is run directly. */
  readonly given: Arguments | null;
  readonly findings: Findings;
}

/** The keys of a workload that are checked, or come from a caller. */
export class InputValues implements InputSource {
  readonly names: readonly string[];
  readonly #of: InputsOfPlaybook;

  constructor(of: InputsOfPlaybook) {
    this.#of = of;
    this.names = [...(of.declared?.keys() ?? of.given?.names ?? [])];
  }

  /** Reads every input, used or not. False: an error was reported. */
  check(context: RenderContext): boolean {
    const { variables, findings } = context;
    const before = findings.reports;
    const renderer = new Renderer(context);
    const read = (name: string) => renderer.attempt(this.#of.workload, () => variables.checkInput(name));
    const values = new Map(this.names.map((name) => [name, read(name)]));
    for (const [name, { spec }] of this.#of.declared ?? []) {
      const required = values.get(name) == null ? [] : (spec.requires ?? []);
      for (const other of required.filter((one) => values.get(one) === null)) {
        const input = this.#of.declared?.get(other);
        if (input)
          for (const error of this.#lacking(input, `, because "${name}" is set`).diagnostics) findings.push(error);
      }
    }
    const { given } = this.#of;
    if (given)
      for (const { keys, detail, hint } of conflictsAmong(given.use, values))
        findings.add('INPUT_CONFLICT', detail, nodeAt(given.node, ['with', ...keys]), { hint });
    return findings.reports === before;
  }

  read(name: string, variables: Variables): Rendered | undefined {
    const { declared, given } = this.#of;
    const input = declared?.get(name);
    if (variables.isTracing) return this.#unchecked(name, variables).value;
    if (input !== undefined) this.#noteSecrets(input, variables);
    const { value, node } = this.#unchecked(name, variables);
    if (value === undefined || node === null) return input && this.#missing(input, variables);
    const findings = this.#of.findings.apart();
    const placeOf = (keys: Keys) => nodeAt(node, keys.slice(1));
    const detailOf = (keys: Keys, problem: string) =>
      `The input "${placeText({ [name]: value }, keys)}"${given ? ` of ${given.use}` : ''} ${problem}.`;
    const diagnose: LateInput['diagnose'] = (keys, problem, severity) => {
      const [source, hint] = [positionOf(placeOf(keys)), severity === 'error' ? COMPARE_IT : CONVERT_IT];
      return diagnostic('INVALID_VALUE', detailOf(keys, problem), { severity, source, hint });
    };
    const check: InputCheck = {
      report: (keys, code, problem, hint) => findings.add(code, detailOf(keys, problem), placeOf(keys), { hint }),
      later: (part, spec, keys) =>
        checkedLater(part, { spec, keys, diagnose, fallback: () => plainDefault(spec, keys, variables) }),
      secretLater: (part, spec, keys) =>
        secretCheckedLater(part, { spec, keys, diagnose, fallback: () => revealedDefault(spec, keys, variables) }),
      seal: (part, keys) => mapLeaves(part, (leaf, below) => seal(leaf, below, variables), keys),
      isUntyped: (keys) => isFromSet(placeOf(keys)),
    };
    const sealByKey = (leaf: Rendered, keys: Keys) =>
      variables.secretByKey(leaf, keys) === leaf ? leaf : seal(leaf, keys, variables);
    const checked = input ? conform(value, input.spec, [name], check) : value;
    if (findings.failed) throw new PassedError(findings.list(), node);
    return mapLeaves(checked, sealByKey, [name]);
  }

  declarationOf(name: string): TreeNode | null {
    return this.#of.declared?.get(name)?.entry.value ?? null;
  }

  /** A caller that gives null leaves a declared input to its default. */
  #unchecked(name: string, variables: Variables) {
    const { given, workload, declared } = this.#of;
    const value = given?.names.includes(name)
      ? variables.takeInput(name, given.read(name, variables.isTracing))
      : undefined;
    if (given && value !== undefined && (value !== null || declared === null))
      return { value, node: nodeAt(given.node, ['with', name]) };
    return { value: variables.written(name), node: child(workload, name) };
  }

  /** Comes before the value is read, because a command that sends no secret works without the variables of one. */
  #noteSecrets({ spec, entry: { key } }: DeclaredInput, variables: Variables): void {
    if (spec.secret) variables.environment.markSecret(tracedSources([key], variables));
  }

  #missing(input: DeclaredInput, { needsSecrets }: Variables): Secret {
    const { spec, entry } = input;
    if (spec.secret && this.#of.given === null && !needsSecrets) return Secret.of(undefined, `workload.${entry.key}`);
    throw this.#lacking(input, spec.description === undefined ? '' : ` (${spec.description})`);
  }

  /** The error for an input without a value. `about` follows its name. */
  #lacking({ spec, entry }: DeclaredInput, about: string): PassedError {
    const { given } = this.#of;
    const { key } = entry;
    const misspelling = given?.misspelt.get(key);
    if (given && misspelling) return new PassedError([misspelling], given.node);
    const detail = `${given?.use ?? 'The playbook'} needs the input "${key}"${about}.`;
    const takesKey = isPlaceKey(key) && String(spec.default).includes(`infra.${key}`);
    const asKey = takesKey ? `write ${key}: ${EXAMPLE_PLACES[key]} in defaults or on the step, or ` : '';
    const hint = given
      ? `${asKey}with: { ${key}: ${placeholderFor(spec)} }`
      : `--set ${key}=${placeholderFor(spec)}, or a --workload file`;
    const place = given ? nodeAt(given.node, [child(given.node, 'with') ? 'with' : 'use']) : entry;
    const findings = this.#of.findings.apart();
    findings.add('MISSING_KEY', detail, place, { hint });
    return new PassedError(findings.list(), place);
  }
}

const COMPARE_IT = "compare the result in `with`, as in `{{ RESULT == 'yes' }}`";
const CONVERT_IT = 'correct that value, or convert it with a filter in `with`';

/** A result can stand for no default that waits for another result. */
function knownDefault(spec: InputSpec, [name = '', ...below]: Keys, variables: Variables): Rendered | undefined {
  if (spec.default === undefined) return undefined;
  const value = below.length === 0 ? unlessFailing(() => variables.written(name)) : (spec.default as Rendered);
  return value === undefined || awaitedBy(value).length > 0 ? undefined : value;
}

/** A public result can stand for no default that is secret. */
function plainDefault(spec: InputSpec, keys: Keys, variables: Variables): Rendered | undefined {
  const value = hasSecret(spec) ? undefined : knownDefault(spec, keys, variables);
  return value === undefined || sourcesIn(value).length > 0 ? undefined : value;
}

/** Only for use inside a secret. */
function revealedDefault(spec: InputSpec, keys: Keys, variables: Variables): Rendered | undefined {
  const value = knownDefault(spec, keys, variables);
  return value === undefined ? value : revealed(value);
}

/** The variables of the environment, and other secrets, that a part of an input is made from. */
function tracedSources([name = '', ...below]: Keys, { tracing }: Variables): readonly string[] {
  const traced = unlessFailing(() => tracing.lookup('workload', [name]));
  return traced instanceof Missing ? [] : sourcesIn(unlessFailing(() => memberAt(traced, below)) ?? null);
}

/** A variable that reaches a secret input is secret everywhere, and rendering then starts over. */
function seal(leaf: Rendered, keys: Keys, variables: Variables): Rendered {
  if (leaf === null) return leaf;
  if (leaf instanceof Secret) variables.environment.markFiltered(leaf.sources);
  if (leaf instanceof Secret) return leaf.refs.length === 0 ? leaf : markResults(leaf);
  const value = leaf as Value;
  // The step that reads a payload makes a secret of it.
  if (isUnknown(value) && value.refs.some(({ isPayload }) => isPayload)) return markResults(value);
  if (isUnknown(value)) return secretOfUnknown(markResults(value), value.refs.map(sourceOfResult));
  variables.environment.markSecret(tracedSources(keys, variables));
  if (value === '') return value;
  return secretOf(leaf as Known, ['workload', ...keys].join('.'));
}
