#!/usr/bin/env node
'use strict';
const entry = __dirname + '/../dist/entry.cjs';

// The pipelines that earlier releases wrote run on Node 22 or 24, and must keep working.
if (Number(process.versions.node.split('.')[0]) < 22) {
  refuse('infra needs Node 26 or later; this is Node ' + process.versions.node + '.');
} else if (!require('node:fs').existsSync(entry)) {
  refuse('infra is not built yet. In the folder above ' + __dirname + ' run: npm ci && npm run build');
} else {
  require(entry);
}

function refuse(why) {
  console.error(why);
  process.exitCode = 3;
}
