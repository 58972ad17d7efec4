import { ownEntry } from '../../json.ts';
import { denied, exhausted, notFound } from '../cli/failures.ts';
import type { FakeYcKnobs, Folder, Image } from '../options.ts';
import { type Caller, PERSON } from './access.ts';
import { KINDS } from './kinds.ts';
import { type FakeYcState, type KindName, type NetworkInterface, newImage, type Of, type Resource } from './state.ts';

/** The cloud's state during one call, and what reads show of it. */
export class World {
  readonly state: FakeYcState;
  readonly caller: Caller;

  constructor(state: FakeYcState, caller = PERSON) {
    this.state = state;
    this.caller = caller;
  }

  get knobs(): FakeYcKnobs {
    return this.state.knobs;
  }

  now(): string {
    return `${new Date().toISOString().slice(0, 19)}Z`;
  }

  /** The existing resources, including those that reads still miss. */
  all<K extends KindName>(kind: K): readonly Of<K>[] {
    return this.table(kind).filter((resource) => resource.deletedReads === undefined);
  }

  /** The network interfaces of all machines. */
  interfaces(): readonly NetworkInterface[] {
    return this.all('instance').flatMap(({ networkInterfaces }) => networkInterfaces);
  }

  inFolder<K extends KindName>(kind: K, folderId: string): readonly Of<K>[] {
    return this.all(kind).filter((resource) => resource.folderId === folderId);
  }

  /** The visible resources, sorted by id. Each read counts down their lag. */
  observe<K extends KindName>(kind: K, matches: (resource: Of<K>) => boolean): readonly Of<K>[] {
    return this.table(kind).filter((resource) => matches(resource) && this.countRead(kind, resource));
  }

  /** `settled`, or the transitional status while reads lag. */
  status(resource: Resource, settled: string): string {
    if (resource.deletedReads !== undefined) return 'DELETING';
    if (this.isPending(resource.id)) return resource.lagStatus ?? settled;
    if (!resource.lagReads) return settled;
    resource.lagReads -= 1;
    return resource.lagStatus ?? settled;
  }

  put<K extends KindName>(kind: K, resource: Of<K>): void {
    const table: Record<string, Of<K>> = this.state.resources[kind];
    table[resource.id] = resource;
  }

  /** Makes the next reads show a transitional status. */
  lag(resource: Resource, status: string): void {
    resource.lagStatus = status;
    resource.lagReads = this.knobs.statusLagReads ?? 0;
  }

  remove(kind: KindName, id: string): void {
    const reads = this.knobs.deleteLagReads ?? 0;
    const table: Record<string, Resource> = this.state.resources[kind];
    const resource = table[id];
    if (resource !== undefined && reads > 0) resource.deletedReads = reads;
    else delete table[id];
  }

  isForbidden(folderId: string): boolean {
    return this.state.folders[folderId]?.forbidden === true || !this.caller.mayUse(folderId);
  }

  writableFolder(id: string): Folder {
    const folder = ownEntry(this.state.folders, id);
    if (folder === undefined) throw notFound(`Folder with id ${id} not found`);
    if (this.isForbidden(id)) throw denied();
    return folder;
  }

  /** A list gets the same refusal for an unknown folder and a forbidden one. */
  checkReadable(id: string): void {
    const folder = ownEntry(this.state.folders, id);
    if (folder === undefined || this.isForbidden(id)) throw denied();
  }

  image(id: string): Image | undefined {
    const image = ownEntry(this.state.images, id);
    if (image !== undefined || !this.knobs.anyImage || !/^fd8[a-z0-9]{17}$/.test(id)) return image;
    return newImage({ id, name: '' });
  }

  checkQuota(kind: KindName, folder: Folder): void {
    const name = `${KINDS[kind].service}.${KINDS[kind].quota}.count`;
    const limit = this.knobs.quotas?.[name];
    if (limit === undefined) return;
    const used = this.all(kind).filter(({ folderId }) => this.state.folders[folderId]?.cloudId === folder.cloudId);
    if (used.length < limit) return;
    throw exhausted(
      kind === 'instance' ? 'The limit on maximum number of instances has exceeded.' : `Quota limit ${name} exceeded`,
    );
  }

  private table<K extends KindName>(kind: K): readonly Of<K>[] {
    const table: Record<string, Of<K>> = this.state.resources[kind];
    return Object.values(table).sort((one, other) => (one.id < other.id ? -1 : 1));
  }

  /** Returns whether this read shows the resource. */
  private countRead(kind: KindName, resource: Resource): boolean {
    if (resource.hiddenReads !== undefined && resource.hiddenReads > 0) {
      resource.hiddenReads -= 1;
      return false;
    }
    if (resource.deletedReads === undefined) return true;
    if (resource.deletedReads === 0) {
      delete this.state.resources[kind][resource.id];
      return false;
    }
    resource.deletedReads -= 1;
    return true;
  }

  private isPending(id: string): boolean {
    return Object.values(this.state.operations).some(
      ({ pollsLeft, metadata }) => pollsLeft > 0 && Object.values(metadata).includes(id),
    );
  }
}
