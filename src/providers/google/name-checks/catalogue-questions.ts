// Turns a write's new values into questions for Google's catalogues. Only a sure "no" becomes a warning.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { CatalogueQuestion, NamingStep, Unanswered } from '../../../core/steps/name-checks.ts';
import { lastId } from '../../../core/text/last-part.ts';
import type { Keys } from '../../../core/value-paths.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { nearestDeclared } from '../../kit/nearest-declared.ts';
import type { AskedValue, ValueCatalogue } from '../definition/value-catalogues.ts';
import type { Answer, Reads } from '../read-kit/cached-reads.ts';
import { ownNameOf } from './named-resources.ts';
import { newValuesAt } from './new-values.ts';

const FILES: { catalogue: ValueCatalogue | readonly ValueCatalogue[] }[] = Object.values(
  import.meta.glob('../services/*/value-catalogues.ts', { eager: true }),
);
const VALUE_CATALOGUES = FILES.flatMap(({ catalogue }) => catalogue);

interface Asked extends AskedValue {
  readonly step: NamingStep;
  readonly path: Keys;
  readonly catalogue: ValueCatalogue;
}

/** `all` has the run's steps. `reads` sends each GET once, however many steps ask. */
export function catalogueQuestions(
  step: NamingStep,
  all: readonly NamingStep[],
  reads: () => Reads,
): CatalogueQuestion[] {
  return askedValues(step, all).flatMap((asked) => {
    const request = asked.catalogue.get(asked);
    if (request === null) return [];
    const { service, path } = request;
    return {
      value: lastId(asked.value),
      place: /\bprojects\/[^/]+/.exec(path)?.[0] ?? null,
      isCustom: asked.catalogue.isCustom?.(asked) === true,
      ask: async () => verdictOn(asked, await reads().get({ service, method: 'GET', path, hasFallback: true })),
    };
  });
}

function askedValues(step: NamingStep, all: readonly NamingStep[]): Asked[] {
  const declared = (kind: string) => all.filter(({ spec }) => spec.resourceType === kind).map(({ desired }) => desired);
  return VALUE_CATALOGUES.flatMap((catalogue) =>
    (catalogue.fields[step.spec.resourceType] ?? [])
      .flatMap((field) => newValuesAt(step, field))
      .flatMap(({ path, value, around }) => {
        if (typeof value !== 'string' || value === '') return [];
        const [holder, resource] = [around.at(-1) ?? {}, step.desired];
        return { step, path, catalogue, value, holder, resource, own: ownNameOf(step), declared };
      }),
  );
}

function verdictOn(asked: Asked, answer: Answer<JsonObject>): Diagnostic | Unanswered | null {
  const { catalogue, value } = asked;
  if (answer.kind === 'failed') {
    const message = answer.status === 404 ? (answer.refusal?.message ?? '') : '';
    const isSureNo = catalogue.notFound?.test(message) === true && message.includes(lastId(value));
    if (isSureNo) return lacks(asked, catalogue.known?.(asked) ?? []);
    // The plan may create the project, or enable the API. If it does not, it has a diagnostic for that.
    const isTooEarly = answer.status === 404 || answer.why.code === 'API_DISABLED';
    return { failure: isTooEarly ? null : answer.why };
  }
  const offered = catalogue.offered?.(answer.value, asked);
  if (offered === undefined) return misfitIn(asked, answer.value);
  if (offered.some((one) => catalogue.fits?.(value, one) ?? one === value)) return null;
  return offered.length === 0 ? { failure: null } : lacks(asked, offered);
}

function lacks(asked: Asked, known: readonly string[]): Diagnostic {
  const { step, path, catalogue, value } = asked;
  const detail = `"${path.join('.')}" is ${value}, but Google's catalogue has no ${catalogue.lacking(asked)}.`;
  const others = known.filter((one) => lastId(one) !== lastId(value) || one.length > value.length);
  const found = nearestDeclared(lastId(value), others, [lastId]);
  const hint = found === null ? 'correct the value' : `the nearest that infra knows is "${found.meant}"`;
  return stepDiagnostic(step.step, { code: 'DOUBTFUL_VALUE', path, detail, hint });
}

function misfitIn(asked: Asked, response: JsonObject): Diagnostic | null {
  const misfit = asked.catalogue.misfit?.(response, asked) ?? null;
  if (misfit === null) return null;
  const path = [...asked.path.slice(0, -1), misfit.key];
  const detail = `"${path.join('.')}" ${misfit.reason}.`;
  return stepDiagnostic(asked.step.step, { code: 'DOUBTFUL_VALUE', path, detail, hint: 'raise it, or leave it out' });
}
