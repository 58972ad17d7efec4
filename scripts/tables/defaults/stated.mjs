// Finds the default that a field's description states without a condition.

const SECONDS = { s: 1, sec: 1, second: 1, min: 60, minute: 60, hr: 3600, hour: 3600, day: 86400, week: 604800 };
/** The unit that the end of a number's name gives it. */
const NAMED_UNITS = [
  [/(Ms|Millis|Milliseconds)$/, 0.001],
  [/Sec(ond)?s?$/, 1],
  [/Min(ute)?s$/, 60],
  [/Hours$/, 3600],
  [/Days$/, 86400],
];
const NUMBERS = { zero: 0, one: 1, two: 2, three: 3, five: 5, seven: 7, ten: 10 };

const UNSET =
  '(?:not (?:explicitly )?(?:specified|set|provided|defined|present)|unspecified|unset|omitted|absent|empty)';
const OR_ZERO = '(?:(?:set to |is )?(?:0|zero))';
const SUBJECT = String.raw`(?:(?:this|the|it) )?(?:[\w\x60]+ ){0,2}?(?:is |left )*`;
const IF_UNSET = `(?:if|when) ${SUBJECT}(?:${UNSET}(?: or ${OR_ZERO})?|${OR_ZERO}(?: or ${UNSET})?)(?: at (?:\\w+ )?creation(?: time)?)?`;
const VALUE = String.raw`(?<value>["'\x60][\w./-]+["'\x60]|[\d,]*\.?\d+|\w+|/)(?: ?(?<unit>%|(?:${Object.keys(SECONDS).join('|')}|byte|[GM]i?B)s?)\b|%)?`;
const NOUN = String.raw`(?: (?!for\b)[\w-]+){0,3}?(?: (?:for|of) (?:this field|\w+_\w+))?`;

/** Each is a whole sentence, once `plain` has taken off what changes no meaning. */
const WORDINGS = [
  `(?:(?:the|its) )?default${NOUN} (?:is set to|is|will be) ?${VALUE}`,
  `(?:(?:it|this|the)(?: [a-z]+){0,3} )?(?:will )?defaults? to ${VALUE}`,
  `default(?: value)?: ${VALUE}`,
  `min [^,]+, max [^,]+, default ${VALUE}`,
  `by default,? (?:it|this|this \\w+|the \\w+) is(?: set to)? ${VALUE}`,
  `(?:a|the) default \\w+ (?:of )?${VALUE} (?:is|will be) used`,
  `(?:the field|it|this) is set to the (?:server )?default value of ${VALUE}`,
  `${VALUE} is the default(?: value)?`,
  `${VALUE} by default`,
].map((wording) => new RegExp(`^${wording}$`, 'i'));

/** These state a default only after "If unset". */
const WORDINGS_IF_UNSET = [`it is assumed to be ${VALUE}`, `${VALUE} (?:is|will be) (?:used|assumed)`].map(
  (wording) => new RegExp(`^${wording}$`, 'i'),
);

const SPEAKS_OF_DEFAULT = new RegExp(
  `\\bdefault(s|ed|ing)?\\b|${IF_UNSET}, \\S+ (is|will be) (used|assumed)|assumed to be`,
  'i',
);
/** A sentence that says something about the default's value. */
const CLAIMS =
  /\bdefault(s|ed|ing)? (to|for|is|are|will|depends|varies)\b|\bdefault( \w+){1,3} (is|are|will|depends?|for)\b|\bby default\b|\(default|default \w+ of \d/i;
const CONDITION =
  /\b(if|when|unless|otherwise|except|however|depend\w*|based on|for(?! this)|inherit\w*|same as|currently|subject to|may change)\b/i;
const ZERO_IS_DEFAULT = new RegExp(`^(?:if|when) ${SUBJECT}(?:${UNSET} or )?${OR_ZERO}\\b.*\\bdefault`, 'i');

function sentencesIn(description) {
  return description
    .replace(/\s+/g, ' ')
    .trim()
    .split(/(?<!\b(?:e\.g|i\.e))\.(?: |$|(?=[A-Z][a-zA-Z]))|; (?=if not set,)/);
}

/** The sentence without its "If unset", its explanation of the value, and its brackets. */
function plain(sentence) {
  return sentence
    .replace(/^(?:Optional, |This (?:field |value )?is (?:optional|not required),? and )/, '')
    .replace(/^(?:(?!\b(?:if|when|for)\b)[^(])*\((defaults? (?:is|to) [^)]*)\)$/i, '$1')
    .replace(new RegExp(`^${IF_UNSET},? (?:then )?|,? ${IF_UNSET}$`, 'i'), '')
    .replace(/default value \(([^)]+)\)/, 'default value of $1')
    .replace(
      /(?:,? (?:which|meaning|indicating|so|and means|i\.e\.)\b(?!.*\b(?:unless|otherwise|except)\b).*| \([^()]*\))$/,
      (end) => (end.startsWith(' (') && CONDITION.test(end) ? end : ''),
    );
}

