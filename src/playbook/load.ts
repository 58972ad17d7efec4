import { type Diagnostic, hasErrors } from '../core/diagnostics.ts';
import { hideOutputs } from '../core/secrets/secret-outputs.ts';
import type { GuessTables } from '../core/steps/action-tables.ts';
import { printAddress } from '../core/steps/address.ts';
import type { ActionCatalogue, Catalogues } from '../core/steps/catalogue.ts';
import type { AllowedFolder, IgnoredFile } from '../core/steps/local-files.ts';
import type { NeededStacks } from '../core/steps/needed-outputs.ts';
import { type GuardSpec, NO_GUARD, type PartialPlaybook, type Playbook, type Step } from '../core/steps/step.ts';
import type { JsonObject } from '../core/values/value.ts';
import { environmentOf, type StackLayout } from './config/environments.ts';
import type { ProjectConfig } from './config/project.ts';
import { entryOfStack } from './config/stacks.ts';
import type { GitQuestions } from './files/ignored-uploads.ts';
import {
  type DataFiles,
  type ParsedFile,
  type PlanSource,
  type PlaybookFile,
  parseFile,
} from './files/playbook-files.ts';
import { InputValues } from './modules/input-values.ts';
import { moduleOpener } from './modules/instance.ts';
import { Outputs } from './modules/outputs.ts';
import { emptyParseCache, type ParseCache } from './parse-cache.ts';
import { type EnvListing, ExposedEnv, isForgeVariable } from './render/environment-variables.ts';
import { KeyLevel } from './render/inherited-keys.ts';
import { Needs } from './render/needs.ts';
import type { RenderContext } from './render/render.ts';
import { Renderer } from './render/render.ts';
import { Variables } from './render/variables.ts';
import { checkOverrides, type PlaybooksReading, readWorkload } from './render/workload.ts';
import { StepTokens, type TokenOf } from './secrets/tokens.ts';
import type { ActionGuesser } from './steps/actions.ts';
import { brokenStepOf, withFieldHint } from './steps/broken-steps.ts';
import { buildDefaults, StepBuilder } from './steps/build.ts';
import { type PlaybookContext, type SharedSteps, StepIndex, WorkflowEntry } from './steps/instances.ts';
import { Order } from './steps/order.ts';
import { decideFlow } from './steps/skips-and-routes.ts';
import { withUnreadNeeds } from './steps/unread-needs.ts';
import { warnOfUnusedKeys } from './steps/unused-keys.ts';
import { addGuards, readGuard } from './syntax/guard.ts';
import { mergeDefaults } from './syntax/keys.ts';
import { readPlaybook } from './syntax/workflow.ts';
import { isTemplate, ParserNeeded, TemplateCompiler } from './template/compiler.ts';
import { child, type MapNode, nodeAt, scalarOf } from './yaml/tree.ts';

export interface LoadSettings {
  readonly catalogues: Catalogues<ActionCatalogue>;
  readonly parseCache?: ParseCache;
  /** Called only for a cloud of which the playbook has an unknown action. */
  readonly guessTables?: (provider: string) => Promise<GuessTables>;
  readonly allowedFolders?: readonly AllowedFolder[];
  /** False for a command that uploads and prunes nothing, and so works without the folders of filesets. */
  readonly needsFilesets?: boolean;
  /** Set only if the run would upload the files of filesets. */
  readonly git?: GitQuestions | undefined;
  /** The variables that the caller exposes. */
  readonly env?: JsonObject;
  readonly envListing?: EnvListing;
  /** False for a command that sends no secret, and so works without them. */
  readonly needsSecrets?: boolean;
  /** Refuses the same uses of variables as a plan, although it needs no secret. */
  readonly isValidation?: boolean;
  readonly project?: ProjectConfig | null;
  /** The stack for steps that set none. */
  readonly stack?: string | null;
  /** The file of `--rules-from`. Its environments hold even if there is no `project`. */
  readonly rules?: StackLayout | null;
  /** The outputs of the stacks that `stack` needs. A stack that is missing here has published nothing. */
  readonly needed?: NeededStacks;
  /** Goes before each address: `<stack>:` in a run of several stacks. */
  readonly addressPrefix?: string;
  readonly callerGuard?: GuardSpec | null;
  /** Set only by `infra exec`. */
  readonly executionId?: number | null;
  /** Finds the caller's tokens, so that a step that would send or record one is refused. */
  readonly tokenOf?: TokenOf;
  /** Packages must then lie in the playbook's folder, or in an allowed one. */
  readonly isUntrusted?: boolean;
  /** Reports the keys of `--set` and `--workload` that none of these playbooks takes. */
  readonly checksOverrides?: boolean;
  /** Each `--set` that the caller has typed. Such a key is an error, and one from a stored plan only a warning. */
  readonly typedSets?: readonly string[];
  /** The playbooks of all stacks that list a workload file. A key that one of them takes is no mistake. */
  readonly playbooksReading?: PlaybooksReading;
  /** Renders `defaults` alone, so that no input is needed that only the steps read. */
  readonly isDefaultsOnly?: boolean;
}

