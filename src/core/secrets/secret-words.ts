/** Where a word tells of a secret. Names are read as words: `dbPassword` and `DB_PASSWORD` are `db password`. */
type WordPosition =
  /** Anywhere in a key of a step's input or a log row. Digests hash these keys' values, so a change here changes digests. */
  | 'key'
  /** A word of a name, or its end: `dbpassword`. */
  | 'word ending'
  | 'word'
  /** The last of several words. */
  | 'last word'
  | 'whole name'
  /** The end of a parameter's name in a URL. */
  | 'query';

const KEY_KINDS = 'api|private|secret|access|signing|encryption|license|service|account|master|auth';

/** Each word is a regular expression in lower case. */
const SECRET_WORDS: Readonly<Record<string, readonly WordPosition[]>> = {
  password: ['key', 'word ending', 'query'],
  passwd: ['key', 'word ending'],
  passphrase: ['word ending'],
  pass: ['last word'],
  pwd: ['last word', 'query'],
  pw: ['last word'],
  secret: ['key', 'word ending', 'query'],
  token: ['key', 'word ending', 'query'],
  credential: ['key', 'word', 'query'],
  credentials: ['word'],
  authorization: ['key', 'word'],
  cookie: ['whole name'],
  apikey: ['key', 'word ending'],
  '(?:private|api|access)_key': ['key'],
  [`(?:${KEY_KINDS}) ?key`]: ['word'],
  key: ['query'],
  auth: ['query'],
  code: ['query'],
  sig: ['query'],
  signature: ['query'],
};

/** The words of these places, as one group of a regular expression. */
export function secretWords(...places: readonly WordPosition[]): string {
  const words = Object.entries(SECRET_WORDS).filter(([, own]) => own.some((place) => places.includes(place)));
  return `(?:${words.map(([word]) => word).join('|')})`;
}
