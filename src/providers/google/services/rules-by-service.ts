import { SMALL_SERVICES, type SmallService } from './small-services.ts';

/**
 * The `preflight` or `terraform` rules of every service, in alphabetical order: from the table of small services, and
 * from `files`, which a glob found in the services' folders.
 */
export function rulesByService<Key extends 'preflight' | 'terraform'>(
  key: Key,
  files: Readonly<Record<string, unknown>>,
): ReadonlyMap<string, NonNullable<SmallService[Key]>> {
  const inFolders = Object.entries(files).map(
    ([path, file]) => [path.split('/').at(-2) ?? '', file as Pick<SmallService, Key>] as const,
  );
  const all = [...inFolders, ...Object.entries(SMALL_SERVICES)].sort(([a], [b]) => (a < b ? -1 : 1));
  return new Map(
    all.flatMap(([service, { [key]: rules }]) => (rules === undefined ? [] : [[service, rules] as const])),
  );
}