export interface LoadResult {
  /** Null if this playbook has an error, or another one of the same call could not be parsed. */
  readonly playbook: Playbook | null;
  /** The steps of a playbook with errors, so that the planner can report its errors in the same run. */
  readonly partial: PartialPlaybook | null;
  readonly diagnostics: readonly Diagnostic[];
  /** The files that `data:` and `files:` named. */
  readonly data?: DataFiles | undefined;
  readonly modules?: PlaybookFile['modules'];
  /** The variables of the playbook's templates, for `infra console`. */
  readonly scope?: RenderContext;
  /** The paths in the workload that its outputs, and the steps that run, have read. */
  readonly workloadReads?: readonly string[];
}

/** A playbook before any template is rendered. */
type Unrendered = NonNullable<Awaited<ReturnType<typeof readSources>>>;

/** Turns the playbooks of one plan into steps, or reports all their errors at once. They can refer to each other. */
export async function loadPlaybooks(source: PlanSource, settings: LoadSettings): Promise<readonly LoadResult[]> {
  const files = source.files.map((file) => parseFile(file));
  const listing = settings.isUntrusted ? null : settings.envListing;
  const { env = {}, needsSecrets = true, isValidation = false } = settings;
  const environment = new ExposedEnv(env, needsSecrets, listing, needsSecrets || isValidation);
  const playbooks: Unrendered[] = [];
  for (const file of files) {
    const playbook = await readSources(file, source, settings, environment);
    if (playbook !== null && hasOwnName(playbook, playbooks)) playbooks.push(playbook);
  }
  if (playbooks.length < files.length) return files.map(refusalOf);
  const [first] = playbooks;
  const all = playbooks.map(({ written }) => written);
  if (first && settings.checksOverrides) {
    const { project, playbooksReading: others, typedSets = [] } = settings;
    const readers = { playbooks: all, defaults: project?.defaults ?? null, others, typedSets };
    await checkOverrides(first.variables.workload, readers, first.file.findings);
  }
  const compiler = new TemplateCompiler(settings.parseCache?.templates);
  const tools: RenderTools = { compiler, guesser: { providers: new Set(), guess: null } };
  const results = await renderWithParser(playbooks, tools, environment);
  const needsHints = tools.compiler.lacksHints || tools.guesser.providers.size > 0;
  const hitsLimit = results.some(({ diagnostics }) => diagnostics.some(({ code }) => code.endsWith('_LIMIT')));
  if (!needsHints || hitsLimit || results.every(({ playbook }) => playbook !== null)) return results;
  await loadHints(tools, settings);
  return renderWithParser(playbooks, tools, environment);
}

async function loadHints({ compiler, guesser }: RenderTools, { guessTables }: LoadSettings): Promise<void> {
  await compiler.loadHints();
  if (guesser.providers.size === 0) return;
  const { guessAction } = await import('./steps/action-hints.ts');
  const tables = new Map<string, GuessTables | undefined>();
  for (const provider of guesser.providers) tables.set(provider, await guessTables?.(provider));
  guesser.guess = (unknown) => guessAction(unknown, tables.get(unknown.catalogue.provider));
}

