import type { Diagnostic } from '../core/diagnostics.ts';
import { type GuardSpec, NO_GUARD, type PartialPlaybook, type Playbook, type Step } from '../core/step.ts';
import type { JsonObject } from '../core/value.ts';
import type { Catalogues } from './actions.ts';
import { StepBuilder, skippedStep } from './build.ts';
import { defaultGuards, type ProjectDefaults, readDefaults } from './defaults.ts';
import { type Envelope, readEnvelope } from './envelope.ts';
import { type DataFiles, type ParsedFile, type PlanSource, parseFile } from './files.ts';
import { decideFlow } from './flow.ts';
import { InlineTokens, type TokenOf } from './inline-tokens.ts';
import { type PlaybookContext, type SharedSteps, StepIndex, WorkflowEntry } from './instances.ts';
import { checkDefaultsKeys, mergeDefaults } from './keys.ts';
import { Order } from './order.ts';
import type { RenderContext } from './render.ts';
import { checkTargets } from './routes.ts';
import { ParserNeeded, TemplateCompiler } from './template/compiler.ts';
import { type VariableSources, Variables } from './variables.ts';
import { readWorkflow, type WrittenStep } from './workflow.ts';
import { readWorkload } from './workload.ts';
import type { Findings } from './yaml/findings.ts';

export interface LoadSettings {
  readonly catalogues: Catalogues;
  /** The absolute folders of `--allow-path`. */
  readonly allowedFolders?: readonly string[];
  /** The name of the `--workload` file in messages. */
  readonly workloadPath?: string | null;
  /** The variables that the caller exposes. */
  readonly env?: JsonObject;
  readonly project?: ProjectDefaults | null;
  readonly callerGuard?: GuardSpec | null;
  /** Set only by `infra exec`. */
  readonly executionId?: number | null;
  /** Finds the caller's tokens, so that a step that would send or record one is refused. */
  readonly tokenOf?: TokenOf;
}

export interface LoadResult {
  /** Null if this playbook has an error, or another one of the same call could not be parsed. */
  readonly playbook: Playbook | null;
  /** The steps of a playbook with errors, so that the planner can report its errors in the same run. */
  readonly partial: PartialPlaybook | null;
  readonly diagnostics: readonly Diagnostic[];
  /** The files that `data:` named. */
  readonly data?: DataFiles | undefined;
  /** What the playbook's templates see, for `infra console`. */
  readonly scope?: RenderContext;
}

/** A playbook before any template is rendered. */
interface Parsed {
  readonly request: LoadSettings & ParsedFile;
  readonly findings: Findings;
  readonly envelope: Envelope;
  readonly written: readonly WrittenStep[];
  readonly sources: VariableSources;
  readonly files: DataFiles | undefined;
}

/** Loads the playbooks of one plan, which can refer to each other's steps. Results are in the order of the requests. */
export async function loadPlaybooks(source: PlanSource, settings: LoadSettings): Promise<readonly LoadResult[]> {
  const attempts = source.files.map(parseFile);
  const parsed: Parsed[] = [];
  for (const file of attempts) {
    const one = await parse({ ...settings, ...file }, source);
    if (one !== null && hasOwnName(one, parsed)) parsed.push(one);
  }
  if (parsed.length < attempts.length)
    return attempts.map(({ findings }) => ({ playbook: null, partial: null, diagnostics: findings.list() }));
  const compiler = new TemplateCompiler();
  try {
    return render(parsed, compiler);
  } catch (error) {
    if (!(error instanceof ParserNeeded)) throw error;
  }
  // Findings ignore repetitions, so starting over reports nothing twice.
  await compiler.loadParser();
  return render(parsed, compiler);
}

async function parse(request: Parsed['request'], source: PlanSource): Promise<Parsed | null> {
  const { tree, findings } = request;
  const envelope = tree && readEnvelope(tree, findings);
  if (envelope === null) return null;
  if (envelope.defaults !== null) checkDefaultsKeys(envelope.defaults, findings);
  const written = readWorkflow(envelope.workflow, envelope.data !== null, findings);
  checkTargets(written, findings);
  const workloadFile =
    source.workload === null ? null : { path: request.workloadPath ?? 'the workload file', text: source.workload };
  const action = request.executionId == null ? 'apply' : null;
  const workload = readWorkload(envelope.workload, { action, workloadFile, sets: source.sets }, findings);
  const before = findings.reports;
  const reader =
    envelope.data && new (await import('./data-files.ts')).DataReader({ allowedFolders: [], ...request }, findings);
  const data = envelope.data && reader && (await reader.read(envelope.data));
  if (findings.reports > before) return null;
  const sources = { origin: envelope.workflow.origin, workload, data, env: request.env ?? {} };
  return { request, findings, envelope, written, sources, files: reader?.files };
}

