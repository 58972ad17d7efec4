// A proxy on loopback that plays the clouds' own hosts, for the addresses that no setting moves. It forwards nothing.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { join } from 'node:path';
import tls from 'node:tls';
import { onTestFinished, vi } from 'vitest';
import { lazily } from '../../../src/core/values/value.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const HOSTS = ['*.googleapis.com', 'auth.yandex.cloud', 'storage.yandexcloud.net', '*.example.com'];
const CERTIFICATE = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem -subj /CN=test -addext subjectAltName=DNS:${HOSTS.join(',DNS:')}`;

const certificate = lazily(() => {
  const cwd = temporaryFolder();
  execFileSync('openssl', CERTIFICATE.split(' '), { cwd, stdio: 'ignore' });
  return { key: readFileSync(join(cwd, 'key.pem')), cert: readFileSync(join(cwd, 'cert.pem')) };
});

const { createSecureContext } = tls;

/** For one test, whose commands run in this process. Returns the value for HTTPS_PROXY. */
export async function playHosts(serve: RequestListener): Promise<string> {
  // NODE_EXTRA_CA_CERTS is read only when a process starts.
  const trust = vi.spyOn(tls, 'createSecureContext');
  trust.mockImplementation((options) => createSecureContext({ ...options, ca: certificate().cert }));
  const hosts = createTlsServer(certificate(), serve);
  const tunnels: Socket[] = [];
  const proxy = createServer().on('connect', (_request, socket: Socket) => {
    tunnels.push(socket.setNoDelay());
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    hosts.emit('connection', socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    trust.mockRestore();
    for (const socket of tunnels) socket.destroy();
    proxy.close();
  });
  return `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}
