import { generateKeyPairSync, sign } from 'node:crypto';

function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(body.length < 128 ? [tag, body.length] : [tag, 0x81, body.length]), body]);
}

/** A self-signed certificate without names, which Node can't make by itself. */
export function issue(serial: string): { readonly chain: string; readonly key: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const [algorithm, name] = [Buffer.from('300506032b6570', 'hex'), der(0x30)];
  const validity = der(0x30, ...['260101000000Z', '360101000000Z'].map((time) => der(0x17, Buffer.from(time))));
  const subjectKey = publicKey.export({ type: 'spki', format: 'der' });
  const signed = der(0x30, der(0x02, Buffer.from(serial, 'hex')), algorithm, name, validity, name, subjectKey);
  const whole = der(0x30, signed, algorithm, der(0x03, Buffer.from([0]), sign(null, signed, privateKey)));
  return {
    chain: `-----BEGIN CERTIFICATE-----\r\n${whole.toString('base64')}\r\n-----END CERTIFICATE-----\r\n`,
    key: String(privateKey.export({ type: 'pkcs8', format: 'pem' })),
  };
}
