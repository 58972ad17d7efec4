import { dirname, resolve, sep } from 'node:path';
import { advice, hintText, infra, sentence } from '../../../core/command-hints.ts';
import { diagnostic } from '../../../core/diagnostics.ts';
import { finalBackupLines, unseenUseLines } from '../../../core/documents/clean-up-cautions.ts';
import type { OrphansReport } from '../../../core/documents/reports.ts';
import { accessLines, UNSEEN_USERS, unmanagedLine } from '../../../core/documents/unmanaged-line.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import type { Owned } from '../../../core/log/fold.ts';
import { phrase, phraseSentence } from '../../../core/steps/reason-phrases.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import type { EventLog, LogState } from '../../../eventlog/event-log.ts';
import type { ReaderPool } from '../../../ownership/cloud-readers.ts';
import { heirsOfOrphans, whyStays } from '../../../plan/access/moved-grants.ts';
import { NAME_SERVER } from '../../../plan/advice/not-pruned.ts';
import { declaredByListedStacks, handOverHint } from '../../../plan/declared/in-other-stacks.ts';
import { atUncertainServer } from '../../../plan/deletion/undeclared-delete-steps.ts';
import { type StepText, writePlaybook } from '../../../playbook/syntax/write-playbook.ts';
import { withFinalBackups } from '../../../verbs/orphans/final-backups.ts';
import type { NamedDelete, NamedRequest } from '../../../verbs/orphans/named-deletes.ts';
import { type CleanUp, type CleanUpStep, planCleanUp, withNamedOrphans } from '../../../verbs/orphans/plan-destroy.ts';
import { findUnseenUses } from '../../../verbs/orphans/unseen-uses.ts';
import type { FoundOrphans } from '../../../verbs/orphans.ts';
import { withoutSecrets } from '../../../verbs/watching/state-secrets.ts';
import type { WrittenRemoval } from '../../../views/model/verbs/orphans.ts';
import { shellCommand } from '../../../views/shell.ts';
import { escapeText } from '../../../views/text.ts';
import { contextWords, type HintContext, pathWord } from '../../hints/next-command.ts';
import { fileReadersOf } from '../../playbooks/file-readers.ts';
import type { Call } from '../../run/call.ts';
import { listedStacksPort } from '../../run/playbook-run.ts';
import { writeNew } from '../../system/output-files.ts';
import { type Authority, authText, endpointText } from '../../workspace/built-in-credentials.ts';
import type { LoadedPlaybook } from '../../workspace/workspace.ts';

interface RemovalToWrite {
  /** The path given with `--plan-destroy`. */
  readonly file: string;
  readonly authority: Pick<Authority, 'authOf'>;
  readonly readers: ReaderPool;
  readonly stack: string;
  readonly report: OrphansReport;
  /** The stack's own orphans. Null in a run without a playbook. */
  readonly own: FoundOrphans | null;
  readonly named: Omit<NamedRequest, 'report'> | null;
  /** Those of Terraform's states. */
  readonly secrets: readonly string[];
}

/** Keeps the orphans that another stack or an access list declares out of the clean-up, each with a warning. */
export async function sparingDeclared(
  call: Call & { readonly loaded: LoadedPlaybook },
  request: FoundOrphans,
  { stackRows }: LogState,
) {
  const { ownership, orphans, report } = request;
  const ports = { catalogues: call.catalogues, ...listedStacksPort(call, call.loaded) };
  const run = { ports, ownership, stackRows, target: report.target, stacks: new Set([report.stack]) };
  const { kept: moved, diagnostics } = await declaredByListedStacks(run, orphans);
  const kept = new Map(moved);
  for (const prepared of request.playbooks)
    for (const [urn, heir] of await heirsOfOrphans({ ...run, prepared }, orphans))
      if (!kept.has(urn)) kept.set(urn, whyStays(heir));
  for (const { urn } of atUncertainServer(request.playbooks, orphans))
    if (!kept.has(urn)) kept.set(urn, phrase('several_servers'));
  const warnings = [...kept].map(([urn, why]) => {
    const way = why.key === 'several_servers' ? NAME_SERVER : handOverHint(ownership, urn, why);
    const hint = way ?? advice`To leave it to that step: ${infra('forget', urn)}`;
    return diagnostic('NOT_PRUNED', sentence`It stays: ${phraseSentence(why)}.`, { urn, hint });
  });
  const advising = { ports: { fileReaders: fileReadersOf(call, call.loaded) } };
  return { own: { ...request, ...advising, declaredByOthers: kept }, diagnostics: [...warnings, ...diagnostics] };
}

