import { type DraftedScope, linkedInput, type StepDraft } from '../../../core/documents/inventory.ts';
import type { Translation, TranslationStep, Translator } from '../../../core/documents/terraform-import.ts';
import { append } from '../../../core/graph.ts';
import { type JsonObject, objectOf, omit, unknownOf } from '../../../core/values/value.ts';
import { Configuration } from '../../kit/terraform/configuration.ts';
import type { Instance, LiveImport, TerraformDocument } from '../../kit/terraform/document.ts';
import { nonEmptyTextsIn } from '../../kit/terraform/json.ts';
import { wholeOf } from '../../kit/terraform/part.ts';
import { stackOfPart } from '../../kit/terraform/secret-variables.ts';
import { originOf, resourceAt, stepKey } from '../../kit/terraform/step-origins.ts';
import { BASIC_KINDS, kindOf } from '../actions.ts';
import { isChild } from '../children/child.ts';
import { CLOUD_KIND } from '../cloud-kind.ts';
import { withoutSecretStrings } from '../import/inputs.ts';
import { givenOwner } from '../import/owner.ts';
import { draftLives } from '../import/steps.ts';
import { asLive, wholeLives } from '../import/survey-folder.ts';
import type { Live } from '../live-resource.ts';
import { listAll, openReads, type Yc } from '../yc/reads.ts';
import { ACL_ATTRIBUTES, BUCKET_GRANT_TYPE, BUCKET_TYPE } from './bucket-grants.ts';
import { RULE_TYPE } from './kinds/security-group.ts';
import { SecretsOfPart } from './left-out-secrets.ts';
import { BOOT_DISK, hasCounterpart, type Stored, storedIn } from './state.ts';
import { lacksBeside, lossesBeside, obstacleAmong, withoutStayingFields } from './staying.ts';
import { TYPES } from './types.ts';

const NO_KIND = 'Yandex resources that have no counterpart';
const NO_STEP = 'Yandex resources that a playbook cannot declare';
const NO_SECRET = "Yandex secrets' versions, of which a step would make new ones";
const NO_FIELD = 'Yandex settings that have no counterpart';
/** An apply leaves these settings alone, so they never block an imported step. */
const UNMANAGED = ['labels', 'tags', 'metadata', 'password', 'permission', 'output_to_lockbox'];

const isYandexResource = ({ type, isData }: Instance) => type.startsWith('yandex_') && !isData;
const isVersion = ({ type }: Instance) => TYPES.get(type)?.kind === 'lockbox_version';

function storedOf(document: TerraformDocument): readonly Stored[] {
  const [whole, staying] = [wholeOf(document).filter(isYandexResource), stayingOf(document)];
  return document.instances
    .filter((one) => isYandexResource(one) && hasCounterpart(one))
    .flatMap((one) => storedIn(one, whole))
    .map((one) => withoutStayingFields(one, staying));
}

function stayingOf({ staying = [] }: TerraformDocument): readonly Instance[] {
  return staying.filter(isYandexResource);
}

/**
 * A translator that takes its values from the live folder, and not from the state. It lists the basic kinds and the
 * state's other kinds, reads the state's resources in full, and then lists their children, such as grants.
 */
export async function liveTranslator(request: LiveImport, yc: Yc): Promise<Translator> {
  const [stored, reads] = [storedOf(request.document), openReads(yc)];
  const { folderId } = yc.settings;
  const parentKindsInFolder = stored.flatMap(({ parent }) =>
    parent?.kind.scope === 'cloud' || parent?.kind === CLOUD_KIND ? [] : (parent?.kind ?? []),
  );
  const kinds = new Set([...BASIC_KINDS, ...stored.map(({ kind }) => kindOf(kind)), ...parentKindsInFolder]);
  const listed = await listAll(
    reads,
    [...kinds].filter((kind) => !isChild(kind)),
  );
  const keys = new Set(stored.map(draftKey));
  const lives = [
    ...(await wholeLives(
      reads,
      listed.filter(({ kind, id }) => keys.has(`${kind}/${id}`)),
    )),
  ];
  for (const { kind, parent } of stored) {
    const definition = kindOf(kind);
    const isThisFolderOrItsCloud =
      parent?.id === folderId || (parent?.kind === CLOUD_KIND && parent.id === (await reads.folder()).cloud_id);
    const name = isThisFolderOrItsCloud ? 'here' : listed.find(({ id }) => id === parent?.id)?.name;
    if (parent === undefined || name === undefined || !isChild(definition)) continue;
    const items = await reads.items(definition, parent);
    lives.push(...items.map((item) => asLive(definition, item, { parent, name, folderId })));
  }
  // A subnet outside the state still tells a node group's zones.
  return yandexTranslator(request, [...lives, ...listed.filter(({ kind, id }) => !keys.has(`${kind}/${id}`))]);
}

