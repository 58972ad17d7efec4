import type { DraftRequest } from '../../../core/inventory.ts';
import { isJsonObject, sha256Hex } from '../../../core/value.ts';
import { labelValueProblem } from '../inputs/formats.ts';
import type { Labels, Live } from '../kind.ts';
import { claimOf, isLogicalId, type Owner, RESOURCE_LABEL } from '../ownership.ts';

/** The owner that an imported playbook declares. */
export interface ScopeOwner extends Omit<Owner, 'logicalId'> {
  /** The keys that got placeholders. */
  readonly guessed: readonly string[];
}

type Claim = Pick<Owner, 'project' | 'stack' | 'owner'>;

const KEYS = ['stack', 'project', 'owner'] as const;

export function ownerProblem(request: DraftRequest): string | null {
  const said = saidBy(request);
  const problems = KEYS.map((key) => {
    const value = said[key];
    return value === undefined ? null : labelValueProblem(key === 'stack' ? 'The stack' : `identity.${key}`, value);
  });
  return problems.find((problem) => problem !== null) ?? null;
}

/** The caller's values win, then the most common labels that agree with them, then placeholders. */
export function ownerOfScope(lives: readonly Live[], folderId: string, request: DraftRequest): ScopeOwner {
  const said = saidBy(request);
  const claims = lives.flatMap(({ labels }) => claimIn(labels)).filter((claim) => agrees(claim, said));
  const most = mostCommon(claims);
  const placeholders: Claim = { stack: 'imported', project: folderId, owner: 'unknown' };
  const guessed = most === null ? KEYS.filter((key) => said[key] === undefined) : [];
  return { ...placeholders, ...most, ...said, folderId, guessed };
}

function saidBy({ stack, identity }: DraftRequest): Partial<Claim> {
  const { project, owner } = isJsonObject(identity) ? identity : {};
  return {
    ...(stack === null ? {} : { stack }),
    ...(typeof project === 'string' ? { project } : {}),
    ...(typeof owner === 'string' ? { owner } : {}),
  };
}

function claimIn(labels: Labels): readonly Claim[] {
  const claim = claimOf(labels);
  return claim === null ? [] : [claim];
}

function agrees(claim: Claim, said: Partial<Claim>): boolean {
  return KEYS.every((key) => said[key] === undefined || said[key] === claim[key]);
}

/** Ties are broken alphabetically. */
function mostCommon(claims: readonly Claim[]): Claim | null {
  const counts = new Map<string, { readonly claim: Claim; count: number }>();
  for (const claim of claims) {
    const key = KEYS.map((name) => claim[name]).join('/');
    const known = counts.get(key) ?? { claim, count: 0 };
    known.count += 1;
    counts.set(key, known);
  }
  const ranked = [...counts].sort(([a, one], [b, other]) => other.count - one.count || (a < b ? -1 : 1));
  return ranked[0]?.[1].claim ?? null;
}

const LONGEST = 63;
const HASH_DIGITS = 8;

export type GivenId = { readonly kind: 'ok'; readonly id: string } | { readonly kind: 'none'; readonly why: string };

/** Unique logical ids that every import repeats: the label, else the name, else the name with its kind or a hash. */
export class LogicalIds {
  private readonly labelled: ReadonlyMap<string, number>;
  private readonly names: ReadonlyMap<string, number>;

  constructor(lives: readonly Live[]) {
    this.labelled = counts(lives.flatMap(({ labels }) => labels[RESOURCE_LABEL] ?? []));
    this.names = counts(lives.filter(({ labels }) => labels[RESOURCE_LABEL] === undefined).map(({ name }) => name));
  }

  of({ id, kind, name, labels }: Live): GivenId {
    const own = labels[RESOURCE_LABEL];
    if (own === undefined) return { kind: 'ok', id: this.made(id, kind.replaceAll('_', '-'), name) };
    if (!isLogicalId(own))
      return { kind: 'none', why: 'resources whose label infra-resource is not a valid logical id' };
    return this.labelled.get(own) === 1
      ? { kind: 'ok', id: own }
      : { kind: 'none', why: 'resources that share their label infra-resource' };
  }

  private made(id: string, kind: string, name: string): string {
    if (this.isFree(name)) return name;
    const longer = `${name}-${kind}`;
    if (longer.length <= LONGEST && this.isFree(longer, 0)) return longer;
    const end = `-${sha256Hex(id).slice(0, HASH_DIGITS)}`;
    return `${name.slice(0, LONGEST - end.length)}${end}`;
  }

  /** Whether no label, and at most `most` names, equal the text. */
  private isFree(text: string, most = 1): boolean {
    return !this.labelled.has(text) && (this.names.get(text) ?? 0) <= most;
  }
}

function counts(texts: readonly string[]): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  for (const text of texts) found.set(text, (found.get(text) ?? 0) + 1);
  return found;
}
