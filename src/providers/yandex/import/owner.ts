import { diagnostic } from '../../../core/diagnostics.ts';
import type { DraftRequest } from '../../../core/documents/inventory.ts';
import { compareText } from '../../../core/graph.ts';
import { objectOf, sha256Hex } from '../../../core/values/value.ts';
import { ReadFailed } from '../../kit/reader-support.ts';
import { kindOf } from '../actions.ts';
import { LABEL_LENGTH, labelRule, logicalIdRule } from '../inputs/formats.ts';
import { type Live, RESOURCE_LABEL } from '../live-resource.ts';
import { claimOf, type Owner } from '../ownership-labels.ts';

export type LabelClaim = Pick<Owner, 'project' | 'stack' | 'owner'>;

const KEYS = ['stack', 'project', 'owner'] as const;
const HASH_DIGITS = 8;

/** The parts of the owner that the caller gave. Throws ReadFailed if one does not fit a label. */
export function givenOwner({ stack, identity }: Pick<DraftRequest, 'stack' | 'identity'>): Partial<LabelClaim> {
  const given: { -readonly [Key in keyof LabelClaim]?: string } = {};
  for (const key of KEYS) {
    const [subject, value] = key === 'stack' ? ['The stack', stack] : [`identity.${key}`, objectOf(identity)[key]];
    if (typeof value !== 'string') continue;
    const wrong = labelRule(subject)(value);
    if (wrong !== null) throw new ReadFailed(diagnostic('INVALID_VALUE', wrong, { retryable: false }));
    given[key] = value;
  }
  return given;
}

/** The caller's values win, then the most common labels that agree with them, then placeholders (`guessed`). */
export function ownerOfFolder(lives: readonly Live[], folderId: string, given: Partial<LabelClaim>) {
  const claims = lives
    .flatMap(({ labels }) => claimOf(labels) ?? [])
    .filter((claim) => KEYS.every((key) => given[key] === undefined || given[key] === claim[key]));
  const groups = [...Map.groupBy(claims, (claim) => KEYS.map((key) => claim[key]).join('/'))];
  groups.sort(([a, one], [b, other]) => other.length - one.length || compareText(a, b));
  const commonest = groups[0]?.[1][0];
  const guessed = commonest === undefined ? KEYS.filter((key) => given[key] === undefined) : [];
  return { stack: 'imported', project: folderId, owner: 'unknown', ...commonest, ...given, folderId, guessed };
}

/**
 * Unique logical ids that every import repeats: the label, else the name, else the name with its kind or a hash. A
 * part can't see its namesakes in other imports, so it has no bare name. Only a hash tells the children of two parents
 * apart there.
 */
export function logicalIdsAmong(
  lives: readonly Live[],
  isPart: boolean,
): (live: Live) => string | { readonly why: string } {
  const byLabel = Map.groupBy(lives, ({ labels }) => labels[RESOURCE_LABEL]);
  const unlabelled = Map.groupBy(byLabel.get(undefined) ?? [], ({ name }) => name);
  return ({ id, kind, name, labels }) => {
    const label = labels[RESOURCE_LABEL];
    if (label !== undefined) {
      if (logicalIdRule(label) !== null)
        return { why: 'resources whose label infra-resource is not a valid logical id' };
      return byLabel.get(label)?.length === 1 ? label : { why: 'resources that share their label infra-resource' };
    }
    // A bucket's name may have dots, or start with a digit.
    if (logicalIdRule(name) !== null) return `${kind.replaceAll('_', '-')}-${sha256Hex(id).slice(0, HASH_DIGITS)}`;
    const namesakes = unlabelled.get(name) ?? [];
    if (!isPart && !byLabel.has(name) && namesakes.length === 1) return name;
    const longer = `${name}-${kind.replaceAll('_', '-')}`;
    const mayHaveTwin = isPart && kindOf(kind).child !== undefined;
    const isOnlyOfKind = !mayHaveTwin && namesakes.filter((other) => other.kind === kind).length === 1;
    if (isOnlyOfKind && longer.length <= LABEL_LENGTH && !byLabel.has(longer) && !unlabelled.has(longer)) return longer;
    const end = `-${sha256Hex(id).slice(0, HASH_DIGITS)}`;
    return `${name.slice(0, LABEL_LENGTH - end.length)}${end}`;
  };
}
