// The import's conversion of a state, for `drift`. No playbook is written, so names stay literal and secrets hidden.

import type { RecordedStep, StateRecords } from '../../../../core/documents/terraform-records.ts';
import { AUTHORITATIVE } from '../../../../core/steps/authoritative-grants.ts';
import { MODIFIER_KEYS } from '../../../../core/steps/step.ts';
import { textsIn } from '../../../../core/value-paths.ts';
import { parseCidr } from '../../../../core/values/cidr.ts';
import { isJsonObject, type Json, mapMembers, objectOf, omit, pick, textAt } from '../../../../core/values/value.ts';
import { Configuration } from '../../../kit/terraform/configuration.ts';
import type { Instance, TerraformDocument } from '../../../kit/terraform/document.ts';
import { memberOrNull } from '../../../kit/terraform/json.ts';
import { markedIn } from '../../../kit/terraform/sensitive.ts';
import { GENERIC_KINDS } from '../../actions.ts';
import { type TranslatedStep, WHY } from '../../definition/terraform-attributes.ts';
import { Resource } from '../../generic/model/resource.ts';
import { isGrantAction } from '../../services/iam/terraform-grants.ts';
import { joiningOf } from '../convert/merge-into-holder.ts';
import type { Compared, Translated } from '../convert/references.ts';
import { isGeneric, webhooksIn, withOnlyWebhooksOpen } from '../convert/resource-to-steps.ts';
import { draftAll, isGoogleResource, typeOf, withUnenforcedKeys } from '../convert/translate-state.ts';
import { TYPES, WRITTEN_TYPES } from '../service-rules.ts';
import { cloudIdOf, overridesOf, recordedResource } from './identify-resource.ts';
import { withSensitiveValues } from './sensitive-values.ts';
import { listPartsIn, listsOf, withListsUnshared } from './shared-lists.ts';
import { storedFieldsOf } from './stored-fields.ts';

/** These keep an import from writing a value, and hide nothing from a comparison. */
const COMPARED_ANYWAY: readonly string[] = [WHY.repeated, WHY.zero, WHY.short, WHY.noSwitch];

export function googleRecords(state: TerraformDocument): StateRecords {
  const { document, opened, openedIn } = withAccessOpened(state);
  const { instances, deposed, secrets } = document;
  const leaving = new Set([...instances.filter(({ isTainted }) => isTainted), ...deposed]);
  // A grant belongs to the first resource that makes it.
  const ordered = [...instances.filter((one) => !leaving.has(one)), ...leaving];
  const [inOrder, variables] = [{ ...document, instances: ordered }, { fill: withOnlyWebhooksOpen }];
  const configuration = new Configuration(inOrder);
  const { all: hidden, joins } = draftAll(inOrder, variables, { configuration, isForComparison: true });
  const all = withSensitiveValues(hidden, inOrder, openedIn).map(withSensitiveWebhooks);
  const drafted = new Set(all.filter(({ steps }) => steps.length > 0).map(({ instance }) => instance));
  const isConverted = ({ instance, attributes }: Translated) =>
    drafted.has(joiningOf(instance) === undefined ? instance : (joins.holderOf(instance) ?? instance)) ||
    (attributes.omissions.length > 0 && attributes.omissions.every(({ why }) => why === WHY.repeated));
  const current = all.filter(({ instance }) => !leaving.has(instance) && isGoogleResource(instance));
  const { parts, parents } = listPartsIn({ document: inOrder, joins, configuration }, drafted, leaving);
  const withParent = new Set(parts.flatMap(({ address, elements }) => (elements.length > 0 ? address : [])));
  return {
    parts,
    parents,
    steps: all.flatMap((one) =>
      comparedSteps(one).map((step) => recordOf(step, one, !leaving.has(one.instance), configuration)),
    ),
    governed: all.flatMap(
      ({ instance, steps: [main] }) => (main && TYPES.get(typeOf(instance))?.governs?.(main.input)) ?? [],
    ),
    unconverted: current
      .filter((one) => !isConverted(one) && !withParent.has(one.instance.address))
      .map(({ instance }) => recordedResource(instance)),
    foreign: instances.filter((one) => !one.isData && !isGoogleResource(one)).map(({ type }) => type),
    leaving: [...leaving].filter(isGoogleResource).map(({ address }) => address),
    secrets: [...secrets.texts, ...opened.flatMap(formsOf), ...all.flatMap(({ webhooks }) => webhooks)],
  };
}