/** Whether an apply is running, which may own a resource that the log does not have yet. */
export async function isLocked(log: EventLog, { openIntents }: LogState): Promise<boolean> {
  return openIntents.some(({ isRunning }) => isRunning) || (await log.isLocked?.()) === true;
}

async function cleanUpOf(
  { flags, catalogues }: Call,
  { own, named, report, stack, authority }: RemovalToWrite,
): Promise<CleanUp> {
  const endpointOf = (provider: string) => (flags.emulator ? null : authority.authOf(stack, provider).endpoint);
  const linking = { catalogues, endpointOf };
  const ofOwn = async (further: readonly Owned[]): Promise<CleanUp> =>
    own === null
      ? { steps: [], kept: [], diagnostics: [] }
      : planCleanUp({ ...own, ...linking, orphans: [...own.orphans, ...further], includeFound: flags.includeFound });
  const ofStack = await ofOwn([]);
  if (!named?.targets.some((urn) => named.uses.has(urn))) return ofStack;
  const couldGo = async (users: readonly Owned[]) => {
    const urns = new Set(users.map(({ urn }) => urn));
    const further = own?.unnamed.filter(({ urn }) => urns.has(urn)) ?? [];
    const { steps } = further.length === 0 ? ofStack : await ofOwn(further);
    return further.filter(({ urn }) => steps.some(({ owned }) => owned.urn === urn));
  };
  return withNamedOrphans(ofStack, { ...named, ...linking, report, couldGo });
}

/** Writes no file if there is nothing to delete. */
export async function writeRemoval(
  call: Call & HintContext,
  request: RemovalToWrite,
): Promise<{ readonly written: WrittenRemoval } & Pick<CleanUp, 'diagnostics'>> {
  const { file, stack, secrets, authority, readers } = request;
  const planned = await cleanUpOf(call, request);
  const { steps, backedUp } = withFinalBackups(planned, call.catalogues, request.own);
  const uses = await findUnseenUses({ ...authority, catalogues: call.catalogues, readers }, stack, planned);
  const cautions = withoutSecrets([...unseenUseLines(uses, steps.length > 0), ...finalBackupLines(backedUp)], secrets);
  const removal = { ...planned, kept: withoutSecrets(planned.kept, secrets) };
  // The new file may lie outside the folder of infra.yaml.
  const config = call.flags.config ?? call.loaded?.config.file ?? null;
  const isBelow = config === null || resolve(call.host.cwd, file).startsWith(dirname(config) + sep);
  const words = shellCommand([
    pathWord(file),
    ...contextWords(isBelow ? call : { ...call, flags: { ...call.flags, config } }, 'plan'),
  ]);
  const written: WrittenRemoval = {
    file,
    command: `infra plan ${words}`,
    steps: removal.steps.length,
    kept: removal.kept,
    cautions,
    ...(removal.named && {
      named: withoutSecrets(
        removal.named.map(({ urn }) => urn),
        secrets,
      ),
    }),
  };
  const result = { written, diagnostics: removal.diagnostics };
  if (removal.steps.length === 0) return result;
  const text = writePlaybook({
    comment: [...commentOf(request, removal, words), ...cautions, ...credentialLines(removal)],
    name: `remove-orphans-of-${stack.replaceAll(/[^A-Za-z0-9]+/g, '-').replaceAll(/^-|-$/g, '')}`,
    defaults: defaultsOf(request, removal),
    sections: [{ comment: [], steps: steps.map(stepText) }],
  });
  await writeNew(call.host.cwd, file, '--plan-destroy', text);
  return result;
}

