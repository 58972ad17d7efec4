// A program that calls the library once: node library-call.mjs LIBRARY '["plan", { "playbooks": ["p.yaml"] }]'
import { createRequire } from 'node:module';

const [library, call] = process.argv.slice(2);
const [method, options] = JSON.parse(call);
const infra = await createRequire(import.meta.url)(library).openInfra();
await infra[method](options);
await infra.close();
