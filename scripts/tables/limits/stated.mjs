// Reads the limits that Google states in a field's description. Only a whole sentence of a known wording counts, so
// that a limit with a condition does not.
import { sentencesOf } from '../api-tables/descriptions.mjs';
import { fitting } from './rows.mjs';

const N = String.raw`([-+]?\d[\d,]*(?:\.\d+)?)`;
const SUBJECT =
  '(?:(?:if (?:set|specified|present),|when present) )?(?:(?:the |this |its |an? )?(?:valid |allowed |acceptable )?(?:values?|field|number|string|list|it|priority|description|display ?name|title|port)(?: of this field)? )?';
const AT_MOST =
  '(?:(?:must|may|can) ?not (?:exceed|be longer than|have more than|contain more than)|(?:can|may|must) (?:be|have|contain) (?:up to|at most|no more than|no longer than|a maximum(?: length)? of)|has a maximum length of|is limited to|limited to|up to|at most|(?:a )?maximum(?: of)?|limit)';
const CHARACTERS = '(?:unicode |utf-8 )?characters(?: long| in length)?';
const INCLUSIVE = String.raw`(?:,? \(?inclusive(?:ly)?\)?)?`;
const UNIT = '(second|minute|hour|day)s?';
const SECONDS = { second: 1, minute: 60, hour: 3600, day: 86_400 };

const sentence = (words) => new RegExp(`^(?:[*-] )?${words}$`, 'i');
const number = (text) => Number(text.replaceAll(',', ''));
const range = (min, max) => ({ min: number(min), max: number(max) });
const length = (max) => ({ maxLength: number(max) });
const size = (max) => ({ maxItems: number(max) });

const WORDINGS = [
  [
    `${SUBJECT}(?:must|can) be (?:an? (?:positive )?(?:integer|number|value|float) )?(?:between|from|in the range(?: of)?) ${N}(?: and | to |-)${N}${INCLUSIVE}`,
    range,
  ],
  [String.raw`${SUBJECT}must be (?:between|in(?: the)? range) \[${N}, ${N}\]${INCLUSIVE}`, range],
  [
    String.raw`(?:the )?(?:valid |allowed |acceptable )?range(?: of its value)?(?: is|:) \[${N}, ${N}\]${INCLUSIVE}`,
    range,
  ],
  [
    `(?:the )?(?:valid|allowed|acceptable) (?:range|values|integers) (?:is|are|range)(?: from| between)? ${N}(?: and | to | through |-)${N}${INCLUSIVE}`,
    range,
  ],
  [`(?:the )?minimum value (?:for this field )?is ${N},? (?:and )?(?:the )?maximum value is ${N}`, range],
  [`${SUBJECT}${AT_MOST} ${N} ${CHARACTERS}`, length],
  [`(?:the |its )?(?:max(?:imum)? length|length limit)(?: is| of|:) ${N} ${CHARACTERS}`, length],
  [String.raw`${SUBJECT}must be (?:between |from )?\d+(?: and | to |-)${N} ${CHARACTERS}`, length],
  [`${SUBJECT}must be a UTF-8 encoded string with a length limit of ${N} characters`, length],
  [`${N}[ -]character limit`, length],
  [`(?:a maximum of|at most|up to) ${N} [a-z_ ]+ (?:are allowed|is allowed|can be specified|are supported)`, size],
  [`the maximum number of [a-z_]+(?: allowed)? is ${N}`, size],
  [`${SUBJECT}${AT_MOST} ${N}(?: entries| items| values| elements)?`, size],
].map(([words, limitOf]) => [sentence(words), limitOf]);

const DURATIONS = [
  [`(?:the )?value (?:must|should) be between ${N} and ${N} ${UNIT}`, (min, max, unit) => [min, unit, max, unit]],
  [
    `(?:the duration |the value |values? )?must be (?:between|from|at least) ${N} ${UNIT} (?:and|to|and at most) ${N} ${UNIT}${INCLUSIVE}`,
    (a, b, c, d) => [a, b, c, d],
  ],
  [`the minimum is ${N} ${UNIT} and maximum is ${N} ${UNIT}`, (a, b, c, d) => [a, b, c, d]],
  [`cannot be more than ${N} ${UNIT} or less than ${N} ${UNIT}`, (a, b, c, d) => [c, d, a, b]],
].map(([words, inOrder]) => [
  sentence(words),
  (...found) => {
    const [min, minUnit, max, maxUnit] = inOrder(...found);
    return { min: number(min) * SECONDS[minUnit], max: number(max) * SECONDS[maxUnit] };
  },
]);

const LABEL_RULES = /lower-?case letters.*underscores|RFC ?1035/i;
const HOST_LABEL = /^the (?:resource )?name must be 1-63 characters long,? and comply with ?RFC ?1035$/i;

/** The limit, and the sentences that state it. */
export function statedLimit(field, description) {
  const sentences = sentencesOf(description);
  const found = sentences.map((text) => [text, limitIn(text, field)]).filter(([, one]) => Object.keys(one).length > 0);
  const stating = found.map(([text]) => text);
  const limit = Object.assign({}, ...found.map(([, one]) => one));
  const isLabels = field.type === 'map' && /labels$/i.test(field.path) && LABEL_RULES.test(description);
  if (isLabels) return { limit: { form: 'labels' }, stating };
  const others = sentences.filter((text) => !stating.includes(text));
  return { limit: field.type !== 'duration' && hasException(limit, others) ? {} : limit, stating };
}

function limitIn(text, field) {
  if (HOST_LABEL.test(text)) return fitting({ form: 'hostLabel', maxLength: 63 }, field);
  const [wording, limitOf] = (field.type === 'duration' ? DURATIONS : WORDINGS).find(([one]) => one.test(text)) ?? [];
  const limit = wording === undefined ? {} : limitOf(...wording.exec(text).slice(1));
  return field.type === 'duration' ? limit : fitting(limit, field);
}

/** Another sentence has a negative or larger number, as in "-1 turns it off". */
function hasException({ min, max }, sentences) {
  const numbers = sentences.flatMap((text) => text.match(/(?<![\w.-])-?\d[\d,]*(?:\.\d+)?/g) ?? []).map(number);
  return numbers.some((one) => one < Math.min(min, 0) || one > max);
}
