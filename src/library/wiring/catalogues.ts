import type { Hint } from '../../core/command-hints.ts';
import type { UnmanagedEntry } from '../../core/documents/authors-and-unmanaged.ts';
import type { ForeignClaims } from '../../core/documents/inventory.ts';
import type { Explanation } from '../../core/documents/reports.ts';
import type { Shortener } from '../../core/documents/short-form.ts';
import type { TerraformWords, UnknownWord } from '../../core/documents/terraform-equivalents.ts';
import type { TerraformResource, Translator } from '../../core/documents/terraform-import.ts';
import type { StateRecords } from '../../core/documents/terraform-records.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import type { PolicyCatalogue } from '../../core/policies/catalogue.ts';
import type { ProviderCatalogue } from '../../core/steps/catalogue.ts';
import type { ProviderSchema } from '../../core/values/json-schema.ts';
import { isJsonObject, type Json } from '../../core/values/value.ts';
import { googleCatalogue } from '../../providers/google/catalogue.ts';
import type { Describe } from '../../providers/google/describe/field-descriptions.ts';
import type { LiveImport, TerraformDocument } from '../../providers/kit/terraform/document.ts';
import type { StateVersion, TerraformState } from '../../providers/kit/terraform/state.ts';
import type { DocsRequest } from './field-descriptions.ts';

export type { StateVersion, TerraformState };

/** The providers' offline halves that one call has loaded so far. */
export class ProviderCatalogues extends Map<string, ProviderCatalogue> {
  constructor() {
    super([['google', googleCatalogue]]);
  }

  /** Yandex loads lazily, because most playbooks don't use it. */
  async loadAll(): Promise<this> {
    const { yandexCatalogue } = await import('../../providers/yandex/catalogue.ts');
    return this.set('yandex', yandexCatalogue);
  }

  /** Translates the URN and keys of another tool's fact. */
  readonly toOurs = (fact: ProviderFact, onDropped: (key: string) => void = () => undefined): ProviderFact => {
    const catalogue = this.get(fact.provider);
    if (catalogue === undefined) return fact;
    const { urn, desired, dropped } = catalogue.fromForeign(fact.resource_type, fact.urn, withoutMasked(fact.desired));
    dropped?.forEach(onDropped);
    return { ...fact, urn, desired };
  };
}

/** NoETL's `--facts-out` masks members and billing accounts. A masked value is unknown, so it is never compared. */
function withoutMasked(desired: Json): Json {
  if (!isJsonObject(desired) || !Object.values(desired).includes('<masked>')) return desired;
  return Object.fromEntries(Object.entries(desired).filter(([, value]) => value !== '<masked>'));
}

export async function explainGoogle(name: string, version: string, docs?: DocsRequest): Promise<Explanation> {
  const { explain } = await import('../../providers/google/describe/explain.ts');
  return withDocs(docs, (describe) => explain(name, version, describe));
}

async function withDocs<T>(docs: DocsRequest | undefined, build: (describe?: Describe) => T): Promise<T> {
  return docs ? (await import('./field-descriptions.ts')).withDescriptions(docs, build) : build();
}

export async function explainYandex(name: string): Promise<Explanation> {
  return (await import('../../providers/yandex/explain.ts')).explainYandex(name);
}

export async function locateGoogleResource(written: string) {
  return (await import('../../providers/google/inventory/locate-resource.ts')).locateResource(written);
}

/** Yandex's kinds, and those of Google that infra knows in depth, with their services. */
export async function commonKinds(): Promise<readonly string[]> {
  const [google, yandex] = await Promise.all([explainGoogle('google', ''), explainYandex('yandex')]);
  const kinds = [google.facts['known_in_depth'], yandex.facts['kinds']].flat().map(String);
  return [...new Set([...kinds.map((kind) => kind.split('.', 2).join('.')), ...kinds])];
}

