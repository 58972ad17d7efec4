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
  | 'query'
  /** A key of a connection string: `Server=db;Pwd=x`. */
  | 'connection string'
  /** The whole name, or the end of a longer one, of an output-only field in which a cloud issues a credential. */
  | 'issued'
  | 'issued ending'
  /** An attribute of a Terraform provider whose schema infra does not have. */
  | 'attribute'
  /** A word in a playbook's text, after which an error does not quote the values around it. */
  | 'sign'
  /** Before `secret`, it makes that a secret's name: `DB_PASSWORD_SECRET`. */
  | 'kept in a secret'
  /** As the last word of an API's field it usually holds a name: `secret`, `db_credential`. */
  | 'mostly a name'
  /** A field that ends so holds the secret itself after all: `clientSecret`. */
  | 'never a name'
  /** The end of a variable's name that an import holds back: `SENTRY_DSN`. */
  | 'address';

const KEY_KINDS = 'api|private|secret|access|signing|encryption|license|service|account|master|auth';

/** Each word is a regular expression in lower case. */
const SECRET_WORDS: Readonly<Record<string, readonly WordPosition[]>> = {
  password: ['key', 'word ending', 'query', 'connection string', 'issued ending', 'attribute', 'kept in a secret'],
  passwd: ['key', 'word ending'],
  passphrase: ['word ending', 'kept in a secret'],
  pass: ['last word'],
  pwd: ['last word', 'query', 'connection string'],
  pw: ['last word'],
  secret: ['key', 'word ending', 'query', 'issued', 'mostly a name'],
  '(?:client|consumer|shared|site|jwt|signing) secret': ['never a name'],
  token: ['key', 'word ending', 'query', 'issued', 'issued ending', 'kept in a secret'],
  credential: ['key', 'word', 'query', 'mostly a name', 'kept in a secret'],
  credentials: ['word', 'issued', 'mostly a name', 'kept in a secret'],
  authorization: ['key', 'word'],
  cookie: ['whole name'],
  apikey: ['key', 'word ending'],
  '(?:private|api|access)_key': ['key'],
  [`(?:${KEY_KINDS}) ?key`]: ['word'],
  '(?:account|sharedaccess|instrumentation)key|sharedaccesssignature': ['connection string'],
  'clientsecret|clientkey|keystring': ['issued'],
  'secret_key|private_key(?:_pem|_openssh)?': ['attribute'],
  key: ['query', 'sign', 'kept in a secret'],
  sensitive: ['sign'],
  auth: ['query'],
  code: ['query'],
  sig: ['query'],
  signature: ['query'],
  'dsn|(?:web)?hook|conn(?:ection)?[_-]?str(?:ing)?': ['address'],
};

/** The words of these places, as one group of a regular expression. */
export function secretWords(...places: readonly WordPosition[]): string {
  const words = Object.entries(SECRET_WORDS).filter(([, own]) => own.some((place) => places.includes(place)));
  return `(?:${words.map(([word]) => word).join('|')})`;
}
