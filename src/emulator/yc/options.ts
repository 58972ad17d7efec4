import type { JsonObject } from '../json.ts';
import type { RECORDED } from './cli/failures.ts';

export interface Folder {
  readonly id: string;
  readonly cloudId: string;
  readonly createdAt: string;
  name: string;
  description?: string | undefined;
  labels?: Record<string, string> | undefined;
  status: 'ACTIVE' | 'DELETING' | 'PENDING_DELETION';
  /** The caller has no permission on the folder or its contents. */
  forbidden: boolean;
}

export interface Image {
  readonly id: string;
  readonly folderId: string;
  readonly createdAt: string;
  readonly name: string;
  readonly family: string;
  readonly minDiskGib: number;
}

/** Only the id is required. `applySeed` has the defaults. */
type Seeded<T> = { readonly id: string } & Partial<Omit<T, 'createdAt'>>;
export type FakeYcImageSeed = Seeded<Image>;

/** The initial state. */
export interface FakeYcSeed {
  readonly folders?: readonly Seeded<Folder>[];
  readonly images?: readonly FakeYcImageSeed[];
  /** The existing profiles. When absent, every name exists. */
  readonly profiles?: readonly string[];
  readonly knobs?: FakeYcKnobs;
}

/** Behaviours that differ between versions or could not be verified, and limits worth lowering in a test. */
export interface FakeYcKnobs {
  /** The wording of failures; `1.x` when absent. */
  readonly dialect?: '0.x' | '1.x';
  /** Whether a server's refusal, too, starts with `execute command: run command: `. */
  readonly prefixRpcErrors?: boolean;
  /** `1.40.0` or `0.131.1` when absent. */
  readonly version?: string;
  /** The services whose help names v1 as the default command tree. Their commands stay those of v0. */
  readonly movedTrees?: readonly string[];
  /** Each command announces a newer version on stderr. */
  readonly updateNotice?: boolean;
  /** `create NAME` is accepted. */
  readonly positionalCreateName?: boolean;
  /** The folder of every profile, for calls without `--folder-id`. */
  readonly defaultFolderId?: string;
  /** Limits per cloud by the quota's name, such as `vpc.networks.count`; none when absent. */
  readonly quotas?: Readonly<Record<string, number>>;
  /** Reads of a new or changed resource that still show a transitional status. */
  readonly statusLagReads?: number;
  /** Reads that still show a deleted resource. */
  readonly deleteLagReads?: number;
  /** Reads of a new network that do not show its default security group yet. */
  readonly defaultGroupLagReads?: number;
  /** Polls that an `--async` operation needs; 1 when absent. */
  readonly operationPolls?: number;
  /** The first poll of an `--async` operation does not find it. */
  readonly freshOperationMissing?: boolean;
  /** The stdout of a delete; nothing when absent. */
  readonly deleteOutput?: '' | '{}' | 'null';
  /** The JSON of an empty list; `[]` when absent. */
  readonly emptyList?: '[]' | 'null' | '';
  /** Rules are shown in reverse order. */
  readonly reverseRules?: boolean;
  /** The logins of accounts, by id. Any other account is not found. */
  readonly logins?: Readonly<Record<string, string>>;
  readonly services?: ServiceKnobs;
  /** `update-network-interface` adds its security groups to the present ones. */
  readonly addsSecurityGroups?: boolean;
  /** The address of a stopped machine does not show as `used`. */
  readonly stoppedAddressIsUnused?: boolean;
  /** `update --metadata-options` resets the options that it does not name. */
  readonly resetsMetadataOptions?: boolean;
  /** `$NAME` is replaced in a Compose file, as it is in user data. */
  readonly expandsCompose?: boolean;
  /** Every well-formed image id is an image. */
  readonly anyImage?: boolean;
}

