/** The part after the last slash: `web` for `projects/shop/services/web`. A name without a slash stays whole. */
export function lastId(name: string): string {
  return name.slice(name.lastIndexOf('/') + 1);
}

/** The part after the last dot: `tier` for `settings.tier`. For a kind, or a field path whose end names no element. */
export function lastKey(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}
