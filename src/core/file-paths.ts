import { dirname, isAbsolute, relative, sep } from 'node:path';

export function isInside(path: string, folder: string): boolean {
  const way = relative(folder, path);
  return way !== '' && way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way);
}

/** For a folder whose programs must not run. The root folder never counts: it would contain every program. */
export function isInsideUntrusted(program: string, folder: string): boolean {
  return folder !== dirname(folder) && isInside(program, folder);
}

export function isInPackage(path: string): boolean {
  return path.split(sep).includes('node_modules');
}
