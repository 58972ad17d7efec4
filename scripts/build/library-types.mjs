// Makes the text of dist/library.d.ts: the options from the table of flags, and the results from the JSON schemas.
import { PLAYBOOK_TYPE_EXPORTS, playbookTypes } from './playbook-types.mjs';

export const LIBRARY_EXPORTS = `${PLAYBOOK_TYPE_EXPORTS}
export { toJSONSchema } from 'zod/mini';
export { RESULT_SCHEMAS } from './src/core/documents/schemas/results.ts';
export { FLAGS, METHOD_FLAGS } from './src/library/flags.ts';
export { INSTANCE_FLAGS, optionsOfFlags } from './src/library/instance/options.ts';
`;

/** The schemas that get a name, by their id. Others are written out where they are used. */
const NAMES = {
  diagnostic: 'Diagnostic',
  fact: 'Fact',
  plan: 'Plan',
  plannedStep: 'PlannedStep',
  applied: 'ApplyReport',
  appliedStep: 'AppliedStep',
  drifted: 'DriftEntry',
  orphan: 'Orphan',
  access: 'Access',
  shown: 'ShownResource',
  pastRun: 'PastRun',
};
const REPORTS = {
  drift: 'DriftReport',
  orphans: 'OrphansReport',
  output: 'OutputReport',
  why: 'WhyReport',
  validate: 'ValidateReport',
  show: 'ShowReport',
  history: 'HistoryReport',
};
/** The schemas also describe stored plans, which may lack these keys. */
const ALWAYS_PRESENT = ['outputs'];
/** Only commands that the library lacks have these. */
const OTHER_EVENTS = ['owned_result', 'inventory_result', 'import_result'];

const HEAD = `// Written by the build from the code. Do not edit. The guide is docs/guides/library.md.

declare global {
  /** Merges with the type of Node or of the DOM, so that this file needs neither. */
  interface AbortSignal {}
}

/** Reads no playbook and calls no cloud yet. The options hold for every call that does not set its own. */
export declare function openInfra(options?: OpenOptions): Promise<Infra>;

/** Each method resolves with the document of \`--format json\`, or rejects with an InfraError. */
export interface Infra {
  plan(options?: PlanOptions): Promise<Plan>;
  /** Resolves even if steps failed: see the report's \`summary\`. Without \`playbooks\`, it applies the stored plan. */
  apply(options: ApplyOptions & Confirmed): Promise<ApplyReport>;
  adopt(options: AdoptOptions & Confirmed): Promise<ApplyReport>;
  adopt(options?: AdoptOptions): Promise<Plan>;
  destroy(options: DestroyOptions & Confirmed): Promise<ApplyReport>;
  destroy(options?: DestroyOptions): Promise<Plan>;
  drift(options?: DriftOptions): Promise<DriftReport>;
  orphans(options?: OrphansOptions): Promise<OrphansReport>;
  output(options?: OutputOptions): Promise<OutputReport>;
  why(options: WhyOptions): Promise<WhyReport>;
  /** Rejects with the errors if a playbook is not valid. */
  validate(options?: ValidateOptions): Promise<ValidateReport>;
  show(options?: ShowOptions): Promise<ShowReport>;
  history(options?: Omit<HistoryOptions, 'playbooks'>): Promise<HistoryReport>;
  /** Waits for the calls that still run, and refuses new ones. */
  close(): Promise<void>;
}

/** The command line would have failed with this error. */
export declare class InfraError extends Error {
  private constructor();
  readonly diagnostics: Diagnostic[];
  /** For a stale digest: how the plan differs from the reviewed one. */
  readonly differences: Difference[];
  /** The exit code of the command line. */
  readonly exitCode: number;
  /** If drift could not read one of several Terraform states: its report of the others. */
  readonly report?: DriftReport;
}

/** The facts in rows of NoETL's event-log tier, as NoETL wrote them. Throws a SyntaxError if a payload is not JSON. */
export declare function extractFactsFromTierRecords(records: readonly unknown[]): readonly Fact[];

/** The same for events that are already decoded. */
export declare function extractFactsFromEventlog(bodies: readonly unknown[]): readonly Fact[];

/** The owned resources after these rows, by URN. The rows must be in the log's order. */
export declare function foldTierRecords(records: readonly unknown[]): {
  readonly owned: ReadonlyMap<string, { readonly urn: string; readonly stack: string; readonly lastDesired: unknown }>;
};

/** A path, or an object in the shape of a playbook's file. \`TypedPlaybook\` checks that shape. */
export type Playbook = string | object;

interface Confirmed {
  /** The digest of the reviewed plan. Null, the digest of a plan that can't be applied, is refused. */
  readonly confirm: string | null;
}

interface CallOptions {
  readonly playbooks?: readonly Playbook[] | undefined;
  /** Acts as Ctrl-C does: nothing new starts, and running writes are finished and recorded. */
  readonly signal?: AbortSignal | undefined;
  /** Gets the events of \`--format ndjson\`. */
  readonly onEvent?: ((event: InfraEvent) => unknown) | undefined;
}`;