function hasOwnName({ envelope, request, findings }: Parsed, others: readonly Parsed[]): boolean {
  const namesake = others.find((other) => other.envelope.name === envelope.name);
  if (namesake === undefined) return true;
  const detail = `${namesake.request.path} and ${request.path} have the same metadata.name "${envelope.name}".`;
  findings.add('INVALID_VALUE', detail, envelope.namePlace, {
    hint: 'rename one: the event log knows a playbook by its name',
  });
  return false;
}

/** Each phase covers every playbook before the next one starts, because references cross playbooks. */
function render(parsed: readonly Parsed[], compiler: TemplateCompiler): readonly LoadResult[] {
  const uses = new Map<string, number>();
  for (const { written } of parsed) for (const { name } of written) uses.set(name, (uses.get(name) ?? 0) + 1);
  const shared: SharedSteps = new Map();
  const playbooks = parsed.map((one) => openPlaybook(one, compiler, shared, uses));
  const untaken = playbooks.flatMap(({ written, context, entries }) => {
    const flow = decideFlow(written, context);
    for (const entry of entries) entry.skip = flow.skips.get(entry.written) ?? null;
    return [...flow.untaken];
  });
  const built = new Map<WorkflowEntry, readonly Step[]>();
  for (const { entries, builder } of playbooks)
    for (const entry of entries) built.set(entry, entry.skip === null ? builder.build(entry) : []);
  const order = new Order(built, new Set(untaken));
  const tokens = new InlineTokens([...built.values()].flat(), parsed[0]?.request.tokenOf ?? (() => null));
  return playbooks.map((playbook) => finish(playbook, order, tokens));
}

function openPlaybook(
  parsed: Parsed,
  compiler: TemplateCompiler,
  shared: SharedSteps,
  uses: ReadonlyMap<string, number>,
) {
  const { request, envelope, findings } = parsed;
  const context: PlaybookContext = {
    findings,
    variables: new Variables(parsed.sources, compiler),
    results: new StepIndex(envelope.name, shared),
    executionId: request.executionId ?? null,
    catalogues: request.catalogues,
    env: request.env ?? {},
    defaults: mergeDefaults(request.project?.defaults ?? null, envelope.defaults),
  };
  const entries = parsed.written.map(
    (step) => new WorkflowEntry(step, context, uses.get(step.name) === 1 ? '' : `${envelope.name}/`),
  );
  for (const entry of entries) context.results.add(entry);
  const before = findings.reports;
  const guards = defaultGuards(envelope.defaults, request.project ?? null, request.callerGuard ?? null, findings);
  return {
    ...parsed,
    context,
    entries,
    guards,
    hasBrokenGuard: findings.reports > before,
    builder: new StepBuilder(guards),
  };
}

type OpenPlaybook = ReturnType<typeof openPlaybook>;

function finish(open: OpenPlaybook, order: Order, tokens: InlineTokens): LoadResult {
  const { request, envelope, findings, context } = open;
  const defaults = readDefaults(context, open.guards);
  const built: Step[] = [];
  for (const entry of open.entries) {
    if (entry.skip !== null) built.push({ ...skippedStep(entry), ...declarationsOf(entry, open), index: built.length });
    else for (const step of order.stepsOf(entry, built.length)) built.push(step);
  }
  const steps = tokens.hide(built, findings);
  context.variables.hideTokens = (value) => tokens.hideIn(value);
  const common = { diagnostics: tokens.scrub(findings.list()), data: open.files, scope: context };
  if (findings.failed) return { ...common, playbook: null, partial: partialOf(built, open, tokens) };
  const playbook = { path: request.path, name: envelope.name, sha256: request.sha256, steps, ...defaults };
  return { ...common, playbook, partial: null };
}

/** A skipped step still declares its resources. It need not render: its variables may exist only when it runs. */
function declarationsOf(entry: WorkflowEntry, { findings, context, builder }: OpenPlaybook): Pick<Step, 'declares'> {
  if (entry.skip?.kind !== 'unreachable') return {};
  context.results.allowsSkipped = true;
  const declares = findings.tentatively(() => builder.build(entry));
  context.results.allowsSkipped = false;
  return declares === null || declares.length === 0 ? {} : { declares };
}

function partialOf(
  built: readonly Step[],
  { builder, hasBrokenGuard }: OpenPlaybook,
  tokens: InlineTokens,
): PartialPlaybook {
  const running = built.filter(({ skip }) => skip === null);
  // Folder paths start at the guard's organisation. A placeholder keeps a broken guard from causing further errors.
  const pinned = (step: Step): Step => ({
    ...step,
    guard: { ...NO_GUARD, ...step.guard, requireOrg: step.guard?.requireOrg ?? '0' },
  });
  const steps = hasBrokenGuard ? running.map(pinned) : running;
  const valid = steps.filter((step) => !builder.broken.has(step.name) && !tokens.leakFrom(step));
  const addresses = new Set(valid.map(({ address }) => address));
  const sound = valid.filter(({ dependsOn }) => dependsOn.every((address) => addresses.has(address)));
  return { steps, sound: new Set(sound.map(({ address }) => address)) };
}
