// Preloaded into entry.cjs on Node 20. Saves V8's compiled code of each chunk for src/cli/host/code-cache.ts. Chunks that
// already have a cache bypass this hook.
const { mkdirSync, realpathSync, writeFileSync } = require('node:fs');
const { Module } = require('node:module');
const { basename, dirname, join } = require('node:path');
const { Script } = require('node:vm');

const dist = dirname(realpathSync(process.argv[1]));
const cache = join(dist, 'cache', `${process.version}-${process.arch}`);
const compiled = new Map();
const compile = Module.prototype._compile;

Module.prototype._compile = function compileRecorded(content, filename) {
  if (dirname(filename) !== dist || basename(filename) === 'entry.cjs') return compile.call(this, content, filename);
  // The cache keeps this name for stack traces, so a whole path would name the builder's folder on every machine.
  // The name is copied, because V8 stores a slice of a string together with the whole string.
  const name = Buffer.from(basename(filename)).toString();
  const script = new Script(Module.wrap(content), { filename: name });
  compiled.set(name, script);
  return script.runInThisContext().call(this.exports, this.exports, this.require.bind(this), this, filename, dist);
};

process.on('exit', () => {
  mkdirSync(cache, { recursive: true });
  // Saved at exit, because a function enters the cache only after it has run.
  for (const [name, script] of compiled) writeFileSync(join(cache, `${name}.bin`), script.createCachedData());
});
