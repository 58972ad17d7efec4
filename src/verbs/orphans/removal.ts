// `--plan-destroy`: all that the written playbook has, from the findings of a run.
import { advice, infra, sentence } from '../../core/command-hints.ts';
import { detailText, diagnostic } from '../../core/diagnostics.ts';
import { finalBackupLines, type UnseenUse, unseenUseLines } from '../../core/documents/clean-up-cautions.ts';
import type { OrphansReport } from '../../core/documents/reports.ts';
import type { Owned } from '../../core/log/fold.ts';
import { phrase, phraseSentence } from '../../core/steps/reason-phrases.ts';
import { objectOf } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { type CloudAccess, openReader } from '../../ownership/cloud-readers.ts';
import { heirsOfOrphans, whyStays } from '../../plan/access/moved-grants.ts';
import { NAME_SERVER } from '../../plan/advice/not-pruned.ts';
import { declaredByListedStacks, handOverHint } from '../../plan/declared/in-other-stacks.ts';
import { atUncertainServer } from '../../plan/deletion/undeclared-delete-steps.ts';
import type { EnginePorts } from '../../plan/engine-ports.ts';
import type { FoundOrphans } from '../orphans.ts';
import { withoutStateSecrets } from '../watching/state-secrets.ts';
import type { UnmanagedRequest } from '../watching/unmanaged.ts';
import { type CleanUp, type CleanUpRequest, planCleanUp, withNamedOrphans } from './plan-destroy.ts';
import type { UnmanagedUses } from './users.ts';

export interface CleanUpOptions
  extends Pick<CleanUpRequest, 'catalogues' | 'includeFound' | 'endpointOf'>,
    Pick<EnginePorts, 'listedStacks' | 'fileReaders'> {
  /** The `--target`s that `--exclude` does not take back. */
  readonly targets: readonly string[];
  /** Whether an apply is running, which may own a resource that the log does not have yet. */
  isLogLocked(): Promise<boolean>;
}

interface RunFindings {
  readonly report: OrphansReport;
  /** The stack's own orphans. Null in a run without a playbook. */
  readonly own: FoundOrphans | null;
  readonly uses: UnmanagedUses | null | undefined;
  /** Those of Terraform's states. */
  readonly secrets: readonly string[];
}

/** `kept` and `cautions` have no secrets. The steps have the real names, which a delete needs. */
export interface Removal extends CleanUp, Pick<RunFindings, 'report' | 'secrets'> {
  readonly cautions: readonly string[];
}

type Request = UnmanagedRequest & { readonly state: LogState };

export async function planRemoval(request: Request, options: CleanUpOptions, found: RunFindings): Promise<Removal> {
  const { secrets } = found;
  const spared = found.own && (await sparingDeclared(options, found.own, request.state));
  const own = spared?.own ?? null;
  // Without a playbook, the file's comments quote the report as people get it.
  const report = own ? found.report : withoutStateSecrets(found.report, secrets);
  const planned = await cleanUpOf(request, options, { ...found, own, report });
  const { steps, backedUp } = withFinalBackups(planned, options, own);
  const uses = await findUnseenUses({ ...request, catalogues: options.catalogues }, request.stack, planned);
  return {
    ...planned,
    steps,
    kept: withoutStateSecrets(planned.kept, secrets),
    cautions: withoutStateSecrets([...unseenUseLines(uses, steps.length > 0), ...finalBackupLines(backedUp)], secrets),
    diagnostics: [...(spared?.diagnostics ?? []), ...planned.diagnostics],
    report,
    secrets,
  };
}

/** Keeps the orphans that another stack or an access list declares out of the clean-up, each with a warning. */
async function sparingDeclared(ports: CleanUpOptions, found: FoundOrphans, { stackRows }: LogState) {
  const { ownership, orphans, report } = found;
  const run = { ports, ownership, stackRows, target: report.target, stacks: new Set([report.stack]) };
  const { kept: moved, diagnostics } = await declaredByListedStacks(run, orphans);
  const kept = new Map(moved);
  for (const prepared of found.playbooks)
    for (const [urn, heir] of await heirsOfOrphans({ ...run, prepared }, orphans))
      kept.getOrInsertComputed(urn, () => whyStays(heir));
  for (const { urn } of atUncertainServer(found.playbooks, orphans)) kept.getOrInsert(urn, phrase('several_servers'));
  const warnings = [...kept].map(([urn, why]) => {
    const way = why.key === 'several_servers' ? NAME_SERVER : handOverHint(run, urn, why);
    const hint = way ?? advice`To leave it to that step: ${infra('forget', urn)}`;
    return diagnostic('NOT_PRUNED', sentence`It stays: ${phraseSentence(why)}.`, { urn, hint });
  });
  return {
    own: { ...found, ports: { fileReaders: ports.fileReaders }, declaredByOthers: kept },
    diagnostics: [...warnings, ...diagnostics],
  };
}

