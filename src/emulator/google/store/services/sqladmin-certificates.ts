// The certificates and keys are made up, and no TLS library takes them.
import { createHash } from 'node:crypto';
import { isObject, type Json, type JsonObject, stringAt } from '../../../json.ts';
import { refusal } from '../fields.ts';
import { answerWrite, linkTo } from '../operations.ts';
import { about, type Habits, idOf, type StoreRequest, storedBelow } from '../request.ts';
import { read, saveNew } from '../resources.ts';

const TEN_YEARS_MS = 3650 * 86_400_000;

function pem(label: string, seed: string): string {
  const content = createHash('sha384').update(`${label} ${seed}`).digest('base64');
  return `-----BEGIN ${label}-----\n${content}\n-----END ${label}-----`;
}

function certificate(commonName: string, seed: string, request: StoreRequest): JsonObject {
  const sha1Fingerprint = createHash('sha1').update(seed).digest('hex');
  return {
    kind: 'sql#sslCert',
    certSerialNumber: String(Number.parseInt(sha1Fingerprint.slice(0, 7), 16)),
    cert: pem('CERTIFICATE', seed),
    commonName,
    createTime: request.world.now(),
    expirationTime: new Date(request.world.clock.now() + TEN_YEARS_MS).toISOString(),
    sha1Fingerprint,
    instance: idOf(request, 'instances'),
  };
}

/** The `serverCaCert` of a new instance. */
export function serverCaCert(request: StoreRequest): JsonObject {
  return certificate('C=US,O=Google\\, Inc,CN=Google Cloud SQL Server CA', request.name, request);
}

/** Only this response has the private key. */
function createCertificate(request: StoreRequest): Json {
  const { name, body, world } = request;
  const instance = about(request, name.replace(/\/sslCerts$/, ''));
  const authority = read(instance)['serverCaCert'];
  const commonName = stringAt(body, 'commonName');
  if (!commonName) throw refusal('Invalid request: the common name is missing.');
  if (storedBelow(request, `${name}/`).some(([, other]) => other['commonName'] === commonName))
    throw refusal(`Invalid request: a certificate with the common name ${commonName} already exists.`);
  const seed = `${name} ${world.nextNumber()}`;
  const fields = certificate(commonName, seed, request);
  const own = about(request, `${name}/${fields['sha1Fingerprint']}`);
  const certInfo = { ...fields, selfLink: linkTo(own, own.name) };
  return {
    kind: 'sql#sslCertsInsert',
    operation: answerWrite(own, 'c', () => saveNew(own, certInfo)),
    serverCaCert: isObject(authority) ? authority : serverCaCert(instance),
    clientCert: { certInfo, certPrivateKey: pem('RSA PRIVATE KEY', seed) },
  };
}

export const CLIENT_CERTIFICATES: Habits = { names: 'none', methods: { create: createCertificate } };
