// Recognises a secret in free text, such as a command.

/** The forms that Yandex Cloud, GitHub, GitLab, Slack and Stripe give their tokens and keys, and a signed JWT. */
const ISSUED_FORMS = [
  /(r?t|c)1\.[\w-]+={0,2}\.[\w-]{86}/,
  /y[0-6]_[\w-]{50}/,
  /AQVN[\w-]{35}/,
  /YC(?=[\w-]*[a-z])[\w-]{38}(?![\w+/-])/,
  /(gh[opsur]|github_pat)_\w{36}/,
  /gl(pat|rt|dt)-[\w-]{20}/,
  /xox[abp]-[\w-]{20}/,
  /[rs]k_live_\w{20}/,
  /eyJ[\w-]+\.eyJ[\w-]+\.[\w-]{20}/,
];
/** A form does not start in the middle of base64, such as a public key. */
const ISSUED = new RegExp(String.raw`(?<![\w+/-])(${ISSUED_FORMS.map(({ source }) => source).join('|')})`);

/** A literal inside a command, a URL or an embedded configuration. A variable, a substitution or a path is none. */
const INLINE_FORMS = [
  /((password|token|p(rivate|reshared)key)( ?= ?|: )["']?|Bearer |\/\S{1,200} password )[\w+][^\s"']{3}/i,
  /PrivateKey ?= ?\//i,
  /--(password|token) ["']?\w[^\s"']{3}/,
  /\w:\w[^\s|]{0,200} ?\| ?(sudo )?chpasswd/,
];

export function hasLiteralSecret(text: string): boolean {
  return ISSUED.test(text) || INLINE_FORMS.some((form) => form.test(text));
}