/** Each of them loads more code once a rendering has shown the need. */
interface RenderTools {
  readonly compiler: TemplateCompiler;
  readonly guesser: ActionGuesser;
}

async function renderWithParser(playbooks: readonly Unrendered[], tools: RenderTools, environment: ExposedEnv) {
  try {
    return renderUntilSettled(playbooks, tools, environment);
  } catch (error) {
    if (!(error instanceof ParserNeeded)) throw error;
  }
  await tools.compiler.loadParser();
  return renderUntilSettled(playbooks, tools, environment);
}

function refusalOf({ findings }: ParsedFile): LoadResult {
  return { playbook: null, partial: null, diagnostics: findings.list() };
}

/** A late step may show that a variable is secret, or more than a payload. All that was rendered is then discarded. */
function renderUntilSettled(playbooks: readonly Unrendered[], tools: RenderTools, environment: ExposedEnv) {
  for (;;) {
    const known = environment.discoveries;
    const fresh = playbooks.map((one) => ({ ...one, file: { ...one.file, findings: one.file.findings.copy() } }));
    const results = render(fresh, tools);
    if (environment.discoveries === known) return results;
  }
}

async function readSources(file: ParsedFile, source: PlanSource, settings: LoadSettings, environment: ExposedEnv) {
  const { findings } = file;
  const whole = readPlaybook(file.tree, findings);
  if (whole === null) return null;
  const written = settings.isDefaultsOnly ? { ...whole, steps: [], outputs: null, filesets: null } : whole;
  const { allowedFolders = [], executionId = null, isUntrusted = false, needsFilesets = true } = settings;
  const { parseCache = emptyParseCache() } = settings;
  const workload = readWorkload(written, { ...source, isExec: executionId !== null }, findings);
  const ignored = new Map<string, IgnoredFile>();
  const access = { allowedFolders, isUntrusted, needsFilesets, git: settings.git, ignored };
  const namesFiles = written.data !== null || written.files !== null;
  const read = namesFiles ? await (await import('./files/data-files.ts')).readData(written, file, access) : undefined;
  const used = written.steps.some(({ tool }) => tool.kind === 'module')
    ? await (await import('./modules/read.ts')).readModules(file, written, access, parseCache)
    : undefined;
  const before = findings.reports;
  const filesets =
    written.filesets === null
      ? undefined
      : await (await import('./files/filesets.ts')).listFilesets(written, { playbook: file, findings }, access);
  if (read === null || used === null || findings.reports > before) return null;
  const variables = {
    origin: written.root.origin,
    workload,
    data: read?.data ?? null,
    files: read?.texts,
    filesets,
    environment,
    infra: infraVariable(written.defaults, settings),
    needs: needsVariable(settings),
  };
  return { file, written, settings, variables, used, ignored, dataFiles: read?.files };
}

/** `infra.stack` is the stack of a step that sets none. It is undefined if there is none, and so is `infra.environment`. */
function infraVariable(defaults: MapNode | null, settings: LoadSettings): JsonObject {
  const stated = scalarOf(child(mergeDefaults(settings.project?.defaults ?? null, defaults), 'stack'));
  const stack = stated == null || isTemplate(String(stated)) ? (settings.stack ?? null) : String(stated);
  const environment = environmentIn(settings, stack)?.name;
  return {
    ...(stack !== null && { stack }),
    ...(environment !== undefined && { environment }),
    ephemeral: settingsOf(settings, stack)?.isEphemeral === true,
  };
}

function needsVariable(settings: LoadSettings): Needs | undefined {
  if (![...(settings.project?.stacks.values() ?? [])].some(({ needs }) => needs.size > 0)) return undefined;
  return new Needs(settingsOf(settings, settings.stack)?.needs ?? new Map(), settings.needed ?? new Map());
}

function settingsOf({ project }: LoadSettings, stack: string | null = null) {
  return project == null || stack === null ? null : entryOfStack(project.stacks, stack);
}

