// `npm run simulate` bundles this file in place of `node:fs/promises`. The calls that every command makes end at once,
// so no thread decides the order in which a command goes on.
import * as fs from 'node:fs';

// biome-ignore lint/style/useNodejsImportProtocol: the other spelling is this file.
export * from 'fs/promises';

function atOnce<Given extends unknown[], Result>(call: (...given: Given) => Result) {
  return async (...given: Given) => call(...given);
}

export const access = atOnce(fs.accessSync);
export const lstat = atOnce(fs.lstatSync);
export const mkdir = atOnce(fs.mkdirSync);
export const mkdtemp = atOnce(fs.mkdtempSync);
export const readdir = atOnce(fs.readdirSync);
export const readFile = atOnce(fs.readFileSync);
export const realpath = atOnce(fs.realpathSync);
export const rename = atOnce(fs.renameSync);
export const rm = atOnce(fs.rmSync);
export const stat = atOnce(fs.statSync);
export const unlink = atOnce(fs.unlinkSync);
export const writeFile = atOnce(fs.writeFileSync);
