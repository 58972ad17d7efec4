export function isLoopback(hostname: string): boolean {
  return /^(localhost|\[::1\]|127(\.\d{1,3}){3})$/.test(hostname);
}

/**
 * Removes the password from a URL, even from a malformed URL: both the `:secret` of `user:secret@host` and a
 * `password=` parameter. A string that does not start with `<scheme>://` is returned unchanged.
 */
export function withoutPassword(url: string): string {
  if (!/^[a-z][a-z0-9]+:\/\//i.test(url)) return url;
  return url.replace(/(?<=[?&])password=[^&]*&|[?&]password=[^&]*$/g, '').replace(/(:\/\/[^:/@]*):.*@/s, '$1@');
}

/** Why a base URL is not acceptable as an endpoint, such as plain http to a remote host. Null if it is acceptable. */
export function baseUrlProblem(base: string): string | null {
  const url = URL.parse(base);
  if (url === null) return 'it is not a URL';
  if (url.username !== '' || url.password !== '') return 'it carries a user name or password';
  if (url.search !== '' || url.hash !== '') return 'it carries a query or a fragment';
  if (url.protocol === 'https:') return null;
  if (url.protocol !== 'http:') return 'only https is accepted, and http on loopback';
  return isLoopback(url.hostname) ? null : 'plain http is accepted on loopback only';
}
