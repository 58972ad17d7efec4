// The one rule for the values in a report that others may read: it shows settings, and never free text. The rule lists
// what may be shown, so a field that nobody has thought of is hidden.

import { inlineValue } from '../text/inline-value.ts';
import { elementName, elementsOn, type Keys, withoutPositions } from '../value-paths.ts';
import { hiddenOption, holdsHiddenSetting, REDACTED } from '../values/redaction-marks.ts';
import { isJsonObject, type Json, objectOf, textAt } from '../values/value.ts';
import { isInArguments, isInNamedValue, isPlainWord, optionOf } from './env-and-header-values.ts';
import { isHarmless } from './harmless-values.ts';
import { mayBeCredential } from './secret-forms.ts';
import { isNamedLikeSecret } from './secret-words.ts';
import { onlyKeyMarks } from './ssh-key-lists.ts';
import { SSH_ITEMS } from './ssh-keys.ts';

export interface FieldCatalogue {
  /**
   * Whether the API itself names the field at these keys, which have no list positions. False for bytes, for the texts
   * in a map, and for a field that the schema lacks.
   */
  namesField(resourceType: string, keys: Keys): boolean;
}

export interface ReportFilter {
  /** The resource's fields, or the one at `path`, with a mark in place of each free text. */
  value(value: Json, path?: string): Json;
  /** A sentence, such as a danger's, without the texts that `value` has hidden so far. */
  sentence(text: string): string;
  /** A field's path without those texts. */
  path(path: string): string;
}

/** For a report that only the person who runs the command reads. */
export const UNFILTERED: ReportFilter = { value: (value) => value, sentence: (text) => text, path: (path) => path };

