// The predicates of release 0.13.0, held against the record over all combinations.
import { expect, it } from 'vitest';
import { hasConsent } from '../../src/ownership/consent.ts';
import {
  isExplicit,
  isLock,
  isProtected,
  protectionOf,
  takesWord,
  withoutGuard,
} from '../../src/ownership/protection.ts';

const AXES = {
  guard: [null, 'deletionProtection'],
  applied: [undefined, true, false],
  ofAlias: [undefined, true, false],
  trait: ['none', 'ignoresConsent', 'hasFirmProtection'],
  holdsData: [true, false],
  isDisposable: [true, false],
  word: ['none', 'true', 'false', 'own false'],
  isListed: [true, false],
  aliasStack: ['dev', 'prod'],
};
let cases: Record<string, unknown>[] = [{}];
for (const [axis, values] of Object.entries(AXES))
  cases = cases.flatMap((one) => values.map((value) => ({ ...one, [axis]: value })));

it('answers as the released predicates did', () => {
  for (const one of cases) {
    const { guard, applied, ofAlias, trait, holdsData, isDisposable, word, isListed, aliasStack } = one;
    const owned = { urn: 'a', stack: 'dev', provider: 'p', resourceType: 't' };
    const ownership = {
      model: { protection: new Map(Object.entries({ a: applied, b: ofAlias })) },
      guardOf: () => guard,
      hasTrait: (_resource: unknown, name: string) => name === trait,
      holdsData: () => holdsData,
      isDisposable: () => isDisposable,
      ownedAs: () => [owned, { urn: 'b', stack: aliasStack }],
      withId: () => [],
    } as never;
    const step = { protect: word === 'none' ? null : word === 'true', hasOwnRelease: word === 'own false' };
    const inLog = applied !== undefined || isDisposable ? applied === true : holdsData;
    const expressly = guard !== null || applied === true || ofAlias === true;
    const lasts = expressly || trait !== 'none';
    const counts = !lasts && word !== 'true';
    const [logged, ofStep] = [protectionOf(ownership, owned), protectionOf(ownership, owned, { step })];
    const consent = (way: string) =>
      hasConsent({ way, ownership } as never, { owned, step, isListed } as never, ofStep);
    const pairs = [
      [isProtected(logged), guard !== null || inLog],
      [isProtected(withoutGuard(ofStep)), word === 'true' || inLog],
      [isExplicit(logged), expressly],
      [isLock(ofStep), guard !== null || (trait === 'hasFirmProtection' && (inLog || word === 'true'))],
      [takesWord(logged, 'prune', 'unprotect'), !lasts],
      [consent('prune'), counts && isListed],
      [consent('destroy'), counts && (isListed || (step.protect === false && aliasStack === 'dev'))],
      [consent('replacement'), counts && step.hasOwnRelease && aliasStack === 'dev'],
    ];
    expect(
      pairs.map(([now]) => now),
      JSON.stringify(one),
    ).toEqual(pairs.map(([, then]) => then));
  }
});
