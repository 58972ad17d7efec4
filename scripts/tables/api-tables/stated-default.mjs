// Finds the default that a description states without a condition.

const IF_UNSET = String.raw`(?:If (?:\w+ ){0,4}(?:not (?:specified|set|provided)|unspecified|unset|omitted), (?:it |this )?)?`;
const IS_DEFAULT = '(?:(?:the )?default(?: value)? is|(?:will )?defaults? to)';
/** A number, a truth value, an enum's value, or a quoted word. */
const VALUE = /^(?:["'`]([\w./-]+)["'`]|(\d+(?:\.\d+)?|true|false|[A-Z][A-Z\d_]+|\/))$/;
const SENTENCE = new RegExp(String.raw`^${IF_UNSET}${IS_DEFAULT} (\S+?)(?: seconds)?\.?$`, 'i');

export function statedDefault(description = '') {
  const sentences = description
    .replace(/\s+/g, ' ')
    .trim()
    .split(/(?<=\.) /);
  const [sentence = '', ...more] = sentences.filter((one) => /default/i.test(one));
  const [, quoted, bare] = VALUE.exec(SENTENCE.exec(sentence)?.[1] ?? '') ?? [];
  return more.length === 0 ? (quoted ?? bare) : undefined;
}
