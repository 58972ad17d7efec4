import { type DraftedScope, linkedInput, type StepDraft } from '../../../core/documents/inventory.ts';
import type { Translation, TranslationStep, Translator } from '../../../core/documents/translation.ts';
import { append, groupBy } from '../../../core/graph.ts';
import { type JsonObject, jsonEquals, objectOf, textAt, unknownOf } from '../../../core/values/value.ts';
import { Configuration } from '../../kit/terraform/configuration.ts';
import type { Instance, LiveImport, TerraformDocument } from '../../kit/terraform/document.ts';
import { memberAt, objectsIn, textsIn } from '../../kit/terraform/json.ts';
import { originOf, resourceAt, stepKey } from '../../kit/terraform/origins.ts';
import { BASIC_KINDS, kindOf } from '../actions.ts';
import type { Live } from '../model.ts';
import { listAll, openReads, type Yc } from '../yc/reads.ts';
import { givenOwner } from './owner.ts';
import { draftLives } from './steps.ts';
import { blockOf, DISK_TYPE, RULE_TYPE, rowOf, TYPES, USUAL } from './terraform-rows.ts';

const NO_KIND = 'Yandex resources that have no counterpart';
const NO_STEP = 'Yandex resources that a playbook cannot declare';
const NO_FIELD = 'Yandex settings that have no counterpart';
/** An apply leaves these alone, so they hold no step. */
const UNMANAGED = ['labels', 'metadata'];
const BOOT_DISK = 'boot disk';

/** A resource of the state, or the boot disk that a machine's block made. */
interface Stored {
  readonly instance: Instance;
  readonly suffix?: string;
  readonly type: string;
  readonly id: string;
  readonly values: JsonObject;
}

const isYandexResource = ({ type, isData }: Instance) => type.startsWith('yandex_') && !isData;

export async function liveTranslator(request: LiveImport, yc: Yc): Promise<Translator> {
  return yandexTranslator(request, await listAll(openReads(yc), BASIC_KINDS));
}

/** Without the folder's `listed` resources, the values are the state's. */
export function yandexTranslator(request: LiveImport, listed: readonly Live[] | null = null): Translator {
  const { document } = request;
  const instances = document.instances.filter(isYandexResource);
  const stored = instances.filter(({ type }) => TYPES.has(type)).flatMap((one) => storedIn(one, instances));
  const configuration = new Configuration(document);
  const keys = new Map(stored.map((one) => [draftKey(one), stepKey(one.instance, one.suffix)]));

  return (refusals): Translation => {
    const leftOut = new Map<string, string[]>();
    const lives = stored.flatMap((one) => {
      const key = stepKey(one.instance, one.suffix);
      const live = refusals.get(key) ?? liveOf(one, listed, document);
      if (typeof live === 'string') append(leftOut, NO_STEP, `${key}: ${live}`);
      return typeof live === 'string' ? [] : [live];
    });
    const nameOf = ({ kind, id }: Live) => keys.get(`${kind}/${id}`) ?? id;
    const folders = [...groupBy(lives, ({ folderId }) => folderId)].map(([id, own]) =>
      draftLives(own, id, givenOwner(request), nameOf),
    );
    const steps = folders.flatMap((folder, index) =>
      folder.steps.flatMap((draft) => stepOf(draft, index === 0 ? {} : settingsOf(folder))),
    );
    for (const { origin, losses } of steps) for (const loss of losses) append(leftOut, NO_FIELD, `${origin}: ${loss}`);
    const resources = instances.map((instance) => {
      const holder =
        stored.find(({ id }) => instance.type === RULE_TYPE && id === instance.values['security_group_binding'])
          ?.instance ?? instance;
      if (!TYPES.has(holder.type)) append(leftOut, NO_KIND, instance.address);
      return resourceAt(instance.address, steps.some(({ key }) => key === holder.address) ? [holder.address] : null);
    });
    const reasons = [
      ...[...leftOut].map(([why, what]) => ({ why, what })),
      ...folders.flatMap((folder) => folder.leftOut),
    ];
    return {
      steps,
      resources,
      leftOut: reasons.map(({ why, what }) => ({ why, what: what.map(document.secrets.redact) })),
      defaults: folders[0] === undefined ? {} : settingsOf(folders[0]),
      remarks: folders[0]?.remarks ?? [],
    };
  };

  function stepOf(draft: StepDraft, settings: JsonObject): TranslationStep | [] {
    const source = stored.find((one) => draftKey(one) === draft.key);
    if (source === undefined) return [];
    const input = linkedInput(draft, ({ key }) => unknownOf([{ address: keys.get(key) ?? key, path: '' }]));
    const undeclared = undeclaredIn(source);
    const isLive = listed !== null;
    const untouched = UNMANAGED.filter((key) => Object.keys(objectOf(source.values[key])).length > 0);
    return {
      ...originOf(source.instance, document, source.suffix),
      tool: { action: draft.action, ...settings, ...draft.tool, input },
      after: configuration.dependenciesOf(source.instance).map((group) => group.map(({ address }) => address)),
      notes: [...draft.notes, ...[...untouched, ...(isLive ? undeclared : [])].map((path) => `Left as it is: ${path}`)],
      losses: isLive ? [] : undeclared.map((path) => `no input declares ${path}`),
    };
  }
}

