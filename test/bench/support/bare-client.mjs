// The floor of a live plan: sends the GETs in a file, so many at once, and parses the answers. It knows them all
// beforehand, so it never waits for one answer to ask the next question.
// node bare-client.mjs <origin> <file with a JSON list of paths> <requests at once>
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { json } from 'node:stream/consumers';

const [origin, file, atOnce] = process.argv.slice(2);
const paths = JSON.parse(readFileSync(file, 'utf8')).values();

async function sendInTurn() {
  for (const path of paths) {
    const [response] = await once(get(origin + path, { headers: { authorization: 'Bearer bench' } }), 'response');
    if (response.statusCode !== 200) throw new Error(`${path} was answered with ${response.statusCode}`);
    await json(response);
  }
}

await Promise.all(Array.from({ length: Number(atOnce) }, sendInTurn));
