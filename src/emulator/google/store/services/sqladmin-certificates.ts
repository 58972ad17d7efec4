// The certificates and keys are made up, and no TLS library takes them.
import { createHash } from 'node:crypto';
import { isObject, type Json, type JsonObject, nonEmpty, objectsAt, stringAt } from '../../../json.ts';
import { refusal } from '../fields.ts';
import { answerWrite, linkTo } from '../operations.ts';
import { about, type Habits, idOf, type StoreRequest, storedBelow } from '../request.ts';
import { list, read, saveNew } from '../resources.ts';

const AUTHORITY = 'C=US,O=Google\\, Inc,CN=Google Cloud SQL Server CA';
const TEN_YEARS_MS = 3650 * 86_400_000;

function pem(label: string, seed: string): string {
  const content = createHash('sha384').update(`${label} ${seed}`).digest('base64');
  return `-----BEGIN ${label}-----\n${content}\n-----END ${label}-----`;
}

function certificate(commonName: string, seed: string, instance: string, createTime: string): JsonObject {
  const sha1Fingerprint = createHash('sha1').update(seed).digest('hex');
  return {
    kind: 'sql#sslCert',
    certSerialNumber: String(Number.parseInt(sha1Fingerprint.slice(0, 7), 16)),
    cert: pem('CERTIFICATE', seed),
    commonName,
    createTime,
    expirationTime: new Date(Date.parse(createTime) + TEN_YEARS_MS).toISOString(),
    sha1Fingerprint,
    instance,
  };
}

/** It follows from the instance, so the instances of any saved state have one too. */
function serverCaCert(instance: JsonObject): JsonObject {
  const { project, name } = instance;
  const createTime = stringAt(instance, 'createTime') ?? '2026-01-01T00:00:00Z';
  return certificate(AUTHORITY, `${project}:${name}`, String(name), createTime);
}

const withAuthority = (instance: JsonObject) => ({ serverCaCert: serverCaCert(instance), ...instance });

export const INSTANCE_READS: NonNullable<Habits['methods']> = {
  get: (request) => withAuthority(read(request)),
  list: (request) => {
    const page = list(request);
    return isObject(page) ? { ...page, items: nonEmpty(objectsAt(page, 'items').map(withAuthority)) } : page;
  },
};

/** Only this response has the private key. */
function createCertificate(request: StoreRequest): Json {
  const { name, body, world } = request;
  const instance = read(about(request, name.replace(/\/sslCerts$/, '')));
  const commonName = stringAt(body, 'commonName');
  if (!commonName) throw refusal('Invalid request: the common name is missing.');
  if (storedBelow(request, `${name}/`).some(([, other]) => other['commonName'] === commonName))
    throw refusal(`Invalid request: a certificate with the common name ${commonName} already exists.`);
  const seed = `${name} ${world.nextNumber()}`;
  const fields = certificate(commonName, seed, idOf(request, 'instances'), world.now());
  const own = about(request, `${name}/${fields['sha1Fingerprint']}`);
  const certInfo = { ...fields, selfLink: linkTo(own, own.name) };
  return {
    kind: 'sql#sslCertsInsert',
    operation: answerWrite(own, 'c', () => saveNew(own, certInfo)),
    serverCaCert: serverCaCert(instance),
    clientCert: { certInfo, certPrivateKey: pem('RSA PRIVATE KEY', seed) },
  };
}

export const CLIENT_CERTIFICATES: Habits = { names: 'none', methods: { create: createCertificate } };
