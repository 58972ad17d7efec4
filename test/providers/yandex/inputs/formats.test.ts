import { generateKeyPairSync } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { bareSshKey } from '../../../../src/providers/yandex/inputs/formats.ts';

describe('an RSA key', () => {
  function rsaKey(bits: number): string {
    const { publicKey } = generateKeyPairSync('rsa', { modulusLength: bits });
    const { n, e } = publicKey.export({ format: 'jwk' });
    const number = (text = '') => {
      const bytes = Buffer.from(text, 'base64url');
      return (bytes[0] ?? 0) > 127 ? Buffer.concat([Buffer.from([0]), bytes]) : bytes;
    };
    const field = (bytes: Buffer) => Buffer.concat([Buffer.from([0, 0, bytes.length >> 8, bytes.length & 255]), bytes]);
    const blob = Buffer.concat([Buffer.from('ssh-rsa'), number(e), number(n)].map(field));
    return `ssh-rsa ${blob.toString('base64')}`;
  }

  it('has 2048 bits or more', () => {
    expect(bareSshKey(`${rsaKey(2048)} me`)).toMatch(/^ssh-rsa \S+$/);
    expect(bareSshKey(rsaKey(1024))).toBeNull();
  });
});
