import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { advice, infra } from '../../core/command-hints.ts';
import { type Diagnostic, failure } from '../../core/diagnostics.ts';
import { allClaims, claimsOn, type Owned } from '../../core/log/fold.ts';
import { isUrn } from '../../core/steps/address.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { Ownership } from '../../ownership/identity/resource-index.ts';
import { preferringStack, soleResource, stepsNamed } from '../../ownership/identity/target-selection.ts';
import { forget as forgetResource, forgetStack } from '../../verbs/forget.ts';
import type { Forgotten, ForgottenWhole } from '../../views/model/verbs/forget.ts';
import { shellCommand } from '../../views/shell.ts';
import { flagWords } from '../flags.ts';
import { contextWords } from '../hints/next-command.ts';
import { type Call, runSettings } from '../run/call.ts';
import { readTargetState } from '../run/log-target.ts';
import { claimsNamed, presentSteps, type StepOf, unknownResource } from '../run/named-resources.ts';
import { withLogs } from '../wiring/logs.ts';
import { logPorts } from '../wiring/providers.ts';
import { localLogWarning, openWorkspace, type Workspace, workspaceOf } from '../workspace/workspace.ts';

type ForgetReport = (Forgotten | ForgottenWhole) & { readonly diagnostics: readonly Diagnostic[] };

export async function forget(
  given: Call,
  { resources: operands }: { readonly resources: readonly string[] },
): Promise<ForgetReport> {
  const playbook = await playbookAmong(given, operands);
  const call = playbook?.call ?? given;
  const resources = playbook ? [] : operands;
  const { host, flags } = call;
  const { confirm } = flags;
  if (resources.length > 1 && flags.stack === null)
    throw failure('USAGE', 'To forget several resources at once, name their stack with --stack.');
  if (resources.length === 0 && flags.stack === null)
    throw failure(
      'USAGE',
      'Give a step, a URN or a playbook to forget, or --stack for a whole stack.',
      advice`${infra('log owned')} lists what is owned`,
    );
  const mustWrite = confirm !== null;
  const workspace = playbook
    ? workspaceOf(host, flags, playbook.config, mustWrite)
    : await openWorkspace(call, { mustWrite });
  const diagnostics = mustWrite ? localLogWarning(host, workspace, flags.emulator) : [];
  const interrupts = call.listenForInterrupts(mustWrite);
  return withLogs(call, workspace, async ({ log }) => {
    const { target, state } = playbook
      ? { target: playbook.target, state: await log.read(playbook.target) }
      : await readTargetState(call, log);
    const stepOf = await presentSteps(call, workspace, new Ownership(call.catalogues, state.model));
    const named = await Promise.all(resources.map((word) => claimToEnd(call, workspace, state, word, stepOf)));
    const urns = named.map(({ urn }) => urn);
    const sole = named.length === 1 ? named[0] : undefined;
    const stack = sole?.stack ?? flags.stack;
    const settings = runSettings(call, workspace, interrupts);
    const [ports, request] = [logPorts(call, log), { target, confirm, settings }];
    const result = await (sole === undefined
      ? forgetStack(ports, { ...request, urns, stack: stack ?? '', playbook })
      : forgetResource(ports, { ...request, ...sole }));
    const words = [
      ...operands.map((word) => (isUrn(word) ? (call.listener.names?.operandOf(word, 'forget', stack) ?? word) : word)),
      ...contextWords(given, 'forget'),
      ...flagWords({ ...flags, stack }, 'stack'),
      '--confirm',
      result.digest,
    ];
    return { ...result, target, diagnostics, command: shellCommand(['infra', 'forget', ...words]) };
  }).finally(interrupts.dispose);
}

/** The operand that is a playbook's file, if there is one. Throws DiagnosticError. */
async function playbookAmong(call: Call, operands: readonly string[]) {
  const isFile = (word: string) => /\.(ya?ml|json)$/i.test(word) && existsSync(resolve(call.host.cwd, word));
  const path = operands.find(isFile);
  if (path === undefined) return undefined;
  if (operands.length > 1) throw failure('USAGE', `${path} is a playbook, so it must be the only operand.`);
  return (await import('./forget/playbook.ts')).playbookToForget(call, path);
}

/** Turns a step's name into its URN. If stacks share the resource, the step also says whose claim ends. */
async function claimToEnd(call: Call, { config }: Workspace, state: LogState, word: string, stepOf: StepOf) {
  const { model, openIntents } = state;
  const { stack, confirm } = call.flags;
  const ownership = new Ownership(call.catalogues, model);
  if (isUrn(word) || ownership.spellingsOf(word).length > 0) return { urn: word, stack };
  const known = await claimsNamed(call, config, ownership, word);
  const isRenamedTo = (claim: Owned) => stepOf(claim) === word && claim.stack === (stack ?? claim.stack);
  const claims = known.length > 0 ? known : allClaims(model).filter(isRenamedTo);
  const interrupted = stepsNamed(
    openIntents.map(({ intent }) => intent),
    word,
  );
  // A confirmed command may be run again, and its step then has no claim left.
  const forgottenBefore = async () =>
    (confirm === null ? [] : await state.factsOf(confirm)).find(({ forgotten }) => forgotten);
  const usual = stack ?? config.stack;
  const named =
    soleResource(preferringStack(claims, usual), word) ??
    soleResource(preferringStack(interrupted, usual), word) ??
    (await forgottenBefore());
  if (named === undefined) throw unknownResource(call, ownership, word, 'NOT_OURS');
  const isShared = claimsOn(model.owned.get(named.urn)).length > 1;
  const isInOthers = claims.some((claim) => claim.stack !== named.stack);
  return { urn: named.urn, stack: stack ?? (isShared || isInOthers ? named.stack : null) };
}
