// Makes the text of dist/library.d.ts: the options from the table of flags, and the results from the JSON schemas.
import type { Flag, FlagList, FlagName } from '../../src/library/flags.ts';
import type { Option } from '../../src/library/instance/options.ts';
import { playbookTypes } from './playbook-types.ts';
import { found, literal, type Schema, type Schemas } from './schema.ts';
import type * as Sources from './type-sources.ts';

/** The schemas that get a name, by their id. Others are written out where they are used. */
const NAMES: Readonly<Record<string, string>> = {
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

const OWN_OPTIONS: Readonly<Record<string, string>> = {
  open: '  /** Paths start here. Default: the current folder. */\n  readonly cwd?: string | undefined;\n',
  output: '  /** Read only this output. */\n  readonly name?: string | undefined;\n',
  show: '  /** A step or a URN. Without it, the report lists the owned resources. */\n  readonly subject?: string | undefined;\n',
  why: '  /** A step, a URN, or a member such as `user:ann@acme.example`. */\n  readonly subject: string;\n',
};

export async function libraryTypes(code: typeof Sources): Promise<string> {
  const types = [...optionTypes(code), ...resultTypes(code), ...(await playbookTypes(code))];
  return `${[HEAD, ...types, 'export {};'].join('\n\n')}\n`;
}

function optionTypes({ FLAGS, METHOD_FLAGS, INSTANCE_FLAGS, optionsOfFlags }: typeof Sources): string[] {
  return Object.entries<FlagList>({ open: INSTANCE_FLAGS, ...METHOD_FLAGS }).map(([name, flags]) => {
    const reworded = (flag: FlagName): Flag =>
      flags.filter((one) => typeof one !== 'string').find(({ syntax }) => syntax === FLAGS[flag].syntax) ?? FLAGS[flag];
    const options = optionsOfFlags(flags).filter(({ flag }) => flag !== 'confirm');
    const members = options.map((option) => optionMember(option, reworded(option.flag)));
    const head = `${name.charAt(0).toUpperCase()}${name.slice(1)}Options${name === 'open' ? '' : ' extends CallOptions'}`;
    return `export interface ${head} {\n${OWN_OPTIONS[name] ?? ''}${members.join('')}}`;
  });
}

function optionMember({ name, type, isNegated }: Option, { syntax, help, choices }: Flag): string {
  const written = choices?.map(literal).join(' | ') ?? (type === 'strings' ? 'string | readonly string[]' : type);
  const isOpposite = isNegated !== syntax.startsWith('--no-');
  const about = isOpposite ? `The opposite of \`${syntax}\`` : `\`${syntax}\``;
  return `  /** ${about}: ${help.replaceAll('*/', '*\\/')} */\n  readonly ${name}?: ${written} | undefined;\n`;
}

function resultTypes({ RESULT_SCHEMAS, toJSONSchema }: typeof Sources): string[] {
  const schemaOf = (name: keyof typeof RESULT_SCHEMAS) => toJSONSchema(RESULT_SCHEMAS[name]) as Schema;
  const [plan, report, event] = [schemaOf('plan'), schemaOf('report'), schemaOf('event')];
  const definitions = { ...plan.$defs, ...report.$defs, ...event.$defs };
  const declare = (name: string, schema: Schema | undefined) =>
    `export interface ${name} ${typeOf(found(schema, name), definitions)}`;
  const reportOf = (command: string) =>
    report.anyOf?.find(({ properties }) => properties?.['command']?.const === command);
  const events = (event.anyOf ?? []).filter(
    ({ properties = {} }) => '@level' in properties && !OTHER_EVENTS.includes(String(properties['type']?.const)),
  );
  return [
    ...Object.entries(NAMES).map(([id, name]) => declare(name, definitions[id])),
    ...Object.entries(REPORTS).map(([command, name]) => declare(name, reportOf(command))),
    declare('Difference', definitions['failure']?.properties?.['differences']?.items),
    `export type InfraEvent = ${typeOf({ anyOf: events }, definitions)};`,
  ];
}

function typeOf(schema: Schema, definitions: Schemas, indent = ''): string {
  const inner = (part: Schema) => typeOf(part, definitions, indent);
  const id = schema.$ref?.split('/').at(-1);
  if (id !== undefined) return NAMES[id] ?? inner(found(definitions[id], id));
  if ('const' in schema) return literal(schema.const);
  if (schema.enum) return schema.enum.map(literal).join(' | ');
  const choices =
    schema.anyOf ?? schema.oneOf ?? (typeof schema.type === 'object' && schema.type.map((type) => ({ type })));
  if (choices) return choices.map(inner).join(' | ');
  if (schema.type === 'array') return `Array<${inner(found(schema.items, 'items of a list'))}>`;
  if (schema.properties) return objectType(schema, definitions, indent);
  if (schema.type === 'object')
    return `Record<string, ${inner(found(schema.additionalProperties, 'values of a map'))}>`;
  return schema.type === 'integer' ? 'number' : String(schema.type ?? 'unknown');
}

function objectType({ properties = {}, required = [] }: Schema, definitions: Schemas, indent: string): string {
  const members = Object.entries(properties).map(([key, schema]) => {
    const name = `${/^\w+$/.test(key) ? key : literal(key)}${[...required, ...ALWAYS_PRESENT].includes(key) ? '' : '?'}`;
    return `${indent}  ${name}: ${typeOf(schema, definitions, `${indent}  `)};\n`;
  });
  return `{\n${members.join('')}${indent}}`;
}
