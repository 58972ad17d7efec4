import { DiagnosticError } from '../core/diagnostics.ts';
import { textAt } from '../core/values/value.ts';
import type { ForgeApi } from './api.ts';
import type { Label } from './forge.ts';

const UNUSABLE: Label = { text: '', isReadable: async () => false, write: async () => false };

/** Both forges have these calls below `labels`, and allow them to whoever may manage issues. */
export async function openLabel(api: ForgeApi, labels: string, name: string, color: string): Promise<Label> {
  const path = `${labels}/${name}`;
  const found = await api.find(path).catch(unlessBug);
  if (found === false || (found !== null && found['name'] !== name)) return UNUSABLE;
  const text = textAt(found ?? {}, 'description');
  const write = async (description: string) => {
    if (description === text) return true;
    if (found !== null) await api.delete(path);
    if (description !== '') await api.write('POST', labels, { name, color, description });
    return true;
  };
  const isReadable = async () => found !== null || (await api.list(labels).catch(unlessBug)) !== false;
  return { text, isReadable, write: (description) => write(description).catch(unlessBug) };
}

function unlessBug(error: unknown): false {
  if (error instanceof DiagnosticError) return false;
  throw error;
}