/** The report hides a webhook's live address by its path, and the stored one wherever it is. */
function withSensitiveWebhooks(resource: Compared): Compared & { readonly webhooks: readonly string[] } {
  const found = resource.steps.flatMap(webhooksIn);
  if (found.length === 0) return { ...resource, webhooks: [] };
  const paths = found.flatMap(({ path }) => path ?? []);
  const sensitive = new Map(
    resource.steps.map(({ suffix }) => [suffix, [...(resource.sensitive?.get(suffix) ?? []), ...paths]]),
  );
  return { ...resource, sensitive, webhooks: found.map(({ text }) => text) };
}

function comparedSteps({ instance, steps }: Translated): readonly TranslatedStep[] {
  return WRITTEN_TYPES.get(typeOf(instance))?.withImplied?.(steps) ?? steps;
}

function recordOf(
  whole: TranslatedStep,
  resource: Compared,
  isCompared: boolean,
  configuration: Configuration,
): RecordedStep {
  const { instance, attributes } = resource;
  const rule = TYPES.get(typeOf(instance));
  const losses = attributes.omissions.filter(({ why }) => !COMPARED_ANYWAY.includes(why));
  const draft = { ...whole, input: { ...rule?.alsoCompared?.(instance.values), ...whole.input } };
  const lost = [...new Set(losses.map(({ path }) => path))];
  const isMain = draft.suffix === undefined;
  const { step, stored, inBaseline } = storedFieldsOf(withGivenName(draft, instance), resource, lost);
  const lists = isMain ? listsOf(instance, step, configuration) : [];
  const { tool = {} } = withUnenforcedKeys({
    ...withListsUnshared(step, lists),
    createOnly: [...(step.createOnly ?? []), ...attributes.partial],
  });
  // A member that was lost would count as an extra one.
  const input = losses.length > 0 && isGrantAction(step.action) ? omit(step.input, [AUTHORITATIVE]) : step.input;
  return {
    address: instance.address,
    ...(isMain ? recordedResource(instance) : { type: instance.type, identify: () => null }),
    action: `google.${step.action}`,
    input,
    modifiers: pick(tool, MODIFIER_KEYS),
    overrides: { ...overridesOf(instance), ...Object.fromEntries(inBaseline.map((key) => [key, null])) },
    resourceId: isMain ? cloudIdOf(instance) : null,
    isCompared,
    unconverted: isMain ? lost : [],
    stored,
    lists,
  };
}

/** The name that Google gave finds the resource even if its title has changed, or another resource has the same. */
function withGivenName(step: TranslatedStep, instance: Instance): TranslatedStep {
  const { values } = instance;
  const { givenName, input, action, suffix } = step;
  if (givenName !== undefined) return { ...step, input: { name: givenName.name, ...omit(input, givenName.replaces) } };
  const api = isGeneric(typeOf(instance)) ? GENERIC_KINDS.named(action.replace(/\.ensure$/, ''))?.api : undefined;
  const found = api && suffix === undefined && !('name' in input) ? Resource.find(api, input) : null;
  const given = textAt(values, 'name') || textAt(values, 'id');
  const name = found && given && found.nameOf({ name: given });
  const isFound = api && name && Resource.find(api, { name })?.collection.get !== undefined;
  return isFound
    ? { ...step, input: { name, ...(found.schema.has('parent') ? input : omit(input, ['parent'])) } }
    : step;
}

const MEMBER = /^(user|group|serviceAccount|domain|principal(Set)?):\S{4,}$/;

/** Whether the text lets somebody in: an address range or a member. */
function givesAccess(text: string): boolean {
  return MEMBER.test(text) || parseCidr(text) !== null || parseCidr(`${text}/32`) !== null;
}