/** `name` is a type, an argument below it, or one of our actions. */
async function dictionaryOf(name: string) {
  if (name.startsWith('yandex'))
    return (await import('../../providers/yandex/import/terraform-explain.ts')).yandexDictionary;
  return (await import('../../providers/google/terraform/explain/resource-types.ts')).googleDictionary;
}

export async function explainTerraform(name: string): Promise<TerraformWords> {
  return (await import('../../providers/kit/terraform/explain-types.ts')).explainType(await dictionaryOf(name), name);
}

export async function terraformHint(word: UnknownWord): Promise<Hint | null> {
  const name = 'guessedType' in word ? word.guessedType : 'type' in word ? word.type : word.action;
  const dictionary = await dictionaryOf(name);
  return (await import('../../providers/kit/terraform/explain-types.ts')).hintFor(dictionary, word);
}

export async function readTerraform(text: string, path: string): Promise<TerraformDocument> {
  return (await import('../../providers/google/terraform/convert/translate-state.ts')).readTerraformFile(text, path);
}

export async function readTerraformState(text: string, path: string): Promise<StateVersion> {
  return (await import('../../providers/google/terraform/convert/translate-state.ts')).readTerraformState(text, path);
}

export async function googleRecords(document: TerraformDocument): Promise<StateRecords> {
  return (await import('../../providers/google/terraform/drift/state-records.ts')).googleRecords(document);
}

export async function yandexRecords(documents: readonly TerraformDocument[]) {
  return (await import('../../providers/yandex/terraform/records.ts')).yandexRecords(documents);
}

/** By provider. */
export async function foreignClaims(document: TerraformDocument): Promise<ReadonlyMap<string, ForeignClaims>> {
  const claims = new Map([
    ['google', (await import('../../providers/google/terraform/drift/owned-by-state.ts')).googleClaims(document)],
  ]);
  if (![...document.instances, ...document.deposed].some(({ type }) => type.startsWith('yandex_'))) return claims;
  return claims.set(
    'yandex',
    (await import('../../providers/yandex/import/terraform-claims.ts')).yandexClaims(document),
  );
}

export async function importTargets() {
  const { importTargetOf: google } = await import('../../providers/google/terraform/drift/import-block-ids.ts');
  const { importTargetOf: yandex } = await import('../../providers/yandex/import/import-targets.ts');
  return (resource: UnmanagedEntry) => (resource.urn?.startsWith('yandex:') ? yandex : google)(resource);
}

export async function foreignResources(
  document: TerraformDocument,
  providers: readonly string[],
): Promise<TerraformResource[]> {
  return (await import('../../providers/kit/terraform/step-origins.ts')).foreignResources(document, providers);
}

export async function offlineTranslator(provider: string, request: LiveImport): Promise<Translator> {
  if (provider === 'yandex')
    return (await import('../../providers/yandex/import/terraform.ts')).yandexTranslator(request);
  return (await import('../../providers/google/terraform/convert/translate-state.ts')).googleTranslator(request);
}

export async function shortener(): Promise<Shortener> {
  return (await import('../../providers/google/short/shorten.ts')).shortenSteps;
}

/** By provider, for policies with these `resourceTypes`. Google's own types and kinds don't need Yandex's. */
export async function policyCatalogues(types: readonly string[]): Promise<ReadonlyMap<string, PolicyCatalogue>> {
  const catalogues = new Map([
    ['google', (await import('../../providers/google/policies/catalogue.ts')).googlePolicies],
  ]);
  if (types.every((type) => /^google\.|\//.test(type))) return catalogues;
  return catalogues.set('yandex', (await import('../../providers/yandex/policies.ts')).yandexPolicies);
}

export async function providerSchemas(
  services: readonly string[],
  docs?: DocsRequest,
): Promise<readonly ProviderSchema[]> {
  const { googleSchema } = await import('../../providers/google/describe/json-schema.ts');
  const { yandexSchema } = await import('../../providers/yandex/json-schema.ts');
  return [await withDocs(docs, (describe) => googleSchema(services, describe)), yandexSchema()];
}

export async function googleNames() {
  return (await import('../../providers/google/describe/completion.ts')).NAMES;
}
