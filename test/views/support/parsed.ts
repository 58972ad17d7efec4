import { marked } from 'marked';
import { type DefaultTreeAdapterMap, parse, parseFragment } from 'parse5';
import { SaxesParser } from 'saxes';

/** Markdown as a browser gets it. `prose` is the text outside code, where a forge looks for mentions. */
export function readMarkdown(markdown: string) {
  const page = { tags: [] as string[], text: '', prose: '', unfolded: '' };
  const visit = (node: DefaultTreeAdapterMap['node'], around: readonly string[]): void => {
    if (!('value' in node)) {
      page.tags.push([...around, node.nodeName].join(' '));
      for (const child of 'childNodes' in node ? node.childNodes : []) visit(child, [...around, node.nodeName]);
      return;
    }
    page.text += node.value;
    if (!around.includes('code') && !around.includes('pre')) page.prose += node.value;
    if (!around.includes('details')) page.unfolded += node.value;
  };
  visit(parseFragment(marked.parse(markdown, { gfm: true, async: false })), []);
  return page;
}

/** The elements in order. Throws unless the XML is well-formed. */
export function readXml(xml: string) {
  const elements: { name: string; attributes: Record<string, string> }[] = [];
  const parser = new SaxesParser();
  parser.on('opentag', ({ name, attributes }) => elements.push({ name, attributes }));
  parser.write(xml).close();
  return elements;
}

/** Splits each line as GitHub's runner does. Throws on a line that is no annotation. */
export function readAnnotations(output: string): readonly Record<string, string>[] {
  const decoded = (text: string) => text.replace(/%(25|0A|0D|3A|2C)/g, (code) => decodeURIComponent(code));
  return output
    .trimEnd()
    .split(/[\r\n]/)
    .map((line) => {
      const [, level, properties = '', message = ''] = /^::(error|warning|notice) (.*?)::(.*)$/.exec(line) ?? [];
      if (level === undefined) throw new Error(`not an annotation: ${line}`);
      const pairs = properties.split(',').map((pair) => pair.split(/=(.*)/).map(decoded));
      return { level, ...Object.fromEntries(pairs), message: decoded(message) };
    });
}

/** A page as a browser parses it. `shape` has each element with the names of its attributes. */
export function readPage(html: string) {
  const page = { shape: [] as string[], text: '' };
  const visit = (node: DefaultTreeAdapterMap['node']): void => {
    if ('value' in node) page.text += node.value;
    if ('attrs' in node) page.shape.push([node.nodeName, ...node.attrs.map(({ name }) => name)].join(' '));
    if ('childNodes' in node && !['style', 'script'].includes(node.nodeName)) node.childNodes.forEach(visit);
  };
  visit(parse(html));
  return page;
}
