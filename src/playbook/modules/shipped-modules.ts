import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The build copies the folder beside the bundle. */
function folder(): string {
  return join(dirname(fileURLToPath(import.meta.url)), 'shipped');
}

/** The names that `use: infra/<name>` accepts. */
export function shippedNames(): readonly string[] {
  return readdirSync(folder())
    .map((file) => basename(file, '.yaml'))
    .sort();
}

export function shippedText(name: string): string | null {
  return shippedNames().includes(name) ? readFileSync(join(folder(), `${name}.yaml`), 'utf8') : null;
}
