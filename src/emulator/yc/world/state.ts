import type { Json, JsonObject } from '../../json.ts';
import type { FakeYcFault, FakeYcImageSeed, FakeYcKnobs, FakeYcSeed, Folder, Image } from '../options.ts';

/** The members of every resource. The counters make its gets and lists lag. */
export interface Resource {
  readonly id: string;
  folderId: string;
  readonly createdAt: string;
  name: string;
  description: string;
  labels: Record<string, string>;
  /** The id of the cluster or node group for which the cloud has made it. */
  readonly madeFor?: string;
  /** The number of reads that will still miss it. */
  hiddenReads?: number;
  /** The number of reads that will still show `lagStatus`. */
  lagReads?: number;
  lagStatus?: string;
  /** Set once it is deleted: the number of reads that will still show it. */
  deletedReads?: number;
}

export interface Network extends Resource {
  readonly defaultSecurityGroupId: string;
  defaultGroupLagReads?: number;
  /** A container or function has used it under the knob `holdsNetworks`. */
  isHeld?: boolean;
}

export interface Subnet extends Resource {
  readonly networkId: string;
  readonly zoneId: string;
  readonly v4CidrBlocks: readonly string[];
  routeTableId?: string | undefined;
  dhcpOptions?: JsonObject | undefined;
}

export interface Rule {
  readonly id: string;
  readonly description: string;
  readonly direction: 'INGRESS' | 'EGRESS';
  /** Undefined = any port. */
  readonly ports?: { readonly from: number; readonly to: number };
  readonly protocolName: string;
  readonly protocolNumber: string;
  readonly v4Cidrs: readonly string[];
  readonly v6Cidrs: readonly string[];
  readonly securityGroupId: string;
  readonly predefinedTarget: string;
}

export interface SecurityGroup extends Resource {
  readonly networkId: string;
  readonly isDefault: boolean;
  rules: readonly Rule[];
}

export interface Address extends Resource {
  readonly address: string;
  /** Set for an external address. */
  readonly zoneId: string;
  /** Set for an internal address. */
  readonly subnetId: string;
  reserved: boolean;
  deletionProtection: boolean;
}

export interface Disk extends Resource {
  /** No command sets it: only an edit of the state makes a disk fail. */
  readonly status?: 'ERROR';
  readonly zoneId: string;
  readonly typeId: string;
  /** Bytes. */
  size: number;
  readonly blockSize: number;
  readonly sourceImageId: string;
  readonly sourceSnapshotId?: string | undefined;
  readonly kmsKey?: { readonly key_id: string; readonly version_id: string } | undefined;
}

export interface AttachedDisk {
  readonly diskId: string;
  readonly deviceName: string;
  readonly autoDelete: boolean;
  readonly mode: 'READ_WRITE' | 'READ_ONLY';
}

export interface NetworkInterface {
  readonly macAddress: string;
  readonly subnetId: string;
  readonly address: string;
  /** Empty without a public address. */
  natAddress: string;
  /** Its dynamic address was released when the machine stopped. */
  awaitsAddress?: boolean;
  /** The names of the DNS records of its public address, which go with that address. */
  natDnsNames?: readonly string[];
  securityGroupIds: readonly string[];
}

export interface Instance extends Resource {
  readonly zoneId: string;
  platformId: string;
  cores: number;
  /** Bytes. */
  memory: number;
  coreFraction: number;
  gpus?: number | undefined;
  status: 'RUNNING' | 'STOPPED';
  metadata: Record<string, string>;
  /** Those that a command has set. */
  metadataOptions?: Record<string, string>;
  readonly hostname: string;
  readonly bootDisk: AttachedDisk;
  secondaryDisks: readonly AttachedDisk[];
  readonly networkInterfaces: readonly NetworkInterface[];
  preemptible: boolean;
  serviceAccountId: string;
}

interface Kinds {
  network: Network;
  subnet: Subnet;
  security_group: SecurityGroup;
  address: Address;
  disk: Disk;
  instance: Instance;
}

export type KindName = keyof Kinds;
export type Of<K extends KindName> = Kinds[K];
type Resources = { [K in KindName]: Record<string, Kinds[K]> };

export type Row = Record<string, Json | undefined>;

/** A resource beyond the six kinds above. It is kept in the form of `yc`'s own JSON. */
export interface Stored {
  readonly id: string;
  readonly folderId: string;
  readonly row: Row;
  /** Its lists that have commands of their own, such as `users` or `versions`. */
  readonly parts: Record<string, Row[]>;
  /** The id of the network for which the cloud has made it. */
  readonly madeFor?: string;
  /** Its latest operation. */
  operation?: string;
  /** The reads that still show it as being created, although that operation has ended. */
  creatingReads?: number;
}

export interface Binding {
  readonly role: string;
  readonly subject: string;
}

export interface Operation {
  readonly id: string;
  readonly description: string;
  readonly createdAt: string;
  /** By default the caller. */
  readonly createdBy?: string;
  /** The resource of a service among whose operations it is listed. */
  readonly resourceId?: string | undefined;
  readonly metadata: JsonObject;
  readonly response: JsonObject;
  readonly error?: { readonly code: number; readonly message: string };
  pollsLeft: number;
  missingReads: number;
}

export interface FakeYcState {
  readonly format: 1;
  folders: Record<string, Folder>;
  images: Record<string, Image>;
  /** Any profile when absent. */
  profiles?: readonly string[];
  /** The valid values of YC_IAM_TOKEN. No command adds one. */
  tokens?: Record<string, { readonly accountId: string; readonly expiresAtMs: number }>;
  resources: Resources;
  /** By the words of a kind's commands, and by id. */
  services: Record<string, Record<string, Stored>>;
  /** By the resource's id. */
  grants: Record<string, readonly Binding[]>;
  operations: Record<string, Operation>;
  /** Counts allocated addresses, to keep them unique. */
  addressesGiven: number;
  /** When the newest bucket was created. Only that time tells a bucket from an earlier one of its name. */
  lastBucketMs?: number;
  knobs: FakeYcKnobs;
  faults: { readonly fault: FakeYcFault; seen: number }[];
}

export function emptyState(): FakeYcState {
  return {
    format: 1,
    folders: {},
    images: {},
    resources: { network: {}, subnet: {}, security_group: {}, address: {}, disk: {}, instance: {} },
    services: {},
    grants: {},
    operations: {},
    addressesGiven: 0,
    knobs: {},
    faults: [],
  };
}

/** Long ago, and the same in every state. */
const SEEDED_AT = '2023-11-14T18:48:10Z';
const CLOUD = 'b1gfakecloud00000001';

/** Adds missing entries. Only profiles and knobs are overwritten. */
export function applySeed(state: FakeYcState, seed: FakeYcSeed): void {
  for (const { id, ...given } of seed.folders ?? []) {
    const name = `folder-${id.slice(-4)}`;
    state.folders[id] ??= {
      id,
      cloudId: CLOUD,
      createdAt: SEEDED_AT,
      name,
      status: 'ACTIVE',
      forbidden: false,
      ...given,
    };
  }
  for (const image of seed.images ?? []) state.images[image.id] ??= newImage(image);
  if (seed.profiles !== undefined) state.profiles = seed.profiles;
  state.knobs = { ...state.knobs, ...seed.knobs };
}

export function newImage({ id, name = `image-${id.slice(-4)}`, ...given }: FakeYcImageSeed): Image {
  return { id, folderId: 'standard-images', createdAt: SEEDED_AT, name, family: '', minDiskGib: 3, ...given };
}
