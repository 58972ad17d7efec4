import { type Diagnostic, DiagnosticError, failure } from '../../core/diagnostics.ts';
import { UNSCOPED } from '../../core/facts.ts';
import type { OrphansReport } from '../../core/reports.ts';
import { DEFAULT_OPTIONS } from '../../plan/ports.ts';
import { findOrphans, type OrphansRequest } from '../../verbs/orphans.ts';
import { renderOrphans, type WrittenRemoval } from '../../views/human/orphans.ts';
import { orphansDocument } from '../../views/json/orphans.ts';
import { orphansMarkdown } from '../../views/markdown/orphans.ts';
import { type CommandModule, isSet, list, text } from '../command.ts';
import { loadAllCatalogues } from '../compose/catalogues.ts';
import type { Readers } from '../compose/composition.ts';
import { EXIT, type ExitCode, exitOfDiagnostics, strongest } from '../exit-codes.ts';
import { addExamples, addOutFlag, addOutputFlags, collect, REPORT_FORMATS, stackName } from '../flags.ts';
import { completeError, completeHints } from '../output/next-command.ts';
import { refuseExisting } from '../output/output.ts';
import { type Authority, authorityOf } from '../project/authority.ts';
import { configuredPaths, mayNeedOtherPlaybook, requireComplete } from '../project/other-playbooks.ts';
import { locate } from '../project/place.ts';
import { openPlaybook } from '../project/project.ts';
import { addConfigFlag, addLogFlags, addPlaybookReadingFlags, addWorkloadFlags } from '../workflow/flags.ts';
import { ownedAtOtherTargets, withLogs, withReaders } from '../workflow/reading.ts';
import type { Project, WorkflowCall } from '../workflow/types.ts';
import { withOutput } from '../workflow/workflow.ts';
import { writeRemoval } from './orphans-plan-destroy.ts';

export const orphansCommand: CommandModule = {
  configure(command) {
    command
      .argument('[playbook...]', "the stack's playbooks (default: playbooks in infra.yaml)")
      .option('--stack <stack>', "the stack (default: infra.yaml's, or the only one of the playbooks)", stackName)
      .option('--grants', 'also list IAM grants on managed scopes that the log does not record')
      .option(
        '--leave-out <member>',
        "with --grants: members to leave out instead of Google's service agents; # is a number, * any text (repeatable)",
        collect,
      )
      .option('--plan-destroy <file>', 'write a playbook that would delete the orphans, to be reviewed')
      .option('--include-found', 'with --plan-destroy: also resources that existed before the stack declared them');
    command
      .option('--target <urn>', 'only this URN (repeatable)', collect)
      .option('--step <urn>', 'the same as --target', collect)
      .option('--exclude <urn>', 'not this URN (repeatable)', collect);
    addConfigFlag(addPlaybookReadingFlags(addLogFlags(addWorkloadFlags(command))));
    addOutFlag(addOutputFlags(command, REPORT_FORMATS));
    addExamples(command, [
      'infra orphans',
      'infra orphans org.yaml teams/*.yaml --stack prod --grants',
      'infra orphans --plan-destroy clean-up.yaml',
    ]);
  },

  run: (host, invocation) => withOutput(host, 'orphans', invocation, orphans),
};

async function orphans(call: WorkflowCall): Promise<ExitCode> {
  const catalogues = await loadAllCatalogues();
  const projects = await openProjects(call);
  const [first] = projects;
  if (first === undefined)
    throw failure('USAGE', 'No playbook is given, and playbooks: of infra.yaml matches no file.', NO_PLAYBOOKS);
  refuseSeveralLogs(projects, first);
  const authority = authorityOf(call.flags, first, projects);
  const run = { ...call, project: first };
  const stack = stackOf(call, projects);
  const file = text(call.invocation.options, 'planDestroy') ?? null;
  if (file !== null) await refuseExisting(call.host.cwd, file, '--plan-destroy');
  const { found, removal } = await withLogs(call, first, async ({ log }) => {
    const state = await log.read(authority.target);
    const { report, ...orphaned } = await withReaders(call, first, projects, (readers) =>
      findOrphans({
        state,
        catalogues,
        readers,
        authOf: authority.authOf,
        target: authority.target,
        stack,
        playbooks: projects.map(({ playbook }) => playbook),
        targets: call.flags.targets,
        excludes: call.flags.excludes,
        isStackGiven: call.flags.stack !== null,
        options: { ...DEFAULT_OPTIONS, emulator: call.flags.emulator, stack: first.options.stack },
        grants: isSet(call.invocation.options, 'grants') ? grantFinder(call, readers, authority, stack) : null,
      }),
    );
    return {
      found: { ...report, diagnostics: [...report.diagnostics, ...(await ownedAtOtherTargets(log, state, report))] },
      removal: file === null ? null : await writeRemoval(run, { ...orphaned, report, file, authority }),
    };
  }).catch((error: unknown) => {
    throw completeError(run, error);
  });
  const notices = projects.flatMap((project) => project.notices);
  return printReport(call, { ...found, diagnostics: [...notices, ...completeHints(run, found.diagnostics)] }, removal);
}

