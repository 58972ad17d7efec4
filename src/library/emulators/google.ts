import { lstat } from 'node:fs/promises';
import { finished, type Hint } from '../../core/command-hints.ts';
import { type Code, failure, shortList } from '../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../core/steps/action-spec.ts';
import type { Step } from '../../core/steps/step.ts';
import { isUnknown, once, type Value } from '../../core/values/value.ts';
import type { EmulatorSeed } from '../../emulator/google/options.ts';
import { type GoogleEmulator, type GoogleEmulatorOptions, startGoogleEmulator } from '../../emulator/google/server.ts';
import { isServed } from '../../emulator/google/store/served-collections.ts';
import type { SeedWithAssumptions } from '../../emulator/google/world/seed.ts';
import { StateFileError } from '../../emulator/google/world/state-file.ts';
import { assumedBy } from '../wiring/assumed-projects.ts';
import type { CloudContext } from '../wiring/cloud.ts';

/** Starts the emulator in this process, seeded from the playbook. Only a run that may write creates the state file. */
export async function startEmbeddedEmulator({
  call,
  workspace: { folder },
  playbooks,
  mayWrite,
}: CloudContext): Promise<GoogleEmulator> {
  const stateFile = folder.emulatorState;
  const hasState = mayWrite || (await lstat(stateFile).catch(() => null)) !== null;
  await (mayWrite ? folder.prepare() : folder.check());
  const steps = playbooks.flatMap(({ playbook }) => playbook.steps);
  const roots = rootsOf(steps);
  const onAssumed = once((text) => call.listener.note(text));
  const seed: SeedWithAssumptions = {
    ...roots,
    assumed: assumedBy(steps, roots),
    onAssumed: (names) => onAssumed(assumedSentence(names)),
  };
  return startEmulator({ seed, operationPolls: 0, ...(hasState && { stateFile }) }, finished('infra emulator reset'));
}

function assumedSentence(names: readonly string[]): string {
  const places = shortList(names.map((name) => name.replace(/^(project|folder)s\//, '$1 ')));
  return `The emulator pretends that ${places} ${names.length === 1 ? 'exists' : 'exist'}.`;
}

/** A create may be planned without a read, so the emulator's own refusal would come only during `apply`. */
export function rehearsalProblems({ action, address }: Declaration): readonly InputProblem[] {
  if (action.generic === undefined || isServed(action.resourceType)) return [];
  const detail = `The emulator does not serve google.${action.resourceType}, so this step can't be rehearsed.`;
  return [{ path: [], code: 'NOT_EMULATED', detail, hint: `Pass --exclude ${address} to rehearse the other steps.` }];
}

/** Throws DiagnosticError, with `hint` as its hint, if the state file is unusable. */
export async function startEmulator(options: GoogleEmulatorOptions, hint: Hint): Promise<GoogleEmulator> {
  try {
    return await startGoogleEmulator(options);
  } catch (error) {
    if (!(error instanceof StateFileError)) throw error;
    throw failure(stateFileCode(error), `The emulator can't start: ${error.message}.`, hint);
  }
}

function stateFileCode({ trouble, path }: StateFileError): Code {
  if (trouble === 'unreadable') return 'FILE_UNREADABLE';
  // A symlink inside `.infra` may be planted. Elsewhere the caller chose the path.
  return trouble === 'link' && /[\\/]\.infra[\\/]/.test(path) ? 'UNSAFE_PATH' : 'USAGE';
}

const ORGANIZATION = /^organizations\/(\d{1,25})(?:\/|$)/;
const BILLING_ACCOUNT = /^(?:billingAccounts\/)?([0-9A-F]{6}-[0-9A-F]{6}-[0-9A-F]{6})(?:\/|$)/;
const DEFAULT_DISPLAY_NAME = 'emulator.example';

/** The organisations and billing accounts that the playbook names, since no step can create them. */
function rootsOf(steps: readonly Step[]): EmulatorSeed {
  const organizations = new Map<string, string>();
  const accounts = new Set<string>();
  for (const step of steps) {
    const name = step.guard?.requireOrgDisplayName ?? null;
    for (const text of namesIn(step)) {
      const id = ORGANIZATION.exec(text)?.[1];
      if (id !== undefined && (name !== null || !organizations.has(id)))
        organizations.set(id, name ?? DEFAULT_DISPLAY_NAME);
      const account = BILLING_ACCOUNT.exec(text)?.[1];
      if (account !== undefined) accounts.add(account);
    }
  }
  const [first] = organizations.keys();
  return {
    organizations: [...organizations].map(([id, displayName]) => ({ id, displayName })),
    billingAccounts: [...accounts].map((id) => ({
      id,
      open: true,
      ...(first && { parent: `organizations/${first}` }),
    })),
  };
}

function namesIn(step: Step): readonly string[] {
  const { requireOrg = null, requireBillingAccount = null } = step.guard ?? {};
  return strings([requireOrg && `organizations/${requireOrg}`, requireBillingAccount, step.input]);
}

function strings(value: Value): readonly string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null || isUnknown(value)) return [];
  return Object.values(value).flatMap((item: Value) => strings(item));
}
