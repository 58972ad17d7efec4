// Recognises a secret inside a string, whatever name the string stands under. Each leaf of each plan passes through
// here, and a live value may be hostile, so a form starts at a rare character or has a bounded length.

import { isPublicText, isSecretField, isSecretPair, MAY_BE_SECRET } from './secret-words.ts';

/** An `undeclared` value is one that no playbook has. Hiding it needlessly takes nothing out of a review. */
type Scope = 'one line' | 'element' | 'undeclared';

interface Form {
  /** The group `secret` is the whole secret. Without one, it is the `NEXT_VALUE`. A group `name` must suggest a secret. */
  readonly form: RegExp;
  readonly if?: (secret: string, name: string) => boolean;
  readonly only?: Scope;
}

/** While the forms are matched, each character of a placeholder such as `{{ env.NAME }}` is a `¤`. */
const PLACEHOLDER = /\{\{[\w.[\]| -]{1,200}\}\}/g;
const ISSUED_TOKENS = [
  /(r?t|c)1\.[\w-]+={0,2}\.[\w-]{86}|y[0-6]_[\w-]{50}|AQVN[\w-]{35}|YC(?=[\w-]*[a-z])[\w-]{38}(?![\w+/-])/, // Yandex
  /ya29\.[\w.-]{30,}|GOCSPX-[\w-]{20}|eyJ[\w-]+\.eyJ[\w-]+\.[\w-]{20}/, // Google, and a signed JWT
  /(gh[opsur]|github_pat|npm)_\w{36}|gl(pat|rt|dt)-[\w-]{20,}(\.\w+){0,2}/, // GitHub, npm, GitLab
  /(xox[abp]|xapp|sk-ant|sk-proj)-[\w-]{20}|([rs]k_live|sk_test|whsec)_\w{20}/, // Slack, Anthropic, OpenAI, Stripe
].map(({ source }) => source);
/** `--db-password=SECRET` or `X-Api-Key: SECRET`. After `NAME=SECRET` and a space, a command may follow. */
const ARGUMENT =
  /^(?=.*$)-{0,2}(?!secret[=:])(?<name>\w[\w.-]*)(=|: ?)(?![$\s])(?<secret>((?<=^\w[\w.-]*=)|(?=¤))\S((?!;[\w ]{1,40}=)\S){0,99999}|((?! -).){1,99999})/dg;

/** An issued token, which does not start in the middle of base64, and a Telegram bot's token. */
const TOKEN_FORMS: readonly Form[] = [
  { form: new RegExp(String.raw`(?<![\w+/-])(?<secret>(${ISSUED_TOKENS.join('|')})[\w-]*)`, 'dg') },
  { form: /(?<!\d)(?<secret>\d{5,}:AA[\w-]{30,})/dg },
];

