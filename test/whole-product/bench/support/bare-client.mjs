// The least time that a job's requests take: sends the requests in a file, so many at once, and parses the answers. It
// knows them all beforehand, so it never waits for one answer to ask the next question.
// node bare-client.mjs <origin> <file with a JSON list of { path, host?, body? }> <requests at once>
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request } from 'node:http';
import { json } from 'node:stream/consumers';

const [origin, file, atOnce] = process.argv.slice(2);
const calls = JSON.parse(readFileSync(file, 'utf8')).values();

async function sendInTurn() {
  for (const { path, host, body, method = body === undefined ? 'GET' : 'POST' } of calls) {
    const headers = { authorization: 'Bearer bench', ...(host && { 'x-forwarded-host': host }) };
    if (body !== undefined) headers['content-type'] = 'application/json';
    const [response] = await once(request(origin + path, { method, headers }).end(JSON.stringify(body)), 'response');
    if (response.statusCode !== 200) throw new Error(`${path} was answered with ${response.statusCode}`);
    await json(response);
  }
}

await Promise.all(Array.from({ length: Number(atOnce) }, sendInTurn));
