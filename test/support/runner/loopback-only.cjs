// Keeps a process, and each Node process that it starts, from reaching another host. A test that lacks an endpoint
// would otherwise call a real cloud. Each refusal is noted beside this file; see refused-hosts.ts.
'use strict';
const childProcess = require('node:child_process');
const dns = require('node:dns');
const { appendFileSync } = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const net = require('node:net');
const { basename, join } = require('node:path');

const PRELOAD = `--require ${JSON.stringify(__filename)}`;

function isLoopback(host) {
  if (net.isIP(host) === 0) return host === 'localhost';
  return host === '::1' || /^(::ffff:)?127\./.test(host);
}

function refusal(target) {
  appendFileSync(join(__dirname, 'refused'), `${target}\n`);
  return Object.assign(new Error(`A test may not reach ${target}.`), { code: 'ENETUNREACH' });
}

/** `net.connect` passes its arguments on in one array. Other callers give options, a path, or a port and a host. */
function addressIn(args) {
  const [first, second] = Array.isArray(args[0]) ? args[0] : args;
  if (typeof first === 'object' && first !== null) return first;
  return Number.isNaN(Number(first)) ? { path: first } : { port: first, host: typeof second === 'string' && second };
}

intercept(net.Socket.prototype, 'connect', function (connect, args) {
  const { path, host, port } = addressIn(args);
  if (path || isLoopback(host || 'localhost')) return connect(args);
  const error = refusal(`${host}:${port}`);
  // Until the error comes, a write must wait as it does for any connection.
  this.connecting = true;
  setImmediate(() => this.destroy(error));
  return this;
});

/** The resolver is another host. A server that listens on an address looks it up too, which asks nobody. */
const asksResolver = (name) => name !== 'localhost' && net.isIP(name) === 0;

intercept(dns, 'lookup', (lookup, args) =>
  asksResolver(args[0]) ? process.nextTick(args.at(-1), refusal(args[0])) : lookup(args),
);
intercept(dns.promises, 'lookup', (lookup, args) =>
  asksResolver(args[0]) ? Promise.reject(refusal(args[0])) : lookup(args),
);

/** The guard comes last, so that it also covers a preloaded script's own `connect`. A process needs only one. */
function guarded(nodeOptions = '') {
  return nodeOptions.includes(basename(__filename)) ? nodeOptions : `${nodeOptions} ${PRELOAD}`.trim();
}

// Tests and the product give their children environments of their own, so the guard can't be inherited.
intercept(childProcess.ChildProcess.prototype, 'spawn', (spawn, [options]) => {
  const prefix = 'NODE_OPTIONS=';
  const given = options.envPairs.find((pair) => pair.startsWith(prefix));
  const others = options.envPairs.filter((pair) => pair !== given);
  return spawn([{ ...options, envPairs: [...others, prefix + guarded(given?.slice(prefix.length))] }]);
});

for (const name of ['spawnSync', 'execFileSync', 'execSync'])
  intercept(childProcess, name, (spawn, [command, ...rest]) => {
    const argv = rest.filter(Array.isArray);
    const options = rest.find((one) => one && !Array.isArray(one));
    const env = options?.env ?? process.env;
    return spawn([command, ...argv, { ...options, env: { ...env, NODE_OPTIONS: guarded(env.NODE_OPTIONS) } }]);
  });

syncBuiltinESMExports();

// The process sees the environment that its parent meant to give it.
const ownOptions = process.env.NODE_OPTIONS?.replace(PRELOAD, '').trim();
if (ownOptions) process.env.NODE_OPTIONS = ownOptions;
else delete process.env.NODE_OPTIONS;

/** Replaces a method by `around(original, args)`. A proxy keeps the method's properties, which `promisify` reads. */
function intercept(holder, name, around) {
  holder[name] = new Proxy(holder[name], {
    apply: (method, self, args) => around.call(self, (passed) => Reflect.apply(method, self, passed), args),
  });
}