/** Policies are read with the stack's credential. */
function grantFinder(
  { invocation }: WorkflowCall,
  readers: Readers,
  { authOf }: Authority,
  stack: string,
): OrphansRequest['grants'] {
  const patterns = list(invocation.options, 'leaveOut');
  return (mine, all) =>
    readers.findGrants({ ...authOf(stack), mine, all, leaveOut: patterns.length === 0 ? null : patterns });
}

async function printReport(
  { output }: WorkflowCall,
  report: OrphansReport,
  removal: WrittenRemoval | null,
): Promise<ExitCode> {
  for (const orphan of report.orphans) output.stream({ type: 'orphan_result', orphan });
  const { orphans: found, conflicts, aliases, grants } = report;
  const summary = {
    orphans: found.length,
    conflicts: conflicts.length,
    aliases: aliases.length,
    grants: grants.length,
  };
  output.stream({ type: 'summary', summary });
  await output.result({
    diagnostics: report.diagnostics,
    human: (options) => renderOrphans(report, removal, options),
    document: () => orphansDocument(report),
    markdown: () => orphansMarkdown(report),
  });
  const pending = found.length > 0 || grants.length > 0;
  return strongest([exitOfDiagnostics(report.diagnostics), pending ? EXIT.pending : EXIT.done]);
}

const NO_PLAYBOOKS = 'infra orphans <playbook...>, or playbooks: [...] in infra.yaml';

/** A playbook that does not load is an error, or its resources would look orphaned. */
async function openProjects(call: WorkflowCall): Promise<readonly Project[]> {
  const given = call.invocation.operands;
  const { paths, config } = given.length > 0 ? { paths: given, config: null } : await configured(call);
  const projects: Project[] = [];
  const problems: Diagnostic[] = [];
  for (const path of paths) {
    try {
      const project = await openUnder(call, [path], config);
      if (paths.length > 1) requireComplete(project);
      projects.push(project);
    } catch (error) {
      if (!(error instanceof DiagnosticError)) throw error;
      problems.push(...error.diagnostics);
    }
  }
  if (paths.length > 1 && problems.some(mayNeedOtherPlaybook)) return [await openUnder(call, paths, config)];
  if (problems.length > 0) throw new DiagnosticError(problems);
  return projects;
}

/** A playbook without an infra.yaml of its own gets the one that lists it. */
async function openUnder(call: WorkflowCall, paths: readonly string[], config: string | null): Promise<Project> {
  const project = await openPlaybook(call, paths, 'trusted');
  if (config === null || project.config.file !== null) return project;
  return await openPlaybook({ ...call, flags: { ...call.flags, config } }, paths, 'trusted');
}

/** The playbooks that infra.yaml lists, relative to the current folder. */
async function configured({ host, flags }: WorkflowCall): Promise<{ paths: readonly string[]; config: string | null }> {
  const { config } = await locate(host, flags, false);
  return { paths: await configuredPaths(host.cwd, config), config: config.file };
}

function refuseSeveralLogs(projects: readonly Project[], first: Project): void {
  const other = projects.find(({ eventlog }) => JSON.stringify(eventlog) !== JSON.stringify(first.eventlog));
  if (other === undefined) return;
  throw failure(
    'USAGE',
    `${first.playbook.path} and ${other.playbook.path} belong to different event logs.`,
    'give --eventlog or --config, or the playbooks of one folder',
  );
}

/** `--stack`, else the stack of infra.yaml, else the only one that the playbooks name, else `<unscoped>`. */
function stackOf({ flags }: WorkflowCall, projects: readonly Project[]): string {
  if (flags.stack !== null) return flags.stack;
  const ofSteps = projects.flatMap(({ playbook }) => playbook.steps.filter(({ skip }) => skip === null));
  const configured = namesOf(projects.map(({ config }) => config.stack));
  const [only, ...more] = configured.length > 0 ? configured : namesOf(ofSteps.map(({ stack }) => stack));
  if (only === undefined) return UNSCOPED;
  if (more.length === 0) return only;
  throw failure(
    'USAGE',
    `The playbooks name several stacks (${[only, ...more].join(', ')}), but orphans checks one at a time.`,
    `--stack ${only}, then again for each other stack`,
  );
}

function namesOf(stacks: readonly (string | null)[]): readonly string[] {
  return [...new Set(stacks.flatMap((stack) => stack ?? []))].sort();
}
