// A cloud's definition. registry.ts lists the clouds, and docs/maintainers/adding-a-cloud.md says how to add one.

import type { CloudVocabulary } from '../../core/cloud-names.ts';
import { diagnostic } from '../../core/diagnostics.ts';
import type { ImportTarget, UnmanagedEntry } from '../../core/documents/authors-and-unmanaged.ts';
import type { Locator } from '../../core/documents/hierarchy.ts';
import type { ForeignClaims } from '../../core/documents/inventory.ts';
import type { PipelineAccess } from '../../core/documents/pipeline-access.ts';
import type { PipelineJobs } from '../../core/documents/pipeline-jobs.ts';
import type { Explanation } from '../../core/documents/reports.ts';
import type { Translator } from '../../core/documents/terraform-import.ts';
import type { StateRecords } from '../../core/documents/terraform-records.ts';
import type { PolicyCatalogue } from '../../core/policies/catalogue.ts';
import type { PriceCatalogue } from '../../core/prices/catalogue.ts';
import type { Declaration, InputProblem } from '../../core/steps/action-spec.ts';
import type { ActionTables } from '../../core/steps/action-tables.ts';
import type { ProviderCatalogue } from '../../core/steps/catalogue.ts';
import type { ProviderSchema } from '../../core/values/json-schema.ts';
import type { OwnAuthority } from '../../ownership/cloud-readers.ts';
import type { DoctorCheck, Probe } from '../../providers/doctor.ts';
import type { JobSignIn } from '../../providers/job-sign-in.ts';
import type { LiveImport, TerraformDocument } from '../../providers/kit/terraform/document.ts';
import type { Dictionary } from '../../providers/kit/terraform/explain-types.ts';
import type {
  InventoryProvider,
  OpenedProvider,
  ProviderPool,
  ProviderRequest,
} from '../../providers/lifecycle-provider.ts';
import type { Scopes } from '../../providers/scopes.ts';
import type { Flags } from '../flags.ts';
import type { Call } from '../run/call.ts';
import type { LoadedPlaybook, Workspace } from '../workspace/workspace.ts';
import type { DocsRequest } from './field-descriptions.ts';

/**
 * All that infra asks of a cloud. No member is optional, so the compiler finds every gap. Each run loads every
 * definition, and so a member imports heavy code only when it is called.
 */
export interface CloudDefinition<Opened extends OpenedCloud = OpenedCloud> {
  /** Its title, its login, and its own keys of a step. */
  readonly vocabulary: CloudVocabulary;
  /** The offline half: checks and links steps, and tells the engine how resources bear on each other. */
  catalogue(): Promise<ProviderCatalogue>;
  /** The online half, for one command. It must load and send nothing until a provider is asked for. */
  open(context: CloudContext): Opened;
  /** For `infra ci`: trades a job's ID token for access. Null if the cloud has no keyless sign-in. */
  readonly pipelineSignIn: JobSignIn | null;
  /** The meaning of `--from` and `--folder`. */
  scopes(): Promise<Scopes>;
  /** Its resources as a policy's condition reads them. */
  policies(): Promise<PolicyCatalogue>;
  /** How its kinds are billed, and its table of list prices. Null if it has none. */
  prices(): Promise<PriceCatalogue | null>;
  /** The folders and projects by which a report groups its resources. */
  hierarchy(): Promise<Locator>;
  /** For `init --access`. Null unless the pipelines that `init` writes sign in to this cloud. */
  readonly pipelineAccess: PipelineAccess | null;
  /** For `init --ci`: the log's address, the sign-in and the tools of the jobs. */
  readonly pipelineJobs: PipelineJobs;
  readonly descriptions: Descriptions;
  readonly terraform: TerraformSupport;
}

