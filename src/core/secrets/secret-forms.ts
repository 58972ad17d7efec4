// Recognises a secret in a string by its form, under whatever name the string stands.

/** The group `secret` of each form is the whole secret, and no more. */
const FORMS: readonly RegExp[] = [
  /:\/\/[^\s:/@]*:(?![$%{<])(?<secret>[^\s/@]+)@/dg,
  /[\s;&?]password=(?<secret>[^\s$%{<'"][^\s;&]*)/dgi,
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----(?<secret>(?:(?!-----END ).)*)/dgs,
  /^-{0,2}[\w.-]{0,60}(?:password|token|secret|key)(?:=|: ?)(?<secret>[^$\s{].*)$/dgi,
];

/** The text with `blank` in place of each secret that has a known form. */
export function blankSecrets(text: string, blank: string): string {
  const spans = FORMS.flatMap((form) =>
    [...text.matchAll(form)].map(({ indices }) => indices?.groups?.['secret'] ?? [0, 0]),
  );
  let [blanked, end] = ['', -1];
  for (const [from = 0, to = 0] of spans.sort(([one = 0], [other = 0]) => one - other)) {
    if (from > end) blanked += text.slice(Math.max(end, 0), from) + blank;
    end = Math.max(end, to);
  }
  return blanked + text.slice(Math.max(end, 0));
}
