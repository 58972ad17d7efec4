// Reads the facts that Google states only in the prose of a description.

const MARKERS =
  /^(\s*[[(]?(output[ -]only|input[ -]only|read[ -]only|immutable|required|optional|identifier|deprecated|unordered list)[\]).:]+)+/i;

export function hasMarker({ description = '' }, marker) {
  return marker.test(MARKERS.exec(description)?.[0] ?? '');
}

export function sentencesOf(description = '') {
  const text = description.replace(/`/g, '').replace(/\s+/g, ' ');
  return text.split(/\.(?: |$|(?=[A-Z][a-z]* ))/).map((sentence) => sentence.trim());
}

function folded(name) {
  return name.replace(/[_ ]/g, '').toLowerCase();
}

const SAYS_FIXED =
  /\b(this (field|value)|it) (can (be set only|only be (set|specified)) (at|during) (resource )?creation|(cannot|can't) be (changed|modified|updated) (after|once) (the \w+ (is|has been) )?creat|is immutable\.)/i;
const NEVER = "(can ?not|can't|may not) be (changed|modified|updated)|(is |are )?(immutable|not mutable)";
const AFTERWARDS = "(after|once) ([\\w ]*(created|creation|insertion)|(it is |it's )?set)";
const AT_CREATION = '((at|on|during) [\\w ]*creation( time)?|when creating( \\w+){1,3})';
/** Whole sentences, so that one with an exception ("or while it is stopped") does not count. */
const FIXED_SENTENCES = [
  `(${NEVER})( ${AFTERWARDS})?`,
  `(can only be (set|specified)|can be (set|specified) only|only specified) ${AT_CREATION}`,
  `(can|must) (only )?be set ${AT_CREATION} and (${NEVER})`,
].map((claim) => new RegExp(`^(once set, |note that |currently )?(?<subject>[\\w. ]*?) ?${claim}$`, 'i'));

export function isFixed(name, property) {
  if (hasMarker(property, /immutable/i) || SAYS_FIXED.test(property.description)) return true;
  const subjects = sentencesOf(property.description).flatMap((sentence) =>
    FIXED_SENTENCES.flatMap((form) => form.exec(sentence)?.groups.subject ?? []),
  );
  return subjects.some((subject) => namesField(subject, name));
}

/** "This value" and "the deployment type" name `deploymentType`. "System label keys" do not name `labels`. */
function namesField(subject, name) {
  const words = subject.replace(/^(the|this|a|it)\b|^\w+\.|\b(field|value|option)$/gi, '');
  return folded(name).endsWith(folded(words));
}

const ORDERED = [
  /\b(applied|executed|evaluated|runs?|matched|used|listed|tried|processed)\b.*\b(in|to) (the )?(exact )?(order(?! (to|for) )|sequence)\b/,
  /\bsequentially\b|\bfirst (\w+ to )?match(ing| wins|\b)|last one wins|first one in the list/,
  /\border[- ]dependent|\border (matters|must match|executed)|\bthe order(ing)? of .* (defines|determines|prioritized)/,
  /^(an? |the )?(set of )?(ordered|sequence of) |\bordered by the most|\b(leaf-to-root |z-)order/,
];
const UNORDERED =
  /\border\b.*(not matter|is ignored|not the same)|order of priority|unordered|(any|no particular) order/;

export function isOrdered(property) {
  if (property.type !== 'array') return false;
  const sentences = sentencesOf(property.description).map((sentence) => sentence.toLowerCase());
  const says = (words) => sentences.some((sentence) => words.test(sentence));
  return ORDERED.some(says) && !says(UNORDERED);
}

const SECRET_NAME =
  /(password|passphrase|privateKey|privateKeyPem|sharedSecret|clientSecret|secretAccessKey|rawKey|rsaEncryptedKey)$/i;
const NAMES_A_SECRET = /secret ?manager|secret ?version|resource (name|url|path)|projects\/|cloud storage ur/i;
const SENSITIVE = /\b(field|value|this|it) is (considered )?sensitive|\b(can|may) contain sensitive values/i;

function mayHoldSecret(name, { type, enum: values, description = '' }) {
  return type === 'string' && values === undefined && !NAMES_A_SECRET.test(`${name} ${description}`);
}

export function isCredential(name, property) {
  return mayHoldSecret(name, property) && SECRET_NAME.test(name);
}

/** A string, or a map of strings, that its name or description calls sensitive. */
export function isSensitive(name, property) {
  const isCalledSo = /^sensitive/.test(name) || SENSITIVE.test(property.description);
  return isCalledSo && mayHoldSecret(name, property.additionalProperties ?? property);
}

const OPENS_LIST = [
  /\b(update?-?able|mutable|supported|allowed|valid) (top-level |update |mask )?(fields?|values?|paths?|masks)( to update)?(:| are| is| include)/i,
  /\b(only|following fields|fields that|these fields)\b.*\b(can|allowed to|supported to)( be)? (updated|modified|edited)/i,
  /\bonly (contain|include|patch|supported|field|updates to)\b|\b(can update|method updates) (only|the following)/i,
  /\bonly .* (is|are) (currently )?supported$|these fields are supported/i,
];
/** Sentences that explain masks in general, or list what an update does not take. */
const OTHER_LIST =
  /^(for example|if )|examples? of|output.only|immutable|are not|only certain|only (the )?fields (specified|in|listed)/i;

/** The dotted paths that these descriptions list as all that an update takes. Empty without such a list. */
export function listedPaths(descriptions, types, type) {
  const lists = descriptions.map((description) => {
    const sentences = sentencesOf(description);
    const opensList = (sentence) => OPENS_LIST.some((words) => words.test(sentence)) && !OTHER_LIST.test(sentence);
    // A list after a colon may explain each entry in sentences of its own.
    const listAt = (index) => sentences.slice(index, sentences[index].includes(':') ? undefined : index + 1);
    return sentences.flatMap((sentence, index) => (opensList(sentence) ? listAt(index) : []));
  });
  const words = lists
    .flat()
    .flatMap((sentence) => sentence.replace(/.*cannot be changed,/, '').match(/\w+(\.\w+)*/g) ?? []);
  // Prose writes `displayName` as "display name".
  const phrases = words.flatMap((_, index) => [2, 3].map((length) => words.slice(index, index + length).join('')));
  const paths = [...words, ...phrases.filter((phrase) => !phrase.includes('.'))].map((phrase) => {
    const keys = phrase.split('.');
    const startsWithType = keys.length > 1 && folded(type.$ref).endsWith(folded(keys[0]));
    return resolve(keys.slice(startsWithType ? 1 : 0), types, type).join('.');
  });
  return [...new Set(paths)].filter((path) => !['', 'name', 'etag'].includes(path)).sort();
}

function resolve([key = '', ...rest], types, type) {
  const singular = (name) => folded(name).replace(/s$/, '');
  const fields = types.propertiesOf(type);
  const name = Object.keys(fields).find((one) => singular(one) === singular(key) && fields[one].readOnly !== true);
  return name === undefined ? [] : [name, ...resolve(rest, types, fields[name])];
}
