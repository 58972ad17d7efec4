// Locates a resource in the hierarchy, as far as the names in a report tell.

import type { HierarchyNode, Locatable, Locator } from '../../../../core/documents/hierarchy.ts';
import { firstQuoted } from '../../../../core/steps/address.ts';
import { objectOf } from '../../../../core/values/value.ts';
import { bareProject } from '../../names.ts';

/** Outermost first. Empty if nothing is known. */
type Path = readonly HierarchyNode[];

const FOLDER = /^google:cloudresourcemanager:folder:(.*)/s;
const PROJECT = /^google:cloudresourcemanager:project:(.*)/s;
/** A container's id, and the display names of the folders below it. */
const PARENT = /^((?:organizations|folders)\/\d+|)((?:\/[^/]+)*)$/;
const BY_DISPLAY_NAME = 'folders/by-display-name/';
const SCOPE = /(?:^|\/)((organizations|folders|projects|billingAccounts)\/([^/]+))/;
const ID = /^[\w.:-]+$/;
const BUCKET = /(?:^b|\/_\/buckets)\/([^/]+)/;
const KINDS: Readonly<Record<string, HierarchyNode['kind']>> = {
  organizations: 'organisation',
  folders: 'folder',
  projects: 'project',
  billingAccounts: 'billing account',
};

const place = (kind: HierarchyNode['kind'], name: string): HierarchyNode => ({
  kind,
  name,
  isHome: kind === 'project',
});
const isText = (value: unknown) => typeof value === 'string';

export const locateGoogle: Locator = (all) => {
  const places = new HierarchyIndex(all);
  return (resource) => places.pathOf(resource);
};

class HierarchyIndex {
  readonly #byKey = new Map<string, Locatable>();
  /** Folders and projects by their cloud ids, and all resources by their URNs. */
  readonly #byName = new Map<string, Locatable>();
  readonly #organisations = new Set<string>();
  readonly #paths = new Map<Locatable, Path>();

  constructor(resources: readonly Locatable[]) {
    for (const resource of resources) {
      const { key, urn, id } = resource;
      this.#byKey.set(key, resource);
      if (urn === null) continue;
      this.#byName.set(urn, resource);
      const [organisation] = /(?<=:folder:)organizations\/\d+/.exec(urn) ?? [];
      if (organisation !== undefined) this.#organisations.add(organisation);
      const [, project] = PROJECT.exec(urn) ?? [];
      if (project !== undefined) this.#byName.set(`projects/${project}`, resource);
      if (id !== null && (project !== undefined || FOLDER.test(urn))) this.#byName.set(id, resource);
    }
  }

  pathOf(resource: Locatable): Path {
    const known = this.#paths.get(resource);
    if (known !== undefined) return known;
    // Ends the search where folders name each other as parents.
    this.#paths.set(resource, []);
    const path = this.#find(resource);
    this.#paths.set(resource, path);
    return path;
  }

  #find(resource: Locatable): Path {
    const { fields, needs } = resource;
    const urn = resource.urn ?? '';
    const [, folder] = FOLDER.exec(urn) ?? [];
    if (folder !== undefined) return this.#ofParent(folder, needs);
    const [, project] = PROJECT.exec(urn) ?? [];
    if (project !== undefined)
      return [...this.#ofParent([fields['parent']].find(isText) ?? '', needs), place('project', project)];
    const inProject = [fields['project_id'], objectOf(fields['@options'])['project']].find(isText);
    if (inProject !== undefined) return this.#ofName(`projects/${bareProject(inProject)}`, needs);
    const inUrn = resource.urn?.split(':').slice(3).join(':');
    return this.#ofName([fields['resource'], fields['parent'], inUrn, fields['name']].find(isText) ?? '', needs);
  }

  #ofParent(parent: string, needs: readonly string[]): Path {
    if (parent.startsWith(BY_DISPLAY_NAME))
      return this.#ofParent(
        parent.replace(BY_DISPLAY_NAME, () => `${this.#organisation()}/`),
        needs,
      );
    const [, container = parent, below = ''] = PARENT.exec(parent) ?? [];
    const folders = below.split('/').slice(1);
    return [...this.#ofName(container, needs), ...folders.map((name) => place('folder', name))];
  }

  /** A path of display names does not say where it starts. Empty unless the folders have one organisation. */
  #organisation(): string {
    return this.#organisations.size === 1 ? [...this.#organisations].join() : '';
  }

  /** A name that has no container's id yet lies where the resource lies that it waits for. */
  #ofName(name: string, needs: readonly string[]): Path {
    const [, bucket] = BUCKET.exec(name) ?? [];
    const [, scope = '', collection = '', id = ''] = (bucket === undefined && SCOPE.exec(name)) || [];
    const known =
      this.#byName.get(bucket === undefined ? scope : `google:storage:buckets:b/${bucket}`) ??
      (ID.test(id) ? undefined : this.#byKey.get(firstQuoted(name, needs) ?? ''));
    const path = known === undefined ? [] : this.pathOf(known);
    const kind = KINDS[collection];
    return path.length > 0 || kind === undefined || !ID.test(id) ? path : [place(kind, id)];
  }
}
