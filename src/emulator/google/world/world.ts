import { createHash } from 'node:crypto';
import { type JsonObject, ownEntry } from '../../json.ts';
import { type EmulatorKnobs, REALISTIC_KNOBS } from '../options.ts';
import { type Clock, SYSTEM_CLOCK } from './clock.ts';
import { type Changes, emptyState, type Folder, type Project, type Table, type WorldState } from './state.ts';
import { TableIndex } from './table-index.ts';

interface WorldSettings {
  readonly knobs: EmulatorKnobs;
  readonly operationPolls: number;
  readonly forcedPageSize: number | undefined;
  readonly clock?: Clock;
}

/** The emulated cloud: its state, its clock and its sources of ids. */
export class World {
  state: WorldState = emptyState();
  /** The given knobs, and those that `realistic` implies. */
  knobs: EmulatorKnobs = {};
  private givenKnobs: EmulatorKnobs = {};
  readonly clock: Clock;
  /** The number of polls that a new operation needs. With 0 it is done in the first response. */
  readonly operationPolls: number;
  /** Caps every page of every list. */
  readonly forcedPageSize: number | undefined;
  /** Null when there is nothing to save. Every save includes the counters. */
  unsaved: Changes | null = null;
  private readonly indexes = {
    folders: new TableIndex<Folder>(({ parent }) => [parent]),
    projects: new TableIndex<Project>(({ parent }) => [parent ?? '']),
    resources: new TableIndex<JsonObject>((_resource, key) =>
      [...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index + 1)),
    ),
  };

  constructor(settings: WorldSettings) {
    this.turnKnobs(settings.knobs);
    this.clock = settings.clock ?? SYSTEM_CLOCK;
    this.operationPolls = settings.operationPolls;
    this.forcedPageSize = settings.forcedPageSize;
  }

  turnKnobs(knobs: EmulatorKnobs): void {
    this.givenKnobs = { ...this.givenKnobs, ...knobs };
    this.knobs = { ...(this.givenKnobs.realistic && REALISTIC_KNOBS), ...this.givenKnobs };
  }

  /** A world whose changes are thrown away, for `validateOnly`. */
  copy(): World {
    const copy = new World(this);
    copy.state = structuredClone(this.state);
    return copy;
  }

  /** Returns a function that brings back the present state and knobs. */
  savepoint(): () => void {
    const { knobs, givenKnobs } = this;
    const state = structuredClone(this.state);
    return () => {
      this.state = structuredClone(state);
      this.knobs = knobs;
      this.givenKnobs = givenKnobs;
    };
  }

  put<Name extends Table>(table: Name, key: string, entry: WorldState[Name][string]): void {
    const entries: Record<string, unknown> = this.state[table];
    entries[key] = entry;
    this.touch(table, key);
  }

  remove(table: Table, key: string): void {
    delete this.state[table][key];
    this.touch(table, key);
  }

  /** Call this for an entry that was changed in place, or the change is neither saved nor indexed. */
  touch(table: Table, key: string): void {
    this.unsaved ??= [];
    if (this.unsaved !== 'all') this.unsaved.push([table, key]);
    if (table === 'folders' || table === 'projects' || table === 'resources') this.indexes[table].changed(key);
  }

  touchAll(): void {
    this.unsaved = 'all';
    for (const index of Object.values(this.indexes)) index.reset();
  }

  touchFolderOrProject(resource: Folder | Project): void {
    this.touch('projectId' in resource ? 'projects' : 'folders', resource.name);
  }

  private count(): number {
    this.unsaved ??= [];
    this.state.counter += 1;
    return this.state.counter;
  }

  /** A twelve-digit number, never given twice. The prime step keeps neighbours from looking sequential. */
  nextNumber(): string {
    const number = String(100_000_000_000 + ((this.count() * 7_368_787) % 899_999_999_981));
    const tables = ['folders', 'projects', 'organizations'] as const;
    return tables.some((table) => `${table}/${number}` in this.state[table]) ? this.nextNumber() : number;
  }

  /** Nineteen digits, as operation names carry them. */
  nextOperationNumber(): string {
    return String(1_000_000_000_000_000_000n + BigInt(this.count()) * 7_368_787_201n);
  }

  nextUuid(): string {
    const hex = createHash('sha256').update(`uuid ${this.count()}`).digest('hex');
    return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20, 32)].join('-');
  }

  nextEtag(): string {
    return createHash('md5').update(`etag ${this.count()}`).digest('base64');
  }

  /** Microseconds since the epoch, strictly rising. */
  nextMicros(): number {
    this.unsaved ??= [];
    this.state.lastMicros = Math.max(Math.floor(this.clock.now()) * 1000, this.state.lastMicros + 1);
    return this.state.lastMicros;
  }

  now(): string {
    const micros = this.nextMicros();
    const seconds = new Date(Math.floor(micros / 1000)).toISOString().slice(0, 19);
    return `${seconds}.${String(micros % 1_000_000).padStart(6, '0')}Z`;
  }

  findProject(idOrNumber: string): Project | undefined {
    const { projects, projectIds } = this.state;
    return ownEntry(projects, ownEntry(projectIds, idOrNumber) ?? `projects/${idOrNumber}`);
  }

  /** Finds `projects/ID` or `projects/NUMBER`. Undefined for any other name. */
  projectNamed(name: string): Project | undefined {
    return name.startsWith('projects/') ? this.findProject(name.slice('projects/'.length)) : undefined;
  }

  /** Writes a project's name with its number. Other names stay as they are. */
  canonicalName(name: string): string {
    return this.projectNamed(name)?.name ?? name;
  }

  private folderOrProject(name: string): Folder | Project | undefined {
    return this.projectNamed(name) ?? ownEntry(this.state.folders, name);
  }

  exists(name: string): boolean {
    const { organizations, billingAccounts } = this.state;
    return Boolean(this.folderOrProject(name) ?? ownEntry(organizations, name) ?? ownEntry(billingAccounts, name));
  }

  isDeleted(name: string): boolean {
    return this.folderOrProject(name)?.state === 'DELETE_REQUESTED';
  }

  /** The resource itself first, the organisation last. */
  lineage(name: string): readonly string[] {
    const chain = [name];
    let parent = this.folderOrProject(name)?.parent;
    // A seed may hold a cycle; no request can make one.
    while (parent !== undefined && !chain.includes(parent)) {
      chain.push(parent);
      parent = this.folderOrProject(parent)?.parent;
    }
    return chain;
  }

  /** Removes a deleted resource, as Google does after 30 days. A project's id stays taken. */
  purge(name: string): boolean {
    if (!this.isDeleted(name)) return false;
    const key = this.canonicalName(name);
    this.remove('policies', key);
    this.remove(key.startsWith('projects/') ? 'projects' : 'folders', key);
    this.touchAll();
    return true;
  }

  childFolders(parent: string): readonly Folder[] {
    return this.indexes.folders.find(this.state.folders, parent).map(([, folder]) => folder);
  }

  childProjects(parent: string): readonly Project[] {
    return this.indexes.projects.find(this.state.projects, parent).map(([, project]) => project);
  }

  resourcesStartingWith(prefix: string): readonly (readonly [string, JsonObject])[] {
    const collection = prefix.slice(0, prefix.lastIndexOf('/') + 1);
    return this.indexes.resources.find(this.state.resources, collection).filter(([key]) => key.startsWith(prefix));
  }

  /** Gives a changed resource a new etag and update time, and starts its search lag. */
  stamp(resource: Folder | Project): void {
    this.touchFolderOrProject(resource);
    resource.updateTime = this.now();
    resource.etag = this.nextEtag();
    const lag = this.knobs.searchLagReads ?? 0;
    if (lag > 0) resource.searchLag = lag;
  }
}
