export function isLoopback(hostname: string): boolean {
  return /^(localhost|\[::1\]|127(\.\d{1,3}){3})$/.test(hostname);
}

/** Works on malformed URLs too, and leaves other texts alone. */
export function withoutPassword(url: string): string {
  if (!/^[a-z][a-z0-9]+:\/\//i.test(url)) return url;
  return url.replace(/(?<=[?&])password=[^&]*&|[?&]password=[^&]*$/g, '').replace(/(:\/\/[^:/@]*):.*@/s, '$1@');
}
