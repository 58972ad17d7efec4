import { escapeText } from '../text.ts';
import type { Entry, Section, View } from './view.ts';

/** A whole id such as `folders/1012`, with the quote that closes it. */
const WORD = /(?<![\w/.-])\w+\/\d+(?![\w/-])"?/g;

/** Puts the name of each folder and project beside its number: `folders/1012 (dev)`. */
export function withPlaceNames(shown: View, names: Readonly<Record<string, string>> = {}): View {
  if (Object.keys(names).length === 0) return shown;
  const named = (text: string, own: string) =>
    text.replace(WORD, (word) => {
      const id = word.replace(/"$/, '');
      const name = Object.hasOwn(names, id) ? escapeText(names[id] ?? '') : null;
      return name === null || (text.startsWith('live: id') && own.includes(name)) ? word : `${word} (${name})`;
    });
  const inEntry = <Item extends Entry>(item: Item): Item => ({
    ...item,
    details: item.details.map((line) => named(line, item.text)),
  });
  const inSection = (section: Section): Section =>
    section.layout === 'steps' ? { ...section, entries: section.entries.map(inEntry) } : section;
  const dangers = shown.dangers.map((danger) => {
    const text = named(danger.text, '');
    return text === danger.text || danger.quotes?.length ? danger : { ...danger, text, sentence: text };
  });
  return { ...shown, dangers, sections: shown.sections.map(inSection) };
}