/** Opens a cloud's providers: `open` gives the `LifecycleProvider` with which the engine plans and applies. */
export interface OpenedCloud extends ProviderPool {
  /** Opens a read-only provider on a scope. The scope is empty for reads of known resources. */
  openOn(scopeId: string, request: ProviderRequest): Promise<OpenedInventory>;
  /** Checks what a step needs on this machine: the files that it sends, or an emulator that serves it. */
  checkLocally(declaration: Declaration): Promise<readonly InputProblem[]>;
  /** The checks of `infra doctor`: the connection, the identity and its permissions. */
  diagnose(probe: Probe): Promise<readonly DoctorCheck[]>;
}

/** Describes the cloud's kinds to people and to editors. */
interface Descriptions {
  /** `infra explain` of the cloud, a service or a kind. Throws DiagnosticError for an unknown name. */
  explain(name: string, version: string | null, docs?: DocsRequest): Promise<Explanation>;
  /** The kinds that `infra explain` suggests for an unknown word. */
  commonKinds(): Promise<readonly string[]>;
  /** Its inputs are infra's own and not the API's fields, so a step that guesses them gets its kind's example. */
  readonly hasOwnInputs: boolean;
  /** For the hint of an unknown action. */
  actionTables(): Promise<ActionTables>;
  /** Its part of the playbook's JSON Schema. `services` are those whose fields the user wants in full. */
  schema(services: readonly string[], docs?: DocsRequest): Promise<ProviderSchema>;
}

/** How infra reads the resources of the cloud's Terraform provider. */
interface TerraformSupport {
  /** For `explain` and hints: the counterpart of each type and argument. */
  dictionary(): Promise<Dictionary>;
  /** For `import`: turns a state's resources into steps, without a request. */
  translator(request: LiveImport): Promise<Translator>;
  /** For `import`: completes the caller's authority from the state's resources. `folder` is that of `--folder`. */
  authorityFor(given: Authority, resources: TerraformDocument['instances'], folder: string | null): Authority;
  /** For `drift`: the records of each state, and a catalogue that can declare them. */
  records(states: readonly TerraformDocument[]): Promise<RecordsOfStates>;
  /** `records` needs all states in one call. Otherwise it gets each as soon as it is read, which saves memory. */
  readonly needsAllStates: boolean;
  /** For `--unmanaged`: the resources that a state owns. */
  claims(state: TerraformDocument): Promise<ForeignClaims>;
  /** For `orphans`: the type and id of a resource's `import` block, or null unless both are sure. */
  importTargets(): Promise<(resource: UnmanagedEntry) => ImportTarget | null>;
}

type Authority = Required<OwnAuthority>;

interface RecordsOfStates {
  readonly records: readonly StateRecords[];
  readonly catalogue: ProviderCatalogue;
}

export type Unusable = Extract<OpenedProvider, { kind: 'unusable' }>;
export type OpenedInventory = { readonly kind: 'open'; readonly provider: InventoryProvider } | Unusable;

/** The command for which a cloud is opened. */
export interface CloudContext {
  readonly call: Call;
  readonly workspace: Workspace;
  /** The first one seeds an emulator. Without any, it has only the state of earlier runs. */
  readonly playbooks: readonly LoadedPlaybook[];
  /** An emulator saves its state only if this is set. */
  readonly mayWrite: boolean;
  /** The providers refuse every write. */
  readonly readOnly: boolean;
  readonly signal: AbortSignal;
  /** Awaited before every write. Throws DiagnosticError to keep it from being sent. */
  readonly fence?: (() => Promise<void>) | undefined;
}

/** A stored plan and `--untrusted` override the flags. */
export function modeOf({ call, playbooks }: CloudContext): Pick<Flags, 'offline' | 'emulator'> {
  return playbooks[0]?.options ?? call.flags;
}

export const OFFLINE: Unusable = { kind: 'unusable', why: diagnostic('UNDECIDED', 'offline: nothing was read.') };

/** Calls `open` once for each key. Keys are compared as JSON. */
export function openOnce<T>(opened: Map<string, T>, key: unknown, open: () => T): T {
  return opened.getOrInsertComputed(JSON.stringify(key), open);
}
