import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { packageRoot } from '../../../library/system/package-root.ts';

export const TEMPLATES = 'src/cli/commands/init/templates';

export type Texts = Readonly<Record<string, string>>;
/** A list is for a name that has a line to itself: each element becomes a line with that indent. An empty one also fits within a line. */
export type Values = Readonly<Record<string, string | readonly string[]>>;

/** A template writes a value as `__name__`, because playbooks and pipelines have their own use for braces. */
export async function fill(templates: Texts, values: Values): Promise<Texts> {
  const files: Record<string, string> = {};
  for (const [path, template] of Object.entries(templates)) {
    const text = await readFile(join(packageRoot(), template), 'utf8');
    files[path] = text.replace(/( *)__([a-zA-Z]+)__(\r?\n)?/g, (written, indent: string, name: string, end = '') => {
      const value = values[name];
      if (value === undefined) return written;
      const lines = typeof value === 'string' ? [value] : value;
      return lines.map((line) => indent + line + end).join('');
    });
  }
  return files;
}
