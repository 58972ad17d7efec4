import { CLOUD_NAMES } from '../../core/cloud-names.ts';
import { byPlace, DiagnosticError } from '../../core/diagnostics.ts';
import { distinctJson } from '../../core/distinct.ts';
import type { NeededStacks } from '../../core/steps/needed-outputs.ts';
import { combinePlaybooks } from '../../core/steps/step.ts';
import { excludeFilesOf, trackedIn } from '../../eventlog/file/git.ts';
import { partialErrors } from '../../plan/prepare/prepare.ts';
import { mentions, type PlanSource } from '../../playbook/files/playbook-files.ts';
import { type LoadSettings, loadPlaybooks } from '../../playbook/load.ts';
import type { TokenOf } from '../../playbook/secrets/tokens.ts';
import type { Call, VerbName } from '../run/call.ts';
import { guessTables } from '../wiring/catalogues.ts';
import { allowedFoldersOf } from '../workspace/allowed-folders.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { publisherOf, readNeeds } from './needed-outputs.ts';
import { playbooksReading } from './shared-workloads.ts';

export type PlaybookInputs = Pick<LoadedPlaybook, 'config' | 'options'> & {
  readonly source: PlanSource;
  /** The playbooks are not part of the run, so its `--set` and `--workload` need not suit them. */
  readonly isBystander?: boolean;
  /** Leaves the steps out, and with them the need for their inputs. */
  readonly isDefaultsOnly?: boolean;
  /** The outputs of needed stacks that are in the same plan. Those of the others are read from the log. */
  readonly needed?: NeededStacks;
  /** Goes before each address: `<stack>:` in a run of several stacks. */
  readonly addressPrefix?: string;
};

const NEEDS_SECRETS: readonly VerbName[] = ['plan', 'apply', 'adopt', 'exec'];
/** Without a fileset's folder, these would take its objects for undeclared, or show a playbook without them. */
const NEEDS_FILESETS: readonly VerbName[] = [...NEEDS_SECRETS, 'validate', 'orphans', 'graph', 'console'];

const UPLOADS: readonly VerbName[] = [...NEEDS_SECRETS, 'validate'];

/** Loads the source's playbooks as one, and adds their data files to it. Throws DiagnosticError with every error. */
export async function loadPlaybook(call: Call, inputs: PlaybookInputs, tokenOf: TokenOf) {
  const load = (needed: NeededStacks) => loadWithNeeds(call, { ...inputs, needed }, tokenOf);
  const { needed, dependant } = await readNeeds(call, inputs, (some) =>
    load(some).then(
      ({ playbook }) => playbook,
      (error: unknown) => (error instanceof DiagnosticError ? null : Promise.reject(error)),
    ),
  );
  const loaded = await load(needed);
  const publisher = await publisherOf(call, inputs, loaded.playbook);
  const joins = { ...(publisher && { publishers: [publisher] }), ...(dependant && { dependants: [dependant] }) };
  return { ...loaded, playbook: { ...loaded.playbook, ...joins } };
}

async function loadWithNeeds(
  call: Call,
  {
    config,
    source,
    options,
    isBystander,
    isDefaultsOnly = false,
    needed = new Map(),
    addressPrefix = '',
  }: PlaybookInputs,
  tokenOf: TokenOf,
) {
  const { host, flags, command, catalogues } = call;
  const settings: LoadSettings = {
    catalogues,
    parseCache: call.parseCache,
    guessTables,
    allowedFolders: allowedFoldersOf(call, config),
    // A destroy prunes what the stack's other playbooks don't declare.
    needsFilesets: NEEDS_FILESETS.includes(command) || (command === 'destroy' && isBystander === true),
    git: UPLOADS.includes(command) && !isBystander ? { trackedIn, excludeFilesOf } : undefined,
    env: config.env,
    envListing: config.envListing,
    needsSecrets: NEEDS_SECRETS.includes(command) && !call.mayLackSecrets,
    isValidation: command === 'validate',
    project: config.project,
    rules: config.rules,
    stack: options.stack,
    needed,
    addressPrefix,
    callerGuard: options.guard,
    executionId: command === 'exec' ? host.now() : null,
    tokenOf,
    isUntrusted: flags.untrusted,
    isDefaultsOnly,
    // `orphans` loads its playbooks one by one.
    checksOverrides: !isBystander && command !== 'orphans',
    typedSets: call.typedSets ?? flags.sets,
    playbooksReading: (workloadFile) => playbooksReading(host.cwd, config, workloadFile),
  };
  if (CLOUD_NAMES.some((name) => !catalogues.has(name) && mentions(source, name))) await catalogues.loadAll();
  let results = await loadPlaybooks(source, settings);
  // A template, a module or a data file may have given the provider's name.
  if (results.some(({ diagnostics }) => diagnostics.some(({ code }) => code === 'PROVIDER_NOT_IMPLEMENTED'))) {
    await catalogues.loadAll();
    results = await loadPlaybooks(source, settings);
  }
  // Every playbook reports the problems of infra.yaml's defaults.
  const repeated = results.flatMap((result) => result.diagnostics);
  const diagnostics = distinctJson(repeated);
  const [first, ...others] = results.flatMap((result) => result.playbook ?? []);
  const scope = results[0]?.scope;
  if (first && scope && results.every(({ playbook }) => playbook !== null)) {
    const files = source.files.map((file, index) => ({
      ...file,
      data: results[index]?.data,
      modules: results[index]?.modules,
    }));
    const workload = {
      variables: results.flatMap((result) => result.scope?.variables ?? []),
      reads: results.flatMap(({ workloadReads = [] }) => workloadReads),
    };
    return { playbook: combinePlaybooks(first, others), diagnostics, scope, workload, source: { ...source, files } };
  }
  const verb = command === 'exec' ? 'exec' : 'plan';
  const more = results.flatMap(({ partial }) => (partial ? partialErrors({ catalogues, options, verb }, partial) : []));
  throw new DiagnosticError(byPlace([...diagnostics, ...more]));
}
