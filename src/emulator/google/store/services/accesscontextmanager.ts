import { isList, isObject, type Json, type JsonObject, objectAt, stringAt } from '../../../json.ts';
import { ApiError } from '../../wire/errors.ts';
import { type Habits, isStrict, type StoreRequest } from '../request.ts';

const invalid = (message: string) => new ApiError('INVALID_ARGUMENT', message);

function listIn(perimeter: JsonObject, config: string, list: string): readonly Json[] {
  const elements = objectAt(perimeter, config)?.[list];
  return elements !== undefined && isList(elements) ? elements : [];
}

function check(perimeter: JsonObject, live: JsonObject | undefined, request: StoreRequest): void {
  const [sent, current] = [stringAt(request.body, 'etag'), live?.['etag']];
  if (sent && current !== undefined && sent !== current)
    throw invalid(
      `The eTag provided '${sent}' does not match the eTag of the current version of the Access Policy, which is '${current}'. The operation will not be performed.`,
    );
  if (!isStrict(request)) return;
  if (Object.keys(objectAt(perimeter, 'spec') ?? {}).length > 0 && perimeter['useExplicitDryRunSpec'] !== true)
    throw invalid('A perimeter can have a spec only if use_explicit_dry_run_spec is set.');
  for (const config of ['status', 'spec']) {
    const unnumbered = listIn(perimeter, config, 'resources').find((name) => /^projects\/\d*\D/.test(String(name)));
    if (unnumbered !== undefined) throw invalid(`Invalid resource '${unnumbered}': a project needs its number.`);
    for (const list of ['ingressPolicies', 'egressPolicies']) {
      const titles = listIn(perimeter, config, list).flatMap((rule) => (isObject(rule) && rule['title']) || []);
      if (new Set(titles).size < titles.length) throw invalid('The title of a rule must be unique in its perimeter.');
    }
  }
}

/** Google refuses a stale etag with 400, so this is no `guard`. */
export const PERIMETERS: Habits = { rewrites: (_, { world }) => ({ etag: world.nextEtag() }), check };