async function cleanUpOf(request: Request, options: CleanUpOptions, found: RunFindings): Promise<CleanUp> {
  const { own, uses, report } = found;
  const ofOwn = async (further: readonly Owned[]): Promise<CleanUp> =>
    own === null
      ? { steps: [], kept: [], diagnostics: [] }
      : planCleanUp({ ...own, ...options, orphans: [...own.orphans, ...further] });
  const ofStack = await ofOwn([]);
  if (!uses || !options.targets.some((urn) => uses.has(urn))) return ofStack;
  const couldGo = async (users: readonly Owned[]) => {
    const urns = new Set(users.map(({ urn }) => urn));
    const further = own?.unnamed.filter(({ urn }) => urns.has(urn)) ?? [];
    const { steps } = further.length === 0 ? ofStack : await ofOwn(further);
    return further.filter(({ urn }) => steps.some(({ owned }) => owned.urn === urn));
  };
  const ignoring = { ignores: request.ignores.filter(({ isImplied }) => !isImplied), now: request.now };
  const isLogLocked = await options.isLogLocked();
  return withNamedOrphans(ofStack, { ...options, ...ignoring, uses, isLogLocked, report, couldGo });
}

/** Has each database server's delete ask for a final backup, if the cloud offers one. `backedUp` has their URNs. */
function withFinalBackups(cleanUp: CleanUp, { catalogues }: CleanUpOptions, own: FoundOrphans | null) {
  const unmanaged = new Map(cleanUp.named?.map(({ owned, live }) => [owned.urn, live]));
  const backedUp: string[] = [];
  const steps = cleanUp.steps.map((step) => {
    const { urn, provider, resourceType, lastDesired } = step.owned;
    const fields = unmanaged.get(urn) ?? own?.live.get(own.ownership.keyOf(urn)) ?? lastDesired;
    const { finalBackup } = catalogues.get(provider)?.traitsOf(resourceType) ?? {};
    const options = finalBackup?.optionsFor(objectOf(fields), objectOf(step.tool['options']));
    if (!options) return step;
    backedUp.push(urn);
    return { ...step, tool: { ...step.tool, options } };
  });
  return { steps, backedUp };
}

/** The resources that programs may use unseen. They are deleted all the same, so people get a warning. */
function findUnseenUses(access: CloudAccess, stack: string, cleanUp: CleanUp): Promise<readonly UnseenUse[]> {
  const { steps, contents = [], named = [], afterImport = [] } = cleanUp;
  const findings = new Map([...named, ...afterImport].map((one) => [one.owned.urn, one]));
  const atRisk = [...[...steps, ...afterImport].map(({ owned }) => owned), ...contents].filter(
    ({ provider, resourceType }) => access.catalogues.get(provider)?.traitsOf(resourceType).mayBeUsedUnseen,
  );
  const uses = atRisk.map(async (owned): Promise<UnseenUse> => {
    const { urn = owned.urn, home, findReach } = findings.get(owned.urn) ?? {};
    if (findReach) return { urn, reach: await findReach() };
    const catalogue = access.catalogues.get(owned.provider);
    const declaration = catalogue?.declarationOf(owned.resourceType, owned.urn, owned.lastDesired);
    const opened = declaration && (await openReader(access, stack, declaration));
    if (opened?.kind === 'unusable') return { urn, reach: { kind: 'unread', why: detailText(opened.why) } };
    const reach = await opened?.provider.watcher?.findReach(owned, home);
    return { urn, reach: reach ?? { kind: 'unread', why: "infra can't read them for this kind." } };
  });
  return Promise.all(uses);
}
