// Reads recorded traffic: each create with the first read after it, and the resources of real projects.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { jsonIn, namesIn } from '../inputs.mjs';

const CHECKOUT = 'a checkout of GoogleCloudPlatform/k8s-config-connector';
const RESOURCES = 'a folder of JSON files, each with a list `resources` of `{ service, name, body }`';
const RECORDING = /(^|\/)(_http(_old_controller)?\.log|_vcr_cassettes\/(non)?tf\.yaml)$/;

/**
 * Each sample has `service`, `version`, the resource's `name`, the create's `body`, the `answer` of the read, and `from`.
 * That is `recording` if Google has answered, and `test log` if Config Connector's mock may have.
 */
export function recordedCreates(checkout) {
  return namesIn(checkout, RECORDING, CHECKOUT, { recursive: true }).flatMap((name) => {
    const file = join(checkout, name);
    const text = readFileSync(file, 'utf8');
    const isCassette = name.endsWith('.yaml');
    const from = isCassette || differsFromMock(file, text) ? 'recording' : 'test log';
    return createsIn(isCassette ? inCassette(text) : inLog(text)).map((sample) => ({ ...sample, from }));
  });
}

/** Samples without a `body`: nobody knows what was sent. */
export function recordedResources(folder) {
  return namesIn(folder, /\.json$/, RESOURCES).flatMap((file) =>
    jsonIn(join(folder, file), ({ resources }) => Array.isArray(resources), RESOURCES).resources.map(
      ({ service, name, body }) => ({ service, name, answer: body, from: 'recording' }),
    ),
  );
}

/** The mock's log lies beside each other one. It began as a copy, so an equal one tells nothing. */
function differsFromMock(file, text) {
  const ofMock = file.replace(/\.log$/, '_mock.log');
  return existsSync(ofMock) && readFileSync(ofMock, 'utf8') !== text;
}

function objectIn(text = '') {
  try {
    return JSON.parse(/^\{[\s\S]*\}/m.exec(text)?.[0] ?? '');
  } catch {
    return undefined;
  }
}

function inCassette(text) {
  return (parse(text).interactions ?? []).map(({ request, response }) => ({
    method: request.method,
    url: request.url,
    body: objectIn(request.body),
    status: response.code,
    answer: objectIn(response.body),
  }));
}

function inLog(text) {
  return text.split(/^---$/m).flatMap((exchange) => {
    const [, method, url, request, status, response] =
      /^\s*([A-Z]+) (https:\S+)([\s\S]*?)^(\d{3}) [A-Z].*$([\s\S]*)/m.exec(exchange) ?? [];
    return method ? { method, url, body: objectIn(request), status: Number(status), answer: objectIn(response) } : [];
  });
}

function placeOf(url) {
  const [, host = '', shared, version, name] =
    /^https:\/\/([^/]+)\/(?:([a-z]+)\/)?(v\d\w*|beta)\/([^?]*)/.exec(url.replace(/%24%7B(\w+)%7D/g, '$${$1}')) ?? [];
  const own = /(\w+)\.googleapis/.exec(host)?.[1];
  return { service: own === 'www' ? shared : own, version, name };
}

/** A read counts only if nothing else has written to the resource since its create. */
function createsIn(exchanges) {
  const samples = [];
  let unread = [];
  for (const { method, url, body, status, answer } of exchanges) {
    const place = placeOf(url);
    if (status !== 200 || place.name === undefined) continue;
    const resource = method === 'GET' ? place.name : place.name.replace(/(:\w+|\/(set|add|patch|resize)\w*)$/, '');
    const create = unread.find((one) => makes(one, resource));
    unread = unread.filter((one) => one !== create);
    if (method === 'GET' && create && answer) samples.push({ ...place, body: create.body, answer });
    const isNew = method === 'POST' || (method === 'PUT' && place.service === 'pubsub');
    if (isNew && !create && body) unread.push({ ...place, body, text: url + JSON.stringify([body, answer]) });
  }
  return samples;
}

function makes({ name, text }, resource) {
  const [, parent, id] = /^(.*)\/([^/]+)$/.exec(resource) ?? [];
  return name === resource || (name === parent && text.includes(id));
}
