/**
 * The positions in which a word suggests a secret. Names are split into words first: `dbPassword` and `DB_PASSWORD`
 * both become `db password`.
 */
type WordPosition =
  /**
   * Anywhere in a key of a step's input or of a log row. A digest has a hash in place of the value of such a key, so
   * changing these words changes digests.
   */
  | 'key'
  /** As a word of a name, or as the end of a word: `dbpassword`. */
  | 'word ending'
  | 'word'
  /** As the last word of a name that has several words: `DB_PASS`. */
  | 'last word'
  | 'whole name'
  /** As the last or only word of a variable that fills a machine's file: `PGPASS`. */
  | 'file variable'
  /** At the end of a parameter's name in a URL: `?api_key=`. */
  | 'query'
  /** As a key of a connection string: `Server=db;Pwd=x`. */
  | 'connection string'
  /**
   * As the whole name (`issued`) or the end of the name (`issued ending`) of an output-only field in which the cloud
   * returns a credential.
   */
  | 'issued'
  | 'issued ending'
  /** As the name of a Terraform attribute, for Terraform providers whose schema `infra` does not have. */
  | 'attribute'
  /** Anywhere in a playbook's text. An error message then does not quote the values near the word. */
  | 'sign'
  /** Just before a final `secret`. The value is then only the name of a secret: `DB_PASSWORD_SECRET`. */
  | 'kept in a secret'
  /**
   * As the last word of an API's field, which then usually holds a secret's name and not its value: `db_credential`.
   */
  | 'mostly a name'
  /** As the end of a field that holds the secret itself, as an exception to `mostly a name`: `clientSecret`. */
  | 'never a name'
  /** At the end of a variable's name whose value an import does not write into the playbook: `SENTRY_DSN`. */
  | 'address';

const KEY_KINDS = 'api|private|secret|access|signing|encryption|license|service|account|master|auth';

/**
 * The words that suggest a secret, each with the positions in which it does. Each word is a lower-case regular
 * expression.
 */
const SECRET_WORDS: Readonly<Record<string, readonly WordPosition[]>> = {
  password: ['key', 'word ending', 'query', 'connection string', 'issued ending', 'attribute', 'kept in a secret'],
  passwd: ['key', 'word ending'],
  passphrase: ['word ending', 'kept in a secret'],
  pass: ['last word'],
  '(?:pg|db|ssh|smtp|admin|root)?(?:pass|pw)': ['file variable'],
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

/** A regular expression group that matches any word which suggests a secret in one of these positions. */
export function secretWords(...places: readonly WordPosition[]): string {
  const words = Object.entries(SECRET_WORDS).filter(([, own]) => own.some((place) => places.includes(place)));
  return `(?:${words.map(([word]) => word).join('|')})`;
}