function environmentIn({ project, rules }: LoadSettings, stack: string | null) {
  const layout = project ?? rules;
  return layout == null || stack === null ? null : environmentOf(layout, stack);
}

/** The guards of a stack and of its environment. */
function guardsOfStack(settings: LoadSettings, stack: string | null = null) {
  return [settingsOf(settings, stack), environmentIn(settings, stack)].flatMap((level) => level?.guard ?? []);
}

function hasOwnName({ file, written: { name, root } }: Unrendered, others: readonly Unrendered[]): boolean {
  const namesake = others.find((other) => other.written.name === name);
  if (namesake === undefined) return true;
  const detail = `${namesake.file.path} and ${file.path} have the same metadata.name "${name}".`;
  const hint = 'rename one: the event log knows a playbook by its name';
  file.findings.invalid(detail, nodeAt(root, ['metadata', 'name']), hint);
  return false;
}

/** Each phase covers every playbook before the next one starts, because references cross playbooks. */
function render(unrendered: readonly Unrendered[], tools: RenderTools): readonly LoadResult[] {
  const uses = new Map<string, number>();
  for (const { name } of unrendered.flatMap(({ written }) => written.steps)) uses.set(name, (uses.get(name) ?? 0) + 1);
  const shared: SharedSteps = new Map();
  const playbooks = unrendered.map((playbook) => openPlaybook(playbook, tools, shared));
  for (const { written, context, settings } of playbooks)
    for (const step of written.steps) {
      const prefix = (settings.addressPrefix ?? '') + (uses.get(step.name) === 1 ? '' : `${written.name}/`);
      context.results.add(new WorkflowEntry(step, context, prefix));
    }

  const hasWrongInput =
    playbooks.filter(({ inputs, context, settings }) => !settings.isDefaultsOnly && !inputs.check(context)).length > 0;
  const refused = hasWrongInput && playbooks.map(({ file }) => refusalOf(file));
  for (const { context } of playbooks) decideFlow(context.results.own, context.findings);
  for (const { context, builder } of playbooks) builder.buildAll(context);
  // The steps only repeat the error of an input, but they have shown which variables are secret.
  if (refused) return refused;

  const entries = playbooks.flatMap(({ context }) => entriesOf(context));
  const order = new Order(entries);
  const steps = entries.flatMap((entry) => entry.steps);
  const tokens = new StepTokens(steps, unrendered[0]?.settings.tokenOf);
  const results = playbooks.map((playbook) => finish(playbook, order, tokens));
  // The entries live as long as the run, which needs only the ordered copies of their steps.
  for (const entry of entries) entry.steps = [];
  return results;
}

/** In written order, each followed by those of its module. */
function entriesOf({ results }: PlaybookContext): readonly WorkflowEntry[] {
  return [...results.own.values()].flatMap((entry) => entry.withInner());
}

function oneUseOfEachModule(context: PlaybookContext): ReadonlySet<PlaybookContext> {
  const inModules = entriesOf(context).filter((entry) => entry.context.scope !== null);
  return new Set(new Map(inModules.map((entry) => [entry.written, entry.context])).values());
}