function settingsOf({ stack, defaults }: DraftedScope): JsonObject {
  return { stack, ...defaults };
}

function draftKey({ type, id }: Stored): string {
  return `${TYPES.get(type)?.kind}/${id}`;
}

function storedIn(instance: Instance, all: readonly Instance[]): Stored[] {
  const { type, values } = instance;
  const own = { instance, type, id: textAt(values, 'id'), values: withSeparateRules(values, all) };
  const boot = blockOf(values['boot_disk']);
  const id = textAt(boot, 'disk_id');
  if (id === '' || all.some((other) => !other.isData && other.values['id'] === id)) return [own];
  const disk = {
    ...blockOf(boot['initialize_params']),
    id,
    zone: textAt(values, 'zone'),
    folder_id: textAt(values, 'folder_id'),
  };
  return [{ instance, suffix: BOOT_DISK, type: DISK_TYPE, id, values: disk }, own];
}

/** A group's own lists lack the rules that were added after Terraform last read it. */
function withSeparateRules(group: JsonObject, all: readonly Instance[]): JsonObject {
  const rules = all
    .filter(({ type, values }) => type === RULE_TYPE && values['security_group_binding'] === group['id'])
    .map(({ values }) => values);
  const merged = (direction: string) => [
    ...objectsIn(group[direction]).filter(({ id }) => !rules.some((rule) => rule['id'] === id)),
    ...rules.filter((rule) => textAt(rule, 'direction').toLowerCase() === direction),
  ];
  return rules.length === 0 ? group : { ...group, ingress: merged('ingress'), egress: merged('egress') };
}

/** The resource, or the reason why there is none. */
function liveOf(
  { type, id, values, instance }: Stored,
  listed: readonly Live[] | null,
  { secrets }: TerraformDocument,
): Live | string {
  const rule = TYPES.get(type);
  if (rule === undefined || id === '') return 'it does not exist yet; import the state after terraform apply';
  const live = listed === null ? kindOf(rule.kind).parse(rowOf(rule, values)) : listed.find((one) => one.id === id);
  if (live === null) return "its attributes are not those of Terraform's Yandex provider";
  if (live === undefined) return 'it is not in the folder that was read';
  if (textsIn(live.fields).some((text) => secrets.areIn(text, instance)))
    return 'a Yandex step takes no sensitive value';
  if (live.name !== '') return live;
  const name = `${rule.kind.replace('_', '-')}-${id}`;
  const importNotes = [...live.importNotes, 'It has no name, and a step needs one. The first apply gives it this one.'];
  return { ...live, name, fields: { ...live.fields, name }, importNotes };
}

function undeclaredIn({ type, values }: Stored): readonly string[] {
  return (TYPES.get(type)?.undeclarable ?? []).filter((path) => {
    const value = memberAt(values, ...path.split('.'));
    return Boolean(value) && !jsonEquals(value, USUAL[path] ?? []);
  });
}