/** The forms in which a report may have such a text. */
function formsOf(text: string): readonly string[] {
  const bare = MEMBER.test(text) ? text.replace(/^\w+:/, '') : text;
  return [bare, bare.toLowerCase(), encodeURIComponent(bare)];
}

/**
 * Ranges and members are always compared, also if they come from a sensitive variable, and no resource is found without
 * its project. So the conversion gets them, and the report hides the `opened` texts. It also gets a name that only
 * contains a secret, as `api-production` does once a marked set has the variable `ENV=production`.
 * `openedIn` gives the opened texts that a resource itself marks.
 */
function withAccessOpened(document: TerraformDocument) {
  const ids = sensitiveIds(document.instances);
  const opened = new Set(ids);
  const open = (value: Json, mask: Json, isElement = false): Json => {
    if (mask === null) return null;
    if (typeof value === 'string' && mask === true && (givesAccess(value) || ids.includes(value))) {
      opened.add(value);
      return null;
    }
    // The keys of a sensitive map may be secret themselves, unlike those of a block.
    const hasAccess = () => (isElement || Array.isArray(value)) && textsIn(value).some(givesAccess);
    if (typeof value !== 'object' || value === null || (mask === true && !hasAccess())) return mask;
    const members = Object.entries(value).map(([key, item]) => [
      key,
      open(item, mask === true || memberOrNull(mask, key), Array.isArray(value)),
    ]);
    return Object.fromEntries(members);
  };
  const instances = document.instances.map((one) => ({ ...one, sensitive: open(one.values, withItemsMarked(one)) }));
  const originals = new Map(instances.map((one, at) => [one, document.instances[at]]));
  const { secrets } = document;
  for (const text of secrets.texts.filter(givesAccess)) opened.add(text);
  const names = unmarkedNames(document.instances);
  const withoutIds = (value: string) => ids.reduce((rest, id) => rest.replaceAll(id, '-'), value);
  const areIn = (value: string, instance: Instance) =>
    !opened.has(value) && !names.has(value) && secrets.areIn(withoutIds(value), originals.get(instance) ?? instance);
  const openedIn = (instance: Instance) => {
    const { values, sensitive } = originals.get(instance) ?? instance;
    return markedIn(values, sensitive).flatMap(({ name, text }) =>
      opened.has(text) && !NEEDED_IDS.includes(name) ? text : [],
    );
  };
  return { document: { ...document, instances, secrets: { ...secrets, areIn } }, opened: [...opened], openedIn };
}

/** A mark on a whole map of items becomes a mark on each value, since the keys name the steps. */
function withItemsMarked(instance: Instance): Json {
  const { values, sensitive } = instance;
  const key = (isGoogleResource(instance) && WRITTEN_TYPES.get(typeOf(instance))?.itemsIn) || '';
  const items = values[key];
  if (!isJsonObject(items) || memberOrNull(sensitive, key) !== true) return sensitive;
  return { ...objectOf(sensitive), [key]: mapMembers(items, () => true) };
}

/** No step can do without these. */
const NEEDED_IDS = ['project', 'billing_account'];

function sensitiveIds(instances: readonly Instance[]): readonly string[] {
  const ids = instances
    .filter(isGoogleResource)
    .flatMap(({ values, sensitive }) =>
      NEEDED_IDS.flatMap((key) => (memberOrNull(sensitive, key) === true ? textAt(values, key) : [])),
    );
  return [...new Set(ids)].filter((id) => id !== '');
}

/** The provider builds an id from top-level attributes, so one of those may be in it at any length. */
function unmarkedNames(instances: readonly Instance[]): ReadonlySet<string> {
  const unmarked = instances.filter(
    (one) => isGoogleResource(one) && one.sensitive !== true && !Object.values(one.sensitive ?? {}).includes(true),
  );
  return new Set(unmarked.flatMap(({ values }) => ['id', 'name', 'self_link'].map((key) => textAt(values, key))));
}