/** "If `other_field` is not set, …" */
function isAboutOther(sentence, { path }) {
  const [, named] = /^(?:if|when) (?:the )?`?([a-z]+(?:_[a-z]+)+)`? /i.exec(sentence) ?? [];
  return named !== undefined && !path.toLowerCase().endsWith(named.replaceAll('_', '').toLowerCase());
}

function valueStatedIn(sentence) {
  const wordings = new RegExp(`^${IF_UNSET}`, 'i').test(sentence) ? [...WORDINGS, ...WORDINGS_IF_UNSET] : WORDINGS;
  return wordings.map((wording) => wording.exec(plain(sentence))?.groups).find(Boolean);
}

/** The value in the field's own type and unit. Undefined if it is none of the field's values. */
function typed({ value: written, unit = '' }, field) {
  const word = written.replace(/^["'`]|["'`]$/g, '');
  const { type } = field;
  if (type === 'boolean') return { true: true, enabled: true, false: false, disabled: false }[word.toLowerCase()];
  if (type === 'enum') return field.values.includes(word) ? word : undefined;
  if (type === 'text')
    return unit === '' && (word !== written || /^([\d.]+|true|false|[A-Z][A-Z\d_]+|\/)$/.test(word)) ? word : undefined;
  const [, digits = '', suffix] = /^([\d,]*\.?\d+)(s)?$/.exec(word) ?? [];
  const number = digits === '' ? NUMBERS[word.toLowerCase()] : Number(digits.replaceAll(',', ''));
  const seconds = SECONDS[suffix ?? unit.toLowerCase().replace(/(?<=..)s$/, '')];
  if (number === undefined || /^0\d/.test(digits)) return undefined;
  if (type === 'duration') return seconds === undefined && number !== 0 ? undefined : `${number * (seconds ?? 1)}s`;
  const own = NAMED_UNITS.find(([end]) => end.test(field.path))?.[1];
  const isOtherSize = /B/.test(unit) && !new RegExp(`${unit[0]}i?b$`, 'i').test(field.path);
  if ((seconds !== undefined && own === undefined) || isOtherSize) return undefined;
  const scaled = seconds === undefined ? number : Math.round(((number * seconds) / own) * 1000) / 1000;
  if (type === 'number') return scaled;
  if (!Number.isInteger(scaled)) return undefined;
  return { integer: scaled, int64: String(scaled) }[type];
}

function ifUnsetIn(description) {
  const sentences = sentencesIn(description).filter((one) => new RegExp(`^${IF_UNSET}`, 'i').test(one));
  if (sentences.length === 0) return undefined;
  return sentences.some((one) => /\bdefault/i.test(one)) ? 'filled' : 'meant';
}

/**
 * `value` is the default, and `sentence` where it stands. `isZeroDefault`: a zero asks for the default.
 * `ifUnset`: Google has the field `filled` in then, or its absence is `meant` to do something, as no `ttl` does.
 * `isConditional`: the description makes the default depend on something, or gives several.
 */
export function statedDefault(field, description = '') {
  const speaking = sentencesIn(description).filter((one) => SPEAKS_OF_DEFAULT.test(one));
  const read = speaking.map((sentence) => {
    const found = isAboutOther(sentence, field) ? undefined : valueStatedIn(sentence);
    return { sentence, value: found && typed(found, field) };
  });
  const stating = read.filter(({ value }) => value !== undefined);
  const others = read.filter(({ value }) => value === undefined).map(({ sentence }) => plain(sentence));
  const isConditional =
    new Set(stating.map(({ value }) => value)).size > 1 ||
    others.some((one) => CONDITION.test(one) && (CLAIMS.test(one) || /^however/i.test(one)));
  if (isConditional) return { isConditional };
  return {
    ...stating[0],
    isZeroDefault: speaking.some((one) => ZERO_IS_DEFAULT.test(one)),
    ifUnset: ifUnsetIn(description),
  };
}

const STANDS_FOR =
  /(?:default(?:s|ed)? (?:to|as)(?: using)?|default(?: is|:)|(?:same|treated|considered) as|equivalent to) `?(\w+)`?(?: mode| only)?\.?$/i;

/** The value that an enum's `*_UNSPECIFIED` stands for, if its description names no other and no condition. */
export function meantByUnspecified({ enum: values = [], enumDescriptions = [] }) {
  const text = (enumDescriptions[values.findIndex((one) => one.endsWith('_UNSPECIFIED'))] ?? '').replace(/\s+/g, ' ');
  const named = values.filter((one) => !one.endsWith('_UNSPECIFIED') && text.split(/\W+/).includes(one));
  const [, meant] = STANDS_FOR.exec(text) ?? [];
  return named.length === 1 && named[0] === meant && !/\b(otherwise|unless|for|currently)\b/i.test(text)
    ? { value: meant, sentence: text }
    : undefined;
}
