// GitHub's ID tokens. A shared secret stands for its published keys.
import { createHmac, randomUUID } from 'node:crypto';

export const GITHUB_ISSUER = 'https://token.actions.githubusercontent.com';
export const GITHUB_KEYS = `${GITHUB_ISSUER}/.well-known/jwks`;
const LIFE_S = 300;

interface Claims {
  readonly iss: string;
  readonly sub: string;
  readonly aud: string;
  /** In seconds. */
  readonly exp: number;
}

const encoded = (part: object) => Buffer.from(JSON.stringify(part)).toString('base64url');
const signed = (text: string) => `${text}.${createHmac('sha256', 'key-of-the-forge').update(text).digest('base64url')}`;

export function idToken(claims: object): string {
  const usual = { jti: randomUUID(), iss: GITHUB_ISSUER, exp: Math.floor(Date.now() / 1000) + LIFE_S };
  return signed(`${encoded({ typ: 'JWT', alg: 'HS256' })}.${encoded({ ...usual, ...claims })}`);
}

/** Null unless the token is GitHub's, and has not expired. */
export function validClaims(token: string): Claims | null {
  const [header, payload = ''] = token.split('.');
  if (token !== signed(`${header}.${payload}`)) return null;
  const claims: Claims = JSON.parse(Buffer.from(payload, 'base64url').toString());
  return claims.exp * 1000 > Date.now() ? claims : null;
}
