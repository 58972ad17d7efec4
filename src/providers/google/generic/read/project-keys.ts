// The SSH keys in a project's metadata open each of its machines. So a machine's baseline has them too.
import type { Setting } from '../../../../core/changes/baseline.ts';
import { type Json, listOf, textAt } from '../../../../core/values/value.ts';
import type { Target } from '../../../lifecycle-provider.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { markOfKeys, SSH_ITEMS, shownKeysOf } from '../merge/login-keys.ts';
import type { Resource } from '../model/resource.ts';

/**
 * A key ring for each of the project's items. Only a comparison that records or checks a baseline reads them. Without a
 * read, they are taken to be as the baseline has them.
 */
export async function keysOfProject(
  { rules, project }: Resource,
  {
    checksUndeclared,
    isWritten,
    history,
  }: Pick<Target, 'checksUndeclared' | 'history'> & { readonly isWritten?: boolean },
  reads: Reads,
): Promise<readonly Setting[]> {
  const { projectItems } = rules.lists;
  if (projectItems === undefined) return [];
  const baseline = history?.memory?.baseline;
  const items = checksUndeclared || (isWritten && baseline === undefined) ? await projectItems(project, reads) : null;
  return SSH_ITEMS.flatMap((name) => {
    const path = `project.metadata[${name}]`;
    const item = items?.find(({ key }) => key === name) ?? {};
    const mark: Json | undefined = items === null ? baseline?.[path] : markOfKeys(textAt(item, 'value'));
    if (mark === undefined) return [];
    const of = `projects/${project}/metadata/${name}`;
    return {
      path,
      keys: [],
      value: listOf(mark).length,
      mark,
      isKeyRing: true,
      shownKeys: shownKeysOf(textAt(item, 'value')),
      of,
    };
  });
}