function openPlaybook(playbook: Unrendered, { compiler, guesser }: RenderTools, shared: SharedSteps) {
  const { written, variables } = playbook;
  const { catalogues, project, callerGuard, executionId = null } = playbook.settings;
  const { findings } = playbook.file;
  const before = findings.reports;
  const guards = [
    readGuard(written.defaults, 'defaults', findings),
    readGuard(project?.defaults ?? null, 'defaults of infra.yaml', findings),
    ...guardsOfStack(playbook.settings, playbook.settings.stack),
    project?.guard,
    callerGuard && { source: 'the caller', spec: callerGuard, node: null },
  ];
  const inputs = new InputValues({ declared: written.inputs, workload: variables.workload, given: null, findings });
  const renderer = (level: KeyLevel, apart = findings) =>
    new Renderer({ ...context, findings: apart, keys: () => level });
  const inherited = new KeyLevel({ node: project?.defaults ?? null, outer: null, renderer });
  const own = new KeyLevel({ node: written.defaults, outer: inherited, renderer });
  // A playbook that is run directly and has a default of `infra.project` means its own key.
  const keys = () => ({ own, inherited: own });
  const context: PlaybookContext = {
    findings,
    keys: () => own,
    variables: new Variables({ ...variables, inputs, keys }, compiler),
    results: new StepIndex(written.name, shared),
    executionId,
    catalogues,
    guesser,
    defaults: mergeDefaults(project?.defaults ?? null, written.defaults),
    guards: guards.flatMap((level) => level ?? []),
    scope: null,
    tools: new Map(),
    openModule: moduleOpener(playbook.used?.modules ?? new Map()),
  };
  return { ...playbook, context, inputs, hasBrokenGuard: findings.reports > before, builder: new StepBuilder() };
}

type OpenPlaybook = ReturnType<typeof openPlaybook>;

function finish(open: OpenPlaybook, order: Order, tokens: StepTokens): LoadResult {
  const { written, context, builder } = open;
  const { path, sha256, findings } = open.file;
  const defaults = buildDefaults(context);
  const outputs = new Outputs(written.outputs, context)
    .list()
    .map((one) => ({ ...one, value: tokens.hideIn(one.value) }));
  // Skipped steps are rendered below, but no plan shows their inputs.
  const workloadReads = [...context.variables.workloadReads];
  const built: Step[] = [];
  for (const entry of entriesOf(context)) {
    if (entry.skip?.kind === 'disabled') continue;
    if (entry.skip !== null) built.push(builder.skipped(entry, built.length));
    else if (entry.written.tool.kind !== 'module')
      for (const step of order.stepsOf(entry, built.length)) built.push(step);
  }
  const checked = built.map((step) => tokens.check(withStackGuard(step, open), findings));
  context.variables.hideTokens = (value) => tokens.hideIn(value);
  // A template that fails may be the one that was meant to read the key.
  const unbroken = written.steps.filter(({ name }) => !builder.broken.has(name));
  warnOfUnusedKeys(unbroken, context.defaults, findings);
  for (const use of oneUseOfEachModule(context)) {
    const own = [...use.results.own.values()].map((entry) => entry.written);
    warnOfUnusedKeys(own, use.defaults, use.findings);
  }
  for (const warning of context.variables.attributes.takeWarnings()) findings.push(warning);
  for (const warning of context.variables.warnings.list()) findings.push(warning);
  const found = findings.list().map((item) => tokens.scrub(item));
  const undecided = () => entriesOf(context).filter((entry) => entry.isUndecided || builder.broken.has(entry.name));
  const { steps, unchecked = 0, diagnostics } = withUnreadNeeds(open.variables.needs, checked, undecided, found);
  // Checking the steps below a limit would take long, and bury the one error that matters.
  if (diagnostics.some(({ code }) => code === 'YAML_LIMIT')) return { playbook: null, partial: null, diagnostics };
  if (hasErrors(diagnostics)) {
    const entries = entriesOf(context);
    const hinted = diagnostics.map((item) => withFieldHint(item, entries));
    return { playbook: null, partial: checkableParts(built, open, tokens), diagnostics: hinted };
  }
  const { stack = null } = open.settings;
  const outputsRead = open.variables.needs?.outputsRead ?? [];
  const idle = entriesOf(context).filter(
    (entry) => entry.skip?.kind === 'disabled' || (entry.skip === null && entry.isEmptyLoop),
  );
  const variables = [...context.variables.environment.asked].filter((name) => !isForgeVariable(name));
  const playbook = {
    path,
    name: written.name,
    sha256,
    steps,
    ...(unchecked > 0 && { unchecked }),
    ...(outputs.length > 0 && { outputs: hideOutputs(outputs, checked) }),
    ...(outputsRead.length > 0 && { outputsRead }),
    ...defaults,
    ...(!written.isNoetl && ownPruning(defaults)),
    ...(written.unprotect.length > 0 && { unprotect: written.unprotect }),
    ...(stack !== null && settingsOf(open.settings, stack)?.isEphemeral && { ephemeralStack: stack }),
    ...listedFilesOf(open),
    ...emptyLoopsOf(open),
    ...(variables.length > 0 && { variables }),
    ...(idle.length > 0 && { idleSteps: () => idle.map((entry) => builder.skipped(entry, 0)) }),
  };
  const read = { data: open.dataFiles, modules: open.used?.files, workloadReads };
  return { playbook, partial: null, diagnostics, scope: context, ...read };
}