/** Each of these is a response that no document or recording confirms. The first value is the default. */
export interface ServiceKnobs {
  /** Whether the lists of a resource's parts are arrays, or objects around one. Records default to an object. */
  readonly partLists?: 'array' | 'object';
  /** The refusal of a `get` of a missing resource. */
  readonly missing?: 'named' | 'vague' | 'denied';
  /** `cluster create` is refused without `--user` and `--database`. */
  readonly clusterNeedsUser?: boolean;
  /** A restored cluster gets its source's labels, security groups and deletion protection, unless a flag sets them. */
  readonly restoreCopies?: boolean;
  /** Of several `--record` for one set, only the last counts. */
  readonly lastRecordWins?: boolean;
  readonly replaceSetsTtl?: boolean;
  /** TXT values come back without their quotes. */
  readonly bareTxt?: boolean;
  /** A deployment keeps the variables and secrets that it leaves out. */
  readonly deployInherits?: boolean;
  /** Each location of a node group shows the subnet that its interface has in that zone. */
  readonly pairsLocations?: boolean;
  /** No registry is public, so a revision needs an account that may pull in the container's folder or the registry. */
  readonly privateImages?: boolean;
  /** A network that a container or function has used can't be deleted yet. */
  readonly holdsNetworks?: boolean;
  /** Adding a grant twice, or removing an absent one, fails. */
  readonly strictGrants?: boolean;
  /** No grant has taken effect yet. */
  readonly grantsAreLate?: boolean;
  /** `--deletion-protection=false` has no effect. */
  readonly ignoresFalse?: boolean;
  /** A flag with an empty value counts as left out. */
  readonly ignoresEmpty?: boolean;
  /** `update --labels`, `--snapshot-labels` and `--tags` add to the map. */
  readonly mergesLabels?: boolean;
  /** `--acl private` keeps a bucket's grants to accounts. */
  readonly privateKeepsGrants?: boolean;
  /** A bucket's grants come back in another order than they were sent. */
  readonly reordersGrants?: boolean;
  /** An IAM binding of `viewer`, `editor` or `admin` on a bucket shows in its ACL, and ends when that is replaced. */
  readonly bindingsAsGrants?: boolean;
  /** `--registry-kind` and `--registry-type` take upper case only. */
  readonly upperCaseRegistry?: boolean;
  /** A password's final line break is dropped. */
  readonly trimsPassword?: boolean;
  /** `get-spec` prints an API gateway's specification itself, and no object around its text. */
  readonly bareSpec?: boolean;
  /** An update of an API gateway resets the variables, timeout, network and log options that it has no flag for. */
  readonly gatewayUpdateResets?: boolean;
  /** A snapshot schedule's expression comes back in another form with the same meaning. */
  readonly rewritesCron?: boolean;
  /** A schedule's retention of 0 has no effect, where it would clear the retention. */
  readonly keepsRetention?: boolean;
  /** A disk in a schedule can't be deleted, where it would leave the schedule. */
  readonly holdsScheduledDisks?: boolean;
  /** A new YDB database is throttled at 10 units a second. */
  readonly throttlesByDefault?: boolean;
  /** One `--sls-` flag of an update resets a YDB database's other limits. */
  readonly limitResetsOthers?: boolean;
  /** Whether `iam whoami` prints the account's id alone, or an object with it. */
  readonly whoami?: 'text' | 'object';
  /** A cluster's list of operations lacks those on its users and databases. */
  readonly omitsPartOperations?: boolean;
  /** `yc` has no commands that start with these words, such as `cloud-registry v0`. */
  readonly unknownCommand?: string;
  /** The `--async` operation of this command ends in an error, without effect. */
  readonly failingOperation?: string;
}

/** `before`: the command has no effect. `after`: it takes effect, and the fault changes only its output. */
export type FakeYcFaultTime = 'before' | 'after';

export type FakeYcFailureName = keyof typeof RECORDED | 'operation_failed' | 'unknown_flag';

type TimedAction =
  /** Never responds. It ends by itself after ten minutes, or when the process that started it is gone. */
  | {
      readonly kind: 'hang';
      readonly ignoreSigterm?: boolean;
      /** A child of its own that ignores SIGTERM and holds stdout and stderr open. */
      readonly grandchild?: boolean;
      /** Printed before it hangs. */
      readonly stdout?: string;
    }
  | { readonly kind: 'delay'; readonly ms: number }
  /** Replaces the exit code (1 when absent) and the output. With `after`, this is a lost response. */
  | { readonly kind: 'exit'; readonly code?: number; readonly stdout?: string; readonly stderr?: string }
  /** Kills itself; SIGKILL when absent. */
  | { readonly kind: 'die'; readonly signal?: 'SIGKILL' | 'SIGTERM' | 'SIGSEGV' }
  /** A named failure, or an arbitrary error of the server. */
  | {
      readonly kind: 'fail';
      readonly failure: FakeYcFailureName | { readonly code: string; readonly message: string };
    };

export type FakeYcFaultAction =
  | (TimedAction & { readonly when?: FakeYcFaultTime })
  /** Done, with exit 0, but the response is not one JSON document. */
  | { readonly kind: 'reshape'; readonly as: 'two_documents' | 'bom' | 'truncated' | 'empty' | 'garbage' | 'crlf' }
  /** Merged into the response, or into each row of a list; null removes a member. */
  | { readonly kind: 'patch'; readonly set: JsonObject }
  /** Prints this many bytes instead of the response, and exits with 0. */
  | { readonly kind: 'flood'; readonly bytes: number; readonly stream?: 'stdout' | 'stderr' }
  /** Printed before the command's own output. */
  | { readonly kind: 'echo'; readonly text: string; readonly stream: 'stdout' | 'stderr' }
  /** Hides the new resource from this many gets and lists. */
  | { readonly kind: 'hide'; readonly reads: number };

export interface FakeYcFault {
  /** The command's first words, such as `vpc network create`, `vpc` or `version`; any command when absent. */
  readonly match?: string;
  /** Source of a regular expression, searched in the arguments joined by blanks. */
  readonly argv?: string;
  /** The first matching command to affect, counted from 1. */
  readonly nth?: number;
  /** For how many matching commands: 1 when `nth` is given, else all. */
  readonly times?: number;
  readonly action: FakeYcFaultAction;
}

/** Each command logs a line when it starts and one when it ends, unless it is killed. */
export type FakeYcLogLine =
  | {
      readonly event: 'start';
      readonly pid: number;
      readonly time: string;
      readonly argv: readonly string[];
      readonly cwd: string;
      /** Names only. */
      readonly env: readonly string[];
      readonly stdin: 'null' | 'file' | 'pipe' | 'terminal' | 'closed' | 'other';
      /** Files named by `--metadata-from-file`, with their permission bits in octal. */
      readonly files: readonly { readonly path: string; readonly mode: string }[];
    }
  | { readonly event: 'end'; readonly pid: number; readonly time: string; readonly exitCode: number };