function commentOf(
  { stack, report, secrets }: RemovalToWrite,
  { steps, kept, named = [] }: CleanUp,
  words: string,
): readonly string[] {
  const owned = steps.length - named.length;
  const deleted = [
    ...(owned === 0 ? [] : [`the resources that stack ${stack} owns and no playbook declares (${owned})`]),
    ...(named.length === 0 ? [] : [`the unmanaged resources that --target named (${named.length})`]),
  ];
  return [
    `Deletes ${deleted.join(', and ')}. Written by infra orphans.`,
    '',
    'Review and apply it like any other playbook:',
    `  infra plan ${words}`,
    `  infra apply ${words} --confirm <digest>`,
    ...withoutSecrets(namedDeleteLines(report, named), secrets),
    ...(kept.length === 0
      ? []
      : ['', `Left out (${kept.length}):`, ...kept.map(({ urn, why }) => `  ${urn}: ${hintText(why)}`)]),
  ];
}

/** All that the file's reviewer must know of the unmanaged resources. */
function namedDeleteLines({ unmanaged, states }: OrphansReport, deletes: readonly NamedDelete[]): readonly string[] {
  if (unmanaged === undefined || deletes.length === 0) return [];
  const { resources, notSearched } = unmanaged;
  const entries = new Map(resources.map((one) => [one.urn, one]));
  const linesOf = ({ urn, losesData, mustBeEmpty, along }: NamedDelete) => {
    const entry = entries.get(urn);
    const details = [
      entry && escapeText(unmanagedLine(entry)),
      ...(entry ? accessLines(entry).map(escapeText) : []),
      losesData && 'Its data is deleted with it.',
      mustBeEmpty && 'The cloud refuses the delete while it has contents.',
      ...along.map((name) => `Goes along: ${name}`),
    ];
    return [`  ${urn}`, ...details.flatMap((line) => (line ? `      ${line}` : []))];
  };
  return [
    '',
    `Unmanaged (${deletes.length}):`,
    ...deletes.flatMap(linesOf),
    '',
    UNSEEN_USERS,
    ...(states === undefined ? ['No Terraform state was read.'] : []),
    ...(notSearched.length === 0 ? [] : ['Not searched:', ...notSearched.map((kind) => `  ${kind}`)]),
  ];
}

/** Auth and endpoint come from the caller or the playbooks, never from the log, which others can write to. */
function defaultsOf({ stack, authority }: RemovalToWrite, { steps, named = [] }: CleanUp): JsonObject {
  const providers = new Set(steps.map(({ owned }) => owned.provider));
  const [only] = providers;
  const { auth, endpoint } = authority.authOf(stack, providers.size === 1 ? only : undefined);
  const isGoogle = only === 'google' && providers.size === 1;
  return {
    ...(stack === UNSCOPED ? {} : { stack }),
    ...(named.length > 0 && { prune: false }),
    ...(endpoint === null ? {} : { endpoint: endpointText(endpoint) }),
    ...(auth === null && !isGoogle ? {} : { auth: authText(auth) }),
  };
}

const MAX_NAMED = 10;

/** A comment that names the credentials in the orphans' facts. */
function credentialLines({ steps }: CleanUp): readonly string[] {
  const recorded = steps.map(({ owned }) => (owned.credential ?? '').replaceAll(/[^A-Za-z0-9._-]+/g, '').slice(0, 64));
  const names = new Set(recorded.filter((name) => name !== ''));
  if (names.size === 0) return [];
  return ['', `The log says they were made with: ${[...names].sort().slice(0, MAX_NAMED).join(', ')}`];
}

function stepText({ name, owned, tool, dependsOn }: CleanUpStep): StepText {
  return { comment: [owned.urn], step: name, dependsOn, tool };
}