const OWN_OPTIONS = {
  open: '  /** Paths start here. Default: the current folder. */\n  readonly cwd?: string | undefined;\n',
  output: '  /** Read only this output. */\n  readonly name?: string | undefined;\n',
  show: '  /** A step or a URN. Without it, the report lists the owned resources. */\n  readonly subject?: string | undefined;\n',
  why: '  /** A step, a URN, or a member such as `user:ann@acme.example`. */\n  readonly subject: string;\n',
};

export async function libraryTypes(code) {
  const types = [...optionTypes(code), ...resultTypes(code), ...(await playbookTypes(code))];
  return `${[HEAD, ...types, 'export {};'].join('\n\n')}\n`;
}

function optionTypes({ FLAGS, METHOD_FLAGS, INSTANCE_FLAGS, optionsOfFlags }) {
  return Object.entries({ open: INSTANCE_FLAGS, ...METHOD_FLAGS }).map(([name, flags]) => {
    const reworded = (flag) => flags.find(({ syntax }) => syntax === FLAGS[flag].syntax) ?? FLAGS[flag];
    const options = optionsOfFlags(flags).filter(({ flag }) => flag !== 'confirm');
    const members = options.map((option) => optionMember(option, reworded(option.flag)));
    const head = `${name[0].toUpperCase()}${name.slice(1)}Options${name === 'open' ? '' : ' extends CallOptions'}`;
    return `export interface ${head} {\n${OWN_OPTIONS[name] ?? ''}${members.join('')}}`;
  });
}

function optionMember({ name, type, isNegated }, { syntax, help, choices }) {
  const written = choices?.map(literal).join(' | ') ?? (type === 'strings' ? 'string | readonly string[]' : type);
  const isOpposite = isNegated !== syntax.startsWith('--no-');
  const about = isOpposite ? `The opposite of \`${syntax}\`` : `\`${syntax}\``;
  return `  /** ${about}: ${help.replaceAll('*/', '*\\/')} */\n  readonly ${name}?: ${written} | undefined;\n`;
}

function resultTypes({ RESULT_SCHEMAS, toJSONSchema }) {
  const [plan, report, event] = ['plan', 'report', 'event'].map((name) => toJSONSchema(RESULT_SCHEMAS[name]));
  const definitions = { ...plan.$defs, ...report.$defs, ...event.$defs };
  const declare = (name, schema) => `export interface ${name} ${typeOf(schema, definitions)}`;
  const reportOf = (command) => report.anyOf.find(({ properties }) => properties?.command?.const === command);
  const events = event.anyOf.filter(
    ({ properties }) => '@level' in properties && !OTHER_EVENTS.includes(properties.type.const),
  );
  return [
    ...Object.entries(NAMES).map(([id, name]) => declare(name, definitions[id])),
    ...Object.entries(REPORTS).map(([command, name]) => declare(name, reportOf(command))),
    declare('Difference', definitions.failure.properties.differences.items),
    `export type InfraEvent = ${typeOf({ anyOf: events }, definitions)};`,
  ];
}

function typeOf(schema, definitions, indent = '') {
  const inner = (part) => typeOf(part, definitions, indent);
  const id = schema.$ref?.split('/').at(-1);
  if (id !== undefined) return NAMES[id] ?? inner(definitions[id]);
  if ('const' in schema) return literal(schema.const);
  if (schema.enum) return schema.enum.map(literal).join(' | ');
  const choices = schema.anyOf ?? schema.oneOf ?? (Array.isArray(schema.type) && schema.type.map((type) => ({ type })));
  if (choices) return choices.map(inner).join(' | ');
  if (schema.type === 'array') return `Array<${inner(schema.items)}>`;
  if (schema.properties) return objectType(schema, definitions, indent);
  if (schema.type === 'object') return `Record<string, ${inner(schema.additionalProperties)}>`;
  return schema.type === 'integer' ? 'number' : (schema.type ?? 'unknown');
}

function objectType({ properties, required = [] }, definitions, indent) {
  const members = Object.entries(properties).map(([key, schema]) => {
    const name = `${/^\w+$/.test(key) ? key : literal(key)}${[...required, ...ALWAYS_PRESENT].includes(key) ? '' : '?'}`;
    return `${indent}  ${name}: ${typeOf(schema, definitions, `${indent}  `)};\n`;
  });
  return `{\n${members.join('')}${indent}}`;
}

function literal(value) {
  return typeof value === 'string' ? `'${value}'` : String(value);
}