// biome-ignore format: a table
const FORMS: readonly Form[] = [
  ...TOKEN_FORMS,
  // A private key
  { form: /-----BEGIN [A-Z ]{0,20}PRIVATE KEY( BLOCK)?-----(?<secret>.*?)(?=-----END |$)/dgs },
  // postgres://app:SECRET@db. The user may be an email address, and the password may have `@`, or be base64.
  { form: /:\/\/+[^\s:/]{0,999}:(?<secret>[^\s/@]{1,99999}(@[^\s/@"',]+){0,9}|(?!\d+\/)[\w+][\w+/=]{1,100})@/dg },
  // https://SECRET@git.example, and Sentry's DSN
  { form: /https?:\/\/+(?<secret>[\w-]+)(:[\w-]*)?@/dg, if: isRandom },
  { form: /:\/\/+(?<secret>\w+)@[\w.-]{0,60}sentry/dg },
  // https://hooks.slack.com/services/SECRET, also at another host. Zapier's hook, and an Apps Script.
  { form: /\/(hooks\.(slack|zapier)\.\w+\/+\w+|services(?=\/+T[A-Z\d]+\/+B)|macros\/+s)\/+(?<secret>[^\s"'?#]+)/dg },
  // https://chat.example/hooks/SECRET, https://hooks.example/SECRET
  { form: /(?<=(:\/|¤)[^\s"']{0,99})[/.-]((incoming|web){0,2}hooks?|hc-ping)[\w.:-]{0,99}\/+(?<secret>[^\s"'?#]+)/dgi,
    if: (path) => isRandom(path) && !/\.\w/.test(path) },
  // ?token=SECRET, and ?key=SECRET, which is often a plain word
  { form: /[?&](sig|(x-\w+-)?signature|(access_)?token|secret|pwd|api_?key)=(?<secret>[^\s&"'#]+)/dgi },
  { form: /[?&](key|code|auth)=(?<secret>[^\s&"'#]+)/dgi, if: isRandom },
  // Go's app:SECRET@tcp(db)/shop and app:SECRET@/shop, app:SECRET@db:5432, and Oracle's app/SECRET@db:1521
  { form: /(?<![^\s="'])[\w.@¤-]{1,999}:(?<secret>[^\s/]\S{0,200}?)@((tcp6?|unix|cloudsql[\w-]{0,20})\(|\/\w)/dg },
  { form: /(?<![^\s="'])(?!jdbc:)[\w.¤-]{1,999}:(?<secret>[^\s/@]{1,200})@(?!sha\d+:)[\w.¤-]+:\d/dg },
  { form: /(^|jdbc:oracle:\w+:)[\w¤]+\/(?<secret>[^\s@/]{1,200})@(?!sha\d+:)(\/\/)?[\w.¤-]+:\d/dg },
  // ODBC's and Azure's Server=db;Pwd=SECRET, where the secret may have spaces, and in braces a `;`
  { form: /(^|;)\s{0,9}(password|pwd)=\{(?!\{)(?<secret>([^{}\n]|\}\}){1,999})\}/dgi },
  { form: /(^|;)\s{0,9}(password|pwd)=(?<secret>(?<=;.{4,10})[^\s;"']((?! -)[^\n;"']){0,999}|[^\s;"']+)/dgi },
  { form: /(^|;)\s{0,9}((account|sharedaccess|instrumentation)key|sharedaccesssignature)=(?<secret>[^\s;"']+)/dgi },
  // libpq's host=db password=SECRET. In a string of several lines, these words may be code.
  { form: /[\s;&?]password=(?<secret>[^\s'";&{]([^\s;&"']|["'](?=\w)){0,9999})/dgi, only: 'one line' },
  // export DB_PASSWORD=SECRET, password = SECRET, "apiKey":"SECRET", ${TOKEN:-SECRET}
  { form: /(?<![\w.-])(?<name>[\w.-]{1,80})(\\?["'])?(=(?![=~>])((?<=[a-z]=) )?| +(=>|:?=) *(?![=~>])|:-|(?<=["']):(?! ))/dg, if: isLiteralFor },
  // password: SECRET and X-Api-Key: SECRET, unless a sentence follows
  { form: /(?<![\w.-])(?<name>[\w.-]{1,80})(\\?["'])?: +(?!\p{L}[\p{Ll}-]*,? \p{L}+(?![\w:=]))/dgu, if: isLiteralFor },
  // --token SECRET
  { form: /(?<![\w-])--?(?<name>[a-z][\w.-]{0,80})( {1,20}|["'], ?(?=["']))(?!["']?-)/dgi, if: isLiteralFor },
  // Bearer SECRET, a line of .netrc, SQL's PASSWORD 'SECRET', curl -u app:SECRET, mysql -pSECRET, and chpasswd
  { form: /\bBearer | password (?<=(\blogin |\/)\S{1,200} password )|\b(identified by|password) (?=')/dgi, if: isLiteral },
  { form: /\bcurl (.{0,200}? )?(-u|--user) ["']?[^\s:]{1,80}:|\bmysql(dump)? ([^\n|;&]{0,200}? )?-p/dg, if: isLiteral },
  { form: /[\w¤]:(?<secret>[^\s|]{1,200}?)["']? ?\| ?(sudo )?chpasswd/dg },
  { form: ARGUMENT, if: (value) => !isPublicText(value), only: 'element' },
  // Any URL, or a health check's path. app:SECRET@db/shop, unlike a GitHub job's subject. Any JDBC URL with a login.
  { form: /(?<secret>(\b[a-z][a-z\d+.-]{0,30}:\/\/|^\/(?=\S*$))[^\s"']+)/dgi, if: isDoubtfulUrl, only: 'undeclared' },
  { form: /^(?!repo:[\w-]+@\d+\/[\w.-]+@\d)[\w.-]+:(?<secret>[^\s@/][^\s@]*)@(\/|[\w.-]+(:\d+|\/))(?<!@sha\d+:\d+)/dg,
    only: 'undeclared' },
  { form: /^jdbc:\S{1,200}[:/]\w{1,80}\/(?<secret>[^\s@]{1,200})@/dgi, only: 'undeclared' },
];

/** Every token has a long word, but so have many names of resources. So such a word alone calls for no other form. */
const MAY_HAVE_TOKEN = /(?<![\w-])[\w-]{22}/;
/** Every other form without a scope has one of these, and most strings of a plan have none. */
const MAY_HAVE_FORM = new RegExp(
  String.raw`[@=]|${MAY_BE_SECRET.source}|bearer|curl|mysql|identified|hook|hc-ping|services[\\/]+T|macros`,
  'i',
);
/** A quoted text, or a word of a shell or a query. A scheme such as `Bearer` may come first. */
const NEXT_VALUE = new RegExp(
  String.raw`(?!\\?["']?\$[({])(?<quote>\\?["'](?![),;]*\s))?((Bearer|Basic|Token|OAuth|Api-Key) )?(?<secret>` +
    String.raw`((?!\k<quote>)\\?.){1,99999}|([^\s"',;&\\]|,(?!["'])|(?<!\s)["'](?=\w)|[;&](?![\s&"']|$|[\w .-]{1,40}=)|\\(?![n"'\s])){1,99999})`,
  'dy',
);
/** `$NAME`, `$name` or `$dbPassword`, but not `$ecr3t`. */
const VARIABLE =
  /^\\?\$+([A-Z_][A-Z\d_]*|\d|[a-z_]+|[a-zA-Z]*(Pass|Pw|Token|Secret|Key)[a-z]*)($|[\s$/\\.,:'")}|>[\]-])/;
/** `${NAME}`, `$(command)`, `{{ name }}`, `<name>`, `{name}`, `%s`, `%NAME%`, stars or a placeholder, but not `%2Bx`. */
const SUBSTITUTION =
  /^(\\?\$+[({]|\{[{%]|%[({]|`[a-z]+([ `]|$)|<(<|[\w-]*(>| |$))|(\{[\w.]*\}|%[a-z]|%[a-z]\w*%|¤|\*{3}[a-z]*\*{3})[^a-z\d]*$)/i;
const PATH = /^((~|\.\.?)\/|\/[a-z._-]+(\/|$)|[A-Z]:\\|[a-z]{2,10}:\/\/)|^[\w./-]+\.(pem|key|json|txt|p12|ya?ml|env)$/;
/** A call, a member, an argument, a concatenation, or the start of a list or a map. */
const CODE =
  /^([a-z_.]+[([]|(process|os|self|this|args|env|config|settings|var|secrets)\.[a-z_.]+\W*$|[a-z_]*(password|token|secret|key)[),]|[a-z_]+\.[a-z_.]*(password|token|secret|key)\W*$|\+\w*\+?$|[[{]\W*$|\{?\[?["'])/i;
const KEYWORD =
  /^(null|undefined|str(ing)?|required|optional|read|write|await|tokens?|auth[a-z]*|(bearer|basic) ?|is|and|the|for)$/i;
/** `--no-password` and sudo's `NOPASSWD` are switches. */
const TAKES_NO_VALUE = /^(no|ask|prompt|with|use|skip|require|generate|show|print|reset)([_-]|passwd)/i;
const NAME_OR_NUMBER = /^([a-z¤]+([-_./:,)}\]]|$)|\d{1,5}$)/i;
/** `--secret id=db,key=password`, or the id of a Lockbox secret. */
const LOCATION = /^([\w-]+=\w|e6q[a-z\d]{17}\b)/;

function isReference(value: string): boolean {
  return VARIABLE.test(value) || SUBSTITUTION.test(value);
}

function isLiteral(value: string, name = ''): boolean {
  const isLong = value.length >= 4 || (/(password|token)$/i.test(name) && /[a-z]/i.test(value));
  const word = value.replace(/(?<=\w)([,)}\]].*|\.$)/, '');
  return isLong && !isPublicText(word) && !KEYWORD.test(word) && !PATH.test(value) && !CODE.test(value);
}

/** After `--secret` or `STRIPE_KEY=`, a plain name such as `db-password` only says where the secret is. */
function isLiteralFor(value: string, name: string): boolean {
  if (!isLiteral(value, name) || !isSecretPair(name, value) || TAKES_NO_VALUE.test(name)) return false;
  return isSecretField(name) || (!LOCATION.test(value) && (isRandom(value) || !NAME_OR_NUMBER.test(value)));
}

/** Whether a part of the text looks generated, as `9f8e7d6c` does and `oauth2callback` does not. */
function isRandom(text: string): boolean {
  const changes = (run: string) => run.match(/\d(?=\D)|\D(?=\d)|[a-z](?=[A-Z]{2})/g)?.length ?? 0;
  return (text.match(/[a-z\d]{8,}/gi) ?? []).some((run) => changes(run) >= (run.length < 20 ? 3 : 1));
}

const DOUBTFUL_QUERY =
  /[?&#;][\w.-]*(password|pwd|secret|token|credential|key|auth|code|sig|signature)=([^&$%{<¤]|%[\da-f]{2})/i;
const DOUBTFUL_PATH =
  /\/(incoming-?)?(web)?hooks?\w{0,40}\/(.{0,200}\/)?(?=[\w-]{0,80}\d)(?=[\w-]{0,80}[a-z])[\w-]{8}|[/:](?=\w{0,40}\d)(?=\w{0,40}[a-z])[a-z\d]{24}|\/[\da-f]{8}(-[\da-f]{4}){3}-|\/bot\d+:/i;
/** The paths of these hosts have long ids of resources. */
const CLOUD_HOST = /(^|\.)(googleapis\.com|google\.com|pkg\.dev|gcr\.io|microsoftonline\.com|windows\.net)$/;

function isDoubtfulUrl(url: string): boolean {
  const [, scheme = '', host = '', path = ''] = /^([^:/]+):\/\/+([^/?#]*)([^?#]*)/.exec(url) ?? [];
  if (/^(?!git@)[^$%{<¤].*@/.test(host) || DOUBTFUL_QUERY.test(url)) return true;
  if (!/^https?$/i.test(scheme) || CLOUD_HOST.test(host)) return false;
  return (/(^|[.-])(web)?hooks?[.-]/i.test(host) && path.length > 1) || DOUBTFUL_PATH.test(path);
}

/** Where each secret starts and ends in the text, form by form. */
function* secretsIn(text: string, scope?: Scope): Generator<readonly [number, number]> {
  const mayHaveAny = MAY_HAVE_FORM.test(text) || (scope !== undefined && text.includes(':'));
  if (!mayHaveAny && !MAY_HAVE_TOKEN.test(text)) return;
  // JSON may escape a URL's slashes. Neither replacement moves a character.
  const plain = text
    .replaceAll('¤', '_')
    .replace(PLACEHOLDER, ({ length }) => '¤'.repeat(length))
    .replaceAll('\\/', '//');
  for (const row of mayHaveAny ? FORMS : TOKEN_FORMS) {
    const { only } = row;
    if (only !== undefined && (only === 'one line' ? text.includes('\n') : only !== scope)) continue;
    if (plain.search(row.form) >= 0) yield* secretsOfForm(row, plain);
  }
}

function* secretsOfForm({ form, if: holds }: Form, plain: string): Generator<readonly [number, number]> {
  let end = 0;
  for (const match of plain.matchAll(form)) {
    const name = match.groups?.['name'];
    if (match.index < end || (name !== undefined && !isSecretPair(name, null))) continue;
    NEXT_VALUE.lastIndex = match.index + match[0].length;
    const span = match.indices?.groups?.['secret'] ?? NEXT_VALUE.exec(plain)?.indices?.groups?.['secret'];
    if (span === undefined) continue;
    const secret = plain.slice(...span);
    end = endBeforeCommand(plain, ...span);
    if (!isReference(secret) && (holds?.(secret, name ?? '') ?? true)) yield [span[0], end];
  }
}

/** A shell's operator, or the next pair of a list such as `A=1,B=2`. */
const COMMAND = /[;|<>`]|&&|\$\(|,(?=[\w-]+=)/;
/** In double quotes, a shell still runs these. */
const SUBSTITUTED_COMMAND = /`|\$\(/;

/** The digest does not cover a secret, so one whose form has no closing sign must end where a command could start. */
function endBeforeCommand(text: string, start: number, end: number): number {
  const closing = text.charAt(end);
  if (/[@}'-]/.test(closing)) return end;
  const length = text.slice(start, end).search(closing === '"' ? SUBSTITUTED_COMMAND : COMMAND);
  return length > 0 ? start + length : end;
}

/** The secrets in the text. */
export function secretsWrittenIn(text: string): readonly string[] {
  return [...secretsIn(text)].map((span) => text.slice(...span));
}

/** Whether the text has a secret in it. As a list's element, any value of `--db-password=x` counts too. */
export function hasSecretForm(text: string, isElement: boolean): boolean {
  return !secretsIn(text).next().done || (isElement && isSecretArgument(text, null));
}

/** Whether a list's element is wholly a secret's value, with its name in it or in the element `before` it. */
export function isSecretArgument(element: unknown, before: unknown): boolean {
  const option = typeof before === 'string' ? /^--?([a-z][\w.-]*)$/i.exec(before)?.[1] : undefined;
  if (typeof element !== 'string') return option !== undefined && isSecretField(option) && !TAKES_NO_VALUE.test(option);
  const isValue = !element.startsWith('-') && !isReference(element);
  if (option !== undefined && isValue && isLiteralFor(element, option)) return true;
  const [pair] = MAY_BE_SECRET.test(element) ? element.matchAll(ARGUMENT) : [];
  const { name = '', secret = '' } = pair?.groups ?? {};
  return isSecretPair(name, secret) && !isPublicText(secret);
}

/** Whether a string that no playbook declares has a secret, or may give access as a URL with a long id does. */
export function mayBeCredential(text: string): boolean {
  return !secretsIn(text, 'undeclared').next().done;
}

/** The text with `blank` in place of each secret. A placeholder stays, also inside a secret. */
export function blankSecrets(text: string, blank: string): string {
  const isSecret = new Uint8Array(text.length);
  for (const span of secretsIn(text, 'element')) isSecret.fill(1, ...span);
  if (!isSecret.includes(1)) return text;
  for (const { 0: kept, index } of text.matchAll(PLACEHOLDER)) isSecret.fill(0, index, index + kept.length);
  return text
    .split('')
    .map((character, at) => (isSecret[at] ? (isSecret[at - 1] ? '' : blank) : character))
    .join('');
}
