declare const INFRA_VERSION: string | undefined;

/** Set by the build. */
export const VERSION: string = typeof INFRA_VERSION === 'string' ? INFRA_VERSION : '0.0.0-source';

/** The User-Agent header. */
export const AGENT = `infra/${VERSION}`;