const TERM = /^[^\s"'`?=]*$/;
/** A baseline's hash of a text. A short text can be guessed from it. */
const FINGERPRINTS = /"?#[\da-f]{8}\b"?/g;
const SHORT_OPTION = /^-[a-z]$/i;
/** These schedules would count as a map's entry and as a payload. */
const NESTED_SCHEDULE = /^(autoscalingPolicy\.scalingSchedules\.[^.]+\.schedule|spec\.cronSpec\.text)$/;
const LABELS = /[lL]abels$/;
/** The label in which infra keeps a hash of a step's inputs, also of its variables. */
const INPUTS_DIGEST = 'infra-spec';
/** The fields whose text is sent on or run, and the hashes of such texts. */
const PAYLOAD =
  /(^|_)(body|payload|argument|script|query|contents?|text|request|response|input|sha256|crc32c)$|[a-z](Body|Payload|Argument|Script|Query|Contents?|Json|Xml|Yaml|Statements?|Sha256|SecretHash)$|^(md5Hash|code|sourceCode|inlineCode|queries)$/;
/** The fields that are shown although they are more than a term. Each is tested with the field's dotted path. */
const PROSE: readonly RegExp[] = [
  /(^|\.)(members?|exempted_?members|iamMember|\w*principals|roles?)$|^subject$/i,
  /(schedule|cron|cron_?(expression|spec)|recurrence)$/i,
  /(description|display_?name|friendlyName|(^|\.)title)$/i,
  /(^|\.)((denial)?condition\.?expression|attributeCondition)$/i,
  /(^|\.)condition(Threshold|Absent|MatchedLog)\.(filter|denominatorFilter)$/,
];
/** These two are tested with the resource's type and the field's path. */
const LOG_FILTER = /^logging\..*[ .]filter$/;
const RECORD_DATA = /[ .]rrdatas$|^dns_record_set data$/;
const URL_PARTS = /^([a-z][a-z\d+.:-]*:\/\/)(?:[^/?#\s]*@)?((?:[\w.*-]+|\[[\da-f:]+\])(?::\d+)?)([/?#].*)?$/i;
const LINK_OR_SCOPE =
  /^(gs|bq|s3|principal|principalSet):\/\/|^https:\/\/[\w.-]+\.googleapis\.com\/(auth|([\w-]+\/){0,3}(projects|folders|organizations|billingAccounts|locations|b))\/[^#]*$/;
/** A part of a path such as `/v1/orders/{id}` or `/static/*`. A webhook's path has a token. */
const PLAIN_SEGMENT = /^([a-z._-]{0,16}\d?|\{\w+\+?\}|\*\*?)$/;
const FULL_NAME = /^\/\/[\w.-]+\.googleapis\.com\//;
/** Such a field has a path even without the first slash. */
const PATH_FIELD = /(^p|_p|P)aths?$/;
const RESOURCE_NAME = /^(projects|folders|organizations)\//;

/**
 * The filter for one resource. Without a catalogue or a type, no field is known, and only plain words and harmless
 * values are shown. `resource` tells a DNS record's type, and a metadata item's name.
 */
export function reportFilter(
  catalogue: FieldCatalogue | undefined,
  resourceType: string | null,
  resource: Json = null,
): ReportFilter {
  const isNamed = (keys: Keys) => resourceType !== null && catalogue?.namesField(resourceType, keys) === true;
  /** By each text that was met: how it is shown. One that any field shows is no secret in a sentence. */
  const forms = new Map<string, string>();
  const noted = (text: string, shown: string) => {
    if (forms.get(text) !== text) forms.set(text, shown);
    return shown;
  };
  const hidden = () => [...forms].filter(([text, shown]) => text !== shown).sort(longestFirst);

  function shownValue(value: Json, keys: Keys, element: string): Json {
    if (typeof value === 'string') {
      const [path, key = ''] = [keys.join('.'), keys.at(-1)];
      return noted(value, shownText(value, { keys, path, key, element, resourceType, resource, isNamed }));
    }
    if (Array.isArray(value)) return value.map((item: Json) => shownValue(item, keys, elementName(item) ?? element));
    if (!isJsonObject(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [
        noted(key, shownTerm(key)),
        shownValue(item, [...keys, key], element),
      ]),
    );
  }

  /** A variable often repeats a part of a setting, such as a project's id. That part is no secret. */
  function shownSentence(sentence: string): string {
    const isInSetting = (quote: string) => [...forms.values()].some((shown) => shown.includes(quote));
    return hidden()
      .flatMap(quotesOf)
      .filter(([quote]) => sentence.includes(quote) && !isInSetting(quote))
      .sort(longestFirst)
      .reduce(replaceWhole, sentence)
      .replace(FINGERPRINTS, REDACTED);
  }

  return {
    value: (value, path = '') =>
      shownValue(value, path === '' ? [] : withoutPositions(path).split('.'), elementsOn(path).at(-1)?.name ?? ''),
    sentence: shownSentence,
    path: (path) => hidden().reduce(withoutName, path),
  };
}

/** The field that has a text, and its resource. */
interface TextField {
  readonly keys: Keys;
  /** The keys, joined by dots. */
  readonly path: string;
  /** The last of the keys. */
  readonly key: string;
  /** The name of the list element that has the text. Empty if there is none. */
  readonly element: string;
  readonly resourceType: string | null;
  readonly resource: Json;
  /** See `FieldCatalogue.namesField`. */
  readonly isNamed: (keys: Keys) => boolean;
}

/** Says how a text is shown. Undefined if the rule is not about this text. */
type Rule = (text: string, field: TextField) => string | undefined;

/** The first rule that fits decides. */
const SPECIAL_RULES: readonly Rule[] = [asDnsData, asHarmlessValue, asSshKeys, asNestedSchedule, asLabel, asArgument];

/** A plain word is shown in any field. Otherwise a setting is shown and free text is hidden, unless a special rule fits. */
function shownText(text: string, field: TextField): string {
  if (text === '' || isPlainWord(text) || holdsHiddenSetting(text)) return text;
  for (const rule of SPECIAL_RULES) {
    const shown = rule(text, field);
    if (shown !== undefined) return shown;
  }
  return holdsFreeText(field) ? REDACTED : shownSetting(text, field);
}

/** Whether the field is a map's entry, a variable, a header or a payload, or is unknown to the API's schema. */
function holdsFreeText({ keys, key, isNamed }: TextField): boolean {
  return !isNamed(keys) || isInNamedValue(keys) || PAYLOAD.test(key);
}

/** A setting is shown if it is a single term. The fields of `PROSE` and a log's filter are shown whole. */
function shownSetting(text: string, { path, key, resourceType }: TextField): string {
  if (PROSE.some((prose) => prose.test(path)) || LOG_FILTER.test(`${resourceType} ${path}`)) return text;
  const isRelativePath = PATH_FIELD.test(key) && !/^\/|:\/\//.test(text) && !RESOURCE_NAME.test(text);
  return isRelativePath && !isPlainPath(text) ? REDACTED : shownTerm(text);
}

/** A DNS record's data is shown, unless it is a URL. A TXT record is hidden: it often proves who owns the domain. */
function asDnsData(text: string, { path, resourceType, resource }: TextField): string | undefined {
  const recordType = RECORD_DATA.test(`${resourceType} ${path}`) ? recordTypeOf(resource) : undefined;
  if (recordType === 'TXT') return REDACTED;
  return recordType !== undefined && !text.includes('://') ? text : undefined;
}

function asHarmlessValue(text: string, { element, key }: TextField): string | undefined {
  return isHarmless(text) && ![element, key].some(isNamedLikeSecret) ? text : undefined;
}

/** SSH keys are in a map's entry, in a name-value pair of a list, or in a resource that is such a pair. */
function asSshKeys(text: string, { path, key, element, resource }: TextField): string | undefined {
  const pairName = path === 'value' ? textAt(objectOf(resource), 'key') : element;
  const holdsKeys = SSH_ITEMS.includes(key === 'value' ? pairName : key) || key === 'ssh_public_key';
  return holdsKeys ? onlyKeyMarks(text) : undefined;
}

function asNestedSchedule(text: string, { path }: TextField): string | undefined {
  return NESTED_SCHEDULE.test(path) ? text : undefined;
}

/** A label is a setting, although it is a map's entry. */
function asLabel(text: string, { keys, key, isNamed }: TextField): string | undefined {
  const labels = keys.findIndex((one) => LABELS.test(one));
  // A metric's `labels` are no map: they describe its labels.
  const isLabel = labels >= 0 && isNamed(keys.slice(0, labels + 1)) && keys[labels - 1] !== 'metricDescriptor';
  if (!isLabel) return undefined;
  return key === INPUTS_DIGEST ? REDACTED : shownTerm(text);
}

function asArgument(text: string, { keys }: TextField): string | undefined {
  // A function's own `entrypoint` names its handler, and is no command.
  return isInArguments(keys) && keys.join() !== 'entrypoint' ? shownArgument(text) : undefined;
}

/** A record's name may end in its type. */
function recordTypeOf(record: Json): string | undefined {
  return /(?:^|\/)([A-Z][A-Z\d]*)$/.exec(textAt(objectOf(record), 'type') || textAt(objectOf(record), 'name'))?.[1];
}

function isPlainPath(path: string): boolean {
  return path.split('/').every((segment) => PLAIN_SEGMENT.test(segment) || isPlainWord(segment));
}

/** A single word, name, path or URL, as a report shows it. */
export function shownTerm(text: string): string {
  if (text.startsWith('/') && !FULL_NAME.test(text) && !isPlainPath(text)) return REDACTED;
  const isTerm = TERM.test(text) && text.search(FINGERPRINTS) < 0 && !mayBeCredential(text);
  if (isTerm && (!text.includes('://') || LINK_OR_SCOPE.test(text))) return text;
  const [, scheme, host = ''] = URL_PARTS.exec(text) ?? [];
  if (scheme === undefined) return REDACTED;
  return text.replace(/\/$/, '') === scheme + host ? text : `${scheme}${host}/${REDACTED}`;
}

function shownArgument(text: string): string {
  const option = optionOf(text);
  if (option === '') return SHORT_OPTION.test(text) ? text : REDACTED;
  const value = text.slice(option.length + 1);
  const isShown = text === option || isPlainWord(value) || (isHarmless(value) && !isNamedLikeSecret(option));
  return isShown ? text : hiddenOption(option);
}

type Form = readonly [text: string, shown: string];

const longestFirst = ([a]: Form, [b]: Form) => b.length - a.length;

/** How a sentence may quote a hidden text: whole, or only a line, an option's value or a word that may be a token. */
function quotesOf([text, shown]: Form): readonly Form[] {
  const tokens = text.match(/[\w-]{8,}/g)?.filter((word) => !isPlainWord(word.toLowerCase())) ?? [];
  const parts = [...text.split('\n'), text.slice(text.indexOf('=') + 1), text.replace(/\s+/g, ' '), ...tokens]
    .map((part) => part.trim())
    .filter((part) => /\w{4}/.test(part) && !isPlainWord(part));
  return [[inlineValue(text), shown], [text, shown], ...parts.map((part): Form => [part, REDACTED])];
}

/** Leaves a copy that is only a part of a longer word. */
function replaceWhole(sentence: string, [text, shown]: Form): string {
  if (!/\w/.test(text)) return sentence;
  return sentence.replaceAll(text, (_, at: number) =>
    /\w/.test(sentence.charAt(at - 1) + sentence.charAt(at + text.length)) ? text : shown,
  );
}

function withoutName(path: string, [text, shown]: Form): string {
  // An element whose key is an object is named by that object's JSON.
  const rest = path
    .replaceAll(`[${text}]`, () => `[${shown}]`)
    .replaceAll(JSON.stringify(text), () => JSON.stringify(shown));
  return shownTerm(text) === text ? rest : rest.replaceAll(`.${text}`, () => `.${shown}`);
}
