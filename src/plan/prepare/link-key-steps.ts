import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { append } from '../../core/graph.ts';
import { keysUsedBy } from '../../core/secrets/secret-sources.ts';
import { lacksLogicalId, withNewLogicalId } from '../../ownership/identity/issued-keys.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { positionOf } from './references.ts';

interface LinkedItem extends LinkedStep {
  readonly dependsOn: readonly string[];
  readonly after: readonly string[];
}

/**
 * Ties each step that creates a key, such as a service account key, to the secret-version steps that store the key's
 * secret. The key's step gets their addresses in `storedBy`, and also waits for all their dependencies, so that the
 * secret can be stored right after the key is made. Returns only the changed key steps, and an error for each step that
 * uses a key's secret in any other way.
 */
export function linkKeys<T extends LinkedItem>(items: ReadonlyMap<string, T>) {
  const storing = new Map<string, T[]>();
  const diagnostics: Diagnostic[] = [];
  for (const item of items.values()) {
    const keys = keysUsedBy(item.step).flatMap((address) => items.get(address) ?? []);
    const [key] = keys;
    if (key === undefined) continue;
    const wrong = misuse(item, key, keys.length);
    if (wrong !== null)
      diagnostics.push({ ...wrong, address: item.step.address, source: positionOf(item.step, 'input') });
    else if (item.spec.kind === 'ensure') append(storing, key.step.address, item);
  }
  const keys = [...storing].flatMap(([address, versions]): T[] => {
    const key = items.get(address);
    if (key === undefined) return [];
    const storedBy = versions.map(({ step }) => step.address);
    const known = new Set([address, ...storedBy, ...key.dependsOn]);
    const awaited = versions.flatMap(({ dependsOn }) => dependsOn).filter((other) => !known.has(other));
    const after = [...new Set([...key.after, ...awaited])].sort();
    const tied = { ...key, after, declaration: { ...key.declaration, storedBy } };
    return [lacksLogicalId(key) ? withNewLogicalId(tied) : tied];
  });
  return { keys, diagnostics };
}

function misuse({ spec }: LinkedItem, key: LinkedItem, count: number): Diagnostic | null {
  if (count > 1)
    return diagnostic('SECRET_MISPLACED', 'A step can store the secret of only one key.', {
      hint: 'give each key a secret and a version step of its own',
    });
  const isVersion = spec.secrets?.inputs?.includes('data') === true && spec.provider === key.spec.provider;
  if (isVersion) return null;
  const detail = `steps.${key.step.address}.${key.spec.secrets?.issued} is returned only once, so it goes into a secret version and nowhere else.`;
  return diagnostic('SECRET_MISPLACED', detail, {
    hint: 'make it the "data" of a version step, and use steps.<that step>.value here',
  });
}
