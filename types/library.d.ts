// Written by `npm run docs` from the code. Do not edit. The guide is docs/guides/library.md.

declare global {
  /** Merges with the type of Node or of the DOM, so that this file needs neither. */
  interface AbortSignal {}
}

/** Reads no playbook and calls no cloud yet. The options hold for every call that does not set its own. */
export declare function openInfra(options?: OpenOptions): Promise<Infra>;

/** Each method resolves with the document of `--format json`, or rejects with an InfraError. */
export interface Infra {
  plan(options?: PlanOptions): Promise<Plan>;
  /** Resolves even if steps failed: see the report's `summary`. Without `playbooks`, it applies the stored plan. */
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

/** The command line would have printed only this error. */
export declare class InfraError extends Error {
  private constructor();
  readonly diagnostics: Diagnostic[];
  /** For a stale digest: how the plan differs from the reviewed one. */
  readonly differences: Difference[];
  /** The exit code of the command line. */
  readonly exitCode: number;
}

/** A path, or an object in the shape of a playbook's file. `TypedPlaybook` checks that shape. */
export type Playbook = string | object;

interface Confirmed {
  /** The digest of the reviewed plan. Null, the digest of a plan that can't be applied, is refused. */
  readonly confirm: string | null;
}

interface CallOptions {
  readonly playbooks?: readonly Playbook[] | undefined;
  /** Acts as Ctrl-C does: nothing new starts, and running writes are finished and recorded. */
  readonly signal?: AbortSignal | undefined;
  /** Gets the events of `--format ndjson`. */
  readonly onEvent?: ((event: InfraEvent) => unknown) | undefined;
}

export interface OpenOptions {
  /** Paths start here. Default: the current folder. */
  readonly cwd?: string | undefined;
  /** `--stack <stack>`: the stack to work on, with its playbooks, variables and policies from infra.yaml; it applies to each step without a stack of its own */
  readonly stack?: string | undefined;
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--actor <name>`: the name that the event log records as this run's author */
  readonly actor?: string | undefined;
  /** `--lock-timeout <duration>`: how long to wait if another run has locked the stack (default 0s) */
  readonly lockTimeout?: string | undefined;
  /** `--offline`: no network and no credential */
  readonly offline?: boolean | undefined;
  /** `--emulator`: use the built-in emulator, with its own log and plans */
  readonly emulator?: boolean | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
}

export interface PlanOptions extends CallOptions {
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--stack <stack>`: the stack to work on, with its playbooks, variables and policies from infra.yaml; it applies to each step without a stack of its own */
  readonly stack?: string | undefined;
  /** `--reconcile <mode>`: the default for steps without a reconcile key; report also stops every other step from creating or updating */
  readonly reconcile?: 'report' | 'enforce' | 'adopt' | undefined;
  /** `--target <address>`: only this step and its dependencies; takes db, db[prod] or a resource's URN (repeatable) */
  readonly target?: string | readonly string[] | undefined;
  /** `--step <address>`: the same as --target */
  readonly step?: string | readonly string[] | undefined;
  /** `--exclude <address>`: leave out this step, named as for --target (repeatable) */
  readonly exclude?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--offline`: no network and no credential */
  readonly offline?: boolean | undefined;
  /** `--emulator`: use the built-in emulator, with its own log and plans */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--fail-fast`: start nothing new after a failure */
  readonly failFast?: boolean | undefined;
  /** `--lock-timeout <duration>`: how long to wait if another run has locked the stack (default 0s) */
  readonly lockTimeout?: string | undefined;
  /** `--actor <name>`: the name that the event log records as this run's author */
  readonly actor?: string | undefined;
  /** The opposite of `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly rollback?: boolean | undefined;
  /** `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly noRollback?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
  /** `--policy <file|folder>`: also check the policies in this file or folder; the exemptions of infra.yaml don't apply to them (repeatable) */
  readonly policy?: string | readonly string[] | undefined;
  /** `--rules-from <file>`: take the safety rules from another infra.yaml, such as the main branch's, so that a pull request can't loosen them (the keys policies, exempt, ephemeral, environments and allow_paths) */
  readonly rulesFrom?: string | undefined;
  /** `--allow-self-lockout`: allow a change after which you could no longer edit an IAM policy */
  readonly allowSelfLockout?: boolean | undefined;
  /** `--allow-used-services`: allow disabling an API that was used in the last 30 days */
  readonly allowUsedServices?: boolean | undefined;
  /** `--take-over <stack>`: take over resources that this other stack owns (repeatable) */
  readonly takeOver?: string | readonly string[] | undefined;
  /** `--include-found`: also delete resources that existed before the stack declared them */
  readonly includeFound?: boolean | undefined;
  /** `--all`: every stack of infra.yaml except previews (ephemeral stacks), in one run */
  readonly all?: boolean | undefined;
  /** `--stacks <a,b>`: these stacks of infra.yaml, with commas between them */
  readonly stacks?: string | readonly string[] | undefined;
  /** `--env <environment>`: all stacks that infra.yaml lists under this environment (repeatable) */
  readonly env?: string | readonly string[] | undefined;
  /** `--prune`: also delete owned resources that the playbook no longer declares */
  readonly prune?: boolean | undefined;
  /** The opposite of `--prune`: also delete owned resources that the playbook no longer declares */
  readonly noPrune?: boolean | undefined;
  /** `--replace <address>`: delete this step's resource and create it again (repeatable) */
  readonly replace?: string | readonly string[] | undefined;
  /** `--revert`: also undo other people's changes to fields that your playbook does not set */
  readonly revert?: boolean | undefined;
  /** `--preflight`: first check that you have the permissions and APIs for each change, and exit with 4 if not */
  readonly preflight?: boolean | undefined;
  /** The opposite of `--no-save`: don't keep the plan in .infra/plans */
  readonly save?: boolean | undefined;
  /** `--no-save`: don't keep the plan in .infra/plans */
  readonly noSave?: boolean | undefined;
  /** `--share`: also store the plan beside the shared log, so that any machine can apply it */
  readonly share?: boolean | undefined;
  /** `--untrusted`: for a playbook that you don't trust: plan offline, and hide your environment variables from it */
  readonly untrusted?: boolean | undefined;
  /** `--record <file>`: save everything that the plan reads to a file, without secrets, for a bug report */
  readonly record?: string | undefined;
  /** `--replay <file>`: plan offline from a file that --record wrote; you can't apply that plan */
  readonly replay?: string | undefined;
}

export interface ApplyOptions extends CallOptions {
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--stack <stack>`: the stack to work on, with its playbooks, variables and policies from infra.yaml; it applies to each step without a stack of its own */
  readonly stack?: string | undefined;
  /** `--reconcile <mode>`: the default for steps without a reconcile key; report also stops every other step from creating or updating */
  readonly reconcile?: 'report' | 'enforce' | 'adopt' | undefined;
  /** `--target <address>`: only this step and its dependencies; takes db, db[prod] or a resource's URN (repeatable) */
  readonly target?: string | readonly string[] | undefined;
  /** `--step <address>`: the same as --target */
  readonly step?: string | readonly string[] | undefined;
  /** `--exclude <address>`: leave out this step, named as for --target (repeatable) */
  readonly exclude?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--offline`: no network and no credential */
  readonly offline?: boolean | undefined;
  /** `--emulator`: use the built-in emulator, with its own log and plans */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--fail-fast`: start nothing new after a failure */
  readonly failFast?: boolean | undefined;
  /** `--lock-timeout <duration>`: how long to wait if another run has locked the stack (default 0s) */
  readonly lockTimeout?: string | undefined;
  /** `--actor <name>`: the name that the event log records as this run's author */
  readonly actor?: string | undefined;
  /** The opposite of `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly rollback?: boolean | undefined;
  /** `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly noRollback?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
  /** `--policy <file|folder>`: also check the policies in this file or folder; the exemptions of infra.yaml don't apply to them (repeatable) */
  readonly policy?: string | readonly string[] | undefined;
  /** `--rules-from <file>`: take the safety rules from another infra.yaml, such as the main branch's, so that a pull request can't loosen them (the keys policies, exempt, ephemeral, environments and allow_paths) */
  readonly rulesFrom?: string | undefined;
  /** `--allow-self-lockout`: allow a change after which you could no longer edit an IAM policy */
  readonly allowSelfLockout?: boolean | undefined;
  /** `--allow-used-services`: allow disabling an API that was used in the last 30 days */
  readonly allowUsedServices?: boolean | undefined;
  /** `--take-over <stack>`: take over resources that this other stack owns (repeatable) */
  readonly takeOver?: string | readonly string[] | undefined;
  /** `--include-found`: also delete resources that existed before the stack declared them */
  readonly includeFound?: boolean | undefined;
  /** `--all`: every stack of infra.yaml except previews (ephemeral stacks), in one run */
  readonly all?: boolean | undefined;
  /** `--stacks <a,b>`: these stacks of infra.yaml, with commas between them */
  readonly stacks?: string | readonly string[] | undefined;
  /** `--env <environment>`: all stacks that infra.yaml lists under this environment (repeatable) */
  readonly env?: string | readonly string[] | undefined;
  /** `--prune`: also delete owned resources that the playbook no longer declares */
  readonly prune?: boolean | undefined;
  /** The opposite of `--prune`: also delete owned resources that the playbook no longer declares */
  readonly noPrune?: boolean | undefined;
  /** `--replace <address>`: delete this step's resource and create it again (repeatable) */
  readonly replace?: string | readonly string[] | undefined;
  /** `--revert`: also undo other people's changes to fields that your playbook does not set */
  readonly revert?: boolean | undefined;
  /** `--preflight`: first check that you have the permissions and APIs for each change, and exit with 4 if not */
  readonly preflight?: boolean | undefined;
  /** `--max-age <duration>`: refuse a plan older than this */
  readonly maxAge?: string | undefined;
}

export interface AdoptOptions extends CallOptions {
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--stack <stack>`: the stack to work on, with its playbooks, variables and policies from infra.yaml; it applies to each step without a stack of its own */
  readonly stack?: string | undefined;
  /** `--reconcile <mode>`: the default for steps without a reconcile key; report also stops every other step from creating or updating */
  readonly reconcile?: 'report' | 'enforce' | 'adopt' | undefined;
  /** `--target <address>`: only this step and its dependencies; takes db, db[prod] or a resource's URN (repeatable) */
  readonly target?: string | readonly string[] | undefined;
  /** `--step <address>`: the same as --target */
  readonly step?: string | readonly string[] | undefined;
  /** `--exclude <address>`: leave out this step, named as for --target (repeatable) */
  readonly exclude?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--offline`: no network and no credential */
  readonly offline?: boolean | undefined;
  /** `--emulator`: use the built-in emulator, with its own log and plans */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--fail-fast`: start nothing new after a failure */
  readonly failFast?: boolean | undefined;
  /** `--lock-timeout <duration>`: how long to wait if another run has locked the stack (default 0s) */
  readonly lockTimeout?: string | undefined;
  /** `--actor <name>`: the name that the event log records as this run's author */
  readonly actor?: string | undefined;
  /** The opposite of `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly rollback?: boolean | undefined;
  /** `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly noRollback?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
  /** `--policy <file|folder>`: also check the policies in this file or folder; the exemptions of infra.yaml don't apply to them (repeatable) */
  readonly policy?: string | readonly string[] | undefined;
  /** `--rules-from <file>`: take the safety rules from another infra.yaml, such as the main branch's, so that a pull request can't loosen them (the keys policies, exempt, ephemeral, environments and allow_paths) */
  readonly rulesFrom?: string | undefined;
  /** `--allow-self-lockout`: allow a change after which you could no longer edit an IAM policy */
  readonly allowSelfLockout?: boolean | undefined;
  /** `--allow-used-services`: allow disabling an API that was used in the last 30 days */
  readonly allowUsedServices?: boolean | undefined;
  /** `--take-over <stack>`: take over resources that this other stack owns (repeatable) */
  readonly takeOver?: string | readonly string[] | undefined;
  /** `--include-found`: also delete resources that existed before the stack declared them */
  readonly includeFound?: boolean | undefined;
  /** `--preflight`: first check that you have the permissions and APIs for each change, and exit with 4 if not */
  readonly preflight?: boolean | undefined;
  /** The opposite of `--no-save`: don't keep the plan in .infra/plans */
  readonly save?: boolean | undefined;
  /** `--no-save`: don't keep the plan in .infra/plans */
  readonly noSave?: boolean | undefined;
  /** `--write`: also edit the playbook, so that it declares the adopted values */
  readonly write?: boolean | undefined;
  /** `--baseline`: only record today's values of the fields that you don't declare, where the log lacks them, so that drift can watch them */
  readonly baseline?: boolean | undefined;
}

export interface DestroyOptions extends CallOptions {
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--stack <stack>`: the stack to work on, with its playbooks, variables and policies from infra.yaml; it applies to each step without a stack of its own */
  readonly stack?: string | undefined;
  /** `--reconcile <mode>`: the default for steps without a reconcile key; report also stops every other step from creating or updating */
  readonly reconcile?: 'report' | 'enforce' | 'adopt' | undefined;
  /** `--target <address>`: only this step and its dependencies; takes db, db[prod] or a resource's URN (repeatable) */
  readonly target?: string | readonly string[] | undefined;
  /** `--step <address>`: the same as --target */
  readonly step?: string | readonly string[] | undefined;
  /** `--exclude <address>`: leave out this step, named as for --target (repeatable) */
  readonly exclude?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--offline`: no network and no credential */
  readonly offline?: boolean | undefined;
  /** `--emulator`: use the built-in emulator, with its own log and plans */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--fail-fast`: start nothing new after a failure */
  readonly failFast?: boolean | undefined;
  /** `--lock-timeout <duration>`: how long to wait if another run has locked the stack (default 0s) */
  readonly lockTimeout?: string | undefined;
  /** `--actor <name>`: the name that the event log records as this run's author */
  readonly actor?: string | undefined;
  /** The opposite of `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly rollback?: boolean | undefined;
  /** `--no-rollback`: keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay) */
  readonly noRollback?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
  /** `--policy <file|folder>`: also check the policies in this file or folder; the exemptions of infra.yaml don't apply to them (repeatable) */
  readonly policy?: string | readonly string[] | undefined;
  /** `--rules-from <file>`: take the safety rules from another infra.yaml, such as the main branch's, so that a pull request can't loosen them (the keys policies, exempt, ephemeral, environments and allow_paths) */
  readonly rulesFrom?: string | undefined;
  /** `--allow-self-lockout`: allow a change after which you could no longer edit an IAM policy */
  readonly allowSelfLockout?: boolean | undefined;
  /** `--allow-used-services`: allow disabling an API that was used in the last 30 days */
  readonly allowUsedServices?: boolean | undefined;
  /** `--take-over <stack>`: take over resources that this other stack owns (repeatable) */
  readonly takeOver?: string | readonly string[] | undefined;
  /** `--include-found`: also delete resources that existed before the stack declared them */
  readonly includeFound?: boolean | undefined;
  /** `--all`: every stack of infra.yaml except previews (ephemeral stacks), in one run */
  readonly all?: boolean | undefined;
  /** `--stacks <a,b>`: these stacks of infra.yaml, with commas between them */
  readonly stacks?: string | readonly string[] | undefined;
  /** `--env <environment>`: all stacks that infra.yaml lists under this environment (repeatable) */
  readonly env?: string | readonly string[] | undefined;
  /** `--retired`: destroy a stack that you have removed from infra.yaml; the event log says what it owns */
  readonly retired?: boolean | undefined;
  /** `--prune`: also delete owned resources that the playbook no longer declares */
  readonly prune?: boolean | undefined;
  /** `--preflight`: first check that you have the permissions and APIs for each change, and exit with 4 if not */
  readonly preflight?: boolean | undefined;
  /** The opposite of `--no-save`: don't keep the plan in .infra/plans */
  readonly save?: boolean | undefined;
  /** `--no-save`: don't keep the plan in .infra/plans */
  readonly noSave?: boolean | undefined;
}

export interface DriftOptions extends CallOptions {
  /** `--stack <stack>`: only this stack's resources */
  readonly stack?: string | undefined;
  /** `--all`: every stack of infra.yaml except previews (ephemeral stacks), in one run */
  readonly all?: boolean | undefined;
  /** `--stacks <a,b>`: these stacks of infra.yaml, with commas between them */
  readonly stacks?: string | readonly string[] | undefined;
  /** `--env <environment>`: all stacks that infra.yaml lists under this environment (repeatable) */
  readonly env?: string | readonly string[] | undefined;
  /** `--from-terraform <source>`: compare with Terraform's states instead of the log; takes a .tfstate, the output of terraform show -json, - for stdin, a folder, or a gs:// object or prefix (repeatable) */
  readonly fromTerraform?: string | readonly string[] | undefined;
  /** `--target <address>`: check only this resource, named by its step or its URN (repeatable) */
  readonly target?: string | readonly string[] | undefined;
  /** `--step <address>`: the same as --target */
  readonly step?: string | readonly string[] | undefined;
  /** `--exclude <address>`: leave out this resource, named as for --target (repeatable) */
  readonly exclude?: string | readonly string[] | undefined;
  /** `--strict`: also exit with 2 for a harmless change to a field that you don't declare, or for a stack that is missing from infra.yaml */
  readonly strict?: boolean | undefined;
  /** `--who`: say who made each change, from Google's audit logs or Yandex's operations */
  readonly who?: boolean | undefined;
  /** `--grants`: also list IAM grants on your resources that no stack owns, such as those made by hand */
  readonly grants?: boolean | undefined;
  /** `--leave-out <member>`: with --grants: ignore members that match this pattern, where # is a number and * any string; replaces the default, Google's service agents (repeatable) */
  readonly leaveOut?: string | readonly string[] | undefined;
  /** `--policy <file|folder>`: also check the policies in this file or folder; the exemptions of infra.yaml don't apply to them (repeatable) */
  readonly policy?: string | readonly string[] | undefined;
  /** `--rules-from <file>`: take the safety rules from another infra.yaml, such as the main branch's, so that a pull request can't loosen them (the keys policies, exempt, ephemeral, environments and allow_paths) */
  readonly rulesFrom?: string | undefined;
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--credential <name>`: a credential from your config.yaml, or gcp_adc for your gcloud login (default: the stack's, or the playbook's) */
  readonly credential?: string | undefined;
  /** `--endpoint <url>`: send API requests to this URL instead of Google; implies --allow-endpoint */
  readonly endpoint?: string | undefined;
  /** `--emulator`: use the built-in emulator and its own log */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
  /** `--offline`: use only the log: no network and no credential */
  readonly offline?: boolean | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
}

export interface OrphansOptions extends CallOptions {
  /** `--stack <stack>`: the stack (default: infra.yaml's, or the only one of the playbooks) */
  readonly stack?: string | undefined;
  /** `--all`: every stack of infra.yaml except previews (ephemeral stacks), in one run */
  readonly all?: boolean | undefined;
  /** `--stacks <a,b>`: these stacks of infra.yaml, with commas between them */
  readonly stacks?: string | readonly string[] | undefined;
  /** `--env <environment>`: all stacks that infra.yaml lists under this environment (repeatable) */
  readonly env?: string | readonly string[] | undefined;
  /** `--unmanaged`: also list the live resources that no stack owns */
  readonly unmanaged?: boolean | undefined;
  /** `--from-terraform <source>`: with --unmanaged: count what Terraform's states have as owned; takes a .tfstate, the output of terraform show -json, - for stdin, a folder, or a gs:// object or prefix (repeatable) */
  readonly fromTerraform?: string | readonly string[] | undefined;
  /** `--from <scope>`: with --unmanaged: search this organisation, folder, project or Yandex folder instead */
  readonly from?: string | undefined;
  /** `--who`: say who made each change, from Google's audit logs or Yandex's operations */
  readonly who?: boolean | undefined;
  /** `--grants`: also list IAM grants on your resources that no stack owns, such as those made by hand */
  readonly grants?: boolean | undefined;
  /** `--leave-out <member>`: with --grants: ignore members that match this pattern, where # is a number and * any string; replaces the default, Google's service agents (repeatable) */
  readonly leaveOut?: string | readonly string[] | undefined;
  /** `--plan-destroy <file>`: write a playbook that would delete the orphans, to be reviewed */
  readonly planDestroy?: string | undefined;
  /** `--include-found`: with --plan-destroy: also delete resources that existed before the stack declared them */
  readonly includeFound?: boolean | undefined;
  /** `--target <address>`: only this resource, named by the step that you removed or by its URN (repeatable) */
  readonly target?: string | readonly string[] | undefined;
  /** `--step <address>`: the same as --target */
  readonly step?: string | readonly string[] | undefined;
  /** `--exclude <address>`: leave out this resource, named as for --target (repeatable) */
  readonly exclude?: string | readonly string[] | undefined;
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--credential <name>`: a credential from your config.yaml, or gcp_adc for your gcloud login (default: the stack's, or the playbook's) */
  readonly credential?: string | undefined;
  /** `--endpoint <url>`: send API requests to this URL instead of Google; implies --allow-endpoint */
  readonly endpoint?: string | undefined;
  /** `--emulator`: use the built-in emulator and its own log */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
  /** `--offline`: use only the log: no network and no credential */
  readonly offline?: boolean | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
}

export interface OutputOptions extends CallOptions {
  /** Read only this output. */
  readonly name?: string | undefined;
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--stack <stack>`: the stack to work on, with its playbooks, variables and policies from infra.yaml; it applies to each step without a stack of its own */
  readonly stack?: string | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--emulator`: use the built-in emulator, with its own log and plans */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
}

export interface WhyOptions extends CallOptions {
  /** A step, a URN, or a member such as `user:ann@acme.example`. */
  readonly subject: string;
  /** `--stack <stack>`: only the changes that this stack made, or the roles that it grants */
  readonly stack?: string | undefined;
  /** `--grants`: for a user, group or service account: also read the cloud, to find roles and memberships that were given by hand */
  readonly grants?: boolean | undefined;
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--credential <name>`: a credential from your config.yaml, or gcp_adc for your gcloud login (default: the stack's, or the playbook's) */
  readonly credential?: string | undefined;
  /** `--endpoint <url>`: send API requests to this URL instead of Google; implies --allow-endpoint */
  readonly endpoint?: string | undefined;
  /** `--emulator`: use the built-in emulator and its own log */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
}

export interface ValidateOptions extends CallOptions {
  /** `--stack <stack>`: check only this stack of infra.yaml; if you name a playbook, check it as part of this stack */
  readonly stack?: string | undefined;
  /** `--all`: every stack of infra.yaml except previews (ephemeral stacks), in one run */
  readonly all?: boolean | undefined;
  /** `--stacks <a,b>`: these stacks of infra.yaml, with commas between them */
  readonly stacks?: string | readonly string[] | undefined;
  /** `--env <environment>`: all stacks that infra.yaml lists under this environment (repeatable) */
  readonly env?: string | readonly string[] | undefined;
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--policy <file|folder>`: also check the policies in this file or folder; the exemptions of infra.yaml don't apply to them (repeatable) */
  readonly policy?: string | readonly string[] | undefined;
  /** `--rules-from <file>`: take the safety rules from another infra.yaml, such as the main branch's, so that a pull request can't loosen them (the keys policies, exempt, ephemeral, environments and allow_paths) */
  readonly rulesFrom?: string | undefined;
  /** `--guard-org <org>`: refuse any other organisation, whatever the playbook says */
  readonly guardOrg?: string | undefined;
  /** `--untrusted`: for a playbook that you don't trust: hide your environment variables from it */
  readonly untrusted?: boolean | undefined;
  /** `--offline`: changes nothing: validate never uses the network */
  readonly offline?: boolean | undefined;
  /** `--emulator`: changes nothing: validate reads no cloud */
  readonly emulator?: boolean | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
}

export interface ShowOptions extends CallOptions {
  /** A step or a URN. Without it, the report lists the owned resources. */
  readonly subject?: string | undefined;
  /** `--stack <stack>`: only this stack's resources */
  readonly stack?: string | undefined;
  /** `--set <path=value>`: set a variable, such as projects[0].id=p1 (repeatable) */
  readonly set?: string | readonly string[] | undefined;
  /** `--workload <file>`: a YAML file of variables (repeatable; later files win) */
  readonly workload?: string | readonly string[] | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--allow-endpoint <origin>`: let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT) */
  readonly allowEndpoint?: string | readonly string[] | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--yc <path>`: the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH) */
  readonly yc?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--credential <name>`: a credential from your config.yaml, or gcp_adc for your gcloud login (default: the stack's, or the playbook's) */
  readonly credential?: string | undefined;
  /** `--endpoint <url>`: send API requests to this URL instead of Google; implies --allow-endpoint */
  readonly endpoint?: string | undefined;
  /** `--emulator`: use the built-in emulator and its own log */
  readonly emulator?: boolean | undefined;
  /** `--parallelism <n>`: the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all) */
  readonly parallelism?: number | undefined;
  /** `--allow-path <dir>`: let the playbook read files in this folder too (repeatable) */
  readonly allowPath?: string | readonly string[] | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
}

export interface HistoryOptions extends CallOptions {
  /** `--stack <stack>`: only this stack's changes */
  readonly stack?: string | undefined;
  /** `--since <time>`: only runs since this date (UTC) or time (RFC 3339); 7d means seven days ago */
  readonly since?: string | undefined;
  /** `--until <time>`: only runs up to and including this date or time, written as for --since */
  readonly until?: string | undefined;
  /** `--limit <n>`: only this many runs, the newest */
  readonly limit?: number | undefined;
  /** `--eventlog <url>`: the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl) */
  readonly eventlog?: string | undefined;
  /** `--read-eventlog <url>`: a further event log from which to learn what your stacks own; it is never written (repeatable) */
  readonly readEventlog?: string | readonly string[] | undefined;
  /** `--skip-invalid`: skip broken lines of the event log instead of failing */
  readonly skipInvalid?: boolean | undefined;
  /** `--emulator`: read the emulator's log */
  readonly emulator?: boolean | undefined;
  /** `--impersonate <account>`: act as this Google service account; A,B acts as B through A (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT) */
  readonly impersonate?: string | undefined;
  /** `--timeout <duration>`: the time limit of the whole run, such as 30s, 5m or 1h */
  readonly timeout?: string | undefined;
  /** `--config <file>`: use this infra.yaml instead of the nearest one */
  readonly config?: string | undefined;
}

export interface Diagnostic {
  code: string;
  severity: 'error' | 'warning' | 'note';
  summary: string;
  detail: string;
  address: string | null;
  urn: string | null;
  source: {
    file: string;
    line: number;
    column: number;
  } | null;
  hint: string | null;
  operation: string | null;
  retryable: boolean | null;
  reason?: string;
}

export interface Fact {
  urn: string;
  provider: string;
  service: string;
  resource_type: string;
  verb: 'ensure' | 'delete' | 'adopt';
  stack: string;
  desired: unknown;
  execution_id: number | string;
  outcome: 'planned' | 'changed' | 'noop' | 'deleted' | 'absent' | 'adopted';
  resource_id?: string;
  origin?: 'created' | 'adopted' | 'found';
  protect?: boolean;
  own_release?: boolean;
  default_protection?: boolean;
  step?: string;
  playbook?: string;
  playbook_stack?: string;
  offered_to?: string;
  digest?: string;
  credential?: string;
  forgotten?: boolean;
  shared?: boolean;
  ephemeral?: boolean;
  remade?: boolean;
  creation_mark?: string;
  authoritative?: 'roles' | 'policy';
  renamed_to?: string;
  renamed_from?: string;
  depends_on?: Array<string>;
  results_of?: Array<string>;
  memory?: {
    dropped?: Array<{
      path: string;
      prunable: boolean;
    }>;
    spellings?: Array<{
      path: string;
      sent: string;
      answered: string;
    }>;
    baseline?: Record<string, unknown>;
    open_changes?: Array<{
      path: string;
      mark: string | null;
      after: number | null;
      until: number | null;
    }>;
    keys?: {
      is_stored: boolean;
      older: Array<string>;
    };
  };
}

export interface Plan {
  format_version: '1.0';
  command: 'plan' | 'apply' | 'adopt' | 'destroy';
  diagnostics: Array<Diagnostic>;
  mode: 'live' | 'offline' | 'mixed';
  target: string;
  digest: string | null;
  stack: string | null;
  stacks: Array<string>;
  playbook: {
    path: string;
    name: string;
    sha256: string;
  };
  playbooks: Array<{
    path: string;
    name: string;
    sha256: string;
  }>;
  other_stacks?: Array<string>;
  batches: Array<{
    request: string;
    addresses: Array<string>;
  }>;
  undeclared: Array<{
    urn: string;
    stack: string;
    resource_type: string;
    last_desired: unknown;
    protected: boolean;
    step: string | null;
    playbook: string | null;
    managed_by?: string;
    adopted?: true;
  }>;
  outputs: Record<string, unknown>;
  output_changes?: Array<{
    stack: string;
    name: string;
    change: 'publish' | 'update' | 'withdraw';
    before: unknown;
    after: unknown;
    unknown: boolean;
    secret: boolean;
    needed_by: Array<string>;
    outcome?: 'done' | 'kept';
  }>;
  outputs_read?: Array<{
    stack: string;
    name: string | null;
  }>;
  not_checked?: Array<{
    reason: 'unselected_steps' | 'unselected_resources' | 'unlisted_stacks' | 'secrets' | 'no_baseline' | 'unread' | 'unread_metadata' | 'unread_results' | 'unread_members' | 'unread_policies' | 'unsearched_grants' | 'unread_assets' | 'unidentified_types' | 'unchecked_orphans' | 'not_searched' | 'no_log' | 'unread_log' | 'skipped_checks' | 'not_imported' | 'added_rules' | 'project_metadata' | 'undeclared_values' | 'assigned_values' | 'unrecorded_keys' | 'unrecorded_fields' | 'unrecorded_code' | 'unread_versions' | 'expiring_keys' | 'foreign_versions' | 'default_pools' | 'managed_resources' | 'empty_states' | 'deploys' | 'sensitive_values' | 'unsure_fields' | 'unconverted_fields' | 'unconverted_resources' | 'other_providers' | 'leaving_instances' | 'grants';
    count: number;
    text: string;
  }>;
  kept?: Array<{
    reason: string;
    count: number;
    entries: Array<string>;
  }>;
  replay?: {
    file: string;
    recorded_at: string;
  };
  write?: {
    values: Array<{
      address: string;
      path: string;
      source: {
        file: string;
        line: number;
        column: number;
      };
      declared: unknown;
      accepted: unknown;
      left_alone: 'secret' | 'template' | 'shared' | 'not_in_your_files' | 'not_written' | 'pending' | null;
      shared_with: Array<string>;
      dangers: Array<'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change'>;
    }>;
    files: Array<string>;
    diff: string;
    written: boolean;
  };
  deferred?: Array<{
    stack: string;
    reason: string;
  }>;
  summary: {
    create: number;
    update: number;
    move: number;
    undelete: number;
    replace: number;
    delete: number;
    adopt: number;
    none: number;
    read: number;
    held: number;
    blocked: number;
    unknown: number;
    skipped: number;
    undeclared: number;
  };
  steps: Array<PlannedStep>;
}

export interface PlannedStep {
  address: string;
  step: string;
  action: string;
  provider: string;
  backend: string;
  urn: string | null;
  stack: string | null;
  reconcile: 'report' | 'enforce' | 'adopt' | null;
  change: 'create' | 'update' | 'move' | 'undelete' | 'replace' | 'delete' | 'adopt' | 'none' | 'read' | 'blocked' | 'unknown' | 'skipped';
  present: boolean | 'unknown';
  record: 'own' | 'protect' | 'tombstone' | 'rename' | 'release' | 'offer' | null;
  depends_on: Array<string>;
  input: Record<string, unknown>;
  desired: Record<string, unknown> | null;
  actual: Record<string, unknown> | null;
  recorded: unknown;
  diff: Record<string, {
    desired: unknown;
    actual: unknown;
  }>;
  unknown: Array<string>;
  would_call: Array<{
    method: string;
    url: string;
    body?: unknown;
  } | {
    argv: Array<string>;
  }>;
  converge: string;
  plan_digest: string | null;
  held: string | null;
  drift: 'in_sync' | 'missing' | 'modified' | 'untracked' | 'not_managed' | 'unchecked' | null;
  preflight: {
    answer: 'yes' | 'no' | 'unknown';
    missing: Array<string>;
    role: string | null;
    roles?: Array<string>;
    validated?: boolean;
    notes?: Array<string>;
  } | null;
  source: {
    file: string;
    line: number;
    column: number;
  };
  diagnostics: Array<Diagnostic>;
  resource_id: string | null;
  state: string | null;
  desc: string | null;
  import?: boolean;
  dropped: Array<{
    path: string;
    actual: unknown;
  }>;
  leaves: Array<{
    field: string;
    path: string;
    desired: unknown;
    actual: unknown;
    changeable: 'yes' | 'no' | 'unknown';
  }>;
  spellings: Array<{
    path: string;
    sent: string;
    answered: string;
  }>;
  unmanaged_fields?: Array<{
    path: string;
    before: unknown;
    actual: unknown;
    danger: 'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change' | null;
  }>;
  kind: string | null;
  dangers: Array<'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change'>;
  danger_details: Array<{
    name: 'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change';
    path: string | null;
    text: string;
  }>;
  reverted?: Array<string>;
}

export interface ApplyReport {
  format_version: '1.0';
  command: 'plan' | 'apply' | 'adopt' | 'destroy';
  diagnostics: Array<Diagnostic>;
  mode: 'live' | 'offline' | 'mixed';
  target: string;
  digest: string | null;
  stack: string | null;
  stacks: Array<string>;
  playbook: {
    path: string;
    name: string;
    sha256: string;
  };
  playbooks: Array<{
    path: string;
    name: string;
    sha256: string;
  }>;
  other_stacks?: Array<string>;
  batches: Array<{
    request: string;
    addresses: Array<string>;
  }>;
  undeclared: Array<{
    urn: string;
    stack: string;
    resource_type: string;
    last_desired: unknown;
    protected: boolean;
    step: string | null;
    playbook: string | null;
    managed_by?: string;
    adopted?: true;
  }>;
  outputs: Record<string, unknown>;
  output_changes?: Array<{
    stack: string;
    name: string;
    change: 'publish' | 'update' | 'withdraw';
    before: unknown;
    after: unknown;
    unknown: boolean;
    secret: boolean;
    needed_by: Array<string>;
    outcome?: 'done' | 'kept';
  }>;
  outputs_read?: Array<{
    stack: string;
    name: string | null;
  }>;
  not_checked?: Array<{
    reason: 'unselected_steps' | 'unselected_resources' | 'unlisted_stacks' | 'secrets' | 'no_baseline' | 'unread' | 'unread_metadata' | 'unread_results' | 'unread_members' | 'unread_policies' | 'unsearched_grants' | 'unread_assets' | 'unidentified_types' | 'unchecked_orphans' | 'not_searched' | 'no_log' | 'unread_log' | 'skipped_checks' | 'not_imported' | 'added_rules' | 'project_metadata' | 'undeclared_values' | 'assigned_values' | 'unrecorded_keys' | 'unrecorded_fields' | 'unrecorded_code' | 'unread_versions' | 'expiring_keys' | 'foreign_versions' | 'default_pools' | 'managed_resources' | 'empty_states' | 'deploys' | 'sensitive_values' | 'unsure_fields' | 'unconverted_fields' | 'unconverted_resources' | 'other_providers' | 'leaving_instances' | 'grants';
    count: number;
    text: string;
  }>;
  kept?: Array<{
    reason: string;
    count: number;
    entries: Array<string>;
  }>;
  replay?: {
    file: string;
    recorded_at: string;
  };
  write?: {
    values: Array<{
      address: string;
      path: string;
      source: {
        file: string;
        line: number;
        column: number;
      };
      declared: unknown;
      accepted: unknown;
      left_alone: 'secret' | 'template' | 'shared' | 'not_in_your_files' | 'not_written' | 'pending' | null;
      shared_with: Array<string>;
      dangers: Array<'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change'>;
    }>;
    files: Array<string>;
    diff: string;
    written: boolean;
  };
  deferred?: Array<{
    stack: string;
    reason: string;
  }>;
  summary: {
    changed: number;
    noop: number;
    deleted: number;
    absent: number;
    adopted: number;
    read: number;
    held: number;
    blocked: number;
    failed: number;
    uncertain: number;
    pending: number;
    refused: number;
    rolled_back: number;
    skipped: number;
    undeclared: number;
  };
  steps: Array<AppliedStep>;
  execution_id: number | string;
  head: string | null;
}

export interface AppliedStep {
  address: string;
  step: string;
  action: string;
  provider: string;
  backend: string;
  urn: string | null;
  stack: string | null;
  reconcile: 'report' | 'enforce' | 'adopt' | null;
  change: 'create' | 'update' | 'move' | 'undelete' | 'replace' | 'delete' | 'adopt' | 'none' | 'read' | 'blocked' | 'unknown' | 'skipped';
  present: boolean | 'unknown';
  record: 'own' | 'protect' | 'tombstone' | 'rename' | 'release' | 'offer' | null;
  depends_on: Array<string>;
  input: Record<string, unknown>;
  desired: Record<string, unknown> | null;
  actual: Record<string, unknown> | null;
  recorded: unknown;
  diff: Record<string, {
    desired: unknown;
    actual: unknown;
  }>;
  unknown: Array<string>;
  would_call: Array<{
    method: string;
    url: string;
    body?: unknown;
  } | {
    argv: Array<string>;
  }>;
  converge: string;
  plan_digest: string | null;
  held: string | null;
  drift: 'in_sync' | 'missing' | 'modified' | 'untracked' | 'not_managed' | 'unchecked' | null;
  preflight: {
    answer: 'yes' | 'no' | 'unknown';
    missing: Array<string>;
    role: string | null;
    roles?: Array<string>;
    validated?: boolean;
    notes?: Array<string>;
  } | null;
  source: {
    file: string;
    line: number;
    column: number;
  };
  diagnostics: Array<Diagnostic>;
  resource_id: string | null;
  state: string | null;
  desc: string | null;
  import?: boolean;
  dropped: Array<{
    path: string;
    actual: unknown;
  }>;
  leaves: Array<{
    field: string;
    path: string;
    desired: unknown;
    actual: unknown;
    changeable: 'yes' | 'no' | 'unknown';
  }>;
  spellings: Array<{
    path: string;
    sent: string;
    answered: string;
  }>;
  unmanaged_fields?: Array<{
    path: string;
    before: unknown;
    actual: unknown;
    danger: 'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change' | null;
  }>;
  kind: string | null;
  dangers: Array<'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change'>;
  danger_details: Array<{
    name: 'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change';
    path: string | null;
    text: string;
  }>;
  reverted?: Array<string>;
  outcome: 'changed' | 'noop' | 'deleted' | 'absent' | 'adopted' | 'read' | 'held' | 'blocked' | 'failed' | 'uncertain' | 'pending' | 'refused' | 'rolled_back' | 'skipped';
  resource: unknown;
  provider_fact: Fact | null;
  operation: string | null;
  duration_ms: number;
}

export interface DriftEntry {
  urn: string;
  stack: string;
  drift: 'in_sync' | 'missing' | 'modified' | 'untracked' | 'not_managed' | 'unchecked';
  fields: Array<string>;
  diff: Record<string, {
    desired: unknown;
    actual: unknown;
  }>;
  desired: unknown;
  actual: unknown;
  why: string | null;
  ignored: string | null;
  ignored_fields: Record<string, string>;
  purge_time: string | null;
  unmanaged_fields: Array<{
    path: string;
    before: unknown;
    actual: unknown;
    danger: 'data-loss' | 'replacement' | 'deletion' | 'other-stack' | 'managed-elsewhere' | 'data-expiry' | 'irreversible' | 'stopped-workload' | 'public-access' | 'protection-off' | 'new-code' | 'move' | 'role-gained' | 'role-lost' | 'dropped-field' | 'outside-change' | null;
  }>;
  terraform?: {
    state: string;
    address: string;
    also_in?: Array<{
      state: string;
      address: string;
    }>;
    locked?: boolean;
  };
  changed_by?: Array<{
    who: string;
    via: string | null;
    time: string;
    method: string;
    tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
  }> | null;
}

export interface Orphan {
  urn: string;
  stack: string;
  resource_type: string;
  last_desired: unknown;
  protected: boolean;
  last_execution_id: number | string;
  since: string | null;
  changed_by?: Array<{
    who: string;
    via: string | null;
    time: string;
    method: string;
    tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
  }> | null;
}

export interface Access {
  role: string;
  resource: string;
  condition: unknown;
  group?: string | null;
  through: Array<string>;
  stack: string | null;
  playbook: string | null;
  step: string | null;
  urn: string | null;
}

export interface ShownResource {
  urn: string;
  stack: string;
  resource_type: string;
  protected: boolean;
  last_execution_id: number | string;
  since: string | null;
  provider: string;
  resource_id: string | null;
  step: string | null;
  stacks: Array<string>;
  live?: Record<string, unknown>;
}

export interface PastRun {
  execution_id: number | string;
  time: string | null;
  actor: string | null;
  target: string | null;
  digest: string | null;
  stacks: Array<string>;
  outcome: 'done' | 'failed' | 'uncertain';
  changes: Array<{
    urn: string;
    stack: string;
    step: string | null;
    change: 'create' | 'update' | 'move' | 'undelete' | 'delete' | 'adopt' | 'forget';
    outcome: 'done' | 'failed' | 'uncertain';
    code: string | null;
    fields: Array<{
      path: string;
      before?: unknown;
      after?: unknown;
    }>;
  }>;
}

export interface DriftReport {
  format_version: '1.0';
  command: 'drift';
  diagnostics: Array<Diagnostic>;
  stacks?: Array<string>;
  target: string;
  stack: string | null;
  states?: Array<string>;
  resources: Array<DriftEntry>;
  summary: {
    in_sync: number;
    missing: number;
    modified: number;
    untracked: number;
    not_managed: number;
    unchecked: number;
    ignored: number;
    undeclared: number;
    no_baseline: number;
  };
  not_checked?: Array<{
    reason: 'unselected_steps' | 'unselected_resources' | 'unlisted_stacks' | 'secrets' | 'no_baseline' | 'unread' | 'unread_metadata' | 'unread_results' | 'unread_members' | 'unread_policies' | 'unsearched_grants' | 'unread_assets' | 'unidentified_types' | 'unchecked_orphans' | 'not_searched' | 'no_log' | 'unread_log' | 'skipped_checks' | 'not_imported' | 'added_rules' | 'project_metadata' | 'undeclared_values' | 'assigned_values' | 'unrecorded_keys' | 'unrecorded_fields' | 'unrecorded_code' | 'unread_versions' | 'expiring_keys' | 'foreign_versions' | 'default_pools' | 'managed_resources' | 'empty_states' | 'deploys' | 'sensitive_values' | 'unsure_fields' | 'unconverted_fields' | 'unconverted_resources' | 'other_providers' | 'leaving_instances' | 'grants';
    count: number;
    text: string;
  }>;
  left_out?: Array<{
    reason: string;
    count: number;
  }>;
  undeclared: Array<{
    urn: string;
    stack: string;
    resource_type: string;
    last_desired: unknown;
    protected: boolean;
    step: string | null;
    playbook: string | null;
    managed_by?: string;
    adopted?: true;
  }>;
  grants?: Array<{
    resource: string;
    role: string;
    member: string;
    condition: unknown;
    group?: string | null;
    terraform?: {
      state: string;
      address: string;
      also_in?: Array<{
        state: string;
        address: string;
      }>;
      locked?: boolean;
    };
    changed_by?: Array<{
      who: string;
      via: string | null;
      time: string;
      method: string;
      tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
    }> | null;
  }>;
  violations?: Array<{
    urn: string;
    stack: string;
    address: string | null;
    code: 'POLICY_VIOLATED' | 'POLICY_UNDECIDED';
    policy: string;
    description: string;
    severity: 'error' | 'warning';
    why: string | null;
    exempted: string | null;
  }>;
}

export interface OrphansReport {
  format_version: '1.0';
  command: 'orphans';
  diagnostics: Array<Diagnostic>;
  not_checked?: Array<{
    reason: 'unselected_steps' | 'unselected_resources' | 'unlisted_stacks' | 'secrets' | 'no_baseline' | 'unread' | 'unread_metadata' | 'unread_results' | 'unread_members' | 'unread_policies' | 'unsearched_grants' | 'unread_assets' | 'unidentified_types' | 'unchecked_orphans' | 'not_searched' | 'no_log' | 'unread_log' | 'skipped_checks' | 'not_imported' | 'added_rules' | 'project_metadata' | 'undeclared_values' | 'assigned_values' | 'unrecorded_keys' | 'unrecorded_fields' | 'unrecorded_code' | 'unread_versions' | 'expiring_keys' | 'foreign_versions' | 'default_pools' | 'managed_resources' | 'empty_states' | 'deploys' | 'sensitive_values' | 'unsure_fields' | 'unconverted_fields' | 'unconverted_resources' | 'other_providers' | 'leaving_instances' | 'grants';
    count: number;
    text: string;
  }>;
  target: string;
  stack: string | null;
  stacks?: Array<string>;
  states?: Array<string>;
  orphans: Array<Orphan>;
  conflicts: Array<{
    urn: string;
    stacks: Array<string>;
  }>;
  aliases: Array<{
    resource_id: string;
    urns: Array<string>;
  }>;
  grants: Array<{
    resource: string;
    role: string;
    member: string;
    condition: unknown;
    group?: string | null;
    terraform?: {
      state: string;
      address: string;
      also_in?: Array<{
        state: string;
        address: string;
      }>;
      locked?: boolean;
    };
    changed_by?: Array<{
      who: string;
      via: string | null;
      time: string;
      method: string;
      tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
    }> | null;
  }>;
  unmanaged?: Array<{
    urn: string | null;
    name: string;
    kind: string | null;
    changed_by?: Array<{
      who: string;
      via: string | null;
      time: string;
      method: string;
      tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
    }> | null;
  }>;
  managed?: number;
  left_out?: Array<{
    reason: string;
    count: number;
  }>;
  not_searched?: Array<string>;
}

export interface OutputReport {
  format_version: '1.0';
  command: 'output';
  diagnostics: Array<Diagnostic>;
  outputs: Record<string, unknown>;
}

export interface WhyReport {
  format_version: '1.0';
  command: 'why';
  diagnostics: Array<Diagnostic>;
  urn: string;
  history: Array<unknown>;
  member?: string;
  target?: string;
  roles?: Array<Access>;
  memberships?: Array<Access>;
  searched?: Array<string> | null;
  unsearched_groups?: Array<string>;
  not_checked?: Array<{
    reason: 'unselected_steps' | 'unselected_resources' | 'unlisted_stacks' | 'secrets' | 'no_baseline' | 'unread' | 'unread_metadata' | 'unread_results' | 'unread_members' | 'unread_policies' | 'unsearched_grants' | 'unread_assets' | 'unidentified_types' | 'unchecked_orphans' | 'not_searched' | 'no_log' | 'unread_log' | 'skipped_checks' | 'not_imported' | 'added_rules' | 'project_metadata' | 'undeclared_values' | 'assigned_values' | 'unrecorded_keys' | 'unrecorded_fields' | 'unrecorded_code' | 'unread_versions' | 'expiring_keys' | 'foreign_versions' | 'default_pools' | 'managed_resources' | 'empty_states' | 'deploys' | 'sensitive_values' | 'unsure_fields' | 'unconverted_fields' | 'unconverted_resources' | 'other_providers' | 'leaving_instances' | 'grants';
    count: number;
    text: string;
  }>;
}

export interface ValidateReport {
  format_version: '1.0';
  command: 'validate';
  diagnostics: Array<Diagnostic>;
  valid: true;
  playbooks: Array<string>;
  stacks: Array<string>;
  steps: number;
  unchecked: Array<string>;
}

export interface ShowReport {
  format_version: '1.0';
  command: 'show';
  diagnostics: Array<Diagnostic>;
  target: string;
  stack: string | null;
  resources: Array<ShownResource>;
}

export interface HistoryReport {
  format_version: '1.0';
  command: 'history';
  diagnostics: Array<Diagnostic>;
  stack: string | null;
  since: string | null;
  until: string | null;
  runs: Array<PastRun>;
}

export interface Difference {
  address: string;
  field: string;
  then: string;
  now: string;
}

export type InfraEvent = {
  type: 'version';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  infra: string;
  format_version: '1.0';
} | {
  type: 'plan_start';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  playbook: string;
  steps: number;
} | {
  type: 'step_planned';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  step: PlannedStep;
} | {
  type: 'plan_summary';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  summary: {
    create: number;
    update: number;
    move: number;
    undelete: number;
    replace: number;
    delete: number;
    adopt: number;
    none: number;
    read: number;
    held: number;
    blocked: number;
    unknown: number;
    skipped: number;
    undeclared: number;
  };
  digest: string | null;
  undeclared: Array<{
    urn: string;
    stack: string;
    resource_type: string;
    last_desired: unknown;
    protected: boolean;
    step: string | null;
    playbook: string | null;
    managed_by?: string;
    adopted?: true;
  }>;
  not_checked?: Array<{
    reason: 'unselected_steps' | 'unselected_resources' | 'unlisted_stacks' | 'secrets' | 'no_baseline' | 'unread' | 'unread_metadata' | 'unread_results' | 'unread_members' | 'unread_policies' | 'unsearched_grants' | 'unread_assets' | 'unidentified_types' | 'unchecked_orphans' | 'not_searched' | 'no_log' | 'unread_log' | 'skipped_checks' | 'not_imported' | 'added_rules' | 'project_metadata' | 'undeclared_values' | 'assigned_values' | 'unrecorded_keys' | 'unrecorded_fields' | 'unrecorded_code' | 'unread_versions' | 'expiring_keys' | 'foreign_versions' | 'default_pools' | 'managed_resources' | 'empty_states' | 'deploys' | 'sensitive_values' | 'unsure_fields' | 'unconverted_fields' | 'unconverted_resources' | 'other_providers' | 'leaving_instances' | 'grants';
    count: number;
    text: string;
  }>;
  output_changes?: Array<{
    stack: string;
    name: string;
    change: 'publish' | 'update' | 'withdraw';
    before: unknown;
    after: unknown;
    unknown: boolean;
    secret: boolean;
    needed_by: Array<string>;
    outcome?: 'done' | 'kept';
  }>;
  deferred?: Array<{
    stack: string;
    reason: string;
  }>;
} | {
  type: 'lock_acquired';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  stacks: Array<string>;
} | {
  type: 'step_start';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  address: string;
  action: string;
  change: string;
  urn: string | null;
} | {
  type: 'step_progress';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  address: string;
  message: string;
} | {
  type: 'operation';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  address: string;
  operation: string;
  attempt: number;
} | {
  type: 'step_outcome';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  step: AppliedStep;
} | {
  type: 'fact';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  provider_fact: Fact;
  target?: string;
} | {
  type: 'diagnostic';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  diagnostic: Diagnostic;
  differences?: Array<{
    address: string;
    field: string;
    then: string;
    now: string;
  }>;
} | {
  type: 'drift_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  resource: DriftEntry;
} | {
  type: 'orphan_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  orphan: Orphan;
} | {
  type: 'grant_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  grant: {
    resource: string;
    role: string;
    member: string;
    condition: unknown;
    group?: string | null;
    terraform?: {
      state: string;
      address: string;
      also_in?: Array<{
        state: string;
        address: string;
      }>;
      locked?: boolean;
    };
    changed_by?: Array<{
      who: string;
      via: string | null;
      time: string;
      method: string;
      tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
    }> | null;
  };
} | {
  type: 'access_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  access: Access;
} | {
  type: 'violation';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  violation: {
    urn: string;
    stack: string;
    address: string | null;
    code: 'POLICY_VIOLATED' | 'POLICY_UNDECIDED';
    policy: string;
    description: string;
    severity: 'error' | 'warning';
    why: string | null;
    exempted: string | null;
  };
} | {
  type: 'unmanaged_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  resource: {
    urn: string | null;
    name: string;
    kind: string | null;
    changed_by?: Array<{
      who: string;
      via: string | null;
      time: string;
      method: string;
      tool: 'console' | 'gcloud' | 'Terraform' | 'Google' | 'infra' | null;
    }> | null;
  };
} | {
  type: 'show_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  resource: ShownResource;
} | {
  type: 'history_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  run: PastRun;
} | {
  type: 'output_result';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  outputs: Record<string, unknown>;
} | {
  type: 'summary';
  '@timestamp': string;
  '@level': 'info' | 'warn' | 'error';
  summary?: Record<string, number> | string;
  execution_id?: number | string;
  output_changes?: Array<{
    stack: string;
    name: string;
    change: 'publish' | 'update' | 'withdraw';
    before: unknown;
    after: unknown;
    unknown: boolean;
    secret: boolean;
    needed_by: Array<string>;
    outcome?: 'done' | 'kept';
  }>;
  deferred?: Array<{
    stack: string;
    reason: string;
  }>;
  not_checked?: Array<{
    reason: 'unselected_steps' | 'unselected_resources' | 'unlisted_stacks' | 'secrets' | 'no_baseline' | 'unread' | 'unread_metadata' | 'unread_results' | 'unread_members' | 'unread_policies' | 'unsearched_grants' | 'unread_assets' | 'unidentified_types' | 'unchecked_orphans' | 'not_searched' | 'no_log' | 'unread_log' | 'skipped_checks' | 'not_imported' | 'added_rules' | 'project_metadata' | 'undeclared_values' | 'assigned_values' | 'unrecorded_keys' | 'unrecorded_fields' | 'unrecorded_code' | 'unread_versions' | 'expiring_keys' | 'foreign_versions' | 'default_pools' | 'managed_resources' | 'empty_states' | 'deploys' | 'sensitive_values' | 'unsure_fields' | 'unconverted_fields' | 'unconverted_resources' | 'other_providers' | 'leaving_instances' | 'grants';
    count: number;
    text: string;
  }>;
  managed?: number;
  left_out?: Array<{
    reason: string;
    count: number;
  }>;
  not_searched?: Array<string>;
};

/** A playbook whose keys, actions and inputs the compiler checks. */
export interface TypedPlaybook {
  /** Required: `infra/v1`, or `noetl.io/v2` for a playbook written for the workflow tool NoETL. */
  apiVersion: 'noetl.io/v2' | 'infra/v1';
  /** Always `Playbook`. The key is required only with `apiVersion: noetl.io/v2`. */
  kind?: 'Playbook';
  /** Required: the name under which the event log knows the playbook, as `{ name: org }`. */
  metadata: {
    name: string | number | boolean;
    [key: string]: unknown;
  };
  /** Declares variables with a type and a default, and has their values checked: `{ tier: { type: string, default: dev } }`. */
  inputs?: Mapping<InputDeclaration> | null;
  /** YAML or JSON files that templates read as `data.<name>`: `{ projects: data/projects/*.yaml }`. */
  data?: Mapping<string | ReadonlyArray<string>> | null;
  /** Text files that templates read as `files.<name>`: `{ startup: scripts/startup.sh }`. */
  files?: Mapping<string | ReadonlyArray<string>> | null;
  /** Folders whose files steps upload or pack, and that templates read as `filesets.<name>`: `{ site: { folder: public } }`. */
  filesets?: Mapping<{
    /** A folder, from the playbook's. */
    folder: string;
    /** Patterns of the files to take. By default all. */
    include?: ReadonlyArray<string>;
    /** Patterns of the files to leave out. */
    exclude?: ReadonlyArray<string>;
    /** A file such as .gitignore, from `folder`. The files that it names are left out. */
    ignore_file?: string;
    /** Whether a plan fails or only warns if `ignore_file` does not exist. By default it fails. */
    missing_ignore_file?: 'fail' | 'warn';
  }> | null;
  /** Your variables, which templates read as `workload.<name>`: `{ org: "123456789012" }`. */
  workload?: Mapping<unknown> | null;
  /** Settings that every step gets unless it has its own: `{ stack: prod, reconcile: enforce }`. */
  defaults?: Defaults | null;
  /** Belongs to NoETL and has no effect. */
  keychain?: unknown;
  /** Belongs to NoETL and has no effect. */
  executor?: unknown;
  /** Belongs to NoETL and has no effect. */
  workbook?: unknown;
  /** Belongs to NoETL and has no effect. */
  vars?: unknown;
  /** Belongs to NoETL and has no effect. */
  spec?: unknown;
  /** Belongs to NoETL and has no effect. */
  tracing?: unknown;
  /** The list of steps. Only a playbook with `outputs` may have none. */
  workflow: ReadonlyArray<TypedStep>;
  /** Values that `infra output` prints, and that a playbook which uses this module can read: `{ url: "{{ steps.web.resource.uri }}" }`. */
  outputs?: Mapping<unknown> | null;
  [key: `x-${string}`]: unknown;
}

/** One element of a playbook's `workflow`. */
export type TypedStep = (ActionStep & Call) | (ModuleStep & ModuleCall) | ToolStep;

type Template = `${string}{{${string}`;
/** Any value may be a template, or left empty. */
type Open = Template | '' | null;
type Scalar = string | number | boolean | null;
type Numeral = `${number}`;
type Numeric = number | Numeral | Open;
type Flag = boolean | AnyCase<'true' | 'false'> | Open;
type Seconds = `${number}s` | Open;
type Unspecified = `${string}_UNSPECIFIED`;
type AnyCase<Word extends string> = Word | Uppercase<Word> | Capitalize<Word>;
type Mapping<Value = unknown> = { readonly [key: string]: Value };
type List<Item> = readonly (Item | Template | Built<Item>)[] | Open;

/** An element that `$loop` repeats, or that `$when` leaves out. */
interface Built<Item> {
  $loop?: Loop;
  $when?: unknown;
  $value: Item | Open;
}

type Letter = 'a' | 'b' | 'c' | 'd' | 'e' | 'f' | 'g' | 'h' | 'i' | 'j' | 'k' | 'l' | 'm' | 'n' | 'o' | 'p' | 'q' | 'r' | 's' | 't' | 'u' | 'v' | 'w' | 'x' | 'y' | 'z';
/** The first letters of the words that don't start with these two. */
type Unlike<First extends Letter, Second extends Letter> = Exclude<Letter, First> | `${First}${Exclude<Letter, Second>}`;

type ActionName = NonNullable<Call['action']>;
type WithVerb<Kind extends string> = `${Kind}.${Verb}`;
type Service<Name extends string> = Name | `${Name}.googleapis.com` | Template;

interface ToolStep extends StepKeys {
  tool: Tool | readonly Tool[];
  action?: never;
  use?: never;
}

type Tool = (ToolKeys & Call) | OtherTool;

/** infra never runs NoETL's other tools, so their keys are not checked. */
interface OtherTool extends Mapping {
  kind: `${Unlike<'p', 'r'>}${string}`;
  action?: never;
}

/** `defaults` or a template gives the action, so its input is not known. */
interface _UnknownCall {
  action?: Template;
  service?: string;
  input?: Mapping | Open;
}

/** The kinds of a service that rest on general rules. Only a plan checks their input. */
interface GenericCall<Name extends string, Short extends string> {
  action: `google.${Name}.${Short}` | Short;
  service?: Service<Name>;
  input?: Mapping | Open;
}

interface OtherServiceCall {
  action: `google.${OtherService}.${string}.${Verb}`;
  service?: string;
  input?: Mapping | Open;
}

interface ShortOtherServiceCall {
  action: `${Exclude<Unlike<'g', 'o'>, 'y'>}${string}`;
  service: Service<OtherService>;
  input?: Mapping | Open;
}

interface OwnModuleCall {
  use: `${string}.${'yaml' | 'yml' | 'json'}`;
  with?: Mapping | Open;
}

interface Defaults {
  /** The cloud: `google` or `yandex`. Not needed if `action` starts with the name of the cloud. */
  provider?: 'google' | 'yandex' | Open;
  /** Has no effect, and is accepted for playbooks of the workflow tool NoETL. Both values, `rest` and `rust-sdk`, make infra call Google's REST APIs. */
  runtime?: 'rest' | 'rust-sdk' | Open;
  /** Google: the API, so that `action` can be short. With `cloudresourcemanager.googleapis.com`, the action may be just `projects.ensure`. */
  service?: Scalar;
  /** The kind of resource, and what to do with it. Required, in the step or in `defaults`: `google.cloudresourcemanager.projects.ensure`. */
  action?: ActionName;
  /** The stack that owns the resource, such as `prod`. */
  stack?: Scalar;
  /** Google: the project of a resource with a short name, such as `acme-shop`. Templates read it as `infra.project`. */
  project?: Scalar;
  /** Google: the region of a regional resource with a short name, such as `europe-west1`. Templates read it as `infra.region`. */
  region?: Scalar;
  /** Google: the zone of a zonal resource with a short name, such as `europe-west1-b`. Templates read it as `infra.zone`. */
  zone?: Scalar;
  /** Labels for each resource that can have some, such as `{ team: shop }`. They are added to those from further out, and the input's own labels win. */
  labels?: Mapping<unknown> | Open;
  /** What `apply` does about a difference: `report` (the default) only shows it, `enforce` changes the cloud, and `adopt` records the live values. */
  reconcile?: 'report' | 'enforce' | 'adopt' | Open;
  /** With `true`, plans show the step, but `apply` does not carry it out. */
  dry_run?: Scalar;
  /** With `true`, infra refuses to delete the resource until you have applied `false`. */
  protect?: Scalar;
  /** With `true`, an edit of a field that can't be changed in place deletes the resource and creates it again. */
  replace?: Scalar;
  /** For most Google kinds: with `clear`, `apply` clears a field that you remove from the step. With `keep` (the default), only `--prune` does. */
  dropped_fields?: 'keep' | 'clear' | Open;
  /** How the step signs in: `{ type: gcp_adc }`, or the name of a credential in your config.yaml. */
  auth?: string | {
    type?: 'gcp_adc' | 'bearer' | 'yc_profile' | Open;
    credential?: string | Open;
    scopes?: List<string>;
    token?: string | Open;
    token_env?: string | Open;
  } | Open;
  /** Refuses the step if it would act outside this organisation, billing account or Yandex folder: `{ require_org: "123456789012" }`. */
  guard?: {
    /** Refuses any other target: an organisation number, with or without organizations/. */
    require_org?: string | number | boolean;
    /** Refuses any other target: a display name. */
    require_org_display_name?: string | number | boolean;
    /** Refuses any other target: a billing account id, with or without billingAccounts/. */
    require_billing_account?: string | number | boolean;
    /** Refuses any other target: a cloud id. */
    require_cloud_id?: string | number | boolean;
    /** Refuses any other target: a folder id. */
    require_folder?: string | number | boolean;
  };
  /** Google: a base URL that gets the requests in place of Google, such as `http://127.0.0.1:8089`. The run must allow the URL with `--allow-endpoint`. */
  endpoint?: string | {
    crm?: string | Open;
    billing?: string | Open;
    serviceusage?: string | Open;
    [key: string]: unknown;
  } | Open;
  /** Yandex: the folder of the resource and other settings for `yc`, as `{ folder_id: b1gexample }`. */
  settings?: {
    /** Required. */
    folder_id?: Scalar;
    command_timeout?: number | Numeral | Open;
    mutation_timeout?: number | Numeral | Open;
    inventory_limit?: number | Numeral | Open;
  } | Open;
  /** Yandex: the values of the labels by which infra recognises its own resources, as `{ project: acme, owner: platform }`. */
  identity?: {
    /** Required. */
    project?: Scalar;
    /** Required. */
    owner?: Scalar;
  } | Open;
  /** For Yandex resources and Google's service account and HMAC keys: the id by which infra recognises the resource. By default it is made from the step's name, so set it to the old id if you rename a Yandex step. */
  logical_id?: Scalar;
  /** Yandex: the id of an existing resource that the step should adopt. */
  resource_id?: Scalar;
  /** The time limit of the step, such as `30s` or `5m`. */
  timeout?: Scalar;
  /** How often and how long `apply` polls a long-running operation. By default it waits up to two hours: `{ max_attempts: 30, interval_ms: 2000, max_wait_secs: 120 }`. */
  poll?: {
    max_attempts?: number | Open;
    interval_ms?: number | Open;
    max_wait_secs?: number | Open;
  } | Open;
  /** Only for `infra exec`: the digest that confirms this step's delete or adoption. */
  confirm?: unknown;
  /** Only for `infra exec`: the last applied values, with which `reconcile: report` compares the live resource. */
  known_desired?: unknown;
  /** Belongs to NoETL and has no effect. */
  name?: unknown;
  /** Belongs to NoETL and has no effect. */
  desc?: unknown;
  /** Belongs to NoETL and has no effect. */
  spec?: unknown;
  /** Belongs to NoETL and has no effect. */
  set?: unknown;
  /** Belongs to NoETL and has no effect. */
  vars?: unknown;
  /** Belongs to NoETL and has no effect. */
  retry?: unknown;
  /** Belongs to NoETL and has no effect. */
  args?: unknown;
  /** Belongs to NoETL and has no effect. */
  output?: unknown;
  /** The fields of the resource, or the other input of the action: `{ project_id: acme-web }`. */
  input?: Mapping<unknown> | Open;
  /** `true` deletes the resources that the stack owns and no playbook declares any more. */
  prune?: Scalar;
}

interface StepKeys {
  /** Required: a name that is unique in the playbook. */
  step: string | number | boolean;
  /** A description that the plan shows with the step. */
  desc?: unknown;
  /** A condition. If it is false, the step is skipped, and its resources stay as they are: `"{{ workload.env == 'prod' }}"`. */
  when?: unknown;
  /** With `false`, the step declares nothing, so `--prune` deletes the resources that it made: `"{{ not infra.ephemeral }}"`. */
  enabled?: unknown;
  /** The steps that must run before this step, by name or address: `[folders, "projects[web]"]`. */
  depends_on?: Scalar | List<string | number | boolean>;
  /** Repeats the step for each element of a list or map. A list of loops nests them. */
  loop?: Loop;
  /** The time limit of the step. A `timeout` under `tool` wins over it. */
  timeout?: Scalar;
  /** For `ensure` steps: a condition on the live `resource`. `apply` waits until it holds, and so do the steps that need this one: `"{{ resource.status.isStable }}"`. */
  until?: unknown;
  /** Only for playbooks written for the workflow tool NoETL: `policy.admit` has rules that decide whether the step runs, and `next_mode` says whether one or all steps of `next` follow. */
  spec?: Mapping<unknown> | Open;
  /** Belongs to NoETL and has no effect. */
  args?: unknown;
  /** Belongs to NoETL and has no effect. */
  set?: unknown;
  /** Belongs to NoETL and has no effect. */
  vars?: unknown;
  /** Belongs to NoETL and has no effect. */
  retry?: unknown;
  /** Only for playbooks written for the workflow tool NoETL: the steps that follow this step, as in `[{ step: projects }]`. */
  next?: Scalar | {
    /** Required: the following step. */
    step: string | number | boolean;
    /** The arc is taken only if this is true. */
    when?: unknown;
    /** Belongs to NoETL and has no effect. */
    args?: unknown;
    /** Belongs to NoETL and has no effect. */
    set?: unknown;
    /** Belongs to NoETL and has no effect. */
    spec?: unknown;
    /** Belongs to NoETL and has no effect. */
    name?: unknown;
    /** Belongs to NoETL and has no effect. */
    desc?: unknown;
  } | ReadonlyArray<string | number | boolean | {
    /** Required: the following step. */
    step: string | number | boolean;
    /** The arc is taken only if this is true. */
    when?: unknown;
    /** Belongs to NoETL and has no effect. */
    args?: unknown;
    /** Belongs to NoETL and has no effect. */
    set?: unknown;
    /** Belongs to NoETL and has no effect. */
    spec?: unknown;
    /** Belongs to NoETL and has no effect. */
    name?: unknown;
    /** Belongs to NoETL and has no effect. */
    desc?: unknown;
  }> | {
    spec?: unknown;
    arcs: List<string | number | boolean | {
      /** Required: the following step. */
      step: string | number | boolean;
      /** The arc is taken only if this is true. */
      when?: unknown;
      /** Belongs to NoETL and has no effect. */
      args?: unknown;
      /** Belongs to NoETL and has no effect. */
      set?: unknown;
      /** Belongs to NoETL and has no effect. */
      spec?: unknown;
      /** Belongs to NoETL and has no effect. */
      name?: unknown;
      /** Belongs to NoETL and has no effect. */
      desc?: unknown;
    }> | null;
  };
}

interface ActionStep extends StepKeys {
  /** The cloud: `google` or `yandex`. Not needed if `action` starts with the name of the cloud. */
  provider?: 'google' | 'yandex' | Open;
  /** Has no effect, and is accepted for playbooks of the workflow tool NoETL. Both values, `rest` and `rust-sdk`, make infra call Google's REST APIs. */
  runtime?: 'rest' | 'rust-sdk' | Open;
  /** The stack that owns the resource, such as `prod`. */
  stack?: Scalar;
  /** Google: the project of a resource with a short name, such as `acme-shop`. Templates read it as `infra.project`. */
  project?: Scalar;
  /** Google: the region of a regional resource with a short name, such as `europe-west1`. Templates read it as `infra.region`. */
  region?: Scalar;
  /** Google: the zone of a zonal resource with a short name, such as `europe-west1-b`. Templates read it as `infra.zone`. */
  zone?: Scalar;
  /** Labels for each resource that can have some, such as `{ team: shop }`. They are added to those from further out, and the input's own labels win. */
  labels?: Mapping<unknown> | Open;
  /** What `apply` does about a difference: `report` (the default) only shows it, `enforce` changes the cloud, and `adopt` records the live values. */
  reconcile?: 'report' | 'enforce' | 'adopt' | Open;
  /** With `true`, plans show the step, but `apply` does not carry it out. */
  dry_run?: Scalar;
  /** With `true`, infra refuses to delete the resource until you have applied `false`. */
  protect?: Scalar;
  /** With `true`, an edit of a field that can't be changed in place deletes the resource and creates it again. */
  replace?: Scalar;
  /** For most Google kinds: with `clear`, `apply` clears a field that you remove from the step. With `keep` (the default), only `--prune` does. */
  dropped_fields?: 'keep' | 'clear' | Open;
  /** Input fields whose edit deletes the resource and creates it again, such as `["metadata.items[startup-script]"]`. */
  replace_on?: List<string | number | boolean>;
  /** How the step signs in: `{ type: gcp_adc }`, or the name of a credential in your config.yaml. */
  auth?: string | {
    type?: 'gcp_adc' | 'bearer' | 'yc_profile' | Open;
    credential?: string | Open;
    scopes?: List<string>;
    token?: string | Open;
    token_env?: string | Open;
  } | Open;
  /** Refuses the step if it would act outside this organisation, billing account or Yandex folder: `{ require_org: "123456789012" }`. */
  guard?: {
    /** Refuses any other target: an organisation number, with or without organizations/. */
    require_org?: string | number | boolean;
    /** Refuses any other target: a display name. */
    require_org_display_name?: string | number | boolean;
    /** Refuses any other target: a billing account id, with or without billingAccounts/. */
    require_billing_account?: string | number | boolean;
    /** Refuses any other target: a cloud id. */
    require_cloud_id?: string | number | boolean;
    /** Refuses any other target: a folder id. */
    require_folder?: string | number | boolean;
  };
  /** Google: a base URL that gets the requests in place of Google, such as `http://127.0.0.1:8089`. The run must allow the URL with `--allow-endpoint`. */
  endpoint?: string | {
    crm?: string | Open;
    billing?: string | Open;
    serviceusage?: string | Open;
    [key: string]: unknown;
  } | Open;
  /** Yandex: the folder of the resource and other settings for `yc`, as `{ folder_id: b1gexample }`. */
  settings?: {
    /** Required. */
    folder_id?: Scalar;
    command_timeout?: number | Numeral | Open;
    mutation_timeout?: number | Numeral | Open;
    inventory_limit?: number | Numeral | Open;
  } | Open;
  /** Yandex: the values of the labels by which infra recognises its own resources, as `{ project: acme, owner: platform }`. */
  identity?: {
    /** Required. */
    project?: Scalar;
    /** Required. */
    owner?: Scalar;
  } | Open;
  /** For Yandex resources and Google's service account and HMAC keys: the id by which infra recognises the resource. By default it is made from the step's name, so set it to the old id if you rename a Yandex step. */
  logical_id?: Scalar;
  /** Yandex: the id of an existing resource that the step should adopt. */
  resource_id?: Scalar;
  /** How often and how long `apply` polls a long-running operation. By default it waits up to two hours: `{ max_attempts: 30, interval_ms: 2000, max_wait_secs: 120 }`. */
  poll?: {
    max_attempts?: number | Open;
    interval_ms?: number | Open;
    max_wait_secs?: number | Open;
  } | Open;
  /** Only for `infra exec`: the digest that confirms this step's delete or adoption. */
  confirm?: unknown;
  /** Only for `infra exec`: the last applied values, with which `reconcile: report` compares the live resource. */
  known_desired?: unknown;
  /** Belongs to NoETL and has no effect. */
  name?: unknown;
  /** Belongs to NoETL and has no effect. */
  output?: unknown;
  /** For most Google kinds: the API version, such as `v1beta1`. */
  version?: Scalar;
  /** For most Google kinds: query parameters for the API's requests, such as `{ project: acme-logs }`. */
  options?: Mapping<unknown> | Open;
  /** Compute instances: `true` lets an update stop the machine and start it again. */
  allow_restart?: boolean | Open;
  /** For most Google kinds: fields that are sent only when the resource is created, and whose later changes are ignored, such as `[settings.tier]`. */
  create_only?: List<string | number | boolean>;
  /** For most Google kinds: lists that others add to, such as `[access]`. The step adds and removes only its own elements. */
  shared_lists?: List<string | number | boolean>;
  /** Any string or number. A new value makes `apply` resend the write-only fields, such as a password, or make a new secret version or key. */
  revision?: Scalar;
  use?: never;
  tool?: never;
}

interface ModuleStep extends StepKeys {
  /** The stack that owns the resource, such as `prod`. */
  stack?: Scalar;
  /** Google: the project of a resource with a short name, such as `acme-shop`. Templates read it as `infra.project`. */
  project?: Scalar;
  /** Google: the region of a regional resource with a short name, such as `europe-west1`. Templates read it as `infra.region`. */
  region?: Scalar;
  /** Google: the zone of a zonal resource with a short name, such as `europe-west1-b`. Templates read it as `infra.zone`. */
  zone?: Scalar;
  /** Labels for each resource that can have some, such as `{ team: shop }`. They are added to those from further out, and the input's own labels win. */
  labels?: Mapping<unknown> | Open;
  /** What `apply` does about a difference: `report` (the default) only shows it, `enforce` changes the cloud, and `adopt` records the live values. */
  reconcile?: 'report' | 'enforce' | 'adopt' | Open;
  /** With `true`, plans show the step, but `apply` does not carry it out. */
  dry_run?: Scalar;
  /** With `true`, infra refuses to delete the resource until you have applied `false`. */
  protect?: Scalar;
  /** With `true`, an edit of a field that can't be changed in place deletes the resource and creates it again. */
  replace?: Scalar;
  /** For most Google kinds: with `clear`, `apply` clears a field that you remove from the step. With `keep` (the default), only `--prune` does. */
  dropped_fields?: 'keep' | 'clear' | Open;
  /** How the step signs in: `{ type: gcp_adc }`, or the name of a credential in your config.yaml. */
  auth?: string | {
    type?: 'gcp_adc' | 'bearer' | 'yc_profile' | Open;
    credential?: string | Open;
    scopes?: List<string>;
    token?: string | Open;
    token_env?: string | Open;
  } | Open;
  /** Refuses the step if it would act outside this organisation, billing account or Yandex folder: `{ require_org: "123456789012" }`. */
  guard?: {
    /** Refuses any other target: an organisation number, with or without organizations/. */
    require_org?: string | number | boolean;
    /** Refuses any other target: a display name. */
    require_org_display_name?: string | number | boolean;
    /** Refuses any other target: a billing account id, with or without billingAccounts/. */
    require_billing_account?: string | number | boolean;
    /** Refuses any other target: a cloud id. */
    require_cloud_id?: string | number | boolean;
    /** Refuses any other target: a folder id. */
    require_folder?: string | number | boolean;
  };
  /** Google: a base URL that gets the requests in place of Google, such as `http://127.0.0.1:8089`. The run must allow the URL with `--allow-endpoint`. */
  endpoint?: string | {
    crm?: string | Open;
    billing?: string | Open;
    serviceusage?: string | Open;
    [key: string]: unknown;
  } | Open;
  /** Yandex: the folder of the resource and other settings for `yc`, as `{ folder_id: b1gexample }`. */
  settings?: {
    /** Required. */
    folder_id?: Scalar;
    command_timeout?: number | Numeral | Open;
    mutation_timeout?: number | Numeral | Open;
    inventory_limit?: number | Numeral | Open;
  } | Open;
  /** Yandex: the values of the labels by which infra recognises its own resources, as `{ project: acme, owner: platform }`. */
  identity?: {
    /** Required. */
    project?: Scalar;
    /** Required. */
    owner?: Scalar;
  } | Open;
  /** For Yandex resources and Google's service account and HMAC keys: the id by which infra recognises the resource. By default it is made from the step's name, so set it to the old id if you rename a Yandex step. */
  logical_id?: Scalar;
  /** How often and how long `apply` polls a long-running operation. By default it waits up to two hours: `{ max_attempts: 30, interval_ms: 2000, max_wait_secs: 120 }`. */
  poll?: {
    max_attempts?: number | Open;
    interval_ms?: number | Open;
    max_wait_secs?: number | Open;
  } | Open;
  action?: never;
  tool?: never;
}

interface ToolKeys {
  /** The cloud: `google` or `yandex`. Not needed if `action` starts with the name of the cloud. */
  provider?: 'google' | 'yandex' | Open;
  /** Has no effect, and is accepted for playbooks of the workflow tool NoETL. Both values, `rest` and `rust-sdk`, make infra call Google's REST APIs. */
  runtime?: 'rest' | 'rust-sdk' | Open;
  /** The stack that owns the resource, such as `prod`. */
  stack?: Scalar;
  /** Google: the project of a resource with a short name, such as `acme-shop`. Templates read it as `infra.project`. */
  project?: Scalar;
  /** Google: the region of a regional resource with a short name, such as `europe-west1`. Templates read it as `infra.region`. */
  region?: Scalar;
  /** Google: the zone of a zonal resource with a short name, such as `europe-west1-b`. Templates read it as `infra.zone`. */
  zone?: Scalar;
  /** Labels for each resource that can have some, such as `{ team: shop }`. They are added to those from further out, and the input's own labels win. */
  labels?: Mapping<unknown> | Open;
  /** What `apply` does about a difference: `report` (the default) only shows it, `enforce` changes the cloud, and `adopt` records the live values. */
  reconcile?: 'report' | 'enforce' | 'adopt' | Open;
  /** With `true`, plans show the step, but `apply` does not carry it out. */
  dry_run?: Scalar;
  /** With `true`, infra refuses to delete the resource until you have applied `false`. */
  protect?: Scalar;
  /** With `true`, an edit of a field that can't be changed in place deletes the resource and creates it again. */
  replace?: Scalar;
  /** For most Google kinds: with `clear`, `apply` clears a field that you remove from the step. With `keep` (the default), only `--prune` does. */
  dropped_fields?: 'keep' | 'clear' | Open;
  /** Input fields whose edit deletes the resource and creates it again, such as `["metadata.items[startup-script]"]`. */
  replace_on?: List<string | number | boolean>;
  /** How the step signs in: `{ type: gcp_adc }`, or the name of a credential in your config.yaml. */
  auth?: string | {
    type?: 'gcp_adc' | 'bearer' | 'yc_profile' | Open;
    credential?: string | Open;
    scopes?: List<string>;
    token?: string | Open;
    token_env?: string | Open;
  } | Open;
  /** Refuses the step if it would act outside this organisation, billing account or Yandex folder: `{ require_org: "123456789012" }`. */
  guard?: {
    /** Refuses any other target: an organisation number, with or without organizations/. */
    require_org?: string | number | boolean;
    /** Refuses any other target: a display name. */
    require_org_display_name?: string | number | boolean;
    /** Refuses any other target: a billing account id, with or without billingAccounts/. */
    require_billing_account?: string | number | boolean;
    /** Refuses any other target: a cloud id. */
    require_cloud_id?: string | number | boolean;
    /** Refuses any other target: a folder id. */
    require_folder?: string | number | boolean;
  };
  /** Google: a base URL that gets the requests in place of Google, such as `http://127.0.0.1:8089`. The run must allow the URL with `--allow-endpoint`. */
  endpoint?: string | {
    crm?: string | Open;
    billing?: string | Open;
    serviceusage?: string | Open;
    [key: string]: unknown;
  } | Open;
  /** Yandex: the folder of the resource and other settings for `yc`, as `{ folder_id: b1gexample }`. */
  settings?: {
    /** Required. */
    folder_id?: Scalar;
    command_timeout?: number | Numeral | Open;
    mutation_timeout?: number | Numeral | Open;
    inventory_limit?: number | Numeral | Open;
  } | Open;
  /** Yandex: the values of the labels by which infra recognises its own resources, as `{ project: acme, owner: platform }`. */
  identity?: {
    /** Required. */
    project?: Scalar;
    /** Required. */
    owner?: Scalar;
  } | Open;
  /** For Yandex resources and Google's service account and HMAC keys: the id by which infra recognises the resource. By default it is made from the step's name, so set it to the old id if you rename a Yandex step. */
  logical_id?: Scalar;
  /** Yandex: the id of an existing resource that the step should adopt. */
  resource_id?: Scalar;
  /** The time limit of the step, such as `30s` or `5m`. */
  timeout?: Scalar;
  /** For `ensure` steps: a condition on the live `resource`. `apply` waits until it holds, and so do the steps that need this one: `"{{ resource.status.isStable }}"`. */
  until?: unknown;
  /** How often and how long `apply` polls a long-running operation. By default it waits up to two hours: `{ max_attempts: 30, interval_ms: 2000, max_wait_secs: 120 }`. */
  poll?: {
    max_attempts?: number | Open;
    interval_ms?: number | Open;
    max_wait_secs?: number | Open;
  } | Open;
  /** Only for `infra exec`: the digest that confirms this step's delete or adoption. */
  confirm?: unknown;
  /** Only for `infra exec`: the last applied values, with which `reconcile: report` compares the live resource. */
  known_desired?: unknown;
  /** Belongs to NoETL and has no effect. */
  name?: unknown;
  /** Belongs to NoETL and has no effect. */
  desc?: unknown;
  /** Belongs to NoETL and has no effect. */
  spec?: unknown;
  /** Belongs to NoETL and has no effect. */
  set?: unknown;
  /** Belongs to NoETL and has no effect. */
  vars?: unknown;
  /** Belongs to NoETL and has no effect. */
  retry?: unknown;
  /** Belongs to NoETL and has no effect. */
  args?: unknown;
  /** Belongs to NoETL and has no effect. */
  output?: unknown;
  /** For most Google kinds: the API version, such as `v1beta1`. */
  version?: Scalar;
  /** For most Google kinds: query parameters for the API's requests, such as `{ project: acme-logs }`. */
  options?: Mapping<unknown> | Open;
  /** Compute instances: `true` lets an update stop the machine and start it again. */
  allow_restart?: boolean | Open;
  /** For most Google kinds: fields that are sent only when the resource is created, and whose later changes are ignored, such as `[settings.tier]`. */
  create_only?: List<string | number | boolean>;
  /** For most Google kinds: lists that others add to, such as `[access]`. The step adds and removes only its own elements. */
  shared_lists?: List<string | number | boolean>;
  /** Any string or number. A new value makes `apply` resend the write-only fields, such as a password, or make a new secret version or key. */
  revision?: Scalar;
  kind?: 'provider';
}

type Verb =
  | 'ensure'
  | 'delete'
  | 'describe'
  | 'list';

type OtherService =
  | 'abusiveexperiencereport'
  | 'accessapproval'
  | 'acmedns'
  | 'adexchangebuyer'
  | 'adexchangebuyer2'
  | 'adexperiencereport'
  | 'admin'
  | 'admob'
  | 'adsense'
  | 'adsensehost'
  | 'adsenseplatform'
  | 'advisorynotifications'
  | 'agenciesandbrands'
  | 'agentidentity'
  | 'agentregistry'
  | 'airquality'
  | 'alertcenter'
  | 'analytics'
  | 'analyticsadmin'
  | 'analyticsdata'
  | 'analyticshub'
  | 'androiddeviceprovisioning'
  | 'androidenterprise'
  | 'androidmanagement'
  | 'androidpublisher'
  | 'apigateway'
  | 'apigee'
  | 'apigeeregistry'
  | 'apihub'
  | 'apikeys'
  | 'appengine'
  | 'apphub'
  | 'appsmarket'
  | 'assuredworkloads'
  | 'auditmanager'
  | 'authorizedbuyersmarketplace'
  | 'backupdr'
  | 'baremetalsolution'
  | 'batch'
  | 'beyondcorp'
  | 'biglake'
  | 'bigqueryconnection'
  | 'bigquerydatapolicy'
  | 'blockchainnodeengine'
  | 'blogger'
  | 'books'
  | 'calendar'
  | 'certificatemanager'
  | 'ces'
  | 'chat'
  | 'chromemanagement'
  | 'chromepolicy'
  | 'chromewebstore'
  | 'chronicle'
  | 'classroom'
  | 'cloudasset'
  | 'cloudchannel'
  | 'cloudcommerceprocurement'
  | 'cloudcontrolspartner'
  | 'clouddebugger'
  | 'clouddeploy'
  | 'clouderrorreporting'
  | 'cloudiot'
  | 'cloudlocationfinder'
  | 'cloudproductregistry'
  | 'cloudsearch'
  | 'cloudsecuritycompliance'
  | 'cloudshell'
  | 'cloudsupport'
  | 'cloudtrace'
  | 'colaboratory'
  | 'config'
  | 'connectors'
  | 'contactcenterinsights'
  | 'content'
  | 'contentwarehouse'
  | 'css'
  | 'curationpartners'
  | 'datacatalog'
  | 'dataflow'
  | 'dataform'
  | 'datafusion'
  | 'datalabeling'
  | 'datalineage'
  | 'datamanager'
  | 'datamigration'
  | 'datapipelines'
  | 'dataplex'
  | 'datastore'
  | 'deepreview'
  | 'deploymentmanager'
  | 'developerconnect'
  | 'developerknowledge'
  | 'devicerun'
  | 'dfareporting'
  | 'dialogflow'
  | 'discoveryengine'
  | 'displayvideo'
  | 'dlp'
  | 'docs'
  | 'documentai'
  | 'domains'
  | 'domainsrdap'
  | 'doubleclickbidmanager'
  | 'doubleclicksearch'
  | 'drive'
  | 'drivelabels'
  | 'edgecontainer'
  | 'edgenetwork'
  | 'fcm'
  | 'firebase'
  | 'firebaseappcheck'
  | 'firebaseappdistribution'
  | 'firebaseapphosting'
  | 'firebasedatabase'
  | 'firebasedataconnect'
  | 'firebasehosting'
  | 'firebaseml'
  | 'firebaserules'
  | 'firebasestorage'
  | 'fitness'
  | 'forms'
  | 'ftp'
  | 'games'
  | 'gameservices'
  | 'gkebackup'
  | 'gkehub'
  | 'gkemulticloud'
  | 'gkeonprem'
  | 'gmail'
  | 'gmailpostmastertools'
  | 'groupssettings'
  | 'health'
  | 'healthcare'
  | 'hypercomputecluster'
  | 'identitytoolkit'
  | 'ids'
  | 'integrations'
  | 'jobs'
  | 'keep'
  | 'libraryagent'
  | 'licensemanager'
  | 'licensing'
  | 'looker'
  | 'lustre'
  | 'managedidentities'
  | 'managedkafka'
  | 'manufacturers'
  | 'meet'
  | 'memcache'
  | 'merchantapi'
  | 'metastore'
  | 'migrationcenter'
  | 'ml'
  | 'modelarmor'
  | 'mybusinessaccountmanagement'
  | 'mybusinessbusinesscalls'
  | 'mybusinessbusinessinformation'
  | 'mybusinesslodging'
  | 'mybusinessnotifications'
  | 'mybusinessplaceactions'
  | 'mybusinessqanda'
  | 'netapp'
  | 'networkmanagement'
  | 'networksecurity'
  | 'observability'
  | 'oracledatabase'
  | 'osconfig'
  | 'oslogin'
  | 'parallelstore'
  | 'parametermanager'
  | 'paymentsresellersubscription'
  | 'people'
  | 'places'
  | 'policysimulator'
  | 'pollen'
  | 'poly'
  | 'pubsublite'
  | 'rapidmigrationassessment'
  | 'readerrevenuesubscriptionlinking'
  | 'realtimebidding'
  | 'recaptchaenterprise'
  | 'recommendationengine'
  | 'recommender'
  | 'remotebuildexecution'
  | 'reseller'
  | 'resourcesettings'
  | 'retail'
  | 'runtimeconfig'
  | 'saasservicemgmt'
  | 'safebrowsing'
  | 'script'
  | 'searchads360'
  | 'securesourcemanager'
  | 'securitycenter'
  | 'securitycentermanagement'
  | 'securityposture'
  | 'serviceconsumermanagement'
  | 'servicedirectory'
  | 'servicemanagement'
  | 'sheets'
  | 'siteVerification'
  | 'slides'
  | 'smartdevicemanagement'
  | 'sourcerepo'
  | 'speech'
  | 'storagebatchoperations'
  | 'storageinsights'
  | 'storagetransfer'
  | 'streetviewpublish'
  | 'tagmanager'
  | 'tasks'
  | 'testing'
  | 'threatintelligence'
  | 'toolresults'
  | 'transcoder'
  | 'translate'
  | 'vault'
  | 'vectorsearch'
  | 'vectortile'
  | 'vision'
  | 'vmmigration'
  | 'vmwareengine'
  | 'walletobjects'
  | 'webcontentpublisher'
  | 'webmasters'
  | 'websecurityscanner'
  | 'workflowexecutions'
  | 'workflows'
  | 'workloadmanager'
  | 'workspaceevents'
  | 'workstations'
  | 'youtubereporting';

type Call =
  | GoogleAccesscontextmanagerAccessPoliciesServicePerimetersResourcesEnsureCall
  | GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesEnsureCall
  | GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesDeleteCall
  | GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesEnsureCall
  | GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesDeleteCall
  | GoogleBigqueryDatasetsAuthorizationsEnsureCall
  | GoogleCloudbillingProjectsLinkCall
  | GoogleCloudbillingProjectsUnlinkCall
  | GoogleIamAuditConfigsEnsureCall
  | GoogleIamAuditConfigsDeleteCall
  | GoogleCloudresourcemanagerOrganizationsIamEnsureBindingCall
  | GoogleCloudresourcemanagerOrganizationsIamRemoveBindingCall
  | GoogleCloudresourcemanagerOrganizationsIamGetPolicyCall
  | GoogleCloudresourcemanagerFoldersIamEnsureBindingCall
  | GoogleCloudresourcemanagerFoldersIamRemoveBindingCall
  | GoogleCloudresourcemanagerFoldersIamGetPolicyCall
  | GoogleCloudresourcemanagerProjectsIamEnsureBindingCall
  | GoogleCloudresourcemanagerProjectsIamRemoveBindingCall
  | GoogleCloudresourcemanagerProjectsIamGetPolicyCall
  | GoogleCloudbillingBillingAccountsIamEnsureBindingCall
  | GoogleCloudbillingBillingAccountsIamRemoveBindingCall
  | GoogleCloudbillingBillingAccountsIamGetPolicyCall
  | GoogleCloudresourcemanagerFoldersEnsureCall
  | GoogleCloudresourcemanagerFoldersDeleteCall
  | GoogleCloudresourcemanagerFoldersListCall
  | GoogleCloudresourcemanagerOrganizationsGetCall
  | GoogleCloudresourcemanagerProjectsEnsureCall
  | GoogleCloudresourcemanagerProjectsDeleteCall
  | GoogleCloudresourcemanagerProjectsDescribeCall
  | GoogleComputeProjectsMetadataEnsureCall
  | GoogleComputeProjectsMetadataDeleteCall
  | GoogleComputeSharedVpcHostsEnsureCall
  | GoogleComputeSharedVpcHostsDeleteCall
  | GoogleComputeSharedVpcServiceProjectsEnsureCall
  | GoogleComputeSharedVpcServiceProjectsDeleteCall
  | GoogleIamBindingsEnsureCall
  | GoogleIamBindingsDeleteCall
  | GoogleSecretmanagerSecretsVersionsEnsureCall
  | GoogleSecretmanagerSecretsVersionsDeleteCall
  | GoogleServicenetworkingServicesConnectionsEnsureCall
  | GoogleServicenetworkingServicesConnectionsDeleteCall
  | GoogleServiceusageServiceIdentitiesEnsureCall
  | GoogleServiceusageServiceIdentitiesDeleteCall
  | GoogleServiceusageServicesEnableCall
  | GoogleServiceusageServicesDisableCall
  | GoogleServiceusageServicesListEnabledCall
  | GoogleAccesscontextmanagerAccessPoliciesEnsureCall
  | GoogleAccesscontextmanagerAccessPoliciesListCall
  | GoogleAccesscontextmanagerAccessPoliciesAccessLevelsEnsureCall
  | GoogleAccesscontextmanagerAccessPoliciesAccessLevelsListCall
  | GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEnsureCall
  | GoogleAccesscontextmanagerAccessPoliciesServicePerimetersListCall
  | GoogleAiplatformIndexesEnsureCall
  | GoogleAiplatformIndexesListCall
  | GoogleAlloydbClustersEnsureCall
  | GoogleAlloydbClustersListCall
  | GoogleAlloydbClustersInstancesEnsureCall
  | GoogleAlloydbClustersInstancesListCall
  | GoogleArtifactregistryRepositoriesEnsureCall
  | GoogleArtifactregistryRepositoriesListCall
  | GoogleBigqueryDatasetsEnsureCall
  | GoogleBigqueryDatasetsListCall
  | GoogleBigqueryDatasetsTablesEnsureCall
  | GoogleBigqueryDatasetsTablesListCall
  | GoogleBigquerydatatransferTransferConfigsEnsureCall
  | GoogleBigquerydatatransferTransferConfigsListCall
  | GoogleBigqueryreservationCapacityCommitmentsEnsureCall
  | GoogleBigqueryreservationCapacityCommitmentsListCall
  | GoogleBigtableadminInstancesTablesEnsureCall
  | GoogleBigtableadminInstancesTablesListCall
  | GoogleBillingbudgetsBudgetsEnsureCall
  | GoogleBillingbudgetsBudgetsListCall
  | GoogleBinaryauthorizationAttestorsEnsureCall
  | GoogleBinaryauthorizationAttestorsListCall
  | GoogleCloudbuildTriggersEnsureCall
  | GoogleCloudbuildTriggersListCall
  | GoogleCloudfunctionsFunctionsEnsureCall
  | GoogleCloudfunctionsFunctionsListCall
  | GoogleCloudidentityGroupsEnsureCall
  | GoogleCloudidentityGroupsListCall
  | GoogleCloudidentityGroupsMembershipsEnsureCall
  | GoogleCloudidentityGroupsMembershipsListCall
  | GoogleCloudkmsKeyRingsEnsureCall
  | GoogleCloudkmsKeyRingsListCall
  | GoogleCloudkmsKeyRingsCryptoKeysEnsureCall
  | GoogleCloudkmsKeyRingsCryptoKeysListCall
  | GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersionsEnsureCall
  | GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersionsListCall
  | GoogleCloudquotasQuotaPreferencesEnsureCall
  | GoogleCloudquotasQuotaPreferencesListCall
  | GoogleCloudresourcemanagerLiensEnsureCall
  | GoogleCloudresourcemanagerLiensListCall
  | GoogleCloudresourcemanagerTagBindingsEnsureCall
  | GoogleCloudresourcemanagerTagBindingsListCall
  | GoogleCloudresourcemanagerTagKeysEnsureCall
  | GoogleCloudresourcemanagerTagKeysListCall
  | GoogleCloudresourcemanagerTagValuesEnsureCall
  | GoogleCloudresourcemanagerTagValuesListCall
  | GoogleCloudschedulerJobsEnsureCall
  | GoogleCloudschedulerJobsListCall
  | GoogleCloudtasksQueuesEnsureCall
  | GoogleCloudtasksQueuesListCall
  | GoogleComposerEnvironmentsEnsureCall
  | GoogleComposerEnvironmentsListCall
  | GoogleComputeAddressesEnsureCall
  | GoogleComputeAddressesListCall
  | GoogleComputeAutoscalersEnsureCall
  | GoogleComputeAutoscalersListCall
  | GoogleComputeBackendBucketsEnsureCall
  | GoogleComputeBackendBucketsListCall
  | GoogleComputeBackendServicesEnsureCall
  | GoogleComputeBackendServicesListCall
  | GoogleComputeDisksEnsureCall
  | GoogleComputeDisksListCall
  | GoogleComputeFirewallPoliciesEnsureCall
  | GoogleComputeFirewallPoliciesListCall
  | GoogleComputeFirewallPoliciesAssociationsEnsureCall
  | GoogleComputeFirewallPoliciesAssociationsListCall
  | GoogleComputeFirewallPoliciesRulesEnsureCall
  | GoogleComputeFirewallPoliciesRulesListCall
  | GoogleComputeFirewallsEnsureCall
  | GoogleComputeFirewallsListCall
  | GoogleComputeForwardingRulesEnsureCall
  | GoogleComputeForwardingRulesListCall
  | GoogleComputeFutureReservationsEnsureCall
  | GoogleComputeFutureReservationsListCall
  | GoogleComputeHealthChecksEnsureCall
  | GoogleComputeHealthChecksListCall
  | GoogleComputeImagesEnsureCall
  | GoogleComputeImagesListCall
  | GoogleComputeInstanceGroupManagersEnsureCall
  | GoogleComputeInstanceGroupManagersListCall
  | GoogleComputeInstanceGroupsEnsureCall
  | GoogleComputeInstanceGroupsListCall
  | GoogleComputeInstanceTemplatesEnsureCall
  | GoogleComputeInstanceTemplatesListCall
  | GoogleComputeInstancesEnsureCall
  | GoogleComputeInstancesListCall
  | GoogleComputeInterconnectsEnsureCall
  | GoogleComputeInterconnectsListCall
  | GoogleComputeNetworkEndpointGroupsEnsureCall
  | GoogleComputeNetworkEndpointGroupsListCall
  | GoogleComputeNetworksEnsureCall
  | GoogleComputeNetworksListCall
  | GoogleComputeNetworksPeeringsEnsureCall
  | GoogleComputeNetworksPeeringsListCall
  | GoogleComputeReservationsEnsureCall
  | GoogleComputeReservationsListCall
  | GoogleComputeRoutersEnsureCall
  | GoogleComputeRoutersListCall
  | GoogleComputeRoutersBgpPeersEnsureCall
  | GoogleComputeRoutersBgpPeersListCall
  | GoogleComputeRoutersInterfacesEnsureCall
  | GoogleComputeRoutersInterfacesListCall
  | GoogleComputeRoutersNatsEnsureCall
  | GoogleComputeRoutersNatsListCall
  | GoogleComputeRoutesEnsureCall
  | GoogleComputeRoutesListCall
  | GoogleComputeSecurityPoliciesEnsureCall
  | GoogleComputeSecurityPoliciesListCall
  | GoogleComputeServiceAttachmentsEnsureCall
  | GoogleComputeServiceAttachmentsListCall
  | GoogleComputeSslCertificatesEnsureCall
  | GoogleComputeSslCertificatesListCall
  | GoogleComputeSubnetworksEnsureCall
  | GoogleComputeSubnetworksListCall
  | GoogleComputeTargetHttpProxiesEnsureCall
  | GoogleComputeTargetHttpProxiesListCall
  | GoogleComputeTargetHttpsProxiesEnsureCall
  | GoogleComputeTargetHttpsProxiesListCall
  | GoogleComputeTargetPoolsEnsureCall
  | GoogleComputeTargetPoolsListCall
  | GoogleComputeTargetSslProxiesEnsureCall
  | GoogleComputeTargetSslProxiesListCall
  | GoogleComputeTargetTcpProxiesEnsureCall
  | GoogleComputeTargetTcpProxiesListCall
  | GoogleComputeUrlMapsEnsureCall
  | GoogleComputeUrlMapsListCall
  | GoogleComputeVpnTunnelsEnsureCall
  | GoogleComputeVpnTunnelsListCall
  | GoogleContainerClustersEnsureCall
  | GoogleContainerClustersListCall
  | GoogleContainerClustersNodePoolsEnsureCall
  | GoogleContainerClustersNodePoolsListCall
  | GoogleContaineranalysisOccurrencesEnsureCall
  | GoogleContaineranalysisOccurrencesListCall
  | GoogleDataprocClustersEnsureCall
  | GoogleDataprocClustersListCall
  | GoogleDatastreamStreamsEnsureCall
  | GoogleDatastreamStreamsListCall
  | GoogleDnsManagedZonesEnsureCall
  | GoogleDnsManagedZonesListCall
  | GoogleDnsManagedZonesChangesEnsureCall
  | GoogleDnsManagedZonesChangesListCall
  | GoogleDnsManagedZonesRrsetsEnsureCall
  | GoogleDnsManagedZonesRrsetsListCall
  | GoogleDnsResponsePoliciesRulesEnsureCall
  | GoogleDnsResponsePoliciesRulesListCall
  | GoogleEssentialcontactsContactsEnsureCall
  | GoogleEssentialcontactsContactsListCall
  | GoogleEventarcTriggersEnsureCall
  | GoogleEventarcTriggersListCall
  | GoogleFileInstancesEnsureCall
  | GoogleFileInstancesListCall
  | GoogleFirestoreDatabasesEnsureCall
  | GoogleFirestoreDatabasesListCall
  | GoogleFirestoreDatabasesCollectionGroupsFieldsEnsureCall
  | GoogleFirestoreDatabasesCollectionGroupsFieldsListCall
  | GoogleFirestoreDatabasesCollectionGroupsIndexesEnsureCall
  | GoogleFirestoreDatabasesCollectionGroupsIndexesListCall
  | GoogleIamPrincipalAccessBoundaryPoliciesEnsureCall
  | GoogleIamPrincipalAccessBoundaryPoliciesListCall
  | GoogleIamRolesEnsureCall
  | GoogleIamRolesListCall
  | GoogleIamServiceAccountsEnsureCall
  | GoogleIamServiceAccountsListCall
  | GoogleIamServiceAccountsKeysEnsureCall
  | GoogleIamServiceAccountsKeysListCall
  | GoogleIamWorkloadIdentityPoolsEnsureCall
  | GoogleIamWorkloadIdentityPoolsListCall
  | GoogleIamWorkloadIdentityPoolsProvidersEnsureCall
  | GoogleIamWorkloadIdentityPoolsProvidersListCall
  | GoogleIapIapSettingsEnsureCall
  | GoogleIapIapWebIapSettingsEnsureCall
  | GoogleIapIapWebServicesIapSettingsEnsureCall
  | GoogleIapIapWebServicesVersionsIapSettingsEnsureCall
  | GoogleLoggingBucketsEnsureCall
  | GoogleLoggingBucketsListCall
  | GoogleLoggingMetricsEnsureCall
  | GoogleLoggingMetricsListCall
  | GoogleLoggingSinksEnsureCall
  | GoogleLoggingSinksListCall
  | GoogleMemorystoreInstancesEnsureCall
  | GoogleMemorystoreInstancesListCall
  | GoogleMonitoringAlertPoliciesEnsureCall
  | GoogleMonitoringAlertPoliciesListCall
  | GoogleMonitoringDashboardsEnsureCall
  | GoogleMonitoringDashboardsListCall
  | GoogleMonitoringMetricDescriptorsEnsureCall
  | GoogleMonitoringMetricDescriptorsListCall
  | GoogleMonitoringNotificationChannelsEnsureCall
  | GoogleMonitoringNotificationChannelsListCall
  | GoogleMonitoringUptimeCheckConfigsEnsureCall
  | GoogleMonitoringUptimeCheckConfigsListCall
  | GoogleNetworkconnectivityServiceConnectionPoliciesEnsureCall
  | GoogleNetworkconnectivityServiceConnectionPoliciesListCall
  | GoogleNetworkservicesGatewaysEnsureCall
  | GoogleNetworkservicesGatewaysListCall
  | GoogleNotebooksInstancesEnsureCall
  | GoogleNotebooksInstancesListCall
  | GoogleOrgpolicyCustomConstraintsEnsureCall
  | GoogleOrgpolicyCustomConstraintsListCall
  | GoogleOrgpolicyPoliciesEnsureCall
  | GoogleOrgpolicyPoliciesListCall
  | GooglePrivatecaCaPoolsCertificateAuthoritiesEnsureCall
  | GooglePrivatecaCaPoolsCertificateAuthoritiesListCall
  | GooglePrivilegedaccessmanagerEntitlementsEnsureCall
  | GooglePrivilegedaccessmanagerEntitlementsListCall
  | GooglePubsubSchemasEnsureCall
  | GooglePubsubSchemasListCall
  | GooglePubsubSubscriptionsEnsureCall
  | GooglePubsubSubscriptionsListCall
  | GooglePubsubTopicsEnsureCall
  | GooglePubsubTopicsListCall
  | GoogleRedisInstancesEnsureCall
  | GoogleRedisInstancesListCall
  | GoogleRunDomainmappingsEnsureCall
  | GoogleRunDomainmappingsListCall
  | GoogleRunJobsEnsureCall
  | GoogleRunJobsListCall
  | GoogleRunServicesEnsureCall
  | GoogleRunServicesListCall
  | GoogleRunWorkerPoolsEnsureCall
  | GoogleRunWorkerPoolsListCall
  | GoogleSecretmanagerSecretsEnsureCall
  | GoogleSecretmanagerSecretsListCall
  | GoogleSpannerInstancesEnsureCall
  | GoogleSpannerInstancesListCall
  | GoogleSpannerInstancesDatabasesEnsureCall
  | GoogleSpannerInstancesDatabasesListCall
  | GoogleSqladminInstancesEnsureCall
  | GoogleSqladminInstancesListCall
  | GoogleSqladminInstancesDatabasesEnsureCall
  | GoogleSqladminInstancesDatabasesListCall
  | GoogleSqladminInstancesDrReplicasEnsureCall
  | GoogleSqladminInstancesDrReplicasListCall
  | GoogleSqladminInstancesSslCertsEnsureCall
  | GoogleSqladminInstancesSslCertsListCall
  | GoogleSqladminInstancesUsersEnsureCall
  | GoogleSqladminInstancesUsersListCall
  | GoogleStorageBucketsEnsureCall
  | GoogleStorageBucketsListCall
  | GoogleStorageBucketsNotificationConfigsEnsureCall
  | GoogleStorageBucketsNotificationConfigsListCall
  | GoogleStorageBucketsObjectsEnsureCall
  | GoogleStorageBucketsObjectsListCall
  | GoogleStorageHmacKeysEnsureCall
  | GoogleStorageHmacKeysListCall
  | GoogleTpuNodesEnsureCall
  | GoogleTpuNodesListCall
  | GoogleVpcaccessConnectorsEnsureCall
  | GoogleVpcaccessConnectorsListCall
  | YandexComputeInstanceEnsureCall
  | YandexComputeInstanceDeleteCall
  | YandexComputeInstanceGetCall
  | YandexComputeDiskEnsureCall
  | YandexComputeDiskDeleteCall
  | YandexComputeDiskGetCall
  | YandexVpcNetworkEnsureCall
  | YandexVpcNetworkDeleteCall
  | YandexVpcNetworkGetCall
  | YandexVpcSubnetEnsureCall
  | YandexVpcSubnetDeleteCall
  | YandexVpcSubnetGetCall
  | YandexVpcAddressEnsureCall
  | YandexVpcAddressDeleteCall
  | YandexVpcAddressGetCall
  | YandexVpcSecurityGroupEnsureCall
  | YandexVpcSecurityGroupDeleteCall
  | YandexVpcSecurityGroupGetCall
  | YandexCertificatemanagerCertificateEnsureCall
  | YandexCertificatemanagerCertificateDeleteCall
  | YandexCertificatemanagerCertificateGetCall
  | YandexCloudregistryRegistryEnsureCall
  | YandexCloudregistryRegistryDeleteCall
  | YandexCloudregistryRegistryGetCall
  | YandexDnsRecordSetEnsureCall
  | YandexDnsRecordSetDeleteCall
  | YandexDnsZoneEnsureCall
  | YandexDnsZoneDeleteCall
  | YandexDnsZoneGetCall
  | YandexIamAccessKeyEnsureCall
  | YandexIamAccessKeyDeleteCall
  | YandexIamAuthorizedKeyEnsureCall
  | YandexIamAuthorizedKeyDeleteCall
  | YandexIamGrantEnsureCall
  | YandexIamGrantDeleteCall
  | YandexIamServiceAccountEnsureCall
  | YandexIamServiceAccountDeleteCall
  | YandexIamServiceAccountGetCall
  | YandexKmsKeyEnsureCall
  | YandexKmsKeyDeleteCall
  | YandexKmsKeyGetCall
  | YandexKubernetesClusterEnsureCall
  | YandexKubernetesClusterDeleteCall
  | YandexKubernetesClusterGetCall
  | YandexKubernetesNodeGroupEnsureCall
  | YandexKubernetesNodeGroupDeleteCall
  | YandexKubernetesNodeGroupGetCall
  | YandexLoadbalancerNetworkBalancerEnsureCall
  | YandexLoadbalancerNetworkBalancerDeleteCall
  | YandexLoadbalancerNetworkBalancerGetCall
  | YandexLoadbalancerTargetGroupEnsureCall
  | YandexLoadbalancerTargetGroupDeleteCall
  | YandexLoadbalancerTargetGroupGetCall
  | YandexLockboxSecretEnsureCall
  | YandexLockboxSecretDeleteCall
  | YandexLockboxSecretGetCall
  | YandexLockboxVersionEnsureCall
  | YandexLockboxVersionDeleteCall
  | YandexLoggingGroupEnsureCall
  | YandexLoggingGroupDeleteCall
  | YandexLoggingGroupGetCall
  | YandexPostgresqlClusterEnsureCall
  | YandexPostgresqlClusterDeleteCall
  | YandexPostgresqlClusterGetCall
  | YandexPostgresqlDatabaseEnsureCall
  | YandexPostgresqlDatabaseDeleteCall
  | YandexPostgresqlUserEnsureCall
  | YandexPostgresqlUserDeleteCall
  | YandexResourcemanagerFolderEnsureCall
  | YandexResourcemanagerFolderDeleteCall
  | YandexResourcemanagerFolderGetCall
  | YandexServerlessApiGatewayEnsureCall
  | YandexServerlessApiGatewayDeleteCall
  | YandexServerlessApiGatewayGetCall
  | YandexServerlessContainerEnsureCall
  | YandexServerlessContainerDeleteCall
  | YandexServerlessContainerGetCall
  | YandexServerlessFunctionEnsureCall
  | YandexServerlessFunctionDeleteCall
  | YandexServerlessFunctionGetCall
  | YandexServerlessTriggerEnsureCall
  | YandexServerlessTriggerDeleteCall
  | YandexServerlessTriggerGetCall
  | YandexStorageBucketEnsureCall
  | YandexStorageBucketDeleteCall
  | YandexStorageBucketGetCall
  | YandexVpcGatewayEnsureCall
  | YandexVpcGatewayDeleteCall
  | YandexVpcGatewayGetCall
  | YandexVpcRouteTableEnsureCall
  | YandexVpcRouteTableDeleteCall
  | YandexVpcRouteTableGetCall
  | YandexInventoryDiscoverCall
  | GenericCall<'accesscontextmanager', WithVerb<'accessPolicies.authorizedOrgsDescs' | 'gcpUserAccessBindings' | 'services'>>
  | GenericCall<'aiplatform', WithVerb<'batchPredictionJobs' | 'datasets' | 'datasets.datasetVersions' | 'cacheConfig' | 'agentAnomalyDetectionScopes' | 'agents' | 'cachedContents' | 'customJobs' | 'dataLabelingJobs' | 'datasets.annotationSpecs' | 'deploymentResourcePools' | 'endpoints' | 'endpoints.responses' | 'evaluationItems' | 'evaluationMetrics' | 'evaluationRuns' | 'evaluationSets' | 'featureGroups' | 'featureGroups.features' | 'featureOnlineStores' | 'featureOnlineStores.featureViews' | 'featureOnlineStores.featureViews.featureViewSyncs' | 'featurestores' | 'featurestores.entityTypes' | 'featurestores.entityTypes.features' | 'hyperparameterTuningJobs' | 'indexEndpoints' | 'interactionsHttp' | 'memoryBanks.memories' | 'memoryBanks.memories.revisions' | 'metadataStores' | 'metadataStores.artifacts' | 'metadataStores.contexts' | 'metadataStores.executions' | 'metadataStores.metadataSchemas' | 'modelDeploymentMonitoringJobs' | 'models' | 'models.evaluations' | 'models.evaluations.slices' | 'monitoredAgents' | 'monitoredAgents.analyzedSessions' | 'monitoredAgents.analyzedSessions.analyzedInvocations' | 'nasJobs' | 'nasJobs.nasTrialDetails' | 'notebookExecutionJobs' | 'notebookRuntimeTemplates' | 'notebookRuntimes' | 'onlineEvaluators' | 'persistentResources' | 'pipelineJobs' | 'publishers.files' | 'publishers.v1.responses' | 'ragCorpora' | 'ragCorpora.ragFiles' | 'ragEngineConfig' | 'reasoningEngines' | 'reasoningEngines.memories' | 'reasoningEngines.memories.revisions' | 'reasoningEngines.sandboxEnvironmentSnapshots' | 'reasoningEngines.sandboxEnvironmentTemplates' | 'reasoningEngines.sandboxEnvironments' | 'reasoningEngines.sessions' | 'schedules' | 'semanticGovernancePolicies' | 'semanticGovernancePolicyEngine' | 'servingProfiles' | 'specialistPools' | 'studies' | 'studies.trials' | 'tensorboards' | 'tensorboards.experiments' | 'tensorboards.experiments.runs' | 'tensorboards.experiments.runs.timeSeries' | 'trainingPipelines' | 'tuningJobs' | 'publishers.models' | 'agents.tasks' | 'collaborativeProjects' | 'collaborativeProjects.memories' | 'detectors' | 'evaluationExperiments' | 'evaluationItems.revisions' | 'evaluationSets.revisions' | 'exampleStores' | 'extensions' | 'featureGroups.featureMonitors' | 'featureGroups.featureMonitors.featureMonitorJobs' | 'memoryBanks' | 'modelMonitors' | 'modelMonitors.modelMonitoringJobs' | 'ragCorpora.ragDataSchemas' | 'ragCorpora.ragFiles.ragMetadata' | 'reasoningEngines.a2a.tasks' | 'reasoningEngines.a2a.tasks.pushNotificationConfigs' | 'reasoningEngines.a2a.v1.tasks' | 'reasoningEngines.a2a.v1.tasks.pushNotificationConfigs' | 'reasoningEngines.a2aTasks' | 'reasoningEngines.feedbackEntries' | 'reasoningEngines.feedbackEntries.feedbackContext' | 'reasoningEngines.runtimeRevisions' | 'reasoningEngines.runtimeRevisions.a2a.tasks' | 'reasoningEngines.runtimeRevisions.a2a.tasks.pushNotificationConfigs' | 'reasoningEngines.runtimeRevisions.a2a.v1.tasks' | 'reasoningEngines.runtimeRevisions.a2a.v1.tasks.pushNotificationConfigs' | 'skills' | 'skills.revisions' | 'taskStores.a2aTaskRecords' | 'tasks'>>
  | GenericCall<'alloydb', WithVerb<'backups' | 'clusters.users' | 'endpoints'>>
  | GenericCall<'artifactregistry', WithVerb<'projectConfig' | 'repositories.attachments' | 'repositories.dockerImages' | 'repositories.files' | 'repositories.mavenArtifacts' | 'repositories.npmPackages' | 'repositories.packages' | 'repositories.packages.tags' | 'repositories.packages.versions' | 'repositories.pythonPackages' | 'repositories.rules' | 'vpcscConfig' | 'projectSettings'>>
  | GenericCall<'bigquery', WithVerb<'datasets.models' | 'datasets.routines' | 'datasets.tables.rowAccessPolicies' | 'jobs' | 'queries'>>
  | GenericCall<'bigquerydatatransfer', WithVerb<'dataSources' | 'transferConfigs.runs' | 'transferConfigs.transferResources'>>
  | GenericCall<'bigqueryreservation', WithVerb<'biReservation' | 'reservationGroups' | 'reservations' | 'reservations.assignments'>>
  | GenericCall<'bigtableadmin', WithVerb<'instances' | 'instances.appProfiles' | 'instances.clusters' | 'instances.clusters.backups' | 'instances.clusters.memoryLayer' | 'instances.logicalViews' | 'instances.materializedViews' | 'instances.tables.authorizedViews' | 'instances.tables.schemaBundles'>>
  | GenericCall<'binaryauthorization', WithVerb<'platforms.policies' | 'policy'>>
  | GenericCall<'cloudbilling', WithVerb<'billingAccounts' | 'billingInfo' | 'services' | 'skuGroups' | 'skuGroups.skus' | 'skus'>>
  | GenericCall<'cloudbuild', WithVerb<'connections' | 'connections.repositories' | 'builds' | 'githubEnterpriseConfigs' | 'bitbucketServerConfigs' | 'workerPools'>>
  | GenericCall<'cloudidentity', WithVerb<'allowlistedDomains' | 'customers.userinvitations' | 'devices' | 'devices.deviceUsers' | 'devices.deviceUsers.clientStates' | 'groups.securitySettings' | 'inboundOidcSsoProfiles' | 'inboundSamlSsoProfiles' | 'inboundSamlSsoProfiles.idpCredentials' | 'inboundSsoAssignments' | 'policies'>>
  | GenericCall<'cloudkms', WithVerb<'autokeyConfig' | 'kajPolicyConfig' | 'ekmConfig' | 'ekmConnections' | 'keyHandles' | 'keyRings.importJobs' | 'retiredResources' | 'singleTenantHsmInstances' | 'singleTenantHsmInstances.proposals'>>
  | GenericCall<'cloudquotas', WithVerb<'quotaAdjusterSettings' | 'services.quotaInfos'>>
  | GenericCall<'cloudresourcemanager', WithVerb<'boundaries' | 'boundaryConfig' | 'capabilities' | 'capabilityConfigs' | 'effectiveTagBindingCollections' | 'tagBindingCollections' | 'organizations' | 'tagValues.tagHolds' | 'v2.folders' | 'v2'> | 'folders.describe' | 'projects.list'>
  | GenericCall<'cloudscheduler', WithVerb<'cmekConfig'>>
  | GenericCall<'cloudtasks', WithVerb<'cmekConfig' | 'queues.tasks'>>
  | GenericCall<'composer', WithVerb<'environments.userWorkloadsConfigMaps' | 'environments.userWorkloadsSecrets'>>
  | GenericCall<'compute', WithVerb<'projects' | 'crossSiteNetworks' | 'crossSiteNetworks.wireGroups' | 'externalVpnGateways' | 'globalFrontendSettings' | 'httpHealthChecks' | 'httpsHealthChecks' | 'images.family' | 'interconnectAttachmentGroups' | 'interconnectGroups' | 'interconnectLocations' | 'interconnectRemoteLocations' | 'licenseCodes' | 'licenses' | 'machineImages' | 'managedRulesets' | 'networkProfiles' | 'previewFeatures' | 'publicAdvertisedPrefixes' | 'publicDelegatedPrefixes' | 'reliabilityRisks' | 'rolloutPlans' | 'rollouts' | 'snapshotSettings' | 'snapshots' | 'sslPolicies' | 'targetGrpcProxies' | 'vmExtensionPolicies' | 'regions' | 'commitments' | 'compositeHealthChecks' | 'diskTypes' | 'healthAggregationPolicies' | 'healthCheckServices' | 'healthSources' | 'imageViews' | 'instanceGroupManagers.resizeRequests' | 'instantSnapshotGroups' | 'instantSnapshots' | 'interconnectAttachments' | 'networkAttachments' | 'networkEdgeSecurityServices' | 'nodeTemplates' | 'notificationEndpoints' | 'packetMirrorings' | 'resourcePolicies' | 'targetVpnGateways' | 'vpnGateways' | 'zones' | 'hosts' | 'acceleratorTypes' | 'imageFamilyViews' | 'instanceSettings' | 'machineTypes' | 'nodeGroups' | 'nodeTypes' | 'reservations.reservationBlocks' | 'reservations.reservationBlocks.reservationSubBlocks' | 'reservations.reservationBlocks.reservationSubBlocks.reservationSlots' | 'storagePoolTypes' | 'storagePools' | 'targetInstances' | 'snapshotRecycleBinPolicy' | 'recoverableSnapshots' | 'snapshotGroups' | 'dhcpOptionsConfigs' | 'diskSettings' | 'multiMigs' | 'multiMigs.multiMigMembers' | 'networkPolicies' | 'instances.vmExtensionStates'>>
  | GenericCall<'containeranalysis', WithVerb<'notes'>>
  | GenericCall<'dataproc', WithVerb<'autoscalingPolicies' | 'batches' | 'sessionTemplates' | 'sessions' | 'workflowTemplates' | 'clusters.nodeGroups' | 'jobs'>>
  | GenericCall<'datastream', WithVerb<'connectionProfiles' | 'privateConnections' | 'privateConnections.routes' | 'streams.objects'>>
  | GenericCall<'dns', WithVerb<'managedZones.dnsKeys' | 'policies' | 'responsePolicies' | 'projects' | 'outboundEndpoints'>>
  | GenericCall<'eventarc', WithVerb<'channelConnections' | 'channels' | 'enrollments' | 'googleApiSources' | 'googleChannelConfig' | 'messageBuses' | 'pipelines' | 'providers'>>
  | GenericCall<'file', WithVerb<'backups' | 'instances.snapshots' | 'volumePools' | 'volumePools.volumes' | 'instances.shares'>>
  | GenericCall<'firestore', WithVerb<'databases.backupSchedules' | 'databases.changeStreams' | 'databases.documents' | 'databases.userCreds' | 'backups' | 'databases.indexes'>>
  | GenericCall<'iam', WithVerb<'accessPolicies' | 'policyBindings' | 'policies.denypolicies' | 'workforcePools' | 'workforcePools.providers' | 'workforcePools.providers.keys' | 'workforcePools.providers.scimTenants' | 'workforcePools.providers.scimTenants.tokens' | 'oauthClients' | 'oauthClients.credentials' | 'workloadIdentityPools.namespaces' | 'workloadIdentityPools.namespaces.managedIdentities' | 'workloadIdentityPools.providers.keys'>>
  | GenericCall<'iap', WithVerb<'brands' | 'brands.identityAwareProxyClients' | 'iap_tunnel.destGroups'> | 'iapSettings.list' | 'iap_web.iapSettings.list' | 'iap_web.services.iapSettings.list' | 'iap_web.services.versions.iapSettings.list'>
  | GenericCall<'logging', WithVerb<'cmekSettings' | 'exclusions' | 'buckets.links' | 'buckets.views' | 'settings' | 'savedQueries' | 'logScopes'>>
  | GenericCall<'memorystore', WithVerb<'backupCollections' | 'backupCollections.backups' | 'instances.tokenAuthUsers' | 'instances.tokenAuthUsers.authTokens'>>
  | GenericCall<'monitoring', WithVerb<'services' | 'services.serviceLevelObjectives' | 'alerts' | 'groups' | 'monitoredResourceDescriptors' | 'notificationChannelDescriptors' | 'snoozes' | 'metricsScopes'>>
  | GenericCall<'networkconnectivity', WithVerb<'automatedDnsRecords' | 'internalRanges' | 'multicloudDataTransferConfigs' | 'multicloudDataTransferConfigs.destinations' | 'multicloudDataTransferSupportedServices' | 'pscAuthorizationPolicies' | 'regionalEndpoints' | 'remoteTransportProfiles' | 'serviceClasses' | 'serviceConnectionMaps' | 'serviceConnectionTokens' | 'spokes' | 'spokes.gatewayAdvertisedRoutes' | 'transports' | 'hubs' | 'hubs.groups' | 'hubs.routeTables' | 'hubs.routeTables.routes' | 'policyBasedRoutes'>>
  | GenericCall<'networkservices', WithVerb<'agentConnectivityTemplates' | 'agentGateways' | 'authzExtensions' | 'cdnEdgeExtensions' | 'endpointPolicies' | 'extensionBindings' | 'gateways.routeViews' | 'grpcRoutes' | 'httpRoutes' | 'lbEdgeExtensions' | 'lbRouteExtensions' | 'lbTrafficExtensions' | 'meshes' | 'meshes.routeViews' | 'multicastConsumerAssociations' | 'multicastGroupConsumerActivations' | 'producerExtensions' | 'serviceBindings' | 'serviceLbPolicies' | 'tcpRoutes' | 'tlsRoutes' | 'wasmPlugins' | 'wasmPlugins.versions' | 'expressLinks' | 'lbTcpExtensions' | 'telemetryPolicies'>>
  | GenericCall<'notebooks', WithVerb<'environments' | 'executions' | 'schedules'>>
  | GenericCall<'privateca', WithVerb<'caPools' | 'caPools.certificateAuthorities.certificateRevocationLists' | 'caPools.certificates' | 'certificateTemplates'>>
  | GenericCall<'privilegedaccessmanager', WithVerb<'entitlements.grants'>>
  | GenericCall<'pubsub', WithVerb<'snapshots'>>
  | GenericCall<'redis', WithVerb<'aclPolicies' | 'aclPolicies.revisions' | 'backupCollections' | 'backupCollections.backups' | 'clusters' | 'clusters.tokenAuthUsers' | 'clusters.tokenAuthUsers.authTokens'>>
  | GenericCall<'run', WithVerb<'instances' | 'jobs.executions' | 'jobs.executions.tasks' | 'services.revisions' | 'workerPools.revisions' | 'configurations' | 'revisions' | 'routes' | 'customresourcedefinitions'>>
  | GenericCall<'secretmanager', 'secrets.versions.describe' | 'secrets.versions.list'>
  | GenericCall<'servicenetworking', WithVerb<'services.networks' | 'services.networks.dnsZones' | 'services.networks.peeredDnsDomains'>>
  | GenericCall<'serviceusage', WithVerb<'services' | 'services.consumerQuotaMetrics' | 'services.consumerQuotaMetrics.limits' | 'services.consumerQuotaMetrics.limits.adminOverrides' | 'services.consumerQuotaMetrics.limits.consumerOverrides'>>
  | GenericCall<'spanner', WithVerb<'instanceConfigs' | 'instances.backups' | 'instances.databases.backupSchedules' | 'instances.databases.sessions' | 'instances.instancePartitions'>>
  | GenericCall<'sqladmin', WithVerb<'backups' | 'instances.backupRuns' | 'blueGreenDeployments'>>
  | GenericCall<'storage', WithVerb<'buckets.acl' | 'buckets.anywhereCaches' | 'buckets.defaultObjectAcl' | 'buckets.folders' | 'buckets.managedFolders' | 'buckets.objects.acl' | 'buckets.rapidCaches'>>
  | GenericCall<'tpu', WithVerb<'acceleratorTypes' | 'queuedResources' | 'runtimeVersions' | 'tensorflowVersions'>>
  | OtherServiceCall
  | ShortOtherServiceCall
  | _UnknownCall;

type ModuleCall =
  | InfraGkeClusterCall
  | InfraHttpsLoadBalancerCall
  | InfraNetworkCall
  | InfraPostgresCall
  | InfraProjectCall
  | InfraRunServiceCall
  | InfraYandexContainerCall
  | InfraYandexMachineCall
  | InfraYandexPostgresCall
  | OwnModuleCall;

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersResourcesEnsureCall {
  action: 'google.accesscontextmanager.accessPolicies.servicePerimeters.resources.ensure' | 'google.accesscontextmanager.accessPolicies.servicePerimeters.resources.delete' | 'accessPolicies.servicePerimeters.resources.ensure' | 'accessPolicies.servicePerimeters.resources.delete';
  input?: GoogleAccesscontextmanagerAccessPoliciesServicePerimetersResourcesEnsureInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesEnsureCall {
  action: 'google.accesscontextmanager.accessPolicies.servicePerimeters.ingressPolicies.ensure' | 'accessPolicies.servicePerimeters.ingressPolicies.ensure';
  input?: GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesEnsureInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesDeleteCall {
  action: 'google.accesscontextmanager.accessPolicies.servicePerimeters.ingressPolicies.delete' | 'accessPolicies.servicePerimeters.ingressPolicies.delete';
  input?: GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesDeleteInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesEnsureCall {
  action: 'google.accesscontextmanager.accessPolicies.servicePerimeters.egressPolicies.ensure' | 'accessPolicies.servicePerimeters.egressPolicies.ensure';
  input?: GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesEnsureInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesDeleteCall {
  action: 'google.accesscontextmanager.accessPolicies.servicePerimeters.egressPolicies.delete' | 'accessPolicies.servicePerimeters.egressPolicies.delete';
  input?: GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesDeleteInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleBigqueryDatasetsAuthorizationsEnsureCall {
  action: 'google.bigquery.datasets.authorizations.ensure' | 'google.bigquery.datasets.authorizations.delete' | 'datasets.authorizations.ensure' | 'datasets.authorizations.delete';
  input?: GoogleBigqueryDatasetsAuthorizationsEnsureInput | Open;
  service?: Service<'bigquery'>;
}

interface GoogleCloudbillingProjectsLinkCall {
  action: 'google.cloudbilling.projects.link' | 'projects.link';
  input?: GoogleCloudbillingProjectsLinkInput | Open;
  service?: Service<'cloudbilling'>;
}

interface GoogleCloudbillingProjectsUnlinkCall {
  action: 'google.cloudbilling.projects.unlink' | 'projects.unlink';
  input?: GoogleCloudbillingProjectsUnlinkInput | Open;
  service?: Service<'cloudbilling'>;
}

interface GoogleIamAuditConfigsEnsureCall {
  action: 'google.iam.auditConfigs.ensure' | 'auditConfigs.ensure';
  input?: GoogleIamAuditConfigsEnsureInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIamAuditConfigsDeleteCall {
  action: 'google.iam.auditConfigs.delete' | 'auditConfigs.delete';
  input?: GoogleIamAuditConfigsDeleteInput | Open;
  service?: Service<'iam'>;
}

interface GoogleCloudresourcemanagerOrganizationsIamEnsureBindingCall {
  action: 'google.cloudresourcemanager.organizations.iam.ensure_binding' | 'organizations.iam.ensure_binding';
  input?: GoogleCloudresourcemanagerOrganizationsIamEnsureBindingInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerOrganizationsIamRemoveBindingCall {
  action: 'google.cloudresourcemanager.organizations.iam.remove_binding' | 'organizations.iam.remove_binding';
  input?: GoogleCloudresourcemanagerOrganizationsIamRemoveBindingInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerOrganizationsIamGetPolicyCall {
  action: 'google.cloudresourcemanager.organizations.iam.get_policy' | 'organizations.iam.get_policy';
  input?: GoogleCloudresourcemanagerOrganizationsIamGetPolicyInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerFoldersIamEnsureBindingCall {
  action: 'google.cloudresourcemanager.folders.iam.ensure_binding' | 'folders.iam.ensure_binding';
  input?: GoogleCloudresourcemanagerFoldersIamEnsureBindingInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerFoldersIamRemoveBindingCall {
  action: 'google.cloudresourcemanager.folders.iam.remove_binding' | 'folders.iam.remove_binding';
  input?: GoogleCloudresourcemanagerFoldersIamRemoveBindingInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerFoldersIamGetPolicyCall {
  action: 'google.cloudresourcemanager.folders.iam.get_policy' | 'folders.iam.get_policy';
  input?: GoogleCloudresourcemanagerFoldersIamGetPolicyInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerProjectsIamEnsureBindingCall {
  action: 'google.cloudresourcemanager.projects.iam.ensure_binding' | 'projects.iam.ensure_binding';
  input?: GoogleCloudresourcemanagerProjectsIamEnsureBindingInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerProjectsIamRemoveBindingCall {
  action: 'google.cloudresourcemanager.projects.iam.remove_binding' | 'projects.iam.remove_binding';
  input?: GoogleCloudresourcemanagerProjectsIamRemoveBindingInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerProjectsIamGetPolicyCall {
  action: 'google.cloudresourcemanager.projects.iam.get_policy' | 'projects.iam.get_policy';
  input?: GoogleCloudresourcemanagerProjectsIamGetPolicyInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudbillingBillingAccountsIamEnsureBindingCall {
  action: 'google.cloudbilling.billing_accounts.iam.ensure_binding' | 'billing_accounts.iam.ensure_binding';
  input?: GoogleCloudbillingBillingAccountsIamEnsureBindingInput | Open;
  service?: Service<'cloudbilling'>;
}

interface GoogleCloudbillingBillingAccountsIamRemoveBindingCall {
  action: 'google.cloudbilling.billing_accounts.iam.remove_binding' | 'billing_accounts.iam.remove_binding';
  input?: GoogleCloudbillingBillingAccountsIamRemoveBindingInput | Open;
  service?: Service<'cloudbilling'>;
}

interface GoogleCloudbillingBillingAccountsIamGetPolicyCall {
  action: 'google.cloudbilling.billing_accounts.iam.get_policy' | 'billing_accounts.iam.get_policy';
  input?: GoogleCloudbillingBillingAccountsIamGetPolicyInput | Open;
  service?: Service<'cloudbilling'>;
}

interface GoogleCloudresourcemanagerFoldersEnsureCall {
  action: 'google.cloudresourcemanager.folders.ensure' | 'folders.ensure';
  input?: GoogleCloudresourcemanagerFoldersEnsureInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerFoldersDeleteCall {
  action: 'google.cloudresourcemanager.folders.delete' | 'folders.delete';
  input?: GoogleCloudresourcemanagerFoldersDeleteInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerFoldersListCall {
  action: 'google.cloudresourcemanager.folders.list' | 'folders.list';
  input?: GoogleCloudresourcemanagerFoldersListInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerOrganizationsGetCall {
  action: 'google.cloudresourcemanager.organizations.get' | 'organizations.get';
  input?: GoogleCloudresourcemanagerOrganizationsGetInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerProjectsEnsureCall {
  action: 'google.cloudresourcemanager.projects.ensure' | 'projects.ensure';
  input?: GoogleCloudresourcemanagerProjectsEnsureInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerProjectsDeleteCall {
  action: 'google.cloudresourcemanager.projects.delete' | 'projects.delete';
  input?: GoogleCloudresourcemanagerProjectsDeleteInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerProjectsDescribeCall {
  action: 'google.cloudresourcemanager.projects.describe' | 'projects.describe';
  input?: GoogleCloudresourcemanagerProjectsDescribeInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleComputeProjectsMetadataEnsureCall {
  action: 'google.compute.projects.metadata.ensure' | 'projects.metadata.ensure';
  input?: GoogleComputeProjectsMetadataEnsureInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeProjectsMetadataDeleteCall {
  action: 'google.compute.projects.metadata.delete' | 'projects.metadata.delete';
  input?: GoogleComputeProjectsMetadataDeleteInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSharedVpcHostsEnsureCall {
  action: 'google.compute.sharedVpcHosts.ensure' | 'sharedVpcHosts.ensure';
  input?: GoogleComputeSharedVpcHostsEnsureInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSharedVpcHostsDeleteCall {
  action: 'google.compute.sharedVpcHosts.delete' | 'sharedVpcHosts.delete';
  input?: GoogleComputeSharedVpcHostsDeleteInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSharedVpcServiceProjectsEnsureCall {
  action: 'google.compute.sharedVpcServiceProjects.ensure' | 'sharedVpcServiceProjects.ensure';
  input?: GoogleComputeSharedVpcServiceProjectsEnsureInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSharedVpcServiceProjectsDeleteCall {
  action: 'google.compute.sharedVpcServiceProjects.delete' | 'sharedVpcServiceProjects.delete';
  input?: GoogleComputeSharedVpcServiceProjectsDeleteInput | Open;
  service?: Service<'compute'>;
}

interface GoogleIamBindingsEnsureCall {
  action: 'google.iam.bindings.ensure' | 'bindings.ensure';
  input?: GoogleIamBindingsEnsureInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIamBindingsDeleteCall {
  action: 'google.iam.bindings.delete' | 'bindings.delete';
  input?: GoogleIamBindingsDeleteInput | Open;
  service?: Service<'iam'>;
}

interface GoogleSecretmanagerSecretsVersionsEnsureCall {
  action: 'google.secretmanager.secrets.versions.ensure' | 'secrets.versions.ensure';
  input?: GoogleSecretmanagerSecretsVersionsEnsureInput | Open;
  service?: Service<'secretmanager'>;
}

interface GoogleSecretmanagerSecretsVersionsDeleteCall {
  action: 'google.secretmanager.secrets.versions.delete' | 'secrets.versions.delete';
  input?: GoogleSecretmanagerSecretsVersionsDeleteInput | Open;
  service?: Service<'secretmanager'>;
}

interface GoogleServicenetworkingServicesConnectionsEnsureCall {
  action: 'google.servicenetworking.services.connections.ensure' | 'services.connections.ensure';
  input?: GoogleServicenetworkingServicesConnectionsEnsureInput | Open;
  service?: Service<'servicenetworking'>;
}

interface GoogleServicenetworkingServicesConnectionsDeleteCall {
  action: 'google.servicenetworking.services.connections.delete' | 'services.connections.delete';
  input?: GoogleServicenetworkingServicesConnectionsDeleteInput | Open;
  service?: Service<'servicenetworking'>;
}

interface GoogleServiceusageServiceIdentitiesEnsureCall {
  action: 'google.serviceusage.serviceIdentities.ensure' | 'serviceIdentities.ensure';
  input?: GoogleServiceusageServiceIdentitiesEnsureInput | Open;
  service?: Service<'serviceusage'>;
}

interface GoogleServiceusageServiceIdentitiesDeleteCall {
  action: 'google.serviceusage.serviceIdentities.delete' | 'serviceIdentities.delete';
  input?: GoogleServiceusageServiceIdentitiesDeleteInput | Open;
  service?: Service<'serviceusage'>;
}

interface GoogleServiceusageServicesEnableCall {
  action: 'google.serviceusage.services.enable' | 'services.enable';
  input?: GoogleServiceusageServicesEnableInput | Open;
  service?: Service<'serviceusage'>;
}

interface GoogleServiceusageServicesDisableCall {
  action: 'google.serviceusage.services.disable' | 'services.disable';
  input?: GoogleServiceusageServicesDisableInput | Open;
  service?: Service<'serviceusage'>;
}

interface GoogleServiceusageServicesListEnabledCall {
  action: 'google.serviceusage.services.list_enabled' | 'services.list_enabled';
  input?: GoogleServiceusageServicesListEnabledInput | Open;
  service?: Service<'serviceusage'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesEnsureCall {
  action: 'google.accesscontextmanager.accessPolicies.ensure' | 'google.accesscontextmanager.accessPolicies.delete' | 'google.accesscontextmanager.accessPolicies.describe' | 'accessPolicies.ensure' | 'accessPolicies.delete' | 'accessPolicies.describe';
  input?: GoogleAccesscontextmanagerAccessPolicies | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesListCall {
  action: 'google.accesscontextmanager.accessPolicies.list' | 'accessPolicies.list';
  input?: GoogleAccesscontextmanagerAccessPoliciesListInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesAccessLevelsEnsureCall {
  action: 'google.accesscontextmanager.accessPolicies.accessLevels.ensure' | 'google.accesscontextmanager.accessPolicies.accessLevels.delete' | 'google.accesscontextmanager.accessPolicies.accessLevels.describe' | 'accessPolicies.accessLevels.ensure' | 'accessPolicies.accessLevels.delete' | 'accessPolicies.accessLevels.describe';
  input?: GoogleAccesscontextmanagerAccessPoliciesAccessLevels | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesAccessLevelsListCall {
  action: 'google.accesscontextmanager.accessPolicies.accessLevels.list' | 'accessPolicies.accessLevels.list';
  input?: GoogleAccesscontextmanagerAccessPoliciesAccessLevelsListInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEnsureCall {
  action: 'google.accesscontextmanager.accessPolicies.servicePerimeters.ensure' | 'google.accesscontextmanager.accessPolicies.servicePerimeters.delete' | 'google.accesscontextmanager.accessPolicies.servicePerimeters.describe' | 'accessPolicies.servicePerimeters.ensure' | 'accessPolicies.servicePerimeters.delete' | 'accessPolicies.servicePerimeters.describe';
  input?: GoogleAccesscontextmanagerAccessPoliciesServicePerimeters | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersListCall {
  action: 'google.accesscontextmanager.accessPolicies.servicePerimeters.list' | 'accessPolicies.servicePerimeters.list';
  input?: GoogleAccesscontextmanagerAccessPoliciesServicePerimetersListInput | Open;
  service?: Service<'accesscontextmanager'>;
}

interface GoogleAiplatformIndexesEnsureCall {
  action: 'google.aiplatform.indexes.ensure' | 'google.aiplatform.indexes.delete' | 'google.aiplatform.indexes.describe' | 'indexes.ensure' | 'indexes.delete' | 'indexes.describe';
  input?: GoogleAiplatformIndexes | Open;
  service?: Service<'aiplatform'>;
}

interface GoogleAiplatformIndexesListCall {
  action: 'google.aiplatform.indexes.list' | 'indexes.list';
  input?: GoogleAiplatformIndexesListInput | Open;
  service?: Service<'aiplatform'>;
}

interface GoogleAlloydbClustersEnsureCall {
  action: 'google.alloydb.clusters.ensure' | 'google.alloydb.clusters.delete' | 'google.alloydb.clusters.describe' | 'clusters.ensure' | 'clusters.delete' | 'clusters.describe';
  input?: GoogleAlloydbClusters | Open;
  service?: Service<'alloydb'>;
}

interface GoogleAlloydbClustersListCall {
  action: 'google.alloydb.clusters.list' | 'clusters.list';
  input?: GoogleAlloydbClustersListInput | Open;
  service?: Service<'alloydb'>;
}

interface GoogleAlloydbClustersInstancesEnsureCall {
  action: 'google.alloydb.clusters.instances.ensure' | 'google.alloydb.clusters.instances.delete' | 'google.alloydb.clusters.instances.describe' | 'clusters.instances.ensure' | 'clusters.instances.delete' | 'clusters.instances.describe';
  input?: GoogleAlloydbClustersInstances | Open;
  service?: Service<'alloydb'>;
}

interface GoogleAlloydbClustersInstancesListCall {
  action: 'google.alloydb.clusters.instances.list' | 'clusters.instances.list';
  input?: GoogleAlloydbClustersInstancesListInput | Open;
  service?: Service<'alloydb'>;
}

interface GoogleArtifactregistryRepositoriesEnsureCall {
  action: 'google.artifactregistry.repositories.ensure' | 'google.artifactregistry.repositories.delete' | 'google.artifactregistry.repositories.describe' | 'repositories.ensure' | 'repositories.delete' | 'repositories.describe';
  input?: GoogleArtifactregistryRepositories | Open;
  service?: Service<'artifactregistry'>;
}

interface GoogleArtifactregistryRepositoriesListCall {
  action: 'google.artifactregistry.repositories.list' | 'repositories.list';
  input?: GoogleArtifactregistryRepositoriesListInput | Open;
  service?: Service<'artifactregistry'>;
}

interface GoogleBigqueryDatasetsEnsureCall {
  action: 'google.bigquery.datasets.ensure' | 'google.bigquery.datasets.delete' | 'google.bigquery.datasets.describe' | 'datasets.ensure' | 'datasets.delete' | 'datasets.describe';
  input?: GoogleBigqueryDatasets | Open;
  service?: Service<'bigquery'>;
}

interface GoogleBigqueryDatasetsListCall {
  action: 'google.bigquery.datasets.list' | 'datasets.list';
  input?: GoogleBigqueryDatasetsListInput | Open;
  service?: Service<'bigquery'>;
}

interface GoogleBigqueryDatasetsTablesEnsureCall {
  action: 'google.bigquery.datasets.tables.ensure' | 'google.bigquery.datasets.tables.delete' | 'google.bigquery.datasets.tables.describe' | 'datasets.tables.ensure' | 'datasets.tables.delete' | 'datasets.tables.describe';
  input?: GoogleBigqueryDatasetsTables | Open;
  service?: Service<'bigquery'>;
}

interface GoogleBigqueryDatasetsTablesListCall {
  action: 'google.bigquery.datasets.tables.list' | 'datasets.tables.list';
  input?: GoogleBigqueryDatasetsTablesListInput | Open;
  service?: Service<'bigquery'>;
}

interface GoogleBigquerydatatransferTransferConfigsEnsureCall {
  action: 'google.bigquerydatatransfer.transferConfigs.ensure' | 'google.bigquerydatatransfer.transferConfigs.delete' | 'google.bigquerydatatransfer.transferConfigs.describe' | 'transferConfigs.ensure' | 'transferConfigs.delete' | 'transferConfigs.describe';
  input?: GoogleBigquerydatatransferTransferConfigs | Open;
  service?: Service<'bigquerydatatransfer'>;
}

interface GoogleBigquerydatatransferTransferConfigsListCall {
  action: 'google.bigquerydatatransfer.transferConfigs.list' | 'transferConfigs.list';
  input?: GoogleBigquerydatatransferTransferConfigsListInput | Open;
  service?: Service<'bigquerydatatransfer'>;
}

interface GoogleBigqueryreservationCapacityCommitmentsEnsureCall {
  action: 'google.bigqueryreservation.capacityCommitments.ensure' | 'google.bigqueryreservation.capacityCommitments.delete' | 'google.bigqueryreservation.capacityCommitments.describe' | 'capacityCommitments.ensure' | 'capacityCommitments.delete' | 'capacityCommitments.describe';
  input?: GoogleBigqueryreservationCapacityCommitments | Open;
  service?: Service<'bigqueryreservation'>;
}

interface GoogleBigqueryreservationCapacityCommitmentsListCall {
  action: 'google.bigqueryreservation.capacityCommitments.list' | 'capacityCommitments.list';
  input?: GoogleBigqueryreservationCapacityCommitmentsListInput | Open;
  service?: Service<'bigqueryreservation'>;
}

interface GoogleBigtableadminInstancesTablesEnsureCall {
  action: 'google.bigtableadmin.instances.tables.ensure' | 'google.bigtableadmin.instances.tables.delete' | 'google.bigtableadmin.instances.tables.describe' | 'instances.tables.ensure' | 'instances.tables.delete' | 'instances.tables.describe';
  input?: GoogleBigtableadminInstancesTables | Open;
  service?: Service<'bigtableadmin'>;
}

interface GoogleBigtableadminInstancesTablesListCall {
  action: 'google.bigtableadmin.instances.tables.list' | 'instances.tables.list';
  input?: GoogleBigtableadminInstancesTablesListInput | Open;
  service?: Service<'bigtableadmin'>;
}

interface GoogleBillingbudgetsBudgetsEnsureCall {
  action: 'google.billingbudgets.budgets.ensure' | 'google.billingbudgets.budgets.delete' | 'google.billingbudgets.budgets.describe' | 'budgets.ensure' | 'budgets.delete' | 'budgets.describe';
  input?: GoogleBillingbudgetsBudgets | Open;
  service?: Service<'billingbudgets'>;
}

interface GoogleBillingbudgetsBudgetsListCall {
  action: 'google.billingbudgets.budgets.list' | 'budgets.list';
  input?: GoogleBillingbudgetsBudgetsListInput | Open;
  service?: Service<'billingbudgets'>;
}

interface GoogleBinaryauthorizationAttestorsEnsureCall {
  action: 'google.binaryauthorization.attestors.ensure' | 'google.binaryauthorization.attestors.delete' | 'google.binaryauthorization.attestors.describe' | 'attestors.ensure' | 'attestors.delete' | 'attestors.describe';
  input?: GoogleBinaryauthorizationAttestors | Open;
  service?: Service<'binaryauthorization'>;
}

interface GoogleBinaryauthorizationAttestorsListCall {
  action: 'google.binaryauthorization.attestors.list' | 'attestors.list';
  input?: GoogleBinaryauthorizationAttestorsListInput | Open;
  service?: Service<'binaryauthorization'>;
}

interface GoogleCloudbuildTriggersEnsureCall {
  action: 'google.cloudbuild.triggers.ensure' | 'google.cloudbuild.triggers.delete' | 'google.cloudbuild.triggers.describe' | 'triggers.ensure' | 'triggers.delete' | 'triggers.describe';
  input?: GoogleCloudbuildTriggers | Open;
  service?: Service<'cloudbuild'>;
}

interface GoogleCloudbuildTriggersListCall {
  action: 'google.cloudbuild.triggers.list' | 'triggers.list';
  input?: GoogleCloudbuildTriggersListInput | Open;
  service?: Service<'cloudbuild'>;
}

interface GoogleCloudfunctionsFunctionsEnsureCall {
  action: 'google.cloudfunctions.functions.ensure' | 'google.cloudfunctions.functions.delete' | 'google.cloudfunctions.functions.describe' | 'functions.ensure' | 'functions.delete' | 'functions.describe';
  input?: GoogleCloudfunctionsFunctions | Open;
  service?: Service<'cloudfunctions'>;
}

interface GoogleCloudfunctionsFunctionsListCall {
  action: 'google.cloudfunctions.functions.list' | 'functions.list';
  input?: GoogleCloudfunctionsFunctionsListInput | Open;
  service?: Service<'cloudfunctions'>;
}

interface GoogleCloudidentityGroupsEnsureCall {
  action: 'google.cloudidentity.groups.ensure' | 'google.cloudidentity.groups.delete' | 'google.cloudidentity.groups.describe' | 'groups.ensure' | 'groups.delete' | 'groups.describe';
  input?: GoogleCloudidentityGroups | Open;
  service?: Service<'cloudidentity'>;
}

interface GoogleCloudidentityGroupsListCall {
  action: 'google.cloudidentity.groups.list' | 'groups.list';
  input?: GoogleCloudidentityGroupsListInput | Open;
  service?: Service<'cloudidentity'>;
}

interface GoogleCloudidentityGroupsMembershipsEnsureCall {
  action: 'google.cloudidentity.groups.memberships.ensure' | 'google.cloudidentity.groups.memberships.delete' | 'google.cloudidentity.groups.memberships.describe' | 'groups.memberships.ensure' | 'groups.memberships.delete' | 'groups.memberships.describe';
  input?: GoogleCloudidentityGroupsMemberships | Open;
  service?: Service<'cloudidentity'>;
}

interface GoogleCloudidentityGroupsMembershipsListCall {
  action: 'google.cloudidentity.groups.memberships.list' | 'groups.memberships.list';
  input?: GoogleCloudidentityGroupsMembershipsListInput | Open;
  service?: Service<'cloudidentity'>;
}

interface GoogleCloudkmsKeyRingsEnsureCall {
  action: 'google.cloudkms.keyRings.ensure' | 'google.cloudkms.keyRings.delete' | 'google.cloudkms.keyRings.describe' | 'keyRings.ensure' | 'keyRings.delete' | 'keyRings.describe';
  input?: GoogleCloudkmsKeyRings | Open;
  service?: Service<'cloudkms'>;
}

interface GoogleCloudkmsKeyRingsListCall {
  action: 'google.cloudkms.keyRings.list' | 'keyRings.list';
  input?: GoogleCloudkmsKeyRingsListInput | Open;
  service?: Service<'cloudkms'>;
}

interface GoogleCloudkmsKeyRingsCryptoKeysEnsureCall {
  action: 'google.cloudkms.keyRings.cryptoKeys.ensure' | 'google.cloudkms.keyRings.cryptoKeys.delete' | 'google.cloudkms.keyRings.cryptoKeys.describe' | 'keyRings.cryptoKeys.ensure' | 'keyRings.cryptoKeys.delete' | 'keyRings.cryptoKeys.describe';
  input?: GoogleCloudkmsKeyRingsCryptoKeys | Open;
  service?: Service<'cloudkms'>;
}

interface GoogleCloudkmsKeyRingsCryptoKeysListCall {
  action: 'google.cloudkms.keyRings.cryptoKeys.list' | 'keyRings.cryptoKeys.list';
  input?: GoogleCloudkmsKeyRingsCryptoKeysListInput | Open;
  service?: Service<'cloudkms'>;
}

interface GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersionsEnsureCall {
  action: 'google.cloudkms.keyRings.cryptoKeys.cryptoKeyVersions.ensure' | 'google.cloudkms.keyRings.cryptoKeys.cryptoKeyVersions.delete' | 'google.cloudkms.keyRings.cryptoKeys.cryptoKeyVersions.describe' | 'keyRings.cryptoKeys.cryptoKeyVersions.ensure' | 'keyRings.cryptoKeys.cryptoKeyVersions.delete' | 'keyRings.cryptoKeys.cryptoKeyVersions.describe';
  input?: GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersions | Open;
  service?: Service<'cloudkms'>;
}

interface GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersionsListCall {
  action: 'google.cloudkms.keyRings.cryptoKeys.cryptoKeyVersions.list' | 'keyRings.cryptoKeys.cryptoKeyVersions.list';
  input?: GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersionsListInput | Open;
  service?: Service<'cloudkms'>;
}

interface GoogleCloudquotasQuotaPreferencesEnsureCall {
  action: 'google.cloudquotas.quotaPreferences.ensure' | 'google.cloudquotas.quotaPreferences.delete' | 'google.cloudquotas.quotaPreferences.describe' | 'quotaPreferences.ensure' | 'quotaPreferences.delete' | 'quotaPreferences.describe';
  input?: GoogleCloudquotasQuotaPreferences | Open;
  service?: Service<'cloudquotas'>;
}

interface GoogleCloudquotasQuotaPreferencesListCall {
  action: 'google.cloudquotas.quotaPreferences.list' | 'quotaPreferences.list';
  input?: GoogleCloudquotasQuotaPreferencesListInput | Open;
  service?: Service<'cloudquotas'>;
}

interface GoogleCloudresourcemanagerLiensEnsureCall {
  action: 'google.cloudresourcemanager.liens.ensure' | 'google.cloudresourcemanager.liens.delete' | 'google.cloudresourcemanager.liens.describe' | 'liens.ensure' | 'liens.delete' | 'liens.describe';
  input?: GoogleCloudresourcemanagerLiens | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerLiensListCall {
  action: 'google.cloudresourcemanager.liens.list' | 'liens.list';
  input?: GoogleCloudresourcemanagerLiensListInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerTagBindingsEnsureCall {
  action: 'google.cloudresourcemanager.tagBindings.ensure' | 'google.cloudresourcemanager.tagBindings.delete' | 'google.cloudresourcemanager.tagBindings.describe' | 'tagBindings.ensure' | 'tagBindings.delete' | 'tagBindings.describe';
  input?: GoogleCloudresourcemanagerTagBindings | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerTagBindingsListCall {
  action: 'google.cloudresourcemanager.tagBindings.list' | 'tagBindings.list';
  input?: GoogleCloudresourcemanagerTagBindingsListInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerTagKeysEnsureCall {
  action: 'google.cloudresourcemanager.tagKeys.ensure' | 'google.cloudresourcemanager.tagKeys.delete' | 'google.cloudresourcemanager.tagKeys.describe' | 'tagKeys.ensure' | 'tagKeys.delete' | 'tagKeys.describe';
  input?: GoogleCloudresourcemanagerTagKeys | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerTagKeysListCall {
  action: 'google.cloudresourcemanager.tagKeys.list' | 'tagKeys.list';
  input?: GoogleCloudresourcemanagerTagKeysListInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerTagValuesEnsureCall {
  action: 'google.cloudresourcemanager.tagValues.ensure' | 'google.cloudresourcemanager.tagValues.delete' | 'google.cloudresourcemanager.tagValues.describe' | 'tagValues.ensure' | 'tagValues.delete' | 'tagValues.describe';
  input?: GoogleCloudresourcemanagerTagValues | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudresourcemanagerTagValuesListCall {
  action: 'google.cloudresourcemanager.tagValues.list' | 'tagValues.list';
  input?: GoogleCloudresourcemanagerTagValuesListInput | Open;
  service?: Service<'cloudresourcemanager'>;
}

interface GoogleCloudschedulerJobsEnsureCall {
  action: 'google.cloudscheduler.jobs.ensure' | 'google.cloudscheduler.jobs.delete' | 'google.cloudscheduler.jobs.describe' | 'jobs.ensure' | 'jobs.delete' | 'jobs.describe';
  input?: GoogleCloudschedulerJobs | Open;
  service?: Service<'cloudscheduler'>;
}

interface GoogleCloudschedulerJobsListCall {
  action: 'google.cloudscheduler.jobs.list' | 'jobs.list';
  input?: GoogleCloudschedulerJobsListInput | Open;
  service?: Service<'cloudscheduler'>;
}

interface GoogleCloudtasksQueuesEnsureCall {
  action: 'google.cloudtasks.queues.ensure' | 'google.cloudtasks.queues.delete' | 'google.cloudtasks.queues.describe' | 'queues.ensure' | 'queues.delete' | 'queues.describe';
  input?: GoogleCloudtasksQueues | Open;
  service?: Service<'cloudtasks'>;
}

interface GoogleCloudtasksQueuesListCall {
  action: 'google.cloudtasks.queues.list' | 'queues.list';
  input?: GoogleCloudtasksQueuesListInput | Open;
  service?: Service<'cloudtasks'>;
}

interface GoogleComposerEnvironmentsEnsureCall {
  action: 'google.composer.environments.ensure' | 'google.composer.environments.delete' | 'google.composer.environments.describe' | 'environments.ensure' | 'environments.delete' | 'environments.describe';
  input?: GoogleComposerEnvironments | Open;
  service?: Service<'composer'>;
}

interface GoogleComposerEnvironmentsListCall {
  action: 'google.composer.environments.list' | 'environments.list';
  input?: GoogleComposerEnvironmentsListInput | Open;
  service?: Service<'composer'>;
}

interface GoogleComputeAddressesEnsureCall {
  action: 'google.compute.addresses.ensure' | 'google.compute.addresses.delete' | 'google.compute.addresses.describe' | 'addresses.ensure' | 'addresses.delete' | 'addresses.describe';
  input?: GoogleComputeAddresses | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeAddressesListCall {
  action: 'google.compute.addresses.list' | 'addresses.list';
  input?: GoogleComputeAddressesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeAutoscalersEnsureCall {
  action: 'google.compute.autoscalers.ensure' | 'google.compute.autoscalers.delete' | 'google.compute.autoscalers.describe' | 'autoscalers.ensure' | 'autoscalers.delete' | 'autoscalers.describe';
  input?: GoogleComputeAutoscalers | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeAutoscalersListCall {
  action: 'google.compute.autoscalers.list' | 'autoscalers.list';
  input?: GoogleComputeAutoscalersListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeBackendBucketsEnsureCall {
  action: 'google.compute.backendBuckets.ensure' | 'google.compute.backendBuckets.delete' | 'google.compute.backendBuckets.describe' | 'backendBuckets.ensure' | 'backendBuckets.delete' | 'backendBuckets.describe';
  input?: GoogleComputeBackendBuckets | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeBackendBucketsListCall {
  action: 'google.compute.backendBuckets.list' | 'backendBuckets.list';
  input?: GoogleComputeBackendBucketsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeBackendServicesEnsureCall {
  action: 'google.compute.backendServices.ensure' | 'google.compute.backendServices.delete' | 'google.compute.backendServices.describe' | 'backendServices.ensure' | 'backendServices.delete' | 'backendServices.describe';
  input?: GoogleComputeBackendServices | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeBackendServicesListCall {
  action: 'google.compute.backendServices.list' | 'backendServices.list';
  input?: GoogleComputeBackendServicesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeDisksEnsureCall {
  action: 'google.compute.disks.ensure' | 'google.compute.disks.delete' | 'google.compute.disks.describe' | 'disks.ensure' | 'disks.delete' | 'disks.describe';
  input?: GoogleComputeDisks | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeDisksListCall {
  action: 'google.compute.disks.list' | 'disks.list';
  input?: GoogleComputeDisksListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallPoliciesEnsureCall {
  action: 'google.compute.firewallPolicies.ensure' | 'google.compute.firewallPolicies.delete' | 'google.compute.firewallPolicies.describe' | 'firewallPolicies.ensure' | 'firewallPolicies.delete' | 'firewallPolicies.describe';
  input?: GoogleComputeFirewallPolicies | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallPoliciesListCall {
  action: 'google.compute.firewallPolicies.list' | 'firewallPolicies.list';
  input?: GoogleComputeFirewallPoliciesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallPoliciesAssociationsEnsureCall {
  action: 'google.compute.firewallPolicies.associations.ensure' | 'google.compute.firewallPolicies.associations.delete' | 'google.compute.firewallPolicies.associations.describe' | 'firewallPolicies.associations.ensure' | 'firewallPolicies.associations.delete' | 'firewallPolicies.associations.describe';
  input?: GoogleComputeFirewallPoliciesAssociations | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallPoliciesAssociationsListCall {
  action: 'google.compute.firewallPolicies.associations.list' | 'firewallPolicies.associations.list';
  input?: GoogleComputeFirewallPoliciesAssociationsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallPoliciesRulesEnsureCall {
  action: 'google.compute.firewallPolicies.rules.ensure' | 'google.compute.firewallPolicies.rules.delete' | 'google.compute.firewallPolicies.rules.describe' | 'firewallPolicies.rules.ensure' | 'firewallPolicies.rules.delete' | 'firewallPolicies.rules.describe';
  input?: GoogleComputeFirewallPoliciesRules | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallPoliciesRulesListCall {
  action: 'google.compute.firewallPolicies.rules.list' | 'firewallPolicies.rules.list';
  input?: GoogleComputeFirewallPoliciesRulesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallsEnsureCall {
  action: 'google.compute.firewalls.ensure' | 'google.compute.firewalls.delete' | 'google.compute.firewalls.describe' | 'firewalls.ensure' | 'firewalls.delete' | 'firewalls.describe';
  input?: GoogleComputeFirewalls | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFirewallsListCall {
  action: 'google.compute.firewalls.list' | 'firewalls.list';
  input?: GoogleComputeFirewallsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeForwardingRulesEnsureCall {
  action: 'google.compute.forwardingRules.ensure' | 'google.compute.forwardingRules.delete' | 'google.compute.forwardingRules.describe' | 'forwardingRules.ensure' | 'forwardingRules.delete' | 'forwardingRules.describe';
  input?: GoogleComputeForwardingRules | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeForwardingRulesListCall {
  action: 'google.compute.forwardingRules.list' | 'forwardingRules.list';
  input?: GoogleComputeForwardingRulesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFutureReservationsEnsureCall {
  action: 'google.compute.futureReservations.ensure' | 'google.compute.futureReservations.delete' | 'google.compute.futureReservations.describe' | 'futureReservations.ensure' | 'futureReservations.delete' | 'futureReservations.describe';
  input?: GoogleComputeFutureReservations | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeFutureReservationsListCall {
  action: 'google.compute.futureReservations.list' | 'futureReservations.list';
  input?: GoogleComputeFutureReservationsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeHealthChecksEnsureCall {
  action: 'google.compute.healthChecks.ensure' | 'google.compute.healthChecks.delete' | 'google.compute.healthChecks.describe' | 'healthChecks.ensure' | 'healthChecks.delete' | 'healthChecks.describe';
  input?: GoogleComputeHealthChecks | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeHealthChecksListCall {
  action: 'google.compute.healthChecks.list' | 'healthChecks.list';
  input?: GoogleComputeHealthChecksListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeImagesEnsureCall {
  action: 'google.compute.images.ensure' | 'google.compute.images.delete' | 'google.compute.images.describe' | 'images.ensure' | 'images.delete' | 'images.describe';
  input?: GoogleComputeImages | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeImagesListCall {
  action: 'google.compute.images.list' | 'images.list';
  input?: GoogleComputeImagesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstanceGroupManagersEnsureCall {
  action: 'google.compute.instanceGroupManagers.ensure' | 'google.compute.instanceGroupManagers.delete' | 'google.compute.instanceGroupManagers.describe' | 'instanceGroupManagers.ensure' | 'instanceGroupManagers.delete' | 'instanceGroupManagers.describe';
  input?: GoogleComputeInstanceGroupManagers | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstanceGroupManagersListCall {
  action: 'google.compute.instanceGroupManagers.list' | 'instanceGroupManagers.list';
  input?: GoogleComputeInstanceGroupManagersListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstanceGroupsEnsureCall {
  action: 'google.compute.instanceGroups.ensure' | 'google.compute.instanceGroups.delete' | 'google.compute.instanceGroups.describe' | 'instanceGroups.ensure' | 'instanceGroups.delete' | 'instanceGroups.describe';
  input?: GoogleComputeInstanceGroups | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstanceGroupsListCall {
  action: 'google.compute.instanceGroups.list' | 'instanceGroups.list';
  input?: GoogleComputeInstanceGroupsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstanceTemplatesEnsureCall {
  action: 'google.compute.instanceTemplates.ensure' | 'google.compute.instanceTemplates.delete' | 'google.compute.instanceTemplates.describe' | 'instanceTemplates.ensure' | 'instanceTemplates.delete' | 'instanceTemplates.describe';
  input?: GoogleComputeInstanceTemplates | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstanceTemplatesListCall {
  action: 'google.compute.instanceTemplates.list' | 'instanceTemplates.list';
  input?: GoogleComputeInstanceTemplatesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstancesEnsureCall {
  action: 'google.compute.instances.ensure' | 'google.compute.instances.delete' | 'google.compute.instances.describe' | 'instances.ensure' | 'instances.delete' | 'instances.describe';
  input?: GoogleComputeInstances | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInstancesListCall {
  action: 'google.compute.instances.list' | 'instances.list';
  input?: GoogleComputeInstancesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInterconnectsEnsureCall {
  action: 'google.compute.interconnects.ensure' | 'google.compute.interconnects.delete' | 'google.compute.interconnects.describe' | 'interconnects.ensure' | 'interconnects.delete' | 'interconnects.describe';
  input?: GoogleComputeInterconnects | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeInterconnectsListCall {
  action: 'google.compute.interconnects.list' | 'interconnects.list';
  input?: GoogleComputeInterconnectsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeNetworkEndpointGroupsEnsureCall {
  action: 'google.compute.networkEndpointGroups.ensure' | 'google.compute.networkEndpointGroups.delete' | 'google.compute.networkEndpointGroups.describe' | 'networkEndpointGroups.ensure' | 'networkEndpointGroups.delete' | 'networkEndpointGroups.describe';
  input?: GoogleComputeNetworkEndpointGroups | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeNetworkEndpointGroupsListCall {
  action: 'google.compute.networkEndpointGroups.list' | 'networkEndpointGroups.list';
  input?: GoogleComputeNetworkEndpointGroupsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeNetworksEnsureCall {
  action: 'google.compute.networks.ensure' | 'google.compute.networks.delete' | 'google.compute.networks.describe' | 'networks.ensure' | 'networks.delete' | 'networks.describe';
  input?: GoogleComputeNetworks | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeNetworksListCall {
  action: 'google.compute.networks.list' | 'networks.list';
  input?: GoogleComputeNetworksListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeNetworksPeeringsEnsureCall {
  action: 'google.compute.networks.peerings.ensure' | 'google.compute.networks.peerings.delete' | 'google.compute.networks.peerings.describe' | 'networks.peerings.ensure' | 'networks.peerings.delete' | 'networks.peerings.describe';
  input?: GoogleComputeNetworksPeerings | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeNetworksPeeringsListCall {
  action: 'google.compute.networks.peerings.list' | 'networks.peerings.list';
  input?: GoogleComputeNetworksPeeringsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeReservationsEnsureCall {
  action: 'google.compute.reservations.ensure' | 'google.compute.reservations.delete' | 'google.compute.reservations.describe' | 'reservations.ensure' | 'reservations.delete' | 'reservations.describe';
  input?: GoogleComputeReservations | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeReservationsListCall {
  action: 'google.compute.reservations.list' | 'reservations.list';
  input?: GoogleComputeReservationsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersEnsureCall {
  action: 'google.compute.routers.ensure' | 'google.compute.routers.delete' | 'google.compute.routers.describe' | 'routers.ensure' | 'routers.delete' | 'routers.describe';
  input?: GoogleComputeRouters | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersListCall {
  action: 'google.compute.routers.list' | 'routers.list';
  input?: GoogleComputeRoutersListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersBgpPeersEnsureCall {
  action: 'google.compute.routers.bgpPeers.ensure' | 'google.compute.routers.bgpPeers.delete' | 'google.compute.routers.bgpPeers.describe' | 'routers.bgpPeers.ensure' | 'routers.bgpPeers.delete' | 'routers.bgpPeers.describe';
  input?: GoogleComputeRoutersBgpPeers | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersBgpPeersListCall {
  action: 'google.compute.routers.bgpPeers.list' | 'routers.bgpPeers.list';
  input?: GoogleComputeRoutersBgpPeersListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersInterfacesEnsureCall {
  action: 'google.compute.routers.interfaces.ensure' | 'google.compute.routers.interfaces.delete' | 'google.compute.routers.interfaces.describe' | 'routers.interfaces.ensure' | 'routers.interfaces.delete' | 'routers.interfaces.describe';
  input?: GoogleComputeRoutersInterfaces | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersInterfacesListCall {
  action: 'google.compute.routers.interfaces.list' | 'routers.interfaces.list';
  input?: GoogleComputeRoutersInterfacesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersNatsEnsureCall {
  action: 'google.compute.routers.nats.ensure' | 'google.compute.routers.nats.delete' | 'google.compute.routers.nats.describe' | 'routers.nats.ensure' | 'routers.nats.delete' | 'routers.nats.describe';
  input?: GoogleComputeRoutersNats | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutersNatsListCall {
  action: 'google.compute.routers.nats.list' | 'routers.nats.list';
  input?: GoogleComputeRoutersNatsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutesEnsureCall {
  action: 'google.compute.routes.ensure' | 'google.compute.routes.delete' | 'google.compute.routes.describe' | 'routes.ensure' | 'routes.delete' | 'routes.describe';
  input?: GoogleComputeRoutes | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeRoutesListCall {
  action: 'google.compute.routes.list' | 'routes.list';
  input?: GoogleComputeRoutesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSecurityPoliciesEnsureCall {
  action: 'google.compute.securityPolicies.ensure' | 'google.compute.securityPolicies.delete' | 'google.compute.securityPolicies.describe' | 'securityPolicies.ensure' | 'securityPolicies.delete' | 'securityPolicies.describe';
  input?: GoogleComputeSecurityPolicies | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSecurityPoliciesListCall {
  action: 'google.compute.securityPolicies.list' | 'securityPolicies.list';
  input?: GoogleComputeSecurityPoliciesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeServiceAttachmentsEnsureCall {
  action: 'google.compute.serviceAttachments.ensure' | 'google.compute.serviceAttachments.delete' | 'google.compute.serviceAttachments.describe' | 'serviceAttachments.ensure' | 'serviceAttachments.delete' | 'serviceAttachments.describe';
  input?: GoogleComputeServiceAttachments | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeServiceAttachmentsListCall {
  action: 'google.compute.serviceAttachments.list' | 'serviceAttachments.list';
  input?: GoogleComputeServiceAttachmentsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSslCertificatesEnsureCall {
  action: 'google.compute.sslCertificates.ensure' | 'google.compute.sslCertificates.delete' | 'google.compute.sslCertificates.describe' | 'sslCertificates.ensure' | 'sslCertificates.delete' | 'sslCertificates.describe';
  input?: GoogleComputeSslCertificates | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSslCertificatesListCall {
  action: 'google.compute.sslCertificates.list' | 'sslCertificates.list';
  input?: GoogleComputeSslCertificatesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSubnetworksEnsureCall {
  action: 'google.compute.subnetworks.ensure' | 'google.compute.subnetworks.delete' | 'google.compute.subnetworks.describe' | 'subnetworks.ensure' | 'subnetworks.delete' | 'subnetworks.describe';
  input?: GoogleComputeSubnetworks | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeSubnetworksListCall {
  action: 'google.compute.subnetworks.list' | 'subnetworks.list';
  input?: GoogleComputeSubnetworksListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetHttpProxiesEnsureCall {
  action: 'google.compute.targetHttpProxies.ensure' | 'google.compute.targetHttpProxies.delete' | 'google.compute.targetHttpProxies.describe' | 'targetHttpProxies.ensure' | 'targetHttpProxies.delete' | 'targetHttpProxies.describe';
  input?: GoogleComputeTargetHttpProxies | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetHttpProxiesListCall {
  action: 'google.compute.targetHttpProxies.list' | 'targetHttpProxies.list';
  input?: GoogleComputeTargetHttpProxiesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetHttpsProxiesEnsureCall {
  action: 'google.compute.targetHttpsProxies.ensure' | 'google.compute.targetHttpsProxies.delete' | 'google.compute.targetHttpsProxies.describe' | 'targetHttpsProxies.ensure' | 'targetHttpsProxies.delete' | 'targetHttpsProxies.describe';
  input?: GoogleComputeTargetHttpsProxies | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetHttpsProxiesListCall {
  action: 'google.compute.targetHttpsProxies.list' | 'targetHttpsProxies.list';
  input?: GoogleComputeTargetHttpsProxiesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetPoolsEnsureCall {
  action: 'google.compute.targetPools.ensure' | 'google.compute.targetPools.delete' | 'google.compute.targetPools.describe' | 'targetPools.ensure' | 'targetPools.delete' | 'targetPools.describe';
  input?: GoogleComputeTargetPools | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetPoolsListCall {
  action: 'google.compute.targetPools.list' | 'targetPools.list';
  input?: GoogleComputeTargetPoolsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetSslProxiesEnsureCall {
  action: 'google.compute.targetSslProxies.ensure' | 'google.compute.targetSslProxies.delete' | 'google.compute.targetSslProxies.describe' | 'targetSslProxies.ensure' | 'targetSslProxies.delete' | 'targetSslProxies.describe';
  input?: GoogleComputeTargetSslProxies | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetSslProxiesListCall {
  action: 'google.compute.targetSslProxies.list' | 'targetSslProxies.list';
  input?: GoogleComputeTargetSslProxiesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetTcpProxiesEnsureCall {
  action: 'google.compute.targetTcpProxies.ensure' | 'google.compute.targetTcpProxies.delete' | 'google.compute.targetTcpProxies.describe' | 'targetTcpProxies.ensure' | 'targetTcpProxies.delete' | 'targetTcpProxies.describe';
  input?: GoogleComputeTargetTcpProxies | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeTargetTcpProxiesListCall {
  action: 'google.compute.targetTcpProxies.list' | 'targetTcpProxies.list';
  input?: GoogleComputeTargetTcpProxiesListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeUrlMapsEnsureCall {
  action: 'google.compute.urlMaps.ensure' | 'google.compute.urlMaps.delete' | 'google.compute.urlMaps.describe' | 'urlMaps.ensure' | 'urlMaps.delete' | 'urlMaps.describe';
  input?: GoogleComputeUrlMaps | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeUrlMapsListCall {
  action: 'google.compute.urlMaps.list' | 'urlMaps.list';
  input?: GoogleComputeUrlMapsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeVpnTunnelsEnsureCall {
  action: 'google.compute.vpnTunnels.ensure' | 'google.compute.vpnTunnels.delete' | 'google.compute.vpnTunnels.describe' | 'vpnTunnels.ensure' | 'vpnTunnels.delete' | 'vpnTunnels.describe';
  input?: GoogleComputeVpnTunnels | Open;
  service?: Service<'compute'>;
}

interface GoogleComputeVpnTunnelsListCall {
  action: 'google.compute.vpnTunnels.list' | 'vpnTunnels.list';
  input?: GoogleComputeVpnTunnelsListInput | Open;
  service?: Service<'compute'>;
}

interface GoogleContainerClustersEnsureCall {
  action: 'google.container.clusters.ensure' | 'google.container.clusters.delete' | 'google.container.clusters.describe' | 'clusters.ensure' | 'clusters.delete' | 'clusters.describe';
  input?: GoogleContainerClusters | Open;
  service?: Service<'container'>;
}

interface GoogleContainerClustersListCall {
  action: 'google.container.clusters.list' | 'clusters.list';
  input?: GoogleContainerClustersListInput | Open;
  service?: Service<'container'>;
}

interface GoogleContainerClustersNodePoolsEnsureCall {
  action: 'google.container.clusters.nodePools.ensure' | 'google.container.clusters.nodePools.delete' | 'google.container.clusters.nodePools.describe' | 'clusters.nodePools.ensure' | 'clusters.nodePools.delete' | 'clusters.nodePools.describe';
  input?: GoogleContainerClustersNodePools | Open;
  service?: Service<'container'>;
}

interface GoogleContainerClustersNodePoolsListCall {
  action: 'google.container.clusters.nodePools.list' | 'clusters.nodePools.list';
  input?: GoogleContainerClustersNodePoolsListInput | Open;
  service?: Service<'container'>;
}

interface GoogleContaineranalysisOccurrencesEnsureCall {
  action: 'google.containeranalysis.occurrences.ensure' | 'google.containeranalysis.occurrences.delete' | 'google.containeranalysis.occurrences.describe' | 'occurrences.ensure' | 'occurrences.delete' | 'occurrences.describe';
  input?: GoogleContaineranalysisOccurrences | Open;
  service?: Service<'containeranalysis'>;
}

interface GoogleContaineranalysisOccurrencesListCall {
  action: 'google.containeranalysis.occurrences.list' | 'occurrences.list';
  input?: GoogleContaineranalysisOccurrencesListInput | Open;
  service?: Service<'containeranalysis'>;
}

interface GoogleDataprocClustersEnsureCall {
  action: 'google.dataproc.clusters.ensure' | 'google.dataproc.clusters.delete' | 'google.dataproc.clusters.describe' | 'clusters.ensure' | 'clusters.delete' | 'clusters.describe';
  input?: GoogleDataprocClusters | Open;
  service?: Service<'dataproc'>;
}

interface GoogleDataprocClustersListCall {
  action: 'google.dataproc.clusters.list' | 'clusters.list';
  input?: GoogleDataprocClustersListInput | Open;
  service?: Service<'dataproc'>;
}

interface GoogleDatastreamStreamsEnsureCall {
  action: 'google.datastream.streams.ensure' | 'google.datastream.streams.delete' | 'google.datastream.streams.describe' | 'streams.ensure' | 'streams.delete' | 'streams.describe';
  input?: GoogleDatastreamStreams | Open;
  service?: Service<'datastream'>;
}

interface GoogleDatastreamStreamsListCall {
  action: 'google.datastream.streams.list' | 'streams.list';
  input?: GoogleDatastreamStreamsListInput | Open;
  service?: Service<'datastream'>;
}

interface GoogleDnsManagedZonesEnsureCall {
  action: 'google.dns.managedZones.ensure' | 'google.dns.managedZones.delete' | 'google.dns.managedZones.describe' | 'managedZones.ensure' | 'managedZones.delete' | 'managedZones.describe';
  input?: GoogleDnsManagedZones | Open;
  service?: Service<'dns'>;
}

interface GoogleDnsManagedZonesListCall {
  action: 'google.dns.managedZones.list' | 'managedZones.list';
  input?: GoogleDnsManagedZonesListInput | Open;
  service?: Service<'dns'>;
}

interface GoogleDnsManagedZonesChangesEnsureCall {
  action: 'google.dns.managedZones.changes.ensure' | 'google.dns.managedZones.changes.delete' | 'google.dns.managedZones.changes.describe' | 'managedZones.changes.ensure' | 'managedZones.changes.delete' | 'managedZones.changes.describe';
  input?: GoogleDnsManagedZonesChanges | Open;
  service?: Service<'dns'>;
}

interface GoogleDnsManagedZonesChangesListCall {
  action: 'google.dns.managedZones.changes.list' | 'managedZones.changes.list';
  input?: GoogleDnsManagedZonesChangesListInput | Open;
  service?: Service<'dns'>;
}

interface GoogleDnsManagedZonesRrsetsEnsureCall {
  action: 'google.dns.managedZones.rrsets.ensure' | 'google.dns.managedZones.rrsets.delete' | 'google.dns.managedZones.rrsets.describe' | 'managedZones.rrsets.ensure' | 'managedZones.rrsets.delete' | 'managedZones.rrsets.describe';
  input?: GoogleDnsManagedZonesRrsets | Open;
  service?: Service<'dns'>;
}

interface GoogleDnsManagedZonesRrsetsListCall {
  action: 'google.dns.managedZones.rrsets.list' | 'managedZones.rrsets.list';
  input?: GoogleDnsManagedZonesRrsetsListInput | Open;
  service?: Service<'dns'>;
}

interface GoogleDnsResponsePoliciesRulesEnsureCall {
  action: 'google.dns.responsePolicies.rules.ensure' | 'google.dns.responsePolicies.rules.delete' | 'google.dns.responsePolicies.rules.describe' | 'responsePolicies.rules.ensure' | 'responsePolicies.rules.delete' | 'responsePolicies.rules.describe';
  input?: GoogleDnsResponsePoliciesRules | Open;
  service?: Service<'dns'>;
}

interface GoogleDnsResponsePoliciesRulesListCall {
  action: 'google.dns.responsePolicies.rules.list' | 'responsePolicies.rules.list';
  input?: GoogleDnsResponsePoliciesRulesListInput | Open;
  service?: Service<'dns'>;
}

interface GoogleEssentialcontactsContactsEnsureCall {
  action: 'google.essentialcontacts.contacts.ensure' | 'google.essentialcontacts.contacts.delete' | 'google.essentialcontacts.contacts.describe' | 'contacts.ensure' | 'contacts.delete' | 'contacts.describe';
  input?: GoogleEssentialcontactsContacts | Open;
  service?: Service<'essentialcontacts'>;
}

interface GoogleEssentialcontactsContactsListCall {
  action: 'google.essentialcontacts.contacts.list' | 'contacts.list';
  input?: GoogleEssentialcontactsContactsListInput | Open;
  service?: Service<'essentialcontacts'>;
}

interface GoogleEventarcTriggersEnsureCall {
  action: 'google.eventarc.triggers.ensure' | 'google.eventarc.triggers.delete' | 'google.eventarc.triggers.describe' | 'triggers.ensure' | 'triggers.delete' | 'triggers.describe';
  input?: GoogleEventarcTriggers | Open;
  service?: Service<'eventarc'>;
}

interface GoogleEventarcTriggersListCall {
  action: 'google.eventarc.triggers.list' | 'triggers.list';
  input?: GoogleEventarcTriggersListInput | Open;
  service?: Service<'eventarc'>;
}

interface GoogleFileInstancesEnsureCall {
  action: 'google.file.instances.ensure' | 'google.file.instances.delete' | 'google.file.instances.describe' | 'instances.ensure' | 'instances.delete' | 'instances.describe';
  input?: GoogleFileInstances | Open;
  service?: Service<'file'>;
}

interface GoogleFileInstancesListCall {
  action: 'google.file.instances.list' | 'instances.list';
  input?: GoogleFileInstancesListInput | Open;
  service?: Service<'file'>;
}

interface GoogleFirestoreDatabasesEnsureCall {
  action: 'google.firestore.databases.ensure' | 'google.firestore.databases.delete' | 'google.firestore.databases.describe' | 'databases.ensure' | 'databases.delete' | 'databases.describe';
  input?: GoogleFirestoreDatabases | Open;
  service?: Service<'firestore'>;
}

interface GoogleFirestoreDatabasesListCall {
  action: 'google.firestore.databases.list' | 'databases.list';
  input?: GoogleFirestoreDatabasesListInput | Open;
  service?: Service<'firestore'>;
}

interface GoogleFirestoreDatabasesCollectionGroupsFieldsEnsureCall {
  action: 'google.firestore.databases.collectionGroups.fields.ensure' | 'google.firestore.databases.collectionGroups.fields.delete' | 'google.firestore.databases.collectionGroups.fields.describe' | 'databases.collectionGroups.fields.ensure' | 'databases.collectionGroups.fields.delete' | 'databases.collectionGroups.fields.describe';
  input?: GoogleFirestoreDatabasesCollectionGroupsFields | Open;
  service?: Service<'firestore'>;
}

interface GoogleFirestoreDatabasesCollectionGroupsFieldsListCall {
  action: 'google.firestore.databases.collectionGroups.fields.list' | 'databases.collectionGroups.fields.list';
  input?: GoogleFirestoreDatabasesCollectionGroupsFieldsListInput | Open;
  service?: Service<'firestore'>;
}

interface GoogleFirestoreDatabasesCollectionGroupsIndexesEnsureCall {
  action: 'google.firestore.databases.collectionGroups.indexes.ensure' | 'google.firestore.databases.collectionGroups.indexes.delete' | 'google.firestore.databases.collectionGroups.indexes.describe' | 'databases.collectionGroups.indexes.ensure' | 'databases.collectionGroups.indexes.delete' | 'databases.collectionGroups.indexes.describe';
  input?: GoogleFirestoreDatabasesCollectionGroupsIndexes | Open;
  service?: Service<'firestore'>;
}

interface GoogleFirestoreDatabasesCollectionGroupsIndexesListCall {
  action: 'google.firestore.databases.collectionGroups.indexes.list' | 'databases.collectionGroups.indexes.list';
  input?: GoogleFirestoreDatabasesCollectionGroupsIndexesListInput | Open;
  service?: Service<'firestore'>;
}

interface GoogleIamPrincipalAccessBoundaryPoliciesEnsureCall {
  action: 'google.iam.principalAccessBoundaryPolicies.ensure' | 'google.iam.principalAccessBoundaryPolicies.delete' | 'google.iam.principalAccessBoundaryPolicies.describe' | 'principalAccessBoundaryPolicies.ensure' | 'principalAccessBoundaryPolicies.delete' | 'principalAccessBoundaryPolicies.describe';
  input?: GoogleIamPrincipalAccessBoundaryPolicies | Open;
  service?: Service<'iam'>;
}

interface GoogleIamPrincipalAccessBoundaryPoliciesListCall {
  action: 'google.iam.principalAccessBoundaryPolicies.list' | 'principalAccessBoundaryPolicies.list';
  input?: GoogleIamPrincipalAccessBoundaryPoliciesListInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIamRolesEnsureCall {
  action: 'google.iam.roles.ensure' | 'google.iam.roles.delete' | 'google.iam.roles.describe' | 'roles.ensure' | 'roles.delete' | 'roles.describe';
  input?: GoogleIamRoles | Open;
  service?: Service<'iam'>;
}

interface GoogleIamRolesListCall {
  action: 'google.iam.roles.list' | 'roles.list';
  input?: GoogleIamRolesListInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIamServiceAccountsEnsureCall {
  action: 'google.iam.serviceAccounts.ensure' | 'google.iam.serviceAccounts.delete' | 'google.iam.serviceAccounts.describe' | 'serviceAccounts.ensure' | 'serviceAccounts.delete' | 'serviceAccounts.describe';
  input?: GoogleIamServiceAccounts | Open;
  service?: Service<'iam'>;
}

interface GoogleIamServiceAccountsListCall {
  action: 'google.iam.serviceAccounts.list' | 'serviceAccounts.list';
  input?: GoogleIamServiceAccountsListInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIamServiceAccountsKeysEnsureCall {
  action: 'google.iam.serviceAccounts.keys.ensure' | 'google.iam.serviceAccounts.keys.delete' | 'google.iam.serviceAccounts.keys.describe' | 'serviceAccounts.keys.ensure' | 'serviceAccounts.keys.delete' | 'serviceAccounts.keys.describe';
  input?: GoogleIamServiceAccountsKeys | Open;
  service?: Service<'iam'>;
}

interface GoogleIamServiceAccountsKeysListCall {
  action: 'google.iam.serviceAccounts.keys.list' | 'serviceAccounts.keys.list';
  input?: GoogleIamServiceAccountsKeysListInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIamWorkloadIdentityPoolsEnsureCall {
  action: 'google.iam.workloadIdentityPools.ensure' | 'google.iam.workloadIdentityPools.delete' | 'google.iam.workloadIdentityPools.describe' | 'workloadIdentityPools.ensure' | 'workloadIdentityPools.delete' | 'workloadIdentityPools.describe';
  input?: GoogleIamWorkloadIdentityPools | Open;
  service?: Service<'iam'>;
}

interface GoogleIamWorkloadIdentityPoolsListCall {
  action: 'google.iam.workloadIdentityPools.list' | 'workloadIdentityPools.list';
  input?: GoogleIamWorkloadIdentityPoolsListInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIamWorkloadIdentityPoolsProvidersEnsureCall {
  action: 'google.iam.workloadIdentityPools.providers.ensure' | 'google.iam.workloadIdentityPools.providers.delete' | 'google.iam.workloadIdentityPools.providers.describe' | 'workloadIdentityPools.providers.ensure' | 'workloadIdentityPools.providers.delete' | 'workloadIdentityPools.providers.describe';
  input?: GoogleIamWorkloadIdentityPoolsProviders | Open;
  service?: Service<'iam'>;
}

interface GoogleIamWorkloadIdentityPoolsProvidersListCall {
  action: 'google.iam.workloadIdentityPools.providers.list' | 'workloadIdentityPools.providers.list';
  input?: GoogleIamWorkloadIdentityPoolsProvidersListInput | Open;
  service?: Service<'iam'>;
}

interface GoogleIapIapSettingsEnsureCall {
  action: 'google.iap.iapSettings.ensure' | 'google.iap.iapSettings.delete' | 'google.iap.iapSettings.describe' | 'iapSettings.ensure' | 'iapSettings.delete' | 'iapSettings.describe';
  input?: GoogleIapIapSettings | Open;
  service?: Service<'iap'>;
}

interface GoogleIapIapWebIapSettingsEnsureCall {
  action: 'google.iap.iap_web.iapSettings.ensure' | 'google.iap.iap_web.iapSettings.delete' | 'google.iap.iap_web.iapSettings.describe' | 'iap_web.iapSettings.ensure' | 'iap_web.iapSettings.delete' | 'iap_web.iapSettings.describe';
  input?: GoogleIapIapWebIapSettings | Open;
  service?: Service<'iap'>;
}

interface GoogleIapIapWebServicesIapSettingsEnsureCall {
  action: 'google.iap.iap_web.services.iapSettings.ensure' | 'google.iap.iap_web.services.iapSettings.delete' | 'google.iap.iap_web.services.iapSettings.describe' | 'iap_web.services.iapSettings.ensure' | 'iap_web.services.iapSettings.delete' | 'iap_web.services.iapSettings.describe';
  input?: GoogleIapIapWebServicesIapSettings | Open;
  service?: Service<'iap'>;
}

interface GoogleIapIapWebServicesVersionsIapSettingsEnsureCall {
  action: 'google.iap.iap_web.services.versions.iapSettings.ensure' | 'google.iap.iap_web.services.versions.iapSettings.delete' | 'google.iap.iap_web.services.versions.iapSettings.describe' | 'iap_web.services.versions.iapSettings.ensure' | 'iap_web.services.versions.iapSettings.delete' | 'iap_web.services.versions.iapSettings.describe';
  input?: GoogleIapIapWebServicesVersionsIapSettings | Open;
  service?: Service<'iap'>;
}

interface GoogleLoggingBucketsEnsureCall {
  action: 'google.logging.buckets.ensure' | 'google.logging.buckets.delete' | 'google.logging.buckets.describe' | 'buckets.ensure' | 'buckets.delete' | 'buckets.describe';
  input?: GoogleLoggingBuckets | Open;
  service?: Service<'logging'>;
}

interface GoogleLoggingBucketsListCall {
  action: 'google.logging.buckets.list' | 'buckets.list';
  input?: GoogleLoggingBucketsListInput | Open;
  service?: Service<'logging'>;
}

interface GoogleLoggingMetricsEnsureCall {
  action: 'google.logging.metrics.ensure' | 'google.logging.metrics.delete' | 'google.logging.metrics.describe' | 'metrics.ensure' | 'metrics.delete' | 'metrics.describe';
  input?: GoogleLoggingMetrics | Open;
  service?: Service<'logging'>;
}

interface GoogleLoggingMetricsListCall {
  action: 'google.logging.metrics.list' | 'metrics.list';
  input?: GoogleLoggingMetricsListInput | Open;
  service?: Service<'logging'>;
}

interface GoogleLoggingSinksEnsureCall {
  action: 'google.logging.sinks.ensure' | 'google.logging.sinks.delete' | 'google.logging.sinks.describe' | 'sinks.ensure' | 'sinks.delete' | 'sinks.describe';
  input?: GoogleLoggingSinks | Open;
  service?: Service<'logging'>;
}

interface GoogleLoggingSinksListCall {
  action: 'google.logging.sinks.list' | 'sinks.list';
  input?: GoogleLoggingSinksListInput | Open;
  service?: Service<'logging'>;
}

interface GoogleMemorystoreInstancesEnsureCall {
  action: 'google.memorystore.instances.ensure' | 'google.memorystore.instances.delete' | 'google.memorystore.instances.describe' | 'instances.ensure' | 'instances.delete' | 'instances.describe';
  input?: GoogleMemorystoreInstances | Open;
  service?: Service<'memorystore'>;
}

interface GoogleMemorystoreInstancesListCall {
  action: 'google.memorystore.instances.list' | 'instances.list';
  input?: GoogleMemorystoreInstancesListInput | Open;
  service?: Service<'memorystore'>;
}

interface GoogleMonitoringAlertPoliciesEnsureCall {
  action: 'google.monitoring.alertPolicies.ensure' | 'google.monitoring.alertPolicies.delete' | 'google.monitoring.alertPolicies.describe' | 'alertPolicies.ensure' | 'alertPolicies.delete' | 'alertPolicies.describe';
  input?: GoogleMonitoringAlertPolicies | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringAlertPoliciesListCall {
  action: 'google.monitoring.alertPolicies.list' | 'alertPolicies.list';
  input?: GoogleMonitoringAlertPoliciesListInput | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringDashboardsEnsureCall {
  action: 'google.monitoring.dashboards.ensure' | 'google.monitoring.dashboards.delete' | 'google.monitoring.dashboards.describe' | 'dashboards.ensure' | 'dashboards.delete' | 'dashboards.describe';
  input?: GoogleMonitoringDashboards | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringDashboardsListCall {
  action: 'google.monitoring.dashboards.list' | 'dashboards.list';
  input?: GoogleMonitoringDashboardsListInput | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringMetricDescriptorsEnsureCall {
  action: 'google.monitoring.metricDescriptors.ensure' | 'google.monitoring.metricDescriptors.delete' | 'google.monitoring.metricDescriptors.describe' | 'metricDescriptors.ensure' | 'metricDescriptors.delete' | 'metricDescriptors.describe';
  input?: GoogleMonitoringMetricDescriptors | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringMetricDescriptorsListCall {
  action: 'google.monitoring.metricDescriptors.list' | 'metricDescriptors.list';
  input?: GoogleMonitoringMetricDescriptorsListInput | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringNotificationChannelsEnsureCall {
  action: 'google.monitoring.notificationChannels.ensure' | 'google.monitoring.notificationChannels.delete' | 'google.monitoring.notificationChannels.describe' | 'notificationChannels.ensure' | 'notificationChannels.delete' | 'notificationChannels.describe';
  input?: GoogleMonitoringNotificationChannels | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringNotificationChannelsListCall {
  action: 'google.monitoring.notificationChannels.list' | 'notificationChannels.list';
  input?: GoogleMonitoringNotificationChannelsListInput | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringUptimeCheckConfigsEnsureCall {
  action: 'google.monitoring.uptimeCheckConfigs.ensure' | 'google.monitoring.uptimeCheckConfigs.delete' | 'google.monitoring.uptimeCheckConfigs.describe' | 'uptimeCheckConfigs.ensure' | 'uptimeCheckConfigs.delete' | 'uptimeCheckConfigs.describe';
  input?: GoogleMonitoringUptimeCheckConfigs | Open;
  service?: Service<'monitoring'>;
}

interface GoogleMonitoringUptimeCheckConfigsListCall {
  action: 'google.monitoring.uptimeCheckConfigs.list' | 'uptimeCheckConfigs.list';
  input?: GoogleMonitoringUptimeCheckConfigsListInput | Open;
  service?: Service<'monitoring'>;
}

interface GoogleNetworkconnectivityServiceConnectionPoliciesEnsureCall {
  action: 'google.networkconnectivity.serviceConnectionPolicies.ensure' | 'google.networkconnectivity.serviceConnectionPolicies.delete' | 'google.networkconnectivity.serviceConnectionPolicies.describe' | 'serviceConnectionPolicies.ensure' | 'serviceConnectionPolicies.delete' | 'serviceConnectionPolicies.describe';
  input?: GoogleNetworkconnectivityServiceConnectionPolicies | Open;
  service?: Service<'networkconnectivity'>;
}

interface GoogleNetworkconnectivityServiceConnectionPoliciesListCall {
  action: 'google.networkconnectivity.serviceConnectionPolicies.list' | 'serviceConnectionPolicies.list';
  input?: GoogleNetworkconnectivityServiceConnectionPoliciesListInput | Open;
  service?: Service<'networkconnectivity'>;
}

interface GoogleNetworkservicesGatewaysEnsureCall {
  action: 'google.networkservices.gateways.ensure' | 'google.networkservices.gateways.delete' | 'google.networkservices.gateways.describe' | 'gateways.ensure' | 'gateways.delete' | 'gateways.describe';
  input?: GoogleNetworkservicesGateways | Open;
  service?: Service<'networkservices'>;
}

interface GoogleNetworkservicesGatewaysListCall {
  action: 'google.networkservices.gateways.list' | 'gateways.list';
  input?: GoogleNetworkservicesGatewaysListInput | Open;
  service?: Service<'networkservices'>;
}

interface GoogleNotebooksInstancesEnsureCall {
  action: 'google.notebooks.instances.ensure' | 'google.notebooks.instances.delete' | 'google.notebooks.instances.describe' | 'instances.ensure' | 'instances.delete' | 'instances.describe';
  input?: GoogleNotebooksInstances | Open;
  service?: Service<'notebooks'>;
}

interface GoogleNotebooksInstancesListCall {
  action: 'google.notebooks.instances.list' | 'instances.list';
  input?: GoogleNotebooksInstancesListInput | Open;
  service?: Service<'notebooks'>;
}

interface GoogleOrgpolicyCustomConstraintsEnsureCall {
  action: 'google.orgpolicy.customConstraints.ensure' | 'google.orgpolicy.customConstraints.delete' | 'google.orgpolicy.customConstraints.describe' | 'customConstraints.ensure' | 'customConstraints.delete' | 'customConstraints.describe';
  input?: GoogleOrgpolicyCustomConstraints | Open;
  service?: Service<'orgpolicy'>;
}

interface GoogleOrgpolicyCustomConstraintsListCall {
  action: 'google.orgpolicy.customConstraints.list' | 'customConstraints.list';
  input?: GoogleOrgpolicyCustomConstraintsListInput | Open;
  service?: Service<'orgpolicy'>;
}

interface GoogleOrgpolicyPoliciesEnsureCall {
  action: 'google.orgpolicy.policies.ensure' | 'google.orgpolicy.policies.delete' | 'google.orgpolicy.policies.describe' | 'policies.ensure' | 'policies.delete' | 'policies.describe';
  input?: GoogleOrgpolicyPolicies | Open;
  service?: Service<'orgpolicy'>;
}

interface GoogleOrgpolicyPoliciesListCall {
  action: 'google.orgpolicy.policies.list' | 'policies.list';
  input?: GoogleOrgpolicyPoliciesListInput | Open;
  service?: Service<'orgpolicy'>;
}

interface GooglePrivatecaCaPoolsCertificateAuthoritiesEnsureCall {
  action: 'google.privateca.caPools.certificateAuthorities.ensure' | 'google.privateca.caPools.certificateAuthorities.delete' | 'google.privateca.caPools.certificateAuthorities.describe' | 'caPools.certificateAuthorities.ensure' | 'caPools.certificateAuthorities.delete' | 'caPools.certificateAuthorities.describe';
  input?: GooglePrivatecaCaPoolsCertificateAuthorities | Open;
  service?: Service<'privateca'>;
}

interface GooglePrivatecaCaPoolsCertificateAuthoritiesListCall {
  action: 'google.privateca.caPools.certificateAuthorities.list' | 'caPools.certificateAuthorities.list';
  input?: GooglePrivatecaCaPoolsCertificateAuthoritiesListInput | Open;
  service?: Service<'privateca'>;
}

interface GooglePrivilegedaccessmanagerEntitlementsEnsureCall {
  action: 'google.privilegedaccessmanager.entitlements.ensure' | 'google.privilegedaccessmanager.entitlements.delete' | 'google.privilegedaccessmanager.entitlements.describe' | 'entitlements.ensure' | 'entitlements.delete' | 'entitlements.describe';
  input?: GooglePrivilegedaccessmanagerEntitlements | Open;
  service?: Service<'privilegedaccessmanager'>;
}

interface GooglePrivilegedaccessmanagerEntitlementsListCall {
  action: 'google.privilegedaccessmanager.entitlements.list' | 'entitlements.list';
  input?: GooglePrivilegedaccessmanagerEntitlementsListInput | Open;
  service?: Service<'privilegedaccessmanager'>;
}

interface GooglePubsubSchemasEnsureCall {
  action: 'google.pubsub.schemas.ensure' | 'google.pubsub.schemas.delete' | 'google.pubsub.schemas.describe' | 'schemas.ensure' | 'schemas.delete' | 'schemas.describe';
  input?: GooglePubsubSchemas | Open;
  service?: Service<'pubsub'>;
}

interface GooglePubsubSchemasListCall {
  action: 'google.pubsub.schemas.list' | 'schemas.list';
  input?: GooglePubsubSchemasListInput | Open;
  service?: Service<'pubsub'>;
}

interface GooglePubsubSubscriptionsEnsureCall {
  action: 'google.pubsub.subscriptions.ensure' | 'google.pubsub.subscriptions.delete' | 'google.pubsub.subscriptions.describe' | 'subscriptions.ensure' | 'subscriptions.delete' | 'subscriptions.describe';
  input?: GooglePubsubSubscriptions | Open;
  service?: Service<'pubsub'>;
}

interface GooglePubsubSubscriptionsListCall {
  action: 'google.pubsub.subscriptions.list' | 'subscriptions.list';
  input?: GooglePubsubSubscriptionsListInput | Open;
  service?: Service<'pubsub'>;
}

interface GooglePubsubTopicsEnsureCall {
  action: 'google.pubsub.topics.ensure' | 'google.pubsub.topics.delete' | 'google.pubsub.topics.describe' | 'topics.ensure' | 'topics.delete' | 'topics.describe';
  input?: GooglePubsubTopics | Open;
  service?: Service<'pubsub'>;
}

interface GooglePubsubTopicsListCall {
  action: 'google.pubsub.topics.list' | 'topics.list';
  input?: GooglePubsubTopicsListInput | Open;
  service?: Service<'pubsub'>;
}

interface GoogleRedisInstancesEnsureCall {
  action: 'google.redis.instances.ensure' | 'google.redis.instances.delete' | 'google.redis.instances.describe' | 'instances.ensure' | 'instances.delete' | 'instances.describe';
  input?: GoogleRedisInstances | Open;
  service?: Service<'redis'>;
}

interface GoogleRedisInstancesListCall {
  action: 'google.redis.instances.list' | 'instances.list';
  input?: GoogleRedisInstancesListInput | Open;
  service?: Service<'redis'>;
}

interface GoogleRunDomainmappingsEnsureCall {
  action: 'google.run.domainmappings.ensure' | 'google.run.domainmappings.delete' | 'google.run.domainmappings.describe' | 'domainmappings.ensure' | 'domainmappings.delete' | 'domainmappings.describe';
  input?: GoogleRunDomainmappings | Open;
  service?: Service<'run'>;
}

interface GoogleRunDomainmappingsListCall {
  action: 'google.run.domainmappings.list' | 'domainmappings.list';
  input?: GoogleRunDomainmappingsListInput | Open;
  service?: Service<'run'>;
}

interface GoogleRunJobsEnsureCall {
  action: 'google.run.jobs.ensure' | 'google.run.jobs.delete' | 'google.run.jobs.describe' | 'jobs.ensure' | 'jobs.delete' | 'jobs.describe';
  input?: GoogleRunJobs | Open;
  service?: Service<'run'>;
}

interface GoogleRunJobsListCall {
  action: 'google.run.jobs.list' | 'jobs.list';
  input?: GoogleRunJobsListInput | Open;
  service?: Service<'run'>;
}

interface GoogleRunServicesEnsureCall {
  action: 'google.run.services.ensure' | 'google.run.services.delete' | 'google.run.services.describe' | 'services.ensure' | 'services.delete' | 'services.describe';
  input?: GoogleRunServices | Open;
  service?: Service<'run'>;
}

interface GoogleRunServicesListCall {
  action: 'google.run.services.list' | 'services.list';
  input?: GoogleRunServicesListInput | Open;
  service?: Service<'run'>;
}

interface GoogleRunWorkerPoolsEnsureCall {
  action: 'google.run.workerPools.ensure' | 'google.run.workerPools.delete' | 'google.run.workerPools.describe' | 'workerPools.ensure' | 'workerPools.delete' | 'workerPools.describe';
  input?: GoogleRunWorkerPools | Open;
  service?: Service<'run'>;
}

interface GoogleRunWorkerPoolsListCall {
  action: 'google.run.workerPools.list' | 'workerPools.list';
  input?: GoogleRunWorkerPoolsListInput | Open;
  service?: Service<'run'>;
}

interface GoogleSecretmanagerSecretsEnsureCall {
  action: 'google.secretmanager.secrets.ensure' | 'google.secretmanager.secrets.delete' | 'google.secretmanager.secrets.describe' | 'secrets.ensure' | 'secrets.delete' | 'secrets.describe';
  input?: GoogleSecretmanagerSecrets | Open;
  service?: Service<'secretmanager'>;
}

interface GoogleSecretmanagerSecretsListCall {
  action: 'google.secretmanager.secrets.list' | 'secrets.list';
  input?: GoogleSecretmanagerSecretsListInput | Open;
  service?: Service<'secretmanager'>;
}

interface GoogleSpannerInstancesEnsureCall {
  action: 'google.spanner.instances.ensure' | 'google.spanner.instances.delete' | 'google.spanner.instances.describe' | 'instances.ensure' | 'instances.delete' | 'instances.describe';
  input?: GoogleSpannerInstances | Open;
  service?: Service<'spanner'>;
}

interface GoogleSpannerInstancesListCall {
  action: 'google.spanner.instances.list' | 'instances.list';
  input?: GoogleSpannerInstancesListInput | Open;
  service?: Service<'spanner'>;
}

interface GoogleSpannerInstancesDatabasesEnsureCall {
  action: 'google.spanner.instances.databases.ensure' | 'google.spanner.instances.databases.delete' | 'google.spanner.instances.databases.describe' | 'instances.databases.ensure' | 'instances.databases.delete' | 'instances.databases.describe';
  input?: GoogleSpannerInstancesDatabases | Open;
  service?: Service<'spanner'>;
}

interface GoogleSpannerInstancesDatabasesListCall {
  action: 'google.spanner.instances.databases.list' | 'instances.databases.list';
  input?: GoogleSpannerInstancesDatabasesListInput | Open;
  service?: Service<'spanner'>;
}

interface GoogleSqladminInstancesEnsureCall {
  action: 'google.sqladmin.instances.ensure' | 'google.sqladmin.instances.delete' | 'google.sqladmin.instances.describe' | 'instances.ensure' | 'instances.delete' | 'instances.describe';
  input?: GoogleSqladminInstances | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesListCall {
  action: 'google.sqladmin.instances.list' | 'instances.list';
  input?: GoogleSqladminInstancesListInput | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesDatabasesEnsureCall {
  action: 'google.sqladmin.instances.databases.ensure' | 'google.sqladmin.instances.databases.delete' | 'google.sqladmin.instances.databases.describe' | 'instances.databases.ensure' | 'instances.databases.delete' | 'instances.databases.describe';
  input?: GoogleSqladminInstancesDatabases | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesDatabasesListCall {
  action: 'google.sqladmin.instances.databases.list' | 'instances.databases.list';
  input?: GoogleSqladminInstancesDatabasesListInput | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesDrReplicasEnsureCall {
  action: 'google.sqladmin.instances.drReplicas.ensure' | 'google.sqladmin.instances.drReplicas.delete' | 'google.sqladmin.instances.drReplicas.describe' | 'instances.drReplicas.ensure' | 'instances.drReplicas.delete' | 'instances.drReplicas.describe';
  input?: GoogleSqladminInstancesDrReplicas | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesDrReplicasListCall {
  action: 'google.sqladmin.instances.drReplicas.list' | 'instances.drReplicas.list';
  input?: GoogleSqladminInstancesDrReplicasListInput | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesSslCertsEnsureCall {
  action: 'google.sqladmin.instances.sslCerts.ensure' | 'google.sqladmin.instances.sslCerts.delete' | 'google.sqladmin.instances.sslCerts.describe' | 'instances.sslCerts.ensure' | 'instances.sslCerts.delete' | 'instances.sslCerts.describe';
  input?: GoogleSqladminInstancesSslCerts | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesSslCertsListCall {
  action: 'google.sqladmin.instances.sslCerts.list' | 'instances.sslCerts.list';
  input?: GoogleSqladminInstancesSslCertsListInput | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesUsersEnsureCall {
  action: 'google.sqladmin.instances.users.ensure' | 'google.sqladmin.instances.users.delete' | 'google.sqladmin.instances.users.describe' | 'instances.users.ensure' | 'instances.users.delete' | 'instances.users.describe';
  input?: GoogleSqladminInstancesUsers | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleSqladminInstancesUsersListCall {
  action: 'google.sqladmin.instances.users.list' | 'instances.users.list';
  input?: GoogleSqladminInstancesUsersListInput | Open;
  service?: Service<'sqladmin'>;
}

interface GoogleStorageBucketsEnsureCall {
  action: 'google.storage.buckets.ensure' | 'google.storage.buckets.delete' | 'google.storage.buckets.describe' | 'buckets.ensure' | 'buckets.delete' | 'buckets.describe';
  input?: GoogleStorageBuckets | Open;
  service?: Service<'storage'>;
}

interface GoogleStorageBucketsListCall {
  action: 'google.storage.buckets.list' | 'buckets.list';
  input?: GoogleStorageBucketsListInput | Open;
  service?: Service<'storage'>;
}

interface GoogleStorageBucketsNotificationConfigsEnsureCall {
  action: 'google.storage.buckets.notificationConfigs.ensure' | 'google.storage.buckets.notificationConfigs.delete' | 'google.storage.buckets.notificationConfigs.describe' | 'buckets.notificationConfigs.ensure' | 'buckets.notificationConfigs.delete' | 'buckets.notificationConfigs.describe';
  input?: GoogleStorageBucketsNotificationConfigs | Open;
  service?: Service<'storage'>;
}

interface GoogleStorageBucketsNotificationConfigsListCall {
  action: 'google.storage.buckets.notificationConfigs.list' | 'buckets.notificationConfigs.list';
  input?: GoogleStorageBucketsNotificationConfigsListInput | Open;
  service?: Service<'storage'>;
}

interface GoogleStorageBucketsObjectsEnsureCall {
  action: 'google.storage.buckets.objects.ensure' | 'google.storage.buckets.objects.delete' | 'google.storage.buckets.objects.describe' | 'buckets.objects.ensure' | 'buckets.objects.delete' | 'buckets.objects.describe';
  input?: GoogleStorageBucketsObjects | Open;
  service?: Service<'storage'>;
}

interface GoogleStorageBucketsObjectsListCall {
  action: 'google.storage.buckets.objects.list' | 'buckets.objects.list';
  input?: GoogleStorageBucketsObjectsListInput | Open;
  service?: Service<'storage'>;
}

interface GoogleStorageHmacKeysEnsureCall {
  action: 'google.storage.hmacKeys.ensure' | 'google.storage.hmacKeys.delete' | 'google.storage.hmacKeys.describe' | 'hmacKeys.ensure' | 'hmacKeys.delete' | 'hmacKeys.describe';
  input?: GoogleStorageHmacKeys | Open;
  service?: Service<'storage'>;
}

interface GoogleStorageHmacKeysListCall {
  action: 'google.storage.hmacKeys.list' | 'hmacKeys.list';
  input?: GoogleStorageHmacKeysListInput | Open;
  service?: Service<'storage'>;
}

interface GoogleTpuNodesEnsureCall {
  action: 'google.tpu.nodes.ensure' | 'google.tpu.nodes.delete' | 'google.tpu.nodes.describe' | 'nodes.ensure' | 'nodes.delete' | 'nodes.describe';
  input?: GoogleTpuNodes | Open;
  service?: Service<'tpu'>;
}

interface GoogleTpuNodesListCall {
  action: 'google.tpu.nodes.list' | 'nodes.list';
  input?: GoogleTpuNodesListInput | Open;
  service?: Service<'tpu'>;
}

interface GoogleVpcaccessConnectorsEnsureCall {
  action: 'google.vpcaccess.connectors.ensure' | 'google.vpcaccess.connectors.delete' | 'google.vpcaccess.connectors.describe' | 'connectors.ensure' | 'connectors.delete' | 'connectors.describe';
  input?: GoogleVpcaccessConnectors | Open;
  service?: Service<'vpcaccess'>;
}

interface GoogleVpcaccessConnectorsListCall {
  action: 'google.vpcaccess.connectors.list' | 'connectors.list';
  input?: GoogleVpcaccessConnectorsListInput | Open;
  service?: Service<'vpcaccess'>;
}

interface YandexComputeInstanceEnsureCall {
  action: 'yandex.compute.instance.ensure';
  input?: YandexComputeInstanceEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexComputeInstanceDeleteCall {
  action: 'yandex.compute.instance.delete' | 'yandex.compute.instance.list';
  input?: YandexComputeInstanceDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexComputeInstanceGetCall {
  action: 'yandex.compute.instance.get';
  input?: YandexComputeInstanceGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexComputeDiskEnsureCall {
  action: 'yandex.compute.disk.ensure';
  input?: YandexComputeDiskEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexComputeDiskDeleteCall {
  action: 'yandex.compute.disk.delete' | 'yandex.compute.disk.list';
  input?: YandexComputeDiskDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexComputeDiskGetCall {
  action: 'yandex.compute.disk.get';
  input?: YandexComputeDiskGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcNetworkEnsureCall {
  action: 'yandex.vpc.network.ensure';
  input?: YandexVpcNetworkEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcNetworkDeleteCall {
  action: 'yandex.vpc.network.delete' | 'yandex.vpc.network.list';
  input?: YandexVpcNetworkDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcNetworkGetCall {
  action: 'yandex.vpc.network.get';
  input?: YandexVpcNetworkGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcSubnetEnsureCall {
  action: 'yandex.vpc.subnet.ensure';
  input?: YandexVpcSubnetEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcSubnetDeleteCall {
  action: 'yandex.vpc.subnet.delete' | 'yandex.vpc.subnet.list';
  input?: YandexVpcSubnetDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcSubnetGetCall {
  action: 'yandex.vpc.subnet.get';
  input?: YandexVpcSubnetGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcAddressEnsureCall {
  action: 'yandex.vpc.address.ensure';
  input?: YandexVpcAddressEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcAddressDeleteCall {
  action: 'yandex.vpc.address.delete' | 'yandex.vpc.address.list';
  input?: YandexVpcAddressDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcAddressGetCall {
  action: 'yandex.vpc.address.get';
  input?: YandexVpcAddressGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcSecurityGroupEnsureCall {
  action: 'yandex.vpc.security_group.ensure';
  input?: YandexVpcSecurityGroupEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcSecurityGroupDeleteCall {
  action: 'yandex.vpc.security_group.delete' | 'yandex.vpc.security_group.list';
  input?: YandexVpcSecurityGroupDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcSecurityGroupGetCall {
  action: 'yandex.vpc.security_group.get';
  input?: YandexVpcSecurityGroupGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexCertificatemanagerCertificateEnsureCall {
  action: 'yandex.certificatemanager.certificate.ensure';
  input?: YandexCertificatemanagerCertificateEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexCertificatemanagerCertificateDeleteCall {
  action: 'yandex.certificatemanager.certificate.delete' | 'yandex.certificatemanager.certificate.list';
  input?: YandexCertificatemanagerCertificateDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexCertificatemanagerCertificateGetCall {
  action: 'yandex.certificatemanager.certificate.get';
  input?: YandexCertificatemanagerCertificateGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexCloudregistryRegistryEnsureCall {
  action: 'yandex.cloudregistry.registry.ensure';
  input?: YandexCloudregistryRegistryEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexCloudregistryRegistryDeleteCall {
  action: 'yandex.cloudregistry.registry.delete' | 'yandex.cloudregistry.registry.list';
  input?: YandexCloudregistryRegistryDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexCloudregistryRegistryGetCall {
  action: 'yandex.cloudregistry.registry.get';
  input?: YandexCloudregistryRegistryGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexDnsRecordSetEnsureCall {
  action: 'yandex.dns.record_set.ensure';
  input?: YandexDnsRecordSetEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexDnsRecordSetDeleteCall {
  action: 'yandex.dns.record_set.delete';
  input?: YandexDnsRecordSetDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexDnsZoneEnsureCall {
  action: 'yandex.dns.zone.ensure';
  input?: YandexDnsZoneEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexDnsZoneDeleteCall {
  action: 'yandex.dns.zone.delete' | 'yandex.dns.zone.list';
  input?: YandexDnsZoneDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexDnsZoneGetCall {
  action: 'yandex.dns.zone.get';
  input?: YandexDnsZoneGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamAccessKeyEnsureCall {
  action: 'yandex.iam.access_key.ensure';
  input?: YandexIamAccessKeyEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamAccessKeyDeleteCall {
  action: 'yandex.iam.access_key.delete';
  input?: YandexIamAccessKeyDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamAuthorizedKeyEnsureCall {
  action: 'yandex.iam.authorized_key.ensure';
  input?: YandexIamAuthorizedKeyEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamAuthorizedKeyDeleteCall {
  action: 'yandex.iam.authorized_key.delete';
  input?: YandexIamAuthorizedKeyDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamGrantEnsureCall {
  action: 'yandex.iam.grant.ensure';
  input?: YandexIamGrantEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamGrantDeleteCall {
  action: 'yandex.iam.grant.delete';
  input?: YandexIamGrantDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamServiceAccountEnsureCall {
  action: 'yandex.iam.service_account.ensure';
  input?: YandexIamServiceAccountEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamServiceAccountDeleteCall {
  action: 'yandex.iam.service_account.delete' | 'yandex.iam.service_account.list';
  input?: YandexIamServiceAccountDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexIamServiceAccountGetCall {
  action: 'yandex.iam.service_account.get';
  input?: YandexIamServiceAccountGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKmsKeyEnsureCall {
  action: 'yandex.kms.key.ensure';
  input?: YandexKmsKeyEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKmsKeyDeleteCall {
  action: 'yandex.kms.key.delete' | 'yandex.kms.key.list';
  input?: YandexKmsKeyDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKmsKeyGetCall {
  action: 'yandex.kms.key.get';
  input?: YandexKmsKeyGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKubernetesClusterEnsureCall {
  action: 'yandex.kubernetes.cluster.ensure';
  input?: YandexKubernetesClusterEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKubernetesClusterDeleteCall {
  action: 'yandex.kubernetes.cluster.delete' | 'yandex.kubernetes.cluster.list';
  input?: YandexKubernetesClusterDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKubernetesClusterGetCall {
  action: 'yandex.kubernetes.cluster.get';
  input?: YandexKubernetesClusterGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKubernetesNodeGroupEnsureCall {
  action: 'yandex.kubernetes.node_group.ensure';
  input?: YandexKubernetesNodeGroupEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKubernetesNodeGroupDeleteCall {
  action: 'yandex.kubernetes.node_group.delete' | 'yandex.kubernetes.node_group.list';
  input?: YandexKubernetesNodeGroupDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexKubernetesNodeGroupGetCall {
  action: 'yandex.kubernetes.node_group.get';
  input?: YandexKubernetesNodeGroupGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoadbalancerNetworkBalancerEnsureCall {
  action: 'yandex.loadbalancer.network_balancer.ensure';
  input?: YandexLoadbalancerNetworkBalancerEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoadbalancerNetworkBalancerDeleteCall {
  action: 'yandex.loadbalancer.network_balancer.delete' | 'yandex.loadbalancer.network_balancer.list';
  input?: YandexLoadbalancerNetworkBalancerDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoadbalancerNetworkBalancerGetCall {
  action: 'yandex.loadbalancer.network_balancer.get';
  input?: YandexLoadbalancerNetworkBalancerGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoadbalancerTargetGroupEnsureCall {
  action: 'yandex.loadbalancer.target_group.ensure';
  input?: YandexLoadbalancerTargetGroupEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoadbalancerTargetGroupDeleteCall {
  action: 'yandex.loadbalancer.target_group.delete' | 'yandex.loadbalancer.target_group.list';
  input?: YandexLoadbalancerTargetGroupDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoadbalancerTargetGroupGetCall {
  action: 'yandex.loadbalancer.target_group.get';
  input?: YandexLoadbalancerTargetGroupGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLockboxSecretEnsureCall {
  action: 'yandex.lockbox.secret.ensure';
  input?: YandexLockboxSecretEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLockboxSecretDeleteCall {
  action: 'yandex.lockbox.secret.delete' | 'yandex.lockbox.secret.list';
  input?: YandexLockboxSecretDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLockboxSecretGetCall {
  action: 'yandex.lockbox.secret.get';
  input?: YandexLockboxSecretGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLockboxVersionEnsureCall {
  action: 'yandex.lockbox.version.ensure';
  input?: YandexLockboxVersionEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLockboxVersionDeleteCall {
  action: 'yandex.lockbox.version.delete';
  input?: YandexLockboxVersionDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoggingGroupEnsureCall {
  action: 'yandex.logging.group.ensure';
  input?: YandexLoggingGroupEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoggingGroupDeleteCall {
  action: 'yandex.logging.group.delete' | 'yandex.logging.group.list';
  input?: YandexLoggingGroupDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexLoggingGroupGetCall {
  action: 'yandex.logging.group.get';
  input?: YandexLoggingGroupGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexPostgresqlClusterEnsureCall {
  action: 'yandex.postgresql.cluster.ensure';
  input?: YandexPostgresqlClusterEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexPostgresqlClusterDeleteCall {
  action: 'yandex.postgresql.cluster.delete' | 'yandex.postgresql.cluster.list';
  input?: YandexPostgresqlClusterDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexPostgresqlClusterGetCall {
  action: 'yandex.postgresql.cluster.get';
  input?: YandexPostgresqlClusterGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexPostgresqlDatabaseEnsureCall {
  action: 'yandex.postgresql.database.ensure';
  input?: YandexPostgresqlDatabaseEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexPostgresqlDatabaseDeleteCall {
  action: 'yandex.postgresql.database.delete';
  input?: YandexPostgresqlDatabaseDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexPostgresqlUserEnsureCall {
  action: 'yandex.postgresql.user.ensure';
  input?: YandexPostgresqlUserEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexPostgresqlUserDeleteCall {
  action: 'yandex.postgresql.user.delete';
  input?: YandexPostgresqlUserDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexResourcemanagerFolderEnsureCall {
  action: 'yandex.resourcemanager.folder.ensure';
  input?: YandexResourcemanagerFolderEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexResourcemanagerFolderDeleteCall {
  action: 'yandex.resourcemanager.folder.delete' | 'yandex.resourcemanager.folder.list';
  input?: YandexResourcemanagerFolderDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexResourcemanagerFolderGetCall {
  action: 'yandex.resourcemanager.folder.get';
  input?: YandexResourcemanagerFolderGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessApiGatewayEnsureCall {
  action: 'yandex.serverless.api_gateway.ensure';
  input?: YandexServerlessApiGatewayEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessApiGatewayDeleteCall {
  action: 'yandex.serverless.api_gateway.delete' | 'yandex.serverless.api_gateway.list';
  input?: YandexServerlessApiGatewayDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessApiGatewayGetCall {
  action: 'yandex.serverless.api_gateway.get';
  input?: YandexServerlessApiGatewayGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessContainerEnsureCall {
  action: 'yandex.serverless.container.ensure';
  input?: YandexServerlessContainerEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessContainerDeleteCall {
  action: 'yandex.serverless.container.delete' | 'yandex.serverless.container.list';
  input?: YandexServerlessContainerDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessContainerGetCall {
  action: 'yandex.serverless.container.get';
  input?: YandexServerlessContainerGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessFunctionEnsureCall {
  action: 'yandex.serverless.function.ensure';
  input?: YandexServerlessFunctionEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessFunctionDeleteCall {
  action: 'yandex.serverless.function.delete' | 'yandex.serverless.function.list';
  input?: YandexServerlessFunctionDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessFunctionGetCall {
  action: 'yandex.serverless.function.get';
  input?: YandexServerlessFunctionGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessTriggerEnsureCall {
  action: 'yandex.serverless.trigger.ensure';
  input?: YandexServerlessTriggerEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessTriggerDeleteCall {
  action: 'yandex.serverless.trigger.delete' | 'yandex.serverless.trigger.list';
  input?: YandexServerlessTriggerDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexServerlessTriggerGetCall {
  action: 'yandex.serverless.trigger.get';
  input?: YandexServerlessTriggerGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexStorageBucketEnsureCall {
  action: 'yandex.storage.bucket.ensure';
  input?: YandexStorageBucketEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexStorageBucketDeleteCall {
  action: 'yandex.storage.bucket.delete' | 'yandex.storage.bucket.list';
  input?: YandexStorageBucketDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexStorageBucketGetCall {
  action: 'yandex.storage.bucket.get';
  input?: YandexStorageBucketGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcGatewayEnsureCall {
  action: 'yandex.vpc.gateway.ensure';
  input?: YandexVpcGatewayEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcGatewayDeleteCall {
  action: 'yandex.vpc.gateway.delete' | 'yandex.vpc.gateway.list';
  input?: YandexVpcGatewayDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcGatewayGetCall {
  action: 'yandex.vpc.gateway.get';
  input?: YandexVpcGatewayGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcRouteTableEnsureCall {
  action: 'yandex.vpc.route_table.ensure';
  input?: YandexVpcRouteTableEnsureInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcRouteTableDeleteCall {
  action: 'yandex.vpc.route_table.delete' | 'yandex.vpc.route_table.list';
  input?: YandexVpcRouteTableDeleteInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexVpcRouteTableGetCall {
  action: 'yandex.vpc.route_table.get';
  input?: YandexVpcRouteTableGetInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface YandexInventoryDiscoverCall {
  action: 'yandex.inventory.discover';
  input?: YandexInventoryDiscoverInput | Open;
  service?: undefined;
  project?: never;
  region?: never;
  zone?: never;
}

interface InfraGkeClusterCall {
  use: 'infra/gke-cluster';
  with?: {
    /** The project's id. */
    project?: Scalar;
    /** The region of the cluster and its subnet. */
    region?: Scalar;
    /** A zone of the region, for a cluster in that zone alone. Without it, the cluster is regional. */
    zone?: Scalar;
    /** The cluster's name, of up to 24 characters. Its nodes run as the service account `<name>-nodes`. */
    name?: Scalar;
    /** The network's full name. By default the project's network `main`. */
    network?: Scalar;
    /** The subnet's full name. By default the region's subnet `main`. */
    subnet?: Scalar;
    /** GKE's release channel, which decides how soon the cluster gets new versions. */
    release_channel?: 'RAPID' | 'REGULAR' | 'STABLE' | Open;
    /** The IP ranges that may reach the control plane's IP address. */
    authorized_networks?: List<Scalar>;
    /** The cluster's node pools beside `system`. Each pool has autoscaling. */
    pools?: List<{
      /** The pool's name. */
      name?: Scalar;
      /** The machine type of the pool's nodes. If you change it, GKE replaces the nodes. */
      machine_type?: Scalar;
      /** The size of each node's boot disk, in GB. */
      disk_gb?: number | Open;
      /** The least number of nodes in each zone. */
      min_nodes?: number | Open;
      /** The greatest number of nodes in each zone. It can't be below `min_nodes`. */
      max_nodes?: number | Open;
      /** With `true`, the pool uses Spot VMs, which are cheaper and which Google may stop. You can't change this for an existing pool. */
      spot?: Flag;
    }>;
  } | Open;
}

interface InfraHttpsLoadBalancerCall {
  use: 'infra/https-load-balancer';
  with?: {
    /** The project's id. */
    project?: Scalar;
    /** The region of the Cloud Run service. */
    region?: Scalar;
    /** The name of the Cloud Run service. */
    service?: Scalar;
    /** The name of the load balancer's resources. */
    name?: Scalar;
    /** The domain name under which the load balancer serves, such as `shop.acme.example`. */
    domain?: Scalar;
    /** Up to 14 more domain names for the same service. */
    aliases?: List<Scalar>;
    /** With `true`, the module creates a Cloud DNS zone with records for `domain` and for the aliases below `domain`. At your registrar, delegate the domain to the servers in the output `name_servers`. */
    create_dns_zone?: Flag;
    /** The name of the Cloud DNS zone that gets the A records. With `create_dns_zone`, the default is the value of `name`. */
    dns_zone?: Scalar;
    /** The project of the DNS zone, if that is not `project`. */
    dns_project?: Scalar;
  } | Open;
}

interface InfraNetworkCall {
  use: 'infra/network';
  with?: {
    /** The project's id. */
    project?: Scalar;
    /** The region of the subnet. */
    region?: Scalar;
    /** The name of the network and of its subnet. */
    name?: Scalar;
    /** The subnet's IP range. You can widen the range later. */
    cidr?: Scalar;
    /** With `true`, the module sets up private services access, which Cloud SQL and Redis need for private addresses. */
    private_services?: Flag;
    /** With `true`, the module adds Cloud NAT, so that machines without a public address can reach the internet. */
    nat?: Flag;
    /** Firewall rules for incoming traffic. */
    allow?: List<{
      /** The last part of the firewall rule's name. */
      name?: Scalar;
      /** The IP range from which the rule allows traffic. */
      from?: Scalar;
      /** The ports to open, or ranges of ports such as `8000-8099`. With an empty list, the module makes no rule. */
      ports?: List<unknown>;
      /** The ports' protocol. */
      protocol?: 'tcp' | 'udp' | Open;
      /** Limits the rule to machines with these network tags. */
      tags?: List<Scalar>;
    }>;
  } | Open;
}

interface InfraPostgresCall {
  use: 'infra/postgres';
  with?: {
    /** The project's id. */
    project?: Scalar;
    /** The instance's region. */
    region?: Scalar;
    /** The instance's name. */
    name?: Scalar;
    /** The full name of a network with private services access. By default the project's network `main`. */
    network?: Scalar;
    /** The major version of PostgreSQL. You can raise it later, but not lower it. */
    version?: number | Open;
    /** The instance's machine type. Changing it restarts the instance. */
    tier?: Scalar;
    /** The disk's least size, in GB. Google enlarges the disk when it fills up. */
    disk_gb?: number | Open;
    /** With `true`, Cloud SQL keeps a standby instance in another zone. */
    high_availability?: Flag;
    /** The databases to create. The output `connection` names the first database of the list. */
    databases?: List<Scalar>;
    /** The database user for your application. Google gives this user the role `cloudsqlsuperuser`. */
    user?: Scalar;
    /** Raise this number to generate a new password. The old password stops working at once. */
    rotation?: number | Open;
    /** Database flags: `{ max_connections: 200 }`. */
    flags?: Mapping<unknown> | Open;
    /** With `true`, Google refuses to delete the instance. An instance that an ephemeral stack creates does not get this protection. */
    deletion_protection?: Flag;
    /** The notification channels that get an alert when the disk is 90% full. */
    alert_channels?: List<Scalar>;
  } | Open;
}

interface InfraProjectCall {
  use: 'infra/project';
  with?: {
    /** The project's id. */
    project?: Scalar;
    /** The project's parent: `organizations/<id>`, `folders/<id>`, or a path such as `folders/by-display-name/web`. Leave it out if the project exists, or if you have no organisation. */
    parent?: Scalar;
    /** The project's name in Google's console. */
    display_name?: Scalar;
    /** The project's labels. */
    labels?: Mapping<unknown> | Open;
    /** The billing account's id. Leave it out if the project has billing, unless you set a `budget`. */
    billing_account?: Scalar;
    /** The APIs to enable. `run` is short for `run.googleapis.com`. A new project has none. */
    services?: List<Scalar>;
    /** The roles to grant on the project, each with its members: `{ roles/viewer: ["group:web@acme.example"] }`. */
    grants?: Mapping<unknown> | Open;
    /** A monthly budget, in the currency of `billing_account`. Google sends a warning at 50, 90 and 100% of the budget, but does not limit spending. */
    budget?: number | Open;
    /** E-mail addresses for alerts. Each address gets a notification channel, which the output `alert_channels` lists. The first five addresses also get the budget's warnings. */
    alert_emails?: List<Scalar>;
  } | Open;
}

interface InfraRunServiceCall {
  use: 'infra/run-service';
  with?: {
    /** The project's id. */
    project?: Scalar;
    /** The service's region. */
    region?: Scalar;
    /** The service's name, of 2 to 26 characters. The service runs as the service account `<name>-run`. */
    name?: Scalar;
    /** The container image. */
    image?: Scalar;
    /** Set it to `true` if another pipeline deploys new images. infra then uses `image` only to create the service. */
    deployed_elsewhere?: Flag;
    /** Who may call the service. `private` admits the `invokers`, and `internal` admits them only from your own networks. `public` admits everybody, and `load-balancer` admits everybody who comes through a load balancer. */
    access?: 'private' | 'internal' | 'public' | 'load-balancer' | Open;
    /** The members who may call a private or internal service. */
    invokers?: List<Scalar>;
    /** The roles that the service's own account gets on the project. */
    roles?: List<Scalar>;
    /** The container's port. */
    port?: number | Open;
    /** The number of CPUs of each instance. */
    cpu?: 1 | 2 | 4 | 6 | 8 | Open;
    /** The memory of each instance, up to 4Gi for each CPU. The default is 512Mi with 1 or 2 CPUs, 2Gi with 4 CPUs, and 4Gi with more CPUs. */
    memory?: Scalar;
    /** The number of instances that keep running without traffic. */
    min_instances?: number | Open;
    /** The greatest number of instances, which limits the cost. It can't be below `min_instances`. */
    max_instances?: number | Open;
    /** Environment variables by name. */
    env?: Mapping<unknown> | Open;
    /** Environment variables from Secret Manager: `{ STRIPE: stripe-key }` sets `STRIPE` to the latest version of the project's secret `stripe-key`. The module lets the service's account read those secrets. */
    env_from?: Mapping<unknown> | Open;
    /** Pass the output `connection` of infra/postgres here. The service then gets the variables `DB_HOST`, `DB_NAME`, `DB_USER` and `DB_PASSWORD`. Your application must connect with TLS. */
    database?: {
      /** The database's private IP address. */
      host?: Scalar;
      /** The database's name. */
      name?: Scalar;
      /** The database user. */
      user?: Scalar;
      /** The full name of the password's secret in this project. */
      secret_name?: Scalar;
      /** The version of the password's secret. With a number in place of `latest`, a new password also deploys a new revision of the service. */
      version?: Scalar;
    } | Open;
    /** The full name of the subnet through which the service reaches private addresses. If `database` is set, the default is the subnet `main`. */
    subnet?: Scalar;
    /** The notification channels that get an alert when the service gives more than one 5xx response a second. */
    alert_channels?: List<Scalar>;
  } | Open;
}

interface InfraYandexContainerCall {
  use: 'infra/yandex-container';
  with?: {
    /** The name of the container and of its service account. */
    name?: Scalar;
    /** The container image. A private image also needs `registry_id` or `registry_folder_id`. */
    image?: Scalar;
    /** The id of the Cloud Registry that has the image. The module lets the container's service account pull from that registry. */
    registry_id?: Scalar;
    /** The id of the folder whose Container Registry (`cr.yandex`) has the image. The module lets the container's service account pull images in that folder. */
    registry_folder_id?: Scalar;
    /** The memory of each instance in MiB, a multiple of 128. */
    memory_mib?: number | Open;
    /** The longest time that a request may take, in seconds. */
    timeout_seconds?: number | Open;
    /** The number of requests that one instance handles at the same time. */
    concurrency?: number | Open;
    /** The number of instances that keep running, and are billed, without traffic. */
    min_instances?: number | Open;
    /** Environment variables, which must not be secrets: `{ LOG_LEVEL: info }`. */
    env?: Mapping<unknown> | Open;
    /** The id of a network that the container must reach, such as that of a private database. The network needs a subnet in every zone. In that network, the container's traffic comes from 198.19.0.0/16. */
    network_id?: Scalar;
    /** Pass the output `connection` of infra/yandex-postgres here. The container then gets the variables `DB_HOST`, `DB_PORT`, `DB_NAME`, `DB_USER` and `DB_PASSWORD`. */
    database?: {
      /** The database's host name. */
      host?: Scalar;
      /** The database's name. */
      name?: Scalar;
      /** The database user. */
      user?: Scalar;
      /** The id of the Lockbox secret whose entry `password` holds the user's password. */
      lockbox_id?: Scalar;
      /** The id of that secret's version. A new version deploys a new revision of the container. */
      version_id?: Scalar;
    } | Open;
    /** With `true`, anybody may invoke the container without signing in. */
    public?: Flag;
  } | Open;
}

interface InfraYandexMachineCall {
  use: 'infra/yandex-machine';
  with?: {
    /** The name of the machine and of its other resources. */
    name?: Scalar;
    /** The availability zone. */
    zone?: Scalar;
    /** The public SSH keys for the image's default user. They are used only when the machine is created. */
    ssh_public_keys?: List<Scalar>;
    /** The public image family for the boot disk. It is used only when the disk is created. */
    image_family?: Scalar;
    /** The number of CPU cores. To change it, create the machine again with `--replace`. */
    cores?: number | Open;
    /** The memory in GiB, a multiple of `cores`. The default is 1 GiB for each core. To change it, create the machine again with `--replace`. */
    memory_gib?: number | Open;
    /** The size of the boot disk, in GiB. You can enlarge the disk later, but not shrink it. */
    disk_gib?: number | Open;
    /** With `true`, infra refuses to delete the boot disk. To delete the disk, first apply `false` here together with `protect: false` on the step that has `use`. */
    protect_disk?: Flag;
    /** The subnet's IP range. */
    cidr?: Scalar;
    /** With `true`, the machine gets a reserved public address, without which it can't reach the internet. To change this, create the machine again with `--replace`. */
    public?: Flag;
    /** The security group's rules for incoming traffic. */
    allow?: List<{
      /** The IP range from which the rule allows traffic. */
      from?: Scalar;
      /** The ports to open. */
      ports?: List<number>;
      /** The ports' protocol. */
      protocol?: 'tcp' | 'udp' | Open;
    }>;
  } | Open;
}

interface InfraYandexPostgresCall {
  use: 'infra/yandex-postgres';
  with?: {
    /** The cluster's name. The Lockbox secret with the password is named `<name>-password`. */
    name?: Scalar;
    /** The network's id. */
    network_id?: Scalar;
    /** One entry for each host. Hosts in two or more zones give high availability. infra can't change the hosts of an existing cluster, so change them by hand. */
    hosts?: List<{
      /** The host's zone. */
      zone_id?: Scalar;
      /** The id of a subnet in the host's zone. */
      subnet_id?: Scalar;
    }>;
    /** The id of a security group that lets the clients reach port 6432. Without it, the network's default group applies, which does not admit serverless containers (198.19.0.0/16). */
    security_group_id?: Scalar;
    /** The major version of PostgreSQL. You can raise it later, but not lower it. */
    version?: number | Open;
    /** The host class, which sets CPUs and memory. Changing it restarts the hosts. */
    resource_preset_id?: Scalar;
    /** The size of each host's SSD, in GiB. You can enlarge the disks later, but not shrink them. */
    disk_gib?: number | Open;
    /** The name of the database to create. */
    database?: Scalar;
    /** The name of the user who owns the database. */
    user?: Scalar;
    /** Raise this number to generate a new password. The old password stops working at once. */
    rotation?: number | Open;
    /** With `true`, Yandex Cloud refuses to delete the cluster. A cluster that an ephemeral stack creates does not get this protection. */
    deletion_protection?: Flag;
  } | Open;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersResourcesEnsureInput {
  /** Required. */
  perimeter?: Scalar;
  config?: 'status' | 'spec' | Open;
  /** Required. */
  resource?: Scalar;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesEnsureInput {
  /** Required. */
  perimeter?: Scalar;
  config?: 'status' | 'spec' | Open;
  /** Required. */
  title?: Scalar;
  /** Required. */
  ingressFrom?: Mapping<unknown> | Open;
  /** Required. */
  ingressTo?: Mapping<unknown> | Open;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersIngressPoliciesDeleteInput {
  /** Required. */
  perimeter?: Scalar;
  config?: 'status' | 'spec' | Open;
  /** Required. */
  title?: Scalar;
  ingressFrom?: Mapping<unknown> | Open;
  ingressTo?: Mapping<unknown> | Open;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesEnsureInput {
  /** Required. */
  perimeter?: Scalar;
  config?: 'status' | 'spec' | Open;
  /** Required. */
  title?: Scalar;
  /** Required. */
  egressFrom?: Mapping<unknown> | Open;
  /** Required. */
  egressTo?: Mapping<unknown> | Open;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersEgressPoliciesDeleteInput {
  /** Required. */
  perimeter?: Scalar;
  config?: 'status' | 'spec' | Open;
  /** Required. */
  title?: Scalar;
  egressFrom?: Mapping<unknown> | Open;
  egressTo?: Mapping<unknown> | Open;
}

interface GoogleBigqueryDatasetsAuthorizationsEnsureInput {
  /** Required. */
  resource?: Scalar;
  /** Required. */
  reader?: Scalar;
  role?: Scalar;
}

interface GoogleCloudbillingProjectsLinkInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** Required. */
  billing_account?: Scalar;
  /** The same as billing_account. */
  billingAccount?: Scalar;
  /** The same as billing_account. */
  billingAccountName?: Scalar;
  /** The same as billing_account. */
  billing_account_name?: Scalar;
}

interface GoogleCloudbillingProjectsUnlinkInput {
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  billing_account?: Scalar;
  /** The same as billing_account. */
  billingAccount?: Scalar;
  /** The same as billing_account. */
  billingAccountName?: Scalar;
  /** The same as billing_account. */
  billing_account_name?: Scalar;
}

interface GoogleIamAuditConfigsEnsureInput {
  /** Required. */
  resource?: Scalar;
  /** Required. */
  service?: Scalar;
  /** Required. */
  auditLogConfigs?: List<{
    /** Required. */
    logType?: 'ADMIN_READ' | 'DATA_READ' | 'DATA_WRITE' | Open;
    exemptedMembers?: List<Scalar>;
  }>;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleIamAuditConfigsDeleteInput {
  /** Required. */
  resource?: Scalar;
  /** Required. */
  service?: Scalar;
  auditLogConfigs?: List<{
    /** Required. */
    logType?: 'ADMIN_READ' | 'DATA_READ' | 'DATA_WRITE' | Open;
    exemptedMembers?: List<Scalar>;
  }>;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleCloudresourcemanagerOrganizationsIamEnsureBindingInput {
  /** Required. */
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  role?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  member?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
  authoritative?: 'roles' | 'policy' | Open;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  roles?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  members?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
}

interface GoogleCloudresourcemanagerOrganizationsIamRemoveBindingInput {
  /** Required. */
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
  /** Required. */
  role?: Scalar;
  /** Required. */
  member?: Scalar;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
}

interface GoogleCloudresourcemanagerOrganizationsIamGetPolicyInput {
  /** Required. */
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleCloudresourcemanagerFoldersIamEnsureBindingInput {
  /** Required. */
  folder?: Scalar;
  /** The same as folder. */
  folder_id?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  role?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  member?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
  authoritative?: 'roles' | 'policy' | Open;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  roles?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  members?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
}

interface GoogleCloudresourcemanagerFoldersIamRemoveBindingInput {
  /** Required. */
  folder?: Scalar;
  /** The same as folder. */
  folder_id?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
  /** Required. */
  role?: Scalar;
  /** Required. */
  member?: Scalar;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
}

interface GoogleCloudresourcemanagerFoldersIamGetPolicyInput {
  /** Required. */
  folder?: Scalar;
  /** The same as folder. */
  folder_id?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleCloudresourcemanagerProjectsIamEnsureBindingInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  role?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  member?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
  authoritative?: 'roles' | 'policy' | Open;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  roles?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  members?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
}

interface GoogleCloudresourcemanagerProjectsIamRemoveBindingInput {
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** Required. */
  role?: Scalar;
  /** Required. */
  member?: Scalar;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
}

interface GoogleCloudresourcemanagerProjectsIamGetPolicyInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
}

interface GoogleCloudbillingBillingAccountsIamEnsureBindingInput {
  /** Required. */
  billing_account?: Scalar;
  /** The same as billing_account. */
  billingAccount?: Scalar;
  /** The same as billing_account. */
  billingAccountName?: Scalar;
  /** The same as billing_account. */
  billing_account_name?: Scalar;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  role?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  member?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
  authoritative?: 'roles' | 'policy' | Open;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  roles?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  members?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
}

interface GoogleCloudbillingBillingAccountsIamRemoveBindingInput {
  /** Required. */
  billing_account?: Scalar;
  /** The same as billing_account. */
  billingAccount?: Scalar;
  /** The same as billing_account. */
  billingAccountName?: Scalar;
  /** The same as billing_account. */
  billing_account_name?: Scalar;
  /** Required. */
  role?: Scalar;
  /** Required. */
  member?: Scalar;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
}

interface GoogleCloudbillingBillingAccountsIamGetPolicyInput {
  /** Required. */
  billing_account?: Scalar;
  /** The same as billing_account. */
  billingAccount?: Scalar;
  /** The same as billing_account. */
  billingAccountName?: Scalar;
  /** The same as billing_account. */
  billing_account_name?: Scalar;
}

interface GoogleCloudresourcemanagerFoldersEnsureInput {
  /** Required. */
  parent?: Scalar;
  /** Required. */
  display_name?: Scalar;
  /** The same as display_name. */
  displayName?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
  was?: {
    display_name?: Scalar;
    /** The same as display_name. */
    displayName?: Scalar;
    parent?: Scalar;
  } | Open;
  undelete?: Flag;
}

interface GoogleCloudresourcemanagerFoldersDeleteInput {
  /** Required. */
  parent?: Scalar;
  /** Required. */
  display_name?: Scalar;
  /** The same as display_name. */
  displayName?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleCloudresourcemanagerFoldersListInput {
  /** Required. */
  parent?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleCloudresourcemanagerOrganizationsGetInput {
  /** Required. */
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleCloudresourcemanagerProjectsEnsureInput {
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  parent?: Scalar;
  display_name?: Scalar;
  /** The same as display_name. */
  displayName?: Scalar;
  labels?: Mapping<unknown> | Open;
  labels_authoritative?: Flag;
  undelete?: Flag;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
}

interface GoogleCloudresourcemanagerProjectsDeleteInput {
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
}

interface GoogleCloudresourcemanagerProjectsDescribeInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
}

interface GoogleComputeProjectsMetadataEnsureInput {
  /** Default: the key `project`. */
  project?: Scalar;
  /** The same as project. */
  project_id?: Scalar;
  /** Required. */
  key?: Scalar;
  /** Required. */
  value?: Scalar;
}

interface GoogleComputeProjectsMetadataDeleteInput {
  /** Required. */
  project?: Scalar;
  /** The same as project. */
  project_id?: Scalar;
  /** Required. */
  key?: Scalar;
  value?: Scalar;
}

interface GoogleComputeSharedVpcHostsEnsureInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** The same as project_id. */
  project?: Scalar;
}

interface GoogleComputeSharedVpcHostsDeleteInput {
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** The same as project_id. */
  project?: Scalar;
}

interface GoogleComputeSharedVpcServiceProjectsEnsureInput {
  /** Required. */
  host_project?: Scalar;
  /** The same as host_project. */
  host?: Scalar;
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** The same as project_id. */
  project?: Scalar;
  /** The same as project_id. */
  service_project?: Scalar;
}

interface GoogleComputeSharedVpcServiceProjectsDeleteInput {
  /** Required. */
  host_project?: Scalar;
  /** The same as host_project. */
  host?: Scalar;
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** The same as project_id. */
  project?: Scalar;
  /** The same as project_id. */
  service_project?: Scalar;
}

interface GoogleIamBindingsEnsureInput {
  /** Required. */
  resource?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  role?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  member?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
  authoritative?: 'roles' | 'policy' | Open;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  roles?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
  /** `role` (or `roles`) and `member` (or `members`) each take a string, a list or a map. `infra` makes one step for each pair of a role and a member: see [grants](playbook.md#grants). */
  members?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
}

interface GoogleIamBindingsDeleteInput {
  /** Required. */
  resource?: Scalar;
  organization?: Scalar;
  /** The same as organization. */
  org_id?: Scalar;
  /** The same as organization. */
  organization_id?: Scalar;
  /** Required. */
  role?: Scalar;
  /** Required. */
  member?: Scalar;
  condition?: {
    /** Required. */
    title?: Scalar;
    description?: Scalar;
    /** Required. */
    expression?: Scalar;
  } | Open;
}

interface GoogleSecretmanagerSecretsVersionsEnsureInput {
  /** Required. */
  secret?: Scalar;
  /** The same as secret. */
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** The same as project. */
  project_id?: Scalar;
  generate?: {
    length?: number | Numeral | Open;
  } | Open;
  data?: Scalar;
  revision?: Scalar;
}

interface GoogleSecretmanagerSecretsVersionsDeleteInput {
  /** Required. */
  secret?: Scalar;
  /** The same as secret. */
  parent?: Scalar;
  project?: Scalar;
  /** The same as project. */
  project_id?: Scalar;
  generate?: {
    length?: number | Numeral | Open;
  } | Open;
  data?: Scalar;
  revision?: Scalar;
}

interface GoogleServicenetworkingServicesConnectionsEnsureInput {
  /** Required. */
  network?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** The same as project. */
  project_id?: Scalar;
  service?: Scalar;
  /** The same as service. */
  parent?: Scalar;
  /** Required. */
  reservedPeeringRanges?: List<Scalar>;
  /** The same as reservedPeeringRanges. */
  reserved_peering_ranges?: List<Scalar>;
}

interface GoogleServicenetworkingServicesConnectionsDeleteInput {
  /** Required. */
  network?: Scalar;
  project?: Scalar;
  /** The same as project. */
  project_id?: Scalar;
  service?: Scalar;
  /** The same as service. */
  parent?: Scalar;
  reservedPeeringRanges?: List<Scalar>;
  /** The same as reservedPeeringRanges. */
  reserved_peering_ranges?: List<Scalar>;
}

interface GoogleServiceusageServiceIdentitiesEnsureInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** The same as project_id. */
  project?: Scalar;
  /** Required. */
  service?: Scalar;
  /** The same as service. */
  service_name?: Scalar;
}

interface GoogleServiceusageServiceIdentitiesDeleteInput {
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** The same as project_id. */
  project?: Scalar;
  /** Required. */
  service?: Scalar;
  /** The same as service. */
  service_name?: Scalar;
}

interface GoogleServiceusageServicesEnableInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** Required. */
  service_name?: Scalar;
  /** The same as service_name. */
  service?: Scalar;
  /** To name several APIs, list them under `services` instead of `service_name`. `infra` makes one step for each API. */
  services?: Scalar | List<Scalar> | Mapping<Scalar | List<Scalar>>;
}

interface GoogleServiceusageServicesDisableInput {
  /** Required. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
  /** Required. */
  service_name?: Scalar;
  /** The same as service_name. */
  service?: Scalar;
}

interface GoogleServiceusageServicesListEnabledInput {
  /** Default: the key `project`. */
  project_id?: Scalar;
  /** The same as project_id. */
  projectId?: Scalar;
}

interface GoogleAccesscontextmanagerAccessPolicies {
  name?: Scalar;
  /** Required. */
  parent?: Scalar;
  scopes?: List<Scalar>;
  /** Required. */
  title?: Scalar;
}

interface GoogleAccesscontextmanagerAccessPoliciesListInput {
  parent?: Scalar;
}

interface GoogleAccesscontextmanagerAccessPoliciesAccessLevels {
  name?: Scalar;
  accessPolicy?: Scalar;
  policy?: Scalar;
  basic?: AccesscontextmanagerV1BasicLevel | Open;
  custom?: AccesscontextmanagerV1CustomLevel | Open;
  description?: Scalar;
  title?: Scalar;
  parent?: Scalar;
}

interface GoogleAccesscontextmanagerAccessPoliciesAccessLevelsListInput {
  parent?: Scalar;
  accessPolicy?: Scalar;
  policy?: Scalar;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimeters {
  name?: Scalar;
  accessPolicy?: Scalar;
  policy?: Scalar;
  description?: Scalar;
  etag?: Scalar;
  perimeterType?: 'PERIMETER_TYPE_REGULAR' | 'PERIMETER_TYPE_BRIDGE' | Open;
  spec?: AccesscontextmanagerV1ServicePerimeterConfig | Open;
  status?: AccesscontextmanagerV1ServicePerimeterConfig | Open;
  title?: Scalar;
  useExplicitDryRunSpec?: Flag;
  parent?: Scalar;
}

interface GoogleAccesscontextmanagerAccessPoliciesServicePerimetersListInput {
  parent?: Scalar;
  accessPolicy?: Scalar;
  policy?: Scalar;
}

interface GoogleAiplatformIndexes {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  description?: Scalar;
  /** Required. */
  displayName?: Scalar;
  encryptionSpec?: AiplatformV1EncryptionSpec | Open;
  etag?: Scalar;
  indexUpdateMethod?: 'BATCH_UPDATE' | 'STREAM_UPDATE' | Unspecified | Open;
  labels?: Mapping<Scalar> | Open;
  metadata?: unknown;
  metadataSchemaUri?: Scalar;
  zone?: Scalar;
}

interface GoogleAiplatformIndexesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleAlloydbClusters {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  annotations?: Mapping<Scalar> | Open;
  automatedBackupPolicy?: AlloydbV1AutomatedBackupPolicy | Open;
  continuousBackupConfig?: AlloydbV1ContinuousBackupConfig | Open;
  databaseVersion?: 'POSTGRES_13' | 'POSTGRES_14' | 'POSTGRES_15' | 'POSTGRES_16' | 'POSTGRES_17' | 'POSTGRES_18' | Unspecified | Open;
  dataplexConfig?: AlloydbV1DataplexConfig | Open;
  displayName?: Scalar;
  encryptionConfig?: AlloydbV1EncryptionConfig | Open;
  etag?: Scalar;
  initialUser?: AlloydbV1UserPassword | Open;
  labels?: Mapping<Scalar> | Open;
  maintenanceUpdatePolicy?: AlloydbV1MaintenanceUpdatePolicy | Open;
  maintenanceVersionSelectionPolicy?: 'MAINTENANCE_VERSION_SELECTION_POLICY_LATEST' | 'MAINTENANCE_VERSION_SELECTION_POLICY_DEFAULT' | Unspecified | Open;
  /** Required. Takes a short name of networks. */
  network?: Scalar;
  networkConfig?: AlloydbV1NetworkConfig | Open;
  pscConfig?: AlloydbV1PscConfig | Open;
  secondaryConfig?: AlloydbV1SecondaryConfig | Open;
  sslConfig?: AlloydbV1SslConfig | Open;
  subscriptionType?: 'STANDARD' | 'TRIAL' | Unspecified | Open;
  tags?: Mapping<Scalar> | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleAlloydbClustersListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleAlloydbClustersInstances {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  cluster?: Scalar;
  region?: Scalar;
  activationPolicy?: 'ALWAYS' | 'NEVER' | Unspecified | Open;
  annotations?: Mapping<Scalar> | Open;
  availabilityType?: 'ZONAL' | 'REGIONAL' | Unspecified | Open;
  clientConnectionConfig?: AlloydbV1ClientConnectionConfig | Open;
  connectionPoolConfig?: AlloydbV1ConnectionPoolConfig | Open;
  dataApiAccess?: 'DEFAULT_DATA_API_ENABLED_FOR_GOOGLE_CLOUD_SERVICES' | 'DISABLED' | 'ENABLED' | Open;
  databaseFlags?: Mapping<Scalar> | Open;
  displayName?: Scalar;
  etag?: Scalar;
  gceZone?: Scalar;
  /** Required. */
  instanceType?: 'PRIMARY' | 'READ_POOL' | 'SECONDARY' | Unspecified | Open;
  labels?: Mapping<Scalar> | Open;
  machineConfig?: AlloydbV1MachineConfig | Open;
  networkConfig?: AlloydbV1InstanceNetworkConfig | Open;
  observabilityConfig?: AlloydbV1ObservabilityInstanceConfig | Open;
  pscInstanceConfig?: AlloydbV1PscInstanceConfig | Open;
  queryInsightsConfig?: AlloydbV1QueryInsightsInstanceConfig | Open;
  readPoolConfig?: AlloydbV1ReadPoolConfig | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleAlloydbClustersInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  cluster?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleArtifactregistryRepositories {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  cleanupPolicies?: Mapping<ArtifactregistryV1CleanupPolicy | Open> | Open;
  cleanupPolicyDryRun?: Flag;
  description?: Scalar;
  disallowUnspecifiedMode?: Flag;
  dockerConfig?: ArtifactregistryV1DockerRepositoryConfig | Open;
  format?: 'DOCKER' | 'MAVEN' | 'NPM' | 'APT' | 'YUM' | 'GOOGET' | 'PYTHON' | 'KFP' | 'GO' | 'GENERIC' | 'RUBY' | 'CONDA' | Unspecified | Open;
  kmsKeyName?: Scalar;
  labels?: Mapping<Scalar> | Open;
  mavenConfig?: ArtifactregistryV1MavenRepositoryConfig | Open;
  mode?: 'STANDARD_REPOSITORY' | 'VIRTUAL_REPOSITORY' | 'REMOTE_REPOSITORY' | 'AOSS_REPOSITORY' | 'ASSURED_OSS_REPOSITORY' | Unspecified | Open;
  platformLogsConfig?: ArtifactregistryV1PlatformLogsConfig | Open;
  remoteRepositoryConfig?: ArtifactregistryV1RemoteRepositoryConfig | Open;
  virtualRepositoryConfig?: ArtifactregistryV1VirtualRepositoryConfig | Open;
  vulnerabilityScanningConfig?: ArtifactregistryV1VulnerabilityScanningConfig | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleArtifactregistryRepositoriesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleBigqueryDatasets {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  access?: List<BigqueryV2DatasetAccess>;
  /** Required. */
  datasetReference?: BigqueryV2DatasetReference | Open;
  defaultCollation?: Scalar;
  defaultEncryptionConfiguration?: BigqueryV2EncryptionConfiguration | Open;
  defaultPartitionExpirationMs?: Numeric;
  defaultRoundingMode?: 'ROUND_HALF_AWAY_FROM_ZERO' | 'ROUND_HALF_EVEN' | Unspecified | Open;
  defaultTableExpirationMs?: Numeric;
  description?: Scalar;
  externalCatalogDatasetOptions?: BigqueryV2ExternalCatalogDatasetOptions | Open;
  externalDatasetReference?: BigqueryV2ExternalDatasetReference | Open;
  failoverReservationId?: Scalar;
  friendlyName?: Scalar;
  isCaseInsensitive?: Flag;
  labels?: Mapping<Scalar> | Open;
  linkedDatasetSource?: BigqueryV2LinkedDatasetSource | Open;
  location?: Scalar;
  maxTimeTravelHours?: Numeric;
  replicas?: List<BigqueryV2Replica>;
  resourceTags?: Mapping<Scalar> | Open;
  storageBillingModel?: 'LOGICAL' | 'PHYSICAL' | Unspecified | Open;
  parent?: Scalar;
}

interface GoogleBigqueryDatasetsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleBigqueryDatasetsTables {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  dataset?: Scalar;
  biglakeConfiguration?: BigqueryV2BigLakeConfiguration | Open;
  clustering?: BigqueryV2Clustering | Open;
  defaultCollation?: Scalar;
  defaultRoundingMode?: 'ROUND_HALF_AWAY_FROM_ZERO' | 'ROUND_HALF_EVEN' | Unspecified | Open;
  description?: Scalar;
  encryptionConfiguration?: BigqueryV2EncryptionConfiguration | Open;
  expirationTime?: Numeric;
  externalCatalogTableOptions?: BigqueryV2ExternalCatalogTableOptions | Open;
  externalDataConfiguration?: BigqueryV2ExternalDataConfiguration | Open;
  friendlyName?: Scalar;
  kind?: Scalar;
  labels?: Mapping<Scalar> | Open;
  managedTableType?: 'NATIVE' | 'BIGLAKE' | Unspecified | Open;
  materializedView?: BigqueryV2MaterializedViewDefinition | Open;
  maxStaleness?: Scalar;
  model?: BigqueryV2ModelDefinition | Open;
  partitionDefinition?: BigqueryV2PartitioningDefinition | Open;
  rangePartitioning?: BigqueryV2RangePartitioning | Open;
  requirePartitionFilter?: Flag;
  resourceTags?: Mapping<Scalar> | Open;
  schema?: BigqueryV2TableSchema | Open;
  tableConstraints?: BigqueryV2TableConstraints | Open;
  /** Required. */
  tableReference?: BigqueryV2TableReference | Open;
  tableReplicationInfo?: BigqueryV2TableReplicationInfo | Open;
  timePartitioning?: BigqueryV2TimePartitioning | Open;
  view?: BigqueryV2ViewDefinition | Open;
  parent?: Scalar;
}

interface GoogleBigqueryDatasetsTablesListInput {
  parent?: Scalar;
  project?: Scalar;
  dataset?: Scalar;
}

interface GoogleBigquerydatatransferTransferConfigs {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  location?: Scalar;
  dataRefreshWindowDays?: Numeric;
  dataSourceId?: Scalar;
  destinationDatasetId?: Scalar;
  disabled?: Flag;
  displayName?: Scalar;
  emailPreferences?: BigquerydatatransferV1EmailPreferences | Open;
  encryptionConfiguration?: BigquerydatatransferV1EncryptionConfiguration | Open;
  managedTableType?: 'NATIVE' | 'BIGLAKE' | Unspecified | Open;
  metadataDestination?: BigquerydatatransferV1MetadataDestination | Open;
  notificationPubsubTopic?: Scalar;
  paramConfig?: BigquerydatatransferV1ParameterConfig | Open;
  params?: Mapping<unknown> | Open;
  schedule?: Scalar;
  scheduleOptions?: BigquerydatatransferV1ScheduleOptions | Open;
  scheduleOptionsV2?: BigquerydatatransferV1ScheduleOptionsV2 | Open;
  userId?: Numeric;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleBigquerydatatransferTransferConfigsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleBigqueryreservationCapacityCommitments {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  edition?: 'STANDARD' | 'ENTERPRISE' | 'ENTERPRISE_PLUS' | Unspecified | Open;
  multiRegionAuxiliary?: Flag;
  plan?: 'FLEX' | 'FLEX_FLAT_RATE' | 'TRIAL' | 'MONTHLY' | 'MONTHLY_FLAT_RATE' | 'ANNUAL' | 'ANNUAL_FLAT_RATE' | 'THREE_YEAR' | 'NONE' | Unspecified | Open;
  renewalPlan?: 'FLEX' | 'FLEX_FLAT_RATE' | 'TRIAL' | 'MONTHLY' | 'MONTHLY_FLAT_RATE' | 'ANNUAL' | 'ANNUAL_FLAT_RATE' | 'THREE_YEAR' | 'NONE' | Unspecified | Open;
  slotCount?: Numeric;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleBigqueryreservationCapacityCommitmentsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleBigtableadminInstancesTables {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  instance?: Scalar;
  automatedBackupPolicy?: BigtableadminV2AutomatedBackupPolicy | Open;
  changeStreamConfig?: BigtableadminV2ChangeStreamConfig | Open;
  columnFamilies?: Mapping<BigtableadminV2ColumnFamily | Open> | Open;
  deletionProtection?: Flag;
  granularity?: 'MILLIS' | 'MICROS' | Unspecified | Open;
  rowKeySchema?: BigtableadminV2TypeStruct | Open;
  tieredStorageConfig?: BigtableadminV2TieredStorageConfig | Open;
  initialSplits?: List<BigtableadminV2Split>;
  /** Required. */
  tableId?: Scalar;
  parent?: Scalar;
}

interface GoogleBigtableadminInstancesTablesListInput {
  parent?: Scalar;
  project?: Scalar;
  instance?: Scalar;
}

interface GoogleBillingbudgetsBudgets {
  name?: Scalar;
  parent?: Scalar;
  billingAccount?: Scalar;
  /** Required. */
  amount?: BillingbudgetsV1BudgetAmount | Open;
  budgetFilter?: BillingbudgetsV1Filter | Open;
  displayName?: Scalar;
  etag?: Scalar;
  notificationsRule?: BillingbudgetsV1NotificationsRule | Open;
  ownershipScope?: 'ALL_USERS' | 'BILLING_ACCOUNT' | Unspecified | Open;
  spendCap?: BillingbudgetsV1SpendCap | Open;
  thresholdRules?: List<BillingbudgetsV1ThresholdRule>;
}

interface GoogleBillingbudgetsBudgetsListInput {
  parent?: Scalar;
  billingAccount?: Scalar;
}

interface GoogleBinaryauthorizationAttestors {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  description?: Scalar;
  etag?: Scalar;
  userOwnedGrafeasNote?: BinaryauthorizationV1UserOwnedGrafeasNote | Open;
  parent?: Scalar;
}

interface GoogleBinaryauthorizationAttestorsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleCloudbuildTriggers {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  location?: Scalar;
  approvalConfig?: CloudbuildV1ApprovalConfig | Open;
  autodetect?: Flag;
  bitbucketServerTriggerConfig?: CloudbuildV1BitbucketServerTriggerConfig | Open;
  build?: CloudbuildV1Build | Open;
  description?: Scalar;
  developerConnectEventConfig?: CloudbuildV1DeveloperConnectEventConfig | Open;
  disabled?: Flag;
  eventType?: 'REPO' | 'WEBHOOK' | 'PUBSUB' | 'MANUAL' | Unspecified | Open;
  filename?: Scalar;
  filter?: Scalar;
  gitFileSource?: CloudbuildV1GitFileSource | Open;
  github?: CloudbuildV1GitHubEventsConfig | Open;
  ignoredFiles?: List<Scalar>;
  includeBuildLogs?: 'INCLUDE_BUILD_LOGS_WITH_STATUS' | Unspecified | Open;
  includedFiles?: List<Scalar>;
  pubsubConfig?: CloudbuildV1PubsubConfig | Open;
  repositoryEventConfig?: CloudbuildV1RepositoryEventConfig | Open;
  resourceName?: Scalar;
  serviceAccount?: Scalar;
  sourceToBuild?: CloudbuildV1GitRepoSource | Open;
  substitutions?: Mapping<Scalar> | Open;
  tags?: List<Scalar>;
  triggerTemplate?: CloudbuildV1RepoSource | Open;
  webhookConfig?: CloudbuildV1WebhookConfig | Open;
  parent?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudbuildTriggersListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudfunctionsFunctions {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  buildConfig?: CloudfunctionsV2BuildConfig | Open;
  description?: Scalar;
  environment?: 'GEN_1' | 'GEN_2' | Unspecified | Open;
  eventTrigger?: CloudfunctionsV2EventTrigger | Open | CloudfunctionsV1EventTrigger;
  kmsKeyName?: Scalar;
  labels?: Mapping<Scalar> | Open;
  serviceConfig?: CloudfunctionsV2ServiceConfig | Open;
  parent?: Scalar;
  zone?: Scalar;
  automaticUpdatePolicy?: CloudfunctionsV1AutomaticUpdatePolicy | Open;
  availableMemoryMb?: Numeric;
  buildEnvironmentVariables?: Mapping<Scalar> | Open;
  buildServiceAccount?: Scalar;
  buildWorkerPool?: Scalar;
  dockerRegistry?: 'CONTAINER_REGISTRY' | 'ARTIFACT_REGISTRY' | Unspecified | Open;
  dockerRepository?: Scalar;
  entryPoint?: Scalar;
  environmentVariables?: Mapping<Scalar> | Open;
  httpsTrigger?: CloudfunctionsV1HttpsTrigger | Open;
  ingressSettings?: 'ALLOW_ALL' | 'ALLOW_INTERNAL_ONLY' | 'ALLOW_INTERNAL_AND_GCLB' | Unspecified | Open;
  maxInstances?: Numeric;
  minInstances?: Numeric;
  network?: Scalar;
  onDeployUpdatePolicy?: CloudfunctionsV1OnDeployUpdatePolicy | Open;
  runtime?: Scalar;
  secretEnvironmentVariables?: List<CloudfunctionsV1SecretEnvVar>;
  secretVolumes?: List<CloudfunctionsV1SecretVolume>;
  serviceAccountEmail?: Scalar;
  sourceArchiveUrl?: Scalar;
  sourceRepository?: CloudfunctionsV1SourceRepository | Open;
  sourceToken?: Scalar;
  sourceUploadUrl?: Scalar;
  timeout?: Seconds;
  vpcConnector?: Scalar;
  vpcConnectorEgressSettings?: 'PRIVATE_RANGES_ONLY' | 'ALL_TRAFFIC' | Unspecified | Open;
}

interface GoogleCloudfunctionsFunctionsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudidentityGroups {
  name?: Scalar;
  /** Required. */
  parent?: Scalar;
  description?: Scalar;
  displayName?: Scalar;
  dynamicGroupMetadata?: CloudidentityV1DynamicGroupMetadata | Open;
  externalIds?: List<CloudidentityV1ExternalId>;
  /** Required. */
  groupKey?: CloudidentityV1EntityKey | Open;
  /** Required. */
  labels?: Mapping<Scalar> | Open;
  authoritative?: Scalar;
}

interface GoogleCloudidentityGroupsListInput {
  parent?: Scalar;
}

interface GoogleCloudidentityGroupsMemberships {
  name?: Scalar;
  parent?: Scalar;
  group?: Scalar;
  /** Required. */
  preferredMemberKey?: CloudidentityV1EntityKey | Open;
  roles?: List<CloudidentityV1MembershipRole>;
  authoritative?: Scalar;
}

interface GoogleCloudidentityGroupsMembershipsListInput {
  parent?: Scalar;
  group?: Scalar;
}

interface GoogleCloudkmsKeyRings {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudkmsKeyRingsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudkmsKeyRingsCryptoKeys {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  keyRing?: Scalar;
  key_ring?: Scalar;
  region?: Scalar;
  cryptoKeyBackend?: Scalar;
  destroyScheduledDuration?: Seconds;
  importOnly?: Flag;
  keyAccessJustificationsPolicy?: CloudkmsV1KeyAccessJustificationsPolicy | Open;
  labels?: Mapping<Scalar> | Open;
  nextRotationTime?: string | null;
  purpose?: 'ENCRYPT_DECRYPT' | 'ASYMMETRIC_SIGN' | 'ASYMMETRIC_DECRYPT' | 'RAW_ENCRYPT_DECRYPT' | 'MAC' | 'KEY_ENCAPSULATION' | 'AES_WRAPPING' | Unspecified | Open;
  rotationPeriod?: Seconds;
  versionTemplate?: CloudkmsV1CryptoKeyVersionTemplate | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudkmsKeyRingsCryptoKeysListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  keyRing?: Scalar;
  key_ring?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersions {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  keyRing?: Scalar;
  cryptoKey?: Scalar;
  region?: Scalar;
  externalProtectionLevelOptions?: CloudkmsV1ExternalProtectionLevelOptions | Open;
  state?: 'PENDING_GENERATION' | 'ENABLED' | 'DISABLED' | 'DESTROYED' | 'DESTROY_SCHEDULED' | 'PENDING_IMPORT' | 'IMPORT_FAILED' | 'GENERATION_FAILED' | 'PENDING_EXTERNAL_DESTRUCTION' | 'EXTERNAL_DESTRUCTION_FAILED' | Unspecified | Open;
  trustedWrappingEnabled?: Flag;
  zone?: Scalar;
}

interface GoogleCloudkmsKeyRingsCryptoKeysCryptoKeyVersionsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  keyRing?: Scalar;
  cryptoKey?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudquotasQuotaPreferences {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  parent?: Scalar;
  contactEmail?: Scalar;
  dimensions?: Mapping<Scalar> | Open;
  etag?: Scalar;
  justification?: Scalar;
  /** Required. */
  quotaConfig?: CloudquotasV1QuotaConfig | Open;
  /** Required. */
  quotaId?: Scalar;
  /** Required. */
  service?: Scalar;
  folder?: Scalar;
  location?: Scalar;
  organization?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudquotasQuotaPreferencesListInput {
  parent?: Scalar;
  folder?: Scalar;
  location?: Scalar;
  organization?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudresourcemanagerLiens {
  name?: Scalar;
  /** Default: the key `project`. */
  parent?: Scalar;
  createTime?: string | null;
  origin?: Scalar;
  reason?: Scalar;
  restrictions?: List<Scalar>;
}

interface GoogleCloudresourcemanagerLiensListInput {
  parent?: Scalar;
}

interface GoogleCloudresourcemanagerTagBindings {
  name?: Scalar;
  parent?: Scalar;
  tagValue?: Scalar;
  tagValueNamespacedName?: Scalar;
}

interface GoogleCloudresourcemanagerTagBindingsListInput {
  parent?: Scalar;
}

interface GoogleCloudresourcemanagerTagKeys {
  name?: Scalar;
  /** Default: the key `project`. */
  parent?: Scalar;
  allowedValuesRegex?: Scalar;
  description?: Scalar;
  etag?: Scalar;
  purpose?: 'GCE_FIREWALL' | 'DATA_GOVERNANCE' | Unspecified | Open;
  purposeData?: Mapping<Scalar> | Open;
  /** Required. */
  shortName?: Scalar;
}

interface GoogleCloudresourcemanagerTagKeysListInput {
  parent?: Scalar;
}

interface GoogleCloudresourcemanagerTagValues {
  name?: Scalar;
  parent?: Scalar;
  description?: Scalar;
  etag?: Scalar;
  /** Required. */
  shortName?: Scalar;
}

interface GoogleCloudresourcemanagerTagValuesListInput {
  parent?: Scalar;
}

interface GoogleCloudschedulerJobs {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  appEngineHttpTarget?: CloudschedulerV1AppEngineHttpTarget | Open;
  attemptDeadline?: Seconds;
  description?: Scalar;
  httpTarget?: CloudschedulerV1HttpTarget | Open;
  pubsubTarget?: CloudschedulerV1PubsubTarget | Open;
  retryConfig?: CloudschedulerV1RetryConfig | Open;
  schedule?: Scalar;
  state?: 'PAUSED' | 'ENABLED' | Unspecified | Open;
  timeZone?: Scalar;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudschedulerJobsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudtasksQueues {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  appEngineRoutingOverride?: CloudtasksV2AppEngineRouting | Open;
  httpTarget?: CloudtasksV2HttpTarget | Open;
  rateLimits?: CloudtasksV2RateLimits | Open;
  retryConfig?: CloudtasksV2RetryConfig | Open;
  stackdriverLoggingConfig?: CloudtasksV2StackdriverLoggingConfig | Open;
  state?: 'PAUSED' | 'RUNNING' | Unspecified | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleCloudtasksQueuesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleComposerEnvironments {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  config?: ComposerV1EnvironmentConfig | Open;
  labels?: Mapping<Scalar> | Open;
  mode?: 'DEVELOPMENT' | Unspecified | Open;
  state?: 'CREATING' | 'RUNNING' | 'UPDATING' | 'HIBERNATED' | 'DELETING' | 'ERROR' | Unspecified | Open;
  storageConfig?: ComposerV1StorageConfig | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleComposerEnvironmentsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeAddresses {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  address?: Scalar;
  addressType?: 'EXTERNAL' | 'INTERNAL' | 'UNSPECIFIED_TYPE' | Open;
  description?: Scalar;
  ipCollection?: Scalar;
  ipVersion?: 'IPV4' | 'IPV6' | 'UNSPECIFIED_VERSION' | Open;
  ipv6EndpointType?: 'NETLB' | 'VM' | Open;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  /** Takes a short name of networks. */
  network?: Scalar;
  networkAttachment?: Scalar;
  networkTier?: 'FIXED_STANDARD' | 'PREMIUM' | 'STANDARD' | 'STANDARD_OVERRIDES_FIXED_STANDARD' | Open;
  prefixLength?: Numeric;
  purpose?: 'DNS_RESOLVER' | 'GCE_ENDPOINT' | 'IPSEC_INTERCONNECT' | 'NAT_AUTO' | 'PASSTHROUGH_LOAD_BALANCER_AVAILABILITY_GROUP0' | 'PASSTHROUGH_LOAD_BALANCER_AVAILABILITY_GROUP1' | 'PRIVATE_SERVICE_CONNECT' | 'SERVERLESS' | 'SHARED_LOADBALANCER_VIP' | 'VPC_PEERING' | Open;
  serviceClassId?: Scalar;
  /** Takes a short name of subnetworks. */
  subnetwork?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeAddressesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeAutoscalers {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  /** Default: the key `zone`. */
  zone?: Scalar;
  autoscalingPolicy?: ComputeV1AutoscalingPolicy | Open;
  description?: Scalar;
  /** Takes a short name of instanceGroupManagers. */
  target?: Scalar;
  parent?: Scalar;
  location?: Scalar;
}

interface GoogleComputeAutoscalersListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
  location?: Scalar;
}

interface GoogleComputeBackendBuckets {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  bucketName?: Scalar;
  cdnPolicy?: ComputeV1BackendBucketCdnPolicy | Open;
  compressionMode?: 'AUTOMATIC' | 'DISABLED' | Open;
  customResponseHeaders?: List<Scalar>;
  description?: Scalar;
  edgeSecurityPolicy?: unknown;
  enableCdn?: Flag;
  loadBalancingScheme?: 'EXTERNAL_MANAGED' | 'INTERNAL_MANAGED' | Open;
  params?: ComputeV1BackendBucketParams | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeBackendBucketsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeBackendServices {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  affinityCookieTtlSec?: Numeric;
  backends?: List<ComputeV1Backend>;
  cdnPolicy?: ComputeV1BackendServiceCdnPolicy | Open;
  circuitBreakers?: ComputeV1CircuitBreakers | Open;
  compressionMode?: 'AUTOMATIC' | 'DISABLED' | Open;
  connectionDraining?: ComputeV1ConnectionDraining | Open;
  connectionTrackingPolicy?: ComputeV1BackendServiceConnectionTrackingPolicy | Open;
  consistentHash?: ComputeV1ConsistentHashLoadBalancerSettings | Open;
  customMetrics?: List<ComputeV1BackendServiceCustomMetric>;
  customRequestHeaders?: List<Scalar>;
  customResponseHeaders?: List<Scalar>;
  description?: Scalar;
  dynamicForwarding?: ComputeV1BackendServiceDynamicForwarding | Open;
  edgeSecurityPolicy?: unknown;
  enableCDN?: Flag;
  externalManagedMigrationState?: 'PREPARE' | 'TEST_ALL_TRAFFIC' | 'TEST_BY_PERCENTAGE' | Open;
  externalManagedMigrationTestingPercentage?: Numeric;
  failoverPolicy?: ComputeV1BackendServiceFailoverPolicy | Open;
  fingerprint?: Scalar;
  haPolicy?: ComputeV1BackendServiceHAPolicy | Open;
  /** Takes a short name of healthChecks. */
  healthChecks?: List<Scalar>;
  iap?: ComputeV1BackendServiceIAP | Open;
  ipAddressSelectionPolicy?: 'IPV4_ONLY' | 'IPV6_ONLY' | 'PREFER_IPV6' | Unspecified | Open;
  loadBalancingScheme?: 'EXTERNAL' | 'EXTERNAL_MANAGED' | 'EXTERNAL_PASSTHROUGH' | 'INTERNAL' | 'INTERNAL_MANAGED' | 'INTERNAL_SELF_MANAGED' | 'INVALID_LOAD_BALANCING_SCHEME' | Open;
  localityLbPolicies?: List<ComputeV1BackendServiceLocalityLoadBalancingPolicyConfig>;
  localityLbPolicy?: 'INVALID_LB_POLICY' | 'LEAST_REQUEST' | 'MAGLEV' | 'ORIGINAL_DESTINATION' | 'RANDOM' | 'RING_HASH' | 'ROUND_ROBIN' | 'WEIGHTED_GCP_RENDEZVOUS' | 'WEIGHTED_MAGLEV' | 'WEIGHTED_ROUND_ROBIN' | Open;
  logConfig?: ComputeV1BackendServiceLogConfig | Open;
  maxStreamDuration?: ComputeV1Duration | Open;
  metadatas?: Mapping<Scalar> | Open;
  /** Takes a short name of networks. */
  network?: Scalar;
  networkPassThroughLbTrafficPolicy?: ComputeV1BackendServiceNetworkPassThroughLbTrafficPolicy | Open;
  orchestrationInfo?: ComputeV1BackendServiceOrchestrationInfo | Open;
  outlierDetection?: ComputeV1OutlierDetection | Open;
  params?: ComputeV1BackendServiceParams | Open;
  port?: Numeric;
  portName?: Scalar;
  protocol?: 'GRPC' | 'H2C' | 'HTTP' | 'HTTP2' | 'HTTPS' | 'SSL' | 'TCP' | 'UDP' | 'UNSPECIFIED' | Open;
  securityPolicy?: unknown;
  securitySettings?: ComputeV1SecuritySettings | Open;
  serviceBindings?: List<Scalar>;
  serviceLbPolicy?: Scalar;
  sessionAffinity?: 'CLIENT_IP' | 'CLIENT_IP_NO_DESTINATION' | 'CLIENT_IP_PORT_PROTO' | 'CLIENT_IP_PROTO' | 'GENERATED_COOKIE' | 'HEADER_FIELD' | 'HTTP_COOKIE' | 'NONE' | 'STRONG_COOKIE_AFFINITY' | Open;
  strongSessionAffinityCookie?: ComputeV1BackendServiceHttpCookie | Open;
  subsetting?: ComputeV1Subsetting | Open;
  timeoutSec?: Numeric;
  tlsSettings?: ComputeV1BackendServiceTlsSettings | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeBackendServicesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeDisks {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  /** Default: the key `zone`. */
  zone?: Scalar;
  accessMode?: 'READ_ONLY_MANY' | 'READ_WRITE_MANY' | 'READ_WRITE_SINGLE' | Open;
  architecture?: 'ARM64' | 'X86_64' | Unspecified | Open;
  asyncPrimaryDisk?: ComputeV1DiskAsyncReplication | Open;
  description?: Scalar;
  diskEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  enableConfidentialCompute?: Flag;
  guestOsFeatures?: List<ComputeV1GuestOsFeature>;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  licenseCodes?: List<Numeric>;
  licenses?: List<Scalar>;
  locationHint?: Scalar;
  options?: Scalar;
  params?: ComputeV1DiskParams | Open;
  physicalBlockSizeBytes?: Numeric;
  provisionedIops?: Numeric;
  provisionedThroughput?: Numeric;
  /** Takes a short name of zones. */
  replicaZones?: List<Scalar>;
  /** Takes a short name of resourcePolicies. */
  resourcePolicies?: List<Scalar>;
  sizeGb?: Numeric;
  /** Takes a short name of disks. */
  sourceDisk?: Scalar;
  sourceImage?: Scalar;
  sourceImageEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  sourceInstantSnapshot?: Scalar;
  sourceMachineImage?: Scalar;
  sourceMachineImageDiskDeviceName?: Scalar;
  sourceMachineImageEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  sourceSnapshot?: Scalar;
  sourceSnapshotEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  sourceStorageObject?: Scalar;
  storagePool?: Scalar;
  /** Takes a short name of diskTypes. */
  type?: Scalar;
  parent?: Scalar;
  location?: Scalar;
}

interface GoogleComputeDisksListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
  location?: Scalar;
}

interface GoogleComputeFirewallPolicies {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  associations?: List<ComputeV1FirewallPolicyAssociation>;
  description?: Scalar;
  displayName?: Scalar;
  fingerprint?: Scalar;
  packetMirroringRules?: List<ComputeV1FirewallPolicyRule>;
  policySource?: 'SYSTEM' | 'USER_DEFINED' | Open;
  policyType?: 'RDMA_ROCE_POLICY' | 'ULL_POLICY' | 'VPC_POLICY' | Open;
  rules?: List<ComputeV1FirewallPolicyRule>;
  shortName?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeFirewallPoliciesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeFirewallPoliciesAssociations {
  name?: Scalar;
  firewallPolicy?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  policy?: Scalar;
  attachmentTarget?: Scalar;
  priority?: Numeric;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeFirewallPoliciesAssociationsListInput {
  parent?: Scalar;
  firewallPolicy?: Scalar;
  project?: Scalar;
  region?: Scalar;
  policy?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeFirewallPoliciesRules {
  name?: Scalar;
  firewallPolicy?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  policy?: Scalar;
  priority?: Numeric;
  action?: Scalar;
  description?: Scalar;
  direction?: 'EGRESS' | 'INGRESS' | Open;
  disabled?: Flag;
  enableLogging?: Flag;
  match?: ComputeV1FirewallPolicyRuleMatcher | Open;
  ruleName?: Scalar;
  securityProfileGroup?: Scalar;
  targetForwardingRules?: List<Scalar>;
  targetResources?: List<Scalar>;
  targetSecureTags?: List<ComputeV1FirewallPolicyRuleSecureTag>;
  targetServiceAccounts?: List<Scalar>;
  targetType?: 'INSTANCES' | 'INTERNAL_MANAGED_LB' | Open;
  tlsInspect?: Flag;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeFirewallPoliciesRulesListInput {
  parent?: Scalar;
  firewallPolicy?: Scalar;
  project?: Scalar;
  region?: Scalar;
  policy?: Scalar;
  priority?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeFirewalls {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  allowed?: List<ComputeV1FirewallAllowed>;
  denied?: List<ComputeV1FirewallDenied>;
  description?: Scalar;
  destinationRanges?: List<Scalar>;
  direction?: 'EGRESS' | 'INGRESS' | Open;
  disabled?: Flag;
  logConfig?: ComputeV1FirewallLogConfig | Open;
  /** Takes a short name of networks. */
  network?: Scalar;
  params?: ComputeV1FirewallParams | Open;
  priority?: Numeric;
  sourceRanges?: List<Scalar>;
  sourceServiceAccounts?: List<Scalar>;
  sourceTags?: List<Scalar>;
  targetServiceAccounts?: List<Scalar>;
  targetTags?: List<Scalar>;
  parent?: Scalar;
}

interface GoogleComputeFirewallsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleComputeForwardingRules {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  IPAddress?: Scalar;
  IPAddresses?: List<Scalar>;
  IPProtocol?: 'AH' | 'ESP' | 'ICMP' | 'L3_DEFAULT' | 'SCTP' | 'TCP' | 'UDP' | Open;
  allPorts?: Flag;
  allowGlobalAccess?: Flag;
  allowPscGlobalAccess?: Flag;
  /** Takes a short name of backendServices. */
  backendService?: Scalar;
  description?: Scalar;
  externalManagedBackendBucketMigrationState?: 'PREPARE' | 'TEST_ALL_TRAFFIC' | 'TEST_BY_PERCENTAGE' | Open;
  externalManagedBackendBucketMigrationTestingPercentage?: Numeric;
  fingerprint?: Scalar;
  ipCollection?: Scalar;
  ipVersion?: 'IPV4' | 'IPV6' | 'UNSPECIFIED_VERSION' | Open;
  isMirroringCollector?: Flag;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  loadBalancingScheme?: 'EXTERNAL' | 'EXTERNAL_MANAGED' | 'EXTERNAL_PASSTHROUGH' | 'INTERNAL' | 'INTERNAL_MANAGED' | 'INTERNAL_SELF_MANAGED' | 'INVALID' | Open;
  metadataFilters?: List<ComputeV1MetadataFilter>;
  /** Takes a short name of networks. */
  network?: Scalar;
  networkTier?: 'FIXED_STANDARD' | 'PREMIUM' | 'STANDARD' | 'STANDARD_OVERRIDES_FIXED_STANDARD' | Open;
  noAutomateDnsZone?: Flag;
  portRange?: Scalar;
  ports?: List<Scalar>;
  serviceDirectoryRegistrations?: List<ComputeV1ForwardingRuleServiceDirectoryRegistration>;
  serviceLabel?: Scalar;
  sourceIpRanges?: List<Scalar>;
  /** Takes a short name of subnetworks. */
  subnetwork?: Scalar;
  /** Takes a short name of targetHttpProxies or targetHttpsProxies or targetSslProxies or targetTcpProxies or targetGrpcProxies or targetPools or targetInstances or targetVpnGateways. */
  target?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeForwardingRulesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeFutureReservations {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `zone`. */
  zone?: Scalar;
  aggregateReservation?: ComputeV1AllocationAggregateReservation | Open;
  autoCreatedReservationsDeleteTime?: Scalar;
  autoCreatedReservationsDuration?: ComputeV1Duration | Open;
  autoDeleteAutoCreatedReservations?: Flag;
  colocationResource?: Scalar;
  commitmentInfo?: ComputeV1FutureReservationCommitmentInfo | Open;
  confidentialComputeType?: 'CONFIDENTIAL_COMPUTE_TYPE_BMSAI' | 'CONFIDENTIAL_COMPUTE_TYPE_TDX' | Unspecified | Open;
  deploymentType?: 'DENSE' | Unspecified | Open;
  description?: Scalar;
  enableEmergentMaintenance?: Flag;
  namePrefix?: Scalar;
  params?: ComputeV1FutureReservationParams | Open;
  planningStatus?: 'DRAFT' | 'SUBMITTED' | Unspecified | Open;
  reservationMode?: 'CALENDAR' | 'DEFAULT' | Unspecified | Open;
  reservationName?: Scalar;
  resourceName?: Scalar;
  schedulingType?: 'GROUPED' | 'INDEPENDENT' | Unspecified | Open;
  shareSettings?: ComputeV1ShareSettings | Open;
  specificReservationRequired?: Flag;
  specificSkuProperties?: ComputeV1FutureReservationSpecificSKUProperties | Open;
  storagePoolProperties?: ComputeV1FutureReservationStoragePoolProperties | Open;
  timeWindow?: ComputeV1FutureReservationTimeWindow | Open;
  parent?: Scalar;
  location?: Scalar;
  region?: Scalar;
}

interface GoogleComputeFutureReservationsListInput {
  parent?: Scalar;
  project?: Scalar;
  zone?: Scalar;
  location?: Scalar;
  region?: Scalar;
}

interface GoogleComputeHealthChecks {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  checkIntervalSec?: Numeric;
  description?: Scalar;
  grpcHealthCheck?: ComputeV1GRPCHealthCheck | Open;
  grpcTlsHealthCheck?: ComputeV1GRPCTLSHealthCheck | Open;
  healthyThreshold?: Numeric;
  http2HealthCheck?: ComputeV1HTTP2HealthCheck | Open;
  httpHealthCheck?: ComputeV1HTTPHealthCheck | Open;
  httpsHealthCheck?: ComputeV1HTTPSHealthCheck | Open;
  logConfig?: ComputeV1HealthCheckLogConfig | Open;
  sourceRegions?: List<Scalar>;
  sslHealthCheck?: ComputeV1SSLHealthCheck | Open;
  tcpHealthCheck?: ComputeV1TCPHealthCheck | Open;
  timeoutSec?: Numeric;
  type?: 'GRPC' | 'GRPC_WITH_TLS' | 'HTTP' | 'HTTP2' | 'HTTPS' | 'INVALID' | 'SSL' | 'TCP' | Open;
  unhealthyThreshold?: Numeric;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeHealthChecksListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeImages {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  architecture?: 'ARM64' | 'X86_64' | Unspecified | Open;
  archiveSizeBytes?: Numeric;
  description?: Scalar;
  diskSizeGb?: Numeric;
  family?: Scalar;
  guestOsFeatures?: List<ComputeV1GuestOsFeature>;
  imageEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  licenseCodes?: List<Numeric>;
  licenses?: List<Scalar>;
  params?: ComputeV1ImageParams | Open;
  rawDisk?: ComputeV1ImageRawDisk | Open;
  shieldedInstanceInitialState?: ComputeV1InitialStateConfig | Open;
  sourceDisk?: Scalar;
  sourceDiskEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  sourceImage?: Scalar;
  sourceImageEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  sourceSnapshot?: Scalar;
  sourceSnapshotEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  sourceType?: 'RAW' | Open;
  storageLocations?: List<Scalar>;
  parent?: Scalar;
}

interface GoogleComputeImagesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleComputeInstanceGroupManagers {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  /** Default: the key `zone`. */
  zone?: Scalar;
  allInstancesConfig?: ComputeV1InstanceGroupManagerAllInstancesConfig | Open;
  autoHealingPolicies?: List<ComputeV1InstanceGroupManagerAutoHealingPolicy>;
  baseInstanceName?: Scalar;
  description?: Scalar;
  distributionPolicy?: ComputeV1DistributionPolicy | Open;
  fingerprint?: Scalar;
  instanceFlexibilityPolicy?: ComputeV1InstanceGroupManagerInstanceFlexibilityPolicy | Open;
  instanceLifecyclePolicy?: ComputeV1InstanceGroupManagerInstanceLifecyclePolicy | Open;
  /** Takes a short name of instanceTemplates. */
  instanceTemplate?: Scalar;
  listManagedInstancesResults?: 'PAGELESS' | 'PAGINATED' | Open;
  namedPorts?: List<ComputeV1NamedPort>;
  resourcePolicies?: ComputeV1InstanceGroupManagerResourcePolicies | Open;
  standbyPolicy?: ComputeV1InstanceGroupManagerStandbyPolicy | Open;
  statefulPolicy?: ComputeV1StatefulPolicy | Open;
  /** Takes a short name of targetPools. */
  targetPools?: List<Scalar>;
  targetSize?: Numeric;
  targetSizePolicy?: ComputeV1InstanceGroupManagerTargetSizePolicy | Open;
  targetStoppedSize?: Numeric;
  targetSuspendedSize?: Numeric;
  updatePolicy?: ComputeV1InstanceGroupManagerUpdatePolicy | Open;
  versions?: List<ComputeV1InstanceGroupManagerVersion>;
  parent?: Scalar;
  location?: Scalar;
}

interface GoogleComputeInstanceGroupManagersListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
  location?: Scalar;
}

interface GoogleComputeInstanceGroups {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  /** Default: the key `zone`. */
  zone?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  description?: Scalar;
  namedPorts?: List<ComputeV1NamedPort>;
  network?: unknown;
  /** Takes a short name of instances. */
  instances?: List<Scalar>;
}

interface GoogleComputeInstanceGroupsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
  location?: Scalar;
}

interface GoogleComputeInstanceTemplates {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  description?: Scalar;
  properties?: ComputeV1InstanceProperties | Open;
  sourceInstance?: Scalar;
  sourceInstanceParams?: ComputeV1SourceInstanceParams | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeInstanceTemplatesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeInstances {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `zone`. */
  zone?: Scalar;
  advancedMachineFeatures?: ComputeV1AdvancedMachineFeatures | Open;
  canIpForward?: Flag;
  confidentialInstanceConfig?: ComputeV1ConfidentialInstanceConfig | Open;
  deletionProtection?: Flag;
  description?: Scalar;
  disks?: List<ComputeV1AttachedDisk>;
  displayDevice?: ComputeV1DisplayDevice | Open;
  fingerprint?: Scalar;
  guestAccelerators?: List<ComputeV1AcceleratorConfig>;
  hostname?: Scalar;
  instanceEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  keyRevocationActionType?: 'NONE' | 'STOP' | Unspecified | Open;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  localSsdEncryptionMode?: 'EPHEMERAL_KEY_ENCRYPTION' | 'STANDARD_ENCRYPTION' | Unspecified | Open;
  /** Takes a short name of machineTypes. */
  machineType?: Scalar;
  metadata?: ComputeV1Metadata | Open;
  minCpuPlatform?: Scalar;
  networkInterfaces?: List<ComputeV1NetworkInterface>;
  networkPerformanceConfig?: ComputeV1NetworkPerformanceConfig | Open;
  params?: ComputeV1InstanceParams | Open;
  privateIpv6GoogleAccess?: 'ENABLE_BIDIRECTIONAL_ACCESS_TO_GOOGLE' | 'ENABLE_OUTBOUND_VM_ACCESS_TO_GOOGLE' | 'INHERIT_FROM_SUBNETWORK' | Open;
  reservationAffinity?: ComputeV1ReservationAffinity | Open;
  /** Takes a short name of resourcePolicies. */
  resourcePolicies?: List<Scalar>;
  scheduling?: ComputeV1Scheduling | Open;
  serviceAccounts?: List<ComputeV1ServiceAccount>;
  shieldedInstanceConfig?: ComputeV1ShieldedInstanceConfig | Open;
  shieldedInstanceIntegrityPolicy?: ComputeV1ShieldedInstanceIntegrityPolicy | Open;
  sourceMachineImage?: Scalar;
  sourceMachineImageEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  status?: 'RUNNING' | 'TERMINATED' | 'SUSPENDED' | Unspecified | Open;
  tags?: ComputeV1Tags | Open;
  workloadIdentityConfig?: ComputeV1WorkloadIdentityConfig | Open;
  parent?: Scalar;
  location?: Scalar;
  region?: Scalar;
}

interface GoogleComputeInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
  zone?: Scalar;
  location?: Scalar;
  region?: Scalar;
}

interface GoogleComputeInterconnects {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  aaiEnabled?: Flag;
  adminEnabled?: Flag;
  applicationAwareInterconnect?: ComputeV1InterconnectApplicationAwareInterconnect | Open;
  customerName?: Scalar;
  description?: Scalar;
  interconnectType?: 'DEDICATED' | 'IT_PRIVATE' | 'PARTNER' | Open;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  linkType?: 'LINK_TYPE_ETHERNET_100G_LR' | 'LINK_TYPE_ETHERNET_10G_LR' | 'LINK_TYPE_ETHERNET_400G_LR4' | Open;
  location?: Scalar;
  macsec?: ComputeV1InterconnectMacsec | Open;
  macsecEnabled?: Flag;
  nocContactEmail?: Scalar;
  params?: ComputeV1InterconnectParams | Open;
  remoteLocation?: Scalar;
  requestedFeatures?: List<'IF_CROSS_SITE_NETWORK' | 'IF_L2_FORWARDING' | 'IF_MACSEC'>;
  requestedLinkCount?: Numeric;
  subzone?: 'SUBZONE_A' | 'SUBZONE_B' | Open;
  parent?: Scalar;
}

interface GoogleComputeInterconnectsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleComputeNetworkEndpointGroups {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
  annotations?: Mapping<Scalar> | Open;
  appEngine?: ComputeV1NetworkEndpointGroupAppEngine | Open;
  cloudFunction?: ComputeV1NetworkEndpointGroupCloudFunction | Open;
  cloudRun?: ComputeV1NetworkEndpointGroupCloudRun | Open;
  defaultPort?: Numeric;
  description?: Scalar;
  /** Takes a short name of networks. */
  network?: Scalar;
  networkEndpointType?: 'GCE_VM_IP' | 'GCE_VM_IP_DEDICATED_BACKEND' | 'GCE_VM_IP_PORT' | 'GCE_VM_IP_PORTMAP' | 'INTERNET_FQDN_PORT' | 'INTERNET_IP_PORT' | 'NON_GCP_PRIVATE_IP_PORT' | 'PRIVATE_SERVICE_CONNECT' | 'SERVERLESS' | Open;
  pscData?: ComputeV1NetworkEndpointGroupPscData | Open;
  pscTargetService?: Scalar;
  /** Takes a short name of subnetworks. */
  subnetwork?: Scalar;
  networkEndpoints?: List<ComputeV1NetworkEndpoint>;
  parent?: Scalar;
  location?: Scalar;
}

interface GoogleComputeNetworkEndpointGroupsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
  location?: Scalar;
}

interface GoogleComputeNetworks {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  IPv4Range?: Scalar;
  autoCreateSubnetworks?: Flag;
  description?: Scalar;
  enableUlaInternalIpv6?: Flag;
  internalIpv6Range?: Scalar;
  mtu?: Numeric;
  networkFirewallPolicyEnforcementOrder?: 'AFTER_CLASSIC_FIREWALL' | 'BEFORE_CLASSIC_FIREWALL' | Open;
  networkProfile?: Scalar;
  params?: ComputeV1NetworkParams | Open;
  routingConfig?: ComputeV1NetworkRoutingConfig | Open;
  parent?: Scalar;
}

interface GoogleComputeNetworksListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleComputeNetworksPeerings {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  from?: Scalar;
  autoCreateRoutes?: Flag;
  exchangeSubnetRoutes?: Flag;
  exportCustomRoutes?: Flag;
  exportSubnetRoutesWithPublicIp?: Flag;
  importCustomRoutes?: Flag;
  importSubnetRoutesWithPublicIp?: Flag;
  /** Takes a short name of networks. */
  network?: Scalar;
  stackType?: 'IPV4_IPV6' | 'IPV4_ONLY' | Open;
  updateStrategy?: 'CONSENSUS' | 'INDEPENDENT' | 'UNSPECIFIED' | Open;
  parent?: Scalar;
}

interface GoogleComputeNetworksPeeringsListInput {
  parent?: Scalar;
  project?: Scalar;
  from?: Scalar;
}

interface GoogleComputeReservations {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `zone`. */
  zone?: Scalar;
  advancedDeploymentControl?: ComputeV1ReservationAdvancedDeploymentControl | Open;
  aggregateReservation?: ComputeV1AllocationAggregateReservation | Open;
  confidentialComputeType?: 'CONFIDENTIAL_COMPUTE_TYPE_BMSAI' | 'CONFIDENTIAL_COMPUTE_TYPE_TDX' | Unspecified | Open;
  deleteAfterDuration?: ComputeV1Duration | Open;
  deleteAtTime?: Scalar;
  deploymentType?: 'DENSE' | Unspecified | Open;
  description?: Scalar;
  earlyAccessMaintenance?: 'NO_EARLY_ACCESS' | 'WAVE1' | 'WAVE2' | Open;
  enableEmergentMaintenance?: Flag;
  params?: ComputeV1ReservationParams | Open;
  protectionTier?: 'CAPACITY_OPTIMIZED' | 'STANDARD' | Unspecified | Open;
  reservationSharingPolicy?: ComputeV1AllocationReservationSharingPolicy | Open;
  resourcePolicies?: Mapping<Scalar> | Open;
  schedulingType?: 'GROUPED' | 'INDEPENDENT' | Unspecified | Open;
  shareSettings?: ComputeV1ShareSettings | Open;
  specificReservation?: ComputeV1AllocationSpecificSKUReservation | Open;
  specificReservationRequired?: Flag;
  parent?: Scalar;
  location?: Scalar;
  region?: Scalar;
}

interface GoogleComputeReservationsListInput {
  parent?: Scalar;
  project?: Scalar;
  zone?: Scalar;
  location?: Scalar;
  region?: Scalar;
}

interface GoogleComputeRouters {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  bgp?: ComputeV1RouterBgp | Open;
  bgpPeers?: List<ComputeV1RouterBgpPeer>;
  description?: Scalar;
  encryptedInterconnectRouter?: Flag;
  interfaces?: List<ComputeV1RouterInterface>;
  md5AuthenticationKeys?: List<ComputeV1RouterMd5AuthenticationKey>;
  nats?: List<ComputeV1RouterNat>;
  nccGateway?: Scalar;
  /** Takes a short name of networks. */
  network?: Scalar;
  params?: ComputeV1RouterParams | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutersListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutersBgpPeers {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  router?: Scalar;
  advertiseMode?: 'CUSTOM' | 'DEFAULT' | Open;
  advertisedGroups?: List<'ALL_SUBNETS'>;
  advertisedIpRanges?: List<ComputeV1RouterAdvertisedIpRange>;
  advertisedRoutePriority?: Numeric;
  bfd?: ComputeV1RouterBgpPeerBfd | Open;
  customLearnedIpRanges?: List<ComputeV1RouterBgpPeerCustomLearnedIpRange>;
  customLearnedRoutePriority?: Numeric;
  enable?: 'FALSE' | 'TRUE' | Open;
  enableIpv4?: Flag;
  enableIpv6?: Flag;
  exportPolicies?: List<Scalar>;
  importPolicies?: List<Scalar>;
  interfaceName?: Scalar;
  ipAddress?: Scalar;
  ipv4NexthopAddress?: Scalar;
  ipv6NexthopAddress?: Scalar;
  md5AuthenticationKeyName?: Scalar;
  peerAsn?: Numeric;
  peerIpAddress?: Scalar;
  peerIpv4NexthopAddress?: Scalar;
  peerIpv6NexthopAddress?: Scalar;
  routerApplianceInstance?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutersBgpPeersListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  router?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutersInterfaces {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  router?: Scalar;
  ipRange?: Scalar;
  ipVersion?: 'IPV4' | 'IPV6' | Open;
  linkedInterconnectAttachment?: Scalar;
  linkedVpnTunnel?: Scalar;
  privateIpAddress?: Scalar;
  redundantInterface?: Scalar;
  subnetwork?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutersInterfacesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  router?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutersNats {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  router?: Scalar;
  autoNetworkTier?: 'FIXED_STANDARD' | 'PREMIUM' | 'STANDARD' | 'STANDARD_OVERRIDES_FIXED_STANDARD' | Open;
  /** Takes a short name of addresses. */
  drainNatIps?: List<Scalar>;
  enableDynamicPortAllocation?: Flag;
  enableEndpointIndependentMapping?: Flag;
  endpointTypes?: List<'ENDPOINT_TYPE_MANAGED_PROXY_LB' | 'ENDPOINT_TYPE_SWG' | 'ENDPOINT_TYPE_VM'>;
  icmpIdleTimeoutSec?: Numeric;
  logConfig?: ComputeV1RouterNatLogConfig | Open;
  maxPortsPerVm?: Numeric;
  minPortsPerVm?: Numeric;
  nat64Subnetworks?: List<ComputeV1RouterNatSubnetworkToNat64>;
  natIpAllocateOption?: 'AUTO_ONLY' | 'MANUAL_ONLY' | Open;
  /** Takes a short name of addresses. */
  natIps?: List<Scalar>;
  rules?: List<ComputeV1RouterNatRule>;
  sourceSubnetworkIpRangesToNat?: 'ALL_SUBNETWORKS_ALL_IP_RANGES' | 'ALL_SUBNETWORKS_ALL_PRIMARY_IP_RANGES' | 'LIST_OF_SUBNETWORKS' | Open;
  sourceSubnetworkIpRangesToNat64?: 'ALL_IPV6_SUBNETWORKS' | 'LIST_OF_IPV6_SUBNETWORKS' | Open;
  subnetworks?: List<ComputeV1RouterNatSubnetworkToNat>;
  tcpEstablishedIdleTimeoutSec?: Numeric;
  tcpTimeWaitTimeoutSec?: Numeric;
  tcpTransitoryIdleTimeoutSec?: Numeric;
  type?: 'PRIVATE' | 'PUBLIC' | Open;
  udpIdleTimeoutSec?: Numeric;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutersNatsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  router?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeRoutes {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  description?: Scalar;
  destRange?: Scalar;
  /** Takes a short name of networks. */
  network?: Scalar;
  nextHopGateway?: Scalar;
  nextHopIlb?: Scalar;
  /** Takes a short name of instances. */
  nextHopInstance?: Scalar;
  nextHopIp?: Scalar;
  nextHopNetwork?: Scalar;
  /** Takes a short name of vpnTunnels. */
  nextHopVpnTunnel?: Scalar;
  params?: ComputeV1RouteParams | Open;
  priority?: Numeric;
  tags?: List<Scalar>;
  parent?: Scalar;
}

interface GoogleComputeRoutesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleComputeSecurityPolicies {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  adaptiveProtectionConfig?: ComputeV1SecurityPolicyAdaptiveProtectionConfig | Open;
  advancedOptionsConfig?: ComputeV1SecurityPolicyAdvancedOptionsConfig | Open;
  associations?: List<ComputeV1SecurityPolicyAssociation>;
  ddosProtectionConfig?: ComputeV1SecurityPolicyDdosProtectionConfig | Open;
  description?: Scalar;
  fingerprint?: Scalar;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  recaptchaOptionsConfig?: ComputeV1SecurityPolicyRecaptchaOptionsConfig | Open;
  rules?: List<ComputeV1SecurityPolicyRule>;
  shortName?: Scalar;
  type?: 'CLOUD_ARMOR' | 'CLOUD_ARMOR_EDGE' | 'CLOUD_ARMOR_NETWORK' | Open;
  userDefinedFields?: List<ComputeV1SecurityPolicyUserDefinedField>;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeSecurityPoliciesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeServiceAttachments {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  connectionPreference?: 'ACCEPT_AUTOMATIC' | 'ACCEPT_MANUAL' | Unspecified | Open;
  consumerAcceptLists?: List<ComputeV1ServiceAttachmentConsumerProjectLimit>;
  consumerRejectLists?: List<Scalar>;
  description?: Scalar;
  domainNames?: List<Scalar>;
  enableProxyProtocol?: Flag;
  fingerprint?: Scalar;
  metadata?: Mapping<Scalar> | Open;
  natIpsPerEndpoint?: Numeric;
  natSubnets?: List<Scalar>;
  producerForwardingRule?: Scalar;
  propagatedConnectionLimit?: Numeric;
  reconcileConnections?: Flag;
  targetService?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeServiceAttachmentsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeSslCertificates {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  certificate?: Scalar;
  description?: Scalar;
  managed?: ComputeV1SslCertificateManagedSslCertificate | Open;
  privateKey?: Scalar;
  selfManaged?: ComputeV1SslCertificateSelfManagedSslCertificate | Open;
  type?: 'MANAGED' | 'SELF_MANAGED' | Unspecified | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeSslCertificatesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeSubnetworks {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  allowSubnetCidrRoutesOverlap?: Flag;
  description?: Scalar;
  enableFlowLogs?: Flag;
  externalIpv6Prefix?: Scalar;
  fingerprint?: Scalar;
  internalIpv6Prefix?: Scalar;
  ipCidrRange?: Scalar;
  ipCollection?: Scalar;
  ipv6AccessType?: 'EXTERNAL' | 'INTERNAL' | Open;
  logConfig?: ComputeV1SubnetworkLogConfig | Open;
  /** Takes a short name of networks. */
  network?: Scalar;
  params?: ComputeV1SubnetworkParams | Open;
  privateIpGoogleAccess?: Flag;
  privateIpv6GoogleAccess?: 'DISABLE_GOOGLE_ACCESS' | 'ENABLE_BIDIRECTIONAL_ACCESS_TO_GOOGLE' | 'ENABLE_OUTBOUND_VM_ACCESS_TO_GOOGLE' | Open;
  purpose?: 'GLOBAL_MANAGED_PROXY' | 'INTERNAL_HTTPS_LOAD_BALANCER' | 'PEER_MIGRATION' | 'PRIVATE' | 'PRIVATE_NAT' | 'PRIVATE_RFC_1918' | 'PRIVATE_SERVICE_CONNECT' | 'REGIONAL_MANAGED_PROXY' | Open;
  reservedInternalRange?: Scalar;
  resolveSubnetMask?: 'ARP_ALL_RANGES' | 'ARP_BROADCAST_PRIMARY_RANGE' | 'ARP_BROADCAST_PRIMARY_RANGE_WITH_LEARNING' | 'ARP_PRIMARY_RANGE' | Open;
  role?: 'ACTIVE' | 'BACKUP' | Open;
  secondaryIpRanges?: List<ComputeV1SubnetworkSecondaryRange>;
  stackType?: 'IPV4_IPV6' | 'IPV4_ONLY' | 'IPV6_ONLY' | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeSubnetworksListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetHttpProxies {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  description?: Scalar;
  fingerprint?: Scalar;
  httpKeepAliveTimeoutSec?: Numeric;
  proxyBind?: Flag;
  /** Takes a short name of urlMaps. */
  urlMap?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetHttpProxiesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetHttpsProxies {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  authorizationPolicy?: Scalar;
  certificateMap?: Scalar;
  description?: Scalar;
  fingerprint?: Scalar;
  httpKeepAliveTimeoutSec?: Numeric;
  proxyBind?: Flag;
  quicOverride?: 'DISABLE' | 'ENABLE' | 'NONE' | Open;
  serverTlsPolicy?: Scalar;
  /** Takes a short name of sslCertificates. */
  sslCertificates?: List<Scalar>;
  /** Takes a short name of sslPolicies. */
  sslPolicy?: Scalar;
  tlsEarlyData?: 'DISABLED' | 'PERMISSIVE' | 'STRICT' | 'UNRESTRICTED' | Open;
  /** Takes a short name of urlMaps. */
  urlMap?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetHttpsProxiesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetPools {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  backupPool?: Scalar;
  description?: Scalar;
  failoverRatio?: Numeric;
  healthChecks?: List<Scalar>;
  instances?: List<Scalar>;
  securityPolicy?: unknown;
  sessionAffinity?: 'CLIENT_IP' | 'CLIENT_IP_NO_DESTINATION' | 'CLIENT_IP_PORT_PROTO' | 'CLIENT_IP_PROTO' | 'GENERATED_COOKIE' | 'HEADER_FIELD' | 'HTTP_COOKIE' | 'NONE' | 'STRONG_COOKIE_AFFINITY' | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetPoolsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetSslProxies {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  certificateMap?: Scalar;
  description?: Scalar;
  proxyHeader?: 'NONE' | 'PROXY_V1' | Open;
  /** Takes a short name of backendServices. */
  service?: Scalar;
  /** Takes a short name of sslCertificates. */
  sslCertificates?: List<Scalar>;
  /** Takes a short name of sslPolicies. */
  sslPolicy?: Scalar;
  parent?: Scalar;
}

interface GoogleComputeTargetSslProxiesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleComputeTargetTcpProxies {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  description?: Scalar;
  loadBalancingScheme?: 'EXTERNAL' | 'EXTERNAL_MANAGED' | 'INTERNAL_MANAGED' | Unspecified | Open;
  proxyBind?: Flag;
  proxyHeader?: 'NONE' | 'PROXY_V1' | Open;
  /** Takes a short name of backendServices. */
  service?: Scalar;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeTargetTcpProxiesListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeUrlMaps {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  defaultCustomErrorResponsePolicy?: ComputeV1CustomErrorResponsePolicy | Open;
  defaultRouteAction?: ComputeV1HttpRouteAction | Open;
  /** Takes a short name of backendServices or backendBuckets. */
  defaultService?: Scalar;
  defaultUrlRedirect?: ComputeV1HttpRedirectAction | Open;
  description?: Scalar;
  fingerprint?: Scalar;
  headerAction?: ComputeV1HttpHeaderAction | Open;
  hostRules?: List<ComputeV1HostRule>;
  pathMatchers?: List<ComputeV1PathMatcher>;
  tests?: List<ComputeV1UrlMapTest>;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeUrlMapsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeVpnTunnels {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  cipherSuite?: ComputeV1VpnTunnelCipherSuite | Open;
  description?: Scalar;
  ikeVersion?: Numeric;
  labelFingerprint?: Scalar;
  labels?: Mapping<Scalar> | Open;
  localTrafficSelector?: List<Scalar>;
  params?: ComputeV1VpnTunnelParams | Open;
  /** Takes a short name of externalVpnGateways. */
  peerExternalGateway?: Scalar;
  peerExternalGatewayInterface?: Numeric;
  /** Takes a short name of vpnGateways. */
  peerGcpGateway?: Scalar;
  peerIp?: Scalar;
  remoteTrafficSelector?: List<Scalar>;
  /** Takes a short name of routers. */
  router?: Scalar;
  sharedSecret?: Scalar;
  sharedSecretHash?: Scalar;
  /** Takes a short name of targetVpnGateways. */
  targetVpnGateway?: Scalar;
  /** Takes a short name of vpnGateways. */
  vpnGateway?: Scalar;
  vpnGatewayInterface?: Numeric;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleComputeVpnTunnelsListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleContainerClusters {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  addonsConfig?: ContainerV1AddonsConfig | Open;
  alphaClusterFeatureGates?: List<Scalar>;
  anonymousAuthenticationConfig?: ContainerV1AnonymousAuthenticationConfig | Open;
  authenticatorGroupsConfig?: ContainerV1AuthenticatorGroupsConfig | Open;
  autopilot?: ContainerV1Autopilot | Open;
  autoscaling?: ContainerV1ClusterAutoscaling | Open;
  binaryAuthorization?: ContainerV1BinaryAuthorization | Open;
  clusterIpv4Cidr?: Scalar;
  compliancePostureConfig?: ContainerV1CompliancePostureConfig | Open;
  conditions?: List<ContainerV1StatusCondition>;
  confidentialNodes?: ContainerV1ConfidentialNodes | Open;
  controlPlaneEgress?: ContainerV1ControlPlaneEgress | Open;
  controlPlaneEndpointsConfig?: ContainerV1ControlPlaneEndpointsConfig | Open;
  costManagementConfig?: ContainerV1CostManagementConfig | Open;
  databaseEncryption?: ContainerV1DatabaseEncryption | Open;
  defaultMaxPodsConstraint?: ContainerV1MaxPodsConstraint | Open;
  description?: Scalar;
  enableK8sBetaApis?: ContainerV1K8sBetaAPIConfig | Open;
  enableKubernetesAlpha?: Flag;
  enableTpu?: Flag;
  enterpriseConfig?: ContainerV1EnterpriseConfig | Open;
  etag?: Scalar;
  fleet?: ContainerV1Fleet | Open;
  gkeAutoUpgradeConfig?: ContainerV1GkeAutoUpgradeConfig | Open;
  identityServiceConfig?: ContainerV1IdentityServiceConfig | Open;
  initialClusterVersion?: Scalar;
  initialNodeCount?: Numeric;
  ipAllocationPolicy?: ContainerV1IPAllocationPolicy | Open;
  labelFingerprint?: Scalar;
  legacyAbac?: ContainerV1LegacyAbac | Open;
  locations?: List<Scalar>;
  loggingConfig?: ContainerV1LoggingConfig | Open;
  loggingService?: Scalar;
  maintenancePolicy?: ContainerV1MaintenancePolicy | Open;
  managedMachineLearningDiagnosticsConfig?: ContainerV1ManagedMachineLearningDiagnosticsConfig | Open;
  managedOpentelemetryConfig?: ContainerV1ManagedOpenTelemetryConfig | Open;
  masterAuth?: ContainerV1MasterAuth | Open;
  masterAuthorizedNetworksConfig?: ContainerV1MasterAuthorizedNetworksConfig | Open;
  meshCertificates?: ContainerV1MeshCertificates | Open;
  monitoringConfig?: ContainerV1MonitoringConfig | Open;
  monitoringService?: Scalar;
  network?: Scalar;
  networkConfig?: ContainerV1NetworkConfig | Open;
  networkPolicy?: ContainerV1NetworkPolicy | Open;
  nodeConfig?: ContainerV1NodeConfig | Open;
  nodeCreationConfig?: ContainerV1NodeCreationConfig | Open;
  nodePoolAutoConfig?: ContainerV1NodePoolAutoConfig | Open;
  nodePoolDefaults?: ContainerV1NodePoolDefaults | Open;
  nodePools?: List<ContainerV1NodePool>;
  notificationConfig?: ContainerV1NotificationConfig | Open;
  parentProductConfig?: ContainerV1ParentProductConfig | Open;
  podAutoscaling?: ContainerV1PodAutoscaling | Open;
  privateClusterConfig?: ContainerV1PrivateClusterConfig | Open;
  rbacBindingConfig?: ContainerV1RBACBindingConfig | Open;
  releaseChannel?: ContainerV1ReleaseChannel | Open;
  resourceLabels?: Mapping<Scalar> | Open;
  resourceUsageExportConfig?: ContainerV1ResourceUsageExportConfig | Open;
  rollbackSafeUpgrade?: ContainerV1RollbackSafeUpgrade | Open;
  scheduleUpgradeConfig?: ContainerV1ScheduleUpgradeConfig | Open;
  secretManagerConfig?: ContainerV1SecretManagerConfig | Open;
  secretSyncConfig?: ContainerV1SecretSyncConfig | Open;
  securityPostureConfig?: ContainerV1SecurityPostureConfig | Open;
  shieldedNodes?: ContainerV1ShieldedNodes | Open;
  subnetwork?: Scalar;
  userManagedKeysConfig?: ContainerV1UserManagedKeysConfig | Open;
  verticalPodAutoscaling?: ContainerV1VerticalPodAutoscaling | Open;
  workloadIdentityConfig?: ContainerV1WorkloadIdentityConfig | Open;
  zone?: Scalar;
  projectId?: Scalar;
  parent?: Scalar;
  region?: Scalar;
}

interface GoogleContainerClustersListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  zone?: Scalar;
  region?: Scalar;
}

interface GoogleContainerClustersNodePools {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  cluster?: Scalar;
  autopilotConfig?: ContainerV1AutopilotConfig | Open;
  autoscaling?: ContainerV1NodePoolAutoscaling | Open;
  bestEffortProvisioning?: ContainerV1BestEffortProvisioning | Open;
  config?: ContainerV1NodeConfig | Open;
  initialNodeCount?: Numeric;
  locations?: List<Scalar>;
  maintenancePolicy?: ContainerV1NodePoolMaintenancePolicy | Open;
  management?: ContainerV1NodeManagement | Open;
  maxPodsConstraint?: ContainerV1MaxPodsConstraint | Open;
  networkConfig?: ContainerV1NodeNetworkConfig | Open;
  nodeDrainConfig?: ContainerV1NodeDrainConfig | Open;
  placementPolicy?: ContainerV1PlacementPolicy | Open;
  queuedProvisioning?: ContainerV1QueuedProvisioning | Open;
  upgradeSettings?: ContainerV1UpgradeSettings | Open;
  version?: Scalar;
  clusterId?: Scalar;
  projectId?: Scalar;
  zone?: Scalar;
  parent?: Scalar;
  region?: Scalar;
}

interface GoogleContainerClustersNodePoolsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  cluster?: Scalar;
  zone?: Scalar;
  region?: Scalar;
}

interface GoogleContaineranalysisOccurrences {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  location?: Scalar;
  advisoryPublishTime?: string | null;
  aiSkillAnalysis?: ContaineranalysisV1AISkillAnalysisOccurrence | Open;
  attestation?: ContaineranalysisV1AttestationOccurrence | Open;
  build?: ContaineranalysisV1BuildOccurrence | Open;
  compliance?: ContaineranalysisV1ComplianceOccurrence | Open;
  deployment?: ContaineranalysisV1DeploymentOccurrence | Open;
  discovery?: ContaineranalysisV1DiscoveryOccurrence | Open;
  dsseAttestation?: ContaineranalysisV1DSSEAttestationOccurrence | Open;
  envelope?: ContaineranalysisV1Envelope | Open;
  image?: ContaineranalysisV1ImageOccurrence | Open;
  /** Required. */
  noteName?: Scalar;
  package?: ContaineranalysisV1PackageOccurrence | Open;
  remediation?: Scalar;
  /** Required. */
  resourceUri?: Scalar;
  sbomReference?: ContaineranalysisV1SBOMReferenceOccurrence | Open;
  secret?: ContaineranalysisV1SecretOccurrence | Open;
  upgrade?: ContaineranalysisV1UpgradeOccurrence | Open;
  vulnerability?: ContaineranalysisV1VulnerabilityOccurrence | Open;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleContaineranalysisOccurrencesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleDataprocClusters {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  region?: Scalar;
  /** Required. */
  clusterName?: Scalar;
  config?: DataprocV1ClusterConfig | Open;
  labels?: Mapping<Scalar> | Open;
  /** Required. */
  projectId?: Scalar;
  virtualClusterConfig?: DataprocV1VirtualClusterConfig | Open;
  parent?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleDataprocClustersListInput {
  parent?: Scalar;
  project?: Scalar;
  region?: Scalar;
  location?: Scalar;
  zone?: Scalar;
}

interface GoogleDatastreamStreams {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  backfillAll?: DatastreamV1BackfillAllStrategy | Open;
  backfillNone?: DatastreamV1BackfillNoneStrategy | Open;
  customerManagedEncryptionKey?: Scalar;
  /** Required. */
  destinationConfig?: DatastreamV1DestinationConfig | Open;
  /** Required. */
  displayName?: Scalar;
  labels?: Mapping<Scalar> | Open;
  ruleSets?: List<DatastreamV1RuleSet>;
  /** Required. */
  sourceConfig?: DatastreamV1SourceConfig | Open;
  state?: 'NOT_STARTED' | 'RUNNING' | 'PAUSED' | 'MAINTENANCE' | 'FAILED' | 'FAILED_PERMANENTLY' | 'STARTING' | 'DRAINING' | Unspecified | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleDatastreamStreamsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleDnsManagedZones {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  cloudLoggingConfig?: DnsV2ManagedZoneCloudLoggingConfig | Open | DnsV1ManagedZoneCloudLoggingConfig;
  creationTime?: Scalar;
  description?: Scalar;
  dnsName?: Scalar;
  dnssecConfig?: DnsV2ManagedZoneDnsSecConfig | Open | DnsV1ManagedZoneDnsSecConfig;
  forwardingConfig?: DnsV2ManagedZoneForwardingConfig | Open | DnsV1ManagedZoneForwardingConfig;
  id?: Numeric;
  kind?: Scalar;
  labels?: Mapping<Scalar> | Open;
  nameServerSet?: Scalar;
  nameServers?: List<Scalar>;
  peeringConfig?: DnsV2ManagedZonePeeringConfig | Open | DnsV1ManagedZonePeeringConfig;
  privateVisibilityConfig?: DnsV2ManagedZonePrivateVisibilityConfig | Open | DnsV1ManagedZonePrivateVisibilityConfig;
  reverseLookupConfig?: DnsV2ManagedZoneReverseLookupConfig | Open | DnsV1ManagedZoneReverseLookupConfig;
  serviceDirectoryConfig?: DnsV2ManagedZoneServiceDirectoryConfig | Open | DnsV1ManagedZoneServiceDirectoryConfig;
  visibility?: 'PUBLIC' | 'PRIVATE' | Open | 'public' | 'private';
  parent?: Scalar;
}

interface GoogleDnsManagedZonesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleDnsManagedZonesChanges {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  location?: Scalar;
  managedZone?: Scalar;
  additions?: List<DnsV2ResourceRecordSet> | List<DnsV1ResourceRecordSet>;
  deletions?: List<DnsV2ResourceRecordSet> | List<DnsV1ResourceRecordSet>;
  id?: Scalar;
  isServing?: Flag;
  kind?: Scalar;
  startTime?: Scalar;
  status?: 'PENDING' | 'DONE' | Open | 'pending' | 'done';
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleDnsManagedZonesChangesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  managedZone?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleDnsManagedZonesRrsets {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  zone?: Scalar;
  type?: Scalar;
  kind?: Scalar;
  routingPolicy?: DnsV2RRSetRoutingPolicy | Open | DnsV1RRSetRoutingPolicy;
  rrdatas?: List<Scalar>;
  signatureRrdatas?: List<Scalar>;
  ttl?: Numeric;
  parent?: Scalar;
  managedZone?: Scalar;
}

interface GoogleDnsManagedZonesRrsetsListInput {
  parent?: Scalar;
  project?: Scalar;
  zone?: Scalar;
  type?: Scalar;
  managedZone?: Scalar;
}

interface GoogleDnsResponsePoliciesRules {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  location?: Scalar;
  responsePolicy?: Scalar;
  behavior?: 'BYPASS_RESPONSE_POLICY' | Unspecified | Open | 'behaviorUnspecified' | 'bypassResponsePolicy';
  dnsName?: Scalar;
  kind?: Scalar;
  localData?: DnsV2ResponsePolicyRuleLocalData | Open | DnsV1ResponsePolicyRuleLocalData;
  ruleName?: Scalar;
  parent?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleDnsResponsePoliciesRulesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  responsePolicy?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleEssentialcontactsContacts {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Required. */
  email?: Scalar;
  /** Required. */
  languageTag?: Scalar;
  /** Required. */
  notificationCategorySubscriptions?: List<'ALL' | 'SUSPENSION' | 'SECURITY' | 'TECHNICAL' | 'BILLING' | 'LEGAL' | 'PRODUCT_UPDATES' | 'TECHNICAL_INCIDENTS' | Unspecified>;
  folder?: Scalar;
  organization?: Scalar;
}

interface GoogleEssentialcontactsContactsListInput {
  parent?: Scalar;
  folder?: Scalar;
  organization?: Scalar;
  project?: Scalar;
}

interface GoogleEventarcTriggers {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  channel?: Scalar;
  /** Required. */
  destination?: EventarcV1Destination | Open;
  eventDataContentType?: Scalar;
  eventFilters?: List<EventarcV1EventFilter>;
  labels?: Mapping<Scalar> | Open;
  retryPolicy?: EventarcV1RetryPolicy | Open;
  serviceAccount?: Scalar;
  transport?: EventarcV1Transport | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleEventarcTriggersListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleFileInstances {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `zone`. */
  location?: Scalar;
  zone?: Scalar;
  deletionProtectionEnabled?: Flag;
  deletionProtectionReason?: Scalar;
  description?: Scalar;
  directoryServices?: FileV1DirectoryServicesConfig | Open;
  etag?: Scalar;
  fileShares?: List<FileV1FileShareConfig>;
  kmsKeyName?: Scalar;
  labels?: Mapping<Scalar> | Open;
  networks?: List<FileV1NetworkConfig>;
  performanceConfig?: FileV1PerformanceConfig | Open;
  protocol?: 'NFS_V3' | 'NFS_V4_1' | Unspecified | Open;
  replication?: FileV1Replication | Open;
  tags?: Mapping<Scalar> | Open;
  tier?: 'STANDARD' | 'PREMIUM' | 'BASIC_HDD' | 'BASIC_SSD' | 'HIGH_SCALE_SSD' | 'ENTERPRISE' | 'ZONAL' | 'REGIONAL' | Unspecified | Open;
  parent?: Scalar;
  region?: Scalar;
}

interface GoogleFileInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleFirestoreDatabases {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  appEngineIntegrationMode?: 'ENABLED' | 'DISABLED' | Unspecified | Open;
  cmekConfig?: FirestoreV1CmekConfig | Open;
  concurrencyMode?: 'OPTIMISTIC' | 'PESSIMISTIC' | 'OPTIMISTIC_WITH_ENTITY_GROUPS' | Unspecified | Open;
  databaseEdition?: 'STANDARD' | 'ENTERPRISE' | Unspecified | Open;
  deleteProtectionState?: 'DELETE_PROTECTION_DISABLED' | 'DELETE_PROTECTION_ENABLED' | Unspecified | Open;
  etag?: Scalar;
  firestoreDataAccessMode?: 'DATA_ACCESS_MODE_ENABLED' | 'DATA_ACCESS_MODE_DISABLED' | Unspecified | Open;
  /** Required. */
  locationId?: Scalar;
  mongodbCompatibleDataAccessMode?: 'DATA_ACCESS_MODE_ENABLED' | 'DATA_ACCESS_MODE_DISABLED' | Unspecified | Open;
  pointInTimeRecoveryEnablement?: 'POINT_IN_TIME_RECOVERY_ENABLED' | 'POINT_IN_TIME_RECOVERY_DISABLED' | Unspecified | Open;
  realtimeUpdatesMode?: 'REALTIME_UPDATES_MODE_ENABLED' | 'REALTIME_UPDATES_MODE_DISABLED' | Unspecified | Open;
  tags?: Mapping<Scalar> | Open;
  /** Required. */
  type?: 'FIRESTORE_NATIVE' | 'DATASTORE_MODE' | Unspecified | Open;
  parent?: Scalar;
}

interface GoogleFirestoreDatabasesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleFirestoreDatabasesCollectionGroupsFields {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  database?: Scalar;
  collectionGroup?: Scalar;
  indexConfig?: FirestoreV1IndexConfig | Open;
  ttlConfig?: FirestoreV1TtlConfig | Open;
  parent?: Scalar;
}

interface GoogleFirestoreDatabasesCollectionGroupsFieldsListInput {
  parent?: Scalar;
  project?: Scalar;
  database?: Scalar;
  collectionGroup?: Scalar;
}

interface GoogleFirestoreDatabasesCollectionGroupsIndexes {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  database?: Scalar;
  collectionGroup?: Scalar;
  apiScope?: 'ANY_API' | 'DATASTORE_MODE_API' | 'MONGODB_COMPATIBLE_API' | Open;
  density?: 'SPARSE_ALL' | 'SPARSE_ANY' | 'DENSE' | Unspecified | Open;
  fields?: List<FirestoreV1IndexField>;
  multikey?: Flag;
  queryScope?: 'COLLECTION' | 'COLLECTION_GROUP' | 'COLLECTION_RECURSIVE' | Unspecified | Open;
  searchIndexOptions?: FirestoreV1SearchIndexOptions | Open;
  shardCount?: Numeric;
  unique?: Flag;
}

interface GoogleFirestoreDatabasesCollectionGroupsIndexesListInput {
  parent?: Scalar;
  project?: Scalar;
  database?: Scalar;
  collectionGroup?: Scalar;
}

interface GoogleIamPrincipalAccessBoundaryPolicies {
  name?: Scalar;
  organization?: Scalar;
  parent?: Scalar;
  annotations?: Mapping<Scalar> | Open;
  details?: IamV3PrincipalAccessBoundaryPolicyDetails | Open;
  displayName?: Scalar;
  etag?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleIamPrincipalAccessBoundaryPoliciesListInput {
  parent?: Scalar;
  organization?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleIamRoles {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  parent?: Scalar;
  deleted?: Flag;
  description?: Scalar;
  etag?: Scalar;
  includedPermissions?: List<Scalar>;
  stage?: 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | 'DISABLED' | 'EAP' | Open;
  title?: Scalar;
  roleId?: Scalar;
  organization?: Scalar;
}

interface GoogleIamRolesListInput {
  parent?: Scalar;
  organization?: Scalar;
  project?: Scalar;
}

interface GoogleIamServiceAccounts {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  account_id?: Scalar;
  description?: Scalar;
  disabled?: Flag;
  displayName?: Scalar;
  etag?: Scalar;
  /** Required. */
  accountId?: Scalar;
  parent?: Scalar;
  project_id?: Scalar;
}

interface GoogleIamServiceAccountsListInput {
  parent?: Scalar;
  project?: Scalar;
  account_id?: Scalar;
  accountId?: Scalar;
  project_id?: Scalar;
}

interface GoogleIamServiceAccountsKeys {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  serviceAccount?: Scalar;
  disabled?: Flag;
  keyAlgorithm?: 'KEY_ALG_RSA_1024' | 'KEY_ALG_RSA_2048' | Unspecified | Open;
  keyOrigin?: 'USER_PROVIDED' | 'GOOGLE_PROVIDED' | Unspecified | Open;
  keyType?: 'USER_MANAGED' | 'SYSTEM_MANAGED' | Unspecified | Open;
  privateKeyData?: Scalar;
  privateKeyType?: 'TYPE_PKCS12_FILE' | 'TYPE_GOOGLE_CREDENTIALS_FILE' | Unspecified | Open;
  publicKeyData?: Scalar;
  validAfterTime?: string | null;
  validBeforeTime?: string | null;
}

interface GoogleIamServiceAccountsKeysListInput {
  parent?: Scalar;
  project?: Scalar;
  serviceAccount?: Scalar;
}

interface GoogleIamWorkloadIdentityPools {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  description?: Scalar;
  disabled?: Flag;
  displayName?: Scalar;
  inlineCertificateIssuanceConfig?: IamV1InlineCertificateIssuanceConfig | Open;
  inlineTrustConfig?: IamV1InlineTrustConfig | Open;
  mode?: 'FEDERATION_ONLY' | 'TRUST_DOMAIN' | 'SYSTEM_TRUST_DOMAIN' | Unspecified | Open;
  parent?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleIamWorkloadIdentityPoolsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleIamWorkloadIdentityPoolsProviders {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  workloadIdentityPool?: Scalar;
  pool?: Scalar;
  actorProviders?: List<Scalar>;
  attributeCondition?: Scalar;
  attributeMapping?: Mapping<Scalar> | Open;
  aws?: IamV1Aws | Open;
  description?: Scalar;
  disabled?: Flag;
  displayName?: Scalar;
  oidc?: IamV1Oidc | Open;
  saml?: IamV1Saml | Open;
  x509?: IamV1X509 | Open;
  parent?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleIamWorkloadIdentityPoolsProvidersListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  workloadIdentityPool?: Scalar;
  pool?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleIapIapSettings {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  parent?: Scalar;
  accessSettings?: IapV1AccessSettings | Open;
  applicationSettings?: IapV1ApplicationSettings | Open;
  folder?: Scalar;
  organization?: Scalar;
}

interface GoogleIapIapWebIapSettings {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  iap_web?: Scalar;
  accessSettings?: IapV1AccessSettings | Open;
  applicationSettings?: IapV1ApplicationSettings | Open;
  parent?: Scalar;
}

interface GoogleIapIapWebServicesIapSettings {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  iap_web?: Scalar;
  service?: Scalar;
  accessSettings?: IapV1AccessSettings | Open;
  applicationSettings?: IapV1ApplicationSettings | Open;
  parent?: Scalar;
}

interface GoogleIapIapWebServicesVersionsIapSettings {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  iap_web?: Scalar;
  service?: Scalar;
  version?: Scalar;
  accessSettings?: IapV1AccessSettings | Open;
  applicationSettings?: IapV1ApplicationSettings | Open;
  parent?: Scalar;
}

interface GoogleLoggingBuckets {
  name?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  region?: Scalar;
  parent?: Scalar;
  analyticsEnabled?: Flag;
  cmekSettings?: LoggingV2CmekSettings | Open;
  description?: Scalar;
  indexConfigs?: List<LoggingV2IndexConfig>;
  locked?: Flag;
  restrictedFields?: List<Scalar>;
  retentionDays?: Numeric;
  billingAccount?: Scalar;
  folder?: Scalar;
  organization?: Scalar;
  zone?: Scalar;
}

interface GoogleLoggingBucketsListInput {
  parent?: Scalar;
  billingAccount?: Scalar;
  location?: Scalar;
  folder?: Scalar;
  organization?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleLoggingMetrics {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  bucketName?: Scalar;
  bucketOptions?: LoggingV2BucketOptions | Open;
  description?: Scalar;
  disabled?: Flag;
  /** Required. */
  filter?: Scalar;
  labelExtractors?: Mapping<Scalar> | Open;
  metricDescriptor?: LoggingV2MetricDescriptor | Open;
  valueExtractor?: Scalar;
  version?: 'V2' | 'V1' | Open;
  parent?: Scalar;
}

interface GoogleLoggingMetricsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleLoggingSinks {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  parent?: Scalar;
  bigqueryOptions?: LoggingV2BigQueryOptions | Open;
  description?: Scalar;
  /** Required. */
  destination?: Scalar;
  disabled?: Flag;
  exclusions?: List<LoggingV2LogExclusion>;
  filter?: Scalar;
  includeChildren?: Flag;
  interceptChildren?: Flag;
  outputVersionFormat?: 'V2' | 'V1' | Unspecified | Open;
  billingAccount?: Scalar;
  folder?: Scalar;
  organization?: Scalar;
}

interface GoogleLoggingSinksListInput {
  parent?: Scalar;
  billingAccount?: Scalar;
  folder?: Scalar;
  organization?: Scalar;
  project?: Scalar;
}

interface GoogleMemorystoreInstances {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  allowFewerZonesDeployment?: Flag;
  asyncInstanceEndpointsDeletionEnabled?: Flag;
  authorizationMode?: 'AUTH_DISABLED' | 'IAM_AUTH' | 'TOKEN_AUTH' | Unspecified | Open;
  automatedBackupConfig?: MemorystoreV1AutomatedBackupConfig | Open;
  crossInstanceReplicationConfig?: MemorystoreV1CrossInstanceReplicationConfig | Open;
  deletionProtectionEnabled?: Flag;
  endpoints?: List<MemorystoreV1InstanceInstanceEndpoint>;
  engineConfigs?: Mapping<Scalar> | Open;
  engineVersion?: Scalar;
  gcsSource?: MemorystoreV1InstanceGcsBackupSource | Open;
  kmsKey?: Scalar;
  labels?: Mapping<Scalar> | Open;
  maintenancePolicy?: MemorystoreV1MaintenancePolicy | Open;
  maintenanceVersion?: Scalar;
  managedBackupSource?: MemorystoreV1InstanceManagedBackupSource | Open;
  mode?: 'STANDALONE' | 'CLUSTER' | 'CLUSTER_DISABLED' | Unspecified | Open;
  nodeType?: 'SHARED_CORE_NANO' | 'HIGHMEM_MEDIUM' | 'HIGHMEM_XLARGE' | 'STANDARD_SMALL' | 'CUSTOM_MICRO' | 'CUSTOM_MINI' | 'HIGHCPU_MEDIUM' | 'STANDARD_LARGE' | 'HIGHMEM_2XLARGE' | 'CUSTOM_PICO' | Unspecified | Open;
  ondemandMaintenance?: Flag;
  persistenceConfig?: MemorystoreV1PersistenceConfig | Open;
  pscAutoConnections?: List<MemorystoreV1PscAutoConnection>;
  replicaCount?: Numeric;
  rotateServerCertificate?: Flag;
  serverCaMode?: 'GOOGLE_MANAGED_PER_INSTANCE_CA' | 'GOOGLE_MANAGED_SHARED_CA' | 'CUSTOMER_MANAGED_CAS_CA' | 'SERVER_CA_MODE_GOOGLE_MANAGED_PER_INSTANCE_CA' | 'SERVER_CA_MODE_GOOGLE_MANAGED_SHARED_CA' | 'SERVER_CA_MODE_CUSTOMER_MANAGED_CAS_CA' | Unspecified | Open;
  serverCaPool?: Scalar;
  shardCount?: Numeric;
  simulateMaintenanceEvent?: Flag;
  transitEncryptionMode?: 'TRANSIT_ENCRYPTION_DISABLED' | 'SERVER_AUTHENTICATION' | Unspecified | Open;
  zoneDistributionConfig?: MemorystoreV1ZoneDistributionConfig | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleMemorystoreInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleMonitoringAlertPolicies {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  alertStrategy?: MonitoringV3AlertStrategy | Open;
  combiner?: 'AND' | 'OR' | 'AND_WITH_MATCHING_RESOURCE' | Unspecified | Open;
  conditions?: List<MonitoringV3Condition>;
  creationRecord?: MonitoringV3MutationRecord | Open;
  displayName?: Scalar;
  documentation?: MonitoringV3Documentation | Open;
  enabled?: Flag;
  mutationRecord?: MonitoringV3MutationRecord | Open;
  notificationChannels?: List<Scalar>;
  severity?: 'CRITICAL' | 'ERROR' | 'WARNING' | Unspecified | Open;
  userLabels?: Mapping<Scalar> | Open;
  validity?: MonitoringV3Status | Open;
}

interface GoogleMonitoringAlertPoliciesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleMonitoringDashboards {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  annotations?: MonitoringV1DashboardAnnotations | Open;
  columnLayout?: MonitoringV1ColumnLayout | Open;
  dashboardFilters?: List<MonitoringV1DashboardFilter>;
  /** Required. */
  displayName?: Scalar;
  etag?: Scalar;
  gridLayout?: MonitoringV1GridLayout | Open;
  labels?: Mapping<Scalar> | Open;
  mosaicLayout?: MonitoringV1MosaicLayout | Open;
  rowLayout?: MonitoringV1RowLayout | Open;
  parent?: Scalar;
}

interface GoogleMonitoringDashboardsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleMonitoringMetricDescriptors {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  description?: Scalar;
  displayName?: Scalar;
  labels?: List<MonitoringV3LabelDescriptor>;
  launchStage?: 'UNIMPLEMENTED' | 'PRELAUNCH' | 'EARLY_ACCESS' | 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | Unspecified | Open;
  metadata?: MonitoringV3MetricDescriptorMetadata | Open;
  metricKind?: 'GAUGE' | 'DELTA' | 'CUMULATIVE' | Unspecified | Open;
  type?: Scalar;
  unit?: Scalar;
  valueType?: 'BOOL' | 'INT64' | 'DOUBLE' | 'STRING' | 'DISTRIBUTION' | 'MONEY' | Unspecified | Open;
  parent?: Scalar;
}

interface GoogleMonitoringMetricDescriptorsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleMonitoringNotificationChannels {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  creationRecord?: MonitoringV3MutationRecord | Open;
  description?: Scalar;
  displayName?: Scalar;
  enabled?: Flag;
  labels?: Mapping<Scalar> | Open;
  mutationRecords?: List<MonitoringV3MutationRecord>;
  type?: Scalar;
  userLabels?: Mapping<Scalar> | Open;
  verificationStatus?: 'UNVERIFIED' | 'VERIFIED' | Unspecified | Open;
}

interface GoogleMonitoringNotificationChannelsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleMonitoringUptimeCheckConfigs {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  checkerType?: 'STATIC_IP_CHECKERS' | 'VPC_CHECKERS' | Unspecified | Open;
  contentMatchers?: List<MonitoringV3ContentMatcher>;
  disabled?: Flag;
  displayName?: Scalar;
  httpCheck?: MonitoringV3HttpCheck | Open;
  internalCheckers?: List<MonitoringV3InternalChecker>;
  isInternal?: Flag;
  logCheckFailures?: Flag;
  monitoredResource?: MonitoringV3MonitoredResource | Open;
  period?: Seconds;
  resourceGroup?: MonitoringV3ResourceGroup | Open;
  selectedRegions?: List<'USA' | 'EUROPE' | 'SOUTH_AMERICA' | 'ASIA_PACIFIC' | 'USA_OREGON' | 'USA_IOWA' | 'USA_VIRGINIA' | Unspecified>;
  syntheticMonitor?: MonitoringV3SyntheticMonitorTarget | Open;
  tcpCheck?: MonitoringV3TcpCheck | Open;
  timeout?: Seconds;
  userLabels?: Mapping<Scalar> | Open;
}

interface GoogleMonitoringUptimeCheckConfigsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleNetworkconnectivityServiceConnectionPolicies {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  description?: Scalar;
  etag?: Scalar;
  labels?: Mapping<Scalar> | Open;
  network?: Scalar;
  pscConfig?: NetworkconnectivityV1PscConfig | Open;
  serviceClass?: Scalar;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleNetworkconnectivityServiceConnectionPoliciesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleNetworkservicesGateways {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  addresses?: List<Scalar>;
  allPorts?: Flag;
  allowGlobalAccess?: Flag;
  certificateUrls?: List<Scalar>;
  description?: Scalar;
  envoyHeaders?: 'NONE' | 'DEBUG_HEADERS' | Unspecified | Open;
  gatewaySecurityPolicy?: Scalar;
  ipVersion?: 'IPV4' | 'IPV6' | Unspecified | Open;
  labels?: Mapping<Scalar> | Open;
  network?: Scalar;
  /** Required. */
  ports?: List<Numeric>;
  routingMode?: 'EXPLICIT_ROUTING_MODE' | 'NEXT_HOP_ROUTING_MODE' | Open;
  scope?: Scalar;
  serverTlsPolicy?: Scalar;
  subnetwork?: Scalar;
  type?: 'OPEN_MESH' | 'SECURE_WEB_GATEWAY' | Unspecified | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleNetworkservicesGatewaysListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleNotebooksInstances {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `zone`. */
  location?: Scalar;
  zone?: Scalar;
  disableProxyAccess?: Flag;
  enableDeletionProtection?: Flag;
  enableManagedEuc?: Flag;
  enableThirdPartyIdentity?: Flag;
  gceSetup?: NotebooksV2GceSetup | Open;
  instanceOwners?: List<Scalar>;
  labels?: Mapping<Scalar> | Open;
  parent?: Scalar;
  region?: Scalar;
  upgradeHistory?: List<NotebooksV1UpgradeHistoryEntry>;
  acceleratorConfig?: NotebooksV1AcceleratorConfig | Open;
  bootDiskSizeGb?: Numeric;
  bootDiskType?: 'PD_STANDARD' | 'PD_SSD' | 'PD_BALANCED' | 'PD_EXTREME' | Unspecified | Open;
  canIpForward?: Flag;
  containerImage?: NotebooksV1ContainerImage | Open;
  customGpuDriverPath?: Scalar;
  dataDiskSizeGb?: Numeric;
  dataDiskType?: 'PD_STANDARD' | 'PD_SSD' | 'PD_BALANCED' | 'PD_EXTREME' | Unspecified | Open;
  diskEncryption?: 'GMEK' | 'CMEK' | Unspecified | Open;
  installGpuDriver?: Flag;
  kmsKey?: Scalar;
  /** Required. */
  machineType?: Scalar;
  metadata?: Mapping<Scalar> | Open;
  network?: Scalar;
  nicType?: 'UNSPECIFIED_NIC_TYPE' | 'VIRTIO_NET' | 'GVNIC' | Open;
  noProxyAccess?: Flag;
  noPublicIp?: Flag;
  noRemoveDataDisk?: Flag;
  postStartupScript?: Scalar;
  reservationAffinity?: NotebooksV1ReservationAffinity | Open;
  serviceAccount?: Scalar;
  serviceAccountScopes?: List<Scalar>;
  shieldedInstanceConfig?: NotebooksV1ShieldedInstanceConfig | Open;
  subnet?: Scalar;
  tags?: List<Scalar>;
  vmImage?: NotebooksV1VmImage | Open;
}

interface GoogleNotebooksInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleOrgpolicyCustomConstraints {
  name?: Scalar;
  organization?: Scalar;
  parent?: Scalar;
  actionType?: 'ALLOW' | 'DENY' | Unspecified | Open;
  condition?: Scalar;
  description?: Scalar;
  displayName?: Scalar;
  methodTypes?: List<'CREATE' | 'UPDATE' | 'DELETE' | 'REMOVE_GRANT' | 'GOVERN_TAGS' | Unspecified>;
  resourceTypes?: List<Scalar>;
}

interface GoogleOrgpolicyCustomConstraintsListInput {
  parent?: Scalar;
  organization?: Scalar;
}

interface GoogleOrgpolicyPolicies {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  constraint?: Scalar;
  resource?: Scalar;
  parent?: Scalar;
  alternate?: OrgpolicyV2AlternatePolicySpec | Open;
  dryRunSpec?: OrgpolicyV2PolicySpec | Open;
  etag?: Scalar;
  spec?: OrgpolicyV2PolicySpec | Open;
  folder?: Scalar;
  organization?: Scalar;
}

interface GoogleOrgpolicyPoliciesListInput {
  parent?: Scalar;
  folder?: Scalar;
  organization?: Scalar;
  project?: Scalar;
  constraint?: Scalar;
  resource?: Scalar;
}

interface GooglePrivatecaCaPoolsCertificateAuthorities {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  caPool?: Scalar;
  region?: Scalar;
  /** Required. */
  config?: PrivatecaV1CertificateConfig | Open;
  gcsBucket?: Scalar;
  /** Required. */
  keySpec?: PrivatecaV1KeyVersionSpec | Open;
  labels?: Mapping<Scalar> | Open;
  /** Required. */
  lifetime?: Seconds;
  state?: 'ENABLED' | 'DISABLED' | Unspecified | Open;
  subordinateConfig?: PrivatecaV1SubordinateConfig | Open;
  /** Required. */
  type?: 'SELF_SIGNED' | 'SUBORDINATE' | Unspecified | Open;
  userDefinedAccessUrls?: PrivatecaV1UserDefinedAccessUrls | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GooglePrivatecaCaPoolsCertificateAuthoritiesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  caPool?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GooglePrivilegedaccessmanagerEntitlements {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  parent?: Scalar;
  additionalNotificationTargets?: PrivilegedaccessmanagerV1EntitlementAdditionalNotificationTargets | Open;
  approvalWorkflow?: PrivilegedaccessmanagerV1ApprovalWorkflow | Open;
  eligibleUsers?: List<PrivilegedaccessmanagerV1AccessControlEntry>;
  etag?: Scalar;
  /** Required. */
  maxRequestDuration?: Seconds;
  privilegedAccess?: PrivilegedaccessmanagerV1PrivilegedAccess | Open;
  /** Required. */
  requesterJustificationConfig?: PrivilegedaccessmanagerV1EntitlementRequesterJustificationConfig | Open;
  folder?: Scalar;
  location?: Scalar;
  organization?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GooglePrivilegedaccessmanagerEntitlementsListInput {
  parent?: Scalar;
  folder?: Scalar;
  location?: Scalar;
  organization?: Scalar;
  project?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GooglePubsubSchemas {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  compiledProtoSchema?: PubsubV1CompiledProtoSchema | Open;
  definition?: Scalar;
  type?: 'PROTOCOL_BUFFER' | 'AVRO' | Unspecified | Open;
  parent?: Scalar;
}

interface GooglePubsubSchemasListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GooglePubsubSubscriptions {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  ackDeadlineSeconds?: Numeric;
  bigqueryConfig?: PubsubV1BigQueryConfig | Open;
  bigtableConfig?: PubsubV1BigtableConfig | Open;
  cloudStorageConfig?: PubsubV1CloudStorageConfig | Open;
  deadLetterPolicy?: PubsubV1DeadLetterPolicy | Open;
  detached?: Flag;
  enableExactlyOnceDelivery?: Flag;
  enableMessageOrdering?: Flag;
  expirationPolicy?: PubsubV1ExpirationPolicy | Open;
  filter?: Scalar;
  labels?: Mapping<Scalar> | Open;
  messageRetentionDuration?: Seconds;
  messageTransforms?: List<PubsubV1MessageTransform>;
  pushConfig?: PubsubV1PushConfig | Open;
  retainAckedMessages?: Flag;
  retryPolicy?: PubsubV1RetryPolicy | Open;
  tags?: Mapping<Scalar> | Open;
  /** Required. Takes a short name of topics. */
  topic?: Scalar;
  parent?: Scalar;
}

interface GooglePubsubSubscriptionsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GooglePubsubTopics {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  ingestionDataSourceSettings?: PubsubV1IngestionDataSourceSettings | Open;
  kmsKeyName?: Scalar;
  labels?: Mapping<Scalar> | Open;
  messageRetentionDuration?: Seconds;
  messageStoragePolicy?: PubsubV1MessageStoragePolicy | Open;
  messageTransforms?: List<PubsubV1MessageTransform>;
  satisfiesPzs?: Flag;
  schemaSettings?: PubsubV1SchemaSettings | Open;
  tags?: Mapping<Scalar> | Open;
  parent?: Scalar;
}

interface GooglePubsubTopicsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleRedisInstances {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  alternativeLocationId?: Scalar;
  authEnabled?: Flag;
  authorizedNetwork?: Scalar;
  availableMaintenanceVersions?: List<Scalar>;
  connectMode?: 'DIRECT_PEERING' | 'PRIVATE_SERVICE_ACCESS' | Unspecified | Open;
  customerManagedKey?: Scalar;
  displayName?: Scalar;
  labels?: Mapping<Scalar> | Open;
  locationId?: Scalar;
  maintenancePolicy?: RedisV1MaintenancePolicy | Open;
  maintenanceVersion?: Scalar;
  /** Required. */
  memorySizeGb?: Numeric;
  persistenceConfig?: RedisV1PersistenceConfig | Open;
  readReplicasMode?: 'READ_REPLICAS_DISABLED' | 'READ_REPLICAS_ENABLED' | Unspecified | Open;
  redisConfigs?: Mapping<Scalar> | Open;
  redisVersion?: Scalar;
  replicaCount?: Numeric;
  reservedIpRange?: Scalar;
  secondaryIpRange?: Scalar;
  suspensionReasons?: List<'CUSTOMER_MANAGED_KEY_ISSUE' | Unspecified>;
  tags?: Mapping<Scalar> | Open;
  /** Required. */
  tier?: 'BASIC' | 'STANDARD_HA' | Unspecified | Open;
  transitEncryptionMode?: 'SERVER_AUTHENTICATION' | 'DISABLED' | Unspecified | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleRedisInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleRunDomainmappings {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  apiVersion?: Scalar;
  kind?: Scalar;
  metadata?: RunV1ObjectMeta | Open;
  spec?: RunV1DomainMappingSpec | Open;
  status?: RunV1DomainMappingStatus | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleRunDomainmappingsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleRunJobs {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  annotations?: Mapping<Scalar> | Open;
  binaryAuthorization?: RunV2BinaryAuthorization | Open;
  client?: Scalar;
  clientVersion?: Scalar;
  etag?: Scalar;
  functionalType?: 'FUNCTIONAL_TYPE_AGENT' | 'FUNCTIONAL_TYPE_MCP_SERVER' | Unspecified | Open;
  labels?: Mapping<Scalar> | Open;
  launchStage?: 'UNIMPLEMENTED' | 'PRELAUNCH' | 'EARLY_ACCESS' | 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | Unspecified | Open;
  runExecutionToken?: Scalar;
  startExecutionToken?: Scalar;
  /** Required. */
  template?: RunV2ExecutionTemplate | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleRunJobsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleRunServices {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  annotations?: Mapping<Scalar> | Open;
  binaryAuthorization?: RunV2BinaryAuthorization | Open;
  buildConfig?: RunV2BuildConfig | Open;
  client?: Scalar;
  clientVersion?: Scalar;
  customAudiences?: List<Scalar>;
  defaultUriDisabled?: Flag;
  description?: Scalar;
  etag?: Scalar;
  functionalType?: 'FUNCTIONAL_TYPE_AGENT' | 'FUNCTIONAL_TYPE_MCP_SERVER' | Unspecified | Open;
  iapEnabled?: Flag;
  ingress?: 'INGRESS_TRAFFIC_ALL' | 'INGRESS_TRAFFIC_INTERNAL_ONLY' | 'INGRESS_TRAFFIC_INTERNAL_LOAD_BALANCER' | 'INGRESS_TRAFFIC_NONE' | Unspecified | Open;
  invokerIamDisabled?: Flag;
  labels?: Mapping<Scalar> | Open;
  launchStage?: 'UNIMPLEMENTED' | 'PRELAUNCH' | 'EARLY_ACCESS' | 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | Unspecified | Open;
  multiRegionSettings?: RunV2MultiRegionSettings | Open;
  scaling?: RunV2ServiceScaling | Open;
  sshEnabled?: Flag;
  /** Required. */
  template?: RunV2RevisionTemplate | Open;
  traffic?: List<RunV2TrafficTarget>;
  parent?: Scalar;
  zone?: Scalar;
  apiVersion?: Scalar;
  kind?: Scalar;
  metadata?: RunV1ObjectMeta | Open;
  spec?: RunV1ServiceSpec | Open;
  status?: RunV1ServiceStatus | Open;
}

interface GoogleRunServicesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleRunWorkerPools {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  annotations?: Mapping<Scalar> | Open;
  binaryAuthorization?: RunV2BinaryAuthorization | Open;
  client?: Scalar;
  clientVersion?: Scalar;
  customAudiences?: List<Scalar>;
  description?: Scalar;
  etag?: Scalar;
  instanceSplits?: List<RunV2InstanceSplit>;
  labels?: Mapping<Scalar> | Open;
  launchStage?: 'UNIMPLEMENTED' | 'PRELAUNCH' | 'EARLY_ACCESS' | 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | Unspecified | Open;
  scaling?: RunV2WorkerPoolScaling | Open;
  /** Required. */
  template?: RunV2WorkerPoolRevisionTemplate | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleRunWorkerPoolsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleSecretmanagerSecrets {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  location?: Scalar;
  annotations?: Mapping<Scalar> | Open;
  customerManagedEncryption?: SecretmanagerV1CustomerManagedEncryption | Open;
  etag?: Scalar;
  expireTime?: string | null;
  labels?: Mapping<Scalar> | Open;
  replication?: SecretmanagerV1Replication | Open;
  rotation?: SecretmanagerV1Rotation | Open;
  secretType?: 'CLOUD_SQL_DB_CREDENTIALS' | 'ACCESS_KEY' | 'CERTIFICATE' | 'OTHER_DB_CREDENTIALS' | 'OTHER' | Unspecified | Open;
  tags?: Mapping<Scalar> | Open;
  topics?: List<SecretmanagerV1Topic>;
  ttl?: Seconds;
  versionAliases?: Mapping<Numeric> | Open;
  versionDestroyTtl?: Seconds;
  parent?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleSecretmanagerSecretsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleSpannerInstances {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  autoscalingConfig?: SpannerV1AutoscalingConfig | Open;
  /** Required. Takes a short name of instanceConfigs. */
  config?: Scalar;
  defaultBackupScheduleType?: 'NONE' | 'AUTOMATIC' | Unspecified | Open;
  /** Required. */
  displayName?: Scalar;
  edition?: 'STANDARD' | 'ENTERPRISE' | 'ENTERPRISE_PLUS' | Unspecified | Open;
  endpointUris?: List<Scalar>;
  freeInstanceMetadata?: SpannerV1FreeInstanceMetadata | Open;
  instanceType?: 'PROVISIONED' | 'FREE_INSTANCE' | Unspecified | Open;
  labels?: Mapping<Scalar> | Open;
  nodeCount?: Numeric;
  processingUnits?: Numeric;
  tags?: Mapping<Scalar> | Open;
  /** Required. */
  instanceId?: Scalar;
  parent?: Scalar;
}

interface GoogleSpannerInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleSpannerInstancesDatabases {
  /** Required. */
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  instance?: Scalar;
  databaseDialect?: 'GOOGLE_STANDARD_SQL' | 'POSTGRESQL' | Unspecified | Open;
  enableDropProtection?: Flag;
  encryptionConfig?: SpannerV1EncryptionConfig | Open;
  /** Required. */
  createStatement?: Scalar;
  extraStatements?: List<Scalar>;
  protoDescriptors?: Scalar;
  parent?: Scalar;
}

interface GoogleSpannerInstancesDatabasesListInput {
  parent?: Scalar;
  project?: Scalar;
  instance?: Scalar;
}

interface GoogleSqladminInstances {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  backendType?: 'FIRST_GEN' | 'SECOND_GEN' | 'EXTERNAL' | Unspecified | Open;
  connectionName?: Scalar;
  currentDiskSize?: Numeric;
  databaseCenterIntegration?: 'ENABLED' | 'DISABLED' | Unspecified | Open;
  databaseCenterIntegrationEnabled?: Flag;
  databaseVersion?: 'MYSQL_5_1' | 'MYSQL_5_5' | 'MYSQL_5_6' | 'MYSQL_5_7' | 'MYSQL_8_0' | 'MYSQL_8_0_18' | 'MYSQL_8_0_26' | 'MYSQL_8_0_27' | 'MYSQL_8_0_28' | 'MYSQL_8_0_29' | 'MYSQL_8_0_30' | 'MYSQL_8_0_31' | 'MYSQL_8_0_32' | 'MYSQL_8_0_33' | 'MYSQL_8_0_34' | 'MYSQL_8_0_35' | 'MYSQL_8_0_36' | 'MYSQL_8_0_37' | 'MYSQL_8_0_39' | 'MYSQL_8_0_40' | 'MYSQL_8_0_41' | 'MYSQL_8_0_42' | 'MYSQL_8_0_43' | 'MYSQL_8_0_44' | 'MYSQL_8_0_45' | 'MYSQL_8_0_46' | 'MYSQL_8_4' | 'MYSQL_9_7' | 'SQLSERVER_2017_STANDARD' | 'SQLSERVER_2017_ENTERPRISE' | 'SQLSERVER_2017_EXPRESS' | 'SQLSERVER_2017_WEB' | 'POSTGRES_9_6' | 'POSTGRES_10' | 'POSTGRES_11' | 'POSTGRES_12' | 'POSTGRES_13' | 'POSTGRES_14' | 'POSTGRES_15' | 'POSTGRES_16' | 'POSTGRES_17' | 'POSTGRES_18' | 'POSTGRES_19' | 'POSTGRES_20' | 'SQLSERVER_2019_STANDARD' | 'SQLSERVER_2019_ENTERPRISE' | 'SQLSERVER_2019_EXPRESS' | 'SQLSERVER_2019_WEB' | 'SQLSERVER_2022_STANDARD' | 'SQLSERVER_2022_ENTERPRISE' | 'SQLSERVER_2022_EXPRESS' | 'SQLSERVER_2022_WEB' | 'SQLSERVER_2025_STANDARD' | 'SQLSERVER_2025_ENTERPRISE' | 'SQLSERVER_2025_EXPRESS' | Unspecified | Open;
  diskEncryptionConfiguration?: SqladminV1DiskEncryptionConfiguration | Open;
  diskEncryptionStatus?: SqladminV1DiskEncryptionStatus | Open;
  etag?: Scalar;
  failoverReplica?: SqladminV1DatabaseInstanceFailoverReplica | Open;
  gceZone?: Scalar;
  geminiConfig?: SqladminV1GeminiInstanceConfig | Open;
  includeReplicasForMajorVersionUpgrade?: Flag;
  instanceType?: 'CLOUD_SQL_INSTANCE' | 'ON_PREMISES_INSTANCE' | 'READ_REPLICA_INSTANCE' | 'READ_POOL_INSTANCE' | 'GREEN_INSTANCE' | Unspecified | Open;
  ipAddresses?: List<SqladminV1IpMapping>;
  ipv6Address?: Scalar;
  kind?: Scalar;
  maintenanceVersion?: Scalar;
  masterInstanceName?: Scalar;
  maxDiskSize?: Numeric;
  nodeCount?: Numeric;
  onPremisesConfiguration?: SqladminV1OnPremisesConfiguration | Open;
  outOfDiskReport?: SqladminV1SqlOutOfDiskReport | Open;
  /** Default: the key `region`. */
  region?: Scalar;
  replicaConfiguration?: SqladminV1ReplicaConfiguration | Open;
  replicaNames?: List<Scalar>;
  replicationCluster?: SqladminV1ReplicationCluster | Open;
  rootPassword?: Scalar;
  satisfiesPzs?: Flag;
  scheduledMaintenance?: SqladminV1SqlScheduledMaintenance | Open;
  secondaryGceZone?: Scalar;
  selfLink?: Scalar;
  serverCaCert?: SqladminV1SslCert | Open;
  serviceAccountEmailAddress?: Scalar;
  settings?: SqladminV1Settings | Open;
  skipPrecheck?: Flag;
  sqlNetworkArchitecture?: 'NEW_NETWORK_ARCHITECTURE' | 'OLD_NETWORK_ARCHITECTURE' | Unspecified | Open;
  state?: 'RUNNABLE' | 'SUSPENDED' | 'PENDING_DELETE' | 'PENDING_CREATE' | 'MAINTENANCE' | 'FAILED' | 'ONLINE_MAINTENANCE' | 'REPAIRING' | Unspecified | Open;
  suspensionReason?: List<'BILLING_ISSUE' | 'LEGAL_ISSUE' | 'OPERATIONAL_ISSUE' | 'KMS_KEY_ISSUE' | 'PROJECT_ABUSE' | Unspecified>;
  switchTransactionLogsToCloudStorageEnabled?: Flag;
  tags?: Mapping<Scalar> | Open;
  parent?: Scalar;
}

interface GoogleSqladminInstancesListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleSqladminInstancesDatabases {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  instance?: Scalar;
  charset?: Scalar;
  collation?: Scalar;
  etag?: Scalar;
  kind?: Scalar;
  selfLink?: Scalar;
  sqlserverDatabaseDetails?: SqladminV1SqlServerDatabaseDetails | Open;
  parent?: Scalar;
}

interface GoogleSqladminInstancesDatabasesListInput {
  parent?: Scalar;
  project?: Scalar;
  instance?: Scalar;
}

interface GoogleSqladminInstancesDrReplicas {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  instance?: Scalar;
  failoverDrReplicaName?: Scalar;
  parent?: Scalar;
}

interface GoogleSqladminInstancesDrReplicasListInput {
  parent?: Scalar;
  project?: Scalar;
  instance?: Scalar;
}

interface GoogleSqladminInstancesSslCerts {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  instance?: Scalar;
  cert?: Scalar;
  certSerialNumber?: Scalar;
  commonName?: Scalar;
  createTime?: string | null;
  expirationTime?: string | null;
  kind?: Scalar;
  selfLink?: Scalar;
  sha1Fingerprint?: Scalar;
}

interface GoogleSqladminInstancesSslCertsListInput {
  parent?: Scalar;
  project?: Scalar;
  instance?: Scalar;
}

interface GoogleSqladminInstancesUsers {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  instance?: Scalar;
  databaseRoles?: List<Scalar>;
  dualPasswordType?: 'NO_MODIFY_DUAL_PASSWORD' | 'NO_DUAL_PASSWORD' | 'DUAL_PASSWORD' | Unspecified | Open;
  etag?: Scalar;
  host?: Scalar;
  iamEmail?: Scalar;
  iamStatus?: 'INACTIVE' | 'ACTIVE' | Unspecified | Open;
  kind?: Scalar;
  password?: Scalar;
  passwordPolicy?: SqladminV1UserPasswordValidationPolicy | Open;
  serverRoles?: List<Scalar>;
  sqlserverUserDetails?: SqladminV1SqlServerUserDetails | Open;
  type?: 'BUILT_IN' | 'CLOUD_IAM_USER' | 'CLOUD_IAM_SERVICE_ACCOUNT' | 'CLOUD_IAM_GROUP' | 'CLOUD_IAM_GROUP_USER' | 'CLOUD_IAM_GROUP_SERVICE_ACCOUNT' | 'CLOUD_IAM_WORKFORCE_IDENTITY' | 'ENTRAID_USER' | Open;
  parent?: Scalar;
}

interface GoogleSqladminInstancesUsersListInput {
  parent?: Scalar;
  project?: Scalar;
  instance?: Scalar;
}

interface GoogleStorageBuckets {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  acl?: List<StorageV1BucketAccessControl>;
  autoclass?: StorageV1BucketAutoclass | Open;
  billing?: StorageV1BucketBilling | Open;
  cors?: List<StorageV1BucketCors>;
  customPlacementConfig?: StorageV1BucketCustomPlacementConfig | Open;
  defaultEventBasedHold?: Flag;
  defaultObjectAcl?: List<StorageV1ObjectAccessControl>;
  encryption?: StorageV1BucketEncryption | Open;
  etag?: Scalar;
  generation?: Numeric;
  hardDeleteTime?: string | null;
  hierarchicalNamespace?: StorageV1BucketHierarchicalNamespace | Open;
  iamConfiguration?: StorageV1BucketIamConfiguration | Open;
  id?: Scalar;
  ipFilter?: StorageV1BucketIpFilter | Open;
  kind?: Scalar;
  labels?: Mapping<Scalar> | Open;
  lifecycle?: StorageV1BucketLifecycle | Open;
  location?: Scalar;
  locationType?: Scalar;
  logging?: StorageV1BucketLogging | Open;
  metageneration?: Numeric;
  objectRetention?: StorageV1BucketObjectRetention | Open;
  owner?: StorageV1BucketOwner | Open;
  projectNumber?: Numeric;
  retentionPolicy?: StorageV1BucketRetentionPolicy | Open;
  rpo?: Scalar;
  satisfiesPZI?: Flag;
  satisfiesPZS?: Flag;
  selfLink?: Scalar;
  softDeletePolicy?: StorageV1BucketSoftDeletePolicy | Open;
  softDeleteTime?: string | null;
  storageClass?: Scalar;
  timeCreated?: string | null;
  updated?: string | null;
  versioning?: StorageV1BucketVersioning | Open;
  website?: StorageV1BucketWebsite | Open;
  parent?: Scalar;
  bucket?: Scalar;
  createTime?: string | null;
  pendingRenameInfo?: StorageV1FolderPendingRenameInfo | Open;
  updateTime?: string | null;
}

interface GoogleStorageBucketsListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleStorageBucketsNotificationConfigs {
  name?: Scalar;
  parent?: Scalar;
  bucket?: Scalar;
  custom_attributes?: Mapping<Scalar> | Open;
  etag?: Scalar;
  event_types?: List<Scalar>;
  id?: Scalar;
  kind?: Scalar;
  object_name_prefix?: Scalar;
  payload_format?: Scalar;
  selfLink?: Scalar;
  topic?: Scalar;
}

interface GoogleStorageBucketsNotificationConfigsListInput {
  parent?: Scalar;
  bucket?: Scalar;
}

interface GoogleStorageBucketsObjects {
  name?: Scalar;
  acl?: List<StorageV1ObjectAccessControl>;
  bucket?: Scalar;
  cacheControl?: Scalar;
  componentCount?: Numeric;
  contentDisposition?: Scalar;
  contentEncoding?: Scalar;
  contentLanguage?: Scalar;
  contentType?: Scalar;
  contexts?: StorageV1ObjectContexts | Open;
  crc32c?: Scalar;
  customTime?: string | null;
  customerEncryption?: StorageV1ObjectCustomerEncryption | Open;
  etag?: Scalar;
  eventBasedHold?: Flag;
  generation?: Numeric;
  hardDeleteTime?: string | null;
  id?: Scalar;
  kind?: Scalar;
  kmsKeyName?: Scalar;
  md5Hash?: Scalar;
  mediaLink?: Scalar;
  metadata?: Mapping<Scalar> | Open;
  metageneration?: Numeric;
  owner?: StorageV1ObjectOwner | Open;
  restoreToken?: Scalar;
  retention?: StorageV1ObjectRetention | Open;
  retentionExpirationTime?: string | null;
  selfLink?: Scalar;
  size?: Numeric;
  softDeleteTime?: string | null;
  storageClass?: Scalar;
  temporaryHold?: Flag;
  timeCreated?: string | null;
  timeDeleted?: string | null;
  timeFinalized?: string | null;
  timeStorageClassUpdated?: string | null;
  updated?: string | null;
  zonalAvailabilityInfo?: StorageV1ObjectZonalAvailabilityInfo | Open;
  content?: Scalar;
  file?: Scalar;
  archive?: Scalar;
  parent?: Scalar;
}

interface GoogleStorageBucketsObjectsListInput {
  parent?: Scalar;
}

interface GoogleStorageHmacKeys {
  name?: Scalar;
  parent?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  accessId?: Scalar;
  etag?: Scalar;
  id?: Scalar;
  kind?: Scalar;
  projectId?: Scalar;
  selfLink?: Scalar;
  serviceAccountEmail?: Scalar;
  state?: Scalar;
  timeCreated?: string | null;
  updated?: string | null;
}

interface GoogleStorageHmacKeysListInput {
  parent?: Scalar;
  project?: Scalar;
}

interface GoogleTpuNodes {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `zone`. */
  location?: Scalar;
  zone?: Scalar;
  acceleratorConfig?: TpuV2AcceleratorConfig | Open;
  acceleratorType?: Scalar;
  bootDiskConfig?: TpuV2BootDiskConfig | Open;
  cidrBlock?: Scalar;
  dataDisks?: List<TpuV2AttachedDisk>;
  description?: Scalar;
  health?: 'HEALTHY' | 'TIMEOUT' | 'UNHEALTHY_TENSORFLOW' | 'UNHEALTHY_MAINTENANCE' | Unspecified | Open | 'DEPRECATED_UNHEALTHY';
  labels?: Mapping<Scalar> | Open;
  metadata?: Mapping<Scalar> | Open;
  networkConfig?: TpuV2NetworkConfig | Open;
  networkConfigs?: List<TpuV2NetworkConfig>;
  /** Required. */
  runtimeVersion?: Scalar;
  schedulingConfig?: TpuV2SchedulingConfig | Open | TpuV1SchedulingConfig;
  serviceAccount?: TpuV2ServiceAccount | Open;
  shieldedInstanceConfig?: TpuV2ShieldedInstanceConfig | Open;
  tags?: List<Scalar>;
  parent?: Scalar;
  region?: Scalar;
  network?: Scalar;
  /** Required. */
  tensorflowVersion?: Scalar;
  useServiceNetworking?: Flag;
}

interface GoogleTpuNodesListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface GoogleVpcaccessConnectors {
  name?: Scalar;
  /** Default: the key `project`. */
  project?: Scalar;
  /** Default: the key `region`. */
  location?: Scalar;
  region?: Scalar;
  ipCidrRange?: Scalar;
  machineType?: Scalar;
  maxInstances?: Numeric;
  maxThroughput?: Numeric;
  minInstances?: Numeric;
  minThroughput?: Numeric;
  network?: Scalar;
  subnet?: VpcaccessV1Subnet | Open;
  parent?: Scalar;
  zone?: Scalar;
}

interface GoogleVpcaccessConnectorsListInput {
  parent?: Scalar;
  project?: Scalar;
  location?: Scalar;
  region?: Scalar;
  zone?: Scalar;
}

interface YandexComputeInstanceEnsureInput {
  /** Required. */
  name?: Scalar;
  /** Required. */
  zone_id?: Scalar;
  hostname?: Scalar;
  platform_id?: 'standard-v1' | 'standard-v2' | 'standard-v3' | 'highfreq-v3' | 'amd-v1' | 'standard-v4a' | 'highfreq-v4a' | Open;
  core_fraction?: number | Numeral | Open;
  /** Required. */
  cores?: number | Numeral | Open;
  /** Required. */
  memory_gib?: number | Numeral | Open;
  /** Required. */
  boot_disk_dependency?: Scalar;
  subnet_dependency?: Scalar;
  subnet_id?: Scalar;
  security_group_dependency?: Scalar;
  security_group_id?: Scalar;
  address_dependency?: Scalar;
  nat?: Flag;
  ssh_username?: Scalar;
  ssh_public_key?: Scalar;
  ssh_public_keys?: List<Scalar>;
  user_data_file?: Scalar;
  user_data_sha256?: Scalar;
  description?: Scalar;
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  preemptible?: Flag;
  ipv4_address?: Scalar;
  secondary_disks?: List<{
    /** Required. */
    device_name?: Scalar;
    disk_dependency?: Scalar;
    disk_id?: Scalar;
  }>;
  allow_restart?: Flag;
  labels?: Mapping<unknown> | Open;
}

interface YandexComputeInstanceDeleteInput {
  [key: string]: never;
}

interface YandexComputeInstanceGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexComputeDiskEnsureInput {
  /** Required. */
  name?: Scalar;
  /** Required. */
  zone_id?: Scalar;
  type?: 'network-ssd' | 'network-hdd' | 'network-ssd-nonreplicated' | 'network-ssd-io-m3' | Open;
  /** Required. */
  size_gib?: number | Numeral | Open;
  image_id?: Scalar;
  image_family?: Scalar;
  image_folder_id?: Scalar;
  blank?: Flag;
  description?: Scalar;
  snapshot_id?: Scalar;
  block_size_kib?: number | Numeral | Open;
  labels?: Mapping<unknown> | Open;
}

interface YandexComputeDiskDeleteInput {
  [key: string]: never;
}

interface YandexComputeDiskGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexVpcNetworkEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  labels?: Mapping<unknown> | Open;
}

interface YandexVpcNetworkDeleteInput {
  [key: string]: never;
}

interface YandexVpcNetworkGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexVpcSubnetEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  zone_id?: Scalar;
  network_dependency?: Scalar;
  network_id?: Scalar;
  /** Required. */
  ipv4_cidr?: Scalar;
  route_table_dependency?: Scalar;
  route_table_id?: Scalar;
  dhcp_options?: {
    domain_name?: Scalar;
    domain_name_servers?: List<Scalar>;
    ntp_servers?: List<Scalar>;
  } | Open;
  labels?: Mapping<unknown> | Open;
}

interface YandexVpcSubnetDeleteInput {
  [key: string]: never;
}

interface YandexVpcSubnetGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexVpcAddressEnsureInput {
  /** Required. */
  name?: Scalar;
  /** Required. */
  zone_id?: Scalar;
  deletion_protection?: Flag;
  description?: Scalar;
  labels?: Mapping<unknown> | Open;
}

interface YandexVpcAddressDeleteInput {
  [key: string]: never;
}

interface YandexVpcAddressGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexVpcSecurityGroupEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  network_dependency?: Scalar;
  network_id?: Scalar;
  /** Required. */
  rules?: List<{
    /** Required. */
    direction?: 'ingress' | 'egress' | AnyCase<'ingress' | 'egress'> | Open;
    /** Required. */
    protocol?: 'tcp' | 'udp' | 'icmp' | 'any' | AnyCase<'tcp' | 'udp' | 'icmp' | 'any'> | Open;
    cidr?: Scalar;
    cidrs?: List<Scalar>;
    /** The same as cidrs. */
    v4_cidr_blocks?: List<Scalar>;
    security_group_dependency?: Scalar;
    security_group_id?: Scalar;
    predefined?: 'self_security_group' | 'loadbalancer_healthchecks' | Open;
    /** The same as predefined. */
    predefined_target?: 'self_security_group' | 'loadbalancer_healthchecks' | Open;
    port?: number | Numeral | Open;
    from_port?: number | Numeral | Open;
    to_port?: number | Numeral | Open;
    description?: Scalar;
  }>;
  labels?: Mapping<unknown> | Open;
}

interface YandexVpcSecurityGroupDeleteInput {
  [key: string]: never;
}

interface YandexVpcSecurityGroupGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexCertificatemanagerCertificateEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  domains?: List<Scalar>;
  challenge?: 'dns' | 'http' | Open;
  serial?: Scalar;
  chain_file?: Scalar;
  key_file?: Scalar;
  deletion_protection?: Flag;
  labels?: Mapping<unknown> | Open;
}

interface YandexCertificatemanagerCertificateDeleteInput {
  [key: string]: never;
}

interface YandexCertificatemanagerCertificateGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexCloudregistryRegistryEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  registry_kind?: 'docker' | 'maven' | 'npm' | 'debian' | 'nuget' | 'pypi' | 'binary' | 'go' | Open;
  registry_type?: 'local' | Open;
  labels?: Mapping<unknown> | Open;
}

interface YandexCloudregistryRegistryDeleteInput {
  [key: string]: never;
}

interface YandexCloudregistryRegistryGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexDnsRecordSetEnsureInput {
  dns_zone_dependency?: Scalar;
  dns_zone_id?: Scalar;
  /** Required. */
  name?: Scalar;
  /** Required. */
  type?: 'A' | 'AAAA' | 'ANAME' | 'CAA' | 'CNAME' | 'HTTPS' | 'MX' | 'NS' | 'PTR' | 'SRV' | 'SVCB' | 'TXT' | Open;
  ttl?: number | Numeral | Open;
  /** Required. */
  data?: List<Scalar>;
}

interface YandexDnsRecordSetDeleteInput {
  [key: string]: never;
}

interface YandexDnsZoneEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  zone?: Scalar;
  /** Required. */
  visibility?: 'public' | 'private' | 'both' | Open;
  network_dependency?: Scalar;
  network_id?: Scalar;
  network_ids?: List<Scalar>;
  deletion_protection?: Flag;
  labels?: Mapping<unknown> | Open;
}

interface YandexDnsZoneDeleteInput {
  [key: string]: never;
}

interface YandexDnsZoneGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexIamAccessKeyEnsureInput {
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  lockbox_dependency?: Scalar;
  lockbox_id?: Scalar;
  id_entry?: Scalar;
  value_entry?: Scalar;
  revision?: Scalar;
}

interface YandexIamAccessKeyDeleteInput {
  [key: string]: never;
}

interface YandexIamAuthorizedKeyEnsureInput {
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  lockbox_dependency?: Scalar;
  lockbox_id?: Scalar;
  key_algorithm?: 'RSA_2048' | 'RSA_4096' | Open;
  json_entry?: Scalar;
  pem_entry?: Scalar;
  revision?: Scalar;
}

interface YandexIamAuthorizedKeyDeleteInput {
  [key: string]: never;
}

interface YandexIamGrantEnsureInput {
  /** Required. */
  role?: Scalar;
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  subject?: Scalar;
  folder_dependency?: Scalar;
  folder_id?: Scalar;
  lockbox_dependency?: Scalar;
  lockbox_id?: Scalar;
  kms_key_dependency?: Scalar;
  kms_key_id?: Scalar;
  registry_dependency?: Scalar;
  registry_id?: Scalar;
  container_dependency?: Scalar;
  container_id?: Scalar;
  function_dependency?: Scalar;
  function_id?: Scalar;
  dns_zone_dependency?: Scalar;
  dns_zone_id?: Scalar;
  cluster_dependency?: Scalar;
  cluster_id?: Scalar;
  target_service_account_dependency?: Scalar;
  target_service_account_id?: Scalar;
  log_group_dependency?: Scalar;
  log_group_id?: Scalar;
  api_gateway_dependency?: Scalar;
  api_gateway_id?: Scalar;
  cloud_id?: Scalar;
}

interface YandexIamGrantDeleteInput {
  [key: string]: never;
}

interface YandexIamServiceAccountEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  expires_at?: Scalar;
  labels?: Mapping<unknown> | Open;
}

interface YandexIamServiceAccountDeleteInput {
  [key: string]: never;
}

interface YandexIamServiceAccountGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexKmsKeyEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  default_algorithm?: 'aes-128' | 'aes-192' | 'aes-256' | 'aes-256-hsm' | 'gost-r-3412-2015-k' | Open;
  rotation_period_hours?: number | Numeral | Open;
  deletion_protection?: Flag;
  labels?: Mapping<unknown> | Open;
}

interface YandexKmsKeyDeleteInput {
  [key: string]: never;
}

interface YandexKmsKeyGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexKubernetesClusterEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  network_dependency?: Scalar;
  network_id?: Scalar;
  /** Required. */
  master_locations?: List<{
    /** Required. */
    zone_id?: Scalar;
    subnet_dependency?: Scalar;
    subnet_id?: Scalar;
  }>;
  public_ip?: Flag;
  version?: Scalar;
  release_channel?: 'rapid' | 'regular' | 'stable' | Open;
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  node_service_account_dependency?: Scalar;
  node_service_account_id?: Scalar;
  security_group_dependency?: Scalar;
  security_group_id?: Scalar;
  security_group_ids?: List<Scalar>;
  kms_key_dependency?: Scalar;
  kms_key_id?: Scalar;
  cluster_ipv4_range?: Scalar;
  service_ipv4_range?: Scalar;
  maintenance_policy?: {
    auto_upgrade?: Flag;
    maintenance_window?: List<{
      day?: 'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday' | AnyCase<'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday'> | Open;
      /** Required. */
      start_time?: Scalar;
      /** Required. */
      duration?: Scalar;
    }>;
  } | Open;
  master_logging?: {
    enabled?: Flag;
    log_group_id?: Scalar;
    folder_id?: Scalar;
    audit_enabled?: Flag;
    cluster_autoscaler_enabled?: Flag;
    events_enabled?: Flag;
    kube_apiserver_enabled?: Flag;
  } | Open;
  node_ipv4_cidr_mask_size?: number | Numeral | Open;
  network_policy_provider?: 'calico' | 'cilium' | AnyCase<'calico' | 'cilium'> | Open;
  labels?: Mapping<unknown> | Open;
}

interface YandexKubernetesClusterDeleteInput {
  [key: string]: never;
}

interface YandexKubernetesClusterGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexKubernetesNodeGroupEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  cluster_dependency?: Scalar;
  cluster_id?: Scalar;
  /** Required. */
  zone_id?: Scalar;
  subnet_dependency?: Scalar;
  subnet_id?: Scalar;
  security_group_dependency?: Scalar;
  security_group_id?: Scalar;
  nat?: Flag;
  platform_id?: 'standard-v1' | 'standard-v2' | 'standard-v3' | 'highfreq-v3' | 'amd-v1' | 'standard-v4a' | 'highfreq-v4a' | Open;
  /** Required. */
  cores?: number | Numeral | Open;
  core_fraction?: number | Numeral | Open;
  /** Required. */
  memory_gib?: number | Numeral | Open;
  disk_size_gib?: number | Numeral | Open;
  disk_type_id?: Scalar;
  preemptible?: Flag;
  version?: Scalar;
  fixed_size?: number | Numeral | Open;
  auto_scale?: {
    /** Required. */
    min?: number | Numeral | Open;
    /** Required. */
    max?: number | Numeral | Open;
    /** Required. */
    initial?: number | Numeral | Open;
  } | Open;
  maintenance_policy?: {
    auto_upgrade?: Flag;
    auto_repair?: Flag;
    maintenance_window?: List<{
      day?: 'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday' | AnyCase<'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday'> | Open;
      /** Required. */
      start_time?: Scalar;
      /** Required. */
      duration?: Scalar;
    }>;
  } | Open;
  deploy_policy?: {
    max_expansion?: number | Numeral | Open;
    max_unavailable?: number | Numeral | Open;
  } | Open;
  container_runtime?: 'containerd' | 'docker' | Open;
  node_labels?: Mapping<unknown> | Open;
  node_taints?: List<Scalar>;
  allowed_unsafe_sysctls?: List<Scalar>;
  node_name?: Scalar;
  network_acceleration_type?: 'standard' | 'software-accelerated' | AnyCase<'standard' | 'software-accelerated'> | Open;
  ssh_username?: Scalar;
  ssh_public_key?: Scalar;
  labels?: Mapping<unknown> | Open;
}

interface YandexKubernetesNodeGroupDeleteInput {
  [key: string]: never;
}

interface YandexKubernetesNodeGroupGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexLoadbalancerNetworkBalancerEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  type?: 'external' | 'internal' | Open;
  /** Required. */
  listeners?: List<{
    /** Required. */
    name?: Scalar;
    /** Required. */
    port?: number | Numeral | Open;
    target_port?: number | Numeral | Open;
    protocol?: 'tcp' | 'udp' | Open;
    subnet_id?: Scalar;
    address?: Scalar;
  }>;
  /** Required. */
  target_groups?: List<{
    /** Required. */
    health_check_port?: number | Numeral | Open;
    health_check_path?: Scalar;
    health_check_interval_seconds?: number | Numeral | Open;
    health_check_timeout_seconds?: number | Numeral | Open;
    healthy_threshold?: number | Numeral | Open;
    unhealthy_threshold?: number | Numeral | Open;
    target_group_dependency?: Scalar;
    target_group_id?: Scalar;
  }>;
  deletion_protection?: Flag;
  labels?: Mapping<unknown> | Open;
}

interface YandexLoadbalancerNetworkBalancerDeleteInput {
  [key: string]: never;
}

interface YandexLoadbalancerNetworkBalancerGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexLoadbalancerTargetGroupEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  targets?: List<{
    /** Required. */
    address?: Scalar;
    subnet_dependency?: Scalar;
    subnet_id?: Scalar;
  }>;
  labels?: Mapping<unknown> | Open;
}

interface YandexLoadbalancerTargetGroupDeleteInput {
  [key: string]: never;
}

interface YandexLoadbalancerTargetGroupGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexLockboxSecretEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  kms_key_dependency?: Scalar;
  kms_key_id?: Scalar;
  deletion_protection?: Flag;
  labels?: Mapping<unknown> | Open;
}

interface YandexLockboxSecretDeleteInput {
  [key: string]: never;
}

interface YandexLockboxSecretGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexLockboxVersionEnsureInput {
  lockbox_dependency?: Scalar;
  lockbox_id?: Scalar;
  key?: Scalar;
  generate?: {
    length?: number | Numeral | Open;
  } | Open;
  data?: Scalar;
  entries?: List<{
    /** Required. */
    key?: Scalar;
    generate?: {
      length?: number | Numeral | Open;
    } | Open;
    data?: Scalar;
  }>;
  revision?: Scalar;
}

interface YandexLockboxVersionDeleteInput {
  [key: string]: never;
}

interface YandexLoggingGroupEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  retention_period_hours?: number | Numeral | Open;
  data_stream?: Scalar;
  labels?: Mapping<unknown> | Open;
}

interface YandexLoggingGroupDeleteInput {
  [key: string]: never;
}

interface YandexLoggingGroupGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexPostgresqlClusterEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  environment?: 'production' | 'prestable' | Open;
  network_dependency?: Scalar;
  network_id?: Scalar;
  /** Required. */
  hosts?: List<{
    /** Required. */
    zone_id?: Scalar;
    assign_public_ip?: Flag;
    subnet_dependency?: Scalar;
    subnet_id?: Scalar;
  }>;
  /** Required. */
  version?: number | Numeral | Open;
  /** Required. */
  resource_preset_id?: Scalar;
  /** Required. */
  disk_size_gib?: number | Numeral | Open;
  disk_type_id?: Scalar;
  security_group_dependency?: Scalar;
  security_group_id?: Scalar;
  security_group_ids?: List<Scalar>;
  backup_retain_period_days?: number | Numeral | Open;
  serverless_access?: Flag;
  deletion_protection?: Flag;
  postgresql_config?: Mapping<unknown> | Open;
  datalens_access?: Flag;
  datatransfer_access?: Flag;
  websql_access?: Flag;
  yandexquery_access?: Flag;
  backup_window_start?: Scalar;
  maintenance_window?: {
    day?: 'mon' | 'tue' | 'wed' | 'thu' | 'fri' | 'sat' | 'sun' | AnyCase<'mon' | 'tue' | 'wed' | 'thu' | 'fri' | 'sat' | 'sun'> | Open;
    hour?: number | Numeral | Open;
  } | Open;
  performance_diagnostics?: {
    enabled?: Flag;
    sessions_sampling_interval?: number | Numeral | Open;
    statements_sampling_interval?: number | Numeral | Open;
  } | Open;
  pooling_mode?: 'SESSION' | 'TRANSACTION' | 'STATEMENT' | Open;
  pool_discard?: Flag;
  labels?: Mapping<unknown> | Open;
}

interface YandexPostgresqlClusterDeleteInput {
  [key: string]: never;
}

interface YandexPostgresqlClusterGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexPostgresqlDatabaseEnsureInput {
  cluster_dependency?: Scalar;
  cluster_id?: Scalar;
  /** Required. */
  name?: Scalar;
  /** Required. */
  owner?: Scalar;
  extensions?: List<Scalar>;
  lc_collate?: Scalar;
  lc_ctype?: Scalar;
  template_db?: Scalar;
}

interface YandexPostgresqlDatabaseDeleteInput {
  [key: string]: never;
}

interface YandexPostgresqlUserEnsureInput {
  cluster_dependency?: Scalar;
  cluster_id?: Scalar;
  /** Required. */
  name?: Scalar;
  password?: Scalar;
  conn_limit?: number | Numeral | Open;
  permissions?: List<Scalar>;
  grants?: List<Scalar>;
  login?: Flag;
  revision?: Scalar;
}

interface YandexPostgresqlUserDeleteInput {
  [key: string]: never;
}

interface YandexResourcemanagerFolderEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  labels?: Mapping<unknown> | Open;
}

interface YandexResourcemanagerFolderDeleteInput {
  [key: string]: never;
}

interface YandexResourcemanagerFolderGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexServerlessApiGatewayEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  spec?: Mapping<unknown> | Open;
  variables?: Mapping<unknown> | Open;
  execution_timeout_seconds?: number | Numeral | Open;
  network_dependency?: Scalar;
  network_id?: Scalar;
  log_options?: {
    disabled?: Flag;
    log_group_id?: Scalar;
    folder_id?: Scalar;
    min_level?: 'TRACE' | 'DEBUG' | 'INFO' | 'WARN' | 'ERROR' | 'FATAL' | Open;
  } | Open;
  domains?: List<{
    /** Required. */
    domain?: Scalar;
    certificate_dependency?: Scalar;
    certificate_id?: Scalar;
  }>;
  labels?: Mapping<unknown> | Open;
}

interface YandexServerlessApiGatewayDeleteInput {
  [key: string]: never;
}

interface YandexServerlessApiGatewayGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexServerlessContainerEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  image?: Scalar;
  cores?: number | Numeral | Open;
  core_fraction?: number | Numeral | Open;
  min_instances?: number | Numeral | Open;
  command?: List<Scalar>;
  args?: List<Scalar>;
  memory_mib?: number | Numeral | Open;
  execution_timeout_seconds?: number | Numeral | Open;
  concurrency?: number | Numeral | Open;
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  network_dependency?: Scalar;
  network_id?: Scalar;
  environment?: Mapping<unknown> | Open;
  lockbox_variables?: List<{
    /** Required. */
    environment_variable?: Scalar;
    /** Required. */
    id?: Scalar;
    version_id?: Scalar;
    /** Required. */
    key?: Scalar;
  }>;
  log_options?: {
    disabled?: Flag;
    log_group_id?: Scalar;
    folder_id?: Scalar;
    min_level?: 'TRACE' | 'DEBUG' | 'INFO' | 'WARN' | 'ERROR' | 'FATAL' | Open;
  } | Open;
  labels?: Mapping<unknown> | Open;
}

interface YandexServerlessContainerDeleteInput {
  [key: string]: never;
}

interface YandexServerlessContainerGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexServerlessFunctionEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  runtime?: Scalar;
  /** Required. */
  entrypoint?: Scalar;
  package_bucket_name?: Scalar;
  package_object_name?: Scalar;
  package_sha256?: Scalar;
  source_path?: Scalar;
  archive?: Mapping<unknown> | Open;
  memory_mib?: number | Numeral | Open;
  execution_timeout_seconds?: number | Numeral | Open;
  concurrency?: number | Numeral | Open;
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  network_dependency?: Scalar;
  network_id?: Scalar;
  environment?: Mapping<unknown> | Open;
  lockbox_variables?: List<{
    /** Required. */
    environment_variable?: Scalar;
    /** Required. */
    id?: Scalar;
    version_id?: Scalar;
    /** Required. */
    key?: Scalar;
  }>;
  log_options?: {
    disabled?: Flag;
    log_group_id?: Scalar;
    folder_id?: Scalar;
    min_level?: 'TRACE' | 'DEBUG' | 'INFO' | 'WARN' | 'ERROR' | 'FATAL' | Open;
  } | Open;
  tags?: List<Scalar>;
  labels?: Mapping<unknown> | Open;
}

interface YandexServerlessFunctionDeleteInput {
  [key: string]: never;
}

interface YandexServerlessFunctionGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexServerlessTriggerEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  /** Required. */
  type?: 'timer' | 'object_storage' | 'message_queue' | 'logging' | Open;
  cron_expression?: Scalar;
  payload?: Scalar;
  bucket_id?: Scalar;
  events?: List<'create-object' | 'update-object' | 'delete-object'>;
  prefix?: Scalar;
  suffix?: Scalar;
  queue_id?: Scalar;
  levels?: List<'TRACE' | 'DEBUG' | 'INFO' | 'WARN' | 'ERROR' | 'FATAL'>;
  resource_types?: List<Scalar>;
  resource_ids?: List<Scalar>;
  stream_names?: List<Scalar>;
  batch_size?: number | Numeral | Open;
  batch_cutoff_seconds?: number | Numeral | Open;
  log_group_dependency?: Scalar;
  log_group_id?: Scalar;
  queue_service_account_dependency?: Scalar;
  queue_service_account_id?: Scalar;
  function_dependency?: Scalar;
  function_id?: Scalar;
  function_tag?: Scalar;
  container_dependency?: Scalar;
  container_id?: Scalar;
  container_path?: Scalar;
  service_account_dependency?: Scalar;
  service_account_id?: Scalar;
  retry_settings?: {
    /** Required. */
    retry_attempts?: number | Numeral | Open;
    interval_seconds?: number | Numeral | Open;
  } | Open;
  dead_letter_queue?: {
    /** Required. */
    queue_id?: Scalar;
    /** Required. */
    service_account_id?: Scalar;
  } | Open;
  labels?: Mapping<unknown> | Open;
}

interface YandexServerlessTriggerDeleteInput {
  [key: string]: never;
}

interface YandexServerlessTriggerGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexStorageBucketEnsureInput {
  /** Required. */
  name?: Scalar;
  default_storage_class?: 'STANDARD' | 'COLD' | 'ICE' | Open;
  max_size_gib?: number | Numeral | Open;
  public_read?: Flag;
  public_list?: Flag;
  public_config_read?: Flag;
  acl?: 'private' | 'public-read' | 'public-read-write' | 'authenticated-read' | Open;
  versioning?: 'enabled' | 'suspended' | 'disabled' | Open;
  kms_key_dependency?: Scalar;
  kms_key_id?: Scalar;
  cors?: List<{
    id?: Scalar;
    /** Required. */
    allowed_methods?: List<'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE'>;
    /** Required. */
    allowed_origins?: List<Scalar>;
    allowed_headers?: List<Scalar>;
    expose_headers?: List<Scalar>;
    max_age_seconds?: number | Numeral | Open;
  }>;
  lifecycle_rules?: List<{
    /** Required. */
    id?: Scalar;
    enabled?: Flag;
    filter?: {
      prefix?: Scalar;
      object_size_greater_than?: number | Numeral | Open;
      object_size_less_than?: number | Numeral | Open;
      and_operator?: {
        prefix?: Scalar;
        object_size_greater_than?: number | Numeral | Open;
        object_size_less_than?: number | Numeral | Open;
      } | Open;
    } | Open;
    expiration?: {
      days?: number | Numeral | Open;
      expired_object_delete_marker?: Flag;
    } | Open;
    transitions?: List<{
      /** Required. */
      days?: number | Numeral | Open;
      /** Required. */
      storage_class?: 'COLD' | 'ICE' | Open;
    }>;
    noncurrent_expiration?: {
      /** Required. */
      noncurrent_days?: number | Numeral | Open;
    } | Open;
    noncurrent_transitions?: List<{
      /** Required. */
      noncurrent_days?: number | Numeral | Open;
      /** Required. */
      storage_class?: 'COLD' | 'ICE' | Open;
    }>;
    abort_incomplete_multipart_upload?: {
      /** Required. */
      days_after_expiration?: number | Numeral | Open;
    } | Open;
  }>;
  website_settings?: {
    index?: Scalar;
    error?: Scalar;
    redirect_all_requests?: {
      /** Required. */
      hostname?: Scalar;
      protocol?: 'PROTOCOL_HTTP' | 'PROTOCOL_HTTPS' | Open;
    } | Open;
  } | Open;
  policy?: Mapping<unknown> | Open;
  labels?: Mapping<unknown> | Open;
}

interface YandexStorageBucketDeleteInput {
  [key: string]: never;
}

interface YandexStorageBucketGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexVpcGatewayEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  labels?: Mapping<unknown> | Open;
}

interface YandexVpcGatewayDeleteInput {
  [key: string]: never;
}

interface YandexVpcGatewayGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexVpcRouteTableEnsureInput {
  /** Required. */
  name?: Scalar;
  description?: Scalar;
  network_dependency?: Scalar;
  network_id?: Scalar;
  static_routes?: List<{
    /** Required. */
    destination_prefix?: Scalar;
    gateway_dependency?: Scalar;
    gateway_id?: Scalar;
    next_hop_address?: Scalar;
  }>;
  labels?: Mapping<unknown> | Open;
}

interface YandexVpcRouteTableDeleteInput {
  [key: string]: never;
}

interface YandexVpcRouteTableGetInput {
  /** Required. */
  id?: Scalar;
}

interface YandexInventoryDiscoverInput {
  [key: string]: never;
}

interface InputDeclaration {
  type: 'string' | 'number' | 'integer' | 'boolean' | 'array' | 'object';
  description?: string;
  default?: unknown;
  enum?: ReadonlyArray<unknown>;
  minimum?: number | string;
  maximum?: number | string;
  items?: unknown;
  properties?: Mapping<InputDeclaration>;
  secret?: boolean;
  requires?: ReadonlyArray<string>;
}

type Loop = {
  /** Required: the list or map to loop over, such as `"{{ workload.teams }}"`. */
  in: List<unknown> | Mapping<unknown>;
  /** Required: a name for the current element. With `team`, templates read the element as `iter.team`. */
  iterator: string;
  /** Belongs to NoETL and has no effect. */
  mode?: unknown;
  /** Belongs to NoETL and has no effect. */
  spec?: unknown;
} | ReadonlyArray<{
  /** Required: the list or map to loop over, such as `"{{ workload.teams }}"`. */
  in: List<unknown> | Mapping<unknown>;
  /** Required: a name for the current element. With `team`, templates read the element as `iter.team`. */
  iterator: string;
  /** Belongs to NoETL and has no effect. */
  mode?: unknown;
  /** Belongs to NoETL and has no effect. */
  spec?: unknown;
}>;

interface AccesscontextmanagerV1BasicLevel {
  combiningFunction?: 'AND' | 'OR' | Open;
  /** Required. */
  conditions?: List<AccesscontextmanagerV1Condition>;
}

interface AccesscontextmanagerV1CustomLevel {
  /** Required. */
  expr?: AccesscontextmanagerV1Expr | Open;
}

interface AccesscontextmanagerV1ServicePerimeterConfig {
  accessLevels?: List<Scalar>;
  egressPolicies?: List<AccesscontextmanagerV1EgressPolicy>;
  ingressPolicies?: List<AccesscontextmanagerV1IngressPolicy>;
  resources?: List<Scalar>;
  restrictedServices?: List<Scalar>;
  vpcAccessibleServices?: AccesscontextmanagerV1VpcAccessibleServices | Open;
}

interface AiplatformV1EncryptionSpec {
  /** Required. */
  kmsKeyName?: Scalar;
}

interface AlloydbV1AutomatedBackupPolicy {
  backupWindow?: Seconds;
  enabled?: Flag;
  encryptionConfig?: AlloydbV1EncryptionConfig | Open;
  labels?: Mapping<Scalar> | Open;
  location?: Scalar;
  quantityBasedRetention?: AlloydbV1QuantityBasedRetention | Open;
  timeBasedRetention?: AlloydbV1TimeBasedRetention | Open;
  weeklySchedule?: AlloydbV1WeeklySchedule | Open;
}

interface AlloydbV1ContinuousBackupConfig {
  enabled?: Flag;
  encryptionConfig?: AlloydbV1EncryptionConfig | Open;
  recoveryWindowDays?: Numeric;
}

interface AlloydbV1DataplexConfig {
  enabled?: Flag;
}

interface AlloydbV1EncryptionConfig {
  kmsKeyName?: Scalar;
}

interface AlloydbV1UserPassword {
  password?: Scalar;
  user?: Scalar;
}

interface AlloydbV1MaintenanceUpdatePolicy {
  denyMaintenancePeriods?: List<AlloydbV1DenyMaintenancePeriod>;
  maintenanceWindows?: List<AlloydbV1MaintenanceWindow>;
}

interface AlloydbV1NetworkConfig {
  allocatedIpRange?: Scalar;
  network?: Scalar;
}

interface AlloydbV1PscConfig {
  pscEnabled?: Flag;
}

interface AlloydbV1SecondaryConfig {
  primaryClusterName?: Scalar;
}

interface AlloydbV1SslConfig {
  caSource?: 'CA_SOURCE_MANAGED' | Unspecified | Open;
  sslMode?: 'SSL_MODE_ALLOW' | 'SSL_MODE_REQUIRE' | 'SSL_MODE_VERIFY_CA' | 'ALLOW_UNENCRYPTED_AND_ENCRYPTED' | 'ENCRYPTED_ONLY' | Unspecified | Open;
}

interface AlloydbV1ClientConnectionConfig {
  requireConnectors?: Flag;
  sslConfig?: AlloydbV1SslConfig | Open;
}

interface AlloydbV1ConnectionPoolConfig {
  authproxyPoolerScalingType?: 'POOLER_NONE' | 'POOLER_MACHINE_SIZED' | 'POOLER_MANUAL_OVERRIDE' | Unspecified | Open;
  enabled?: Flag;
  flags?: Mapping<Scalar> | Open;
  poolerScalingType?: 'POOLER_NONE' | 'POOLER_MACHINE_SIZED' | 'POOLER_MANUAL_OVERRIDE' | Unspecified | Open;
}

interface AlloydbV1MachineConfig {
  cpuCount?: Numeric;
  machineType?: Scalar;
}

interface AlloydbV1InstanceNetworkConfig {
  allocatedIpRangeOverride?: Scalar;
  authorizedExternalNetworks?: List<AlloydbV1AuthorizedNetwork>;
  enableOutboundPublicIp?: Flag;
  enablePublicIp?: Flag;
}

interface AlloydbV1ObservabilityInstanceConfig {
  enabled?: Flag;
  maxQueryStringLength?: Numeric;
  preserveComments?: Flag;
  queryPlansPerMinute?: Numeric;
  recordApplicationTags?: Flag;
  trackActiveQueries?: Flag;
  trackWaitEvents?: Flag;
}

interface AlloydbV1PscInstanceConfig {
  allowedConsumerProjects?: List<Scalar>;
  pscAutoConnectionPolicyState?: 'ENABLED' | 'DISABLED' | Unspecified | Open;
  pscAutoConnections?: List<AlloydbV1PscAutoConnectionConfig>;
  pscAutoDnsState?: 'PSC_AUTO_DNS_STATE_ENABLED' | 'PSC_AUTO_DNS_STATE_DISABLED' | Unspecified | Open;
  pscInterfaceConfigs?: List<AlloydbV1PscInterfaceConfig>;
}

interface AlloydbV1QueryInsightsInstanceConfig {
  queryPlansPerMinute?: Numeric;
  queryStringLength?: Numeric;
  recordApplicationTags?: Flag;
  recordClientAddress?: Flag;
}

interface AlloydbV1ReadPoolConfig {
  autoScalingConfig?: AlloydbV1AutoScalingConfig | Open;
  nodeCount?: Numeric;
}

interface ArtifactregistryV1CleanupPolicy {
  action?: 'DELETE' | 'KEEP' | Unspecified | Open;
  condition?: ArtifactregistryV1CleanupPolicyCondition | Open;
  id?: Scalar;
  mostRecentVersions?: ArtifactregistryV1CleanupPolicyMostRecentVersions | Open;
}

interface ArtifactregistryV1DockerRepositoryConfig {
  immutableTags?: Flag;
}

interface ArtifactregistryV1MavenRepositoryConfig {
  allowSnapshotOverwrites?: Flag;
  versionPolicy?: 'RELEASE' | 'SNAPSHOT' | Unspecified | Open;
}

interface ArtifactregistryV1PlatformLogsConfig {
  loggingState?: 'ENABLED' | 'DISABLED' | Unspecified | Open;
  severityLevel?: 'DEBUG' | 'INFO' | 'NOTICE' | 'WARNING' | 'ERROR' | 'CRITICAL' | 'ALERT' | 'EMERGENCY' | Unspecified | Open;
}

interface ArtifactregistryV1RemoteRepositoryConfig {
  aptRepository?: ArtifactregistryV1AptRepository | Open;
  commonRepository?: ArtifactregistryV1CommonRemoteRepository | Open;
  description?: Scalar;
  disableUpstreamValidation?: Flag;
  dockerRepository?: ArtifactregistryV1DockerRepository | Open;
  mavenRepository?: ArtifactregistryV1MavenRepository | Open;
  noCache?: ArtifactregistryV1NoCacheFetching | Open;
  npmRepository?: ArtifactregistryV1NpmRepository | Open;
  pythonRepository?: ArtifactregistryV1PythonRepository | Open;
  upstreamCredentials?: ArtifactregistryV1UpstreamCredentials | Open;
  yumRepository?: ArtifactregistryV1YumRepository | Open;
}

interface ArtifactregistryV1VirtualRepositoryConfig {
  upstreamPolicies?: List<ArtifactregistryV1UpstreamPolicy>;
}

interface ArtifactregistryV1VulnerabilityScanningConfig {
  enablementConfig?: 'INHERITED' | 'DISABLED' | Unspecified | Open;
}

interface BigqueryV2DatasetAccess {
  condition?: BigqueryV2Expr | Open;
  dataset?: BigqueryV2DatasetAccessEntry | Open;
  domain?: Scalar;
  groupByEmail?: Scalar;
  iamMember?: Scalar;
  role?: Scalar;
  routine?: BigqueryV2RoutineReference | Open;
  specialGroup?: Scalar;
  userByEmail?: Scalar;
  view?: BigqueryV2TableReference | Open;
}

interface BigqueryV2DatasetReference {
  /** Required. */
  datasetId?: Scalar;
  projectId?: Scalar;
}

interface BigqueryV2EncryptionConfiguration {
  kmsKeyName?: Scalar;
}

interface BigqueryV2ExternalCatalogDatasetOptions {
  defaultStorageLocationUri?: Scalar;
  parameters?: Mapping<Scalar> | Open;
}

interface BigqueryV2ExternalDatasetReference {
  /** Required. */
  connection?: Scalar;
  /** Required. */
  externalSource?: Scalar;
}

interface BigqueryV2LinkedDatasetSource {
  sourceDataset?: BigqueryV2DatasetReference | Open;
}

interface BigqueryV2Replica {
  /** Required. */
  id?: Scalar;
  /** Required. */
  location?: Scalar;
  replicaOptions?: BigqueryV2ReplicaOptions | Open;
}

interface BigqueryV2BigLakeConfiguration {
  connectionId?: Scalar;
  fileFormat?: 'PARQUET' | Unspecified | Open;
  metadataExportMode?: 'ASYNC' | 'MANUAL' | Unspecified | Open;
  storageUri?: Scalar;
  tableFormat?: 'ICEBERG' | Unspecified | Open;
}

interface BigqueryV2Clustering {
  fields?: List<Scalar>;
}

interface BigqueryV2ExternalCatalogTableOptions {
  connectionId?: Scalar;
  parameters?: Mapping<Scalar> | Open;
  storageDescriptor?: BigqueryV2StorageDescriptor | Open;
}

interface BigqueryV2ExternalDataConfiguration {
  autodetect?: Flag;
  avroOptions?: BigqueryV2AvroOptions | Open;
  bigtableOptions?: BigqueryV2BigtableOptions | Open;
  compression?: Scalar;
  connectionId?: Scalar;
  csvOptions?: BigqueryV2CsvOptions | Open;
  dateFormat?: Scalar;
  datetimeFormat?: Scalar;
  decimalTargetTypes?: List<'NUMERIC' | 'BIGNUMERIC' | 'STRING' | Unspecified>;
  fileSetSpecType?: 'FILE_SET_SPEC_TYPE_FILE_SYSTEM_MATCH' | 'FILE_SET_SPEC_TYPE_NEW_LINE_DELIMITED_MANIFEST' | Open;
  googleSheetsOptions?: BigqueryV2GoogleSheetsOptions | Open;
  hivePartitioningOptions?: BigqueryV2HivePartitioningOptions | Open;
  ignoreUnknownValues?: Flag;
  jsonExtension?: 'GEOJSON' | Unspecified | Open;
  jsonOptions?: BigqueryV2JsonOptions | Open;
  maxBadRecords?: Numeric;
  metadataCacheMode?: 'AUTOMATIC' | 'MANUAL' | Unspecified | Open;
  objectMetadata?: 'DIRECTORY' | 'SIMPLE' | Unspecified | Open;
  parquetOptions?: BigqueryV2ParquetOptions | Open;
  referenceFileSchemaUri?: Scalar;
  schema?: BigqueryV2TableSchema | Open;
  /** Required. */
  sourceFormat?: Scalar;
  /** Required. */
  sourceUris?: List<Scalar>;
  timeFormat?: Scalar;
  timeZone?: Scalar;
  timestampFormat?: Scalar;
  timestampTargetPrecision?: List<Numeric>;
}

interface BigqueryV2MaterializedViewDefinition {
  allowNonIncrementalDefinition?: Flag;
  enableRefresh?: Flag;
  maxStaleness?: Scalar;
  /** Required. */
  query?: Scalar;
  refreshIntervalMs?: Numeric;
}

interface BigqueryV2ModelDefinition {
  modelOptions?: BigqueryV2ModelDefinitionModelOptions | Open;
  trainingRuns?: List<BigqueryV2BqmlTrainingRun>;
}

interface BigqueryV2PartitioningDefinition {
  partitionedColumn?: List<BigqueryV2PartitionedColumn>;
}

interface BigqueryV2RangePartitioning {
  /** Required. */
  field?: Scalar;
  range?: BigqueryV2RangePartitioningRange | Open;
}

interface BigqueryV2TableSchema {
  fields?: List<BigqueryV2TableFieldSchema>;
  foreignTypeInfo?: BigqueryV2ForeignTypeInfo | Open;
}

interface BigqueryV2TableConstraints {
  foreignKeys?: List<BigqueryV2TableConstraintsForeignKeys>;
  primaryKey?: BigqueryV2TableConstraintsPrimaryKey | Open;
}

interface BigqueryV2TableReference {
  /** Required. */
  datasetId?: Scalar;
  /** Required. */
  projectId?: Scalar;
  /** Required. */
  tableId?: Scalar;
}

interface BigqueryV2TableReplicationInfo {
  replicationIntervalMs?: Numeric;
  /** Required. */
  sourceTable?: BigqueryV2TableReference | Open;
}

interface BigqueryV2TimePartitioning {
  expirationMs?: Numeric;
  field?: Scalar;
  requirePartitionFilter?: Flag;
  /** Required. */
  type?: Scalar;
}

interface BigqueryV2ViewDefinition {
  foreignDefinitions?: List<BigqueryV2ForeignViewDefinition>;
  privacyPolicy?: BigqueryV2PrivacyPolicy | Open;
  /** Required. */
  query?: Scalar;
  useExplicitColumnNames?: Flag;
  useLegacySql?: Flag;
  userDefinedFunctionResources?: List<BigqueryV2UserDefinedFunctionResource>;
}

interface BigquerydatatransferV1EmailPreferences {
  enableFailureEmail?: Flag;
}

interface BigquerydatatransferV1EncryptionConfiguration {
  kmsKeyName?: Scalar;
}

interface BigquerydatatransferV1MetadataDestination {
  dataplexConfiguration?: BigquerydatatransferV1DataplexConfiguration | Open;
}

interface BigquerydatatransferV1ParameterConfig {
  secretManagerManagedParams?: List<Scalar>;
}

interface BigquerydatatransferV1ScheduleOptions {
  disableAutoScheduling?: Flag;
  endTime?: string | null;
  startTime?: string | null;
}

interface BigquerydatatransferV1ScheduleOptionsV2 {
  eventDrivenSchedule?: BigquerydatatransferV1EventDrivenSchedule | Open;
  manualSchedule?: BigquerydatatransferV1ManualSchedule | Open;
  timeBasedSchedule?: BigquerydatatransferV1TimeBasedSchedule | Open;
}

interface BigtableadminV2AutomatedBackupPolicy {
  disabled?: Flag;
  frequency?: Seconds;
  keepHotDuration?: Seconds;
  locations?: List<Scalar>;
  /** Required. */
  retentionPeriod?: Seconds;
}

interface BigtableadminV2ChangeStreamConfig {
  retentionPeriod?: Seconds;
}

interface BigtableadminV2ColumnFamily {
  gcRule?: BigtableadminV2GcRule | Open;
  valueType?: BigtableadminV2Type | Open;
}

interface BigtableadminV2TypeStruct {
  encoding?: BigtableadminV2TypeStructEncoding | Open;
  fields?: List<BigtableadminV2TypeStructField>;
}

interface BigtableadminV2TieredStorageConfig {
  infrequentAccess?: BigtableadminV2TieredStorageRule | Open;
}

interface BigtableadminV2Split {
  key?: Scalar;
}

interface BillingbudgetsV1BudgetAmount {
  lastPeriodAmount?: BillingbudgetsV1LastPeriodAmount | Open;
  specifiedAmount?: BillingbudgetsV1GoogleTypeMoney | Open;
}

interface BillingbudgetsV1Filter {
  calendarPeriod?: 'MONTH' | 'QUARTER' | 'YEAR' | Unspecified | Open;
  creditTypes?: List<Scalar>;
  creditTypesTreatment?: 'INCLUDE_ALL_CREDITS' | 'EXCLUDE_ALL_CREDITS' | 'INCLUDE_SPECIFIED_CREDITS' | Unspecified | Open;
  customPeriod?: BillingbudgetsV1CustomPeriod | Open;
  labels?: Mapping<List<unknown>> | Open;
  projects?: List<Scalar>;
  resourceAncestors?: List<Scalar>;
  services?: List<Scalar>;
  subaccounts?: List<Scalar>;
}

interface BillingbudgetsV1NotificationsRule {
  disableDefaultIamRecipients?: Flag;
  enableProjectLevelRecipients?: Flag;
  monitoringNotificationChannels?: List<Scalar>;
  pubsubTopic?: Scalar;
  schemaVersion?: Scalar;
}

interface BillingbudgetsV1SpendCap {
  /** Required. */
  inputState?: 'CONFIGURED' | 'ENFORCED' | 'AWAITING_NEXT_PERIOD' | Unspecified | Open;
}

interface BillingbudgetsV1ThresholdRule {
  spendBasis?: 'CURRENT_SPEND' | 'FORECASTED_SPEND' | Unspecified | Open;
  /** Required. */
  thresholdPercent?: Numeric;
}

interface BinaryauthorizationV1UserOwnedGrafeasNote {
  /** Required. */
  noteReference?: Scalar;
  publicKeys?: List<BinaryauthorizationV1AttestorPublicKey>;
}

interface CloudbuildV1ApprovalConfig {
  approvalRequired?: Flag;
}

interface CloudbuildV1BitbucketServerTriggerConfig {
  /** Required. */
  bitbucketServerConfigResource?: Scalar;
  /** Required. */
  projectKey?: Scalar;
  pullRequest?: CloudbuildV1PullRequestFilter | Open;
  push?: CloudbuildV1PushFilter | Open;
  /** Required. */
  repoSlug?: Scalar;
}

interface CloudbuildV1Build {
  artifacts?: CloudbuildV1Artifacts | Open;
  availableSecrets?: CloudbuildV1Secrets | Open;
  dependencies?: List<CloudbuildV1Dependency>;
  gitConfig?: CloudbuildV1GitConfig | Open;
  images?: List<Scalar>;
  logsBucket?: Scalar;
  options?: CloudbuildV1BuildOptions | Open;
  queueTtl?: Seconds;
  secrets?: List<CloudbuildV1Secret>;
  serviceAccount?: Scalar;
  source?: CloudbuildV1Source | Open;
  /** Required. */
  steps?: List<CloudbuildV1BuildStep>;
  substitutions?: Mapping<Scalar> | Open;
  tags?: List<Scalar>;
  timeout?: Seconds;
}

interface CloudbuildV1DeveloperConnectEventConfig {
  /** Required. */
  gitRepositoryLink?: Scalar;
  pullRequest?: CloudbuildV1PullRequestFilter | Open;
  push?: CloudbuildV1PushFilter | Open;
}

interface CloudbuildV1GitFileSource {
  bitbucketServerConfig?: Scalar;
  githubEnterpriseConfig?: Scalar;
  path?: Scalar;
  repoType?: 'UNKNOWN' | 'CLOUD_SOURCE_REPOSITORIES' | 'GITHUB' | 'BITBUCKET_SERVER' | 'GITLAB' | 'BITBUCKET_CLOUD' | Open;
  repository?: Scalar;
  revision?: Scalar;
  uri?: Scalar;
}

interface CloudbuildV1GitHubEventsConfig {
  enterpriseConfigResourceName?: Scalar;
  installationId?: Numeric;
  name?: Scalar;
  owner?: Scalar;
  pullRequest?: CloudbuildV1PullRequestFilter | Open;
  push?: CloudbuildV1PushFilter | Open;
}

interface CloudbuildV1PubsubConfig {
  serviceAccountEmail?: Scalar;
  state?: 'OK' | 'SUBSCRIPTION_DELETED' | 'TOPIC_DELETED' | 'SUBSCRIPTION_MISCONFIGURED' | Unspecified | Open;
  topic?: Scalar;
}

interface CloudbuildV1RepositoryEventConfig {
  pullRequest?: CloudbuildV1PullRequestFilter | Open;
  push?: CloudbuildV1PushFilter | Open;
  repository?: Scalar;
}

interface CloudbuildV1GitRepoSource {
  bitbucketServerConfig?: Scalar;
  githubEnterpriseConfig?: Scalar;
  ref?: Scalar;
  repoType?: 'UNKNOWN' | 'CLOUD_SOURCE_REPOSITORIES' | 'GITHUB' | 'BITBUCKET_SERVER' | 'GITLAB' | 'BITBUCKET_CLOUD' | Open;
  repository?: Scalar;
  uri?: Scalar;
}

interface CloudbuildV1RepoSource {
  branchName?: Scalar;
  commitSha?: Scalar;
  dir?: Scalar;
  invertRegex?: Flag;
  projectId?: Scalar;
  /** Required. */
  repoName?: Scalar;
  substitutions?: Mapping<Scalar> | Open;
  tagName?: Scalar;
}

interface CloudbuildV1WebhookConfig {
  /** Required. */
  secret?: Scalar;
  state?: 'OK' | 'SECRET_DELETED' | Unspecified | Open;
}

interface CloudfunctionsV2BuildConfig {
  automaticUpdatePolicy?: CloudfunctionsV2AutomaticUpdatePolicy | Open;
  dockerRegistry?: 'CONTAINER_REGISTRY' | 'ARTIFACT_REGISTRY' | Unspecified | Open;
  dockerRepository?: Scalar;
  entryPoint?: Scalar;
  environmentVariables?: Mapping<Scalar> | Open;
  onDeployUpdatePolicy?: CloudfunctionsV2OnDeployUpdatePolicy | Open;
  runtime?: Scalar;
  serviceAccount?: Scalar;
  source?: CloudfunctionsV2Source | Open;
  sourceToken?: Scalar;
  workerPool?: Scalar;
}

interface CloudfunctionsV2EventTrigger {
  channel?: Scalar;
  eventFilters?: List<CloudfunctionsV2EventFilter>;
  /** Required. */
  eventType?: Scalar;
  pubsubTopic?: Scalar;
  retryPolicy?: 'RETRY_POLICY_DO_NOT_RETRY' | 'RETRY_POLICY_RETRY' | Unspecified | Open;
  service?: Scalar;
  serviceAccountEmail?: Scalar;
  triggerRegion?: Scalar;
}

interface CloudfunctionsV1EventTrigger {
  /** Required. */
  eventType?: Scalar;
  service?: Scalar;
  failurePolicy?: CloudfunctionsV1FailurePolicy | Open;
  /** Required. */
  resource?: Scalar;
}

interface CloudfunctionsV2ServiceConfig {
  allTrafficOnLatestRevision?: Flag;
  availableCpu?: Scalar;
  availableMemory?: Scalar;
  binaryAuthorizationPolicy?: Scalar;
  directVpcEgress?: 'VPC_EGRESS_PRIVATE_RANGES_ONLY' | 'VPC_EGRESS_ALL_TRAFFIC' | Unspecified | Open;
  directVpcNetworkInterface?: List<CloudfunctionsV2DirectVpcNetworkInterface>;
  environmentVariables?: Mapping<Scalar> | Open;
  ingressSettings?: 'ALLOW_ALL' | 'ALLOW_INTERNAL_ONLY' | 'ALLOW_INTERNAL_AND_GCLB' | Unspecified | Open;
  maxInstanceCount?: Numeric;
  maxInstanceRequestConcurrency?: Numeric;
  minInstanceCount?: Numeric;
  secretEnvironmentVariables?: List<CloudfunctionsV2SecretEnvVar>;
  secretVolumes?: List<CloudfunctionsV2SecretVolume>;
  securityLevel?: 'SECURE_ALWAYS' | 'SECURE_OPTIONAL' | Unspecified | Open;
  serviceAccountEmail?: Scalar;
  timeoutSeconds?: Numeric;
  vpcConnector?: Scalar;
  vpcConnectorEgressSettings?: 'PRIVATE_RANGES_ONLY' | 'ALL_TRAFFIC' | Unspecified | Open;
}

interface CloudfunctionsV1AutomaticUpdatePolicy {
  [key: string]: never;
}

interface CloudfunctionsV1HttpsTrigger {
  securityLevel?: 'SECURE_ALWAYS' | 'SECURE_OPTIONAL' | Unspecified | Open;
}

interface CloudfunctionsV1OnDeployUpdatePolicy {
  [key: string]: never;
}

interface CloudfunctionsV1SecretEnvVar {
  key?: Scalar;
  projectId?: Scalar;
  secret?: Scalar;
  version?: Scalar;
}

interface CloudfunctionsV1SecretVolume {
  mountPath?: Scalar;
  projectId?: Scalar;
  secret?: Scalar;
  versions?: List<CloudfunctionsV1SecretVersion>;
}

interface CloudfunctionsV1SourceRepository {
  url?: Scalar;
}

interface CloudidentityV1DynamicGroupMetadata {
  queries?: List<CloudidentityV1DynamicGroupQuery>;
}

interface CloudidentityV1ExternalId {
  /** Required. */
  id?: Scalar;
  /** Required. */
  namespace?: Scalar;
}

interface CloudidentityV1EntityKey {
  id?: Scalar;
  namespace?: Scalar;
}

interface CloudidentityV1MembershipRole {
  expiryDetail?: CloudidentityV1ExpiryDetail | Open;
  name?: Scalar;
  restrictionEvaluations?: CloudidentityV1RestrictionEvaluations | Open;
}

interface CloudkmsV1KeyAccessJustificationsPolicy {
  allowedAccessReasons?: List<'CUSTOMER_INITIATED_SUPPORT' | 'GOOGLE_INITIATED_SERVICE' | 'THIRD_PARTY_DATA_REQUEST' | 'GOOGLE_INITIATED_REVIEW' | 'CUSTOMER_INITIATED_ACCESS' | 'GOOGLE_INITIATED_SYSTEM_OPERATION' | 'REASON_NOT_EXPECTED' | 'MODIFIED_CUSTOMER_INITIATED_ACCESS' | 'MODIFIED_GOOGLE_INITIATED_SYSTEM_OPERATION' | 'GOOGLE_RESPONSE_TO_PRODUCTION_ALERT' | 'CUSTOMER_AUTHORIZED_WORKFLOW_SERVICING' | Unspecified>;
}

interface CloudkmsV1CryptoKeyVersionTemplate {
  /** Required. */
  algorithm?: 'GOOGLE_SYMMETRIC_ENCRYPTION' | 'AES_128_GCM' | 'AES_256_GCM' | 'AES_128_CBC' | 'AES_256_CBC' | 'AES_128_CTR' | 'AES_256_CTR' | 'RSA_SIGN_PSS_2048_SHA256' | 'RSA_SIGN_PSS_3072_SHA256' | 'RSA_SIGN_PSS_4096_SHA256' | 'RSA_SIGN_PSS_4096_SHA512' | 'RSA_SIGN_PKCS1_2048_SHA256' | 'RSA_SIGN_PKCS1_3072_SHA256' | 'RSA_SIGN_PKCS1_4096_SHA256' | 'RSA_SIGN_PKCS1_4096_SHA512' | 'RSA_SIGN_RAW_PKCS1_2048' | 'RSA_SIGN_RAW_PKCS1_3072' | 'RSA_SIGN_RAW_PKCS1_4096' | 'RSA_DECRYPT_OAEP_2048_SHA256' | 'RSA_DECRYPT_OAEP_3072_SHA256' | 'RSA_DECRYPT_OAEP_4096_SHA256' | 'RSA_DECRYPT_OAEP_4096_SHA512' | 'RSA_DECRYPT_OAEP_2048_SHA1' | 'RSA_DECRYPT_OAEP_3072_SHA1' | 'RSA_DECRYPT_OAEP_4096_SHA1' | 'EC_SIGN_P256_SHA256' | 'EC_SIGN_P384_SHA384' | 'EC_SIGN_SECP256K1_SHA256' | 'EC_SIGN_ED25519' | 'HMAC_SHA256' | 'HMAC_SHA1' | 'HMAC_SHA384' | 'HMAC_SHA512' | 'HMAC_SHA224' | 'EXTERNAL_SYMMETRIC_ENCRYPTION' | 'ML_KEM_768' | 'ML_KEM_1024' | 'KEM_XWING' | 'PQ_SIGN_ML_DSA_44' | 'PQ_SIGN_ML_DSA_65' | 'PQ_SIGN_ML_DSA_87' | 'PQ_SIGN_SLH_DSA_SHA2_128S' | 'PQ_SIGN_HASH_SLH_DSA_SHA2_128S_SHA256' | 'PQ_SIGN_ML_DSA_44_EXTERNAL_MU' | 'PQ_SIGN_ML_DSA_65_EXTERNAL_MU' | 'PQ_SIGN_ML_DSA_87_EXTERNAL_MU' | 'KEM_ECDH_P256' | 'KEM_ECDH_P384' | 'AES_256_KWP' | Unspecified | Open;
  protectionLevel?: 'SOFTWARE' | 'HSM' | 'EXTERNAL' | 'EXTERNAL_VPC' | 'HSM_SINGLE_TENANT' | Unspecified | Open;
}

interface CloudkmsV1ExternalProtectionLevelOptions {
  ekmConnectionBackendOverride?: Scalar;
  ekmConnectionKeyPath?: Scalar;
  externalKeyUri?: Scalar;
}

interface CloudquotasV1QuotaConfig {
  annotations?: Mapping<Scalar> | Open;
  /** Required. */
  preferredValue?: Numeric;
}

interface CloudschedulerV1AppEngineHttpTarget {
  appEngineRouting?: CloudschedulerV1AppEngineRouting | Open;
  body?: Scalar;
  headers?: Mapping<Scalar> | Open;
  httpMethod?: 'POST' | 'GET' | 'HEAD' | 'PUT' | 'DELETE' | 'PATCH' | 'OPTIONS' | Unspecified | Open;
  relativeUri?: Scalar;
}

interface CloudschedulerV1HttpTarget {
  body?: Scalar;
  headers?: Mapping<Scalar> | Open;
  httpMethod?: 'POST' | 'GET' | 'HEAD' | 'PUT' | 'DELETE' | 'PATCH' | 'OPTIONS' | Unspecified | Open;
  oauthToken?: CloudschedulerV1OAuthToken | Open;
  oidcToken?: CloudschedulerV1OidcToken | Open;
  /** Required. */
  uri?: Scalar;
}

interface CloudschedulerV1PubsubTarget {
  attributes?: Mapping<Scalar> | Open;
  data?: Scalar;
  /** Required. */
  topicName?: Scalar;
}

interface CloudschedulerV1RetryConfig {
  maxBackoffDuration?: Seconds;
  maxDoublings?: Numeric;
  maxRetryDuration?: Seconds;
  minBackoffDuration?: Seconds;
  retryCount?: Numeric;
}

interface CloudtasksV2AppEngineRouting {
  instance?: Scalar;
  service?: Scalar;
  version?: Scalar;
}

interface CloudtasksV2HttpTarget {
  headerOverrides?: List<CloudtasksV2HeaderOverride>;
  httpMethod?: 'POST' | 'GET' | 'HEAD' | 'PUT' | 'DELETE' | 'PATCH' | 'OPTIONS' | Unspecified | Open;
  oauthToken?: CloudtasksV2OAuthToken | Open;
  oidcToken?: CloudtasksV2OidcToken | Open;
  uriOverride?: CloudtasksV2UriOverride | Open;
}

interface CloudtasksV2RateLimits {
  maxConcurrentDispatches?: Numeric;
  maxDispatchesPerSecond?: Numeric;
}

interface CloudtasksV2RetryConfig {
  maxAttempts?: Numeric;
  maxBackoff?: Seconds;
  maxDoublings?: Numeric;
  maxRetryDuration?: Seconds;
  minBackoff?: Seconds;
}

interface CloudtasksV2StackdriverLoggingConfig {
  samplingRatio?: Numeric;
}

interface ComposerV1EnvironmentConfig {
  dataRetentionConfig?: ComposerV1DataRetentionConfig | Open;
  databaseConfig?: ComposerV1DatabaseConfig | Open;
  encryptionConfig?: ComposerV1EncryptionConfig | Open;
  environmentSize?: 'ENVIRONMENT_SIZE_SMALL' | 'ENVIRONMENT_SIZE_MEDIUM' | 'ENVIRONMENT_SIZE_LARGE' | 'ENVIRONMENT_SIZE_EXTRA_LARGE' | 'ENVIRONMENT_SIZE_X_EXTRA_LARGE' | Unspecified | Open;
  maintenanceWindow?: ComposerV1MaintenanceWindow | Open;
  masterAuthorizedNetworksConfig?: ComposerV1MasterAuthorizedNetworksConfig | Open;
  nodeConfig?: ComposerV1NodeConfig | Open;
  nodeCount?: Numeric;
  privateEnvironmentConfig?: ComposerV1PrivateEnvironmentConfig | Open;
  recoveryConfig?: ComposerV1RecoveryConfig | Open;
  resilienceMode?: 'HIGH_RESILIENCE' | Unspecified | Open;
  softwareConfig?: ComposerV1SoftwareConfig | Open;
  webServerConfig?: ComposerV1WebServerConfig | Open;
  webServerNetworkAccessControl?: ComposerV1WebServerNetworkAccessControl | Open;
  workloadsConfig?: ComposerV1WorkloadsConfig | Open;
}

interface ComposerV1StorageConfig {
  bucket?: Scalar;
}

interface ComputeV1AutoscalingPolicy {
  coolDownPeriodSec?: Numeric;
  cpuUtilization?: ComputeV1AutoscalingPolicyCpuUtilization | Open;
  customMetricUtilizations?: List<ComputeV1AutoscalingPolicyCustomMetricUtilization>;
  loadBalancingUtilization?: ComputeV1AutoscalingPolicyLoadBalancingUtilization | Open;
  maxNumReplicas?: Numeric;
  minNumReplicas?: Numeric;
  mode?: 'OFF' | 'ON' | 'ONLY_SCALE_OUT' | 'ONLY_UP' | Open;
  scaleInControl?: ComputeV1AutoscalingPolicyScaleInControl | Open;
  scalingSchedules?: Mapping<ComputeV1AutoscalingPolicyScalingSchedule | Open> | Open;
  stabilizationPeriodSec?: Numeric;
}

interface ComputeV1BackendBucketCdnPolicy {
  bypassCacheOnRequestHeaders?: List<ComputeV1BackendBucketCdnPolicyBypassCacheOnRequestHeader>;
  cacheKeyPolicy?: ComputeV1BackendBucketCdnPolicyCacheKeyPolicy | Open;
  cacheMode?: 'CACHE_ALL_STATIC' | 'FORCE_CACHE_ALL' | 'INVALID_CACHE_MODE' | 'USE_ORIGIN_HEADERS' | Open;
  clientTtl?: Numeric;
  defaultTtl?: Numeric;
  maxTtl?: Numeric;
  negativeCaching?: Flag;
  negativeCachingPolicy?: List<ComputeV1BackendBucketCdnPolicyNegativeCachingPolicy>;
  requestCoalescing?: Flag;
  serveWhileStale?: Numeric;
  signedUrlCacheMaxAgeSec?: Numeric;
}

interface ComputeV1BackendBucketParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1Backend {
  balancingMode?: 'CONNECTION' | 'CUSTOM_METRICS' | 'IN_FLIGHT' | 'RATE' | 'UTILIZATION' | Open;
  capacityScaler?: Numeric;
  customMetrics?: List<ComputeV1BackendCustomMetric>;
  description?: Scalar;
  failover?: Flag;
  group?: Scalar;
  maxConnections?: Numeric;
  maxConnectionsPerEndpoint?: Numeric;
  maxConnectionsPerInstance?: Numeric;
  maxInFlightRequests?: Numeric;
  maxInFlightRequestsPerEndpoint?: Numeric;
  maxInFlightRequestsPerInstance?: Numeric;
  maxRate?: Numeric;
  maxRatePerEndpoint?: Numeric;
  maxRatePerInstance?: Numeric;
  maxUtilization?: Numeric;
  orchestrationInfo?: ComputeV1BackendBackendOrchestrationInfo | Open;
  preference?: 'DEFAULT' | 'PREFERRED' | Unspecified | Open;
  trafficDuration?: 'LONG' | 'SHORT' | Unspecified | Open;
}

interface ComputeV1BackendServiceCdnPolicy {
  bypassCacheOnRequestHeaders?: List<ComputeV1BackendServiceCdnPolicyBypassCacheOnRequestHeader>;
  cacheKeyPolicy?: ComputeV1CacheKeyPolicy | Open;
  cacheMode?: 'CACHE_ALL_STATIC' | 'FORCE_CACHE_ALL' | 'INVALID_CACHE_MODE' | 'USE_ORIGIN_HEADERS' | Open;
  clientTtl?: Numeric;
  defaultTtl?: Numeric;
  maxTtl?: Numeric;
  negativeCaching?: Flag;
  negativeCachingPolicy?: List<ComputeV1BackendServiceCdnPolicyNegativeCachingPolicy>;
  requestCoalescing?: Flag;
  serveWhileStale?: Numeric;
  signedUrlCacheMaxAgeSec?: Numeric;
}

interface ComputeV1CircuitBreakers {
  maxConnections?: Numeric;
  maxPendingRequests?: Numeric;
  maxRequests?: Numeric;
  maxRequestsPerConnection?: Numeric;
  maxRetries?: Numeric;
}

interface ComputeV1ConnectionDraining {
  drainingTimeoutSec?: Numeric;
}

interface ComputeV1BackendServiceConnectionTrackingPolicy {
  connectionPersistenceOnUnhealthyBackends?: 'ALWAYS_PERSIST' | 'DEFAULT_FOR_PROTOCOL' | 'NEVER_PERSIST' | Open;
  enableStrongAffinity?: Flag;
  idleTimeoutSec?: Numeric;
  trackingMode?: 'INVALID_TRACKING_MODE' | 'PER_CONNECTION' | 'PER_SESSION' | Open;
}

interface ComputeV1ConsistentHashLoadBalancerSettings {
  httpCookie?: ComputeV1ConsistentHashLoadBalancerSettingsHttpCookie | Open;
  httpHeaderName?: Scalar;
  minimumRingSize?: Numeric;
}

interface ComputeV1BackendServiceCustomMetric {
  dryRun?: Flag;
  name?: Scalar;
}

interface ComputeV1BackendServiceDynamicForwarding {
  forwardProxy?: ComputeV1BackendServiceDynamicForwardingForwardProxy | Open;
  ipPortSelection?: ComputeV1BackendServiceDynamicForwardingIpPortSelection | Open;
}

interface ComputeV1BackendServiceFailoverPolicy {
  disableConnectionDrainOnFailover?: Flag;
  dropTrafficIfUnhealthy?: Flag;
  failoverRatio?: Numeric;
}

interface ComputeV1BackendServiceHAPolicy {
  fastIPMove?: 'DISABLED' | 'GARP_RA' | Open;
  leader?: ComputeV1BackendServiceHAPolicyLeader | Open;
}

interface ComputeV1BackendServiceIAP {
  enabled?: Flag;
  oauth2ClientId?: Scalar;
  oauth2ClientSecret?: Scalar;
}

interface ComputeV1BackendServiceLocalityLoadBalancingPolicyConfig {
  customPolicy?: ComputeV1BackendServiceLocalityLoadBalancingPolicyConfigCustomPolicy | Open;
  policy?: ComputeV1BackendServiceLocalityLoadBalancingPolicyConfigPolicy | Open;
}

interface ComputeV1BackendServiceLogConfig {
  enable?: Flag;
  loggingHttpRequestHeaders?: List<ComputeV1BackendServiceLogConfigLoggingHttpHeader>;
  loggingHttpResponseHeaders?: List<ComputeV1BackendServiceLogConfigLoggingHttpHeader>;
  optionalFields?: List<Scalar>;
  optionalMode?: 'CUSTOM' | 'EXCLUDE_ALL_OPTIONAL' | 'INCLUDE_ALL_OPTIONAL' | Open;
  sampleRate?: Numeric;
}

interface ComputeV1Duration {
  nanos?: Numeric;
  seconds?: Numeric;
}

interface ComputeV1BackendServiceNetworkPassThroughLbTrafficPolicy {
  zonalAffinity?: ComputeV1BackendServiceNetworkPassThroughLbTrafficPolicyZonalAffinity | Open;
}

interface ComputeV1BackendServiceOrchestrationInfo {
  resourceUri?: Scalar;
}

interface ComputeV1OutlierDetection {
  baseEjectionTime?: ComputeV1Duration | Open;
  consecutiveErrors?: Numeric;
  consecutiveGatewayFailure?: Numeric;
  enforcingConsecutiveErrors?: Numeric;
  enforcingConsecutiveGatewayFailure?: Numeric;
  enforcingSuccessRate?: Numeric;
  interval?: ComputeV1Duration | Open;
  maxEjectionPercent?: Numeric;
  successRateMinimumHosts?: Numeric;
  successRateRequestVolume?: Numeric;
  successRateStdevFactor?: Numeric;
}

interface ComputeV1BackendServiceParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1SecuritySettings {
  awsV4Authentication?: ComputeV1AWSV4Signature | Open;
  clientTlsPolicy?: Scalar;
  subjectAltNames?: List<Scalar>;
}

interface ComputeV1BackendServiceHttpCookie {
  name?: Scalar;
  path?: Scalar;
  ttl?: ComputeV1Duration | Open;
}

interface ComputeV1Subsetting {
  policy?: 'CONSISTENT_HASH_SUBSETTING' | 'NONE' | Open;
}

interface ComputeV1BackendServiceTlsSettings {
  authenticationConfig?: Scalar;
  identity?: Scalar;
  sni?: Scalar;
  subjectAltNames?: List<ComputeV1BackendServiceTlsSettingsSubjectAltName>;
}

interface ComputeV1DiskAsyncReplication {
  disk?: Scalar;
}

interface ComputeV1CustomerEncryptionKey {
  kmsKeyName?: Scalar;
  kmsKeyServiceAccount?: Scalar;
  rawKey?: Scalar;
  rsaEncryptedKey?: Scalar;
  sha256?: Scalar;
}

interface ComputeV1GuestOsFeature {
  type?: 'BARE_METAL_LINUX_COMPATIBLE' | 'BMSAI_CAPABLE' | 'CCA_CAPABLE' | 'GVNIC' | 'IDPF' | 'MULTI_IP_SUBNET' | 'SECURE_BOOT' | 'SEV_CAPABLE' | 'SEV_LIVE_MIGRATABLE' | 'SEV_LIVE_MIGRATABLE_V2' | 'SEV_SNP_CAPABLE' | 'SNP_SVSM_CAPABLE' | 'SUSPEND_SAFE_FPR' | 'TDX_CAPABLE' | 'UEFI_COMPATIBLE' | 'VIRTIO_SCSI_MULTIQUEUE' | 'WINDOWS' | Unspecified | Open;
}

interface ComputeV1DiskParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1FirewallPolicyAssociation {
  attachmentTarget?: Scalar;
  name?: Scalar;
  priority?: Numeric;
}

interface ComputeV1FirewallPolicyRule {
  action?: Scalar;
  description?: Scalar;
  direction?: 'EGRESS' | 'INGRESS' | Open;
  disabled?: Flag;
  enableLogging?: Flag;
  match?: ComputeV1FirewallPolicyRuleMatcher | Open;
  priority?: Numeric;
  ruleName?: Scalar;
  securityProfileGroup?: Scalar;
  targetForwardingRules?: List<Scalar>;
  targetResources?: List<Scalar>;
  targetSecureTags?: List<ComputeV1FirewallPolicyRuleSecureTag>;
  targetServiceAccounts?: List<Scalar>;
  targetType?: 'INSTANCES' | 'INTERNAL_MANAGED_LB' | Open;
  tlsInspect?: Flag;
}

interface ComputeV1FirewallPolicyRuleMatcher {
  destAddressGroups?: List<Scalar>;
  destFqdns?: List<Scalar>;
  destIpRanges?: List<Scalar>;
  destNetworkContext?: 'INTERNET' | 'INTRA_VPC' | 'NON_INTERNET' | 'UNSPECIFIED' | 'VPC_NETWORKS' | Open;
  destNetworkType?: 'INTERNET' | 'INTRA_VPC' | 'NON_INTERNET' | 'UNSPECIFIED' | 'VPC_NETWORKS' | Open;
  destRegionCodes?: List<Scalar>;
  destThreatIntelligences?: List<Scalar>;
  layer4Configs?: List<ComputeV1FirewallPolicyRuleMatcherLayer4Config>;
  srcAddressGroups?: List<Scalar>;
  srcFqdns?: List<Scalar>;
  srcIpRanges?: List<Scalar>;
  srcNetworkContext?: 'INTERNET' | 'INTRA_VPC' | 'NON_INTERNET' | 'UNSPECIFIED' | 'VPC_NETWORKS' | Open;
  srcNetworkType?: 'INTERNET' | 'INTRA_VPC' | 'NON_INTERNET' | 'UNSPECIFIED' | 'VPC_NETWORKS' | Open;
  srcNetworks?: List<Scalar>;
  srcRegionCodes?: List<Scalar>;
  srcSecureTags?: List<ComputeV1FirewallPolicyRuleSecureTag>;
  srcThreatIntelligences?: List<Scalar>;
}

interface ComputeV1FirewallPolicyRuleSecureTag {
  name?: Scalar;
}

interface ComputeV1FirewallAllowed {
  IPProtocol?: Scalar;
  ports?: List<Scalar>;
}

interface ComputeV1FirewallDenied {
  IPProtocol?: Scalar;
  ports?: List<Scalar>;
}

interface ComputeV1FirewallLogConfig {
  enable?: Flag;
  metadata?: 'EXCLUDE_ALL_METADATA' | 'INCLUDE_ALL_METADATA' | Open;
}

interface ComputeV1FirewallParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1MetadataFilter {
  filterLabels?: List<ComputeV1MetadataFilterLabelMatch>;
  filterMatchCriteria?: 'MATCH_ALL' | 'MATCH_ANY' | 'NOT_SET' | Open;
}

interface ComputeV1ForwardingRuleServiceDirectoryRegistration {
  namespace?: Scalar;
  service?: Scalar;
  serviceDirectoryRegion?: Scalar;
}

interface ComputeV1AllocationAggregateReservation {
  reservedResources?: List<ComputeV1AllocationAggregateReservationReservedResourceInfo>;
  vmFamily?: 'VM_FAMILY_CLOUD_TPU_DEVICE_CT3' | 'VM_FAMILY_CLOUD_TPU_LITE_DEVICE_CT5L' | 'VM_FAMILY_CLOUD_TPU_LITE_POD_SLICE_CT5LP' | 'VM_FAMILY_CLOUD_TPU_LITE_POD_SLICE_CT6E' | 'VM_FAMILY_CLOUD_TPU_POD_SLICE_CT3P' | 'VM_FAMILY_CLOUD_TPU_POD_SLICE_CT4P' | 'VM_FAMILY_CLOUD_TPU_POD_SLICE_CT5P' | 'VM_FAMILY_CLOUD_TPU_POD_SLICE_TPU7X' | Open;
  workloadType?: 'BATCH' | 'SERVING' | 'UNSPECIFIED' | Open;
}

interface ComputeV1FutureReservationCommitmentInfo {
  commitmentName?: Scalar;
  commitmentPlan?: 'INVALID' | 'THIRTY_SIX_MONTH' | 'TWELVE_MONTH' | Open;
  previousCommitmentTerms?: 'EXTEND' | Unspecified | Open;
}

interface ComputeV1FutureReservationParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1ShareSettings {
  projectMap?: Mapping<ComputeV1ShareSettingsProjectConfig | Open> | Open;
  shareType?: 'LOCAL' | 'ORGANIZATION' | 'SPECIFIC_PROJECTS' | Unspecified | Open;
}

interface ComputeV1FutureReservationSpecificSKUProperties {
  instanceProperties?: ComputeV1AllocationSpecificSKUAllocationReservedInstanceProperties | Open;
  sourceInstanceTemplate?: Scalar;
  totalCount?: Numeric;
}

interface ComputeV1FutureReservationStoragePoolProperties {
  requestedExapoolProvisionedCapacityGb?: ComputeV1StoragePoolExapoolProvisionedCapacityGb | Open;
  requestedStoragePoolProvisionedCapacity?: ComputeV1FutureReservationStoragePoolProvisionedCapacity | Open;
  storagePoolType?: Scalar;
}

interface ComputeV1FutureReservationTimeWindow {
  duration?: ComputeV1Duration | Open;
  endTime?: Scalar;
  startTime?: Scalar;
}

interface ComputeV1GRPCHealthCheck {
  grpcServiceName?: Scalar;
  port?: Numeric;
  portName?: Scalar;
  portSpecification?: 'USE_FIXED_PORT' | 'USE_NAMED_PORT' | 'USE_SERVING_PORT' | Open;
}

interface ComputeV1GRPCTLSHealthCheck {
  grpcServiceName?: Scalar;
  port?: Numeric;
  portSpecification?: 'USE_FIXED_PORT' | 'USE_NAMED_PORT' | 'USE_SERVING_PORT' | Open;
}

interface ComputeV1HTTP2HealthCheck {
  host?: Scalar;
  port?: Numeric;
  portName?: Scalar;
  portSpecification?: 'USE_FIXED_PORT' | 'USE_NAMED_PORT' | 'USE_SERVING_PORT' | Open;
  proxyHeader?: 'NONE' | 'PROXY_V1' | Open;
  requestPath?: Scalar;
  response?: Scalar;
}

interface ComputeV1HTTPHealthCheck {
  host?: Scalar;
  port?: Numeric;
  portName?: Scalar;
  portSpecification?: 'USE_FIXED_PORT' | 'USE_NAMED_PORT' | 'USE_SERVING_PORT' | Open;
  proxyHeader?: 'NONE' | 'PROXY_V1' | Open;
  requestPath?: Scalar;
  response?: Scalar;
}

interface ComputeV1HTTPSHealthCheck {
  host?: Scalar;
  port?: Numeric;
  portName?: Scalar;
  portSpecification?: 'USE_FIXED_PORT' | 'USE_NAMED_PORT' | 'USE_SERVING_PORT' | Open;
  proxyHeader?: 'NONE' | 'PROXY_V1' | Open;
  requestPath?: Scalar;
  response?: Scalar;
}

interface ComputeV1HealthCheckLogConfig {
  enable?: Flag;
}

interface ComputeV1SSLHealthCheck {
  port?: Numeric;
  portName?: Scalar;
  portSpecification?: 'USE_FIXED_PORT' | 'USE_NAMED_PORT' | 'USE_SERVING_PORT' | Open;
  proxyHeader?: 'NONE' | 'PROXY_V1' | Open;
  request?: Scalar;
  response?: Scalar;
}

interface ComputeV1TCPHealthCheck {
  port?: Numeric;
  portName?: Scalar;
  portSpecification?: 'USE_FIXED_PORT' | 'USE_NAMED_PORT' | 'USE_SERVING_PORT' | Open;
  proxyHeader?: 'NONE' | 'PROXY_V1' | Open;
  request?: Scalar;
  response?: Scalar;
}

interface ComputeV1ImageParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1ImageRawDisk {
  containerType?: 'TAR' | Open;
  sha1Checksum?: Scalar;
  source?: Scalar;
}

interface ComputeV1InitialStateConfig {
  dbs?: List<ComputeV1FileContentBuffer>;
  dbxs?: List<ComputeV1FileContentBuffer>;
  keks?: List<ComputeV1FileContentBuffer>;
  pk?: ComputeV1FileContentBuffer | Open;
}

interface ComputeV1InstanceGroupManagerAllInstancesConfig {
  properties?: ComputeV1InstancePropertiesPatch | Open;
}

interface ComputeV1InstanceGroupManagerAutoHealingPolicy {
  healthCheck?: Scalar;
  initialDelaySec?: Numeric;
}

interface ComputeV1DistributionPolicy {
  targetShape?: 'ANY' | 'ANY_SINGLE_ZONE' | 'BALANCED' | 'EVEN' | Open;
  zones?: List<ComputeV1DistributionPolicyZoneConfiguration>;
}

interface ComputeV1InstanceGroupManagerInstanceFlexibilityPolicy {
  instanceSelections?: Mapping<ComputeV1InstanceGroupManagerInstanceFlexibilityPolicyInstanceSelection | Open> | Open;
}

interface ComputeV1InstanceGroupManagerInstanceLifecyclePolicy {
  defaultActionOnFailure?: 'DO_NOTHING' | 'REPAIR' | Open;
  forceUpdateOnRepair?: 'NO' | 'YES' | Open;
  onFailedHealthCheck?: 'DEFAULT_ACTION' | 'DO_NOTHING' | 'REPAIR' | Open;
  onRepair?: ComputeV1InstanceGroupManagerInstanceLifecyclePolicyOnRepair | Open;
}

interface ComputeV1NamedPort {
  name?: Scalar;
  port?: Numeric;
}

interface ComputeV1InstanceGroupManagerResourcePolicies {
  workloadPolicy?: Scalar;
}

interface ComputeV1InstanceGroupManagerStandbyPolicy {
  initialDelaySec?: Numeric;
  mode?: 'MANUAL' | 'SCALE_OUT_POOL' | Open;
}

interface ComputeV1StatefulPolicy {
  preservedState?: ComputeV1StatefulPolicyPreservedState | Open;
}

interface ComputeV1InstanceGroupManagerTargetSizePolicy {
  mode?: 'BULK' | 'INDIVIDUAL' | 'UNSPECIFIED_MODE' | Open;
}

interface ComputeV1InstanceGroupManagerUpdatePolicy {
  instanceRedistributionType?: 'NONE' | 'PROACTIVE' | Open;
  maxSurge?: ComputeV1FixedOrPercent | Open;
  maxUnavailable?: ComputeV1FixedOrPercent | Open;
  minimalAction?: 'NONE' | 'REFRESH' | 'REPLACE' | 'RESTART' | Open;
  mostDisruptiveAllowedAction?: 'NONE' | 'REFRESH' | 'REPLACE' | 'RESTART' | Open;
  replacementMethod?: 'RECREATE' | 'SUBSTITUTE' | Open;
  type?: 'OPPORTUNISTIC' | 'PROACTIVE' | Open;
}

interface ComputeV1InstanceGroupManagerVersion {
  instanceTemplate?: Scalar;
  name?: Scalar;
  targetSize?: ComputeV1FixedOrPercent | Open;
}

interface ComputeV1InstanceProperties {
  advancedMachineFeatures?: ComputeV1AdvancedMachineFeatures | Open;
  canIpForward?: Flag;
  confidentialInstanceConfig?: ComputeV1ConfidentialInstanceConfig | Open;
  description?: Scalar;
  disks?: List<ComputeV1AttachedDisk>;
  guestAccelerators?: List<ComputeV1AcceleratorConfig>;
  keyRevocationActionType?: 'NONE' | 'STOP' | Unspecified | Open;
  labels?: Mapping<Scalar> | Open;
  localSsdEncryptionMode?: 'EPHEMERAL_KEY_ENCRYPTION' | 'STANDARD_ENCRYPTION' | Unspecified | Open;
  machineType?: Scalar;
  metadata?: ComputeV1Metadata | Open;
  minCpuPlatform?: Scalar;
  networkInterfaces?: List<ComputeV1NetworkInterface>;
  networkPerformanceConfig?: ComputeV1NetworkPerformanceConfig | Open;
  privateIpv6GoogleAccess?: 'ENABLE_BIDIRECTIONAL_ACCESS_TO_GOOGLE' | 'ENABLE_OUTBOUND_VM_ACCESS_TO_GOOGLE' | 'INHERIT_FROM_SUBNETWORK' | Open;
  reservationAffinity?: ComputeV1ReservationAffinity | Open;
  resourceManagerTags?: Mapping<Scalar> | Open;
  resourcePolicies?: List<Scalar>;
  scheduling?: ComputeV1Scheduling | Open;
  serviceAccounts?: List<ComputeV1ServiceAccount>;
  shieldedInstanceConfig?: ComputeV1ShieldedInstanceConfig | Open;
  tags?: ComputeV1Tags | Open;
  workloadIdentityConfig?: ComputeV1WorkloadIdentityConfig | Open;
}

interface ComputeV1SourceInstanceParams {
  diskConfigs?: List<ComputeV1DiskInstantiationConfig>;
}

interface ComputeV1AdvancedMachineFeatures {
  enableNestedVirtualization?: Flag;
  enableUefiNetworking?: Flag;
  performanceMonitoringUnit?: 'ARCHITECTURAL' | 'ENHANCED' | 'STANDARD' | Unspecified | Open;
  threadsPerCore?: Numeric;
  turboMode?: Scalar;
  visibleCoreCount?: Numeric;
}

interface ComputeV1ConfidentialInstanceConfig {
  confidentialInstanceType?: 'BMSAI' | 'CCA' | 'SEV' | 'SEV_SNP' | 'TDX' | Unspecified | Open;
  confidentialParavisorConfig?: ComputeV1ConfidentialParavisorConfig | Open;
  enableConfidentialCompute?: Flag;
}

interface ComputeV1AttachedDisk {
  architecture?: unknown;
  autoDelete?: Flag;
  boot?: Flag;
  deviceName?: Scalar;
  diskEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  diskSizeGb?: Numeric;
  forceAttach?: Flag;
  guestOsFeatures?: List<ComputeV1GuestOsFeature>;
  initializeParams?: ComputeV1AttachedDiskInitializeParams | Open;
  interface?: 'NVME' | 'SCSI' | Open;
  mode?: 'READ_ONLY' | 'READ_WRITE' | Open;
  source?: Scalar;
  type?: 'PERSISTENT' | 'SCRATCH' | Open;
}

interface ComputeV1DisplayDevice {
  enableDisplay?: Flag;
}

interface ComputeV1AcceleratorConfig {
  acceleratorCount?: Numeric;
  acceleratorType?: Scalar;
}

interface ComputeV1Metadata {
  fingerprint?: Scalar;
  items?: List<ComputeV1MetadataItems>;
}

interface ComputeV1NetworkInterface {
  accessConfigs?: List<ComputeV1AccessConfig>;
  aliasIpRanges?: List<ComputeV1AliasIpRange>;
  aliasIpv6Ranges?: List<ComputeV1AliasIpRange>;
  enableVpcScopedDns?: Flag;
  fingerprint?: Scalar;
  igmpQuery?: 'IGMP_QUERY_DISABLED' | 'IGMP_QUERY_V2' | Open;
  internalIpv6PrefixLength?: Numeric;
  ipv6AccessConfigs?: List<ComputeV1AccessConfig>;
  ipv6Address?: Scalar;
  network?: Scalar;
  networkAttachment?: Scalar;
  networkIP?: Scalar;
  nicType?: 'GVNIC' | 'IDPF' | 'IRDMA' | 'MRDMA' | 'UNSPECIFIED_NIC_TYPE' | 'VIRTIO_NET' | Open;
  parentNicName?: Scalar;
  queueCount?: Numeric;
  serviceClassId?: Scalar;
  stackType?: 'IPV4_IPV6' | 'IPV4_ONLY' | 'IPV6_ONLY' | Open;
  subnetwork?: Scalar;
  vlan?: Numeric;
}

interface ComputeV1NetworkPerformanceConfig {
  totalEgressBandwidthTier?: 'DEFAULT' | 'TIER_1' | Open;
}

interface ComputeV1InstanceParams {
  requestValidForDuration?: ComputeV1Duration | Open;
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1ReservationAffinity {
  consumeReservationType?: 'ANY_RESERVATION' | 'NO_RESERVATION' | 'SPECIFIC_RESERVATION' | 'UNSPECIFIED' | Open;
  key?: Scalar;
  values?: List<Scalar>;
}

interface ComputeV1Scheduling {
  automaticRestart?: Flag;
  availabilityDomain?: Numeric;
  exposeHostTopology?: Flag;
  gracefulShutdown?: ComputeV1SchedulingGracefulShutdown | Open;
  hostErrorTimeoutSeconds?: Numeric;
  instanceTerminationAction?: 'DELETE' | 'STOP' | Unspecified | Open;
  localSsdRecoveryTimeout?: ComputeV1Duration | Open;
  locationHint?: Scalar;
  maxRunDuration?: ComputeV1Duration | Open;
  minNodeCpus?: Numeric;
  nodeAffinities?: List<ComputeV1SchedulingNodeAffinity>;
  onHostMaintenance?: 'MIGRATE' | 'TERMINATE' | Open;
  onInstanceStopAction?: ComputeV1SchedulingOnInstanceStopAction | Open;
  preemptible?: Flag;
  preemptionNoticeDuration?: ComputeV1Duration | Open;
  protectionTier?: 'PROTECTION_TIER_CAPACITY_OPTIMIZED' | 'PROTECTION_TIER_STANDARD' | Unspecified | Open;
  provisioningModel?: 'FLEX_START' | 'RESERVATION_BOUND' | 'SPOT' | 'STANDARD' | Open;
  skipGuestOsShutdown?: Flag;
  terminationTime?: Scalar;
}

interface ComputeV1ServiceAccount {
  email?: Scalar;
  scopes?: List<Scalar>;
}

interface ComputeV1ShieldedInstanceConfig {
  enableIntegrityMonitoring?: Flag;
  enableSecureBoot?: Flag;
  enableVtpm?: Flag;
}

interface ComputeV1ShieldedInstanceIntegrityPolicy {
  updateAutoLearnPolicy?: Flag;
}

interface ComputeV1Tags {
  fingerprint?: Scalar;
  items?: List<Scalar>;
}

interface ComputeV1WorkloadIdentityConfig {
  identity?: Scalar;
  identityCertificateEnabled?: Flag;
  identityType?: 'AGENT_IDENTITY' | 'SERVICE_ACCOUNT' | Unspecified | Open;
}

interface ComputeV1InterconnectApplicationAwareInterconnect {
  bandwidthPercentagePolicy?: ComputeV1InterconnectApplicationAwareInterconnectBandwidthPercentagePolicy | Open;
  profileDescription?: Scalar;
  shapeAveragePercentages?: List<ComputeV1InterconnectApplicationAwareInterconnectBandwidthPercentage>;
  strictPriorityPolicy?: ComputeV1InterconnectApplicationAwareInterconnectStrictPriorityPolicy | Open;
}

interface ComputeV1InterconnectMacsec {
  failOpen?: Flag;
  /** Required. */
  preSharedKeys?: List<ComputeV1InterconnectMacsecPreSharedKey>;
}

interface ComputeV1InterconnectParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1NetworkEndpointGroupAppEngine {
  service?: Scalar;
  urlMask?: Scalar;
  version?: Scalar;
}

interface ComputeV1NetworkEndpointGroupCloudFunction {
  function?: Scalar;
  urlMask?: Scalar;
}

interface ComputeV1NetworkEndpointGroupCloudRun {
  service?: Scalar;
  tag?: Scalar;
  urlMask?: Scalar;
}

interface ComputeV1NetworkEndpointGroupPscData {
  producerPort?: Numeric;
}

interface ComputeV1NetworkEndpoint {
  annotations?: Mapping<Scalar> | Open;
  clientDestinationPort?: Numeric;
  fqdn?: Scalar;
  instance?: Scalar;
  ipAddress?: Scalar;
  ipv6Address?: Scalar;
  port?: Numeric;
}

interface ComputeV1NetworkParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1NetworkRoutingConfig {
  bgpAlwaysCompareMed?: Flag;
  bgpBestPathSelectionMode?: 'LEGACY' | 'STANDARD' | Open;
  bgpInterRegionCost?: 'ADD_COST_TO_MED' | 'DEFAULT' | Open;
  routingMode?: 'GLOBAL' | 'REGIONAL' | Open;
}

interface ComputeV1ReservationAdvancedDeploymentControl {
  reservationOperationalMode?: 'ALL_CAPACITY' | 'HIGHLY_AVAILABLE_CAPACITY' | Unspecified | Open;
}

interface ComputeV1ReservationParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1AllocationReservationSharingPolicy {
  serviceShareType?: 'ALLOW_ALL' | 'DISALLOW_ALL' | Unspecified | Open;
}

interface ComputeV1AllocationSpecificSKUReservation {
  count?: Numeric;
  instanceProperties?: ComputeV1AllocationSpecificSKUAllocationReservedInstanceProperties | Open;
  sourceInstanceTemplate?: Scalar;
}

interface ComputeV1RouterBgp {
  advertiseMode?: 'CUSTOM' | 'DEFAULT' | Open;
  advertisedGroups?: List<'ALL_SUBNETS'>;
  advertisedIpRanges?: List<ComputeV1RouterAdvertisedIpRange>;
  asn?: Numeric;
  identifierRange?: Scalar;
  keepaliveInterval?: Numeric;
}

interface ComputeV1RouterBgpPeer {
  advertiseMode?: 'CUSTOM' | 'DEFAULT' | Open;
  advertisedGroups?: List<'ALL_SUBNETS'>;
  advertisedIpRanges?: List<ComputeV1RouterAdvertisedIpRange>;
  advertisedRoutePriority?: Numeric;
  bfd?: ComputeV1RouterBgpPeerBfd | Open;
  customLearnedIpRanges?: List<ComputeV1RouterBgpPeerCustomLearnedIpRange>;
  customLearnedRoutePriority?: Numeric;
  enable?: 'FALSE' | 'TRUE' | Open;
  enableIpv4?: Flag;
  enableIpv6?: Flag;
  exportPolicies?: List<Scalar>;
  importPolicies?: List<Scalar>;
  interfaceName?: Scalar;
  ipAddress?: Scalar;
  ipv4NexthopAddress?: Scalar;
  ipv6NexthopAddress?: Scalar;
  md5AuthenticationKeyName?: Scalar;
  name?: Scalar;
  peerAsn?: Numeric;
  peerIpAddress?: Scalar;
  peerIpv4NexthopAddress?: Scalar;
  peerIpv6NexthopAddress?: Scalar;
  routerApplianceInstance?: Scalar;
}

interface ComputeV1RouterInterface {
  ipRange?: Scalar;
  ipVersion?: 'IPV4' | 'IPV6' | Open;
  linkedInterconnectAttachment?: Scalar;
  linkedVpnTunnel?: Scalar;
  name?: Scalar;
  privateIpAddress?: Scalar;
  redundantInterface?: Scalar;
  subnetwork?: Scalar;
}

interface ComputeV1RouterMd5AuthenticationKey {
  key?: Scalar;
  name?: Scalar;
}

interface ComputeV1RouterNat {
  autoNetworkTier?: 'FIXED_STANDARD' | 'PREMIUM' | 'STANDARD' | 'STANDARD_OVERRIDES_FIXED_STANDARD' | Open;
  drainNatIps?: List<Scalar>;
  enableDynamicPortAllocation?: Flag;
  enableEndpointIndependentMapping?: Flag;
  endpointTypes?: List<'ENDPOINT_TYPE_MANAGED_PROXY_LB' | 'ENDPOINT_TYPE_SWG' | 'ENDPOINT_TYPE_VM'>;
  icmpIdleTimeoutSec?: Numeric;
  logConfig?: ComputeV1RouterNatLogConfig | Open;
  maxPortsPerVm?: Numeric;
  minPortsPerVm?: Numeric;
  name?: Scalar;
  nat64Subnetworks?: List<ComputeV1RouterNatSubnetworkToNat64>;
  natIpAllocateOption?: 'AUTO_ONLY' | 'MANUAL_ONLY' | Open;
  natIps?: List<Scalar>;
  rules?: List<ComputeV1RouterNatRule>;
  sourceSubnetworkIpRangesToNat?: 'ALL_SUBNETWORKS_ALL_IP_RANGES' | 'ALL_SUBNETWORKS_ALL_PRIMARY_IP_RANGES' | 'LIST_OF_SUBNETWORKS' | Open;
  sourceSubnetworkIpRangesToNat64?: 'ALL_IPV6_SUBNETWORKS' | 'LIST_OF_IPV6_SUBNETWORKS' | Open;
  subnetworks?: List<ComputeV1RouterNatSubnetworkToNat>;
  tcpEstablishedIdleTimeoutSec?: Numeric;
  tcpTimeWaitTimeoutSec?: Numeric;
  tcpTransitoryIdleTimeoutSec?: Numeric;
  type?: 'PRIVATE' | 'PUBLIC' | Open;
  udpIdleTimeoutSec?: Numeric;
}

interface ComputeV1RouterParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1RouterAdvertisedIpRange {
  description?: Scalar;
  range?: Scalar;
}

interface ComputeV1RouterBgpPeerBfd {
  minReceiveInterval?: Numeric;
  minTransmitInterval?: Numeric;
  multiplier?: Numeric;
  sessionInitializationMode?: 'ACTIVE' | 'DISABLED' | 'PASSIVE' | Open;
}

interface ComputeV1RouterBgpPeerCustomLearnedIpRange {
  range?: Scalar;
}

interface ComputeV1RouterNatLogConfig {
  enable?: Flag;
  filter?: 'ALL' | 'ERRORS_ONLY' | 'TRANSLATIONS_ONLY' | Open;
}

interface ComputeV1RouterNatSubnetworkToNat64 {
  name?: Scalar;
}

interface ComputeV1RouterNatRule {
  action?: ComputeV1RouterNatRuleAction | Open;
  description?: Scalar;
  match?: Scalar;
  ruleNumber?: Numeric;
}

interface ComputeV1RouterNatSubnetworkToNat {
  name?: Scalar;
  secondaryIpRangeNames?: List<Scalar>;
  sourceIpRangesToNat?: List<'ALL_IP_RANGES' | 'LIST_OF_SECONDARY_IP_RANGES' | 'PRIMARY_IP_RANGE'>;
}

interface ComputeV1RouteParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1SecurityPolicyAdaptiveProtectionConfig {
  layer7DdosDefenseConfig?: ComputeV1SecurityPolicyAdaptiveProtectionConfigLayer7DdosDefenseConfig | Open;
}

interface ComputeV1SecurityPolicyAdvancedOptionsConfig {
  jsonCustomConfig?: ComputeV1SecurityPolicyAdvancedOptionsConfigJsonCustomConfig | Open;
  jsonParsing?: 'DISABLED' | 'STANDARD' | 'STANDARD_WITH_GRAPHQL' | Open;
  logLevel?: 'NORMAL' | 'VERBOSE' | Open;
  requestBodyInspectionSize?: Scalar;
  userIpRequestHeaders?: List<Scalar>;
}

interface ComputeV1SecurityPolicyAssociation {
  attachmentId?: Scalar;
  excludedFolders?: List<Scalar>;
  excludedProjects?: List<Scalar>;
  name?: Scalar;
}

interface ComputeV1SecurityPolicyDdosProtectionConfig {
  ddosAdaptiveProtection?: 'DISABLED' | 'ENABLED' | 'PREVIEW' | 'UNSPECIFIED_ADAPTIVE_PROTECTION' | Unspecified | Open;
  ddosImpactedBaselineThreshold?: Numeric;
  ddosProtection?: 'ADVANCED' | 'ADVANCED_PREVIEW' | 'STANDARD' | Open;
}

interface ComputeV1SecurityPolicyRecaptchaOptionsConfig {
  redirectSiteKey?: Scalar;
}

interface ComputeV1SecurityPolicyRule {
  action?: Scalar;
  description?: Scalar;
  headerAction?: ComputeV1SecurityPolicyRuleHttpHeaderAction | Open;
  match?: ComputeV1SecurityPolicyRuleMatcher | Open;
  networkMatch?: ComputeV1SecurityPolicyRuleNetworkMatcher | Open;
  preconfiguredWafConfig?: ComputeV1SecurityPolicyRulePreconfiguredWafConfig | Open;
  preview?: Flag;
  priority?: Numeric;
  rateLimitOptions?: ComputeV1SecurityPolicyRuleRateLimitOptions | Open;
  redirectOptions?: ComputeV1SecurityPolicyRuleRedirectOptions | Open;
}

interface ComputeV1SecurityPolicyUserDefinedField {
  base?: 'IPV4' | 'IPV6' | 'TCP' | 'UDP' | Open;
  mask?: Scalar;
  name?: Scalar;
  offset?: Numeric;
  size?: Numeric;
}

interface ComputeV1ServiceAttachmentConsumerProjectLimit {
  connectionLimit?: Numeric;
  endpointUrl?: Scalar;
  networkUrl?: Scalar;
  projectIdOrNum?: Scalar;
}

interface ComputeV1SslCertificateManagedSslCertificate {
  domains?: List<Scalar>;
}

interface ComputeV1SslCertificateSelfManagedSslCertificate {
  certificate?: Scalar;
  privateKey?: Scalar;
}

interface ComputeV1SubnetworkLogConfig {
  aggregationInterval?: 'INTERVAL_10_MIN' | 'INTERVAL_15_MIN' | 'INTERVAL_1_MIN' | 'INTERVAL_30_SEC' | 'INTERVAL_5_MIN' | 'INTERVAL_5_SEC' | Open;
  enable?: Flag;
  filterExpr?: Scalar;
  flowSampling?: Numeric;
  metadata?: 'CUSTOM_METADATA' | 'EXCLUDE_ALL_METADATA' | 'INCLUDE_ALL_METADATA' | Open;
  metadataFields?: List<Scalar>;
}

interface ComputeV1SubnetworkParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ComputeV1SubnetworkSecondaryRange {
  ipCidrRange?: Scalar;
  ipCollection?: Scalar;
  ipVersion?: 'IPV4' | 'IPV6' | Unspecified | Open;
  rangeName?: Scalar;
  reservedInternalRange?: Scalar;
}

interface ComputeV1CustomErrorResponsePolicy {
  errorResponseRules?: List<ComputeV1CustomErrorResponsePolicyCustomErrorResponseRule>;
  errorService?: Scalar;
}

interface ComputeV1HttpRouteAction {
  cachePolicy?: ComputeV1CachePolicy | Open;
  corsPolicy?: ComputeV1CorsPolicy | Open;
  dynamicCompressionPolicy?: ComputeV1DynamicCompressionPolicy | Open;
  faultInjectionPolicy?: ComputeV1HttpFaultInjection | Open;
  imageOptimizationPolicy?: ComputeV1ImageOptimizationPolicy | Open;
  maxStreamDuration?: ComputeV1Duration | Open;
  requestMirrorPolicy?: ComputeV1RequestMirrorPolicy | Open;
  retryPolicy?: ComputeV1HttpRetryPolicy | Open;
  timeout?: ComputeV1Duration | Open;
  urlRewrite?: ComputeV1UrlRewrite | Open;
  weightedBackendServices?: List<ComputeV1WeightedBackendService>;
}

interface ComputeV1HttpRedirectAction {
  hostRedirect?: Scalar;
  httpsRedirect?: Flag;
  pathRedirect?: Scalar;
  prefixRedirect?: Scalar;
  redirectResponseCode?: 'FOUND' | 'MOVED_PERMANENTLY_DEFAULT' | 'PERMANENT_REDIRECT' | 'SEE_OTHER' | 'TEMPORARY_REDIRECT' | Open;
  stripQuery?: Flag;
}

interface ComputeV1HttpHeaderAction {
  requestHeadersToAdd?: List<ComputeV1HttpHeaderOption>;
  requestHeadersToRemove?: List<Scalar>;
  responseHeadersToAdd?: List<ComputeV1HttpHeaderOption>;
  responseHeadersToRemove?: List<Scalar>;
}

interface ComputeV1HostRule {
  description?: Scalar;
  hosts?: List<Scalar>;
  pathMatcher?: Scalar;
}

interface ComputeV1PathMatcher {
  defaultCustomErrorResponsePolicy?: ComputeV1CustomErrorResponsePolicy | Open;
  defaultRouteAction?: ComputeV1HttpRouteAction | Open;
  defaultService?: Scalar;
  defaultUrlRedirect?: ComputeV1HttpRedirectAction | Open;
  description?: Scalar;
  headerAction?: ComputeV1HttpHeaderAction | Open;
  name?: Scalar;
  pathRules?: List<ComputeV1PathRule>;
  routeRules?: List<ComputeV1HttpRouteRule>;
}

interface ComputeV1UrlMapTest {
  description?: Scalar;
  expectedOutputUrl?: Scalar;
  expectedRedirectResponseCode?: Numeric;
  headers?: List<ComputeV1UrlMapTestHeader>;
  host?: Scalar;
  path?: Scalar;
  service?: Scalar;
}

interface ComputeV1VpnTunnelCipherSuite {
  phase1?: ComputeV1VpnTunnelPhase1Algorithms | Open;
  phase2?: ComputeV1VpnTunnelPhase2Algorithms | Open;
}

interface ComputeV1VpnTunnelParams {
  resourceManagerTags?: Mapping<Scalar> | Open;
}

interface ContainerV1AddonsConfig {
  agentSandboxConfig?: ContainerV1AgentSandboxConfig | Open;
  cloudRunConfig?: ContainerV1CloudRunConfig | Open;
  configConnectorConfig?: ContainerV1ConfigConnectorConfig | Open;
  dnsCacheConfig?: ContainerV1DnsCacheConfig | Open;
  gcePersistentDiskCsiDriverConfig?: ContainerV1GcePersistentDiskCsiDriverConfig | Open;
  gcpFilestoreCsiDriverConfig?: ContainerV1GcpFilestoreCsiDriverConfig | Open;
  gcsFuseCsiDriverConfig?: ContainerV1GcsFuseCsiDriverConfig | Open;
  gkeBackupAgentConfig?: ContainerV1GkeBackupAgentConfig | Open;
  highScaleCheckpointingConfig?: ContainerV1HighScaleCheckpointingConfig | Open;
  horizontalPodAutoscaling?: ContainerV1HorizontalPodAutoscaling | Open;
  httpLoadBalancing?: ContainerV1HttpLoadBalancing | Open;
  kubernetesDashboard?: ContainerV1KubernetesDashboard | Open;
  lustreCsiDriverConfig?: ContainerV1LustreCsiDriverConfig | Open;
  networkPolicyConfig?: ContainerV1NetworkPolicyConfig | Open;
  nodeReadinessConfig?: ContainerV1NodeReadinessConfig | Open;
  parallelstoreCsiDriverConfig?: ContainerV1ParallelstoreCsiDriverConfig | Open;
  podSnapshotConfig?: ContainerV1PodSnapshotConfig | Open;
  rayOperatorConfig?: ContainerV1RayOperatorConfig | Open;
  sliceControllerConfig?: ContainerV1SliceControllerConfig | Open;
  slurmOperatorConfig?: ContainerV1SlurmOperatorConfig | Open;
  statefulHaConfig?: ContainerV1StatefulHAConfig | Open;
  wizSensorConfig?: ContainerV1WizSensorConfig | Open;
}

interface ContainerV1AnonymousAuthenticationConfig {
  mode?: 'ENABLED' | 'LIMITED' | Unspecified | Open;
}

interface ContainerV1AuthenticatorGroupsConfig {
  enabled?: Flag;
  securityGroup?: Scalar;
}

interface ContainerV1Autopilot {
  clusterPolicyConfig?: ContainerV1ClusterPolicyConfig | Open;
  enabled?: Flag;
  privilegedAdmissionConfig?: ContainerV1PrivilegedAdmissionConfig | Open;
  workloadPolicyConfig?: ContainerV1WorkloadPolicyConfig | Open;
}

interface ContainerV1ClusterAutoscaling {
  autopilotGeneralProfile?: 'NO_PERFORMANCE' | 'NONE' | Unspecified | Open;
  autoprovisioningLocations?: List<Scalar>;
  autoprovisioningNodePoolDefaults?: ContainerV1AutoprovisioningNodePoolDefaults | Open;
  autoprovisioningRestrictionConfig?: ContainerV1AutoprovisioningRestrictionConfig | Open;
  autoscalingProfile?: 'OPTIMIZE_UTILIZATION' | 'BALANCED' | Unspecified | Open;
  defaultComputeClassConfig?: ContainerV1DefaultComputeClassConfig | Open;
  enableNodeAutoprovisioning?: Flag;
  resourceLimits?: List<ContainerV1ResourceLimit>;
}

interface ContainerV1BinaryAuthorization {
  enabled?: Flag;
  evaluationMode?: 'DISABLED' | 'PROJECT_SINGLETON_POLICY_ENFORCE' | Unspecified | Open;
}

interface ContainerV1CompliancePostureConfig {
  complianceStandards?: List<ContainerV1ComplianceStandard>;
  mode?: 'DISABLED' | 'ENABLED' | Unspecified | Open;
}

interface ContainerV1StatusCondition {
  canonicalCode?: 'OK' | 'CANCELLED' | 'UNKNOWN' | 'INVALID_ARGUMENT' | 'DEADLINE_EXCEEDED' | 'NOT_FOUND' | 'ALREADY_EXISTS' | 'PERMISSION_DENIED' | 'UNAUTHENTICATED' | 'RESOURCE_EXHAUSTED' | 'FAILED_PRECONDITION' | 'ABORTED' | 'OUT_OF_RANGE' | 'UNIMPLEMENTED' | 'INTERNAL' | 'UNAVAILABLE' | 'DATA_LOSS' | Open;
  code?: 'UNKNOWN' | 'GCE_STOCKOUT' | 'GKE_SERVICE_ACCOUNT_DELETED' | 'GCE_QUOTA_EXCEEDED' | 'SET_BY_OPERATOR' | 'CLOUD_KMS_KEY_ERROR' | 'CA_EXPIRING' | 'NODE_SERVICE_ACCOUNT_MISSING_PERMISSIONS' | 'CLOUD_KMS_KEY_DESTROYED' | Open;
  message?: Scalar;
}

interface ContainerV1ConfidentialNodes {
  confidentialInstanceType?: 'SEV' | 'SEV_SNP' | 'TDX' | Unspecified | Open;
  enabled?: Flag;
}

interface ContainerV1ControlPlaneEgress {
  mode?: 'VIA_CONTROL_PLANE' | 'NONE' | Unspecified | Open;
}

interface ContainerV1ControlPlaneEndpointsConfig {
  dnsEndpointConfig?: ContainerV1DNSEndpointConfig | Open;
  ipEndpointsConfig?: ContainerV1IPEndpointsConfig | Open;
}

interface ContainerV1CostManagementConfig {
  enabled?: Flag;
}

interface ContainerV1DatabaseEncryption {
  keyName?: Scalar;
  state?: 'UNKNOWN' | 'ENCRYPTED' | 'DECRYPTED' | 'ALL_OBJECTS_ENCRYPTION_ENABLED' | Open;
}

interface ContainerV1MaxPodsConstraint {
  maxPodsPerNode?: Numeric;
}

interface ContainerV1K8sBetaAPIConfig {
  enabledApis?: List<Scalar>;
}

interface ContainerV1EnterpriseConfig {
  desiredTier?: 'STANDARD' | 'ENTERPRISE' | Unspecified | Open;
}

interface ContainerV1Fleet {
  membershipType?: 'LIGHTWEIGHT' | Unspecified | Open;
  project?: Scalar;
}

interface ContainerV1GkeAutoUpgradeConfig {
  patchMode?: 'ACCELERATED' | Unspecified | Open;
}

interface ContainerV1IdentityServiceConfig {
  enabled?: Flag;
}

interface ContainerV1IPAllocationPolicy {
  autoIpamConfig?: ContainerV1AutoIpamConfig | Open;
  clusterIpv4Cidr?: Scalar;
  clusterIpv4CidrBlock?: Scalar;
  clusterSecondaryRangeName?: Scalar;
  createSubnetwork?: Flag;
  ipv6AccessType?: 'INTERNAL' | 'EXTERNAL' | Unspecified | Open;
  networkTierConfig?: ContainerV1NetworkTierConfig | Open;
  nodeIpv4Cidr?: Scalar;
  nodeIpv4CidrBlock?: Scalar;
  podCidrOverprovisionConfig?: ContainerV1PodCIDROverprovisionConfig | Open;
  servicesIpv4Cidr?: Scalar;
  servicesIpv4CidrBlock?: Scalar;
  servicesSecondaryRangeName?: Scalar;
  stackType?: 'IPV4' | 'IPV4_IPV6' | Unspecified | Open;
  subnetworkName?: Scalar;
  tpuIpv4CidrBlock?: Scalar;
  useIpAliases?: Flag;
  useRoutes?: Flag;
}

interface ContainerV1LegacyAbac {
  enabled?: Flag;
}

interface ContainerV1LoggingConfig {
  componentConfig?: ContainerV1LoggingComponentConfig | Open;
}

interface ContainerV1MaintenancePolicy {
  disruptionBudget?: ContainerV1DisruptionBudget | Open;
  resourceVersion?: Scalar;
  window?: ContainerV1MaintenanceWindow | Open;
}

interface ContainerV1ManagedMachineLearningDiagnosticsConfig {
  enabled?: Flag;
}

interface ContainerV1ManagedOpenTelemetryConfig {
  scope?: 'NONE' | 'COLLECTION_AND_INSTRUMENTATION_COMPONENTS' | Unspecified | Open;
}

interface ContainerV1MasterAuth {
  clientCertificateConfig?: ContainerV1ClientCertificateConfig | Open;
  password?: Scalar;
  username?: Scalar;
}

interface ContainerV1MasterAuthorizedNetworksConfig {
  cidrBlocks?: List<ContainerV1CidrBlock>;
  enabled?: Flag;
  gcpPublicCidrsAccessEnabled?: Flag;
  privateEndpointEnforcementEnabled?: Flag;
}

interface ContainerV1MeshCertificates {
  enableCertificates?: Flag;
}

interface ContainerV1MonitoringConfig {
  advancedDatapathObservabilityConfig?: ContainerV1AdvancedDatapathObservabilityConfig | Open;
  componentConfig?: ContainerV1MonitoringComponentConfig | Open;
  managedPrometheusConfig?: ContainerV1ManagedPrometheusConfig | Open;
}

interface ContainerV1NetworkConfig {
  ambientNetworkingConfig?: ContainerV1AmbientNetworkingConfig | Open;
  datapathProvider?: 'LEGACY_DATAPATH' | 'ADVANCED_DATAPATH' | 'MIGRATE_TO_ADVANCED_DATAPATH' | 'MIGRATE_TO_LEGACY_DATAPATH' | Unspecified | Open;
  dataplaneV2Config?: ContainerV1DataplaneV2Config | Open;
  defaultEnablePrivateNodes?: Flag;
  defaultSnatStatus?: ContainerV1DefaultSnatStatus | Open;
  disableL4LbFirewallReconciliation?: Flag;
  dnsConfig?: ContainerV1DNSConfig | Open;
  enableCiliumClusterwideNetworkPolicy?: Flag;
  enableFqdnNetworkPolicy?: Flag;
  enableIntraNodeVisibility?: Flag;
  enableL4ilbSubsetting?: Flag;
  enableMultiNetworking?: Flag;
  gatewayApiConfig?: ContainerV1GatewayAPIConfig | Open;
  inTransitEncryptionConfig?: 'IN_TRANSIT_ENCRYPTION_DISABLED' | 'IN_TRANSIT_ENCRYPTION_INTER_NODE_TRANSPARENT' | Unspecified | Open;
  networkPerformanceConfig?: ContainerV1ClusterNetworkPerformanceConfig | Open;
  privateIpv6GoogleAccess?: 'PRIVATE_IPV6_GOOGLE_ACCESS_DISABLED' | 'PRIVATE_IPV6_GOOGLE_ACCESS_TO_GOOGLE' | 'PRIVATE_IPV6_GOOGLE_ACCESS_BIDIRECTIONAL' | Unspecified | Open;
  serviceExternalIpsConfig?: ContainerV1ServiceExternalIPsConfig | Open;
}

interface ContainerV1NetworkPolicy {
  enabled?: Flag;
  provider?: 'CALICO' | Unspecified | Open;
}

interface ContainerV1NodeConfig {
  accelerators?: List<ContainerV1AcceleratorConfig>;
  advancedMachineFeatures?: ContainerV1AdvancedMachineFeatures | Open;
  bootDisk?: ContainerV1BootDisk | Open;
  bootDiskKmsKey?: Scalar;
  confidentialNodes?: ContainerV1ConfidentialNodes | Open;
  consolidationDelay?: Seconds;
  containerdConfig?: ContainerV1ContainerdConfig | Open;
  diskSizeGb?: Numeric;
  diskType?: Scalar;
  enableConfidentialStorage?: Flag;
  ephemeralStorageLocalSsdConfig?: ContainerV1EphemeralStorageLocalSsdConfig | Open;
  fastSocket?: ContainerV1FastSocket | Open;
  flexStart?: Flag;
  gcfsConfig?: ContainerV1GcfsConfig | Open;
  gpuDirectConfig?: ContainerV1GPUDirectConfig | Open;
  gvnic?: ContainerV1VirtualNIC | Open;
  imageType?: Scalar;
  kubeletConfig?: ContainerV1NodeKubeletConfig | Open;
  labels?: Mapping<Scalar> | Open;
  linuxNodeConfig?: ContainerV1LinuxNodeConfig | Open;
  localNvmeSsdBlockConfig?: ContainerV1LocalNvmeSsdBlockConfig | Open;
  localSsdCount?: Numeric;
  localSsdEncryptionMode?: 'STANDARD_ENCRYPTION' | 'EPHEMERAL_KEY_ENCRYPTION' | Unspecified | Open;
  loggingConfig?: ContainerV1NodePoolLoggingConfig | Open;
  machineType?: Scalar;
  maxRunDuration?: Seconds;
  metadata?: Mapping<Scalar> | Open;
  minCpuPlatform?: Scalar;
  nodeGroup?: Scalar;
  nodeImageConfig?: ContainerV1CustomImageConfig | Open;
  oauthScopes?: List<Scalar>;
  preemptible?: Flag;
  reservationAffinity?: ContainerV1ReservationAffinity | Open;
  resourceLabels?: Mapping<Scalar> | Open;
  resourceManagerTags?: ContainerV1ResourceManagerTags | Open;
  sandboxConfig?: ContainerV1SandboxConfig | Open;
  secondaryBootDiskUpdateStrategy?: ContainerV1SecondaryBootDiskUpdateStrategy | Open;
  secondaryBootDisks?: List<ContainerV1SecondaryBootDisk>;
  serviceAccount?: Scalar;
  shieldedInstanceConfig?: ContainerV1ShieldedInstanceConfig | Open;
  soleTenantConfig?: ContainerV1SoleTenantConfig | Open;
  spot?: Flag;
  storagePools?: List<Scalar>;
  tags?: List<Scalar>;
  taintConfig?: ContainerV1TaintConfig | Open;
  taints?: List<ContainerV1NodeTaint>;
  windowsNodeConfig?: ContainerV1WindowsNodeConfig | Open;
  workloadMetadataConfig?: ContainerV1WorkloadMetadataConfig | Open;
}

interface ContainerV1NodeCreationConfig {
  nodeCreationMode?: 'VIA_KUBELET' | 'VIA_CONTROL_PLANE' | Unspecified | Open;
}

interface ContainerV1NodePoolAutoConfig {
  networkTags?: ContainerV1NetworkTags | Open;
  nodeKubeletConfig?: ContainerV1NodeKubeletConfig | Open;
  resourceManagerTags?: ContainerV1ResourceManagerTags | Open;
}

interface ContainerV1NodePoolDefaults {
  nodeConfigDefaults?: ContainerV1NodeConfigDefaults | Open;
}

interface ContainerV1NodePool {
  autopilotConfig?: ContainerV1AutopilotConfig | Open;
  autoscaling?: ContainerV1NodePoolAutoscaling | Open;
  bestEffortProvisioning?: ContainerV1BestEffortProvisioning | Open;
  config?: ContainerV1NodeConfig | Open;
  initialNodeCount?: Numeric;
  locations?: List<Scalar>;
  maintenancePolicy?: ContainerV1NodePoolMaintenancePolicy | Open;
  management?: ContainerV1NodeManagement | Open;
  maxPodsConstraint?: ContainerV1MaxPodsConstraint | Open;
  name?: Scalar;
  networkConfig?: ContainerV1NodeNetworkConfig | Open;
  nodeDrainConfig?: ContainerV1NodeDrainConfig | Open;
  placementPolicy?: ContainerV1PlacementPolicy | Open;
  queuedProvisioning?: ContainerV1QueuedProvisioning | Open;
  upgradeSettings?: ContainerV1UpgradeSettings | Open;
  version?: Scalar;
}

interface ContainerV1NotificationConfig {
  pubsub?: ContainerV1PubSub | Open;
}

interface ContainerV1ParentProductConfig {
  labels?: Mapping<Scalar> | Open;
  productName?: Scalar;
}

interface ContainerV1PodAutoscaling {
  hpaProfile?: 'NONE' | 'PERFORMANCE' | Unspecified | Open;
}

interface ContainerV1PrivateClusterConfig {
  enablePrivateEndpoint?: Flag;
  enablePrivateNodes?: Flag;
  masterGlobalAccessConfig?: ContainerV1PrivateClusterMasterGlobalAccessConfig | Open;
  masterIpv4CidrBlock?: Scalar;
  privateEndpointSubnetwork?: Scalar;
}

interface ContainerV1RBACBindingConfig {
  enableInsecureBindingSystemAuthenticated?: Flag;
  enableInsecureBindingSystemUnauthenticated?: Flag;
}

interface ContainerV1ReleaseChannel {
  channel?: 'UNSPECIFIED' | 'RAPID' | 'REGULAR' | 'STABLE' | 'EXTENDED' | Open;
}

interface ContainerV1ResourceUsageExportConfig {
  bigqueryDestination?: ContainerV1BigQueryDestination | Open;
  consumptionMeteringConfig?: ContainerV1ConsumptionMeteringConfig | Open;
  enableNetworkEgressMetering?: Flag;
}

interface ContainerV1RollbackSafeUpgrade {
  controlPlaneSoakDuration?: Seconds;
}

interface ContainerV1ScheduleUpgradeConfig {
  enabled?: Flag;
}

interface ContainerV1SecretManagerConfig {
  enabled?: Flag;
  rotationConfig?: ContainerV1RotationConfig | Open;
}

interface ContainerV1SecretSyncConfig {
  enabled?: Flag;
  rotationConfig?: ContainerV1SyncRotationConfig | Open;
}

interface ContainerV1SecurityPostureConfig {
  mode?: 'DISABLED' | 'BASIC' | 'ENTERPRISE' | Unspecified | Open;
  vulnerabilityMode?: 'VULNERABILITY_DISABLED' | 'VULNERABILITY_BASIC' | 'VULNERABILITY_ENTERPRISE' | Unspecified | Open;
}

interface ContainerV1ShieldedNodes {
  enabled?: Flag;
}

interface ContainerV1UserManagedKeysConfig {
  aggregationCa?: Scalar;
  clusterCa?: Scalar;
  controlPlaneDiskEncryptionKey?: Scalar;
  etcdApiCa?: Scalar;
  etcdPeerCa?: Scalar;
  gkeopsEtcdBackupEncryptionKey?: Scalar;
  serviceAccountSigningKeys?: List<Scalar>;
  serviceAccountVerificationKeys?: List<Scalar>;
}

interface ContainerV1VerticalPodAutoscaling {
  enabled?: Flag;
}

interface ContainerV1WorkloadIdentityConfig {
  workloadPool?: Scalar;
}

interface ContainerV1AutopilotConfig {
  enabled?: Flag;
}

interface ContainerV1NodePoolAutoscaling {
  autoprovisioned?: Flag;
  enabled?: Flag;
  locationPolicy?: 'BALANCED' | 'ANY' | Unspecified | Open;
  maxNodeCount?: Numeric;
  minNodeCount?: Numeric;
  totalMaxNodeCount?: Numeric;
  totalMinNodeCount?: Numeric;
}

interface ContainerV1BestEffortProvisioning {
  enabled?: Flag;
  minProvisionNodes?: Numeric;
}

interface ContainerV1NodePoolMaintenancePolicy {
  exclusionUntilEndOfSupport?: ContainerV1ExclusionUntilEndOfSupport | Open;
}

interface ContainerV1NodeManagement {
  autoRepair?: Flag;
  autoUpgrade?: Flag;
  upgradeOptions?: ContainerV1AutoUpgradeOptions | Open;
}

interface ContainerV1NodeNetworkConfig {
  acceleratorNetworkProfile?: Scalar;
  additionalNodeNetworkConfigs?: List<ContainerV1AdditionalNodeNetworkConfig>;
  additionalPodNetworkConfigs?: List<ContainerV1AdditionalPodNetworkConfig>;
  createPodRange?: Flag;
  datapathProvider?: 'LEGACY_DATAPATH' | 'ADVANCED_DATAPATH' | 'MIGRATE_TO_ADVANCED_DATAPATH' | 'MIGRATE_TO_LEGACY_DATAPATH' | Unspecified | Open;
  enablePrivateNodes?: Flag;
  network?: Scalar;
  networkPerformanceConfig?: ContainerV1NetworkPerformanceConfig | Open;
  podCidrOverprovisionConfig?: ContainerV1PodCIDROverprovisionConfig | Open;
  podIpv4CidrBlock?: Scalar;
  podRange?: Scalar;
  subnetwork?: Scalar;
}

interface ContainerV1NodeDrainConfig {
  graceTerminationDuration?: Seconds;
  pdbTimeoutDuration?: Seconds;
  respectPdbDuringNodePoolDeletion?: Flag;
}

interface ContainerV1PlacementPolicy {
  policyName?: Scalar;
  tpuTopology?: Scalar;
  type?: 'COMPACT' | Unspecified | Open;
}

interface ContainerV1QueuedProvisioning {
  enabled?: Flag;
}

interface ContainerV1UpgradeSettings {
  blueGreenSettings?: ContainerV1BlueGreenSettings | Open;
  maxSurge?: Numeric;
  maxUnavailable?: Numeric;
  strategy?: 'BLUE_GREEN' | 'SURGE' | 'SHORT_LIVED' | Unspecified | Open;
}

interface ContaineranalysisV1AISkillAnalysisOccurrence {
  findings?: List<ContaineranalysisV1Finding>;
  maxSeverity?: 'CRITICAL' | 'HIGH' | Unspecified | Open;
  perScannerVerdict?: ContaineranalysisV1PerScannerVerdict | Open;
  skillName?: Scalar;
}

interface ContaineranalysisV1AttestationOccurrence {
  jwts?: List<ContaineranalysisV1Jwt>;
  /** Required. */
  serializedPayload?: Scalar;
  signatures?: List<ContaineranalysisV1Signature>;
}

interface ContaineranalysisV1BuildOccurrence {
  inTotoSlsaProvenanceV1?: ContaineranalysisV1InTotoSlsaProvenanceV1 | Open;
  intotoProvenance?: ContaineranalysisV1InTotoProvenance | Open;
  intotoStatement?: ContaineranalysisV1InTotoStatement | Open;
  provenance?: ContaineranalysisV1BuildProvenance | Open;
  provenanceBytes?: Scalar;
}

interface ContaineranalysisV1ComplianceOccurrence {
  nonComplianceReason?: Scalar;
  nonCompliantFiles?: List<ContaineranalysisV1NonCompliantFile>;
  version?: ContaineranalysisV1ComplianceVersion | Open;
}

interface ContaineranalysisV1DeploymentOccurrence {
  address?: Scalar;
  config?: Scalar;
  /** Required. */
  deployTime?: string | null;
  platform?: 'GKE' | 'FLEX' | 'CUSTOM' | Unspecified | Open;
  undeployTime?: string | null;
  userEmail?: Scalar;
}

interface ContaineranalysisV1DiscoveryOccurrence {
  analysisCompleted?: ContaineranalysisV1AnalysisCompleted | Open;
  analysisError?: List<ContaineranalysisV1Status>;
  analysisStatus?: 'PENDING' | 'SCANNING' | 'FINISHED_SUCCESS' | 'COMPLETE' | 'FINISHED_FAILED' | 'FINISHED_UNSUPPORTED' | Unspecified | Open;
  analysisStatusError?: ContaineranalysisV1Status | Open;
  continuousAnalysis?: 'ACTIVE' | 'INACTIVE' | Unspecified | Open;
  cpe?: Scalar;
  files?: List<ContaineranalysisV1File>;
  lastScanTime?: string | null;
  lastVulnerabilityUpdateTime?: string | null;
  sbomStatus?: ContaineranalysisV1SBOMStatus | Open;
}

interface ContaineranalysisV1DSSEAttestationOccurrence {
  envelope?: ContaineranalysisV1Envelope | Open;
  statement?: ContaineranalysisV1InTotoStatement | Open;
}

interface ContaineranalysisV1Envelope {
  payload?: Scalar;
  payloadType?: Scalar;
  signatures?: List<ContaineranalysisV1EnvelopeSignature>;
}

interface ContaineranalysisV1ImageOccurrence {
  /** Required. */
  fingerprint?: ContaineranalysisV1Fingerprint | Open;
  layerInfo?: List<ContaineranalysisV1Layer>;
}

interface ContaineranalysisV1PackageOccurrence {
  license?: ContaineranalysisV1License | Open;
  location?: List<ContaineranalysisV1Location>;
}

interface ContaineranalysisV1SBOMReferenceOccurrence {
  payload?: ContaineranalysisV1SbomReferenceIntotoPayload | Open;
  payloadType?: Scalar;
  signatures?: List<ContaineranalysisV1EnvelopeSignature>;
}

interface ContaineranalysisV1SecretOccurrence {
  /** Required. */
  kind?: 'SECRET_KIND_UNKNOWN' | 'SECRET_KIND_GCP_SERVICE_ACCOUNT_KEY' | 'SECRET_KIND_GCP_API_KEY' | 'SECRET_KIND_GCP_OAUTH2_CLIENT_CREDENTIALS' | 'SECRET_KIND_GCP_OAUTH2_ACCESS_TOKEN' | 'SECRET_KIND_ANTHROPIC_ADMIN_API_KEY' | 'SECRET_KIND_ANTHROPIC_API_KEY' | 'SECRET_KIND_AZURE_ACCESS_TOKEN' | 'SECRET_KIND_AZURE_IDENTITY_TOKEN' | 'SECRET_KIND_DOCKER_HUB_PERSONAL_ACCESS_TOKEN' | 'SECRET_KIND_GITHUB_APP_REFRESH_TOKEN' | 'SECRET_KIND_GITHUB_APP_SERVER_TO_SERVER_TOKEN' | 'SECRET_KIND_GITHUB_APP_USER_TO_SERVER_TOKEN' | 'SECRET_KIND_GITHUB_CLASSIC_PERSONAL_ACCESS_TOKEN' | 'SECRET_KIND_GITHUB_FINE_GRAINED_PERSONAL_ACCESS_TOKEN' | 'SECRET_KIND_GITHUB_OAUTH_TOKEN' | 'SECRET_KIND_HUGGINGFACE_API_KEY' | 'SECRET_KIND_OPENAI_API_KEY' | 'SECRET_KIND_PERPLEXITY_API_KEY' | 'SECRET_KIND_STRIPE_SECRET_KEY' | 'SECRET_KIND_STRIPE_RESTRICTED_KEY' | 'SECRET_KIND_STRIPE_WEBHOOK_SECRET' | Unspecified | Open;
  locations?: List<ContaineranalysisV1SecretLocation>;
  statuses?: List<ContaineranalysisV1SecretStatus>;
}

interface ContaineranalysisV1UpgradeOccurrence {
  distribution?: ContaineranalysisV1UpgradeDistribution | Open;
  package?: Scalar;
  parsedVersion?: ContaineranalysisV1Version | Open;
  windowsUpdate?: ContaineranalysisV1WindowsUpdate | Open;
}

interface ContaineranalysisV1VulnerabilityOccurrence {
  cvssV2?: ContaineranalysisV1CVSS | Open;
  cvssV4?: ContaineranalysisV1CVSS | Open;
  cvssv3?: ContaineranalysisV1CVSS | Open;
  effectiveSeverity?: 'MINIMAL' | 'LOW' | 'MEDIUM' | 'HIGH' | 'CRITICAL' | Unspecified | Open;
  extraDetails?: Scalar;
  /** Required. */
  packageIssue?: List<ContaineranalysisV1PackageIssue>;
  risk?: ContaineranalysisV1Risk | Open;
  type?: Scalar;
  vexAssessment?: ContaineranalysisV1VexAssessment | Open;
}

interface DataprocV1ClusterConfig {
  autoscalingConfig?: DataprocV1AutoscalingConfig | Open;
  auxiliaryNodeGroups?: List<DataprocV1AuxiliaryNodeGroup>;
  clusterTier?: 'CLUSTER_TIER_STANDARD' | 'CLUSTER_TIER_PREMIUM' | Unspecified | Open;
  clusterType?: 'STANDARD' | 'SINGLE_NODE' | 'ZERO_SCALE' | Unspecified | Open;
  configBucket?: Scalar;
  dataprocMetricConfig?: DataprocV1DataprocMetricConfig | Open;
  diagnosticBucket?: Scalar;
  encryptionConfig?: DataprocV1EncryptionConfig | Open;
  endpointConfig?: DataprocV1EndpointConfig | Open;
  engine?: 'DEFAULT' | 'LIGHTNING' | Unspecified | Open;
  gceClusterConfig?: DataprocV1GceClusterConfig | Open;
  gkeClusterConfig?: DataprocV1GkeClusterConfig | Open;
  initializationActions?: List<DataprocV1NodeInitializationAction>;
  lifecycleConfig?: DataprocV1LifecycleConfig | Open;
  masterConfig?: DataprocV1InstanceGroupConfig | Open;
  masterFlexibleConfig?: DataprocV1FlexibleInstanceGroupConfig | Open;
  metastoreConfig?: DataprocV1MetastoreConfig | Open;
  schedulingConfig?: DataprocV1SchedulingConfig | Open;
  secondaryWorkerConfig?: DataprocV1InstanceGroupConfig | Open;
  secondaryWorkerFlexibleConfig?: DataprocV1FlexibleInstanceGroupConfig | Open;
  securityConfig?: DataprocV1SecurityConfig | Open;
  softwareConfig?: DataprocV1SoftwareConfig | Open;
  tempBucket?: Scalar;
  workerConfig?: DataprocV1InstanceGroupConfig | Open;
  workerFlexibleConfig?: DataprocV1FlexibleInstanceGroupConfig | Open;
}

interface DataprocV1VirtualClusterConfig {
  auxiliaryServicesConfig?: DataprocV1AuxiliaryServicesConfig | Open;
  /** Required. */
  kubernetesClusterConfig?: DataprocV1KubernetesClusterConfig | Open;
  stagingBucket?: Scalar;
}

interface DatastreamV1BackfillAllStrategy {
  mongodbExcludedObjects?: DatastreamV1MongodbCluster | Open;
  mysqlExcludedObjects?: DatastreamV1MysqlRdbms | Open;
  oracleExcludedObjects?: DatastreamV1OracleRdbms | Open;
  postgresqlExcludedObjects?: DatastreamV1PostgresqlRdbms | Open;
  saasExcludedObjects?: DatastreamV1SourceCatalog | Open;
  salesforceExcludedObjects?: DatastreamV1SalesforceOrg | Open;
  spannerExcludedObjects?: DatastreamV1SpannerDatabase | Open;
  sqlServerExcludedObjects?: DatastreamV1SqlServerRdbms | Open;
}

interface DatastreamV1BackfillNoneStrategy {
  [key: string]: never;
}

interface DatastreamV1DestinationConfig {
  bigqueryDestinationConfig?: DatastreamV1BigQueryDestinationConfig | Open;
  /** Required. */
  destinationConnectionProfile?: Scalar;
  gcsDestinationConfig?: DatastreamV1GcsDestinationConfig | Open;
}

interface DatastreamV1RuleSet {
  /** Required. */
  customizationRules?: List<DatastreamV1CustomizationRule>;
  /** Required. */
  objectFilter?: DatastreamV1ObjectFilter | Open;
}

interface DatastreamV1SourceConfig {
  dataverseSourceConfig?: DatastreamV1DataverseSourceConfig | Open;
  mongodbSourceConfig?: DatastreamV1MongodbSourceConfig | Open;
  mysqlSourceConfig?: DatastreamV1MysqlSourceConfig | Open;
  oracleSourceConfig?: DatastreamV1OracleSourceConfig | Open;
  postgresqlSourceConfig?: DatastreamV1PostgresqlSourceConfig | Open;
  salesforceMarketingCloudSourceConfig?: DatastreamV1SalesforceMarketingCloudSourceConfig | Open;
  salesforceSourceConfig?: DatastreamV1SalesforceSourceConfig | Open;
  serviceNowSourceConfig?: DatastreamV1ServiceNowSourceConfig | Open;
  /** Required. */
  sourceConnectionProfile?: Scalar;
  spannerSourceConfig?: DatastreamV1SpannerSourceConfig | Open;
  sqlServerSourceConfig?: DatastreamV1SqlServerSourceConfig | Open;
  workdaySourceConfig?: DatastreamV1WorkdaySourceConfig | Open;
}

interface DnsV2ManagedZoneCloudLoggingConfig {
  enableLogging?: Flag;
  kind?: Scalar;
}

interface DnsV1ManagedZoneCloudLoggingConfig {
  enableLogging?: Flag;
}

interface DnsV2ManagedZoneDnsSecConfig {
  defaultKeySpecs?: List<DnsV2DnsKeySpec>;
  kind?: Scalar;
  nonExistence?: 'NSEC' | 'NSEC3' | Open;
  state?: 'OFF' | 'ON' | 'TRANSFER' | Open;
}

interface DnsV1ManagedZoneDnsSecConfig {
  defaultKeySpecs?: List<DnsV1DnsKeySpec>;
  kind?: unknown;
  nonExistence?: 'nsec' | 'nsec3' | Open;
  state?: 'off' | 'on' | 'transfer' | Open;
}

interface DnsV2ManagedZoneForwardingConfig {
  kind?: Scalar;
  targetNameServers?: List<DnsV2ManagedZoneForwardingConfigNameServerTarget>;
}

interface DnsV1ManagedZoneForwardingConfig {
  targetNameServers?: List<DnsV1ManagedZoneForwardingConfigNameServerTarget>;
  outboundEndpoints?: List<DnsV1ManagedZoneForwardingConfigOutboundEndpoint>;
}

interface DnsV2ManagedZonePeeringConfig {
  kind?: Scalar;
  targetNetwork?: DnsV2ManagedZonePeeringConfigTargetNetwork | Open;
}

interface DnsV1ManagedZonePeeringConfig {
  targetNetwork?: DnsV1ManagedZonePeeringConfigTargetNetwork | Open;
}

interface DnsV2ManagedZonePrivateVisibilityConfig {
  gkeClusters?: List<DnsV2ManagedZonePrivateVisibilityConfigGKECluster>;
  kind?: Scalar;
  networks?: List<DnsV2ManagedZonePrivateVisibilityConfigNetwork>;
}

interface DnsV1ManagedZonePrivateVisibilityConfig {
  gkeClusters?: List<DnsV1ManagedZonePrivateVisibilityConfigGKECluster>;
  networks?: List<DnsV1ManagedZonePrivateVisibilityConfigNetwork>;
}

interface DnsV2ManagedZoneReverseLookupConfig {
  kind?: Scalar;
}

interface DnsV1ManagedZoneReverseLookupConfig {
  [key: string]: never;
}

interface DnsV2ManagedZoneServiceDirectoryConfig {
  kind?: Scalar;
  namespace?: DnsV2ManagedZoneServiceDirectoryConfigNamespace | Open;
}

interface DnsV1ManagedZoneServiceDirectoryConfig {
  namespace?: DnsV1ManagedZoneServiceDirectoryConfigNamespace | Open;
}

interface DnsV2ResourceRecordSet {
  kind?: Scalar;
  name?: Scalar;
  routingPolicy?: DnsV2RRSetRoutingPolicy | Open;
  rrdatas?: List<Scalar>;
  signatureRrdatas?: List<Scalar>;
  ttl?: Numeric;
  type?: Scalar;
}

interface DnsV1ResourceRecordSet {
  name?: Scalar;
  routingPolicy?: DnsV1RRSetRoutingPolicy | Open;
  rrdatas?: List<Scalar>;
  signatureRrdatas?: List<Scalar>;
  ttl?: Numeric;
  type?: Scalar;
}

interface DnsV2RRSetRoutingPolicy {
  geo?: DnsV2RRSetRoutingPolicyGeoPolicy | Open;
  kind?: Scalar;
  wrr?: DnsV2RRSetRoutingPolicyWrrPolicy | Open;
}

interface DnsV1RRSetRoutingPolicy {
  geo?: DnsV1RRSetRoutingPolicyGeoPolicy | Open;
  wrr?: DnsV1RRSetRoutingPolicyWrrPolicy | Open;
  healthCheck?: Scalar;
  primaryBackup?: DnsV1RRSetRoutingPolicyPrimaryBackupPolicy | Open;
}

interface DnsV2ResponsePolicyRuleLocalData {
  localDatas?: List<DnsV2ResourceRecordSet>;
}

interface DnsV1ResponsePolicyRuleLocalData {
  localDatas?: List<DnsV1ResourceRecordSet>;
}

interface EventarcV1Destination {
  cloudFunction?: Scalar;
  cloudRun?: EventarcV1CloudRun | Open;
  gke?: EventarcV1GKE | Open;
  httpEndpoint?: EventarcV1HttpEndpoint | Open;
  networkConfig?: EventarcV1NetworkConfig | Open;
  workflow?: Scalar;
}

interface EventarcV1EventFilter {
  /** Required. */
  attribute?: Scalar;
  operator?: Scalar;
  /** Required. */
  value?: Scalar;
}

interface EventarcV1RetryPolicy {
  maxAttempts?: Numeric;
}

interface EventarcV1Transport {
  pubsub?: EventarcV1Pubsub | Open;
}

interface FileV1DirectoryServicesConfig {
  ldap?: FileV1LdapConfig | Open;
}

interface FileV1FileShareConfig {
  capacityGb?: Numeric;
  /** Required. */
  name?: Scalar;
  nfsExportOptions?: List<FileV1NfsExportOptions>;
  sourceBackup?: Scalar;
  sourceBackupdrBackup?: Scalar;
}

interface FileV1NetworkConfig {
  connectMode?: 'DIRECT_PEERING' | 'PRIVATE_SERVICE_ACCESS' | 'PRIVATE_SERVICE_CONNECT' | Unspecified | Open;
  modes?: List<'MODE_IPV4' | 'MODE_IPV6' | Unspecified>;
  network?: Scalar;
  pscConfig?: FileV1PscConfig | Open;
  reservedIpRange?: Scalar;
}

interface FileV1PerformanceConfig {
  fixedIops?: FileV1FixedIOPS | Open;
  iopsPerTb?: FileV1IOPSPerTB | Open;
}

interface FileV1Replication {
  replicas?: List<FileV1ReplicaConfig>;
  role?: 'ACTIVE' | 'STANDBY' | Unspecified | Open;
}

interface FirestoreV1CmekConfig {
  /** Required. */
  kmsKeyName?: Scalar;
}

interface FirestoreV1IndexConfig {
  indexes?: List<FirestoreV1Index>;
  reverting?: Flag;
}

interface FirestoreV1TtlConfig {
  expirationOffset?: Seconds;
}

interface FirestoreV1IndexField {
  arrayConfig?: 'CONTAINS' | Unspecified | Open;
  fieldPath?: Scalar;
  order?: 'ASCENDING' | 'DESCENDING' | Unspecified | Open;
  searchConfig?: FirestoreV1SearchConfig | Open;
  vectorConfig?: FirestoreV1VectorConfig | Open;
}

interface FirestoreV1SearchIndexOptions {
  textLanguage?: Scalar;
  textLanguageOverrideFieldPath?: Scalar;
}

interface IamV3PrincipalAccessBoundaryPolicyDetails {
  enforcementVersion?: Scalar;
  /** Required. */
  rules?: List<IamV3PrincipalAccessBoundaryPolicyRule>;
}

interface IamV1InlineCertificateIssuanceConfig {
  caPools?: Mapping<Scalar> | Open;
  keyAlgorithm?: 'RSA_2048' | 'RSA_3072' | 'RSA_4096' | 'ECDSA_P256' | 'ECDSA_P384' | Unspecified | Open;
  lifetime?: Seconds;
  rotationWindowPercentage?: Numeric;
  useDefaultSharedCa?: Flag;
}

interface IamV1InlineTrustConfig {
  additionalTrustBundles?: Mapping<IamV1TrustStore | Open> | Open;
}

interface IamV1Aws {
  /** Required. */
  accountId?: Scalar;
}

interface IamV1Oidc {
  allowedAudiences?: List<Scalar>;
  discoveryUri?: Scalar;
  /** Required. */
  issuerUri?: Scalar;
  jwksJson?: Scalar;
}

interface IamV1Saml {
  /** Required. */
  idpMetadataXml?: Scalar;
}

interface IamV1X509 {
  /** Required. */
  trustStore?: IamV1TrustStore | Open;
}

interface IapV1AccessSettings {
  allowedDomainsSettings?: IapV1AllowedDomainsSettings | Open;
  corsSettings?: IapV1CorsSettings | Open;
  gcipSettings?: IapV1GcipSettings | Open;
  identitySources?: List<'WORKFORCE_IDENTITY_FEDERATION' | Unspecified>;
  oauthSettings?: IapV1OAuthSettings | Open;
  policyDelegationSettings?: IapV1PolicyDelegationSettings | Open;
  reauthSettings?: IapV1ReauthSettings | Open;
  workforceIdentitySettings?: IapV1WorkforceIdentitySettings | Open;
}

interface IapV1ApplicationSettings {
  accessDeniedPageSettings?: IapV1AccessDeniedPageSettings | Open;
  attributePropagationSettings?: IapV1AttributePropagationSettings | Open;
  cookieDomain?: Scalar;
  csmSettings?: IapV1CsmSettings | Open;
}

interface LoggingV2CmekSettings {
  kmsKeyName?: Scalar;
}

interface LoggingV2IndexConfig {
  /** Required. */
  fieldPath?: Scalar;
  /** Required. */
  type?: 'INDEX_TYPE_STRING' | 'INDEX_TYPE_INTEGER' | Unspecified | Open;
}

interface LoggingV2BucketOptions {
  explicitBuckets?: LoggingV2Explicit | Open;
  exponentialBuckets?: LoggingV2Exponential | Open;
  linearBuckets?: LoggingV2Linear | Open;
}

interface LoggingV2MetricDescriptor {
  description?: Scalar;
  displayName?: Scalar;
  labels?: List<LoggingV2LabelDescriptor>;
  launchStage?: 'UNIMPLEMENTED' | 'PRELAUNCH' | 'EARLY_ACCESS' | 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | Unspecified | Open;
  metadata?: LoggingV2MetricDescriptorMetadata | Open;
  metricKind?: 'GAUGE' | 'DELTA' | 'CUMULATIVE' | Unspecified | Open;
  name?: Scalar;
  type?: Scalar;
  unit?: Scalar;
  valueType?: 'BOOL' | 'INT64' | 'DOUBLE' | 'STRING' | 'DISTRIBUTION' | 'MONEY' | Unspecified | Open;
}

interface LoggingV2BigQueryOptions {
  usePartitionedTables?: Flag;
}

interface LoggingV2LogExclusion {
  description?: Scalar;
  disabled?: Flag;
  /** Required. */
  filter?: Scalar;
  name?: Scalar;
}

interface MemorystoreV1AutomatedBackupConfig {
  automatedBackupMode?: 'DISABLED' | 'ENABLED' | Unspecified | Open;
  fixedFrequencySchedule?: MemorystoreV1AutomatedBackupConfigFixedFrequencySchedule | Open;
  retention?: Seconds;
}

interface MemorystoreV1CrossInstanceReplicationConfig {
  /** Required. */
  instanceRole?: 'NONE' | 'PRIMARY' | 'SECONDARY' | Unspecified | Open;
  primaryInstance?: MemorystoreV1CrossInstanceReplicationConfigRemoteInstance | Open;
  secondaryInstances?: List<MemorystoreV1CrossInstanceReplicationConfigRemoteInstance>;
}

interface MemorystoreV1InstanceInstanceEndpoint {
  connections?: List<MemorystoreV1InstanceConnectionDetail>;
}

interface MemorystoreV1InstanceGcsBackupSource {
  uris?: List<Scalar>;
}

interface MemorystoreV1MaintenancePolicy {
  weeklyMaintenanceWindow?: List<MemorystoreV1WeeklyMaintenanceWindow>;
}

interface MemorystoreV1InstanceManagedBackupSource {
  backup?: Scalar;
}

interface MemorystoreV1PersistenceConfig {
  aofConfig?: MemorystoreV1PersistenceConfigAOFConfig | Open;
  mode?: 'DISABLED' | 'RDB' | 'AOF' | Unspecified | Open;
  rdbConfig?: MemorystoreV1PersistenceConfigRDBConfig | Open;
}

interface MemorystoreV1PscAutoConnection {
  /** Required. */
  network?: Scalar;
  port?: Numeric;
  /** Required. */
  projectId?: Scalar;
}

interface MemorystoreV1ZoneDistributionConfig {
  mode?: 'MULTI_ZONE' | 'SINGLE_ZONE' | Unspecified | Open;
  zone?: Scalar;
}

interface MonitoringV3AlertStrategy {
  autoClose?: Seconds;
  notificationChannelStrategy?: List<MonitoringV3NotificationChannelStrategy>;
  notificationPrompts?: List<'OPENED' | 'CLOSED' | Unspecified>;
  notificationRateLimit?: MonitoringV3NotificationRateLimit | Open;
}

interface MonitoringV3Condition {
  conditionAbsent?: MonitoringV3MetricAbsence | Open;
  conditionMatchedLog?: MonitoringV3LogMatch | Open;
  conditionMonitoringQueryLanguage?: MonitoringV3MonitoringQueryLanguageCondition | Open;
  conditionPrometheusQueryLanguage?: MonitoringV3PrometheusQueryLanguageCondition | Open;
  conditionSql?: MonitoringV3SqlCondition | Open;
  conditionThreshold?: MonitoringV3MetricThreshold | Open;
  displayName?: Scalar;
  name?: Scalar;
}

interface MonitoringV3MutationRecord {
  mutateTime?: string | null;
  mutatedBy?: Scalar;
}

interface MonitoringV3Documentation {
  content?: Scalar;
  links?: List<MonitoringV3Link>;
  mimeType?: Scalar;
  subject?: Scalar;
}

interface MonitoringV3Status {
  code?: Numeric;
  details?: List<Mapping<unknown>>;
  message?: Scalar;
}

interface MonitoringV1DashboardAnnotations {
  defaultResourceNames?: List<Scalar>;
  eventAnnotations?: List<MonitoringV1EventAnnotation>;
}

interface MonitoringV1ColumnLayout {
  columns?: List<MonitoringV1Column>;
}

interface MonitoringV1DashboardFilter {
  filterType?: 'RESOURCE_LABEL' | 'METRIC_LABEL' | 'USER_METADATA_LABEL' | 'SYSTEM_METADATA_LABEL' | 'GROUP' | 'VALUE_ONLY' | Unspecified | Open;
  labelKey?: Scalar;
  stringArray?: MonitoringV1StringArray | Open;
  stringArrayValue?: MonitoringV1StringArray | Open;
  stringValue?: Scalar;
  templateVariable?: Scalar;
  timeSeriesQuery?: MonitoringV1TimeSeriesQuery | Open;
  valueType?: 'STRING' | 'STRING_ARRAY' | Unspecified | Open;
}

interface MonitoringV1GridLayout {
  columns?: Numeric;
  widgets?: List<MonitoringV1Widget>;
}

interface MonitoringV1MosaicLayout {
  columns?: Numeric;
  tiles?: List<MonitoringV1Tile>;
}

interface MonitoringV1RowLayout {
  rows?: List<MonitoringV1Row>;
}

interface MonitoringV3LabelDescriptor {
  description?: Scalar;
  key?: Scalar;
  valueType?: 'STRING' | 'BOOL' | 'INT64' | Open;
}

interface MonitoringV3MetricDescriptorMetadata {
  ingestDelay?: Seconds;
  launchStage?: 'UNIMPLEMENTED' | 'PRELAUNCH' | 'EARLY_ACCESS' | 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | Unspecified | Open;
  samplePeriod?: Seconds;
  timeSeriesResourceHierarchyLevel?: List<'PROJECT' | 'ORGANIZATION' | 'FOLDER' | Unspecified>;
}

interface MonitoringV3ContentMatcher {
  content?: Scalar;
  jsonPathMatcher?: MonitoringV3JsonPathMatcher | Open;
  matcher?: 'CONTAINS_STRING' | 'NOT_CONTAINS_STRING' | 'MATCHES_REGEX' | 'NOT_MATCHES_REGEX' | 'MATCHES_JSON_PATH' | 'NOT_MATCHES_JSON_PATH' | Unspecified | Open;
}

interface MonitoringV3HttpCheck {
  acceptedResponseStatusCodes?: List<MonitoringV3ResponseStatusCode>;
  authInfo?: MonitoringV3BasicAuthentication | Open;
  body?: Scalar;
  contentType?: 'URL_ENCODED' | 'USER_PROVIDED' | Unspecified | Open;
  customContentType?: Scalar;
  headers?: Mapping<Scalar> | Open;
  maskHeaders?: Flag;
  path?: Scalar;
  pingConfig?: MonitoringV3PingConfig | Open;
  port?: Numeric;
  requestMethod?: 'GET' | 'POST' | Unspecified | Open;
  serviceAgentAuthentication?: MonitoringV3ServiceAgentAuthentication | Open;
  useSsl?: Flag;
  validateSsl?: Flag;
}

interface MonitoringV3InternalChecker {
  displayName?: Scalar;
  gcpZone?: Scalar;
  name?: Scalar;
  network?: Scalar;
  peerProjectId?: Scalar;
  state?: 'UNSPECIFIED' | 'CREATING' | 'RUNNING' | Open;
}

interface MonitoringV3MonitoredResource {
  /** Required. */
  labels?: Mapping<Scalar> | Open;
  /** Required. */
  type?: Scalar;
}

interface MonitoringV3ResourceGroup {
  groupId?: Scalar;
  resourceType?: 'INSTANCE' | 'AWS_ELB_LOAD_BALANCER' | Unspecified | Open;
}

interface MonitoringV3SyntheticMonitorTarget {
  cloudFunctionV2?: MonitoringV3CloudFunctionV2Target | Open;
}

interface MonitoringV3TcpCheck {
  pingConfig?: MonitoringV3PingConfig | Open;
  port?: Numeric;
}

interface NetworkconnectivityV1PscConfig {
  allowedGoogleProducersResourceHierarchyLevel?: List<Scalar>;
  limit?: Numeric;
  producerInstanceLocation?: 'CUSTOM_RESOURCE_HIERARCHY_LEVELS' | Unspecified | Open;
  subnetworks?: List<Scalar>;
}

interface NotebooksV2GceSetup {
  acceleratorConfigs?: List<NotebooksV2AcceleratorConfig>;
  bootDisk?: NotebooksV2BootDisk | Open;
  confidentialInstanceConfig?: NotebooksV2ConfidentialInstanceConfig | Open;
  containerImage?: NotebooksV2ContainerImage | Open;
  dataDisks?: List<NotebooksV2DataDisk>;
  disablePublicIp?: Flag;
  enableIpForwarding?: Flag;
  gpuDriverConfig?: NotebooksV2GPUDriverConfig | Open;
  machineType?: Scalar;
  metadata?: Mapping<Scalar> | Open;
  minCpuPlatform?: Scalar;
  networkInterfaces?: List<NotebooksV2NetworkInterface>;
  reservationAffinity?: NotebooksV2ReservationAffinity | Open;
  serviceAccounts?: List<NotebooksV2ServiceAccount>;
  shieldedInstanceConfig?: NotebooksV2ShieldedInstanceConfig | Open;
  tags?: List<Scalar>;
  vmImage?: NotebooksV2VmImage | Open;
}

interface NotebooksV1UpgradeHistoryEntry {
  action?: 'UPGRADE' | 'ROLLBACK' | Unspecified | Open;
  containerImage?: Scalar;
  createTime?: string | null;
  framework?: Scalar;
  snapshot?: Scalar;
  state?: 'STARTED' | 'SUCCEEDED' | 'FAILED' | Unspecified | Open;
  targetImage?: Scalar;
  targetVersion?: Scalar;
  version?: Scalar;
  vmImage?: Scalar;
}

interface NotebooksV1AcceleratorConfig {
  coreCount?: Numeric;
  type?: 'NVIDIA_TESLA_K80' | 'NVIDIA_TESLA_P100' | 'NVIDIA_TESLA_V100' | 'NVIDIA_TESLA_P4' | 'NVIDIA_TESLA_T4' | 'NVIDIA_TESLA_A100' | 'NVIDIA_L4' | 'NVIDIA_A100_80GB' | 'NVIDIA_TESLA_T4_VWS' | 'NVIDIA_TESLA_P100_VWS' | 'NVIDIA_TESLA_P4_VWS' | 'NVIDIA_H100_80GB' | 'NVIDIA_H100_MEGA_80GB' | 'TPU_V2' | 'TPU_V3' | Unspecified | Open;
}

interface NotebooksV1ContainerImage {
  /** Required. */
  repository?: Scalar;
  tag?: Scalar;
}

interface NotebooksV1ReservationAffinity {
  consumeReservationType?: 'NO_RESERVATION' | 'ANY_RESERVATION' | 'SPECIFIC_RESERVATION' | Unspecified | Open;
  key?: Scalar;
  values?: List<Scalar>;
}

interface NotebooksV1ShieldedInstanceConfig {
  enableIntegrityMonitoring?: Flag;
  enableSecureBoot?: Flag;
  enableVtpm?: Flag;
}

interface NotebooksV1VmImage {
  /** Required. */
  project?: Scalar;
  imageFamily?: Scalar;
  imageName?: Scalar;
}

interface OrgpolicyV2AlternatePolicySpec {
  launch?: Scalar;
  spec?: OrgpolicyV2PolicySpec | Open;
}

interface OrgpolicyV2PolicySpec {
  etag?: Scalar;
  inheritFromParent?: Flag;
  reset?: Flag;
  rules?: List<OrgpolicyV2PolicySpecPolicyRule>;
}

interface PrivatecaV1CertificateConfig {
  publicKey?: PrivatecaV1PublicKey | Open;
  /** Required. */
  subjectConfig?: PrivatecaV1SubjectConfig | Open;
  subjectKeyId?: PrivatecaV1CertificateConfigKeyId | Open;
  /** Required. */
  x509Config?: PrivatecaV1X509Parameters | Open;
}

interface PrivatecaV1KeyVersionSpec {
  algorithm?: 'RSA_PSS_2048_SHA256' | 'RSA_PSS_3072_SHA256' | 'RSA_PSS_4096_SHA256' | 'RSA_PKCS1_2048_SHA256' | 'RSA_PKCS1_3072_SHA256' | 'RSA_PKCS1_4096_SHA256' | 'EC_P256_SHA256' | 'EC_P384_SHA384' | Unspecified | Open;
  cloudKmsKeyVersion?: Scalar;
}

interface PrivatecaV1SubordinateConfig {
  /** Required. */
  certificateAuthority?: Scalar;
  /** Required. */
  pemIssuerChain?: PrivatecaV1SubordinateConfigChain | Open;
}

interface PrivatecaV1UserDefinedAccessUrls {
  aiaIssuingCertificateUrls?: List<Scalar>;
  crlAccessUrls?: List<Scalar>;
}

interface PrivilegedaccessmanagerV1EntitlementAdditionalNotificationTargets {
  adminEmailRecipients?: List<Scalar>;
  requesterEmailRecipients?: List<Scalar>;
}

interface PrivilegedaccessmanagerV1ApprovalWorkflow {
  manualApprovals?: PrivilegedaccessmanagerV1ManualApprovals | Open;
}

interface PrivilegedaccessmanagerV1AccessControlEntry {
  principals?: List<Scalar>;
}

interface PrivilegedaccessmanagerV1PrivilegedAccess {
  gcpIamAccess?: PrivilegedaccessmanagerV1PrivilegedAccessGcpIamAccess | Open;
}

interface PrivilegedaccessmanagerV1EntitlementRequesterJustificationConfig {
  notMandatory?: PrivilegedaccessmanagerV1EntitlementRequesterJustificationConfigNotMandatory | Open;
  unstructured?: PrivilegedaccessmanagerV1EntitlementRequesterJustificationConfigUnstructured | Open;
}

interface PubsubV1CompiledProtoSchema {
  /** Required. */
  compiledBytes?: Scalar;
  /** Required. */
  rootMessage?: Scalar;
}

interface PubsubV1BigQueryConfig {
  dropUnknownFields?: Flag;
  serviceAccountEmail?: Scalar;
  table?: Scalar;
  useTableSchema?: Flag;
  useTopicSchema?: Flag;
  writeMetadata?: Flag;
}

interface PubsubV1BigtableConfig {
  appProfileId?: Scalar;
  columnFamilyMapping?: PubsubV1ColumnFamilyMapping | Open;
  serviceAccountEmail?: Scalar;
  table?: Scalar;
  writeMetadata?: Flag;
}

interface PubsubV1CloudStorageConfig {
  avroConfig?: PubsubV1AvroConfig | Open;
  /** Required. */
  bucket?: Scalar;
  filenameDatetimeFormat?: Scalar;
  filenamePrefix?: Scalar;
  filenameSuffix?: Scalar;
  maxBytes?: Numeric;
  maxDuration?: Seconds;
  maxMessages?: Numeric;
  serviceAccountEmail?: Scalar;
  textConfig?: PubsubV1TextConfig | Open;
}

interface PubsubV1DeadLetterPolicy {
  deadLetterTopic?: Scalar;
  maxDeliveryAttempts?: Numeric;
}

interface PubsubV1ExpirationPolicy {
  ttl?: Seconds;
}

interface PubsubV1MessageTransform {
  aiInference?: PubsubV1AIInference | Open;
  compression?: PubsubV1Compression | Open;
  disabled?: Flag;
  enabled?: Flag;
  javascriptUdf?: PubsubV1JavaScriptUDF | Open;
}

interface PubsubV1PushConfig {
  attributes?: Mapping<Scalar> | Open;
  noWrapper?: PubsubV1NoWrapper | Open;
  oidcToken?: PubsubV1OidcToken | Open;
  pubsubWrapper?: PubsubV1PubsubWrapper | Open;
  pushEndpoint?: Scalar;
}

interface PubsubV1RetryPolicy {
  maximumBackoff?: Seconds;
  minimumBackoff?: Seconds;
}

interface PubsubV1IngestionDataSourceSettings {
  awsKinesis?: PubsubV1AwsKinesis | Open;
  awsMsk?: PubsubV1AwsMsk | Open;
  azureEventHubs?: PubsubV1AzureEventHubs | Open;
  cloudStorage?: PubsubV1CloudStorage | Open;
  confluentCloud?: PubsubV1ConfluentCloud | Open;
  platformLogsSettings?: PubsubV1PlatformLogsSettings | Open;
}

interface PubsubV1MessageStoragePolicy {
  allowedPersistenceRegions?: List<Scalar>;
  enforceInTransit?: Flag;
}

interface PubsubV1SchemaSettings {
  encoding?: 'JSON' | 'BINARY' | Unspecified | Open;
  firstRevisionId?: Scalar;
  lastRevisionId?: Scalar;
  /** Required. */
  schema?: Scalar;
}

interface RedisV1MaintenancePolicy {
  description?: Scalar;
  weeklyMaintenanceWindow?: List<RedisV1WeeklyMaintenanceWindow>;
}

interface RedisV1PersistenceConfig {
  persistenceMode?: 'DISABLED' | 'RDB' | Unspecified | Open;
  rdbSnapshotPeriod?: 'ONE_HOUR' | 'SIX_HOURS' | 'TWELVE_HOURS' | 'TWENTY_FOUR_HOURS' | Unspecified | Open;
  rdbSnapshotStartTime?: string | null;
}

interface RunV1ObjectMeta {
  annotations?: Mapping<Scalar> | Open;
  clusterName?: Scalar;
  creationTimestamp?: string | null;
  deletionGracePeriodSeconds?: Numeric;
  deletionTimestamp?: string | null;
  finalizers?: List<Scalar>;
  generateName?: Scalar;
  generation?: Numeric;
  labels?: Mapping<Scalar> | Open;
  name?: Scalar;
  /** Required. */
  namespace?: Scalar;
  ownerReferences?: List<RunV1OwnerReference>;
  resourceVersion?: Scalar;
  selfLink?: Scalar;
  uid?: Scalar;
}

interface RunV1DomainMappingSpec {
  certificateMode?: 'NONE' | 'AUTOMATIC' | Unspecified | Open;
  forceOverride?: Flag;
  routeName?: Scalar;
}

interface RunV1DomainMappingStatus {
  conditions?: List<RunV1Condition>;
  mappedRouteName?: Scalar;
  observedGeneration?: Numeric;
  resourceRecords?: List<RunV1ResourceRecord>;
  url?: Scalar;
}

interface RunV2BinaryAuthorization {
  breakglassJustification?: Scalar;
  policy?: Scalar;
  useDefault?: Flag;
}

interface RunV2ExecutionTemplate {
  annotations?: Mapping<Scalar> | Open;
  client?: Scalar;
  clientVersion?: Scalar;
  delayExecution?: Flag;
  labels?: Mapping<Scalar> | Open;
  parallelism?: Numeric;
  taskCount?: Numeric;
  /** Required. */
  template?: RunV2TaskTemplate | Open;
}

interface RunV2BuildConfig {
  baseImage?: Scalar;
  enableAutomaticUpdates?: Flag;
  environmentVariables?: Mapping<Scalar> | Open;
  functionTarget?: Scalar;
  imageUri?: Scalar;
  serviceAccount?: Scalar;
  sourceLocation?: Scalar;
  workerPool?: Scalar;
}

interface RunV2MultiRegionSettings {
  multiRegionId?: Scalar;
  /** Required. */
  regions?: List<Scalar>;
}

interface RunV2ServiceScaling {
  manualInstanceCount?: Numeric;
  maxInstanceCount?: Numeric;
  minInstanceCount?: Numeric;
  scalingMode?: 'AUTOMATIC' | 'MANUAL' | Unspecified | Open;
}

interface RunV2RevisionTemplate {
  ambientNetworking?: RunV2AmbientNetworking | Open;
  annotations?: Mapping<Scalar> | Open;
  client?: Scalar;
  clientVersion?: Scalar;
  containers?: List<RunV2Container>;
  encryptionKey?: Scalar;
  encryptionKeyRevocationAction?: 'PREVENT_NEW' | 'SHUTDOWN' | Unspecified | Open;
  encryptionKeyShutdownDuration?: Seconds;
  executionEnvironment?: 'EXECUTION_ENVIRONMENT_GEN1' | 'EXECUTION_ENVIRONMENT_GEN2' | Unspecified | Open;
  gpuZonalRedundancyDisabled?: Flag;
  healthCheckDisabled?: Flag;
  labels?: Mapping<Scalar> | Open;
  maxInstanceRequestConcurrency?: Numeric;
  nodeSelector?: RunV2NodeSelector | Open;
  revision?: Scalar;
  sandboxes?: RunV2SandboxConfiguration | Open;
  scaling?: RunV2RevisionScaling | Open;
  serviceAccount?: Scalar;
  serviceMesh?: RunV2ServiceMesh | Open;
  sessionAffinity?: Flag;
  timeout?: Seconds;
  volumes?: List<RunV2Volume>;
  vpcAccess?: RunV2VpcAccess | Open;
  workloadIdentityConfig?: RunV2WorkloadIdentityConfig | Open;
}

interface RunV2TrafficTarget {
  percent?: Numeric;
  revision?: Scalar;
  tag?: Scalar;
  type?: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST' | 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION' | Unspecified | Open;
}

interface RunV1ServiceSpec {
  template?: RunV1RevisionTemplate | Open;
  traffic?: List<RunV1TrafficTarget>;
}

interface RunV1ServiceStatus {
  address?: RunV1Addressable | Open;
  conditions?: List<RunV1Condition>;
  latestCreatedRevisionName?: Scalar;
  latestReadyRevisionName?: Scalar;
  observedGeneration?: Numeric;
  traffic?: List<RunV1TrafficTarget>;
  url?: Scalar;
}

interface RunV2InstanceSplit {
  percent?: Numeric;
  revision?: Scalar;
  type?: 'INSTANCE_SPLIT_ALLOCATION_TYPE_LATEST' | 'INSTANCE_SPLIT_ALLOCATION_TYPE_REVISION' | Unspecified | Open;
}

interface RunV2WorkerPoolScaling {
  cpuScaling?: RunV2CpuScaling | Open;
  manualInstanceCount?: Numeric;
  maxInstanceCount?: Numeric;
  minInstanceCount?: Numeric;
  scalingMode?: 'AUTOMATIC' | 'MANUAL' | Unspecified | Open;
}

interface RunV2WorkerPoolRevisionTemplate {
  annotations?: Mapping<Scalar> | Open;
  client?: Scalar;
  clientVersion?: Scalar;
  containers?: List<RunV2Container>;
  encryptionKey?: Scalar;
  encryptionKeyRevocationAction?: 'PREVENT_NEW' | 'SHUTDOWN' | Unspecified | Open;
  encryptionKeyShutdownDuration?: Seconds;
  gpuZonalRedundancyDisabled?: Flag;
  labels?: Mapping<Scalar> | Open;
  nodeSelector?: RunV2NodeSelector | Open;
  revision?: Scalar;
  sandboxes?: RunV2SandboxConfiguration | Open;
  serviceAccount?: Scalar;
  serviceMesh?: RunV2ServiceMesh | Open;
  volumes?: List<RunV2Volume>;
  vpcAccess?: RunV2VpcAccess | Open;
}

interface SecretmanagerV1CustomerManagedEncryption {
  /** Required. */
  kmsKeyName?: Scalar;
}

interface SecretmanagerV1Replication {
  automatic?: SecretmanagerV1Automatic | Open;
  userManaged?: SecretmanagerV1UserManaged | Open;
}

interface SecretmanagerV1Rotation {
  nextRotationTime?: string | null;
  rotationPeriod?: Seconds;
}

interface SecretmanagerV1Topic {
  name?: Scalar;
}

interface SpannerV1AutoscalingConfig {
  asymmetricAutoscalingOptions?: List<SpannerV1AsymmetricAutoscalingOption>;
  /** Required. */
  autoscalingLimits?: SpannerV1AutoscalingLimits | Open;
  /** Required. */
  autoscalingTargets?: SpannerV1AutoscalingTargets | Open;
}

interface SpannerV1FreeInstanceMetadata {
  expireBehavior?: 'FREE_TO_PROVISIONED' | 'REMOVE_AFTER_GRACE_PERIOD' | Unspecified | Open;
}

interface SpannerV1EncryptionConfig {
  kmsKeyName?: Scalar;
  kmsKeyNames?: List<Scalar>;
}

interface SqladminV1DiskEncryptionConfiguration {
  cmekSourceLogEncryptionEnforced?: Flag;
  confidentialMode?: Flag;
  kind?: Scalar;
  kmsKeyName?: Scalar;
}

interface SqladminV1DiskEncryptionStatus {
  kind?: Scalar;
  kmsKeyVersionName?: Scalar;
}

interface SqladminV1DatabaseInstanceFailoverReplica {
  available?: Flag;
  name?: Scalar;
}

interface SqladminV1GeminiInstanceConfig {
  [key: string]: never;
}

interface SqladminV1IpMapping {
  ipAddress?: Scalar;
  timeToRetire?: string | null;
  type?: 'PRIMARY' | 'OUTGOING' | 'PRIVATE' | 'MIGRATED_1ST_GEN' | Unspecified | Open;
}

interface SqladminV1OnPremisesConfiguration {
  caCertificate?: Scalar;
  clientCertificate?: Scalar;
  clientKey?: Scalar;
  dumpFilePath?: Scalar;
  hostPort?: Scalar;
  kind?: Scalar;
  password?: Scalar;
  selectedObjects?: List<SqladminV1SelectedObjects>;
  sourceInstance?: SqladminV1InstanceReference | Open;
  sslOption?: 'DISABLE' | 'REQUIRE' | 'VERIFY_CA' | Unspecified | Open;
  username?: Scalar;
}

interface SqladminV1SqlOutOfDiskReport {
  sqlMinRecommendedIncreaseSizeGb?: Numeric;
  sqlOutOfDiskState?: 'NORMAL' | 'SOFT_SHUTDOWN' | Unspecified | Open;
}

interface SqladminV1ReplicaConfiguration {
  cascadableReplica?: Flag;
  failoverTarget?: Flag;
  kind?: Scalar;
  mysqlReplicaConfiguration?: SqladminV1MySqlReplicaConfiguration | Open;
}

interface SqladminV1ReplicationCluster {
  failoverDrReplicaName?: Scalar;
}

interface SqladminV1SqlScheduledMaintenance {
  canDefer?: Flag;
  canReschedule?: Flag;
  scheduleDeadlineTime?: string | null;
  startTime?: string | null;
}

interface SqladminV1SslCert {
  cert?: Scalar;
  certSerialNumber?: Scalar;
  commonName?: Scalar;
  createTime?: string | null;
  expirationTime?: string | null;
  instance?: Scalar;
  kind?: Scalar;
  selfLink?: Scalar;
  sha1Fingerprint?: Scalar;
}

interface SqladminV1Settings {
  acceleratedReplicaMode?: Flag;
  activationPolicy?: 'ALWAYS' | 'NEVER' | 'ON_DEMAND' | Unspecified | Open;
  activeDirectoryConfig?: SqladminV1SqlActiveDirectoryConfig | Open;
  advancedMachineFeatures?: SqladminV1AdvancedMachineFeatures | Open;
  authorizedGaeApplications?: List<Scalar>;
  autoUpgradeEnabled?: Flag;
  availabilityType?: 'ZONAL' | 'REGIONAL' | Unspecified | Open;
  backupConfiguration?: SqladminV1BackupConfiguration | Open;
  collation?: Scalar;
  connectionPoolConfig?: SqladminV1ConnectionPoolConfig | Open;
  connectorEnforcement?: 'NOT_REQUIRED' | 'REQUIRED' | Unspecified | Open;
  crashSafeReplicationEnabled?: Flag;
  dataApiAccess?: 'DISALLOW_DATA_API' | 'ALLOW_DATA_API' | Unspecified | Open;
  dataCacheConfig?: SqladminV1DataCacheConfig | Open;
  dataDiskProvisionedIops?: Numeric;
  dataDiskProvisionedThroughput?: Numeric;
  dataDiskSizeGb?: Numeric;
  dataDiskType?: 'PD_SSD' | 'PD_HDD' | 'OBSOLETE_LOCAL_SSD' | 'HYPERDISK_BALANCED' | Unspecified | Open;
  databaseFlags?: List<SqladminV1DatabaseFlags>;
  databaseReplicationEnabled?: Flag;
  deletionProtectionEnabled?: Flag;
  denyMaintenancePeriods?: List<SqladminV1DenyMaintenancePeriod>;
  edition?: 'ENTERPRISE' | 'ENTERPRISE_PLUS' | 'DEVELOPER' | Unspecified | Open;
  enableDataplexIntegration?: Flag;
  enableGoogleMlIntegration?: Flag;
  entraidConfig?: SqladminV1SqlServerEntraIdConfig | Open;
  finalBackupConfig?: SqladminV1FinalBackupConfig | Open;
  insightsConfig?: SqladminV1InsightsConfig | Open;
  ipConfiguration?: SqladminV1IpConfiguration | Open;
  kind?: Scalar;
  locationPreference?: SqladminV1LocationPreference | Open;
  maintenanceWindow?: SqladminV1MaintenanceWindow | Open;
  passwordValidationPolicy?: SqladminV1PasswordValidationPolicy | Open;
  performanceCaptureConfig?: SqladminV1PerformanceCaptureConfig | Open;
  pricingPlan?: 'PACKAGE' | 'PER_USE' | Unspecified | Open;
  readPoolAutoScaleConfig?: SqladminV1ReadPoolAutoScaleConfig | Open;
  replicationLagMaxSeconds?: Numeric;
  replicationType?: 'SYNCHRONOUS' | 'ASYNCHRONOUS' | Unspecified | Open;
  retainBackupsOnDelete?: Flag;
  settingsVersion?: Numeric;
  sqlServerAuditConfig?: SqladminV1SqlServerAuditConfig | Open;
  storageAutoResize?: Flag;
  storageAutoResizeLimit?: Numeric;
  tier?: Scalar;
  timeZone?: Scalar;
  userLabels?: Mapping<Scalar> | Open;
}

interface SqladminV1SqlServerDatabaseDetails {
  compatibilityLevel?: Numeric;
  recoveryModel?: Scalar;
}

interface SqladminV1UserPasswordValidationPolicy {
  allowedFailedAttempts?: Numeric;
  enableFailedAttemptsCheck?: Flag;
  enablePasswordVerification?: Flag;
  passwordExpirationDuration?: Seconds;
}

interface SqladminV1SqlServerUserDetails {
  disabled?: Flag;
  serverRoles?: List<Scalar>;
}

interface StorageV1BucketAccessControl {
  bucket?: Scalar;
  domain?: Scalar;
  email?: Scalar;
  entity?: Scalar;
  entityId?: Scalar;
  etag?: Scalar;
  id?: Scalar;
  kind?: Scalar;
  projectTeam?: StorageV1BucketAccessControlProjectTeam | Open;
  role?: Scalar;
  selfLink?: Scalar;
}

interface StorageV1BucketAutoclass {
  enabled?: Flag;
  terminalStorageClass?: Scalar;
  terminalStorageClassUpdateTime?: string | null;
  toggleTime?: string | null;
}

interface StorageV1BucketBilling {
  requesterPays?: Flag;
}

interface StorageV1BucketCors {
  maxAgeSeconds?: Numeric;
  method?: List<Scalar>;
  origin?: List<Scalar>;
  responseHeader?: List<Scalar>;
}

interface StorageV1BucketCustomPlacementConfig {
  dataLocations?: List<Scalar>;
}

interface StorageV1ObjectAccessControl {
  bucket?: Scalar;
  domain?: Scalar;
  email?: Scalar;
  entity?: Scalar;
  entityId?: Scalar;
  etag?: Scalar;
  generation?: Numeric;
  id?: Scalar;
  kind?: Scalar;
  object?: Scalar;
  projectTeam?: StorageV1ObjectAccessControlProjectTeam | Open;
  role?: Scalar;
  selfLink?: Scalar;
}

interface StorageV1BucketEncryption {
  customerManagedEncryptionEnforcementConfig?: StorageV1BucketEncryptionCustomerManagedEncryptionEnforcementConfig | Open;
  customerSuppliedEncryptionEnforcementConfig?: StorageV1BucketEncryptionCustomerSuppliedEncryptionEnforcementConfig | Open;
  defaultKmsKeyName?: Scalar;
  googleManagedEncryptionEnforcementConfig?: StorageV1BucketEncryptionGoogleManagedEncryptionEnforcementConfig | Open;
}

interface StorageV1BucketHierarchicalNamespace {
  enabled?: Flag;
}

interface StorageV1BucketIamConfiguration {
  bucketPolicyOnly?: StorageV1BucketIamConfigurationBucketPolicyOnly | Open;
  publicAccessPrevention?: Scalar;
  uniformBucketLevelAccess?: StorageV1BucketIamConfigurationUniformBucketLevelAccess | Open;
}

interface StorageV1BucketIpFilter {
  allowAllServiceAgentAccess?: Flag;
  allowCrossOrgVpcs?: Flag;
  mode?: Scalar;
  publicNetworkSource?: StorageV1BucketIpFilterPublicNetworkSource | Open;
  vpcNetworkSources?: List<StorageV1BucketIpFilterVpcNetworkSources>;
}

interface StorageV1BucketLifecycle {
  rule?: List<StorageV1BucketLifecycleRule>;
}

interface StorageV1BucketLogging {
  logBucket?: Scalar;
  logObjectPrefix?: Scalar;
}

interface StorageV1BucketObjectRetention {
  mode?: Scalar;
}

interface StorageV1BucketOwner {
  entity?: Scalar;
  entityId?: Scalar;
}

interface StorageV1BucketRetentionPolicy {
  effectiveTime?: string | null;
  isLocked?: Flag;
  retentionPeriod?: Numeric;
}

interface StorageV1BucketSoftDeletePolicy {
  effectiveTime?: string | null;
  hardDeletePause?: StorageV1BucketSoftDeletePolicyHardDeletePause | Open;
  retentionDurationSeconds?: Numeric;
}

interface StorageV1BucketVersioning {
  enabled?: Flag;
}

interface StorageV1BucketWebsite {
  mainPageSuffix?: Scalar;
  notFoundPage?: Scalar;
}

interface StorageV1FolderPendingRenameInfo {
  operationId?: Scalar;
}

interface StorageV1ObjectContexts {
  custom?: Mapping<StorageV1ObjectCustomContextPayload | Open> | Open;
}

interface StorageV1ObjectCustomerEncryption {
  encryptionAlgorithm?: Scalar;
  keySha256?: Scalar;
}

interface StorageV1ObjectOwner {
  entity?: Scalar;
  entityId?: Scalar;
}

interface StorageV1ObjectRetention {
  mode?: Scalar;
  retainUntilTime?: string | null;
}

interface StorageV1ObjectZonalAvailabilityInfo {
  availableZones?: List<Scalar>;
}

interface TpuV2AcceleratorConfig {
  /** Required. */
  topology?: Scalar;
  /** Required. */
  type?: 'V2' | 'V3' | 'V4' | 'V5LITE_POD' | 'V5P' | 'V6E' | Unspecified | Open;
}

interface TpuV2BootDiskConfig {
  customerEncryptionKey?: TpuV2CustomerEncryptionKey | Open;
}

interface TpuV2AttachedDisk {
  mode?: 'READ_WRITE' | 'READ_ONLY' | Unspecified | Open;
  sourceDisk?: Scalar;
}

interface TpuV2NetworkConfig {
  canIpForward?: Flag;
  enableExternalIps?: Flag;
  network?: Scalar;
  queueCount?: Numeric;
  subnetwork?: Scalar;
}

interface TpuV2SchedulingConfig {
  preemptible?: Flag;
  reserved?: Flag;
  spot?: Flag;
}

interface TpuV1SchedulingConfig {
  preemptible?: Flag;
  reserved?: Flag;
}

interface TpuV2ServiceAccount {
  email?: Scalar;
  scope?: List<Scalar>;
}

interface TpuV2ShieldedInstanceConfig {
  enableSecureBoot?: Flag;
}

interface VpcaccessV1Subnet {
  name?: Scalar;
  projectId?: Scalar;
}

interface AccesscontextmanagerV1Condition {
  devicePolicy?: AccesscontextmanagerV1DevicePolicy | Open;
  ipSubnetworks?: List<Scalar>;
  members?: List<Scalar>;
  negate?: Flag;
  regions?: List<Scalar>;
  requiredAccessLevels?: List<Scalar>;
  vpcNetworkSources?: List<AccesscontextmanagerV1VpcNetworkSource>;
}

interface AccesscontextmanagerV1Expr {
  description?: Scalar;
  expression?: Scalar;
  location?: Scalar;
  title?: Scalar;
}

interface AccesscontextmanagerV1EgressPolicy {
  egressFrom?: AccesscontextmanagerV1EgressFrom | Open;
  egressTo?: AccesscontextmanagerV1EgressTo | Open;
  title?: Scalar;
}

interface AccesscontextmanagerV1IngressPolicy {
  ingressFrom?: AccesscontextmanagerV1IngressFrom | Open;
  ingressTo?: AccesscontextmanagerV1IngressTo | Open;
  title?: Scalar;
}

interface AccesscontextmanagerV1VpcAccessibleServices {
  allowedServicePatterns?: List<AccesscontextmanagerV1ServicePattern>;
  allowedServices?: List<Scalar>;
  enableRestriction?: Flag;
  servicePatternsEnforcementScopes?: List<'GOOGLE_APIS_VIA_PRIVATE_PATH' | Unspecified>;
}

interface AlloydbV1QuantityBasedRetention {
  count?: Numeric;
}

interface AlloydbV1TimeBasedRetention {
  retentionPeriod?: Seconds;
}

interface AlloydbV1WeeklySchedule {
  daysOfWeek?: List<'MONDAY' | 'TUESDAY' | 'WEDNESDAY' | 'THURSDAY' | 'FRIDAY' | 'SATURDAY' | 'SUNDAY' | Unspecified>;
  startTimes?: List<AlloydbV1GoogleTypeTimeOfDay>;
}

interface AlloydbV1DenyMaintenancePeriod {
  endDate?: AlloydbV1GoogleTypeDate | Open;
  startDate?: AlloydbV1GoogleTypeDate | Open;
  time?: AlloydbV1GoogleTypeTimeOfDay | Open;
}

interface AlloydbV1MaintenanceWindow {
  day?: 'MONDAY' | 'TUESDAY' | 'WEDNESDAY' | 'THURSDAY' | 'FRIDAY' | 'SATURDAY' | 'SUNDAY' | Unspecified | Open;
  startTime?: AlloydbV1GoogleTypeTimeOfDay | Open;
}

interface AlloydbV1AuthorizedNetwork {
  cidrRange?: Scalar;
}

interface AlloydbV1PscAutoConnectionConfig {
  consumerNetwork?: Scalar;
  consumerProject?: Scalar;
}

interface AlloydbV1PscInterfaceConfig {
  networkAttachmentResource?: Scalar;
}

interface AlloydbV1AutoScalingConfig {
  policy?: AlloydbV1Policy | Open;
  schedules?: List<AlloydbV1Schedule>;
}

interface ArtifactregistryV1CleanupPolicyCondition {
  newerThan?: Seconds;
  olderThan?: Seconds;
  packageNamePrefixes?: List<Scalar>;
  tagPrefixes?: List<Scalar>;
  tagState?: 'TAGGED' | 'UNTAGGED' | 'ANY' | Unspecified | Open;
  versionNamePrefixes?: List<Scalar>;
}

interface ArtifactregistryV1CleanupPolicyMostRecentVersions {
  keepCount?: Numeric;
  packageNamePrefixes?: List<Scalar>;
}

interface ArtifactregistryV1AptRepository {
  customRepository?: ArtifactregistryV1RemoteRepositoryConfigAptRepositoryCustomRepository | Open;
  publicRepository?: ArtifactregistryV1RemoteRepositoryConfigAptRepositoryPublicRepository | Open;
}

interface ArtifactregistryV1CommonRemoteRepository {
  /** Required. */
  uri?: Scalar;
}

interface ArtifactregistryV1DockerRepository {
  customRepository?: ArtifactregistryV1RemoteRepositoryConfigDockerRepositoryCustomRepository | Open;
  publicRepository?: 'DOCKER_HUB' | Unspecified | Open;
}

interface ArtifactregistryV1MavenRepository {
  customRepository?: ArtifactregistryV1RemoteRepositoryConfigMavenRepositoryCustomRepository | Open;
  publicRepository?: 'MAVEN_CENTRAL' | Unspecified | Open;
}

interface ArtifactregistryV1NoCacheFetching {
  [key: string]: never;
}

interface ArtifactregistryV1NpmRepository {
  customRepository?: ArtifactregistryV1RemoteRepositoryConfigNpmRepositoryCustomRepository | Open;
  publicRepository?: 'NPMJS' | Unspecified | Open;
}

interface ArtifactregistryV1PythonRepository {
  customRepository?: ArtifactregistryV1RemoteRepositoryConfigPythonRepositoryCustomRepository | Open;
  publicRepository?: 'PYPI' | Unspecified | Open;
}

interface ArtifactregistryV1UpstreamCredentials {
  usernamePasswordCredentials?: ArtifactregistryV1UsernamePasswordCredentials | Open;
}

interface ArtifactregistryV1YumRepository {
  customRepository?: ArtifactregistryV1RemoteRepositoryConfigYumRepositoryCustomRepository | Open;
  publicRepository?: ArtifactregistryV1RemoteRepositoryConfigYumRepositoryPublicRepository | Open;
}

interface ArtifactregistryV1UpstreamPolicy {
  id?: Scalar;
  priority?: Numeric;
  repository?: Scalar;
}

interface BigqueryV2Expr {
  description?: Scalar;
  expression?: Scalar;
  location?: Scalar;
  title?: Scalar;
}

interface BigqueryV2DatasetAccessEntry {
  dataset?: BigqueryV2DatasetReference | Open;
  targetTypes?: List<'VIEWS' | 'ROUTINES' | Unspecified>;
}

interface BigqueryV2RoutineReference {
  /** Required. */
  datasetId?: Scalar;
  /** Required. */
  projectId?: Scalar;
  /** Required. */
  routineId?: Scalar;
}

interface BigqueryV2ReplicaOptions {
  defaultKmsKeyName?: Scalar;
}

interface BigqueryV2StorageDescriptor {
  inputFormat?: Scalar;
  locationUri?: Scalar;
  outputFormat?: Scalar;
  serdeInfo?: BigqueryV2SerDeInfo | Open;
}

interface BigqueryV2AvroOptions {
  useAvroLogicalTypes?: Flag;
}

interface BigqueryV2BigtableOptions {
  columnFamilies?: List<BigqueryV2BigtableColumnFamily>;
  ignoreUnspecifiedColumnFamilies?: Flag;
  outputColumnFamiliesAsJson?: Flag;
  readRowkeyAsString?: Flag;
}

interface BigqueryV2CsvOptions {
  allowJaggedRows?: Flag;
  allowQuotedNewlines?: Flag;
  encoding?: Scalar;
  fieldDelimiter?: Scalar;
  nullMarker?: Scalar;
  nullMarkers?: List<Scalar>;
  preserveAsciiControlCharacters?: Flag;
  quote?: Scalar;
  skipLeadingRows?: Numeric;
  sourceColumnMatch?: Scalar;
}

interface BigqueryV2GoogleSheetsOptions {
  range?: Scalar;
  skipLeadingRows?: Numeric;
}

interface BigqueryV2HivePartitioningOptions {
  mode?: Scalar;
  requirePartitionFilter?: Flag;
  sourceUriPrefix?: Scalar;
}

interface BigqueryV2JsonOptions {
  encoding?: Scalar;
}

interface BigqueryV2ParquetOptions {
  enableListInference?: Flag;
  enumAsString?: Flag;
  mapTargetType?: 'ARRAY_OF_STRUCT' | Unspecified | Open;
}

interface BigqueryV2ModelDefinitionModelOptions {
  labels?: List<Scalar>;
  lossType?: Scalar;
  modelType?: Scalar;
}

interface BigqueryV2BqmlTrainingRun {
  iterationResults?: List<BigqueryV2BqmlIterationResult>;
  startTime?: string | null;
  state?: Scalar;
  trainingOptions?: BigqueryV2BqmlTrainingRunTrainingOptions | Open;
}

interface BigqueryV2PartitionedColumn {
  /** Required. */
  field?: Scalar;
}

interface BigqueryV2RangePartitioningRange {
  end?: Numeric;
  interval?: Numeric;
  start?: Numeric;
}

interface BigqueryV2TableFieldSchema {
  categories?: BigqueryV2TableFieldSchemaCategories | Open;
  collation?: Scalar;
  dataGovernanceTagsInfo?: BigqueryV2TableFieldSchemaDataGovernanceTagsInfo | Open;
  dataPolicies?: List<BigqueryV2DataPolicyOption>;
  dataPolicyList?: BigqueryV2DataPolicyList | Open;
  defaultValueExpression?: Scalar;
  description?: Scalar;
  fields?: List<BigqueryV2TableFieldSchema>;
  foreignTypeDefinition?: Scalar;
  generatedColumn?: BigqueryV2GeneratedColumn | Open;
  maxLength?: Numeric;
  mode?: Scalar;
  /** Required. */
  name?: Scalar;
  policyTags?: BigqueryV2TableFieldSchemaPolicyTags | Open;
  precision?: Numeric;
  rangeElementType?: BigqueryV2TableFieldSchemaRangeElementType | Open;
  roundingMode?: 'ROUND_HALF_AWAY_FROM_ZERO' | 'ROUND_HALF_EVEN' | Unspecified | Open;
  scale?: Numeric;
  timestampPrecision?: Numeric;
  /** Required. */
  type?: Scalar;
}

interface BigqueryV2ForeignTypeInfo {
  /** Required. */
  typeSystem?: 'HIVE' | Unspecified | Open;
}

interface BigqueryV2TableConstraintsForeignKeys {
  /** Required. */
  columnReferences?: List<BigqueryV2TableConstraintsForeignKeysColumnReferences>;
  name?: Scalar;
  referencedTable?: BigqueryV2TableConstraintsForeignKeysReferencedTable | Open;
}

interface BigqueryV2TableConstraintsPrimaryKey {
  /** Required. */
  columns?: List<Scalar>;
}

interface BigqueryV2ForeignViewDefinition {
  dialect?: Scalar;
  /** Required. */
  query?: Scalar;
}

interface BigqueryV2PrivacyPolicy {
  aggregationThresholdPolicy?: BigqueryV2AggregationThresholdPolicy | Open;
  differentialPrivacyPolicy?: BigqueryV2DifferentialPrivacyPolicy | Open;
  joinRestrictionPolicy?: BigqueryV2JoinRestrictionPolicy | Open;
}

interface BigqueryV2UserDefinedFunctionResource {
  inlineCode?: Scalar;
  resourceUri?: Scalar;
}

interface BigquerydatatransferV1DataplexConfiguration {
  /** Required. */
  entryGroup?: Scalar;
}

interface BigquerydatatransferV1EventDrivenSchedule {
  pubsubSubscription?: Scalar;
}

interface BigquerydatatransferV1ManualSchedule {
  [key: string]: never;
}

interface BigquerydatatransferV1TimeBasedSchedule {
  endTime?: string | null;
  schedule?: Scalar;
  startTime?: string | null;
}

interface BigtableadminV2GcRule {
  intersection?: BigtableadminV2Intersection | Open;
  maxAge?: Seconds;
  maxNumVersions?: Numeric;
  union?: BigtableadminV2Union | Open;
}

interface BigtableadminV2Type {
  aggregateType?: BigtableadminV2TypeAggregate | Open;
  arrayType?: BigtableadminV2TypeArray | Open;
  boolType?: BigtableadminV2TypeBool | Open;
  bytesType?: BigtableadminV2TypeBytes | Open;
  dateType?: BigtableadminV2TypeDate | Open;
  enumType?: BigtableadminV2TypeEnum | Open;
  float32Type?: BigtableadminV2TypeFloat32 | Open;
  float64Type?: BigtableadminV2TypeFloat64 | Open;
  geographyType?: BigtableadminV2TypeGeography | Open;
  int32Type?: BigtableadminV2TypeInt32 | Open;
  int64Type?: BigtableadminV2TypeInt64 | Open;
  mapType?: BigtableadminV2TypeMap | Open;
  protoType?: BigtableadminV2TypeProto | Open;
  stringType?: BigtableadminV2TypeString | Open;
  structType?: BigtableadminV2TypeStruct | Open;
  timestampType?: BigtableadminV2TypeTimestamp | Open;
}

interface BigtableadminV2TypeStructEncoding {
  delimitedBytes?: BigtableadminV2TypeStructEncodingDelimitedBytes | Open;
  orderedCodeBytes?: BigtableadminV2TypeStructEncodingOrderedCodeBytes | Open;
  singleton?: BigtableadminV2TypeStructEncodingSingleton | Open;
}

interface BigtableadminV2TypeStructField {
  fieldName?: Scalar;
  type?: BigtableadminV2Type | Open;
}

interface BigtableadminV2TieredStorageRule {
  includeIfOlderThan?: Seconds;
}

interface BillingbudgetsV1LastPeriodAmount {
  [key: string]: never;
}

interface BillingbudgetsV1GoogleTypeMoney {
  currencyCode?: Scalar;
  nanos?: Numeric;
  units?: Numeric;
}

interface BillingbudgetsV1CustomPeriod {
  endDate?: BillingbudgetsV1GoogleTypeDate | Open;
  /** Required. */
  startDate?: BillingbudgetsV1GoogleTypeDate | Open;
}

interface BinaryauthorizationV1AttestorPublicKey {
  asciiArmoredPgpPublicKey?: Scalar;
  comment?: Scalar;
  id?: Scalar;
  pkixPublicKey?: BinaryauthorizationV1PkixPublicKey | Open;
}

interface CloudbuildV1PullRequestFilter {
  branch?: Scalar;
  commentControl?: 'COMMENTS_DISABLED' | 'COMMENTS_ENABLED' | 'COMMENTS_ENABLED_FOR_EXTERNAL_CONTRIBUTORS_ONLY' | Open;
  invertRegex?: Flag;
}

interface CloudbuildV1PushFilter {
  branch?: Scalar;
  invertRegex?: Flag;
  tag?: Scalar;
}

interface CloudbuildV1Artifacts {
  genericArtifacts?: List<CloudbuildV1GenericArtifact>;
  goModules?: List<CloudbuildV1GoModule>;
  images?: List<Scalar>;
  mavenArtifacts?: List<CloudbuildV1MavenArtifact>;
  npmPackages?: List<CloudbuildV1NpmPackage>;
  objects?: CloudbuildV1ArtifactObjects | Open;
  oci?: List<CloudbuildV1Oci>;
  pythonPackages?: List<CloudbuildV1PythonPackage>;
}

interface CloudbuildV1Secrets {
  inline?: List<CloudbuildV1InlineSecret>;
  secretManager?: List<CloudbuildV1SecretManagerSecret>;
}

interface CloudbuildV1Dependency {
  empty?: Flag;
  genericArtifact?: CloudbuildV1GenericArtifactDependency | Open;
  gitSource?: CloudbuildV1GitSourceDependency | Open;
}

interface CloudbuildV1GitConfig {
  http?: CloudbuildV1HttpConfig | Open;
}

interface CloudbuildV1BuildOptions {
  automapSubstitutions?: Flag;
  defaultLogsBucketBehavior?: 'REGIONAL_USER_OWNED_BUCKET' | 'LEGACY_BUCKET' | Unspecified | Open;
  diskSizeGb?: Numeric;
  dynamicSubstitutions?: Flag;
  enableStructuredLogging?: Flag;
  env?: List<Scalar>;
  logStreamingOption?: 'STREAM_DEFAULT' | 'STREAM_ON' | 'STREAM_OFF' | Open;
  logging?: 'LEGACY' | 'GCS_ONLY' | 'STACKDRIVER_ONLY' | 'CLOUD_LOGGING_ONLY' | 'NONE' | Unspecified | Open;
  machineType?: 'UNSPECIFIED' | 'N1_HIGHCPU_8' | 'N1_HIGHCPU_32' | 'E2_HIGHCPU_8' | 'E2_HIGHCPU_32' | 'E2_MEDIUM' | 'E2_STANDARD_2' | Open;
  pool?: CloudbuildV1PoolOption | Open;
  pubsubTopic?: Scalar;
  rankedMachineSeries?: List<'MACHINE_SERIES_E' | 'MACHINE_SERIES_N' | 'MACHINE_SERIES_C' | Unspecified>;
  requestedVerifyOption?: 'NOT_VERIFIED' | 'VERIFIED' | 'BEST_EFFORT' | Open;
  secretEnv?: List<Scalar>;
  sourceProvenanceHash?: List<'NONE' | 'SHA256' | 'MD5' | 'GO_MODULE_H1' | 'SHA512' | 'DIRSUM_SHA256'>;
  substitutionOption?: 'MUST_MATCH' | 'ALLOW_LOOSE' | Open;
  volumes?: List<CloudbuildV1Volume>;
  workerPool?: Scalar;
  workerRelease?: Scalar;
}

interface CloudbuildV1Secret {
  kmsKeyName?: Scalar;
  secretEnv?: Mapping<Scalar> | Open;
}

interface CloudbuildV1Source {
  connectedRepository?: CloudbuildV1ConnectedRepository | Open;
  developerConnectConfig?: CloudbuildV1DeveloperConnectConfig | Open;
  gitSource?: CloudbuildV1GitSource | Open;
  repoSource?: CloudbuildV1RepoSource | Open;
  storageSource?: CloudbuildV1StorageSource | Open;
  storageSourceManifest?: CloudbuildV1StorageSourceManifest | Open;
}

interface CloudbuildV1BuildStep {
  allowExitCodes?: List<Numeric>;
  allowFailure?: Flag;
  args?: List<Scalar>;
  automapSubstitutions?: Flag;
  dir?: Scalar;
  entrypoint?: Scalar;
  env?: List<Scalar>;
  id?: Scalar;
  /** Required. */
  name?: Scalar;
  results?: List<CloudbuildV1StepResult>;
  script?: Scalar;
  secretEnv?: List<Scalar>;
  timeout?: Seconds;
  volumes?: List<CloudbuildV1Volume>;
  waitFor?: List<Scalar>;
}

interface CloudfunctionsV2AutomaticUpdatePolicy {
  [key: string]: never;
}

interface CloudfunctionsV2OnDeployUpdatePolicy {
  [key: string]: never;
}

interface CloudfunctionsV2Source {
  gitUri?: Scalar;
  repoSource?: CloudfunctionsV2RepoSource | Open;
  storageSource?: CloudfunctionsV2StorageSource | Open;
}

interface CloudfunctionsV2EventFilter {
  /** Required. */
  attribute?: Scalar;
  operator?: Scalar;
  /** Required. */
  value?: Scalar;
}

interface CloudfunctionsV1FailurePolicy {
  retry?: CloudfunctionsV1Retry | Open;
}

interface CloudfunctionsV2DirectVpcNetworkInterface {
  network?: Scalar;
  subnetwork?: Scalar;
  tags?: List<Scalar>;
}

interface CloudfunctionsV2SecretEnvVar {
  key?: Scalar;
  projectId?: Scalar;
  secret?: Scalar;
  version?: Scalar;
}

interface CloudfunctionsV2SecretVolume {
  mountPath?: Scalar;
  projectId?: Scalar;
  secret?: Scalar;
  versions?: List<CloudfunctionsV2SecretVersion>;
}

interface CloudfunctionsV1SecretVersion {
  path?: Scalar;
  version?: Scalar;
}

interface CloudidentityV1DynamicGroupQuery {
  query?: Scalar;
  resourceType?: 'USER' | Unspecified | Open;
}

interface CloudidentityV1ExpiryDetail {
  expireTime?: string | null;
}

interface CloudidentityV1RestrictionEvaluations {
  memberRestrictionEvaluation?: CloudidentityV1MembershipRoleRestrictionEvaluation | Open;
}

interface CloudschedulerV1AppEngineRouting {
  instance?: Scalar;
  service?: Scalar;
  version?: Scalar;
}

interface CloudschedulerV1OAuthToken {
  scope?: Scalar;
  serviceAccountEmail?: Scalar;
}

interface CloudschedulerV1OidcToken {
  audience?: Scalar;
  serviceAccountEmail?: Scalar;
}

interface CloudtasksV2HeaderOverride {
  header?: CloudtasksV2Header | Open;
}

interface CloudtasksV2OAuthToken {
  scope?: Scalar;
  serviceAccountEmail?: Scalar;
}

interface CloudtasksV2OidcToken {
  audience?: Scalar;
  serviceAccountEmail?: Scalar;
}

interface CloudtasksV2UriOverride {
  host?: Scalar;
  pathOverride?: CloudtasksV2PathOverride | Open;
  port?: Numeric;
  queryOverride?: CloudtasksV2QueryOverride | Open;
  scheme?: 'HTTP' | 'HTTPS' | Unspecified | Open;
  uriOverrideEnforceMode?: 'IF_NOT_EXISTS' | 'ALWAYS' | Unspecified | Open;
}

interface ComposerV1DataRetentionConfig {
  airflowMetadataRetentionConfig?: ComposerV1AirflowMetadataRetentionPolicyConfig | Open;
  taskLogsRetentionConfig?: ComposerV1TaskLogsRetentionConfig | Open;
}

interface ComposerV1DatabaseConfig {
  machineType?: Scalar;
  zone?: Scalar;
}

interface ComposerV1EncryptionConfig {
  kmsKeyName?: Scalar;
}

interface ComposerV1MaintenanceWindow {
  /** Required. */
  endTime?: string | null;
  /** Required. */
  recurrence?: Scalar;
  /** Required. */
  startTime?: string | null;
}

interface ComposerV1MasterAuthorizedNetworksConfig {
  cidrBlocks?: List<ComposerV1CidrBlock>;
  enabled?: Flag;
}

interface ComposerV1NodeConfig {
  composerInternalIpv4CidrBlock?: Scalar;
  composerNetworkAttachment?: Scalar;
  diskSizeGb?: Numeric;
  enableIpMasqAgent?: Flag;
  ipAllocationPolicy?: ComposerV1IPAllocationPolicy | Open;
  location?: Scalar;
  machineType?: Scalar;
  network?: Scalar;
  oauthScopes?: List<Scalar>;
  serviceAccount?: Scalar;
  subnetwork?: Scalar;
  tags?: List<Scalar>;
}

interface ComposerV1PrivateEnvironmentConfig {
  cloudComposerConnectionSubnetwork?: Scalar;
  cloudComposerNetworkIpv4CidrBlock?: Scalar;
  cloudSqlIpv4CidrBlock?: Scalar;
  enablePrivateBuildsOnly?: Flag;
  enablePrivateEnvironment?: Flag;
  enablePrivatelyUsedPublicIps?: Flag;
  networkingConfig?: ComposerV1NetworkingConfig | Open;
  networkingType?: 'PRIVATE' | 'PUBLIC' | Unspecified | Open;
  privateClusterConfig?: ComposerV1PrivateClusterConfig | Open;
  webServerIpv4CidrBlock?: Scalar;
}

interface ComposerV1RecoveryConfig {
  scheduledSnapshotsConfig?: ComposerV1ScheduledSnapshotsConfig | Open;
}

interface ComposerV1SoftwareConfig {
  airflowConfigOverrides?: Mapping<Scalar> | Open;
  airflowRbacConfig?: ComposerV1AirflowRbacConfig | Open;
  auditLogsReplicationMode?: 'AUDIT_LOGS_REPLICATION_DISABLED' | 'AUDIT_LOGS_REPLICATION_ENABLED' | Unspecified | Open;
  cloudDataLineageIntegration?: ComposerV1CloudDataLineageIntegration | Open;
  envVariables?: Mapping<Scalar> | Open;
  imageVersion?: Scalar;
  pypiPackages?: Mapping<Scalar> | Open;
  pythonVersion?: Scalar;
  schedulerCount?: Numeric;
  webServerPluginsMode?: 'PLUGINS_DISABLED' | 'PLUGINS_ENABLED' | Unspecified | Open;
}

interface ComposerV1WebServerConfig {
  machineType?: Scalar;
}

interface ComposerV1WebServerNetworkAccessControl {
  allowedIpRanges?: List<ComposerV1AllowedIpRange>;
}

interface ComposerV1WorkloadsConfig {
  dagProcessor?: ComposerV1DagProcessorResource | Open;
  scheduler?: ComposerV1SchedulerResource | Open;
  triggerer?: ComposerV1TriggererResource | Open;
  webServer?: ComposerV1WebServerResource | Open;
  worker?: ComposerV1WorkerResource | Open;
}

interface ComputeV1AutoscalingPolicyCpuUtilization {
  predictiveMethod?: 'NONE' | 'OPTIMIZE_AVAILABILITY' | Open;
  utilizationTarget?: Numeric;
}

interface ComputeV1AutoscalingPolicyCustomMetricUtilization {
  filter?: Scalar;
  metric?: Scalar;
  singleInstanceAssignment?: Numeric;
  utilizationTarget?: Numeric;
  utilizationTargetType?: 'DELTA_PER_MINUTE' | 'DELTA_PER_SECOND' | 'GAUGE' | Open;
}

interface ComputeV1AutoscalingPolicyLoadBalancingUtilization {
  utilizationTarget?: Numeric;
}

interface ComputeV1AutoscalingPolicyScaleInControl {
  maxScaledInReplicas?: ComputeV1FixedOrPercent | Open;
  timeWindowSec?: Numeric;
}

interface ComputeV1AutoscalingPolicyScalingSchedule {
  description?: Scalar;
  disabled?: Flag;
  durationSec?: Numeric;
  minRequiredReplicas?: Numeric;
  schedule?: Scalar;
  timeZone?: Scalar;
}

interface ComputeV1BackendBucketCdnPolicyBypassCacheOnRequestHeader {
  headerName?: Scalar;
}

interface ComputeV1BackendBucketCdnPolicyCacheKeyPolicy {
  includeHttpHeaders?: List<Scalar>;
  queryStringWhitelist?: List<Scalar>;
}

interface ComputeV1BackendBucketCdnPolicyNegativeCachingPolicy {
  code?: Numeric;
  ttl?: Numeric;
}

interface ComputeV1BackendCustomMetric {
  dryRun?: Flag;
  maxUtilization?: Numeric;
  name?: Scalar;
}

interface ComputeV1BackendBackendOrchestrationInfo {
  resourceUri?: Scalar;
}

interface ComputeV1BackendServiceCdnPolicyBypassCacheOnRequestHeader {
  headerName?: Scalar;
}

interface ComputeV1CacheKeyPolicy {
  includeHost?: Flag;
  includeHttpHeaders?: List<Scalar>;
  includeNamedCookies?: List<Scalar>;
  includeProtocol?: Flag;
  includeQueryString?: Flag;
  queryStringBlacklist?: List<Scalar>;
  queryStringWhitelist?: List<Scalar>;
}

interface ComputeV1BackendServiceCdnPolicyNegativeCachingPolicy {
  code?: Numeric;
  ttl?: Numeric;
}

interface ComputeV1ConsistentHashLoadBalancerSettingsHttpCookie {
  name?: Scalar;
  path?: Scalar;
  ttl?: ComputeV1Duration | Open;
}

interface ComputeV1BackendServiceDynamicForwardingForwardProxy {
  enabled?: Flag;
  proxyMode?: 'CLOUD_RUN' | 'DIRECT_FORWARDING' | Open;
}

interface ComputeV1BackendServiceDynamicForwardingIpPortSelection {
  enabled?: Flag;
}

interface ComputeV1BackendServiceHAPolicyLeader {
  backendGroup?: Scalar;
  networkEndpoint?: ComputeV1BackendServiceHAPolicyLeaderNetworkEndpoint | Open;
}

interface ComputeV1BackendServiceLocalityLoadBalancingPolicyConfigCustomPolicy {
  data?: Scalar;
  name?: Scalar;
}

interface ComputeV1BackendServiceLocalityLoadBalancingPolicyConfigPolicy {
  name?: 'INVALID_LB_POLICY' | 'LEAST_REQUEST' | 'MAGLEV' | 'ORIGINAL_DESTINATION' | 'RANDOM' | 'RING_HASH' | 'ROUND_ROBIN' | 'WEIGHTED_GCP_RENDEZVOUS' | 'WEIGHTED_MAGLEV' | 'WEIGHTED_ROUND_ROBIN' | Open;
}

interface ComputeV1BackendServiceLogConfigLoggingHttpHeader {
  headerName?: Scalar;
}

interface ComputeV1BackendServiceNetworkPassThroughLbTrafficPolicyZonalAffinity {
  spillover?: 'ZONAL_AFFINITY_DISABLED' | 'ZONAL_AFFINITY_SPILL_CROSS_ZONE' | 'ZONAL_AFFINITY_STAY_WITHIN_ZONE' | Open;
  spilloverRatio?: Numeric;
}

interface ComputeV1AWSV4Signature {
  accessKey?: Scalar;
  accessKeyId?: Scalar;
  accessKeyVersion?: Scalar;
  originRegion?: Scalar;
}

interface ComputeV1BackendServiceTlsSettingsSubjectAltName {
  dnsName?: Scalar;
  uniformResourceIdentifier?: Scalar;
}

interface ComputeV1FirewallPolicyRuleMatcherLayer4Config {
  ipProtocol?: Scalar;
  ports?: List<Scalar>;
}

interface ComputeV1MetadataFilterLabelMatch {
  name?: Scalar;
  value?: Scalar;
}

interface ComputeV1AllocationAggregateReservationReservedResourceInfo {
  accelerator?: ComputeV1AllocationAggregateReservationReservedResourceInfoAccelerator | Open;
}

interface ComputeV1ShareSettingsProjectConfig {
  projectId?: Scalar;
}

interface ComputeV1AllocationSpecificSKUAllocationReservedInstanceProperties {
  guestAccelerators?: List<ComputeV1AcceleratorConfig>;
  localSsds?: List<ComputeV1AllocationSpecificSKUAllocationAllocatedInstancePropertiesReservedDisk>;
  locationHint?: Scalar;
  machineType?: Scalar;
  minCpuPlatform?: Scalar;
}

interface ComputeV1StoragePoolExapoolProvisionedCapacityGb {
  capacityOptimized?: Numeric;
  readOptimized?: Numeric;
  writeOptimized?: Numeric;
}

interface ComputeV1FutureReservationStoragePoolProvisionedCapacity {
  poolProvisionedCapacityGb?: Numeric;
  poolProvisionedIops?: Numeric;
  poolProvisionedThroughput?: Numeric;
}

interface ComputeV1FileContentBuffer {
  content?: Scalar;
  fileType?: 'BIN' | 'UNDEFINED' | 'X509' | Open;
}

interface ComputeV1InstancePropertiesPatch {
  exposeHostTopology?: Flag;
  labels?: Mapping<Scalar> | Open;
  metadata?: Mapping<Scalar> | Open;
}

interface ComputeV1DistributionPolicyZoneConfiguration {
  zone?: Scalar;
}

interface ComputeV1InstanceGroupManagerInstanceFlexibilityPolicyInstanceSelection {
  disks?: List<ComputeV1AttachedDisk>;
  machineTypes?: List<Scalar>;
  minCpuPlatform?: Scalar;
  rank?: Numeric;
}

interface ComputeV1InstanceGroupManagerInstanceLifecyclePolicyOnRepair {
  allowChangingZone?: 'NO' | 'YES' | Open;
}

interface ComputeV1StatefulPolicyPreservedState {
  disks?: Mapping<ComputeV1StatefulPolicyPreservedStateDiskDevice | Open> | Open;
  externalIPs?: Mapping<ComputeV1StatefulPolicyPreservedStateNetworkIp | Open> | Open;
  internalIPs?: Mapping<ComputeV1StatefulPolicyPreservedStateNetworkIp | Open> | Open;
}

interface ComputeV1FixedOrPercent {
  fixed?: Numeric;
  percent?: Numeric;
}

interface ComputeV1DiskInstantiationConfig {
  autoDelete?: Flag;
  customImage?: Scalar;
  deviceName?: Scalar;
  instantiateFrom?: 'ATTACH_READ_ONLY' | 'BLANK' | 'CUSTOM_IMAGE' | 'DEFAULT' | 'DO_NOT_INCLUDE' | 'SOURCE_IMAGE' | 'SOURCE_IMAGE_FAMILY' | Open;
}

interface ComputeV1ConfidentialParavisorConfig {
  confidentialTpmType?: 'EPHEMERAL' | 'NO_CC_TPM' | Unspecified | Open;
  sevSnpIrqMode?: 'RESTRICTED' | 'UNRESTRICTED' | Unspecified | Open;
}

interface ComputeV1AttachedDiskInitializeParams {
  architecture?: 'ARM64' | 'X86_64' | Unspecified | Open;
  description?: Scalar;
  diskName?: Scalar;
  diskSizeGb?: Numeric;
  diskType?: Scalar;
  enableConfidentialCompute?: Flag;
  labels?: Mapping<Scalar> | Open;
  licenses?: List<Scalar>;
  onUpdateAction?: 'RECREATE_DISK' | 'RECREATE_DISK_IF_SOURCE_CHANGED' | 'USE_EXISTING_DISK' | Open;
  provisionedIops?: Numeric;
  provisionedThroughput?: Numeric;
  replicaZones?: List<Scalar>;
  resourceManagerTags?: Mapping<Scalar> | Open;
  resourcePolicies?: List<Scalar>;
  sourceImage?: Scalar;
  sourceImageEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  sourceSnapshot?: Scalar;
  sourceSnapshotEncryptionKey?: ComputeV1CustomerEncryptionKey | Open;
  storagePool?: Scalar;
}

interface ComputeV1MetadataItems {
  key?: Scalar;
  value?: Scalar;
}

interface ComputeV1AccessConfig {
  externalIpv6?: Scalar;
  externalIpv6PrefixLength?: Numeric;
  ipCollection?: Scalar;
  name?: Scalar;
  natIP?: Scalar;
  networkTier?: 'FIXED_STANDARD' | 'PREMIUM' | 'STANDARD' | 'STANDARD_OVERRIDES_FIXED_STANDARD' | Open;
  publicPtrDomainName?: Scalar;
  securityPolicy?: Scalar;
  setPublicPtr?: Flag;
  type?: 'DIRECT_IPV6' | 'ONE_TO_ONE_NAT' | Open;
}

interface ComputeV1AliasIpRange {
  ipCidrRange?: Scalar;
  subnetworkRangeName?: Scalar;
}

interface ComputeV1SchedulingGracefulShutdown {
  enabled?: Flag;
  maxDuration?: ComputeV1Duration | Open;
}

interface ComputeV1SchedulingNodeAffinity {
  key?: Scalar;
  operator?: 'IN' | 'NOT_IN' | Unspecified | Open;
  values?: List<Scalar>;
}

interface ComputeV1SchedulingOnInstanceStopAction {
  discardLocalSsd?: Flag;
}

interface ComputeV1InterconnectApplicationAwareInterconnectBandwidthPercentagePolicy {
  bandwidthPercentages?: List<ComputeV1InterconnectApplicationAwareInterconnectBandwidthPercentage>;
}

interface ComputeV1InterconnectApplicationAwareInterconnectBandwidthPercentage {
  percentage?: Numeric;
  trafficClass?: 'TC1' | 'TC2' | 'TC3' | 'TC4' | 'TC5' | 'TC6' | Open;
}

interface ComputeV1InterconnectApplicationAwareInterconnectStrictPriorityPolicy {
  [key: string]: never;
}

interface ComputeV1InterconnectMacsecPreSharedKey {
  /** Required. */
  name?: Scalar;
  startTime?: Scalar;
}

interface ComputeV1RouterNatRuleAction {
  sourceNatActiveIps?: List<Scalar>;
  sourceNatActiveRanges?: List<Scalar>;
  sourceNatDrainIps?: List<Scalar>;
  sourceNatDrainRanges?: List<Scalar>;
}

interface ComputeV1SecurityPolicyAdaptiveProtectionConfigLayer7DdosDefenseConfig {
  enable?: Flag;
  ruleVisibility?: 'PREMIUM' | 'STANDARD' | Open;
  thresholdConfigs?: List<ComputeV1SecurityPolicyAdaptiveProtectionConfigLayer7DdosDefenseConfigThresholdConfig>;
}

interface ComputeV1SecurityPolicyAdvancedOptionsConfigJsonCustomConfig {
  contentTypes?: List<Scalar>;
}

interface ComputeV1SecurityPolicyRuleHttpHeaderAction {
  requestHeadersToAdds?: List<ComputeV1SecurityPolicyRuleHttpHeaderActionHttpHeaderOption>;
}

interface ComputeV1SecurityPolicyRuleMatcher {
  config?: ComputeV1SecurityPolicyRuleMatcherConfig | Open;
  expr?: ComputeV1Expr | Open;
  exprOptions?: ComputeV1SecurityPolicyRuleMatcherExprOptions | Open;
  versionedExpr?: 'SRC_IPS_V1' | Open;
}

interface ComputeV1SecurityPolicyRuleNetworkMatcher {
  destIpRanges?: List<Scalar>;
  destPorts?: List<Scalar>;
  ipProtocols?: List<Scalar>;
  srcAsns?: List<Numeric>;
  srcIpRanges?: List<Scalar>;
  srcPorts?: List<Scalar>;
  srcRegionCodes?: List<Scalar>;
  userDefinedFields?: List<ComputeV1SecurityPolicyRuleNetworkMatcherUserDefinedFieldMatch>;
}

interface ComputeV1SecurityPolicyRulePreconfiguredWafConfig {
  exclusions?: List<ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusion>;
}

interface ComputeV1SecurityPolicyRuleRateLimitOptions {
  banDurationSec?: Numeric;
  banThreshold?: ComputeV1SecurityPolicyRuleRateLimitOptionsThreshold | Open;
  conformAction?: Scalar;
  enforceOnKey?: 'ALL' | 'ASN' | 'HTTP_COOKIE' | 'HTTP_HEADER' | 'HTTP_PATH' | 'IP' | 'REGION_CODE' | 'SNI' | 'TLS_JA3_FINGERPRINT' | 'TLS_JA4_FINGERPRINT' | 'USER_IP' | 'XFF_IP' | Open;
  enforceOnKeyConfigs?: List<ComputeV1SecurityPolicyRuleRateLimitOptionsEnforceOnKeyConfig>;
  enforceOnKeyName?: Scalar;
  exceedAction?: Scalar;
  exceedRedirectOptions?: ComputeV1SecurityPolicyRuleRedirectOptions | Open;
  rateLimitThreshold?: ComputeV1SecurityPolicyRuleRateLimitOptionsThreshold | Open;
}

interface ComputeV1SecurityPolicyRuleRedirectOptions {
  target?: Scalar;
  type?: 'EXTERNAL_302' | 'GOOGLE_RECAPTCHA' | Open;
}

interface ComputeV1CustomErrorResponsePolicyCustomErrorResponseRule {
  matchResponseCodes?: List<Scalar>;
  overrideResponseCode?: Numeric;
  path?: Scalar;
}

interface ComputeV1CachePolicy {
  cacheBypassRequestHeaderNames?: List<Scalar>;
  cacheKeyPolicy?: ComputeV1CachePolicyCacheKeyPolicy | Open;
  cacheMode?: 'BYPASS_CACHE' | 'CACHE_ALL_STATIC' | 'FORCE_CACHE_ALL' | 'USE_ORIGIN_HEADERS' | Open;
  clientTtl?: ComputeV1Duration | Open;
  defaultTtl?: ComputeV1Duration | Open;
  maxTtl?: ComputeV1Duration | Open;
  negativeCaching?: Flag;
  negativeCachingPolicy?: List<ComputeV1CachePolicyNegativeCachingPolicy>;
  requestCoalescing?: Flag;
  serveWhileStale?: ComputeV1Duration | Open;
}

interface ComputeV1CorsPolicy {
  allowCredentials?: Flag;
  allowHeaders?: List<Scalar>;
  allowMethods?: List<Scalar>;
  allowOriginRegexes?: List<Scalar>;
  allowOrigins?: List<Scalar>;
  disabled?: Flag;
  exposeHeaders?: List<Scalar>;
  maxAge?: Numeric;
}

interface ComputeV1DynamicCompressionPolicy {
  compressionMode?: 'AUTOMATIC' | 'DISABLED' | Open;
}

interface ComputeV1HttpFaultInjection {
  abort?: ComputeV1HttpFaultAbort | Open;
  delay?: ComputeV1HttpFaultDelay | Open;
}

interface ComputeV1ImageOptimizationPolicy {
  queryParameterInterpretation?: 'DISABLED' | 'ENABLED' | Unspecified | Open;
}

interface ComputeV1RequestMirrorPolicy {
  backendService?: Scalar;
  mirrorPercent?: Numeric;
}

interface ComputeV1HttpRetryPolicy {
  numRetries?: Numeric;
  perTryTimeout?: ComputeV1Duration | Open;
  retryConditions?: List<Scalar>;
}

interface ComputeV1UrlRewrite {
  hostRewrite?: Scalar;
  pathPrefixRewrite?: Scalar;
  pathTemplateRewrite?: Scalar;
  regexRewrite?: ComputeV1RegexRewrite | Open;
}

interface ComputeV1WeightedBackendService {
  backendService?: Scalar;
  headerAction?: ComputeV1HttpHeaderAction | Open;
  weight?: Numeric;
}

interface ComputeV1HttpHeaderOption {
  headerName?: Scalar;
  headerValue?: Scalar;
  replace?: Flag;
}

interface ComputeV1PathRule {
  customErrorResponsePolicy?: ComputeV1CustomErrorResponsePolicy | Open;
  paths?: List<Scalar>;
  routeAction?: ComputeV1HttpRouteAction | Open;
  service?: Scalar;
  urlRedirect?: ComputeV1HttpRedirectAction | Open;
}

interface ComputeV1HttpRouteRule {
  customErrorResponsePolicy?: ComputeV1CustomErrorResponsePolicy | Open;
  description?: Scalar;
  headerAction?: ComputeV1HttpHeaderAction | Open;
  matchRules?: List<ComputeV1HttpRouteRuleMatch>;
  priority?: Numeric;
  routeAction?: ComputeV1HttpRouteAction | Open;
  service?: Scalar;
  urlRedirect?: ComputeV1HttpRedirectAction | Open;
}

interface ComputeV1UrlMapTestHeader {
  name?: Scalar;
  value?: Scalar;
}

interface ComputeV1VpnTunnelPhase1Algorithms {
  dh?: List<Scalar>;
  encryption?: List<Scalar>;
  integrity?: List<Scalar>;
  prf?: List<Scalar>;
}

interface ComputeV1VpnTunnelPhase2Algorithms {
  encryption?: List<Scalar>;
  integrity?: List<Scalar>;
  pfs?: List<Scalar>;
}

interface ContainerV1AgentSandboxConfig {
  enabled?: Flag;
}

interface ContainerV1CloudRunConfig {
  disabled?: Flag;
  loadBalancerType?: 'LOAD_BALANCER_TYPE_EXTERNAL' | 'LOAD_BALANCER_TYPE_INTERNAL' | Unspecified | Open;
}

interface ContainerV1ConfigConnectorConfig {
  enabled?: Flag;
}

interface ContainerV1DnsCacheConfig {
  enabled?: Flag;
}

interface ContainerV1GcePersistentDiskCsiDriverConfig {
  enabled?: Flag;
}

interface ContainerV1GcpFilestoreCsiDriverConfig {
  enabled?: Flag;
}

interface ContainerV1GcsFuseCsiDriverConfig {
  enabled?: Flag;
}

interface ContainerV1GkeBackupAgentConfig {
  enabled?: Flag;
}

interface ContainerV1HighScaleCheckpointingConfig {
  enabled?: Flag;
}

interface ContainerV1HorizontalPodAutoscaling {
  disabled?: Flag;
}

interface ContainerV1HttpLoadBalancing {
  disabled?: Flag;
}

interface ContainerV1KubernetesDashboard {
  disabled?: Flag;
}

interface ContainerV1LustreCsiDriverConfig {
  disableMultiNic?: Flag;
  enableLegacyLustrePort?: Flag;
  enabled?: Flag;
}

interface ContainerV1NetworkPolicyConfig {
  disabled?: Flag;
}

interface ContainerV1NodeReadinessConfig {
  enabled?: Flag;
}

interface ContainerV1ParallelstoreCsiDriverConfig {
  enabled?: Flag;
}

interface ContainerV1PodSnapshotConfig {
  enabled?: Flag;
}

interface ContainerV1RayOperatorConfig {
  enabled?: Flag;
  rayClusterLoggingConfig?: ContainerV1RayClusterLoggingConfig | Open;
  rayClusterMonitoringConfig?: ContainerV1RayClusterMonitoringConfig | Open;
}

interface ContainerV1SliceControllerConfig {
  enabled?: Flag;
}

interface ContainerV1SlurmOperatorConfig {
  enabled?: Flag;
}

interface ContainerV1StatefulHAConfig {
  enabled?: Flag;
}

interface ContainerV1WizSensorConfig {
  apiKeySecretUri?: Scalar;
  enabled?: Flag;
  proxySecretUri?: Scalar;
  registrySecretUri?: Scalar;
}

interface ContainerV1ClusterPolicyConfig {
  noStandardNodePools?: Flag;
  noSystemImpersonation?: Flag;
  noSystemMutation?: Flag;
  noUnsafeWebhooks?: Flag;
}

interface ContainerV1PrivilegedAdmissionConfig {
  allowlistPaths?: List<Scalar>;
}

interface ContainerV1WorkloadPolicyConfig {
  allowNetAdmin?: Flag;
  autopilotCompatibilityAuditingEnabled?: Flag;
}

interface ContainerV1AutoprovisioningNodePoolDefaults {
  bootDiskKmsKey?: Scalar;
  diskSizeGb?: Numeric;
  diskType?: Scalar;
  imageType?: Scalar;
  insecureKubeletReadonlyPortEnabled?: Flag;
  management?: ContainerV1NodeManagement | Open;
  minCpuPlatform?: Scalar;
  oauthScopes?: List<Scalar>;
  serviceAccount?: Scalar;
  shieldedInstanceConfig?: ContainerV1ShieldedInstanceConfig | Open;
  upgradeSettings?: ContainerV1UpgradeSettings | Open;
}

interface ContainerV1AutoprovisioningRestrictionConfig {
  authorizedServiceAccounts?: List<Scalar>;
  serviceAccountPermissionCheck?: 'DISABLED' | 'ENABLED' | Unspecified | Open;
}

interface ContainerV1DefaultComputeClassConfig {
  enabled?: Flag;
}

interface ContainerV1ResourceLimit {
  maximum?: Numeric;
  minimum?: Numeric;
  resourceType?: Scalar;
}

interface ContainerV1ComplianceStandard {
  standard?: Scalar;
}

interface ContainerV1DNSEndpointConfig {
  allowExternalTraffic?: Flag;
  enableK8sCertsViaDns?: Flag;
  enableK8sTokensViaDns?: Flag;
}

interface ContainerV1IPEndpointsConfig {
  authorizedNetworksConfig?: ContainerV1MasterAuthorizedNetworksConfig | Open;
  enablePublicEndpoint?: Flag;
  enabled?: Flag;
  globalAccess?: Flag;
  privateEndpointSubnetwork?: Scalar;
}

interface ContainerV1AutoIpamConfig {
  enabled?: Flag;
}

interface ContainerV1NetworkTierConfig {
  networkTier?: 'NETWORK_TIER_DEFAULT' | 'NETWORK_TIER_PREMIUM' | 'NETWORK_TIER_STANDARD' | Unspecified | Open;
}

interface ContainerV1PodCIDROverprovisionConfig {
  disable?: Flag;
}

interface ContainerV1LoggingComponentConfig {
  enableComponents?: List<'SYSTEM_COMPONENTS' | 'WORKLOADS' | 'APISERVER' | 'SCHEDULER' | 'CONTROLLER_MANAGER' | 'KCP_SSHD' | 'KCP_CONNECTION' | 'KCP_HPA' | 'KCP_VPA' | Unspecified>;
}

interface ContainerV1DisruptionBudget {
  minorVersionDisruptionInterval?: Seconds;
  patchVersionDisruptionInterval?: Seconds;
}

interface ContainerV1MaintenanceWindow {
  dailyMaintenanceWindow?: ContainerV1DailyMaintenanceWindow | Open;
  maintenanceExclusions?: Mapping<ContainerV1TimeWindow | Open> | Open;
  recurringMaintenanceWindow?: ContainerV1RecurringMaintenanceWindow | Open;
  recurringWindow?: ContainerV1RecurringTimeWindow | Open;
}

interface ContainerV1ClientCertificateConfig {
  issueClientCertificate?: Flag;
}

interface ContainerV1CidrBlock {
  cidrBlock?: Scalar;
  displayName?: Scalar;
}

interface ContainerV1AdvancedDatapathObservabilityConfig {
  enableMetrics?: Flag;
  enableRelay?: Flag;
  relayMode?: 'DISABLED' | 'INTERNAL_VPC_LB' | 'EXTERNAL_LB' | Unspecified | Open;
}

interface ContainerV1MonitoringComponentConfig {
  enableComponents?: List<'SYSTEM_COMPONENTS' | 'APISERVER' | 'SCHEDULER' | 'CONTROLLER_MANAGER' | 'STORAGE' | 'HPA' | 'POD' | 'DAEMONSET' | 'DEPLOYMENT' | 'STATEFULSET' | 'CADVISOR' | 'KUBELET' | 'DCGM' | 'JOBSET' | Unspecified>;
}

interface ContainerV1ManagedPrometheusConfig {
  autoMonitoringConfig?: ContainerV1AutoMonitoringConfig | Open;
  enabled?: Flag;
}

interface ContainerV1AmbientNetworkingConfig {
  enabled?: Flag;
}

interface ContainerV1DataplaneV2Config {
  scalabilityMode?: 'DISABLED' | 'SCALE_OPTIMIZED' | Unspecified | Open;
}

interface ContainerV1DefaultSnatStatus {
  disabled?: Flag;
}

interface ContainerV1DNSConfig {
  additiveVpcScopeDnsDomain?: Scalar;
  clusterDns?: 'PLATFORM_DEFAULT' | 'CLOUD_DNS' | 'KUBE_DNS' | Unspecified | Open;
  clusterDnsDomain?: Scalar;
  clusterDnsScope?: 'CLUSTER_SCOPE' | 'VPC_SCOPE' | Unspecified | Open;
}

interface ContainerV1GatewayAPIConfig {
  channel?: 'CHANNEL_DISABLED' | 'CHANNEL_EXPERIMENTAL' | 'CHANNEL_STANDARD' | Unspecified | Open;
}

interface ContainerV1ClusterNetworkPerformanceConfig {
  totalEgressBandwidthTier?: 'TIER_1' | Unspecified | Open;
}

interface ContainerV1ServiceExternalIPsConfig {
  enabled?: Flag;
}

interface ContainerV1AcceleratorConfig {
  acceleratorCount?: Numeric;
  acceleratorType?: Scalar;
  gpuDriverInstallationConfig?: ContainerV1GPUDriverInstallationConfig | Open;
  gpuPartitionSize?: Scalar;
  gpuSharingConfig?: ContainerV1GPUSharingConfig | Open;
}

interface ContainerV1AdvancedMachineFeatures {
  enableNestedVirtualization?: Flag;
  performanceMonitoringUnit?: 'ARCHITECTURAL' | 'STANDARD' | 'ENHANCED' | Unspecified | Open;
  threadsPerCore?: Numeric;
}

interface ContainerV1BootDisk {
  diskType?: Scalar;
  provisionedIops?: Numeric;
  provisionedThroughput?: Numeric;
  sizeGb?: Numeric;
}

interface ContainerV1ContainerdConfig {
  privateRegistryAccessConfig?: ContainerV1PrivateRegistryAccessConfig | Open;
  registryHosts?: List<ContainerV1RegistryHostConfig>;
  writableCgroups?: ContainerV1WritableCgroups | Open;
}

interface ContainerV1EphemeralStorageLocalSsdConfig {
  dataCacheCount?: Numeric;
  ephemeralCapacityGb?: Numeric;
  localSsdCount?: Numeric;
}

interface ContainerV1FastSocket {
  enabled?: Flag;
}

interface ContainerV1GcfsConfig {
  enabled?: Flag;
}

interface ContainerV1GPUDirectConfig {
  gpuDirectStrategy?: 'RDMA' | Unspecified | Open;
}

interface ContainerV1VirtualNIC {
  enabled?: Flag;
}

interface ContainerV1NodeKubeletConfig {
  allowedUnsafeSysctls?: List<Scalar>;
  containerLogMaxFiles?: Numeric;
  containerLogMaxSize?: Scalar;
  containerLogMaxWorkers?: Numeric;
  containerLogMonitorInterval?: Seconds;
  cpuCfsQuota?: Flag;
  cpuCfsQuotaPeriod?: Scalar;
  cpuManagerPolicy?: Scalar;
  crashLoopBackOff?: ContainerV1CrashLoopBackOffConfig | Open;
  evictionMaxPodGracePeriodSeconds?: Numeric;
  evictionMinimumReclaim?: ContainerV1EvictionMinimumReclaim | Open;
  evictionSoft?: ContainerV1EvictionSignals | Open;
  evictionSoftGracePeriod?: ContainerV1EvictionGracePeriod | Open;
  imageGcHighThresholdPercent?: Numeric;
  imageGcLowThresholdPercent?: Numeric;
  imageMaximumGcAge?: Scalar;
  imageMinimumGcAge?: Scalar;
  insecureKubeletReadonlyPortEnabled?: Flag;
  maxParallelImagePulls?: Numeric;
  memoryManager?: ContainerV1MemoryManager | Open;
  podPidsLimit?: Numeric;
  reservedResourcesConfig?: ContainerV1ReservedResourcesConfig | Open;
  reservedSystemCpus?: Scalar;
  shutdownGracePeriodCriticalPodsSeconds?: Numeric;
  shutdownGracePeriodSeconds?: Numeric;
  singleProcessOomKill?: Flag;
  topologyManager?: ContainerV1TopologyManager | Open;
}

interface ContainerV1LinuxNodeConfig {
  accurateTimeConfig?: ContainerV1AccurateTimeConfig | Open;
  additionalEtcHosts?: List<ContainerV1EtcHostsEntry>;
  additionalEtcResolvConf?: List<ContainerV1ResolvedConfEntry>;
  additionalEtcSystemdResolvedConf?: List<ContainerV1ResolvedConfEntry>;
  cgroupMode?: 'CGROUP_MODE_V1' | 'CGROUP_MODE_V2' | Unspecified | Open;
  customNodeInit?: ContainerV1CustomNodeInit | Open;
  diskIoScheduler?: ContainerV1DiskIoScheduler | Open;
  hugepages?: ContainerV1HugepagesConfig | Open;
  kernelOverrides?: ContainerV1KernelOverrides | Open;
  nodeKernelModuleLoading?: ContainerV1NodeKernelModuleLoading | Open;
  nodeVfioConfig?: ContainerV1NodeVfioConfig | Open;
  swapConfig?: ContainerV1SwapConfig | Open;
  sysctls?: Mapping<Scalar> | Open;
  timeZone?: Scalar;
  transparentHugepageDefrag?: 'TRANSPARENT_HUGEPAGE_DEFRAG_ALWAYS' | 'TRANSPARENT_HUGEPAGE_DEFRAG_DEFER' | 'TRANSPARENT_HUGEPAGE_DEFRAG_DEFER_WITH_MADVISE' | 'TRANSPARENT_HUGEPAGE_DEFRAG_MADVISE' | 'TRANSPARENT_HUGEPAGE_DEFRAG_NEVER' | Unspecified | Open;
  transparentHugepageEnabled?: 'TRANSPARENT_HUGEPAGE_ENABLED_ALWAYS' | 'TRANSPARENT_HUGEPAGE_ENABLED_MADVISE' | 'TRANSPARENT_HUGEPAGE_ENABLED_NEVER' | Unspecified | Open;
}

interface ContainerV1LocalNvmeSsdBlockConfig {
  localSsdCount?: Numeric;
}

interface ContainerV1NodePoolLoggingConfig {
  variantConfig?: ContainerV1LoggingVariantConfig | Open;
}

interface ContainerV1CustomImageConfig {
  image?: Scalar;
  imageProject?: Scalar;
}

interface ContainerV1ReservationAffinity {
  consumeReservationType?: 'UNSPECIFIED' | 'NO_RESERVATION' | 'ANY_RESERVATION' | 'SPECIFIC_RESERVATION' | 'ANY_RESERVATION_THEN_FAIL' | Open;
  key?: Scalar;
  values?: List<Scalar>;
}

interface ContainerV1ResourceManagerTags {
  tags?: Mapping<Scalar> | Open;
}

interface ContainerV1SandboxConfig {
  type?: 'UNSPECIFIED' | 'GVISOR' | 'MICROVM' | Open;
}

interface ContainerV1SecondaryBootDiskUpdateStrategy {
  [key: string]: never;
}

interface ContainerV1SecondaryBootDisk {
  diskImage?: Scalar;
  mode?: 'CONTAINER_IMAGE_CACHE' | Unspecified | Open;
}

interface ContainerV1ShieldedInstanceConfig {
  enableIntegrityMonitoring?: Flag;
  enableSecureBoot?: Flag;
}

interface ContainerV1SoleTenantConfig {
  minNodeCpus?: Numeric;
  nodeAffinities?: List<ContainerV1NodeAffinity>;
}

interface ContainerV1TaintConfig {
  architectureTaintBehavior?: 'NONE' | 'ARM' | Unspecified | Open;
}

interface ContainerV1NodeTaint {
  effect?: 'NO_SCHEDULE' | 'PREFER_NO_SCHEDULE' | 'NO_EXECUTE' | Unspecified | Open;
  key?: Scalar;
  value?: Scalar;
}

interface ContainerV1WindowsNodeConfig {
  osVersion?: 'OS_VERSION_LTSC2019' | 'OS_VERSION_LTSC2022' | Unspecified | Open;
}

interface ContainerV1WorkloadMetadataConfig {
  mode?: 'GCE_METADATA' | 'GKE_METADATA' | Unspecified | Open;
}

interface ContainerV1NetworkTags {
  tags?: List<Scalar>;
}

interface ContainerV1NodeConfigDefaults {
  containerdConfig?: ContainerV1ContainerdConfig | Open;
  gcfsConfig?: ContainerV1GcfsConfig | Open;
  loggingConfig?: ContainerV1NodePoolLoggingConfig | Open;
  nodeKubeletConfig?: ContainerV1NodeKubeletConfig | Open;
}

interface ContainerV1PubSub {
  enabled?: Flag;
  filter?: ContainerV1Filter | Open;
  topic?: Scalar;
}

interface ContainerV1PrivateClusterMasterGlobalAccessConfig {
  enabled?: Flag;
}

interface ContainerV1BigQueryDestination {
  datasetId?: Scalar;
}

interface ContainerV1ConsumptionMeteringConfig {
  enabled?: Flag;
}

interface ContainerV1RotationConfig {
  enabled?: Flag;
  rotationInterval?: Seconds;
}

interface ContainerV1SyncRotationConfig {
  enabled?: Flag;
  rotationInterval?: Seconds;
}

interface ContainerV1ExclusionUntilEndOfSupport {
  enabled?: Flag;
}

interface ContainerV1AutoUpgradeOptions {
  [key: string]: never;
}

interface ContainerV1AdditionalNodeNetworkConfig {
  network?: Scalar;
  subnetwork?: Scalar;
}

interface ContainerV1AdditionalPodNetworkConfig {
  maxPodsPerNode?: ContainerV1MaxPodsConstraint | Open;
  networkAttachment?: Scalar;
  secondaryPodRange?: Scalar;
  subnetwork?: Scalar;
}

interface ContainerV1NetworkPerformanceConfig {
  totalEgressBandwidthTier?: 'TIER_1' | Unspecified | Open;
}

interface ContainerV1BlueGreenSettings {
  autoscaledRolloutPolicy?: ContainerV1AutoscaledRolloutPolicy | Open;
  nodePoolSoakDuration?: Seconds;
  standardRolloutPolicy?: ContainerV1StandardRolloutPolicy | Open;
}

interface ContaineranalysisV1Finding {
  category?: Scalar;
  details?: Scalar;
  location?: ContaineranalysisV1FindingLocation | Open;
  scanner?: 'STATIC' | 'LLM' | 'WS_POLICY' | 'GOOGLE_ANTIVIRUS' | Unspecified | Open;
  severity?: 'CRITICAL' | 'HIGH' | Unspecified | Open;
}

interface ContaineranalysisV1PerScannerVerdict {
  maliciousContentLlmResult?: ContaineranalysisV1MaliciousContentLLMResult | Open;
  maliciousContentStaticResult?: ContaineranalysisV1MaliciousContentStaticResult | Open;
  malwareScan?: ContaineranalysisV1MalwareScanResult | Open;
  workspacePolicy?: ContaineranalysisV1WorkspacePolicyResult | Open;
}

interface ContaineranalysisV1Jwt {
  compactJwt?: Scalar;
}

interface ContaineranalysisV1Signature {
  publicKeyId?: Scalar;
  signature?: Scalar;
}

interface ContaineranalysisV1InTotoSlsaProvenanceV1 {
  _type?: Scalar;
  predicate?: ContaineranalysisV1SlsaProvenanceV1 | Open;
  predicateType?: Scalar;
  subject?: List<ContaineranalysisV1Subject>;
}

interface ContaineranalysisV1InTotoProvenance {
  builderConfig?: ContaineranalysisV1BuilderConfig | Open;
  materials?: List<Scalar>;
  metadata?: ContaineranalysisV1Metadata | Open;
  recipe?: ContaineranalysisV1Recipe | Open;
}

interface ContaineranalysisV1InTotoStatement {
  _type?: Scalar;
  predicateType?: Scalar;
  provenance?: ContaineranalysisV1InTotoProvenance | Open;
  slsaProvenance?: ContaineranalysisV1SlsaProvenance | Open;
  slsaProvenanceZeroTwo?: ContaineranalysisV1SlsaProvenanceZeroTwo | Open;
  subject?: List<ContaineranalysisV1Subject>;
}

interface ContaineranalysisV1BuildProvenance {
  buildOptions?: Mapping<Scalar> | Open;
  builderVersion?: Scalar;
  builtArtifacts?: List<ContaineranalysisV1Artifact>;
  commands?: List<ContaineranalysisV1Command>;
  createTime?: string | null;
  creator?: Scalar;
  endTime?: string | null;
  /** Required. */
  id?: Scalar;
  logsUri?: Scalar;
  projectId?: Scalar;
  sourceProvenance?: ContaineranalysisV1Source | Open;
  startTime?: string | null;
  triggerId?: Scalar;
}

interface ContaineranalysisV1NonCompliantFile {
  displayCommand?: Scalar;
  path?: Scalar;
  reason?: Scalar;
}

interface ContaineranalysisV1ComplianceVersion {
  benchmarkDocument?: Scalar;
  cpeUri?: Scalar;
  version?: Scalar;
}

interface ContaineranalysisV1AnalysisCompleted {
  analysisType?: List<Scalar>;
}

interface ContaineranalysisV1Status {
  code?: Numeric;
  details?: List<Mapping<unknown>>;
  message?: Scalar;
}

interface ContaineranalysisV1File {
  digest?: Mapping<Scalar> | Open;
  name?: Scalar;
}

interface ContaineranalysisV1SBOMStatus {
  error?: Scalar;
  sbomState?: 'PENDING' | 'COMPLETE' | Unspecified | Open;
}

interface ContaineranalysisV1EnvelopeSignature {
  keyid?: Scalar;
  sig?: Scalar;
}

interface ContaineranalysisV1Fingerprint {
  /** Required. */
  v1Name?: Scalar;
  /** Required. */
  v2Blob?: List<Scalar>;
}

interface ContaineranalysisV1Layer {
  arguments?: Scalar;
  /** Required. */
  directive?: Scalar;
}

interface ContaineranalysisV1License {
  comments?: Scalar;
  expression?: Scalar;
}

interface ContaineranalysisV1Location {
  cpeUri?: Scalar;
  path?: Scalar;
  version?: ContaineranalysisV1Version | Open;
}

interface ContaineranalysisV1SbomReferenceIntotoPayload {
  _type?: Scalar;
  predicate?: ContaineranalysisV1SbomReferenceIntotoPredicate | Open;
  predicateType?: Scalar;
  subject?: List<ContaineranalysisV1Subject>;
}

interface ContaineranalysisV1SecretLocation {
  fileLocation?: ContaineranalysisV1GrafeasV1FileLocation | Open;
}

interface ContaineranalysisV1SecretStatus {
  message?: Scalar;
  status?: 'UNKNOWN' | 'VALID' | 'INVALID' | Unspecified | Open;
  updateTime?: string | null;
}

interface ContaineranalysisV1UpgradeDistribution {
  classification?: Scalar;
  cpeUri?: Scalar;
  cve?: List<Scalar>;
  severity?: Scalar;
}

interface ContaineranalysisV1Version {
  epoch?: Numeric;
  fullName?: Scalar;
  inclusive?: Flag;
  /** Required. */
  kind?: 'NORMAL' | 'MINIMUM' | 'MAXIMUM' | Unspecified | Open;
  name?: Scalar;
  revision?: Scalar;
}

interface ContaineranalysisV1WindowsUpdate {
  categories?: List<ContaineranalysisV1Category>;
  description?: Scalar;
  identity?: ContaineranalysisV1Identity | Open;
  kbArticleIds?: List<Scalar>;
  lastPublishedTimestamp?: string | null;
  supportUrl?: Scalar;
  title?: Scalar;
}

interface ContaineranalysisV1CVSS {
  attackComplexity?: 'ATTACK_COMPLEXITY_LOW' | 'ATTACK_COMPLEXITY_HIGH' | 'ATTACK_COMPLEXITY_MEDIUM' | Unspecified | Open;
  attackRequirements?: 'ATTACK_REQUIREMENTS_NONE' | 'ATTACK_REQUIREMENTS_PRESENT' | Unspecified | Open;
  attackVector?: 'ATTACK_VECTOR_NETWORK' | 'ATTACK_VECTOR_ADJACENT' | 'ATTACK_VECTOR_LOCAL' | 'ATTACK_VECTOR_PHYSICAL' | Unspecified | Open;
  authentication?: 'AUTHENTICATION_MULTIPLE' | 'AUTHENTICATION_SINGLE' | 'AUTHENTICATION_NONE' | Unspecified | Open;
  availabilityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  baseScore?: Numeric;
  confidentialityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  exploitMaturity?: 'EXPLOIT_MATURITY_NOT_DEFINED' | 'EXPLOIT_MATURITY_ATTACKED' | 'EXPLOIT_MATURITY_POC' | 'EXPLOIT_MATURITY_UNREPORTED' | Unspecified | Open;
  exploitabilityScore?: Numeric;
  impactScore?: Numeric;
  integrityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  privilegesRequired?: 'PRIVILEGES_REQUIRED_NONE' | 'PRIVILEGES_REQUIRED_LOW' | 'PRIVILEGES_REQUIRED_HIGH' | Unspecified | Open;
  scope?: 'SCOPE_UNCHANGED' | 'SCOPE_CHANGED' | Unspecified | Open;
  subsequentSystemAvailabilityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  subsequentSystemConfidentialityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  subsequentSystemIntegrityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  userInteraction?: 'USER_INTERACTION_NONE' | 'USER_INTERACTION_REQUIRED' | 'USER_INTERACTION_PASSIVE' | 'USER_INTERACTION_ACTIVE' | Unspecified | Open;
  vulnerableSystemAvailabilityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  vulnerableSystemConfidentialityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
  vulnerableSystemIntegrityImpact?: 'IMPACT_HIGH' | 'IMPACT_LOW' | 'IMPACT_NONE' | 'IMPACT_PARTIAL' | 'IMPACT_COMPLETE' | Unspecified | Open;
}

interface ContaineranalysisV1PackageIssue {
  /** Required. */
  affectedCpeUri?: Scalar;
  /** Required. */
  affectedPackage?: Scalar;
  /** Required. */
  affectedVersion?: ContaineranalysisV1Version | Open;
  fileLocation?: List<ContaineranalysisV1GrafeasV1FileLocation>;
  fixedCpeUri?: Scalar;
  fixedPackage?: Scalar;
  /** Required. */
  fixedVersion?: ContaineranalysisV1Version | Open;
  packageType?: Scalar;
}

interface ContaineranalysisV1Risk {
  cisaKev?: ContaineranalysisV1CISAKnownExploitedVulnerabilities | Open;
  epss?: ContaineranalysisV1ExploitPredictionScoringSystem | Open;
}

interface ContaineranalysisV1VexAssessment {
  cve?: Scalar;
  impacts?: List<Scalar>;
  justification?: ContaineranalysisV1Justification | Open;
  noteName?: Scalar;
  relatedUris?: List<ContaineranalysisV1RelatedUrl>;
  remediations?: List<ContaineranalysisV1Remediation>;
  state?: 'AFFECTED' | 'NOT_AFFECTED' | 'FIXED' | 'UNDER_INVESTIGATION' | Unspecified | Open;
  vulnerabilityId?: Scalar;
}

interface DataprocV1AutoscalingConfig {
  policyUri?: Scalar;
}

interface DataprocV1AuxiliaryNodeGroup {
  /** Required. */
  nodeGroup?: DataprocV1NodeGroup | Open;
  nodeGroupId?: Scalar;
}

interface DataprocV1DataprocMetricConfig {
  /** Required. */
  metrics?: List<DataprocV1Metric>;
}

interface DataprocV1EncryptionConfig {
  gcePdKmsKeyName?: Scalar;
  kmsKey?: Scalar;
}

interface DataprocV1EndpointConfig {
  enableHttpPortAccess?: Flag;
}

interface DataprocV1GceClusterConfig {
  autoZoneExcludeZoneUris?: List<Scalar>;
  confidentialInstanceConfig?: DataprocV1ConfidentialInstanceConfig | Open;
  internalIpOnly?: Flag;
  metadata?: Mapping<Scalar> | Open;
  multiZoneConfig?: DataprocV1MultiZoneConfig | Open;
  networkUri?: Scalar;
  nodeGroupAffinity?: DataprocV1NodeGroupAffinity | Open;
  privateIpv6GoogleAccess?: 'INHERIT_FROM_SUBNETWORK' | 'OUTBOUND' | 'BIDIRECTIONAL' | Unspecified | Open;
  reservationAffinity?: DataprocV1ReservationAffinity | Open;
  resourceManagerTags?: Mapping<Scalar> | Open;
  serviceAccount?: Scalar;
  serviceAccountScopes?: List<Scalar>;
  shieldedInstanceConfig?: DataprocV1ShieldedInstanceConfig | Open;
  subnetworkUri?: Scalar;
  tags?: List<Scalar>;
  zoneUri?: Scalar;
}

interface DataprocV1GkeClusterConfig {
  gkeClusterTarget?: Scalar;
  namespacedGkeDeploymentTarget?: DataprocV1NamespacedGkeDeploymentTarget | Open;
  nodePoolTarget?: List<DataprocV1GkeNodePoolTarget>;
}

interface DataprocV1NodeInitializationAction {
  /** Required. */
  executableFile?: Scalar;
  executionTimeout?: Seconds;
}

interface DataprocV1LifecycleConfig {
  autoDeleteTime?: string | null;
  autoDeleteTtl?: Seconds;
  autoStopTime?: string | null;
  autoStopTtl?: Seconds;
  idleDeleteTtl?: Seconds;
  idleStopTtl?: Seconds;
}

interface DataprocV1InstanceGroupConfig {
  accelerators?: List<DataprocV1AcceleratorConfig>;
  diskConfig?: DataprocV1DiskConfig | Open;
  imageUri?: Scalar;
  instanceFlexibilityPolicy?: DataprocV1InstanceFlexibilityPolicy | Open;
  machineTypeUri?: Scalar;
  minCpuPlatform?: Scalar;
  minNumInstances?: Numeric;
  numInstances?: Numeric;
  preemptibility?: 'NON_PREEMPTIBLE' | 'PREEMPTIBLE' | 'SPOT' | Unspecified | Open;
  startupConfig?: DataprocV1StartupConfig | Open;
}

interface DataprocV1FlexibleInstanceGroupConfig {
  bootDiskSizeGb?: Numeric;
  coreCount?: Numeric;
  hardwareClass?: 'STANDARD' | 'PERFORMANCE' | Unspecified | Open;
  numInstances?: Numeric;
}

interface DataprocV1MetastoreConfig {
  /** Required. */
  dataprocMetastoreService?: Scalar;
}

interface DataprocV1SchedulingConfig {
  requestedRunDuration?: Seconds;
  schedulingTimeout?: Seconds;
}

interface DataprocV1SecurityConfig {
  identityConfig?: DataprocV1IdentityConfig | Open;
  kerberosConfig?: DataprocV1KerberosConfig | Open;
}

interface DataprocV1SoftwareConfig {
  imageVersion?: Scalar;
  optionalComponents?: List<'ALLOYDB_CONNECTOR' | 'ANACONDA' | 'DELTA' | 'DOCKER' | 'DRUID' | 'FLINK' | 'HBASE' | 'HIVE_WEBHCAT' | 'HUDI' | 'ICEBERG' | 'JUPYTER' | 'PIG' | 'PRESTO' | 'TRINO' | 'RANGER' | 'SOLR' | 'ZEPPELIN' | 'ZOOKEEPER' | 'JUPYTER_KERNEL_GATEWAY' | Unspecified>;
  properties?: Mapping<Scalar> | Open;
}

interface DataprocV1AuxiliaryServicesConfig {
  metastoreConfig?: DataprocV1MetastoreConfig | Open;
  sparkHistoryServerConfig?: DataprocV1SparkHistoryServerConfig | Open;
}

interface DataprocV1KubernetesClusterConfig {
  /** Required. */
  gkeClusterConfig?: DataprocV1GkeClusterConfig | Open;
  kubernetesNamespace?: Scalar;
  kubernetesSoftwareConfig?: DataprocV1KubernetesSoftwareConfig | Open;
}

interface DatastreamV1MongodbCluster {
  databases?: List<DatastreamV1MongodbDatabase>;
}

interface DatastreamV1MysqlRdbms {
  mysqlDatabases?: List<DatastreamV1MysqlDatabase>;
}

interface DatastreamV1OracleRdbms {
  oracleSchemas?: List<DatastreamV1OracleSchema>;
}

interface DatastreamV1PostgresqlRdbms {
  postgresqlSchemas?: List<DatastreamV1PostgresqlSchema>;
}

interface DatastreamV1SourceCatalog {
  objects?: List<DatastreamV1SourceObject>;
}

interface DatastreamV1SalesforceOrg {
  objects?: List<DatastreamV1SalesforceObject>;
}

interface DatastreamV1SpannerDatabase {
  schemas?: List<DatastreamV1SpannerSchema>;
}

interface DatastreamV1SqlServerRdbms {
  schemas?: List<DatastreamV1SqlServerSchema>;
}

interface DatastreamV1BigQueryDestinationConfig {
  appendOnly?: DatastreamV1AppendOnly | Open;
  blmtConfig?: DatastreamV1BlmtConfig | Open;
  dataFreshness?: Seconds;
  merge?: DatastreamV1Merge | Open;
  singleTargetDataset?: DatastreamV1SingleTargetDataset | Open;
  sourceHierarchyDatasets?: DatastreamV1SourceHierarchyDatasets | Open;
}

interface DatastreamV1GcsDestinationConfig {
  avroFileFormat?: DatastreamV1AvroFileFormat | Open;
  fileRotationInterval?: Seconds;
  fileRotationMb?: Numeric;
  jsonFileFormat?: DatastreamV1JsonFileFormat | Open;
  path?: Scalar;
}

interface DatastreamV1CustomizationRule {
  bigqueryClustering?: DatastreamV1BigQueryClustering | Open;
  bigqueryPartitioning?: DatastreamV1BigQueryPartitioning | Open;
}

interface DatastreamV1ObjectFilter {
  sourceObjectIdentifier?: DatastreamV1SourceObjectIdentifier | Open;
}

interface DatastreamV1DataverseSourceConfig {
  excludeObjects?: DatastreamV1SourceCatalog | Open;
  includeObjects?: DatastreamV1SourceCatalog | Open;
  /** Required. */
  pollingInterval?: Seconds;
}

interface DatastreamV1MongodbSourceConfig {
  excludeObjects?: DatastreamV1MongodbCluster | Open;
  includeObjects?: DatastreamV1MongodbCluster | Open;
  jsonMode?: 'STRICT' | 'CANONICAL' | Unspecified | Open;
  maxConcurrentBackfillTasks?: Numeric;
}

interface DatastreamV1MysqlSourceConfig {
  binaryLogPosition?: DatastreamV1BinaryLogPosition | Open;
  excludeObjects?: DatastreamV1MysqlRdbms | Open;
  gtid?: DatastreamV1Gtid | Open;
  includeObjects?: DatastreamV1MysqlRdbms | Open;
  maxConcurrentBackfillTasks?: Numeric;
  maxConcurrentCdcTasks?: Numeric;
}

interface DatastreamV1OracleSourceConfig {
  binaryLogParser?: DatastreamV1BinaryLogParser | Open;
  dropLargeObjects?: DatastreamV1DropLargeObjects | Open;
  excludeObjects?: DatastreamV1OracleRdbms | Open;
  includeObjects?: DatastreamV1OracleRdbms | Open;
  logMiner?: DatastreamV1LogMiner | Open;
  maxConcurrentBackfillTasks?: Numeric;
  maxConcurrentCdcTasks?: Numeric;
  streamLargeObjects?: DatastreamV1StreamLargeObjects | Open;
}

interface DatastreamV1PostgresqlSourceConfig {
  excludeObjects?: DatastreamV1PostgresqlRdbms | Open;
  includeObjects?: DatastreamV1PostgresqlRdbms | Open;
  maxConcurrentBackfillTasks?: Numeric;
  /** Required. */
  publication?: Scalar;
  /** Required. */
  replicationSlot?: Scalar;
}

interface DatastreamV1SalesforceMarketingCloudSourceConfig {
  excludeObjects?: DatastreamV1SourceCatalog | Open;
  /** Required. */
  fullRefreshPollingInterval?: Seconds;
  includeObjects?: DatastreamV1SourceCatalog | Open;
  /** Required. */
  pollingInterval?: Seconds;
}

interface DatastreamV1SalesforceSourceConfig {
  excludeObjects?: DatastreamV1SalesforceOrg | Open;
  includeObjects?: DatastreamV1SalesforceOrg | Open;
  /** Required. */
  pollingInterval?: Seconds;
}

interface DatastreamV1ServiceNowSourceConfig {
  excludeObjects?: DatastreamV1SourceCatalog | Open;
  includeObjects?: DatastreamV1SourceCatalog | Open;
  /** Required. */
  pollingInterval?: Seconds;
}

interface DatastreamV1SpannerSourceConfig {
  backfillDataBoostEnabled?: Flag;
  /** Required. */
  changeStreamName?: Scalar;
  excludeObjects?: DatastreamV1SpannerDatabase | Open;
  fgacRole?: Scalar;
  includeObjects?: DatastreamV1SpannerDatabase | Open;
  maxConcurrentBackfillTasks?: Numeric;
  maxConcurrentCdcTasks?: Numeric;
  spannerRpcPriority?: 'LOW' | 'MEDIUM' | 'HIGH' | Unspecified | Open;
}

interface DatastreamV1SqlServerSourceConfig {
  changeTables?: DatastreamV1SqlServerChangeTables | Open;
  excludeObjects?: DatastreamV1SqlServerRdbms | Open;
  includeObjects?: DatastreamV1SqlServerRdbms | Open;
  maxConcurrentBackfillTasks?: Numeric;
  maxConcurrentCdcTasks?: Numeric;
  transactionLogs?: DatastreamV1SqlServerTransactionLogs | Open;
}

interface DatastreamV1WorkdaySourceConfig {
  excludeObjects?: DatastreamV1SourceCatalog | Open;
  includeObjects?: DatastreamV1SourceCatalog | Open;
  /** Required. */
  pollingInterval?: Seconds;
}

interface DnsV2DnsKeySpec {
  algorithm?: 'RSASHA1' | 'RSASHA256' | 'RSASHA512' | 'ECDSAP256SHA256' | 'ECDSAP384SHA384' | Open;
  keyLength?: Numeric;
  keyType?: 'KEY_SIGNING' | 'ZONE_SIGNING' | Open;
  kind?: Scalar;
}

interface DnsV1DnsKeySpec {
  algorithm?: 'rsasha1' | 'rsasha256' | 'rsasha512' | 'ecdsap256sha256' | 'ecdsap384sha384' | Open;
  keyLength?: Numeric;
  keyType?: 'keySigning' | 'zoneSigning' | Open;
  kind?: unknown;
}

interface DnsV2ManagedZoneForwardingConfigNameServerTarget {
  forwardingPath?: 'DEFAULT' | 'PRIVATE' | Open;
  ipv4Address?: Scalar;
  kind?: Scalar;
}

interface DnsV1ManagedZoneForwardingConfigNameServerTarget {
  forwardingPath?: 'default' | 'private' | Open;
  ipv4Address?: Scalar;
  domainName?: Scalar;
  ipv6Address?: Scalar;
}

interface DnsV1ManagedZoneForwardingConfigOutboundEndpoint {
  name?: Scalar;
}

interface DnsV2ManagedZonePeeringConfigTargetNetwork {
  deactivateTime?: Scalar;
  kind?: Scalar;
  networkUrl?: Scalar;
}

interface DnsV1ManagedZonePeeringConfigTargetNetwork {
  deactivateTime?: Scalar;
  networkUrl?: Scalar;
}

interface DnsV2ManagedZonePrivateVisibilityConfigGKECluster {
  gkeClusterName?: Scalar;
  kind?: Scalar;
}

interface DnsV2ManagedZonePrivateVisibilityConfigNetwork {
  kind?: Scalar;
  networkUrl?: Scalar;
}

interface DnsV1ManagedZonePrivateVisibilityConfigGKECluster {
  gkeClusterName?: Scalar;
}

interface DnsV1ManagedZonePrivateVisibilityConfigNetwork {
  networkUrl?: Scalar;
}

interface DnsV2ManagedZoneServiceDirectoryConfigNamespace {
  deletionTime?: Scalar;
  kind?: Scalar;
  namespaceUrl?: Scalar;
}

interface DnsV1ManagedZoneServiceDirectoryConfigNamespace {
  deletionTime?: Scalar;
  namespaceUrl?: Scalar;
}

interface DnsV2RRSetRoutingPolicyGeoPolicy {
  items?: List<DnsV2RRSetRoutingPolicyGeoPolicyGeoPolicyItem>;
  kind?: Scalar;
}

interface DnsV2RRSetRoutingPolicyWrrPolicy {
  items?: List<DnsV2RRSetRoutingPolicyWrrPolicyWrrPolicyItem>;
  kind?: Scalar;
}

interface DnsV1RRSetRoutingPolicyGeoPolicy {
  items?: List<DnsV1RRSetRoutingPolicyGeoPolicyGeoPolicyItem>;
  enableFencing?: Flag;
}

interface DnsV1RRSetRoutingPolicyWrrPolicy {
  items?: List<DnsV1RRSetRoutingPolicyWrrPolicyWrrPolicyItem>;
}

interface DnsV1RRSetRoutingPolicyPrimaryBackupPolicy {
  backupGeoTargets?: DnsV1RRSetRoutingPolicyGeoPolicy | Open;
  primaryTargets?: DnsV1RRSetRoutingPolicyHealthCheckTargets | Open;
  trickleTraffic?: Numeric;
}

interface EventarcV1CloudRun {
  path?: Scalar;
  /** Required. */
  region?: Scalar;
  /** Required. */
  service?: Scalar;
}

interface EventarcV1GKE {
  /** Required. */
  cluster?: Scalar;
  /** Required. */
  location?: Scalar;
  /** Required. */
  namespace?: Scalar;
  path?: Scalar;
  /** Required. */
  service?: Scalar;
}

interface EventarcV1HttpEndpoint {
  /** Required. */
  uri?: Scalar;
}

interface EventarcV1NetworkConfig {
  /** Required. */
  networkAttachment?: Scalar;
}

interface EventarcV1Pubsub {
  topic?: Scalar;
}

interface FileV1LdapConfig {
  /** Required. */
  domain?: Scalar;
  groupsOu?: Scalar;
  /** Required. */
  servers?: List<Scalar>;
  usersOu?: Scalar;
}

interface FileV1NfsExportOptions {
  accessMode?: 'READ_ONLY' | 'READ_WRITE' | Unspecified | Open;
  anonGid?: Numeric;
  anonUid?: Numeric;
  ipRanges?: List<Scalar>;
  network?: Scalar;
  squashMode?: 'NO_ROOT_SQUASH' | 'ROOT_SQUASH' | Unspecified | Open;
}

interface FileV1PscConfig {
  endpointProject?: Scalar;
  requestedIpAddress?: Scalar;
}

interface FileV1FixedIOPS {
  /** Required. */
  maxIops?: Numeric;
}

interface FileV1IOPSPerTB {
  /** Required. */
  maxIopsPerTb?: Numeric;
}

interface FileV1ReplicaConfig {
  peerInstance?: Scalar;
}

interface FirestoreV1Index {
  apiScope?: 'ANY_API' | 'DATASTORE_MODE_API' | 'MONGODB_COMPATIBLE_API' | Open;
  density?: 'SPARSE_ALL' | 'SPARSE_ANY' | 'DENSE' | Unspecified | Open;
  fields?: List<FirestoreV1IndexField>;
  multikey?: Flag;
  name?: Scalar;
  queryScope?: 'COLLECTION' | 'COLLECTION_GROUP' | 'COLLECTION_RECURSIVE' | Unspecified | Open;
  searchIndexOptions?: FirestoreV1SearchIndexOptions | Open;
  shardCount?: Numeric;
  unique?: Flag;
}

interface FirestoreV1SearchConfig {
  geoSpec?: FirestoreV1SearchGeoSpec | Open;
  textSpec?: FirestoreV1SearchTextSpec | Open;
}

interface FirestoreV1VectorConfig {
  /** Required. */
  dimension?: Numeric;
  flat?: FirestoreV1FlatIndex | Open;
}

interface IamV3PrincipalAccessBoundaryPolicyRule {
  description?: Scalar;
  /** Required. */
  effect?: 'ALLOW' | Unspecified | Open;
  /** Required. */
  resources?: List<Scalar>;
}

interface IamV1TrustStore {
  intermediateCas?: List<IamV1IntermediateCA>;
  /** Required. */
  trustAnchors?: List<IamV1TrustAnchor>;
  trustDefaultSharedCa?: Flag;
}

interface IapV1AllowedDomainsSettings {
  domains?: List<Scalar>;
  enable?: Flag;
}

interface IapV1CorsSettings {
  allowHttpOptions?: Flag;
}

interface IapV1GcipSettings {
  loginPageUri?: Scalar;
  tenantIds?: List<Scalar>;
}

interface IapV1OAuthSettings {
  clientId?: Scalar;
  clientSecret?: Scalar;
  loginHint?: Scalar;
  programmaticClients?: List<Scalar>;
}

interface IapV1PolicyDelegationSettings {
  iamPermission?: Scalar;
  iamServiceName?: Scalar;
  policyName?: IapV1PolicyName | Open;
  resource?: IapV1Resource | Open;
}

interface IapV1ReauthSettings {
  maxAge?: Seconds;
  method?: 'LOGIN' | 'PASSWORD' | 'SECURE_KEY' | 'ENROLLED_SECOND_FACTORS' | Unspecified | Open;
  policyType?: 'MINIMUM' | 'DEFAULT' | Unspecified | Open;
}

interface IapV1WorkforceIdentitySettings {
  oauth2?: IapV1OAuth2 | Open;
  workforcePools?: List<Scalar>;
}

interface IapV1AccessDeniedPageSettings {
  accessDeniedPageUri?: Scalar;
  generateTroubleshootingUri?: Flag;
  remediationTokenGenerationEnabled?: Flag;
}

interface IapV1AttributePropagationSettings {
  enable?: Flag;
  expression?: Scalar;
  outputCredentials?: List<'HEADER' | 'JWT' | 'RCTOKEN' | Unspecified>;
}

interface IapV1CsmSettings {
  rctokenAud?: Scalar;
}

interface LoggingV2Explicit {
  bounds?: List<Numeric>;
}

interface LoggingV2Exponential {
  growthFactor?: Numeric;
  numFiniteBuckets?: Numeric;
  scale?: Numeric;
}

interface LoggingV2Linear {
  numFiniteBuckets?: Numeric;
  offset?: Numeric;
  width?: Numeric;
}

interface LoggingV2LabelDescriptor {
  description?: Scalar;
  key?: Scalar;
  valueType?: 'STRING' | 'BOOL' | 'INT64' | Open;
}

interface LoggingV2MetricDescriptorMetadata {
  ingestDelay?: Seconds;
  launchStage?: 'UNIMPLEMENTED' | 'PRELAUNCH' | 'EARLY_ACCESS' | 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED' | Unspecified | Open;
  samplePeriod?: Seconds;
  timeSeriesResourceHierarchyLevel?: List<'PROJECT' | 'ORGANIZATION' | 'FOLDER' | Unspecified>;
}

interface MemorystoreV1AutomatedBackupConfigFixedFrequencySchedule {
  /** Required. */
  startTime?: MemorystoreV1TimeOfDay | Open;
}

interface MemorystoreV1CrossInstanceReplicationConfigRemoteInstance {
  instance?: Scalar;
}

interface MemorystoreV1InstanceConnectionDetail {
  pscAutoConnection?: MemorystoreV1PscAutoConnection | Open;
  pscConnection?: MemorystoreV1PscConnection | Open;
}

interface MemorystoreV1WeeklyMaintenanceWindow {
  day?: 'MONDAY' | 'TUESDAY' | 'WEDNESDAY' | 'THURSDAY' | 'FRIDAY' | 'SATURDAY' | 'SUNDAY' | Unspecified | Open;
  startTime?: MemorystoreV1TimeOfDay | Open;
}

interface MemorystoreV1PersistenceConfigAOFConfig {
  appendFsync?: 'NEVER' | 'EVERY_SEC' | 'ALWAYS' | Unspecified | Open;
}

interface MemorystoreV1PersistenceConfigRDBConfig {
  rdbSnapshotPeriod?: 'ONE_HOUR' | 'SIX_HOURS' | 'TWELVE_HOURS' | 'TWENTY_FOUR_HOURS' | Unspecified | Open;
  rdbSnapshotStartTime?: string | null;
}

interface MonitoringV3NotificationChannelStrategy {
  notificationChannelNames?: List<Scalar>;
  renotifyInterval?: Seconds;
}

interface MonitoringV3NotificationRateLimit {
  period?: Seconds;
}

interface MonitoringV3MetricAbsence {
  aggregations?: List<MonitoringV3Aggregation>;
  /** Required. */
  duration?: Seconds;
  /** Required. */
  filter?: Scalar;
  trigger?: MonitoringV3Trigger | Open;
}

interface MonitoringV3LogMatch {
  /** Required. */
  filter?: Scalar;
  labelExtractors?: Mapping<Scalar> | Open;
}

interface MonitoringV3MonitoringQueryLanguageCondition {
  duration?: Seconds;
  evaluationMissingData?: 'EVALUATION_MISSING_DATA_INACTIVE' | 'EVALUATION_MISSING_DATA_ACTIVE' | 'EVALUATION_MISSING_DATA_NO_OP' | Unspecified | Open;
  query?: Scalar;
  trigger?: MonitoringV3Trigger | Open;
}

interface MonitoringV3PrometheusQueryLanguageCondition {
  alertRule?: Scalar;
  disableMetricValidation?: Flag;
  duration?: Seconds;
  evaluationInterval?: Seconds;
  labels?: Mapping<Scalar> | Open;
  /** Required. */
  query?: Scalar;
  ruleGroup?: Scalar;
}

interface MonitoringV3SqlCondition {
  booleanTest?: MonitoringV3BooleanTest | Open;
  daily?: MonitoringV3Daily | Open;
  hourly?: MonitoringV3Hourly | Open;
  minutes?: MonitoringV3Minutes | Open;
  /** Required. */
  query?: Scalar;
  rowCountTest?: MonitoringV3RowCountTest | Open;
}

interface MonitoringV3MetricThreshold {
  aggregations?: List<MonitoringV3Aggregation>;
  comparison?: 'COMPARISON_GT' | 'COMPARISON_GE' | 'COMPARISON_LT' | 'COMPARISON_LE' | 'COMPARISON_EQ' | 'COMPARISON_NE' | Unspecified | Open;
  denominatorAggregations?: List<MonitoringV3Aggregation>;
  denominatorFilter?: Scalar;
  /** Required. */
  duration?: Seconds;
  evaluationMissingData?: 'EVALUATION_MISSING_DATA_INACTIVE' | 'EVALUATION_MISSING_DATA_ACTIVE' | 'EVALUATION_MISSING_DATA_NO_OP' | Unspecified | Open;
  /** Required. */
  filter?: Scalar;
  forecastOptions?: MonitoringV3ForecastOptions | Open;
  thresholdValue?: Numeric;
  trigger?: MonitoringV3Trigger | Open;
}

interface MonitoringV3Link {
  displayName?: Scalar;
  url?: Scalar;
}

interface MonitoringV1EventAnnotation {
  displayName?: Scalar;
  enabled?: Flag;
  eventType?: 'GKE_WORKLOAD_DEPLOYMENT' | 'GKE_POD_CRASH' | 'GKE_POD_UNSCHEDULABLE' | 'GKE_CONTAINER_CREATION_FAILED' | 'GKE_CLUSTER_CREATE_DELETE' | 'GKE_CLUSTER_UPDATE' | 'GKE_NODE_POOL_UPDATE' | 'GKE_CLUSTER_AUTOSCALER' | 'GKE_POD_AUTOSCALER' | 'VM_TERMINATION' | 'VM_GUEST_OS_ERROR' | 'VM_START_FAILED' | 'MIG_UPDATE' | 'MIG_AUTOSCALER' | 'CLOUD_RUN_DEPLOYMENT' | 'CLOUD_SQL_FAILOVER' | 'CLOUD_SQL_START_STOP' | 'CLOUD_SQL_STORAGE' | 'UPTIME_CHECK_FAILURE' | 'CLOUD_ALERTING_ALERT' | 'SERVICE_HEALTH_INCIDENT' | 'SAP_BACKINT' | 'SAP_AVAILABILITY' | 'SAP_OPERATIONS' | 'INTERCONNECT_MAINTENANCE_STARTED' | 'INTERCONNECT_MAINTENANCE_COMPLETED' | 'VPN_TRAFFIC_SELECTOR_NARROWING' | 'VPN_MAINTENANCE' | Unspecified | Open;
  filter?: Scalar;
  resourceNames?: List<Scalar>;
}

interface MonitoringV1Column {
  weight?: Numeric;
  widgets?: List<MonitoringV1Widget>;
}

interface MonitoringV1StringArray {
  values?: List<Scalar>;
}

interface MonitoringV1TimeSeriesQuery {
  opsAnalyticsQuery?: MonitoringV1OpsAnalyticsQuery | Open;
  outputFullDuration?: Flag;
  prometheusQuery?: Scalar;
  timeSeriesFilter?: MonitoringV1TimeSeriesFilter | Open;
  timeSeriesFilterRatio?: MonitoringV1TimeSeriesFilterRatio | Open;
  timeSeriesQueryLanguage?: Scalar;
  traceQuery?: MonitoringV1TraceQuery | Open;
  unitOverride?: Scalar;
}

interface MonitoringV1Widget {
  alertChart?: MonitoringV1AlertChart | Open;
  blank?: MonitoringV1Empty | Open;
  collapsibleGroup?: MonitoringV1CollapsibleGroup | Open;
  errorReportingPanel?: MonitoringV1ErrorReportingPanel | Open;
  filterControl?: MonitoringV1FilterControl | Open;
  id?: Scalar;
  incidentList?: MonitoringV1IncidentList | Open;
  logsPanel?: MonitoringV1LogsPanel | Open;
  pieChart?: MonitoringV1PieChart | Open;
  scorecard?: MonitoringV1Scorecard | Open;
  sectionHeader?: MonitoringV1SectionHeader | Open;
  singleViewGroup?: MonitoringV1SingleViewGroup | Open;
  text?: MonitoringV1Text | Open;
  timeRange?: MonitoringV1TimeRange | Open;
  timeSeriesTable?: MonitoringV1TimeSeriesTable | Open;
  title?: Scalar;
  treemap?: MonitoringV1Treemap | Open;
  visibilityCondition?: MonitoringV1VisibilityCondition | Open;
  xyChart?: MonitoringV1XyChart | Open;
}

interface MonitoringV1Tile {
  height?: Numeric;
  widget?: MonitoringV1Widget | Open;
  width?: Numeric;
  xPos?: Numeric;
  yPos?: Numeric;
}

interface MonitoringV1Row {
  weight?: Numeric;
  widgets?: List<MonitoringV1Widget>;
}

interface MonitoringV3JsonPathMatcher {
  jsonMatcher?: 'EXACT_MATCH' | 'REGEX_MATCH' | Unspecified | Open;
  jsonPath?: Scalar;
}

interface MonitoringV3ResponseStatusCode {
  statusClass?: 'STATUS_CLASS_1XX' | 'STATUS_CLASS_2XX' | 'STATUS_CLASS_3XX' | 'STATUS_CLASS_4XX' | 'STATUS_CLASS_5XX' | 'STATUS_CLASS_ANY' | Unspecified | Open;
  statusValue?: Numeric;
}

interface MonitoringV3BasicAuthentication {
  password?: Scalar;
  username?: Scalar;
}

interface MonitoringV3PingConfig {
  pingsCount?: Numeric;
}

interface MonitoringV3ServiceAgentAuthentication {
  type?: 'OIDC_TOKEN' | Unspecified | Open;
}

interface MonitoringV3CloudFunctionV2Target {
  /** Required. */
  name?: Scalar;
}

interface NotebooksV2AcceleratorConfig {
  coreCount?: Numeric;
  type?: 'NVIDIA_TESLA_P100' | 'NVIDIA_TESLA_V100' | 'NVIDIA_TESLA_P4' | 'NVIDIA_TESLA_T4' | 'NVIDIA_TESLA_A100' | 'NVIDIA_A100_80GB' | 'NVIDIA_L4' | 'NVIDIA_H100_80GB' | 'NVIDIA_H100_MEGA_80GB' | 'NVIDIA_H200_141GB' | 'NVIDIA_TESLA_T4_VWS' | 'NVIDIA_TESLA_P100_VWS' | 'NVIDIA_TESLA_P4_VWS' | 'NVIDIA_B200' | 'NVIDIA_RTX6000' | Unspecified | Open;
}

interface NotebooksV2BootDisk {
  diskEncryption?: 'GMEK' | 'CMEK' | Unspecified | Open;
  diskSizeGb?: Numeric;
  diskType?: 'PD_STANDARD' | 'PD_SSD' | 'PD_BALANCED' | 'PD_EXTREME' | 'HYPERDISK_BALANCED' | 'HYPERDISK_EXTREME' | 'HYPERDISK_THROUGHPUT' | 'HYPERDISK_BALANCED_HIGH_AVAILABILITY' | 'HYPERDISK_ML' | Unspecified | Open;
  kmsKey?: Scalar;
}

interface NotebooksV2ConfidentialInstanceConfig {
  confidentialInstanceType?: 'SEV' | Unspecified | Open;
}

interface NotebooksV2ContainerImage {
  /** Required. */
  repository?: Scalar;
  tag?: Scalar;
}

interface NotebooksV2DataDisk {
  diskEncryption?: 'GMEK' | 'CMEK' | Unspecified | Open;
  diskSizeGb?: Numeric;
  diskType?: 'PD_STANDARD' | 'PD_SSD' | 'PD_BALANCED' | 'PD_EXTREME' | 'HYPERDISK_BALANCED' | 'HYPERDISK_EXTREME' | 'HYPERDISK_THROUGHPUT' | 'HYPERDISK_BALANCED_HIGH_AVAILABILITY' | 'HYPERDISK_ML' | Unspecified | Open;
  kmsKey?: Scalar;
  resourcePolicies?: List<Scalar>;
}

interface NotebooksV2GPUDriverConfig {
  customGpuDriverPath?: Scalar;
  enableGpuDriver?: Flag;
}

interface NotebooksV2NetworkInterface {
  accessConfigs?: List<NotebooksV2AccessConfig>;
  internalIp?: Scalar;
  network?: Scalar;
  nicType?: 'VIRTIO_NET' | 'GVNIC' | Unspecified | Open;
  subnet?: Scalar;
}

interface NotebooksV2ReservationAffinity {
  /** Required. */
  consumeReservationType?: 'RESERVATION_NONE' | 'RESERVATION_ANY' | 'RESERVATION_SPECIFIC' | Unspecified | Open;
  key?: Scalar;
  values?: List<Scalar>;
}

interface NotebooksV2ServiceAccount {
  email?: Scalar;
}

interface NotebooksV2ShieldedInstanceConfig {
  enableIntegrityMonitoring?: Flag;
  enableSecureBoot?: Flag;
  enableVtpm?: Flag;
}

interface NotebooksV2VmImage {
  family?: Scalar;
  name?: Scalar;
  /** Required. */
  project?: Scalar;
}

interface OrgpolicyV2PolicySpecPolicyRule {
  allowAll?: Flag;
  condition?: OrgpolicyV2GoogleTypeExpr | Open;
  denyAll?: Flag;
  enforce?: Flag;
  parameters?: Mapping<unknown> | Open;
  values?: OrgpolicyV2PolicySpecPolicyRuleStringValues | Open;
}

interface PrivatecaV1PublicKey {
  /** Required. */
  format?: 'PEM' | Unspecified | Open;
  /** Required. */
  key?: Scalar;
}

interface PrivatecaV1SubjectConfig {
  subject?: PrivatecaV1Subject | Open;
  subjectAltName?: PrivatecaV1SubjectAltNames | Open;
}

interface PrivatecaV1CertificateConfigKeyId {
  /** Required. */
  keyId?: Scalar;
}

interface PrivatecaV1X509Parameters {
  additionalExtensions?: List<PrivatecaV1X509Extension>;
  aiaOcspServers?: List<Scalar>;
  caOptions?: PrivatecaV1CaOptions | Open;
  keyUsage?: PrivatecaV1KeyUsage | Open;
  nameConstraints?: PrivatecaV1NameConstraints | Open;
  policyIds?: List<PrivatecaV1ObjectId>;
}

interface PrivatecaV1SubordinateConfigChain {
  /** Required. */
  pemCertificates?: List<Scalar>;
}

interface PrivilegedaccessmanagerV1ManualApprovals {
  requireApproverJustification?: Flag;
  steps?: List<PrivilegedaccessmanagerV1ManualApprovalsStep>;
}

interface PrivilegedaccessmanagerV1PrivilegedAccessGcpIamAccess {
  /** Required. */
  resource?: Scalar;
  /** Required. */
  resourceType?: Scalar;
  /** Required. */
  roleBindings?: List<PrivilegedaccessmanagerV1PrivilegedAccessGcpIamAccessRoleBinding>;
}

interface PrivilegedaccessmanagerV1EntitlementRequesterJustificationConfigNotMandatory {
  [key: string]: never;
}

interface PrivilegedaccessmanagerV1EntitlementRequesterJustificationConfigUnstructured {
  [key: string]: never;
}

interface PubsubV1ColumnFamilyMapping {
  delimitedKey?: PubsubV1DelimitedKey | Open;
  rowKeySchema?: PubsubV1RowKeySchema | Open;
}

interface PubsubV1AvroConfig {
  useTopicSchema?: Flag;
  writeMetadata?: Flag;
}

interface PubsubV1TextConfig {
  [key: string]: never;
}

interface PubsubV1AIInference {
  /** Required. */
  endpoint?: Scalar;
  serviceAccountEmail?: Scalar;
  unstructuredInference?: PubsubV1UnstructuredInference | Open;
}

interface PubsubV1Compression {
  /** Required. */
  compressionAlgorithm?: 'ZLIB' | 'ZSTD' | Unspecified | Open;
  /** Required. */
  compressionMode?: 'COMPRESS' | 'DECOMPRESS' | Unspecified | Open;
}

interface PubsubV1JavaScriptUDF {
  /** Required. */
  code?: Scalar;
  /** Required. */
  functionName?: Scalar;
}

interface PubsubV1NoWrapper {
  writeMetadata?: Flag;
}

interface PubsubV1OidcToken {
  audience?: Scalar;
  serviceAccountEmail?: Scalar;
}

interface PubsubV1PubsubWrapper {
  [key: string]: never;
}

interface PubsubV1AwsKinesis {
  /** Required. */
  awsRoleArn?: Scalar;
  /** Required. */
  consumerArn?: Scalar;
  /** Required. */
  gcpServiceAccount?: Scalar;
  /** Required. */
  streamArn?: Scalar;
}

interface PubsubV1AwsMsk {
  /** Required. */
  awsRoleArn?: Scalar;
  /** Required. */
  clusterArn?: Scalar;
  /** Required. */
  gcpServiceAccount?: Scalar;
  /** Required. */
  topic?: Scalar;
}

interface PubsubV1AzureEventHubs {
  clientId?: Scalar;
  eventHub?: Scalar;
  gcpServiceAccount?: Scalar;
  namespace?: Scalar;
  resourceGroup?: Scalar;
  subscriptionId?: Scalar;
  tenantId?: Scalar;
}

interface PubsubV1CloudStorage {
  avroFormat?: PubsubV1AvroFormat | Open;
  bucket?: Scalar;
  matchGlob?: Scalar;
  minimumObjectCreateTime?: string | null;
  pubsubAvroFormat?: PubsubV1PubSubAvroFormat | Open;
  textFormat?: PubsubV1TextFormat | Open;
}

interface PubsubV1ConfluentCloud {
  /** Required. */
  bootstrapServer?: Scalar;
  /** Required. */
  clusterId?: Scalar;
  /** Required. */
  gcpServiceAccount?: Scalar;
  /** Required. */
  identityPoolId?: Scalar;
  /** Required. */
  topic?: Scalar;
}

interface PubsubV1PlatformLogsSettings {
  severity?: 'DISABLED' | 'DEBUG' | 'INFO' | 'WARNING' | 'ERROR' | Unspecified | Open;
}

interface RedisV1WeeklyMaintenanceWindow {
  /** Required. */
  day?: 'MONDAY' | 'TUESDAY' | 'WEDNESDAY' | 'THURSDAY' | 'FRIDAY' | 'SATURDAY' | 'SUNDAY' | Unspecified | Open;
  /** Required. */
  startTime?: RedisV1TimeOfDay | Open;
}

interface RunV1OwnerReference {
  apiVersion?: Scalar;
  blockOwnerDeletion?: Flag;
  controller?: Flag;
  kind?: Scalar;
  name?: Scalar;
  uid?: Scalar;
}

interface RunV1Condition {
  lastTransitionTime?: string | null;
  message?: Scalar;
  reason?: Scalar;
  severity?: Scalar;
  status?: Scalar;
  type?: Scalar;
}

interface RunV1ResourceRecord {
  name?: Scalar;
  rrdata?: Scalar;
  type?: 'A' | 'AAAA' | 'CNAME' | Unspecified | Open;
}

interface RunV2TaskTemplate {
  containers?: List<RunV2Container>;
  encryptionKey?: Scalar;
  executionEnvironment?: 'EXECUTION_ENVIRONMENT_GEN1' | 'EXECUTION_ENVIRONMENT_GEN2' | Unspecified | Open;
  gpuZonalRedundancyDisabled?: Flag;
  maxRetries?: Numeric;
  nodeSelector?: RunV2NodeSelector | Open;
  sandboxes?: RunV2SandboxConfiguration | Open;
  serviceAccount?: Scalar;
  timeout?: Seconds;
  volumes?: List<RunV2Volume>;
  vpcAccess?: RunV2VpcAccess | Open;
  workloadIdentityConfig?: RunV2WorkloadIdentityConfig | Open;
}

interface RunV2AmbientNetworking {
  ambientScope?: 'AMBIENT_SCOPE_REGIONAL' | 'AMBIENT_SCOPE_GLOBAL' | Unspecified | Open;
  enabled?: Flag;
}

interface RunV2Container {
  args?: List<Scalar>;
  baseImageUri?: Scalar;
  buildConfig?: RunV2BuildConfiguration | Open;
  command?: List<Scalar>;
  dependsOn?: List<Scalar>;
  env?: List<RunV2EnvVar>;
  /** Required. */
  image?: Scalar;
  livenessProbe?: RunV2Probe | Open;
  name?: Scalar;
  ports?: List<RunV2ContainerPort>;
  readinessProbe?: RunV2Probe | Open;
  resources?: RunV2ResourceRequirements | Open;
  sandboxLauncher?: Flag;
  sourceCode?: RunV2SourceCode | Open;
  startupProbe?: RunV2Probe | Open;
  volumeMounts?: List<RunV2VolumeMount>;
  workingDir?: Scalar;
}

interface RunV2NodeSelector {
  /** Required. */
  accelerator?: Scalar;
}

interface RunV2SandboxConfiguration {
  /** Required. */
  templates?: List<RunV2SandboxTemplate>;
}

interface RunV2RevisionScaling {
  concurrencyUtilization?: Numeric;
  cpuUtilization?: Numeric;
  maxInstanceCount?: Numeric;
  minInstanceCount?: Numeric;
}

interface RunV2ServiceMesh {
  mesh?: Scalar;
}

interface RunV2Volume {
  cloudSqlInstance?: RunV2CloudSqlInstance | Open;
  emptyDir?: RunV2EmptyDirVolumeSource | Open;
  gcs?: RunV2GCSVolumeSource | Open;
  /** Required. */
  name?: Scalar;
  nfs?: RunV2NFSVolumeSource | Open;
  secret?: RunV2SecretVolumeSource | Open;
}

interface RunV2VpcAccess {
  connector?: Scalar;
  egress?: 'ALL_TRAFFIC' | 'PRIVATE_RANGES_ONLY' | Unspecified | Open;
  networkInterfaces?: List<RunV2NetworkInterface>;
}

interface RunV2WorkloadIdentityConfig {
  identity?: Scalar;
  identityCertificateEnabled?: Flag;
  identityType?: 'IDENTITY_TYPE_SERVICE_ACCOUNT' | 'IDENTITY_TYPE_AGENT_IDENTITY' | Unspecified | Open;
}

interface RunV1RevisionTemplate {
  metadata?: RunV1ObjectMeta | Open;
  spec?: RunV1RevisionSpec | Open;
}

interface RunV1TrafficTarget {
  configurationName?: Scalar;
  latestRevision?: Flag;
  percent?: Numeric;
  revisionName?: Scalar;
  tag?: Scalar;
}

interface RunV1Addressable {
  url?: Scalar;
}

interface RunV2CpuScaling {
  cpuUtilization?: Numeric;
}

interface SecretmanagerV1Automatic {
  customerManagedEncryption?: SecretmanagerV1CustomerManagedEncryption | Open;
}

interface SecretmanagerV1UserManaged {
  /** Required. */
  replicas?: List<SecretmanagerV1Replica>;
}

interface SpannerV1AsymmetricAutoscalingOption {
  overrides?: SpannerV1AutoscalingConfigOverrides | Open;
  /** Required. */
  replicaSelection?: SpannerV1InstanceReplicaSelection | Open;
}

interface SpannerV1AutoscalingLimits {
  maxNodes?: Numeric;
  maxProcessingUnits?: Numeric;
  minNodes?: Numeric;
  minProcessingUnits?: Numeric;
}

interface SpannerV1AutoscalingTargets {
  highPriorityCpuUtilizationPercent?: Numeric;
  /** Required. */
  storageUtilizationPercent?: Numeric;
  totalCpuUtilizationPercent?: Numeric;
}

interface SqladminV1SelectedObjects {
  /** Required. */
  database?: Scalar;
}

interface SqladminV1InstanceReference {
  name?: Scalar;
  project?: Scalar;
  region?: Scalar;
}

interface SqladminV1MySqlReplicaConfiguration {
  caCertificate?: Scalar;
  clientCertificate?: Scalar;
  clientKey?: Scalar;
  connectRetryInterval?: Numeric;
  dumpFilePath?: Scalar;
  kind?: Scalar;
  masterHeartbeatPeriod?: Numeric;
  password?: Scalar;
  sslCipher?: Scalar;
  username?: Scalar;
  verifyServerCertificate?: Flag;
}

interface SqladminV1SqlActiveDirectoryConfig {
  adminCredentialSecretName?: Scalar;
  dnsServers?: List<Scalar>;
  domain?: Scalar;
  kind?: Scalar;
  mode?: 'MANAGED_ACTIVE_DIRECTORY' | 'SELF_MANAGED_ACTIVE_DIRECTORY' | 'CUSTOMER_MANAGED_ACTIVE_DIRECTORY' | Unspecified | Open;
  organizationalUnit?: Scalar;
}

interface SqladminV1AdvancedMachineFeatures {
  threadsPerCore?: Numeric;
}

interface SqladminV1BackupConfiguration {
  backupRetentionSettings?: SqladminV1BackupRetentionSettings | Open;
  binaryLogEnabled?: Flag;
  enabled?: Flag;
  kind?: Scalar;
  location?: Scalar;
  pointInTimeRecoveryEnabled?: Flag;
  replicationLogArchivingEnabled?: Flag;
  startTime?: Scalar;
  transactionLogRetentionDays?: Numeric;
}

interface SqladminV1ConnectionPoolConfig {
  connectionPoolingEnabled?: Flag;
  flags?: List<SqladminV1ConnectionPoolFlags>;
}

interface SqladminV1DataCacheConfig {
  dataCacheEnabled?: Flag;
}

interface SqladminV1DatabaseFlags {
  name?: Scalar;
  value?: Scalar;
}

interface SqladminV1DenyMaintenancePeriod {
  endDate?: Scalar;
  startDate?: Scalar;
  time?: Scalar;
}

interface SqladminV1SqlServerEntraIdConfig {
  applicationId?: Scalar;
  tenantId?: Scalar;
}

interface SqladminV1FinalBackupConfig {
  enabled?: Flag;
  retentionDays?: Numeric;
}

interface SqladminV1InsightsConfig {
  enhancedQueryInsightsEnabled?: Flag;
  queryInsightsEnabled?: Flag;
  queryPlansPerMinute?: Numeric;
  queryStringLength?: Numeric;
  recordApplicationTags?: Flag;
  recordClientAddress?: Flag;
}

interface SqladminV1IpConfiguration {
  allocatedIpRange?: Scalar;
  authorizedNetworks?: List<SqladminV1AclEntry>;
  customSubjectAlternativeNames?: List<Scalar>;
  enablePrivatePathForGoogleCloudServices?: Flag;
  ipv4Enabled?: Flag;
  privateNetwork?: Scalar;
  pscConfig?: SqladminV1PscConfig | Open;
  requireSsl?: Flag;
  serverCaMode?: 'GOOGLE_MANAGED_INTERNAL_CA' | 'GOOGLE_MANAGED_CAS_CA' | 'CUSTOMER_MANAGED_CAS_CA' | Unspecified | Open;
  serverCaPool?: Scalar;
  serverCertificateRotationMode?: 'NO_AUTOMATIC_ROTATION' | 'AUTOMATIC_ROTATION_DURING_MAINTENANCE' | Unspecified | Open;
  sslMode?: 'ALLOW_UNENCRYPTED_AND_ENCRYPTED' | 'ENCRYPTED_ONLY' | 'TRUSTED_CLIENT_CERTIFICATE_REQUIRED' | Unspecified | Open;
}

interface SqladminV1LocationPreference {
  followGaeApplication?: Scalar;
  kind?: Scalar;
  secondaryZone?: Scalar;
  zone?: Scalar;
}

interface SqladminV1MaintenanceWindow {
  day?: Numeric;
  hour?: Numeric;
  kind?: Scalar;
  updateTrack?: 'canary' | 'stable' | 'week5' | Unspecified | Open;
}

interface SqladminV1PasswordValidationPolicy {
  complexity?: 'COMPLEXITY_DEFAULT' | Unspecified | Open;
  disallowCompromisedCredentials?: Flag;
  disallowUsernameSubstring?: Flag;
  enablePasswordPolicy?: Flag;
  minLength?: Numeric;
  passwordChangeInterval?: Seconds;
  reuseInterval?: Numeric;
}

interface SqladminV1PerformanceCaptureConfig {
  cpuUtilizationThresholdPercent?: Numeric;
  enabled?: Flag;
  historyListLengthThresholdCount?: Numeric;
  memoryUsageThresholdPercent?: Numeric;
  probeThreshold?: Numeric;
  probingIntervalSeconds?: Numeric;
  runningThreadsThreshold?: Numeric;
  secondsBehindSourceThreshold?: Numeric;
  semaphoreWaitThresholdCount?: Numeric;
  transactionDurationThreshold?: Numeric;
  transactionKillExcludedUserHosts?: List<Scalar>;
  transactionKillThresholdSeconds?: Numeric;
  transactionKillType?: 'READ_ONLY_TRANSACTIONS' | 'ALL_TRANSACTIONS' | Unspecified | Open;
  transactionLockWaitThresholdCount?: Numeric;
}

interface SqladminV1ReadPoolAutoScaleConfig {
  disableScaleIn?: Flag;
  enabled?: Flag;
  maxNodeCount?: Numeric;
  minNodeCount?: Numeric;
  scaleInCooldownSeconds?: Numeric;
  scaleOutCooldownSeconds?: Numeric;
  targetMetrics?: List<SqladminV1TargetMetric>;
}

interface SqladminV1SqlServerAuditConfig {
  bucket?: Scalar;
  kind?: Scalar;
  retentionInterval?: Seconds;
  uploadInterval?: Seconds;
}

interface StorageV1BucketAccessControlProjectTeam {
  projectNumber?: Scalar;
  team?: Scalar;
}

interface StorageV1ObjectAccessControlProjectTeam {
  projectNumber?: Scalar;
  team?: Scalar;
}

interface StorageV1BucketEncryptionCustomerManagedEncryptionEnforcementConfig {
  effectiveTime?: string | null;
  restrictionMode?: 'NotRestricted' | 'FullyRestricted' | Open;
}

interface StorageV1BucketEncryptionCustomerSuppliedEncryptionEnforcementConfig {
  effectiveTime?: string | null;
  restrictionMode?: 'NotRestricted' | 'FullyRestricted' | Open;
}

interface StorageV1BucketEncryptionGoogleManagedEncryptionEnforcementConfig {
  effectiveTime?: string | null;
  restrictionMode?: 'NotRestricted' | 'FullyRestricted' | Open;
}

interface StorageV1BucketIamConfigurationBucketPolicyOnly {
  enabled?: Flag;
  lockedTime?: string | null;
}

interface StorageV1BucketIamConfigurationUniformBucketLevelAccess {
  enabled?: Flag;
  lockedTime?: string | null;
}

interface StorageV1BucketIpFilterPublicNetworkSource {
  allowedIpCidrRanges?: List<Scalar>;
}

interface StorageV1BucketIpFilterVpcNetworkSources {
  allowedIpCidrRanges?: List<Scalar>;
  network?: Scalar;
}

interface StorageV1BucketLifecycleRule {
  action?: StorageV1BucketLifecycleRuleAction | Open;
  condition?: StorageV1BucketLifecycleRuleCondition | Open;
}

interface StorageV1BucketSoftDeletePolicyHardDeletePause {
  effectiveTime?: string | null;
  enabled?: Flag;
}

interface StorageV1ObjectCustomContextPayload {
  createTime?: string | null;
  extendedDataTypeUrl?: Scalar;
  updateTime?: string | null;
  value?: Scalar;
}

interface TpuV2CustomerEncryptionKey {
  kmsKeyName?: Scalar;
}

interface AccesscontextmanagerV1DevicePolicy {
  allowedDeviceManagementLevels?: List<'NONE' | 'BASIC' | 'COMPLETE' | Unspecified>;
  allowedEncryptionStatuses?: List<'ENCRYPTION_UNSUPPORTED' | 'UNENCRYPTED' | 'ENCRYPTED' | Unspecified>;
  osConstraints?: List<AccesscontextmanagerV1OsConstraint>;
  requireAdminApproval?: Flag;
  requireCorpOwned?: Flag;
  requireScreenlock?: Flag;
}

interface AccesscontextmanagerV1VpcNetworkSource {
  vpcSubnetwork?: AccesscontextmanagerV1VpcSubNetwork | Open;
}

interface AccesscontextmanagerV1EgressFrom {
  identities?: List<Scalar>;
  identityType?: 'ANY_IDENTITY' | 'ANY_USER_ACCOUNT' | 'ANY_SERVICE_ACCOUNT' | Unspecified | Open;
  sourceRestriction?: 'SOURCE_RESTRICTION_ENABLED' | 'SOURCE_RESTRICTION_DISABLED' | Unspecified | Open;
  sources?: List<AccesscontextmanagerV1EgressSource>;
}

interface AccesscontextmanagerV1EgressTo {
  externalResources?: List<Scalar>;
  operations?: List<AccesscontextmanagerV1ApiOperation>;
  resources?: List<Scalar>;
  roles?: List<Scalar>;
}

interface AccesscontextmanagerV1IngressFrom {
  identities?: List<Scalar>;
  identityType?: 'ANY_IDENTITY' | 'ANY_USER_ACCOUNT' | 'ANY_SERVICE_ACCOUNT' | Unspecified | Open;
  sources?: List<AccesscontextmanagerV1IngressSource>;
}

interface AccesscontextmanagerV1IngressTo {
  operations?: List<AccesscontextmanagerV1ApiOperation>;
  resources?: List<Scalar>;
  roles?: List<Scalar>;
}

interface AccesscontextmanagerV1ServicePattern {
  modifiers?: List<AccesscontextmanagerV1Modifier>;
  pattern?: Scalar;
  service?: Scalar;
}

interface AlloydbV1GoogleTypeTimeOfDay {
  hours?: Numeric;
  minutes?: Numeric;
  nanos?: Numeric;
  seconds?: Numeric;
}

interface AlloydbV1GoogleTypeDate {
  day?: Numeric;
  month?: Numeric;
  year?: Numeric;
}

interface AlloydbV1Policy {
  connectionsCount?: AlloydbV1ConnectionsCount | Open;
  coolDownPeriodSec?: Numeric;
  cpuUtilization?: AlloydbV1CpuUtilization | Open;
  enabled?: Flag;
  maxNodeCount?: Numeric;
}

interface AlloydbV1Schedule {
  cronExpression?: Scalar;
  description?: Scalar;
  disabled?: Flag;
  durationSec?: Numeric;
  minNodeCount?: Numeric;
  name?: Scalar;
  timeZone?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigAptRepositoryCustomRepository {
  uri?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigAptRepositoryPublicRepository {
  repositoryBase?: 'DEBIAN' | 'UBUNTU' | 'DEBIAN_SNAPSHOT' | Unspecified | Open;
  repositoryPath?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigDockerRepositoryCustomRepository {
  uri?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigMavenRepositoryCustomRepository {
  uri?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigNpmRepositoryCustomRepository {
  uri?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigPythonRepositoryCustomRepository {
  uri?: Scalar;
}

interface ArtifactregistryV1UsernamePasswordCredentials {
  passwordSecretVersion?: Scalar;
  username?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigYumRepositoryCustomRepository {
  uri?: Scalar;
}

interface ArtifactregistryV1RemoteRepositoryConfigYumRepositoryPublicRepository {
  repositoryBase?: 'CENTOS' | 'CENTOS_DEBUG' | 'CENTOS_VAULT' | 'CENTOS_STREAM' | 'ROCKY' | 'EPEL' | Unspecified | Open;
  repositoryPath?: Scalar;
}

interface BigqueryV2SerDeInfo {
  name?: Scalar;
  parameters?: Mapping<Scalar> | Open;
  /** Required. */
  serializationLibrary?: Scalar;
}

interface BigqueryV2BigtableColumnFamily {
  columns?: List<BigqueryV2BigtableColumn>;
  encoding?: Scalar;
  familyId?: Scalar;
  onlyReadLatest?: Flag;
  protoConfig?: BigqueryV2BigtableProtoConfig | Open;
  type?: Scalar;
}

interface BigqueryV2BqmlIterationResult {
  durationMs?: Numeric;
  evalLoss?: Numeric;
  index?: Numeric;
  learnRate?: Numeric;
  trainingLoss?: Numeric;
}

interface BigqueryV2BqmlTrainingRunTrainingOptions {
  earlyStop?: Flag;
  l1Reg?: Numeric;
  l2Reg?: Numeric;
  learnRate?: Numeric;
  learnRateStrategy?: Scalar;
  lineSearchInitLearnRate?: Numeric;
  maxIteration?: Numeric;
  minRelProgress?: Numeric;
  warmStart?: Flag;
}

interface BigqueryV2TableFieldSchemaCategories {
  names?: List<Scalar>;
}

interface BigqueryV2TableFieldSchemaDataGovernanceTagsInfo {
  dataGovernanceTags?: Mapping<Scalar> | Open;
}

interface BigqueryV2DataPolicyOption {
  name?: Scalar;
}

interface BigqueryV2DataPolicyList {
  dataPolicies?: List<BigqueryV2DataPolicyOption>;
}

interface BigqueryV2GeneratedColumn {
  generatedExpressionInfo?: BigqueryV2GeneratedExpressionInfo | Open;
  generatedMode?: 'GENERATED_ALWAYS' | 'GENERATED_BY_DEFAULT' | Unspecified | Open;
}

interface BigqueryV2TableFieldSchemaPolicyTags {
  names?: List<Scalar>;
}

interface BigqueryV2TableFieldSchemaRangeElementType {
  /** Required. */
  type?: Scalar;
}

interface BigqueryV2TableConstraintsForeignKeysColumnReferences {
  /** Required. */
  referencedColumn?: Scalar;
  /** Required. */
  referencingColumn?: Scalar;
}

interface BigqueryV2TableConstraintsForeignKeysReferencedTable {
  datasetId?: Scalar;
  projectId?: Scalar;
  tableId?: Scalar;
}

interface BigqueryV2AggregationThresholdPolicy {
  privacyUnitColumns?: List<Scalar>;
  threshold?: Numeric;
}

interface BigqueryV2DifferentialPrivacyPolicy {
  deltaBudget?: Numeric;
  deltaPerQuery?: Numeric;
  epsilonBudget?: Numeric;
  maxEpsilonPerQuery?: Numeric;
  maxGroupsContributed?: Numeric;
  privacyUnitColumn?: Scalar;
}

interface BigqueryV2JoinRestrictionPolicy {
  joinAllowedColumns?: List<Scalar>;
  joinCondition?: 'JOIN_ANY' | 'JOIN_ALL' | 'JOIN_NOT_REQUIRED' | 'JOIN_BLOCKED' | Unspecified | Open;
}

interface BigtableadminV2Intersection {
  rules?: List<BigtableadminV2GcRule>;
}

interface BigtableadminV2Union {
  rules?: List<BigtableadminV2GcRule>;
}

interface BigtableadminV2TypeAggregate {
  hllppUniqueCount?: BigtableadminV2TypeAggregateHyperLogLogPlusPlusUniqueCount | Open;
  inputType?: BigtableadminV2Type | Open;
  max?: BigtableadminV2TypeAggregateMax | Open;
  min?: BigtableadminV2TypeAggregateMin | Open;
  sum?: BigtableadminV2TypeAggregateSum | Open;
}

interface BigtableadminV2TypeArray {
  elementType?: BigtableadminV2Type | Open;
}

interface BigtableadminV2TypeBool {
  encoding?: BigtableadminV2TypeBoolEncoding | Open;
}

interface BigtableadminV2TypeBytes {
  encoding?: BigtableadminV2TypeBytesEncoding | Open;
}

interface BigtableadminV2TypeDate {
  [key: string]: never;
}

interface BigtableadminV2TypeEnum {
  enumName?: Scalar;
  schemaBundleId?: Scalar;
}

interface BigtableadminV2TypeFloat32 {
  [key: string]: never;
}

interface BigtableadminV2TypeFloat64 {
  [key: string]: never;
}

interface BigtableadminV2TypeGeography {
  [key: string]: never;
}

interface BigtableadminV2TypeInt32 {
  encoding?: BigtableadminV2TypeInt32Encoding | Open;
}

interface BigtableadminV2TypeInt64 {
  encoding?: BigtableadminV2TypeInt64Encoding | Open;
}

interface BigtableadminV2TypeMap {
  keyType?: BigtableadminV2Type | Open;
  valueType?: BigtableadminV2Type | Open;
}

interface BigtableadminV2TypeProto {
  messageName?: Scalar;
  schemaBundleId?: Scalar;
}

interface BigtableadminV2TypeString {
  encoding?: BigtableadminV2TypeStringEncoding | Open;
}

interface BigtableadminV2TypeTimestamp {
  encoding?: BigtableadminV2TypeTimestampEncoding | Open;
}

interface BigtableadminV2TypeStructEncodingDelimitedBytes {
  delimiter?: Scalar;
}

interface BigtableadminV2TypeStructEncodingOrderedCodeBytes {
  [key: string]: never;
}

interface BigtableadminV2TypeStructEncodingSingleton {
  [key: string]: never;
}

interface BillingbudgetsV1GoogleTypeDate {
  day?: Numeric;
  month?: Numeric;
  year?: Numeric;
}

interface BinaryauthorizationV1PkixPublicKey {
  keyId?: Scalar;
  publicKeyPem?: Scalar;
  signatureAlgorithm?: 'RSA_PSS_2048_SHA256' | 'RSA_SIGN_PSS_2048_SHA256' | 'RSA_PSS_3072_SHA256' | 'RSA_SIGN_PSS_3072_SHA256' | 'RSA_PSS_4096_SHA256' | 'RSA_SIGN_PSS_4096_SHA256' | 'RSA_PSS_4096_SHA512' | 'RSA_SIGN_PSS_4096_SHA512' | 'RSA_SIGN_PKCS1_2048_SHA256' | 'RSA_SIGN_PKCS1_3072_SHA256' | 'RSA_SIGN_PKCS1_4096_SHA256' | 'RSA_SIGN_PKCS1_4096_SHA512' | 'ECDSA_P256_SHA256' | 'EC_SIGN_P256_SHA256' | 'ECDSA_P384_SHA384' | 'EC_SIGN_P384_SHA384' | 'ECDSA_P521_SHA512' | 'EC_SIGN_P521_SHA512' | 'ML_DSA_65' | Unspecified | Open;
}

interface CloudbuildV1GenericArtifact {
  /** Required. */
  folder?: Scalar;
  /** Required. */
  registryPath?: Scalar;
}

interface CloudbuildV1GoModule {
  modulePath?: Scalar;
  moduleVersion?: Scalar;
  repositoryLocation?: Scalar;
  repositoryName?: Scalar;
  repositoryProjectId?: Scalar;
  sourcePath?: Scalar;
}

interface CloudbuildV1MavenArtifact {
  artifactId?: Scalar;
  deployFolder?: Scalar;
  groupId?: Scalar;
  path?: Scalar;
  repository?: Scalar;
  version?: Scalar;
}

interface CloudbuildV1NpmPackage {
  packagePath?: Scalar;
  repository?: Scalar;
}

interface CloudbuildV1ArtifactObjects {
  location?: Scalar;
  paths?: List<Scalar>;
}

interface CloudbuildV1Oci {
  /** Required. */
  file?: Scalar;
  /** Required. */
  registryPath?: Scalar;
  tags?: List<Scalar>;
}

interface CloudbuildV1PythonPackage {
  paths?: List<Scalar>;
  repository?: Scalar;
}

interface CloudbuildV1InlineSecret {
  envMap?: Mapping<Scalar> | Open;
  kmsKeyName?: Scalar;
}

interface CloudbuildV1SecretManagerSecret {
  env?: Scalar;
  versionName?: Scalar;
}

interface CloudbuildV1GenericArtifactDependency {
  destPath?: Scalar;
  /** Required. */
  resource?: Scalar;
}

interface CloudbuildV1GitSourceDependency {
  depth?: Numeric;
  /** Required. */
  destPath?: Scalar;
  fetchTags?: Flag;
  recurseSubmodules?: Flag;
  /** Required. */
  repository?: CloudbuildV1GitSourceRepository | Open;
  /** Required. */
  revision?: Scalar;
}

interface CloudbuildV1HttpConfig {
  proxySecretVersionName?: Scalar;
}

interface CloudbuildV1PoolOption {
  name?: Scalar;
}

interface CloudbuildV1Volume {
  name?: Scalar;
  path?: Scalar;
}

interface CloudbuildV1ConnectedRepository {
  dir?: Scalar;
  /** Required. */
  repository?: Scalar;
  /** Required. */
  revision?: Scalar;
}

interface CloudbuildV1DeveloperConnectConfig {
  /** Required. */
  dir?: Scalar;
  /** Required. */
  gitRepositoryLink?: Scalar;
  /** Required. */
  revision?: Scalar;
}

interface CloudbuildV1GitSource {
  dir?: Scalar;
  revision?: Scalar;
  /** Required. */
  url?: Scalar;
}

interface CloudbuildV1StorageSource {
  bucket?: Scalar;
  generation?: Numeric;
  /** Required. */
  object?: Scalar;
  sourceFetcher?: 'GSUTIL' | 'GCS_FETCHER' | Unspecified | Open;
}

interface CloudbuildV1StorageSourceManifest {
  /** Required. */
  bucket?: Scalar;
  generation?: Numeric;
  /** Required. */
  object?: Scalar;
}

interface CloudbuildV1StepResult {
  attestationContent?: Scalar;
  attestationType?: Scalar;
  /** Required. */
  name?: Scalar;
}

interface CloudfunctionsV2RepoSource {
  branchName?: Scalar;
  commitSha?: Scalar;
  dir?: Scalar;
  projectId?: Scalar;
  repoName?: Scalar;
  tagName?: Scalar;
}

interface CloudfunctionsV2StorageSource {
  bucket?: Scalar;
  generation?: Numeric;
  object?: Scalar;
  sourceUploadUrl?: Scalar;
}

interface CloudfunctionsV1Retry {
  [key: string]: never;
}

interface CloudfunctionsV2SecretVersion {
  path?: Scalar;
  version?: Scalar;
}

interface CloudidentityV1MembershipRoleRestrictionEvaluation {
  [key: string]: never;
}

interface CloudtasksV2Header {
  key?: Scalar;
  value?: Scalar;
}

interface CloudtasksV2PathOverride {
  path?: Scalar;
}

interface CloudtasksV2QueryOverride {
  queryParams?: Scalar;
}

interface ComposerV1AirflowMetadataRetentionPolicyConfig {
  retentionDays?: Numeric;
  retentionMode?: 'RETENTION_MODE_ENABLED' | 'RETENTION_MODE_DISABLED' | Unspecified | Open;
}

interface ComposerV1TaskLogsRetentionConfig {
  storageMode?: 'CLOUD_LOGGING_AND_CLOUD_STORAGE' | 'CLOUD_LOGGING_ONLY' | Unspecified | Open;
}

interface ComposerV1CidrBlock {
  cidrBlock?: Scalar;
  displayName?: Scalar;
}

interface ComposerV1IPAllocationPolicy {
  clusterIpv4CidrBlock?: Scalar;
  clusterSecondaryRangeName?: Scalar;
  servicesIpv4CidrBlock?: Scalar;
  servicesSecondaryRangeName?: Scalar;
  useIpAliases?: Flag;
}

interface ComposerV1NetworkingConfig {
  connectionType?: 'VPC_PEERING' | 'PRIVATE_SERVICE_CONNECT' | Unspecified | Open;
}

interface ComposerV1PrivateClusterConfig {
  enablePrivateEndpoint?: Flag;
  masterIpv4CidrBlock?: Scalar;
}

interface ComposerV1ScheduledSnapshotsConfig {
  enabled?: Flag;
  snapshotCreationSchedule?: Scalar;
  snapshotLocation?: Scalar;
  timeZone?: Scalar;
}

interface ComposerV1AirflowRbacConfig {
  /** Required. */
  bindings?: List<ComposerV1AirflowRbacBinding>;
}

interface ComposerV1CloudDataLineageIntegration {
  enabled?: Flag;
}

interface ComposerV1AllowedIpRange {
  description?: Scalar;
  value?: Scalar;
}

interface ComposerV1DagProcessorResource {
  count?: Numeric;
  cpu?: Numeric;
  memoryGb?: Numeric;
  storageGb?: Numeric;
}

interface ComposerV1SchedulerResource {
  count?: Numeric;
  cpu?: Numeric;
  memoryGb?: Numeric;
  storageGb?: Numeric;
}

interface ComposerV1TriggererResource {
  count?: Numeric;
  cpu?: Numeric;
  memoryGb?: Numeric;
}

interface ComposerV1WebServerResource {
  cpu?: Numeric;
  memoryGb?: Numeric;
  storageGb?: Numeric;
}

interface ComposerV1WorkerResource {
  cpu?: Numeric;
  maxCount?: Numeric;
  memoryGb?: Numeric;
  minCount?: Numeric;
  storageGb?: Numeric;
}

interface ComputeV1BackendServiceHAPolicyLeaderNetworkEndpoint {
  instance?: Scalar;
}

interface ComputeV1AllocationAggregateReservationReservedResourceInfoAccelerator {
  acceleratorCount?: Numeric;
  acceleratorType?: Scalar;
}

interface ComputeV1AllocationSpecificSKUAllocationAllocatedInstancePropertiesReservedDisk {
  diskSizeGb?: Numeric;
  interface?: 'NVME' | 'SCSI' | Open;
}

interface ComputeV1StatefulPolicyPreservedStateDiskDevice {
  autoDelete?: 'NEVER' | 'ON_PERMANENT_INSTANCE_DELETION' | Open;
}

interface ComputeV1StatefulPolicyPreservedStateNetworkIp {
  autoDelete?: 'NEVER' | 'ON_PERMANENT_INSTANCE_DELETION' | Open;
}

interface ComputeV1SecurityPolicyAdaptiveProtectionConfigLayer7DdosDefenseConfigThresholdConfig {
  autoDeployConfidenceThreshold?: Numeric;
  autoDeployExpirationSec?: Numeric;
  autoDeployImpactedBaselineThreshold?: Numeric;
  autoDeployLoadThreshold?: Numeric;
  detectionAbsoluteQps?: Numeric;
  detectionLoadThreshold?: Numeric;
  detectionRelativeToBaselineQps?: Numeric;
  name?: Scalar;
  trafficGranularityConfigs?: List<ComputeV1SecurityPolicyAdaptiveProtectionConfigLayer7DdosDefenseConfigThresholdConfigTrafficGranularityConfig>;
}

interface ComputeV1SecurityPolicyRuleHttpHeaderActionHttpHeaderOption {
  headerName?: Scalar;
  headerValue?: Scalar;
}

interface ComputeV1SecurityPolicyRuleMatcherConfig {
  srcIpRanges?: List<Scalar>;
}

interface ComputeV1Expr {
  description?: Scalar;
  expression?: Scalar;
  location?: Scalar;
  title?: Scalar;
}

interface ComputeV1SecurityPolicyRuleMatcherExprOptions {
  recaptchaOptions?: ComputeV1SecurityPolicyRuleMatcherExprOptionsRecaptchaOptions | Open;
}

interface ComputeV1SecurityPolicyRuleNetworkMatcherUserDefinedFieldMatch {
  name?: Scalar;
  values?: List<Scalar>;
}

interface ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusion {
  requestBodiesToExclude?: List<ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusionFieldParams>;
  requestCookiesToExclude?: List<ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusionFieldParams>;
  requestHeadersToExclude?: List<ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusionFieldParams>;
  requestQueryParamsToExclude?: List<ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusionFieldParams>;
  requestUrisToExclude?: List<ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusionFieldParams>;
  targetRuleIds?: List<Scalar>;
  targetRuleSet?: Scalar;
}

interface ComputeV1SecurityPolicyRuleRateLimitOptionsThreshold {
  count?: Numeric;
  intervalSec?: Numeric;
}

interface ComputeV1SecurityPolicyRuleRateLimitOptionsEnforceOnKeyConfig {
  enforceOnKeyName?: Scalar;
  enforceOnKeyType?: 'ALL' | 'ASN' | 'HTTP_COOKIE' | 'HTTP_HEADER' | 'HTTP_PATH' | 'IP' | 'REGION_CODE' | 'SNI' | 'TLS_JA3_FINGERPRINT' | 'TLS_JA4_FINGERPRINT' | 'USER_IP' | 'XFF_IP' | Open;
}

interface ComputeV1CachePolicyCacheKeyPolicy {
  excludedQueryParameters?: List<Scalar>;
  includeHost?: Flag;
  includeProtocol?: Flag;
  includeQueryString?: Flag;
  includedCookieNames?: List<Scalar>;
  includedHeaderNames?: List<Scalar>;
  includedQueryParameters?: List<Scalar>;
}

interface ComputeV1CachePolicyNegativeCachingPolicy {
  code?: Numeric;
  ttl?: ComputeV1Duration | Open;
}

interface ComputeV1HttpFaultAbort {
  httpStatus?: Numeric;
  percentage?: Numeric;
}

interface ComputeV1HttpFaultDelay {
  fixedDelay?: ComputeV1Duration | Open;
  percentage?: Numeric;
}

interface ComputeV1RegexRewrite {
  /** Required. */
  pathPattern?: Scalar;
  /** Required. */
  pathSubstitution?: Scalar;
}

interface ComputeV1HttpRouteRuleMatch {
  fullPathMatch?: Scalar;
  headerMatches?: List<ComputeV1HttpHeaderMatch>;
  ignoreCase?: Flag;
  metadataFilters?: List<ComputeV1MetadataFilter>;
  pathTemplateMatch?: Scalar;
  prefixMatch?: Scalar;
  queryParameterMatches?: List<ComputeV1HttpQueryParameterMatch>;
  regexMatch?: Scalar;
}

interface ContainerV1RayClusterLoggingConfig {
  enabled?: Flag;
}

interface ContainerV1RayClusterMonitoringConfig {
  enabled?: Flag;
}

interface ContainerV1DailyMaintenanceWindow {
  startTime?: Scalar;
}

interface ContainerV1TimeWindow {
  endTime?: string | null;
  maintenanceExclusionOptions?: ContainerV1MaintenanceExclusionOptions | Open;
  startTime?: string | null;
}

interface ContainerV1RecurringMaintenanceWindow {
  delayUntil?: ContainerV1Date | Open;
  /** Required. */
  recurrence?: Scalar;
  /** Required. */
  windowDuration?: Seconds;
  /** Required. */
  windowStartTime?: ContainerV1TimeOfDay | Open;
}

interface ContainerV1RecurringTimeWindow {
  recurrence?: Scalar;
  window?: ContainerV1TimeWindow | Open;
}

interface ContainerV1AutoMonitoringConfig {
  scope?: 'ALL' | 'NONE' | Unspecified | Open;
}

interface ContainerV1GPUDriverInstallationConfig {
  gpuDriverVersion?: 'INSTALLATION_DISABLED' | 'DEFAULT' | 'LATEST' | 'SPECIFIC' | Unspecified | Open;
  specificVersion?: Scalar;
}

interface ContainerV1GPUSharingConfig {
  gpuSharingStrategy?: 'TIME_SHARING' | 'MPS' | Unspecified | Open;
  maxSharedClientsPerGpu?: Numeric;
}

interface ContainerV1PrivateRegistryAccessConfig {
  certificateAuthorityDomainConfig?: List<ContainerV1CertificateAuthorityDomainConfig>;
  enabled?: Flag;
}

interface ContainerV1RegistryHostConfig {
  hosts?: List<ContainerV1HostConfig>;
  server?: Scalar;
}

interface ContainerV1WritableCgroups {
  enabled?: Flag;
}

interface ContainerV1CrashLoopBackOffConfig {
  maxContainerRestartPeriod?: Scalar;
}

interface ContainerV1EvictionMinimumReclaim {
  imagefsAvailable?: Scalar;
  imagefsInodesFree?: Scalar;
  memoryAvailable?: Scalar;
  nodefsAvailable?: Scalar;
  nodefsInodesFree?: Scalar;
  pidAvailable?: Scalar;
}

interface ContainerV1EvictionSignals {
  imagefsAvailable?: Scalar;
  imagefsInodesFree?: Scalar;
  memoryAvailable?: Scalar;
  nodefsAvailable?: Scalar;
  nodefsInodesFree?: Scalar;
  pidAvailable?: Scalar;
}

interface ContainerV1EvictionGracePeriod {
  imagefsAvailable?: Scalar;
  imagefsInodesFree?: Scalar;
  memoryAvailable?: Scalar;
  nodefsAvailable?: Scalar;
  nodefsInodesFree?: Scalar;
  pidAvailable?: Scalar;
}

interface ContainerV1MemoryManager {
  policy?: Scalar;
}

interface ContainerV1ReservedResourcesConfig {
  cpuReservedMillicore?: Numeric;
  memoryReservedMib?: Numeric;
}

interface ContainerV1TopologyManager {
  policy?: Scalar;
  scope?: Scalar;
}

interface ContainerV1AccurateTimeConfig {
  enablePtpKvmTimeSync?: Flag;
}

interface ContainerV1EtcHostsEntry {
  host?: Scalar;
  ip?: Scalar;
}

interface ContainerV1ResolvedConfEntry {
  key?: Scalar;
  value?: List<Scalar>;
}

interface ContainerV1CustomNodeInit {
  initScript?: ContainerV1InitScript | Open;
}

interface ContainerV1DiskIoScheduler {
  nodeAttachedDiskIoScheduler?: Scalar;
  nodeSystemIoScheduler?: Scalar;
}

interface ContainerV1HugepagesConfig {
  hugepageSize1g?: Numeric;
  hugepageSize2m?: Numeric;
}

interface ContainerV1KernelOverrides {
  kernelCommandlineOverrides?: ContainerV1KernelCommandlineOverrides | Open;
  lruGen?: ContainerV1LRUGen | Open;
}

interface ContainerV1NodeKernelModuleLoading {
  policy?: 'ENFORCE_SIGNED_MODULES' | 'DO_NOT_ENFORCE_SIGNED_MODULES' | Unspecified | Open;
}

interface ContainerV1NodeVfioConfig {
  dmaEntryLimit?: Numeric;
}

interface ContainerV1SwapConfig {
  bootDiskProfile?: ContainerV1BootDiskProfile | Open;
  dedicatedLocalSsdProfile?: ContainerV1DedicatedLocalSsdProfile | Open;
  enabled?: Flag;
  encryptionConfig?: ContainerV1EncryptionConfig | Open;
  ephemeralLocalSsdProfile?: ContainerV1EphemeralLocalSsdProfile | Open;
}

interface ContainerV1LoggingVariantConfig {
  variant?: 'DEFAULT' | 'MAX_THROUGHPUT' | Unspecified | Open;
}

interface ContainerV1NodeAffinity {
  key?: Scalar;
  operator?: 'IN' | 'NOT_IN' | Unspecified | Open;
  values?: List<Scalar>;
}

interface ContainerV1Filter {
  eventType?: List<'UPGRADE_AVAILABLE_EVENT' | 'UPGRADE_EVENT' | 'SECURITY_BULLETIN_EVENT' | 'UPGRADE_INFO_EVENT' | Unspecified>;
}

interface ContainerV1AutoscaledRolloutPolicy {
  waitForDrainDuration?: Seconds;
}

interface ContainerV1StandardRolloutPolicy {
  batchNodeCount?: Numeric;
  batchPercentage?: Numeric;
  batchSoakDuration?: Seconds;
}

interface ContaineranalysisV1FindingLocation {
  filePath?: Scalar;
  lineNumber?: Numeric;
}

interface ContaineranalysisV1MaliciousContentLLMResult {
  maxSeverity?: 'CRITICAL' | 'HIGH' | Unspecified | Open;
  modelId?: Scalar;
  scanStatus?: 'PERFORMED' | 'NOT_PERFORMED' | Unspecified | Open;
  tokenUsage?: ContaineranalysisV1TokenUsage | Open;
}

interface ContaineranalysisV1MaliciousContentStaticResult {
  maxSeverity?: 'CRITICAL' | 'HIGH' | Unspecified | Open;
  scanStatus?: 'PERFORMED' | 'NOT_PERFORMED' | Unspecified | Open;
}

interface ContaineranalysisV1MalwareScanResult {
  scanStatus?: 'PERFORMED' | 'NOT_PERFORMED' | Unspecified | Open;
  verdict?: 'PASSED' | 'FAILED' | Unspecified | Open;
}

interface ContaineranalysisV1WorkspacePolicyResult {
  scanStatus?: 'PERFORMED' | 'NOT_PERFORMED' | Unspecified | Open;
  verdict?: 'PASSED' | 'FAILED' | Unspecified | Open;
}

interface ContaineranalysisV1SlsaProvenanceV1 {
  buildDefinition?: ContaineranalysisV1BuildDefinition | Open;
  runDetails?: ContaineranalysisV1RunDetails | Open;
}

interface ContaineranalysisV1Subject {
  digest?: Mapping<Scalar> | Open;
  name?: Scalar;
}

interface ContaineranalysisV1BuilderConfig {
  id?: Scalar;
}

interface ContaineranalysisV1Metadata {
  buildFinishedOn?: string | null;
  buildInvocationId?: Scalar;
  buildStartedOn?: string | null;
  completeness?: ContaineranalysisV1Completeness | Open;
  reproducible?: Flag;
}

interface ContaineranalysisV1Recipe {
  arguments?: List<Mapping<unknown>>;
  definedInMaterial?: Numeric;
  entryPoint?: Scalar;
  environment?: List<Mapping<unknown>>;
  type?: Scalar;
}

interface ContaineranalysisV1SlsaProvenance {
  builder?: ContaineranalysisV1SlsaBuilder | Open;
  materials?: List<ContaineranalysisV1Material>;
  metadata?: ContaineranalysisV1SlsaMetadata | Open;
  recipe?: ContaineranalysisV1SlsaRecipe | Open;
}

interface ContaineranalysisV1SlsaProvenanceZeroTwo {
  buildConfig?: Mapping<unknown> | Open;
  buildType?: Scalar;
  builder?: ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaBuilder | Open;
  invocation?: ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaInvocation | Open;
  materials?: List<ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaMaterial>;
  metadata?: ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaMetadata | Open;
}

interface ContaineranalysisV1Artifact {
  checksum?: Scalar;
  id?: Scalar;
  names?: List<Scalar>;
}

interface ContaineranalysisV1Command {
  args?: List<Scalar>;
  dir?: Scalar;
  env?: List<Scalar>;
  id?: Scalar;
  /** Required. */
  name?: Scalar;
  waitFor?: List<Scalar>;
}

interface ContaineranalysisV1Source {
  additionalContexts?: List<ContaineranalysisV1SourceContext>;
  artifactStorageSourceUri?: Scalar;
  context?: ContaineranalysisV1SourceContext | Open;
  fileHashes?: Mapping<ContaineranalysisV1FileHashes | Open> | Open;
}

interface ContaineranalysisV1SbomReferenceIntotoPredicate {
  digest?: Mapping<Scalar> | Open;
  location?: Scalar;
  mimeType?: Scalar;
  referrerId?: Scalar;
}

interface ContaineranalysisV1GrafeasV1FileLocation {
  filePath?: Scalar;
  layerDetails?: ContaineranalysisV1LayerDetails | Open;
  lineNumber?: Numeric;
}

interface ContaineranalysisV1Category {
  categoryId?: Scalar;
  name?: Scalar;
}

interface ContaineranalysisV1Identity {
  revision?: Numeric;
  updateId?: Scalar;
}

interface ContaineranalysisV1CISAKnownExploitedVulnerabilities {
  knownRansomwareCampaignUse?: Scalar;
}

interface ContaineranalysisV1ExploitPredictionScoringSystem {
  percentile?: Numeric;
  score?: Numeric;
}

interface ContaineranalysisV1Justification {
  details?: Scalar;
  justificationType?: 'COMPONENT_NOT_PRESENT' | 'VULNERABLE_CODE_NOT_PRESENT' | 'VULNERABLE_CODE_NOT_IN_EXECUTE_PATH' | 'VULNERABLE_CODE_CANNOT_BE_CONTROLLED_BY_ADVERSARY' | 'INLINE_MITIGATIONS_ALREADY_EXIST' | Unspecified | Open;
}

interface ContaineranalysisV1RelatedUrl {
  label?: Scalar;
  url?: Scalar;
}

interface ContaineranalysisV1Remediation {
  details?: Scalar;
  remediationType?: 'MITIGATION' | 'NO_FIX_PLANNED' | 'NONE_AVAILABLE' | 'VENDOR_FIX' | 'WORKAROUND' | Unspecified | Open;
  remediationUri?: ContaineranalysisV1RelatedUrl | Open;
}

interface DataprocV1NodeGroup {
  labels?: Mapping<Scalar> | Open;
  name?: Scalar;
  nodeGroupConfig?: DataprocV1InstanceGroupConfig | Open;
  /** Required. */
  roles?: List<'DRIVER' | Unspecified>;
}

interface DataprocV1Metric {
  metricOverrides?: List<Scalar>;
  /** Required. */
  metricSource?: 'MONITORING_AGENT_DEFAULTS' | 'HDFS' | 'SPARK' | 'YARN' | 'SPARK_HISTORY_SERVER' | 'HIVESERVER2' | 'HIVEMETASTORE' | 'FLINK' | Unspecified | Open;
}

interface DataprocV1ConfidentialInstanceConfig {
  confidentialInstanceType?: 'SEV' | 'SEV_SNP' | 'TDX' | Unspecified | Open;
  enableConfidentialCompute?: Flag;
}

interface DataprocV1MultiZoneConfig {
  targetShape?: 'ANY' | Unspecified | Open;
}

interface DataprocV1NodeGroupAffinity {
  /** Required. */
  nodeGroupUri?: Scalar;
}

interface DataprocV1ReservationAffinity {
  consumeReservationType?: 'NO_RESERVATION' | 'ANY_RESERVATION' | 'SPECIFIC_RESERVATION' | Unspecified | Open;
  key?: Scalar;
  values?: List<Scalar>;
}

interface DataprocV1ShieldedInstanceConfig {
  enableIntegrityMonitoring?: Flag;
  enableSecureBoot?: Flag;
  enableVtpm?: Flag;
}

interface DataprocV1NamespacedGkeDeploymentTarget {
  clusterNamespace?: Scalar;
  targetGkeCluster?: Scalar;
}

interface DataprocV1GkeNodePoolTarget {
  /** Required. */
  nodePool?: Scalar;
  nodePoolConfig?: DataprocV1GkeNodePoolConfig | Open;
  /** Required. */
  roles?: List<'DEFAULT' | 'CONTROLLER' | 'SPARK_DRIVER' | 'SPARK_EXECUTOR' | Unspecified>;
}

interface DataprocV1AcceleratorConfig {
  acceleratorCount?: Numeric;
  acceleratorTypeUri?: Scalar;
}

interface DataprocV1DiskConfig {
  attachedDiskConfigs?: List<DataprocV1AttachedDiskConfig>;
  bootDiskProvisionedIops?: Numeric;
  bootDiskProvisionedThroughput?: Numeric;
  bootDiskSizeGb?: Numeric;
  bootDiskType?: Scalar;
  localSsdInterface?: Scalar;
  numLocalSsds?: Numeric;
}

interface DataprocV1InstanceFlexibilityPolicy {
  instanceSelectionList?: List<DataprocV1InstanceSelection>;
  provisioningModelMix?: DataprocV1ProvisioningModelMix | Open;
}

interface DataprocV1StartupConfig {
  requiredRegistrationFraction?: Numeric;
}

interface DataprocV1IdentityConfig {
  enableSsh?: Flag;
  /** Required. */
  userServiceAccountMapping?: Mapping<Scalar> | Open;
}

interface DataprocV1KerberosConfig {
  crossRealmTrustAdminServer?: Scalar;
  crossRealmTrustKdc?: Scalar;
  crossRealmTrustRealm?: Scalar;
  crossRealmTrustSharedPasswordUri?: Scalar;
  enableKerberos?: Flag;
  kdcDbKeyUri?: Scalar;
  keyPasswordUri?: Scalar;
  keystorePasswordUri?: Scalar;
  keystoreUri?: Scalar;
  kmsKeyUri?: Scalar;
  realm?: Scalar;
  rootPrincipalPasswordUri?: Scalar;
  tgtLifetimeHours?: Numeric;
  truststorePasswordUri?: Scalar;
  truststoreUri?: Scalar;
}

interface DataprocV1SparkHistoryServerConfig {
  dataprocCluster?: Scalar;
}

interface DataprocV1KubernetesSoftwareConfig {
  componentVersion?: Mapping<Scalar> | Open;
  properties?: Mapping<Scalar> | Open;
}

interface DatastreamV1MongodbDatabase {
  collections?: List<DatastreamV1MongodbCollection>;
  database?: Scalar;
}

interface DatastreamV1MysqlDatabase {
  database?: Scalar;
  mysqlTables?: List<DatastreamV1MysqlTable>;
}

interface DatastreamV1OracleSchema {
  oracleTables?: List<DatastreamV1OracleTable>;
  schema?: Scalar;
}

interface DatastreamV1PostgresqlSchema {
  postgresqlTables?: List<DatastreamV1PostgresqlTable>;
  schema?: Scalar;
}

interface DatastreamV1SourceObject {
  /** Required. */
  objectName?: Scalar;
  properties?: List<DatastreamV1SourceProperty>;
}

interface DatastreamV1SalesforceObject {
  fields?: List<DatastreamV1SalesforceField>;
  objectName?: Scalar;
}

interface DatastreamV1SpannerSchema {
  /** Required. */
  schema?: Scalar;
  tables?: List<DatastreamV1SpannerTable>;
}

interface DatastreamV1SqlServerSchema {
  schema?: Scalar;
  tables?: List<DatastreamV1SqlServerTable>;
}

interface DatastreamV1AppendOnly {
  [key: string]: never;
}

interface DatastreamV1BlmtConfig {
  /** Required. */
  bucket?: Scalar;
  /** Required. */
  connectionName?: Scalar;
  /** Required. */
  fileFormat?: 'PARQUET' | Unspecified | Open;
  rootPath?: Scalar;
  /** Required. */
  tableFormat?: 'ICEBERG' | Unspecified | Open;
}

interface DatastreamV1Merge {
  [key: string]: never;
}

interface DatastreamV1SingleTargetDataset {
  datasetId?: Scalar;
}

interface DatastreamV1SourceHierarchyDatasets {
  datasetTemplate?: DatastreamV1DatasetTemplate | Open;
  projectId?: Scalar;
}

interface DatastreamV1AvroFileFormat {
  [key: string]: never;
}

interface DatastreamV1JsonFileFormat {
  compression?: 'NO_COMPRESSION' | 'GZIP' | Unspecified | Open;
  schemaFileFormat?: 'NO_SCHEMA_FILE' | 'AVRO_SCHEMA_FILE' | Unspecified | Open;
}

interface DatastreamV1BigQueryClustering {
  /** Required. */
  columns?: List<Scalar>;
}

interface DatastreamV1BigQueryPartitioning {
  ingestionTimePartition?: DatastreamV1IngestionTimePartition | Open;
  integerRangePartition?: DatastreamV1IntegerRangePartition | Open;
  requirePartitionFilter?: Flag;
  timeUnitPartition?: DatastreamV1TimeUnitPartition | Open;
}

interface DatastreamV1SourceObjectIdentifier {
  mongodbIdentifier?: DatastreamV1MongodbObjectIdentifier | Open;
  mysqlIdentifier?: DatastreamV1MysqlObjectIdentifier | Open;
  oracleIdentifier?: DatastreamV1OracleObjectIdentifier | Open;
  postgresqlIdentifier?: DatastreamV1PostgresqlObjectIdentifier | Open;
  salesforceIdentifier?: DatastreamV1SalesforceObjectIdentifier | Open;
  spannerIdentifier?: DatastreamV1SpannerObjectIdentifier | Open;
  sqlServerIdentifier?: DatastreamV1SqlServerObjectIdentifier | Open;
}

interface DatastreamV1BinaryLogPosition {
  [key: string]: never;
}

interface DatastreamV1Gtid {
  [key: string]: never;
}

interface DatastreamV1BinaryLogParser {
  logFileDirectories?: DatastreamV1LogFileDirectories | Open;
  oracleAsmLogFileAccess?: DatastreamV1OracleAsmLogFileAccess | Open;
}

interface DatastreamV1DropLargeObjects {
  [key: string]: never;
}

interface DatastreamV1LogMiner {
  [key: string]: never;
}

interface DatastreamV1StreamLargeObjects {
  [key: string]: never;
}

interface DatastreamV1SqlServerChangeTables {
  ddlConfig?: DatastreamV1SqlServerDdlConfig | Open;
}

interface DatastreamV1SqlServerTransactionLogs {
  [key: string]: never;
}

interface DnsV2RRSetRoutingPolicyGeoPolicyGeoPolicyItem {
  kind?: Scalar;
  location?: Scalar;
  rrdatas?: List<Scalar>;
  signatureRrdatas?: List<Scalar>;
}

interface DnsV2RRSetRoutingPolicyWrrPolicyWrrPolicyItem {
  kind?: Scalar;
  rrdatas?: List<Scalar>;
  signatureRrdatas?: List<Scalar>;
  weight?: Numeric;
}

interface DnsV1RRSetRoutingPolicyGeoPolicyGeoPolicyItem {
  location?: Scalar;
  rrdatas?: List<Scalar>;
  signatureRrdatas?: List<Scalar>;
  healthCheckedTargets?: DnsV1RRSetRoutingPolicyHealthCheckTargets | Open;
}

interface DnsV1RRSetRoutingPolicyWrrPolicyWrrPolicyItem {
  rrdatas?: List<Scalar>;
  signatureRrdatas?: List<Scalar>;
  weight?: Numeric;
  healthCheckedTargets?: DnsV1RRSetRoutingPolicyHealthCheckTargets | Open;
}

interface DnsV1RRSetRoutingPolicyHealthCheckTargets {
  externalEndpoints?: List<Scalar>;
  internalLoadBalancers?: List<DnsV1RRSetRoutingPolicyLoadBalancerTarget>;
}

interface FirestoreV1SearchGeoSpec {
  geoJsonIndexingDisabled?: Flag;
}

interface FirestoreV1SearchTextSpec {
  /** Required. */
  indexSpecs?: List<FirestoreV1SearchTextIndexSpec>;
}

interface FirestoreV1FlatIndex {
  [key: string]: never;
}

interface IamV1IntermediateCA {
  pemCertificate?: Scalar;
}

interface IamV1TrustAnchor {
  pemCertificate?: Scalar;
}

interface IapV1PolicyName {
  id?: Scalar;
  region?: Scalar;
  type?: Scalar;
}

interface IapV1Resource {
  expectedNextState?: Mapping<unknown> | Open;
  labels?: Mapping<Scalar> | Open;
  locations?: List<Scalar>;
  name?: Scalar;
  nextStateOfTags?: IapV1NextStateOfTags | Open;
  service?: Scalar;
  type?: Scalar;
}

interface IapV1OAuth2 {
  clientId?: Scalar;
  clientSecret?: Scalar;
}

interface MemorystoreV1TimeOfDay {
  hours?: Numeric;
  minutes?: Numeric;
  nanos?: Numeric;
  seconds?: Numeric;
}

interface MemorystoreV1PscConnection {
  /** Required. */
  forwardingRule?: Scalar;
  /** Required. */
  ipAddress?: Scalar;
  /** Required. */
  network?: Scalar;
  port?: Numeric;
  projectId?: unknown;
  /** Required. */
  pscConnectionId?: Scalar;
  /** Required. */
  serviceAttachment?: Scalar;
}

interface MonitoringV3Aggregation {
  alignmentPeriod?: Seconds;
  crossSeriesReducer?: 'REDUCE_NONE' | 'REDUCE_MEAN' | 'REDUCE_MIN' | 'REDUCE_MAX' | 'REDUCE_SUM' | 'REDUCE_STDDEV' | 'REDUCE_COUNT' | 'REDUCE_COUNT_TRUE' | 'REDUCE_COUNT_FALSE' | 'REDUCE_FRACTION_TRUE' | 'REDUCE_PERCENTILE_99' | 'REDUCE_PERCENTILE_95' | 'REDUCE_PERCENTILE_50' | 'REDUCE_PERCENTILE_05' | Open;
  groupByFields?: List<Scalar>;
  perSeriesAligner?: 'ALIGN_NONE' | 'ALIGN_DELTA' | 'ALIGN_RATE' | 'ALIGN_INTERPOLATE' | 'ALIGN_NEXT_OLDER' | 'ALIGN_MIN' | 'ALIGN_MAX' | 'ALIGN_MEAN' | 'ALIGN_COUNT' | 'ALIGN_SUM' | 'ALIGN_STDDEV' | 'ALIGN_COUNT_TRUE' | 'ALIGN_COUNT_FALSE' | 'ALIGN_FRACTION_TRUE' | 'ALIGN_PERCENTILE_99' | 'ALIGN_PERCENTILE_95' | 'ALIGN_PERCENTILE_50' | 'ALIGN_PERCENTILE_05' | 'ALIGN_PERCENT_CHANGE' | Open;
}

interface MonitoringV3Trigger {
  count?: Numeric;
  percent?: Numeric;
}

interface MonitoringV3BooleanTest {
  /** Required. */
  column?: Scalar;
}

interface MonitoringV3Daily {
  executionTime?: MonitoringV3TimeOfDay | Open;
  /** Required. */
  periodicity?: Numeric;
}

interface MonitoringV3Hourly {
  minuteOffset?: Numeric;
  /** Required. */
  periodicity?: Numeric;
}

interface MonitoringV3Minutes {
  /** Required. */
  periodicity?: Numeric;
}

interface MonitoringV3RowCountTest {
  /** Required. */
  comparison?: 'COMPARISON_GT' | 'COMPARISON_GE' | 'COMPARISON_LT' | 'COMPARISON_LE' | 'COMPARISON_EQ' | 'COMPARISON_NE' | Unspecified | Open;
  /** Required. */
  threshold?: Numeric;
}

interface MonitoringV3ForecastOptions {
  /** Required. */
  forecastHorizon?: Seconds;
}

interface MonitoringV1OpsAnalyticsQuery {
  sql?: Scalar;
}

interface MonitoringV1TimeSeriesFilter {
  aggregation?: MonitoringV1Aggregation | Open;
  /** Required. */
  filter?: Scalar;
  pickTimeSeriesFilter?: MonitoringV1PickTimeSeriesFilter | Open;
  secondaryAggregation?: MonitoringV1Aggregation | Open;
  statisticalTimeSeriesFilter?: MonitoringV1StatisticalTimeSeriesFilter | Open;
}

interface MonitoringV1TimeSeriesFilterRatio {
  denominator?: MonitoringV1RatioPart | Open;
  numerator?: MonitoringV1RatioPart | Open;
  pickTimeSeriesFilter?: MonitoringV1PickTimeSeriesFilter | Open;
  secondaryAggregation?: MonitoringV1Aggregation | Open;
  statisticalTimeSeriesFilter?: MonitoringV1StatisticalTimeSeriesFilter | Open;
}

interface MonitoringV1TraceQuery {
  resourceContainer?: Scalar;
  spanDataValue?: 'SPAN_COUNT' | 'SPAN_DURATION' | 'SPAN_DURATION_PERCENTILES' | Unspecified | Open;
  spanFilters?: MonitoringV1SpanFilters | Open;
}

interface MonitoringV1AlertChart {
  /** Required. */
  name?: Scalar;
}

interface MonitoringV1Empty {
  [key: string]: never;
}

interface MonitoringV1CollapsibleGroup {
  collapsed?: Flag;
}

interface MonitoringV1ErrorReportingPanel {
  projectNames?: List<Scalar>;
  services?: List<Scalar>;
  versions?: List<Scalar>;
}

interface MonitoringV1FilterControl {
  templateVariable?: Scalar;
}

interface MonitoringV1IncidentList {
  monitoredResources?: List<MonitoringV1MonitoredResource>;
  policyNames?: List<Scalar>;
}

interface MonitoringV1LogsPanel {
  filter?: Scalar;
  resourceNames?: List<Scalar>;
}

interface MonitoringV1PieChart {
  /** Required. */
  chartType?: 'PIE' | 'DONUT' | Unspecified | Open;
  /** Required. */
  dataSets?: List<MonitoringV1PieChartDataSet>;
  showLabels?: Flag;
}

interface MonitoringV1Scorecard {
  blankView?: MonitoringV1Empty | Open;
  breakdowns?: List<MonitoringV1Breakdown>;
  dimensions?: List<MonitoringV1Dimension>;
  gaugeView?: MonitoringV1GaugeView | Open;
  measures?: List<MonitoringV1Measure>;
  sparkChartView?: MonitoringV1SparkChartView | Open;
  thresholds?: List<MonitoringV1Threshold>;
  /** Required. */
  timeSeriesQuery?: MonitoringV1TimeSeriesQuery | Open;
}

interface MonitoringV1SectionHeader {
  dividerBelow?: Flag;
  subtitle?: Scalar;
}

interface MonitoringV1SingleViewGroup {
  displayType?: 'DROPDOWN' | 'TAB' | Unspecified | Open;
}

interface MonitoringV1Text {
  content?: Scalar;
  format?: 'MARKDOWN' | 'RAW' | Unspecified | Open;
  style?: MonitoringV1TextStyle | Open;
}

interface MonitoringV1TimeRange {
  absoluteWindow?: MonitoringV1Interval | Open;
  relativeDuration?: Seconds;
}

interface MonitoringV1TimeSeriesTable {
  columnSettings?: List<MonitoringV1ColumnSettings>;
  /** Required. */
  dataSets?: List<MonitoringV1TableDataSet>;
  metricVisualization?: 'NUMBER' | 'BAR' | Unspecified | Open;
}

interface MonitoringV1Treemap {
  /** Required. */
  dataSets?: List<MonitoringV1TreemapDataSet>;
  /** Required. */
  treemapHierarchy?: List<Scalar>;
}

interface MonitoringV1VisibilityCondition {
  templateVariableCondition?: MonitoringV1TemplateVariableCondition | Open;
}

interface MonitoringV1XyChart {
  chartOptions?: MonitoringV1ChartOptions | Open;
  /** Required. */
  dataSets?: List<MonitoringV1DataSet>;
  thresholds?: List<MonitoringV1Threshold>;
  timeshiftDuration?: Seconds;
  xAxis?: MonitoringV1Axis | Open;
  y2Axis?: MonitoringV1Axis | Open;
  yAxis?: MonitoringV1Axis | Open;
}

interface NotebooksV2AccessConfig {
  externalIp?: Scalar;
}

interface OrgpolicyV2GoogleTypeExpr {
  description?: Scalar;
  expression?: Scalar;
  location?: Scalar;
  title?: Scalar;
}

interface OrgpolicyV2PolicySpecPolicyRuleStringValues {
  allowedValues?: List<Scalar>;
  deniedValues?: List<Scalar>;
}

interface PrivatecaV1Subject {
  commonName?: Scalar;
  countryCode?: Scalar;
  locality?: Scalar;
  organization?: Scalar;
  organizationalUnit?: Scalar;
  postalCode?: Scalar;
  province?: Scalar;
  rdnSequence?: List<PrivatecaV1RelativeDistinguishedName>;
  streetAddress?: Scalar;
}

interface PrivatecaV1SubjectAltNames {
  customSans?: List<PrivatecaV1X509Extension>;
  dnsNames?: List<Scalar>;
  emailAddresses?: List<Scalar>;
  ipAddresses?: List<Scalar>;
  uris?: List<Scalar>;
}

interface PrivatecaV1X509Extension {
  critical?: Flag;
  /** Required. */
  objectId?: PrivatecaV1ObjectId | Open;
  /** Required. */
  value?: Scalar;
}

interface PrivatecaV1CaOptions {
  isCa?: Flag;
  maxIssuerPathLength?: Numeric;
}

interface PrivatecaV1KeyUsage {
  baseKeyUsage?: PrivatecaV1KeyUsageOptions | Open;
  extendedKeyUsage?: PrivatecaV1ExtendedKeyUsageOptions | Open;
  unknownExtendedKeyUsages?: List<PrivatecaV1ObjectId>;
}

interface PrivatecaV1NameConstraints {
  critical?: Flag;
  excludedDnsNames?: List<Scalar>;
  excludedEmailAddresses?: List<Scalar>;
  excludedIpRanges?: List<Scalar>;
  excludedUris?: List<Scalar>;
  permittedDnsNames?: List<Scalar>;
  permittedEmailAddresses?: List<Scalar>;
  permittedIpRanges?: List<Scalar>;
  permittedUris?: List<Scalar>;
}

interface PrivatecaV1ObjectId {
  /** Required. */
  objectIdPath?: List<Numeric>;
}

interface PrivilegedaccessmanagerV1ManualApprovalsStep {
  /** Required. */
  approvalsNeeded?: Numeric;
  approverEmailRecipients?: List<Scalar>;
  approvers?: List<PrivilegedaccessmanagerV1AccessControlEntry>;
}

interface PrivilegedaccessmanagerV1PrivilegedAccessGcpIamAccessRoleBinding {
  conditionExpression?: Scalar;
  /** Required. */
  role?: Scalar;
}

interface PubsubV1DelimitedKey {
  delimiter?: Scalar;
  /** Required. */
  keyFields?: List<Scalar>;
}

interface PubsubV1RowKeySchema {
  [key: string]: never;
}

interface PubsubV1UnstructuredInference {
  parameters?: Mapping<unknown> | Open;
}

interface PubsubV1AvroFormat {
  [key: string]: never;
}

interface PubsubV1PubSubAvroFormat {
  [key: string]: never;
}

interface PubsubV1TextFormat {
  delimiter?: Scalar;
}

interface RedisV1TimeOfDay {
  hours?: Numeric;
  minutes?: Numeric;
  nanos?: Numeric;
  seconds?: Numeric;
}

interface RunV2BuildConfiguration {
  buildpacksBuild?: RunV2BuildConfigurationBuildpacksBuild | Open;
  dockerBuild?: RunV2BuildConfigurationDockerBuild | Open;
  environmentVariables?: List<RunV2EnvVar>;
  imageRepositoryUri?: Scalar;
  serviceAccount?: Scalar;
  tags?: List<Scalar>;
  workerConfiguration?: RunV2WorkerConfiguration | Open;
}

interface RunV2EnvVar {
  /** Required. */
  name?: Scalar;
  value?: Scalar;
  valueSource?: RunV2EnvVarSource | Open;
}

interface RunV2Probe {
  failureThreshold?: Numeric;
  grpc?: RunV2GRPCAction | Open;
  httpGet?: RunV2HTTPGetAction | Open;
  initialDelaySeconds?: Numeric;
  periodSeconds?: Numeric;
  tcpSocket?: RunV2TCPSocketAction | Open;
  timeoutSeconds?: Numeric;
}

interface RunV2ContainerPort {
  containerPort?: Numeric;
  name?: Scalar;
}

interface RunV2ResourceRequirements {
  cpuIdle?: Flag;
  limits?: Mapping<Scalar> | Open;
  startupCpuBoost?: Flag;
}

interface RunV2SourceCode {
  cloudStorageSource?: RunV2CloudStorageSource | Open;
  inlinedSource?: RunV2InlinedSource | Open;
}

interface RunV2VolumeMount {
  /** Required. */
  mountPath?: Scalar;
  /** Required. */
  name?: Scalar;
  subPath?: Scalar;
}

interface RunV2SandboxTemplate {
  args?: List<Scalar>;
  command?: List<Scalar>;
  env?: List<RunV2EnvVar>;
  /** Required. */
  image?: Scalar;
  /** Required. */
  name?: Scalar;
  volumeMounts?: List<RunV2VolumeMount>;
  workingDir?: Scalar;
}

interface RunV2CloudSqlInstance {
  instances?: List<Scalar>;
}

interface RunV2EmptyDirVolumeSource {
  medium?: 'MEMORY' | 'DISK' | Unspecified | Open;
  sizeLimit?: Scalar;
}

interface RunV2GCSVolumeSource {
  bucket?: Scalar;
  mountOptions?: List<Scalar>;
  readOnly?: Flag;
}

interface RunV2NFSVolumeSource {
  path?: Scalar;
  readOnly?: Flag;
  server?: Scalar;
}

interface RunV2SecretVolumeSource {
  defaultMode?: Numeric;
  items?: List<RunV2VersionToPath>;
  /** Required. */
  secret?: Scalar;
}

interface RunV2NetworkInterface {
  network?: Scalar;
  subnetwork?: Scalar;
  tags?: List<Scalar>;
}

interface RunV1RevisionSpec {
  containerConcurrency?: Numeric;
  /** Required. */
  containers?: List<RunV1Container>;
  enableServiceLinks?: Flag;
  imagePullSecrets?: List<RunV1LocalObjectReference>;
  nodeSelector?: Mapping<Scalar> | Open;
  runtimeClassName?: Scalar;
  sandboxes?: RunV1SandboxConfiguration | Open;
  serviceAccountName?: Scalar;
  timeoutSeconds?: Numeric;
  volumes?: List<RunV1Volume>;
}

interface SecretmanagerV1Replica {
  customerManagedEncryption?: SecretmanagerV1CustomerManagedEncryption | Open;
  location?: Scalar;
}

interface SpannerV1AutoscalingConfigOverrides {
  autoscalingLimits?: SpannerV1AutoscalingLimits | Open;
  autoscalingTargetHighPriorityCpuUtilizationPercent?: Numeric;
  autoscalingTargetTotalCpuUtilizationPercent?: Numeric;
  disableHighPriorityCpuAutoscaling?: Flag;
  disableTotalCpuAutoscaling?: Flag;
}

interface SpannerV1InstanceReplicaSelection {
  /** Required. */
  location?: Scalar;
  replicaType?: 'READ_WRITE' | 'READ_ONLY' | 'WITNESS' | Unspecified | Open;
}

interface SqladminV1BackupRetentionSettings {
  retainedBackups?: Numeric;
  retentionUnit?: 'COUNT' | Unspecified | Open;
}

interface SqladminV1ConnectionPoolFlags {
  /** Required. */
  name?: Scalar;
  /** Required. */
  value?: Scalar;
}

interface SqladminV1AclEntry {
  expirationTime?: string | null;
  kind?: Scalar;
  name?: Scalar;
  value?: Scalar;
}

interface SqladminV1PscConfig {
  allowedConsumerProjects?: List<Scalar>;
  networkAttachmentUri?: Scalar;
  pscAutoConnectionPolicyEnabled?: Flag;
  pscAutoConnections?: List<SqladminV1PscAutoConnectionConfig>;
  pscAutoDnsEnabled?: Flag;
  pscEnabled?: Flag;
  pscWriteEndpointDnsEnabled?: Flag;
}

interface SqladminV1TargetMetric {
  metric?: Scalar;
  targetValue?: Numeric;
}

interface StorageV1BucketLifecycleRuleAction {
  storageClass?: Scalar;
  type?: Scalar;
}

interface StorageV1BucketLifecycleRuleCondition {
  age?: Numeric;
  createdBefore?: Scalar;
  customTimeBefore?: Scalar;
  daysSinceCustomTime?: Numeric;
  daysSinceNoncurrentTime?: Numeric;
  isLive?: Flag;
  matchesPattern?: Scalar;
  matchesPrefix?: List<Scalar>;
  matchesStorageClass?: List<Scalar>;
  matchesSuffix?: List<Scalar>;
  noncurrentTimeBefore?: Scalar;
  numNewerVersions?: Numeric;
  sizeAboveBytes?: Numeric;
  sizeBelowBytes?: Numeric;
}

interface AccesscontextmanagerV1OsConstraint {
  minimumVersion?: Scalar;
  /** Required. */
  osType?: 'DESKTOP_MAC' | 'DESKTOP_WINDOWS' | 'DESKTOP_LINUX' | 'DESKTOP_CHROME_OS' | 'GOOGLEBOOK_OS' | 'ANDROID' | 'IOS' | Unspecified | Open;
  requireVerifiedChromeOs?: Flag;
}

interface AccesscontextmanagerV1VpcSubNetwork {
  /** Required. */
  network?: Scalar;
  vpcIpSubnetworks?: List<Scalar>;
}

interface AccesscontextmanagerV1EgressSource {
  accessLevel?: Scalar;
  pscEndpoint?: AccesscontextmanagerV1PrivateServiceConnectEndpoint | Open;
  resource?: Scalar;
}

interface AccesscontextmanagerV1ApiOperation {
  methodSelectors?: List<AccesscontextmanagerV1MethodSelector>;
  serviceName?: Scalar;
}

interface AccesscontextmanagerV1IngressSource {
  accessLevel?: Scalar;
  pscEndpoint?: AccesscontextmanagerV1PrivateServiceConnectEndpoint | Open;
  resource?: Scalar;
}

interface AccesscontextmanagerV1Modifier {
  addRequestHeader?: AccesscontextmanagerV1AddRequestHeader | Open;
}

interface AlloydbV1ConnectionsCount {
  targetCount?: Numeric;
}

interface AlloydbV1CpuUtilization {
  utilizationTarget?: Numeric;
}

interface BigqueryV2BigtableColumn {
  encoding?: Scalar;
  fieldName?: Scalar;
  onlyReadLatest?: Flag;
  protoConfig?: BigqueryV2BigtableProtoConfig | Open;
  /** Required. */
  qualifierEncoded?: Scalar;
  qualifierString?: Scalar;
  type?: Scalar;
}

interface BigqueryV2BigtableProtoConfig {
  protoMessageName?: Scalar;
  schemaBundleId?: Scalar;
}

interface BigqueryV2GeneratedExpressionInfo {
  asynchronous?: Flag;
  generationExpression?: Scalar;
  stored?: Flag;
}

interface BigtableadminV2TypeAggregateHyperLogLogPlusPlusUniqueCount {
  [key: string]: never;
}

interface BigtableadminV2TypeAggregateMax {
  [key: string]: never;
}

interface BigtableadminV2TypeAggregateMin {
  [key: string]: never;
}

interface BigtableadminV2TypeAggregateSum {
  [key: string]: never;
}

interface BigtableadminV2TypeBoolEncoding {
  [key: string]: never;
}

interface BigtableadminV2TypeBytesEncoding {
  raw?: BigtableadminV2TypeBytesEncodingRaw | Open;
}

interface BigtableadminV2TypeInt32Encoding {
  bigEndianBytes?: BigtableadminV2TypeInt32EncodingBigEndianBytes | Open;
  orderedCodeBytes?: BigtableadminV2TypeInt32EncodingOrderedCodeBytes | Open;
}

interface BigtableadminV2TypeInt64Encoding {
  bigEndianBytes?: BigtableadminV2TypeInt64EncodingBigEndianBytes | Open;
  orderedCodeBytes?: BigtableadminV2TypeInt64EncodingOrderedCodeBytes | Open;
}

interface BigtableadminV2TypeStringEncoding {
  utf8Bytes?: BigtableadminV2TypeStringEncodingUtf8Bytes | Open;
  utf8Raw?: BigtableadminV2TypeStringEncodingUtf8Raw | Open;
}

interface BigtableadminV2TypeTimestampEncoding {
  unixMicrosInt64?: BigtableadminV2TypeInt64Encoding | Open;
}

interface CloudbuildV1GitSourceRepository {
  developerConnect?: Scalar;
  url?: Scalar;
}

interface ComposerV1AirflowRbacBinding {
  /** Required. */
  members?: List<Scalar>;
  /** Required. */
  role?: Scalar;
}

interface ComputeV1SecurityPolicyAdaptiveProtectionConfigLayer7DdosDefenseConfigThresholdConfigTrafficGranularityConfig {
  enableEachUniqueValue?: Flag;
  type?: 'HTTP_HEADER_HOST' | 'HTTP_PATH' | 'UNSPECIFIED_TYPE' | Open;
  value?: Scalar;
}

interface ComputeV1SecurityPolicyRuleMatcherExprOptionsRecaptchaOptions {
  actionTokenSiteKeys?: List<Scalar>;
  sessionTokenSiteKeys?: List<Scalar>;
}

interface ComputeV1SecurityPolicyRulePreconfiguredWafConfigExclusionFieldParams {
  op?: 'CONTAINS' | 'ENDS_WITH' | 'EQUALS' | 'EQUALS_ANY' | 'STARTS_WITH' | Open;
  val?: Scalar;
}

interface ComputeV1HttpHeaderMatch {
  exactMatch?: Scalar;
  headerName?: Scalar;
  invertMatch?: Flag;
  prefixMatch?: Scalar;
  presentMatch?: Flag;
  rangeMatch?: ComputeV1Int64RangeMatch | Open;
  regexMatch?: Scalar;
  suffixMatch?: Scalar;
}

interface ComputeV1HttpQueryParameterMatch {
  exactMatch?: Scalar;
  name?: Scalar;
  presentMatch?: Flag;
  regexMatch?: Scalar;
}

interface ContainerV1MaintenanceExclusionOptions {
  endTimeBehavior?: 'UNTIL_END_OF_SUPPORT' | Unspecified | Open;
  scope?: 'NO_UPGRADES' | 'NO_MINOR_UPGRADES' | 'NO_MINOR_OR_NODE_UPGRADES' | Open;
}

interface ContainerV1Date {
  day?: Numeric;
  month?: Numeric;
  year?: Numeric;
}

interface ContainerV1TimeOfDay {
  hours?: Numeric;
  minutes?: Numeric;
  nanos?: Numeric;
  seconds?: Numeric;
}

interface ContainerV1CertificateAuthorityDomainConfig {
  fqdns?: List<Scalar>;
  gcpSecretManagerCertificateConfig?: ContainerV1GCPSecretManagerCertificateConfig | Open;
}

interface ContainerV1HostConfig {
  ca?: List<ContainerV1CertificateConfig>;
  capabilities?: List<'HOST_CAPABILITY_PULL' | 'HOST_CAPABILITY_RESOLVE' | 'HOST_CAPABILITY_PUSH' | Unspecified>;
  client?: List<ContainerV1CertificateConfigPair>;
  dialTimeout?: Seconds;
  header?: List<ContainerV1RegistryHeader>;
  host?: Scalar;
  overridePath?: Flag;
}

interface ContainerV1InitScript {
  args?: List<Scalar>;
  gcpSecretManagerSecretUri?: Scalar;
  gcsGeneration?: Numeric;
  gcsUri?: Scalar;
}

interface ContainerV1KernelCommandlineOverrides {
  initOnAlloc?: 'INIT_ON_ALLOC_OFF' | Unspecified | Open;
  specRstackOverflow?: 'SPEC_RSTACK_OVERFLOW_OFF' | Unspecified | Open;
}

interface ContainerV1LRUGen {
  enabled?: Flag;
  minTtlMs?: Numeric;
}

interface ContainerV1BootDiskProfile {
  swapSizeGib?: Numeric;
  swapSizePercent?: Numeric;
}

interface ContainerV1DedicatedLocalSsdProfile {
  diskCount?: Numeric;
}

interface ContainerV1EncryptionConfig {
  disabled?: Flag;
}

interface ContainerV1EphemeralLocalSsdProfile {
  swapSizeGib?: Numeric;
  swapSizePercent?: Numeric;
}

interface ContaineranalysisV1TokenUsage {
  cacheCount?: Numeric;
  candidateCount?: Numeric;
  promptCount?: Numeric;
  thinkingCount?: Numeric;
  toolUsePromptCount?: Numeric;
}

interface ContaineranalysisV1BuildDefinition {
  buildType?: Scalar;
  externalParameters?: Mapping<unknown> | Open;
  internalParameters?: Mapping<unknown> | Open;
  resolvedDependencies?: List<ContaineranalysisV1ResourceDescriptor>;
}

interface ContaineranalysisV1RunDetails {
  builder?: ContaineranalysisV1ProvenanceBuilder | Open;
  byproducts?: List<ContaineranalysisV1ResourceDescriptor>;
  metadata?: ContaineranalysisV1BuildMetadata | Open;
}

interface ContaineranalysisV1Completeness {
  arguments?: Flag;
  environment?: Flag;
  materials?: Flag;
}

interface ContaineranalysisV1SlsaBuilder {
  id?: Scalar;
}

interface ContaineranalysisV1Material {
  digest?: Mapping<Scalar> | Open;
  uri?: Scalar;
}

interface ContaineranalysisV1SlsaMetadata {
  buildFinishedOn?: string | null;
  buildInvocationId?: Scalar;
  buildStartedOn?: string | null;
  completeness?: ContaineranalysisV1SlsaCompleteness | Open;
  reproducible?: Flag;
}

interface ContaineranalysisV1SlsaRecipe {
  arguments?: Mapping<unknown> | Open;
  definedInMaterial?: Numeric;
  entryPoint?: Scalar;
  environment?: Mapping<unknown> | Open;
  type?: Scalar;
}

interface ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaBuilder {
  id?: Scalar;
}

interface ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaInvocation {
  configSource?: ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaConfigSource | Open;
  environment?: Mapping<unknown> | Open;
  parameters?: Mapping<unknown> | Open;
}

interface ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaMaterial {
  digest?: Mapping<Scalar> | Open;
  uri?: Scalar;
}

interface ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaMetadata {
  buildFinishedOn?: string | null;
  buildInvocationId?: Scalar;
  buildStartedOn?: string | null;
  completeness?: ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaCompleteness | Open;
  reproducible?: Flag;
}

interface ContaineranalysisV1SourceContext {
  cloudRepo?: ContaineranalysisV1CloudRepoSourceContext | Open;
  gerrit?: ContaineranalysisV1GerritSourceContext | Open;
  git?: ContaineranalysisV1GitSourceContext | Open;
  labels?: Mapping<Scalar> | Open;
}

interface ContaineranalysisV1FileHashes {
  /** Required. */
  fileHash?: List<ContaineranalysisV1Hash>;
}

interface ContaineranalysisV1LayerDetails {
  baseImages?: List<ContaineranalysisV1BaseImage>;
  chainId?: Scalar;
  command?: Scalar;
  diffId?: Scalar;
  index?: Numeric;
}

interface DataprocV1GkeNodePoolConfig {
  autoscaling?: DataprocV1GkeNodePoolAutoscalingConfig | Open;
  config?: DataprocV1GkeNodeConfig | Open;
  locations?: List<Scalar>;
}

interface DataprocV1AttachedDiskConfig {
  diskSizeGb?: Numeric;
  diskType?: 'HYPERDISK_BALANCED' | 'HYPERDISK_EXTREME' | 'HYPERDISK_ML' | 'HYPERDISK_THROUGHPUT' | Unspecified | Open;
  provisionedIops?: Numeric;
  provisionedThroughput?: Numeric;
  type?: Scalar;
}

interface DataprocV1InstanceSelection {
  diskConfig?: DataprocV1DiskConfig | Open;
  machineTypes?: List<Scalar>;
  rank?: Numeric;
}

interface DataprocV1ProvisioningModelMix {
  standardCapacityBase?: Numeric;
  standardCapacityPercentAboveBase?: Numeric;
}

interface DatastreamV1MongodbCollection {
  collection?: Scalar;
  fields?: List<DatastreamV1MongodbField>;
}

interface DatastreamV1MysqlTable {
  mysqlColumns?: List<DatastreamV1MysqlColumn>;
  table?: Scalar;
}

interface DatastreamV1OracleTable {
  oracleColumns?: List<DatastreamV1OracleColumn>;
  table?: Scalar;
}

interface DatastreamV1PostgresqlTable {
  postgresqlColumns?: List<DatastreamV1PostgresqlColumn>;
  table?: Scalar;
}

interface DatastreamV1SourceProperty {
  primaryKey?: Flag;
  properties?: List<DatastreamV1SourceProperty>;
  /** Required. */
  propertyName?: Scalar;
}

interface DatastreamV1SalesforceField {
  dataType?: Scalar;
  name?: Scalar;
  nillable?: Flag;
}

interface DatastreamV1SpannerTable {
  columns?: List<DatastreamV1SpannerColumn>;
  /** Required. */
  table?: Scalar;
}

interface DatastreamV1SqlServerTable {
  columns?: List<DatastreamV1SqlServerColumn>;
  table?: Scalar;
}

interface DatastreamV1DatasetTemplate {
  datasetIdPrefix?: Scalar;
  kmsKeyName?: Scalar;
  /** Required. */
  location?: Scalar;
}

interface DatastreamV1IngestionTimePartition {
  partitioningTimeGranularity?: 'PARTITIONING_TIME_GRANULARITY_HOUR' | 'PARTITIONING_TIME_GRANULARITY_DAY' | 'PARTITIONING_TIME_GRANULARITY_MONTH' | 'PARTITIONING_TIME_GRANULARITY_YEAR' | Unspecified | Open;
}

interface DatastreamV1IntegerRangePartition {
  /** Required. */
  column?: Scalar;
  /** Required. */
  end?: Numeric;
  /** Required. */
  interval?: Numeric;
  /** Required. */
  start?: Numeric;
}

interface DatastreamV1TimeUnitPartition {
  /** Required. */
  column?: Scalar;
  partitioningTimeGranularity?: 'PARTITIONING_TIME_GRANULARITY_HOUR' | 'PARTITIONING_TIME_GRANULARITY_DAY' | 'PARTITIONING_TIME_GRANULARITY_MONTH' | 'PARTITIONING_TIME_GRANULARITY_YEAR' | Unspecified | Open;
}

interface DatastreamV1MongodbObjectIdentifier {
  /** Required. */
  collection?: Scalar;
  /** Required. */
  database?: Scalar;
}

interface DatastreamV1MysqlObjectIdentifier {
  /** Required. */
  database?: Scalar;
  /** Required. */
  table?: Scalar;
}

interface DatastreamV1OracleObjectIdentifier {
  /** Required. */
  schema?: Scalar;
  /** Required. */
  table?: Scalar;
}

interface DatastreamV1PostgresqlObjectIdentifier {
  /** Required. */
  schema?: Scalar;
  /** Required. */
  table?: Scalar;
}

interface DatastreamV1SalesforceObjectIdentifier {
  /** Required. */
  objectName?: Scalar;
}

interface DatastreamV1SpannerObjectIdentifier {
  schema?: Scalar;
  /** Required. */
  table?: Scalar;
}

interface DatastreamV1SqlServerObjectIdentifier {
  /** Required. */
  schema?: Scalar;
  /** Required. */
  table?: Scalar;
}

interface DatastreamV1LogFileDirectories {
  /** Required. */
  archivedLogDirectory?: Scalar;
  /** Required. */
  onlineLogDirectory?: Scalar;
}

interface DatastreamV1OracleAsmLogFileAccess {
  [key: string]: never;
}

interface DatastreamV1SqlServerDdlConfig {
  autoCreateNewCaptureInstanceOnDdl?: Flag;
  autoDeleteOldCaptureInstance?: Flag;
}

interface DnsV1RRSetRoutingPolicyLoadBalancerTarget {
  ipAddress?: Scalar;
  ipProtocol?: 'undefined' | 'tcp' | 'udp' | Open;
  loadBalancerType?: 'none' | 'globalL7ilb' | 'regionalL4ilb' | 'regionalL7ilb' | Open;
  networkUrl?: Scalar;
  port?: Scalar;
  project?: Scalar;
  region?: Scalar;
}

interface FirestoreV1SearchTextIndexSpec {
  /** Required. */
  indexType?: 'TOKENIZED' | Unspecified | Open;
  /** Required. */
  matchType?: 'MATCH_GLOBALLY' | Unspecified | Open;
}

interface IapV1NextStateOfTags {
  tagsFullState?: IapV1TagsFullState | Open;
  tagsFullStateForChildResource?: IapV1TagsFullStateForChildResource | Open;
  tagsPartialState?: IapV1TagsPartialState | Open;
}

interface MonitoringV3TimeOfDay {
  hours?: Numeric;
  minutes?: Numeric;
  nanos?: Numeric;
  seconds?: Numeric;
}

interface MonitoringV1Aggregation {
  alignmentPeriod?: Seconds;
  crossSeriesReducer?: 'REDUCE_NONE' | 'REDUCE_MEAN' | 'REDUCE_MIN' | 'REDUCE_MAX' | 'REDUCE_SUM' | 'REDUCE_STDDEV' | 'REDUCE_COUNT' | 'REDUCE_COUNT_TRUE' | 'REDUCE_COUNT_FALSE' | 'REDUCE_FRACTION_TRUE' | 'REDUCE_PERCENTILE_99' | 'REDUCE_PERCENTILE_95' | 'REDUCE_PERCENTILE_50' | 'REDUCE_PERCENTILE_05' | Open;
  groupByFields?: List<Scalar>;
  perSeriesAligner?: 'ALIGN_NONE' | 'ALIGN_DELTA' | 'ALIGN_RATE' | 'ALIGN_INTERPOLATE' | 'ALIGN_NEXT_OLDER' | 'ALIGN_MIN' | 'ALIGN_MAX' | 'ALIGN_MEAN' | 'ALIGN_COUNT' | 'ALIGN_SUM' | 'ALIGN_STDDEV' | 'ALIGN_COUNT_TRUE' | 'ALIGN_COUNT_FALSE' | 'ALIGN_FRACTION_TRUE' | 'ALIGN_PERCENTILE_99' | 'ALIGN_PERCENTILE_95' | 'ALIGN_PERCENTILE_50' | 'ALIGN_PERCENTILE_05' | 'ALIGN_PERCENT_CHANGE' | Open;
}

interface MonitoringV1PickTimeSeriesFilter {
  direction?: 'TOP' | 'BOTTOM' | Unspecified | Open;
  interval?: MonitoringV1Interval | Open;
  numTimeSeries?: Numeric;
  rankingMethod?: 'METHOD_MEAN' | 'METHOD_MAX' | 'METHOD_MIN' | 'METHOD_SUM' | 'METHOD_LATEST' | Unspecified | Open;
}

interface MonitoringV1StatisticalTimeSeriesFilter {
  numTimeSeries?: Numeric;
  rankingMethod?: 'METHOD_CLUSTER_OUTLIER' | Unspecified | Open;
}

interface MonitoringV1RatioPart {
  aggregation?: MonitoringV1Aggregation | Open;
  /** Required. */
  filter?: Scalar;
}

interface MonitoringV1SpanFilters {
  apphubServices?: List<Scalar>;
  apphubWorkloads?: List<Scalar>;
  applicationIds?: List<Scalar>;
  attributes?: List<MonitoringV1SpanAttributeFilter>;
  displayNames?: List<Scalar>;
  isRootSpan?: Flag;
  kinds?: List<Scalar>;
  maxDuration?: Seconds;
  minDuration?: Seconds;
  services?: List<Scalar>;
  status?: List<Scalar>;
}

interface MonitoringV1MonitoredResource {
  /** Required. */
  labels?: Mapping<Scalar> | Open;
  /** Required. */
  type?: Scalar;
}

interface MonitoringV1PieChartDataSet {
  dimensions?: List<MonitoringV1Dimension>;
  measures?: List<MonitoringV1Measure>;
  minAlignmentPeriod?: Seconds;
  sliceNameTemplate?: Scalar;
  /** Required. */
  timeSeriesQuery?: MonitoringV1TimeSeriesQuery | Open;
}

interface MonitoringV1Breakdown {
  /** Required. */
  aggregationFunction?: MonitoringV1AggregationFunction | Open;
  /** Required. */
  column?: Scalar;
  /** Required. */
  limit?: Numeric;
  /** Required. */
  sortOrder?: 'SORT_ORDER_NONE' | 'SORT_ORDER_ASCENDING' | 'SORT_ORDER_DESCENDING' | Unspecified | Open;
}

interface MonitoringV1Dimension {
  /** Required. */
  column?: Scalar;
  columnType?: Scalar;
  floatBinSize?: Numeric;
  maxBinCount?: Numeric;
  numericBinSize?: Numeric;
  sortColumn?: Scalar;
  sortOrder?: 'SORT_ORDER_NONE' | 'SORT_ORDER_ASCENDING' | 'SORT_ORDER_DESCENDING' | Unspecified | Open;
  timeBinSize?: Seconds;
  xMax?: Numeric;
  xMin?: Numeric;
}

interface MonitoringV1GaugeView {
  lowerBound?: Numeric;
  upperBound?: Numeric;
}

interface MonitoringV1Measure {
  /** Required. */
  aggregationFunction?: MonitoringV1AggregationFunction | Open;
  /** Required. */
  column?: Scalar;
}

interface MonitoringV1SparkChartView {
  minAlignmentPeriod?: Seconds;
  /** Required. */
  sparkChartType?: 'SPARK_LINE' | 'SPARK_BAR' | Unspecified | Open;
}

interface MonitoringV1Threshold {
  color?: 'YELLOW' | 'RED' | Unspecified | Open;
  direction?: 'ABOVE' | 'BELOW' | Unspecified | Open;
  label?: Scalar;
  targetAxis?: 'Y1' | 'Y2' | Unspecified | Open;
  value?: Numeric;
}

interface MonitoringV1TextStyle {
  backgroundColor?: Scalar;
  fontSize?: 'FS_EXTRA_SMALL' | 'FS_SMALL' | 'FS_MEDIUM' | 'FS_LARGE' | 'FS_EXTRA_LARGE' | Unspecified | Open;
  horizontalAlignment?: 'H_LEFT' | 'H_CENTER' | 'H_RIGHT' | Unspecified | Open;
  padding?: 'P_EXTRA_SMALL' | 'P_SMALL' | 'P_MEDIUM' | 'P_LARGE' | 'P_EXTRA_LARGE' | Unspecified | Open;
  pointerLocation?: 'PL_TOP' | 'PL_RIGHT' | 'PL_BOTTOM' | 'PL_LEFT' | 'PL_TOP_LEFT' | 'PL_TOP_RIGHT' | 'PL_RIGHT_TOP' | 'PL_RIGHT_BOTTOM' | 'PL_BOTTOM_RIGHT' | 'PL_BOTTOM_LEFT' | 'PL_LEFT_BOTTOM' | 'PL_LEFT_TOP' | Unspecified | Open;
  textColor?: Scalar;
  verticalAlignment?: 'V_TOP' | 'V_CENTER' | 'V_BOTTOM' | Unspecified | Open;
}

interface MonitoringV1Interval {
  endTime?: string | null;
  startTime?: string | null;
}

interface MonitoringV1ColumnSettings {
  alignment?: 'LEFT' | 'CENTER' | 'RIGHT' | Unspecified | Open;
  /** Required. */
  column?: Scalar;
  displayName?: Scalar;
  thresholds?: List<MonitoringV1Threshold>;
  /** Required. */
  visible?: Flag;
}

interface MonitoringV1TableDataSet {
  minAlignmentPeriod?: Seconds;
  tableDisplayOptions?: MonitoringV1TableDisplayOptions | Open;
  tableTemplate?: Scalar;
  /** Required. */
  timeSeriesQuery?: MonitoringV1TimeSeriesQuery | Open;
}

interface MonitoringV1TreemapDataSet {
  breakdowns?: List<MonitoringV1Breakdown>;
  measures?: List<MonitoringV1Measure>;
  /** Required. */
  timeSeriesQuery?: MonitoringV1TimeSeriesQuery | Open;
}

interface MonitoringV1TemplateVariableCondition {
  comparator?: 'REGEX_FULL_MATCH' | Unspecified | Open;
  templateVariable?: Scalar;
  templateVariableValue?: Scalar;
}

interface MonitoringV1ChartOptions {
  displayHorizontal?: Flag;
  mode?: 'COLOR' | 'X_RAY' | 'STATS' | Unspecified | Open;
}

interface MonitoringV1DataSet {
  breakdowns?: List<MonitoringV1Breakdown>;
  dimensions?: List<MonitoringV1Dimension>;
  legendTemplate?: Scalar;
  measures?: List<MonitoringV1Measure>;
  minAlignmentPeriod?: Seconds;
  plotType?: 'LINE' | 'STACKED_AREA' | 'STACKED_BAR' | 'HEATMAP' | Unspecified | Open;
  sort?: List<MonitoringV1ColumnSortingOptions>;
  targetAxis?: 'Y1' | 'Y2' | Unspecified | Open;
  /** Required. */
  timeSeriesQuery?: MonitoringV1TimeSeriesQuery | Open;
}

interface MonitoringV1Axis {
  label?: Scalar;
  scale?: 'LINEAR' | 'LOG10' | Unspecified | Open;
}

interface PrivatecaV1RelativeDistinguishedName {
  attributes?: List<PrivatecaV1AttributeTypeAndValue>;
}

interface PrivatecaV1KeyUsageOptions {
  certSign?: Flag;
  contentCommitment?: Flag;
  crlSign?: Flag;
  dataEncipherment?: Flag;
  decipherOnly?: Flag;
  digitalSignature?: Flag;
  encipherOnly?: Flag;
  keyAgreement?: Flag;
  keyEncipherment?: Flag;
}

interface PrivatecaV1ExtendedKeyUsageOptions {
  clientAuth?: Flag;
  codeSigning?: Flag;
  emailProtection?: Flag;
  ocspSigning?: Flag;
  serverAuth?: Flag;
  timeStamping?: Flag;
}

interface RunV2BuildConfigurationBuildpacksBuild {
  buildBaseImageUri?: Scalar;
  cacheImageUri?: Scalar;
  environmentVariables?: Mapping<Scalar> | Open;
}

interface RunV2BuildConfigurationDockerBuild {
  [key: string]: never;
}

interface RunV2WorkerConfiguration {
  cloudBuildWorkerConfiguration?: RunV2CloudBuildWorkerConfiguration | Open;
}

interface RunV2EnvVarSource {
  secretKeyRef?: RunV2SecretKeySelector | Open;
}

interface RunV2GRPCAction {
  port?: Numeric;
  service?: Scalar;
}

interface RunV2HTTPGetAction {
  httpHeaders?: List<RunV2HTTPHeader>;
  path?: Scalar;
  port?: Numeric;
}

interface RunV2TCPSocketAction {
  port?: Numeric;
}

interface RunV2CloudStorageSource {
  /** Required. */
  bucket?: Scalar;
  generation?: Numeric;
  /** Required. */
  object?: Scalar;
}

interface RunV2InlinedSource {
  /** Required. */
  sources?: List<RunV2SourceFile>;
}

interface RunV2VersionToPath {
  mode?: Numeric;
  /** Required. */
  path?: Scalar;
  version?: Scalar;
}

interface RunV1Container {
  args?: List<Scalar>;
  command?: List<Scalar>;
  env?: List<RunV1EnvVar>;
  envFrom?: List<RunV1EnvFromSource>;
  /** Required. */
  image?: Scalar;
  imagePullPolicy?: Scalar;
  livenessProbe?: RunV1Probe | Open;
  name?: Scalar;
  ports?: List<RunV1ContainerPort>;
  readinessProbe?: RunV1Probe | Open;
  resources?: RunV1ResourceRequirements | Open;
  sandboxLauncher?: Flag;
  securityContext?: RunV1SecurityContext | Open;
  startupProbe?: RunV1Probe | Open;
  terminationMessagePath?: Scalar;
  terminationMessagePolicy?: Scalar;
  volumeMounts?: List<RunV1VolumeMount>;
  workingDir?: Scalar;
}

interface RunV1LocalObjectReference {
  name?: Scalar;
}

interface RunV1SandboxConfiguration {
  /** Required. */
  templates?: List<RunV1SandboxTemplate>;
}

interface RunV1Volume {
  configMap?: RunV1ConfigMapVolumeSource | Open;
  csi?: RunV1CSIVolumeSource | Open;
  emptyDir?: RunV1EmptyDirVolumeSource | Open;
  name?: Scalar;
  nfs?: RunV1NFSVolumeSource | Open;
  secret?: RunV1SecretVolumeSource | Open;
}

interface SqladminV1PscAutoConnectionConfig {
  consumerNetwork?: Scalar;
  consumerNetworkStatus?: Scalar;
  consumerProject?: Scalar;
  ipAddress?: Scalar;
  status?: Scalar;
}

interface AccesscontextmanagerV1PrivateServiceConnectEndpoint {
  forwardingRule?: Scalar;
}

interface AccesscontextmanagerV1MethodSelector {
  method?: Scalar;
  permission?: Scalar;
}

interface AccesscontextmanagerV1AddRequestHeader {
  key?: Scalar;
  value?: Scalar;
}

interface BigtableadminV2TypeBytesEncodingRaw {
  escapeNulls?: Flag;
}

interface BigtableadminV2TypeInt32EncodingBigEndianBytes {
  [key: string]: never;
}

interface BigtableadminV2TypeInt32EncodingOrderedCodeBytes {
  [key: string]: never;
}

interface BigtableadminV2TypeInt64EncodingBigEndianBytes {
  bytesType?: BigtableadminV2TypeBytes | Open;
}

interface BigtableadminV2TypeInt64EncodingOrderedCodeBytes {
  [key: string]: never;
}

interface BigtableadminV2TypeStringEncodingUtf8Bytes {
  nullEscapeChar?: Scalar;
}

interface BigtableadminV2TypeStringEncodingUtf8Raw {
  [key: string]: never;
}

interface ComputeV1Int64RangeMatch {
  rangeEnd?: Numeric;
  rangeStart?: Numeric;
}

interface ContainerV1GCPSecretManagerCertificateConfig {
  secretUri?: Scalar;
}

interface ContainerV1CertificateConfig {
  gcpSecretManagerSecretUri?: Scalar;
}

interface ContainerV1CertificateConfigPair {
  cert?: ContainerV1CertificateConfig | Open;
  key?: ContainerV1CertificateConfig | Open;
}

interface ContainerV1RegistryHeader {
  key?: Scalar;
  value?: List<Scalar>;
}

interface ContaineranalysisV1ResourceDescriptor {
  annotations?: Mapping<unknown> | Open;
  content?: Scalar;
  digest?: Mapping<Scalar> | Open;
  downloadLocation?: Scalar;
  mediaType?: Scalar;
  name?: Scalar;
  uri?: Scalar;
}

interface ContaineranalysisV1ProvenanceBuilder {
  builderDependencies?: List<ContaineranalysisV1ResourceDescriptor>;
  id?: Scalar;
  version?: Mapping<Scalar> | Open;
}

interface ContaineranalysisV1BuildMetadata {
  finishedOn?: string | null;
  invocationId?: Scalar;
  startedOn?: string | null;
}

interface ContaineranalysisV1SlsaCompleteness {
  arguments?: Flag;
  environment?: Flag;
  materials?: Flag;
}

interface ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaConfigSource {
  digest?: Mapping<Scalar> | Open;
  entryPoint?: Scalar;
  uri?: Scalar;
}

interface ContaineranalysisV1GrafeasV1SlsaProvenanceZeroTwoSlsaCompleteness {
  environment?: Flag;
  materials?: Flag;
  parameters?: Flag;
}

interface ContaineranalysisV1CloudRepoSourceContext {
  aliasContext?: ContaineranalysisV1AliasContext | Open;
  repoId?: ContaineranalysisV1RepoId | Open;
  revisionId?: Scalar;
}

interface ContaineranalysisV1GerritSourceContext {
  aliasContext?: ContaineranalysisV1AliasContext | Open;
  gerritProject?: Scalar;
  hostUri?: Scalar;
  revisionId?: Scalar;
}

interface ContaineranalysisV1GitSourceContext {
  revisionId?: Scalar;
  url?: Scalar;
}

interface ContaineranalysisV1Hash {
  /** Required. */
  type?: Scalar;
  /** Required. */
  value?: Scalar;
}

interface ContaineranalysisV1BaseImage {
  layerCount?: Numeric;
  name?: Scalar;
  registry?: Scalar;
  repository?: Scalar;
}

interface DataprocV1GkeNodePoolAutoscalingConfig {
  maxNodeCount?: Numeric;
  minNodeCount?: Numeric;
}

interface DataprocV1GkeNodeConfig {
  accelerators?: List<DataprocV1GkeNodePoolAcceleratorConfig>;
  bootDiskKmsKey?: Scalar;
  localSsdCount?: Numeric;
  machineType?: Scalar;
  minCpuPlatform?: Scalar;
  preemptible?: Flag;
  serviceAccount?: Scalar;
  spot?: Flag;
}

interface DatastreamV1MongodbField {
  field?: Scalar;
}

interface DatastreamV1MysqlColumn {
  collation?: Scalar;
  column?: Scalar;
  dataType?: Scalar;
  length?: Numeric;
  nullable?: Flag;
  ordinalPosition?: Numeric;
  precision?: Numeric;
  primaryKey?: Flag;
  scale?: Numeric;
}

interface DatastreamV1OracleColumn {
  column?: Scalar;
  dataType?: Scalar;
  encoding?: Scalar;
  length?: Numeric;
  nullable?: Flag;
  ordinalPosition?: Numeric;
  precision?: Numeric;
  primaryKey?: Flag;
  scale?: Numeric;
}

interface DatastreamV1PostgresqlColumn {
  column?: Scalar;
  dataType?: Scalar;
  length?: Numeric;
  nullable?: Flag;
  ordinalPosition?: Numeric;
  precision?: Numeric;
  primaryKey?: Flag;
  scale?: Numeric;
}

interface DatastreamV1SpannerColumn {
  /** Required. */
  column?: Scalar;
  dataType?: Scalar;
  isPrimaryKey?: Flag;
  ordinalPosition?: Numeric;
}

interface DatastreamV1SqlServerColumn {
  column?: Scalar;
  dataType?: Scalar;
  length?: Numeric;
  nullable?: Flag;
  ordinalPosition?: Numeric;
  precision?: Numeric;
  primaryKey?: Flag;
  scale?: Numeric;
}

interface IapV1TagsFullState {
  tags?: Mapping<Scalar> | Open;
}

interface IapV1TagsFullStateForChildResource {
  tags?: Mapping<Scalar> | Open;
}

interface IapV1TagsPartialState {
  tagKeysToRemove?: List<Scalar>;
  tagsToUpsert?: Mapping<Scalar> | Open;
}

interface MonitoringV1SpanAttributeFilter {
  key?: Scalar;
  value?: List<Scalar>;
}

interface MonitoringV1AggregationFunction {
  parameters?: List<MonitoringV1Parameter>;
  /** Required. */
  type?: Scalar;
}

interface MonitoringV1TableDisplayOptions {
  shownColumns?: List<Scalar>;
}

interface MonitoringV1ColumnSortingOptions {
  column?: Scalar;
  direction?: 'SORT_ORDER_NONE' | 'SORT_ORDER_ASCENDING' | 'SORT_ORDER_DESCENDING' | Unspecified | Open;
}

interface PrivatecaV1AttributeTypeAndValue {
  objectId?: PrivatecaV1ObjectId | Open;
  type?: 'COMMON_NAME' | 'COUNTRY_CODE' | 'ORGANIZATION' | 'ORGANIZATIONAL_UNIT' | 'LOCALITY' | 'PROVINCE' | 'STREET_ADDRESS' | 'POSTAL_CODE' | Unspecified | Open;
  value?: Scalar;
}

interface RunV2CloudBuildWorkerConfiguration {
  machineType?: Scalar;
  workerPool?: Scalar;
}

interface RunV2SecretKeySelector {
  /** Required. */
  secret?: Scalar;
  version?: Scalar;
}

interface RunV2HTTPHeader {
  /** Required. */
  name?: Scalar;
  value?: Scalar;
}

interface RunV2SourceFile {
  /** Required. */
  content?: Scalar;
  /** Required. */
  filename?: Scalar;
}

interface RunV1EnvVar {
  /** Required. */
  name?: Scalar;
  value?: Scalar;
  valueFrom?: RunV1EnvVarSource | Open;
}

interface RunV1EnvFromSource {
  configMapRef?: RunV1ConfigMapEnvSource | Open;
  prefix?: Scalar;
  secretRef?: RunV1SecretEnvSource | Open;
}

interface RunV1Probe {
  exec?: RunV1ExecAction | Open;
  failureThreshold?: Numeric;
  grpc?: RunV1GRPCAction | Open;
  httpGet?: RunV1HTTPGetAction | Open;
  initialDelaySeconds?: Numeric;
  periodSeconds?: Numeric;
  successThreshold?: Numeric;
  tcpSocket?: RunV1TCPSocketAction | Open;
  timeoutSeconds?: Numeric;
}

interface RunV1ContainerPort {
  containerPort?: Numeric;
  name?: Scalar;
  protocol?: Scalar;
}

interface RunV1ResourceRequirements {
  limits?: Mapping<Scalar> | Open;
  requests?: Mapping<Scalar> | Open;
}

interface RunV1SecurityContext {
  runAsUser?: Numeric;
}

interface RunV1VolumeMount {
  /** Required. */
  mountPath?: Scalar;
  /** Required. */
  name?: Scalar;
  readOnly?: Flag;
  subPath?: Scalar;
}

interface RunV1SandboxTemplate {
  args?: List<Scalar>;
  command?: List<Scalar>;
  env?: List<RunV1EnvVar>;
  /** Required. */
  image?: Scalar;
  /** Required. */
  name?: Scalar;
  volumeMounts?: List<RunV1VolumeMount>;
  workingDir?: Scalar;
}

interface RunV1ConfigMapVolumeSource {
  defaultMode?: Numeric;
  items?: List<RunV1KeyToPath>;
  name?: Scalar;
  optional?: Flag;
}

interface RunV1CSIVolumeSource {
  driver?: Scalar;
  readOnly?: Flag;
  volumeAttributes?: Mapping<Scalar> | Open;
}

interface RunV1EmptyDirVolumeSource {
  medium?: Scalar;
  sizeLimit?: Scalar;
}

interface RunV1NFSVolumeSource {
  path?: Scalar;
  readOnly?: Flag;
  server?: Scalar;
}

interface RunV1SecretVolumeSource {
  defaultMode?: Numeric;
  items?: List<RunV1KeyToPath>;
  optional?: Flag;
  secretName?: Scalar;
}

interface ContaineranalysisV1AliasContext {
  kind?: 'FIXED' | 'MOVABLE' | 'OTHER' | Unspecified | Open;
  name?: Scalar;
}

interface ContaineranalysisV1RepoId {
  projectRepoId?: ContaineranalysisV1ProjectRepoId | Open;
  uid?: Scalar;
}

interface DataprocV1GkeNodePoolAcceleratorConfig {
  acceleratorCount?: Numeric;
  acceleratorType?: Scalar;
  gpuPartitionSize?: Scalar;
}

interface MonitoringV1Parameter {
  doubleValue?: Numeric;
  intValue?: Numeric;
}

interface RunV1EnvVarSource {
  configMapKeyRef?: RunV1ConfigMapKeySelector | Open;
  secretKeyRef?: RunV1SecretKeySelector | Open;
}

interface RunV1ConfigMapEnvSource {
  localObjectReference?: RunV1LocalObjectReference | Open;
  name?: Scalar;
  optional?: Flag;
}

interface RunV1SecretEnvSource {
  localObjectReference?: RunV1LocalObjectReference | Open;
  name?: Scalar;
  optional?: Flag;
}

interface RunV1ExecAction {
  command?: List<Scalar>;
}

interface RunV1GRPCAction {
  port?: Numeric;
  service?: Scalar;
}

interface RunV1HTTPGetAction {
  host?: Scalar;
  httpHeaders?: List<RunV1HTTPHeader>;
  path?: Scalar;
  port?: Numeric;
  scheme?: Scalar;
}

interface RunV1TCPSocketAction {
  host?: Scalar;
  port?: Numeric;
}

interface RunV1KeyToPath {
  key?: Scalar;
  mode?: Numeric;
  path?: Scalar;
}

interface ContaineranalysisV1ProjectRepoId {
  projectId?: Scalar;
  repoName?: Scalar;
}

interface RunV1ConfigMapKeySelector {
  /** Required. */
  key?: Scalar;
  localObjectReference?: RunV1LocalObjectReference | Open;
  /** Required. */
  name?: Scalar;
  optional?: Flag;
}

interface RunV1SecretKeySelector {
  /** Required. */
  key?: Scalar;
  localObjectReference?: RunV1LocalObjectReference | Open;
  name?: Scalar;
  optional?: Flag;
}

interface RunV1HTTPHeader {
  /** Required. */
  name?: Scalar;
  value?: Scalar;
}

export {};