function ownPruning({ prune, defaults = [] }: Pick<Playbook, 'prune' | 'defaults'>): Partial<Playbook> {
  if (prune !== undefined) return { isOwnSyntax: true };
  const enforces = defaults.some(({ reconcile }) => reconcile === 'enforce');
  return { isOwnSyntax: true, prune: enforces, byDefault: enforces ? 'prunes' : 'holds' };
}

function emptyLoopsOf({ context }: OpenPlaybook): Pick<Playbook, 'emptyLoops'> {
  const emptyLoops = entriesOf(context).flatMap((entry) =>
    entry.isEmptyLoop ? printAddress(entry.addressOf([])) : [],
  );
  return emptyLoops.length === 0 ? {} : { emptyLoops };
}

function listedFilesOf({ variables, used, ignored, context }: OpenPlaybook): Pick<Playbook, 'listedFiles'> {
  const filesets = [variables.filesets ?? {}, ...(used?.filesets ?? [])].flatMap((all) => Object.values(all));
  if (filesets.length === 0) return {};
  const paths = new Set(filesets.flatMap((fileset) => Object.values(fileset)));
  const unlistedLoops = entriesOf(context).flatMap((entry) => (entry.isUnlisted ? entry.name : []));
  return { listedFiles: { paths, ignored, unlistedLoops } };
}

/** A step that names its own stack is under that stack's guards too. */
function withStackGuard(step: Step, { settings, file, written }: OpenPlaybook): Step {
  const levels = step.stack === settings.stack ? [] : guardsOfStack(settings, step.stack);
  if (levels.length === 0) return step;
  const own = step.guard === null ? [] : [{ source: 'the step', spec: step.guard, node: null }];
  return { ...step, guard: addGuards([...levels, ...own], step.address, written.root, file.findings) };
}

/**
 * Sorts the steps of a playbook that has errors, so that one run can report further problems. A `sound` step gets every
 * check, and a `broken` one only that of its input. A step that would show a token gets none.
 */
function checkableParts(built: readonly Step[], open: OpenPlaybook, tokens: StepTokens): PartialPlaybook {
  const running = built.filter(({ skip }) => skip === null);
  const steps = open.hasBrokenGuard ? running.map(withPlaceholderOrg) : running;
  const withoutErrors = steps.filter((step) => !open.builder.broken.has(step.name) && !tokens.leakFrom(step));
  const usable = new Set(withoutErrors.map(({ address }) => address));
  const soundSteps = withoutErrors.filter(({ dependsOn }) => dependsOn.every((address) => usable.has(address)));
  const sound = new Set(soundSteps.map(({ address }) => address));
  const broken = entriesOf(open.context)
    .filter((entry) => entry.skip === null && !entry.isEmptyLoop && !sound.has(entry.steps[0]?.address ?? ''))
    .flatMap((entry) => brokenStepOf(entry, open.builder) ?? [])
    .filter(({ step }) => !tokens.leakFrom(step))
    .map(({ step, isWhole }) => ({ step: open.hasBrokenGuard || !isWhole ? withPlaceholderOrg(step) : step, isWhole }));
  return { steps, sound, broken };
}

/** Folder paths start at the guard's organisation. A placeholder keeps a broken guard from causing further errors. */
function withPlaceholderOrg(step: Step): Step {
  return { ...step, guard: { ...NO_GUARD, ...step.guard, requireOrg: step.guard?.requireOrg ?? '0' } };
}
