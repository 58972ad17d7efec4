import { lastId } from '../../../core/text/last-part.ts';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import type { PlacedGrant } from '../iam/policy.ts';
import { idOf } from '../names.ts';

/** Suggests step names for the folders and grants of a scope, the shortest first. */
export class ScopeNames {
  private readonly scope: string;
  private readonly folders: ReadonlyMap<string, JsonObject>;

  constructor(scope: string, folders: readonly JsonObject[]) {
    this.scope = scope;
    this.folders = new Map(folders.map((folder) => [textAt(folder, 'name'), folder]));
  }

  /** The display names from the scope down to a folder. Empty for anything but a folder in the scope. */
  pathOf(name: string): readonly string[] {
    const path: string[] = [];
    for (let folder = this.folders.get(name); folder !== undefined && path.length < this.folders.size;) {
      path.unshift(textAt(folder, 'displayName'));
      folder = this.folders.get(textAt(folder, 'parent'));
    }
    return path;
  }

  /** A name that is not ASCII always gets the folder's number. */
  folder(name: string): readonly string[] {
    const path = this.pathOf(name);
    const number = idOf(name);
    const own = path.at(-1) ?? '';
    if (!isSpelt(own)) return [`folder ${number} ${own}`];
    return [`folder ${own}`, ...(path.every(isSpelt) ? [`folder ${path.join(' ')}`] : []), `folder ${number} ${own}`];
  }

  /** Suggests names made of the grant's resource, role and member. */
  grant({ resource, role, member, condition }: PlacedGrant): readonly string[] {
    const title = condition === null ? '' : ` ${textAt(condition, 'title')}`;
    const full = `${words(role.replace(/(^|\/)roles\//, '$1'))} ${words(member)}${title}`;
    const [short = '', ...longer] = this.place(resource);
    return [
      `grant ${short} ${words(role.split(/[./]/).at(-1) ?? '')} ${memberName(member)}`,
      `grant ${short} ${full}`,
      ...longer.map((place) => `grant ${place} ${full}`),
    ];
  }

  private place(resource: string): readonly string[] {
    if (resource.startsWith('//')) return [resource.replace(/.*\/|@.*/g, ''), resource];
    if (resource.startsWith('organizations/')) return ['organization'];
    if (resource.startsWith('projects/')) return [idOf(resource)];
    return resource === this.scope ? [`folder ${idOf(resource)}`] : this.folder(resource);
  }
}

/** Splits camel case: `folderAdmin` becomes two words. */
function words(text: string): string {
  return text.replace(/([a-z0-9])([A-Z])/g, '$1 $2');
}

/** A member without its type and domain: `group:cloud-admins@example.com` gives `cloud-admins`. */
function memberName(member: string): string {
  const value = words(member.slice(member.indexOf(':') + 1));
  const workload = /\[(.+)\]$/.exec(value)?.[1];
  if (workload !== undefined) return workload;
  return value.startsWith('//') ? lastId(value) : (value.split('@')[0] ?? '');
}

/** Whether all letters are ASCII once their accents are removed. */
function isSpelt(name: string): boolean {
  return /^[\x20-\x7e]*[A-Za-z0-9][\x20-\x7e]*$/.test(name.normalize('NFKD').replace(/\p{M}/gu, ''));
}