/** Without the folder's `listed` resources, the values are the state's. */
export function yandexTranslator(request: LiveImport, listed: readonly Live[] | null = null): Translator {
  const { document } = request;
  const instances = document.instances.filter(isYandexResource);
  const all = storedOf(document);
  // A member and a binding may be the same grant.
  const stored = [
    ...Map.groupBy(all, (one) => (one.id === '' ? stepKey(one.instance, one.suffix) : draftKey(one))).values(),
  ].flatMap((same) => same.slice(0, 1));
  const staying = stayingOf(document);
  // A subnet that stays still tells a node group's zones.
  const stayingLives = staying
    .filter(hasCounterpart)
    .flatMap((one) => storedIn(one, []).flatMap(({ live }) => live ?? []));
  const configuration = new Configuration(document);
  const keys = new Map(stored.map((one) => [draftKey(one), stepKey(one.instance, one.suffix)]));

  return (refusals): Translation => {
    const leftOut = new Map<string, string[]>();
    const lives = stored.flatMap((one) => {
      const key = stepKey(one.instance, one.suffix);
      const live = refusals.get(key) ?? obstacleAmong(one.instance, staying) ?? liveOf(one, listed, document);
      if (typeof live === 'string') append(leftOut, NO_STEP, `${key}: ${live}`);
      return typeof live === 'string' ? [] : [live];
    });
    const nameOf = ({ kind, id }: Live) => keys.get(`${kind}/${id}`) ?? id;
    const folders = [...Map.groupBy(lives, ({ folderId }) => folderId)].map(([id, own]) =>
      draftLives(
        own,
        id,
        givenOwner(request),
        nameOf,
        listed ?? [...lives, ...stayingLives],
        document.staying !== undefined,
      ),
    );
    const drafted = folders.flatMap((folder, index) =>
      folder.steps.flatMap((draft) => stepOf(draft, index === 0 ? {} : settingsOf(folder))),
    );
    const steps = withSecretsOfPart(drafted, lives, refusals);
    for (const { key, origin } of steps)
      for (const loss of stored.filter((one) => keys.get(draftKey(one)) === key).flatMap(undeclaredOf))
        append(leftOut, NO_FIELD, `${origin}: ${loss}`);
    const resources = instances.map((instance) => {
      if (isVersion(instance) && steps.some(({ key }) => key === instance.address))
        return resourceAt(instance.address, [instance.address], document);
      const holder = stored.find((one) => isPartOf(instance, one))?.instance ?? instance;
      const obstacle = hasCounterpart(holder) ? undefined : obstacleAmong(instance, staying);
      if (obstacle !== undefined) append(leftOut, NO_STEP, `${instance.address}: ${obstacle}`);
      else if (!hasCounterpart(holder))
        append(leftOut, TYPES.get(holder.type)?.isLeftOut ? NO_SECRET : NO_KIND, instance.address);
      const own = all
        .filter((one) => one.instance === holder && one.suffix !== BOOT_DISK)
        .map((one) => keys.get(draftKey(one)) ?? '');
      const isWhole = own.length > 0 && own.every((key) => steps.some((step) => step.key === key));
      return resourceAt(instance.address, isWhole ? own : null, document);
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

  function withSecretsOfPart(
    steps: readonly TranslationStep[],
    lives: readonly Live[],
    refusals: ReadonlyMap<string, string>,
  ) {
    const stack = stackOfPart(request);
    if (stack === null) return steps;
    const secrets = new SecretsOfPart(stack);
    const own = steps.map((step) => {
      const source = stored.find((one) => keys.get(draftKey(one)) === step.key);
      const live = lives.find(({ kind, id }) => kind === source?.kind && id === source.id);
      return source && live ? secrets.addTo(step, source.instance, live) : step;
    });
    const versions = instances
      .filter((one) => isVersion(one) && !refusals.has(one.address))
      .flatMap((version) => {
        // Another stack must not write into a secret that stays, which is the first environment's.
        const secret = steps.find(({ key }) => key === keys.get(`lockbox_secret/${version.values['secret_id']}`));
        const drafted = { ...originOf(version, document), after: afterOf(version) };
        return secret === undefined ? [] : secrets.versionStep(drafted, version, secret);
      });
    return [...own, ...versions];
  }

  function afterOf(instance: Instance): TranslationStep['after'] {
    return configuration.dependenciesOf(instance).map((group) => group.map(({ address }) => address));
  }

  function undeclaredOf({ undeclared }: Stored): readonly string[] {
    return listed === null ? undeclared.map((path) => `no input declares ${path}`) : [];
  }

  function stepOf(draft: StepDraft, settings: JsonObject): TranslationStep | [] {
    const source = stored.find((one) => draftKey(one) === draft.key);
    if (source === undefined) return [];
    const input = linkedInput(draft, ({ key }) => unknownOf([{ address: keys.get(key) ?? key, path: '' }]));
    const { undeclared, values } = source;
    const isLive = listed !== null;
    const restart = values['allow_stopping_for_update'] === true && { allow_restart: true };
    const isSet = (key: string) => nonEmptyTextsIn(values[key] ?? null).length > 0;
    // A part has a note of its own for a password.
    const untouched = UNMANAGED.filter((key) => isSet(key) && (key !== 'password' || stackOfPart(request) === null));
    const lacks = lacksBeside(source, staying).map(document.secrets.redactNames);
    return {
      ...originOf(source.instance, document, source.suffix),
      tool: { action: draft.action, ...settings, ...draft.tool, input: { ...objectOf(input), ...restart } },
      after: afterOf(source.instance),
      notes: [
        ...draft.notes,
        ...[...untouched, ...(isLive ? undeclared : [])].map((path) => `Left as it is: ${path}`),
        ...lacks,
      ],
      lacks,
      losses: [...undeclaredOf(source), ...lossesBeside(source, staying).map(document.secrets.redactNames)],
    };
  }
}

/** Whether the step of `holder` declares this separate resource. */
function isPartOf({ type, values }: Instance, holder: Stored): boolean {
  if (type === RULE_TYPE) return holder.id === values['security_group_binding'];
  if (type !== BUCKET_GRANT_TYPE || holder.instance.type !== BUCKET_TYPE) return false;
  return holder.id === values['bucket'] && !holder.undeclared.some((path) => ACL_ATTRIBUTES.includes(path));
}

function settingsOf({ stack, defaults }: DraftedScope): JsonObject {
  return { stack, ...defaults };
}

function draftKey({ kind, id }: Stored): string {
  return `${kind}/${id}`;
}

/** The resource, or the reason why there is none. */
function liveOf(stored: Stored, listed: readonly Live[] | null, { secrets }: TerraformDocument): Live | string {
  const { kind, id, instance } = stored;
  if (id === '') return 'it does not exist yet; import the state after terraform apply';
  const found = listed === null ? stored.live : listed.find((one) => one.kind === kind && one.id === id);
  if (found === null) return "its attributes are not those of Terraform's Yandex provider";
  if (found === undefined) return 'it is not in the folder that was read';
  const unshown = stored.fromState.map((key) => [key, found.fields[key] || (stored.live?.fields[key] ?? '')]);
  // A state without grants may be older than a bucket's ACL, which `acl: private` would empty.
  const presumed = listed === null && found.fields['acl'] === 'private' ? ['acl'] : [];
  const fields = omit(found.fields, [...presumed, ...(stored.notImported ?? [])]);
  const live = withoutSecretStrings({ ...found, fields: { ...fields, ...Object.fromEntries(unshown) } });
  const isSensitive = nonEmptyTextsIn(live.fields).some((text) => secrets.areIn(text, instance));
  return isSensitive ? 'a Yandex step takes no sensitive value' : live;
}
