/** False if `version` is no release's, as that of a build from source. */
export function isBefore(version: string, release: string): boolean {
  if (!/^\d+\.\d+\.\d+$/.test(version)) return false;
  const padded = (text: string) => text.replace(/\d+/g, (number) => number.padStart(6, '0'));
  return padded(version) < padded(release);
}
