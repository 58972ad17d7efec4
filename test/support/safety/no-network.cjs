'use strict';
// Loaded before the program: refuses every attempt to connect, to look a name up, or to run something, and notes it in the file CALLS.
const { appendFileSync } = require('node:fs');
const childProcess = require('node:child_process');
const dns = require('node:dns');
const net = require('node:net');

const refuse = (owner, name) => {
  owner[name] = () => {
    appendFileSync(process.env.CALLS, `${name}\n`);
    throw new Error(`this test allows no ${name}`);
  };
};

refuse(net.Socket.prototype, 'connect');
for (const name of ['lookup', 'resolve', 'resolve4', 'resolve6']) refuse(dns, name);
for (const name of ['spawn', 'spawnSync', 'execFile', 'execFileSync', 'exec', 'execSync', 'fork'])
  refuse(childProcess, name);
