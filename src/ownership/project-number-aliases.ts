import type { Diagnostic } from '../core/diagnostics.ts';
import { urnsByResourceId } from '../core/log/fold.ts';
import type { Declaration, NamedWithin, Observation } from '../core/steps/action-spec.ts';
import { declaredTarget, type OpenedReader, readSessions, readTarget } from './cloud-readers.ts';
import { Ownership } from './identity/resource-index.ts';
import { appliedProtect } from './protection/protection.ts';

// A URN may name its project by number (`projects/123`) or by id (`projects/acme`). Usually a fact in the log shows
// that a number and an id are one project. Where no fact does, this module reads the project from the cloud.

/** A URN for which the caller must know whether the log owns the same resource under another URN. */
export interface AliasQuestion {
  readonly urn: string;
  /**
   * The run would delete this resource with its contents. So the caller must also know whether a protected resource is
   * inside it, under the project's other name (its id or its number).
   */
  readonly isDeleted?: boolean;
  open(container: Declaration): Promise<OpenedReader>;
}

/**
 * Two URNs that may name the same resource, or a resource and its container. `why` is the error of the read that would
 * have decided the question.
 */
export interface UnresolvedAlias {
  readonly urns: readonly [string, string];
  readonly why: Diagnostic;
}

export interface Aliases {
  /** The given ownership, extended by the aliases that reads of the cloud confirmed. */
  readonly ownership: Ownership;
  readonly unresolved: readonly UnresolvedAlias[];
}

type Name = NamedWithin & { readonly urn: string };

interface Pair extends Pick<AliasQuestion, 'open'> {
  readonly number: Name;
  readonly id: Name;
}

/**
 * Reads the projects whose id and number the log does not link, as far as the `questions` need it. Returns the
 * ownership with what it learned, and the pairs of URNs that a failed read has left in doubt.
 */
export async function resolveAliases(ownership: Ownership, questions: readonly AliasQuestion[]): Promise<Aliases> {
  const pairs = hasNumberedUrn(ownership, questions) ? unlinkedPairs(ownership, questions) : [];
  if (pairs.length === 0) return { ownership, unresolved: [] };
  const answers = new Map<string, Observation>();
  const learned = new Map(ownership.model.learned);
  const answerOf = ({ declaration }: Name) => answers.get(declaration.address);
  const isUnlinked = ({ number, id }: Pair) =>
    [answerOf(number), answerOf(id)].every((answer) => answer?.kind !== 'present' && answer?.kind !== 'absent');
  const toRead = (side: 'number' | 'id') =>
    new Map(pairs.filter(isUnlinked).map((pair) => [pair[side].declaration.address, pair]));
  // One read of a project returns both its number and its id. So first read by whichever needs fewer requests.
  const sides = toRead('number').size <= toRead('id').size ? (['number', 'id'] as const) : (['id', 'number'] as const);
  for (const side of sides) {
    const reads = [...toRead(side).values()].map(async (pair) => {
      const { urn, declaration } = pair[side];
      const answer = await readTarget(await pair.open(declaration), declaredTarget(declaration), readSessions());
      answers.set(declaration.address, answer);
      if (answer.kind !== 'present' || answer.id === null) return;
      const byId = ownership.catalogueOf(urn)?.urnOf({ ...declaration, urn: null }, answer.actual);
      if (byId != null) learned.set(answer.id, [byId]);
    });
    await Promise.all(reads);
  }
  const unresolved = pairs.filter(isUnlinked).flatMap(({ number, id }): UnresolvedAlias[] => {
    const answer = answerOf(number);
    return answer !== undefined && 'why' in answer ? [{ urns: [number.urn, id.urn], why: answer.why }] : [];
  });
  return { ownership: new Ownership(ownership.catalogues, { ...ownership.model, learned }), unresolved };
}

/**
 * Whether any owned or asked URN names its project by number. If none does, there is no unknown alias to look for. The
 * regular expression rules out most URNs without parsing them.
 */
function hasNumberedUrn(ownership: Ownership, questions: readonly AliasQuestion[]): boolean {
  const urns = [...ownership.model.owned.keys(), ...questions.map(({ urn }) => urn)];
  return urns.some(
    (urn) => /[:/]\d+(?![\w-])/.test(urn) && ownership.catalogueOf(urn)?.aliases?.namedWithin(urn)?.isNumber,
  );
}

/**
 * The pairs of URNs that may name one resource, although the log does not link them. One URN of a pair is from
 * `questions`. The other is owned or asked too, and differs only in naming the project by id instead of by number, or
 * the reverse: `projects/123/topics/a` and `projects/acme/topics/a`. A URN with `isDeleted` is also paired with each
 * resource that has `protect: true` and names its project the other way, because that resource may be inside it.
 */
function unlinkedPairs(ownership: Ownership, questions: readonly AliasQuestion[]): readonly Pair[] {
  const parse = <T extends { readonly urn: string }>(item: T) => {
    const within = ownership.catalogueOf(item.urn)?.aliases?.namedWithin(item.urn);
    return within == null ? [] : [{ ...item, ...within }];
  };
  const asked = questions.flatMap(parse);
  const owned = [...ownership.model.owned.keys()].flatMap((urn) => parse({ urn }));
  const isUnlinked = lacksOtherName(ownership);
  const shapeOf = ({ before, after }: Name) => `${before} ${after}`;
  const alike = Map.groupBy([...owned, ...asked].filter(isUnlinked), shapeOf);
  const guarded = owned.filter((name) => isUnlinked(name) && appliedProtect(ownership, name.urn) === true);
  const pairs = new Map<string, Pair>();
  for (const one of asked.filter(isUnlinked)) {
    const others = [...(alike.get(shapeOf(one)) ?? []), ...(one.isDeleted === true ? guarded : [])];
    for (const other of others.filter(({ isNumber }) => isNumber !== one.isNumber)) {
      const [number, id] = one.isNumber ? [one, other] : [other, one];
      pairs.set(`${number.urn} ${id.urn}`, { number, id, open: one.open });
    }
  }
  return [...pairs.values()];
}

/** Returns a test for a URN whose project the log knows only by its number, or only by its id. */
function lacksOtherName(ownership: Ownership): (name: Name) => boolean {
  const isOneResource = (urns: readonly string[]) => new Set(urns.map((urn) => ownership.canonicalUrn(urn))).size === 1;
  const numbered = new Set([...urnsByResourceId(ownership.model).values()].filter(isOneResource).flat());
  const staysNumber = (urn: string) =>
    ownership.catalogueOf(urn)?.aliases?.namedWithin(ownership.canonicalUrn(urn))?.isNumber === true;
  return ({ urn, isNumber, declaration }) => (isNumber ? staysNumber(urn) : !numbered.has(declaration.address));
}
